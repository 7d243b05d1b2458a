/** The disputes of our payments, as far as orders need to know them. */
import type Stripe from 'stripe'
import type { Money } from '../common/money.ts'
import { DAY_MS } from '../common/time.ts'
import { fromStripe } from './amounts.ts'
import { type Api, everyOf } from './api.ts'
import { purchaseOf } from './metadata.ts'
import { expanded } from './sessions.ts'

export type SeenDispute = {
  readonly id: string
  readonly purchaseId: string
  /** `won` also stands for an inquiry that has ended without a dispute. */
  readonly state: 'open' | 'won' | 'lost'
  readonly amount: Money
}

/** A dispute takes up to three months. */
const LOOKS_BACK_MS = 365 * DAY_MS

const endedWell: readonly string[] = ['won', 'warning_closed', 'prevented']

export function stateOfDispute({ status }: Stripe.Dispute): SeenDispute['state'] {
  if (endedWell.includes(status)) return 'won'
  return status === 'lost' ? 'lost' : 'open'
}

export function disputesSince(api: Api, sinceUnixMs: number): AsyncIterable<Stripe.Dispute> {
  const created = { gte: Math.floor(sinceUnixMs / 1000) }
  const wanted = { expand: ['data.payment_intent'], ...(sinceUnixMs > 0 && { created }) }
  return everyOf((paging) =>
    api.call('disputes.list', (stripe, limits) =>
      stripe.disputes.list({ ...wanted, ...paging }, limits),
    ),
  )
}

export async function listDisputes(api: Api): Promise<SeenDispute[]> {
  const seen: SeenDispute[] = []
  for await (const dispute of disputesSince(api, api.nowUnixMs() - LOOKS_BACK_MS)) {
    const intent = expanded(dispute.payment_intent)
    const purchaseId = intent && purchaseOf(intent, api.settings)
    if (purchaseId === undefined) continue
    const amount = fromStripe(dispute.amount, dispute.currency, api.settings)
    seen.push({ id: dispute.id, purchaseId, state: stateOfDispute(dispute), amount })
  }
  return seen
}
