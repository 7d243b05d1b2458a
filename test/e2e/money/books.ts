/** What the tests of money share: the terms of their cluster, and what its operator does. */
import { randomBytes } from 'node:crypto'
import { existingCluster } from '../../../operations/cluster/cluster.ts'
import { parsePayoutId, type PayoutState } from '../../../common/ledger/payouts.ts'
import type { Money } from '../../../common/money.ts'
import { unkeyedContext } from '../../../roles/server/groups.ts'
import type { SellerClient } from '../../../seller/api.ts'
import type { TestCluster } from '../../../lab/torture/cluster/temporary-cluster.ts'
import { asOperator, inTime } from './operator-calls.ts'

export const HOLD_MS = 864
export const terms = { COMMISSION_PERCENT: '10', PAYOUT_HOLD_DAYS: '0.00001' } as const

export const iban = 'DE89370400440532013000'

export const idOf = async (seller: SellerClient): Promise<number> => (await seller.me()).id

/** The amounts of a balance that are not 0. */
export async function figuresOf(seller: SellerClient): Promise<Record<string, number>> {
  const fields = Object.entries(await seller.balance())
  const amounts = fields.map(([name, value]) => [name, (value as Money | null)?.amount])
  return Object.fromEntries(amounts.filter(([, amount]) => amount))
}

/** It calls the group, because the office has tests of its own. */
export function operatorOf({ directory }: TestCluster) {
  const cluster = existingCluster(directory.path)
  return {
    async adjust(sellerId: number, amount: number, note = 'A correction'): Promise<void> {
      const request = { context: unkeyedContext(), sellerId, amount, note }
      await asOperator(cluster, (products) => products.adjustBalance(request, inTime()))
    },
    async release(sellerId: number, number: string): Promise<void> {
      const request = { context: unkeyedContext(), sellerId, number }
      await asOperator(cluster, (products) => products.releaseBankAccount(request, inTime()))
    },
    /** It pays every seller of the cluster who has a bank account. */
    async run(): Promise<void> {
      const run = { runId: randomBytes(5).toString('hex').toUpperCase(), groups: 1, minimum: 1 }
      await asOperator(cluster, async (products) => {
        const advance = () => products.advanceRun({ context: unkeyedContext(), ...run }, inTime())
        while (!(await advance()).isComplete);
      })
    },
    /** Marks the newest payout of the seller. */
    async mark(seller: SellerClient, state: PayoutState, note: string): Promise<void> {
      const key = parsePayoutId((await seller.listPayouts()).items[0]?.id ?? '')
      const request = { context: unkeyedContext(), ...key, state, note }
      await asOperator(cluster, (products) => products.markPayout(request, inTime()))
    },
  }
}
