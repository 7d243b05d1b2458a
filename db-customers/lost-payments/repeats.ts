/**
 * A buyer who repeats a lost request would open a purchase with the id of its payment, and the mock
 * would pay for it with that. Once the operator has disposed of the money, this must not happen.
 */
import { type Outcome, refuse } from '../../common/errors.ts'
import type { LostState } from '../../common/lost-payments.ts'
import type { TableSession } from '../../platform/postgres/tables/tables.ts'
import { counters } from '../../replication/state-machine/counters.ts'
import { lostPayments } from './tables.ts'

/** It has a row once any lost payment is decided. Until then, a checkout need not look for one. */
export const anyDecided = { name: 'lost payments decided' } as const

export async function hasDecisions(tables: Pick<TableSession, 'get'>): Promise<boolean> {
  return (await tables.get(counters, anyDecided)) !== undefined
}

/** A payment that is refunded already cannot pay for anything. */
const spent: readonly LostState[] = ['refunding', 'keeping', 'kept']

export async function refuseIfDecided(
  id: string,
  tables: TableSession,
): Promise<Outcome<never> | undefined> {
  const lost = (await hasDecisions(tables)) ? await tables.get(lostPayments, { id }) : undefined
  if (lost === undefined || !spent.includes(lost.state)) return undefined
  const message =
    'You have paid for this purchase before, and the marketplace has dealt with that payment. ' +
    'Nothing was bought now. Ask the marketplace before you buy it again'
  return refuse('CART_CHANGED', { message })
}
