/**
 * Keeps one payment from being used twice after a restore has lost its purchase.
 *
 * Say a buyer has paid, and the restore has lost that purchase. The operator finds the payment, and
 * decides to refund it or to keep it. Now the buyer's client repeats its request. The idempotency key
 * decides the id of a purchase, so the new one gets the id of the lost one. The mock payment service
 * knows that id, and answers "approved" without charging again. The buyer would get goods for money
 * that is given back or credited elsewhere. So such a purchase is refused.
 */
import { type Outcome, refuse } from '../../common/errors.ts'
import type { LostState } from '../../common/lost-payments.ts'
import type { TableSession } from '../../platform/postgres/tables/tables.ts'
import { counters } from '../../replication/state-machine/counters.ts'
import { lostPayments } from './tables.ts'

/**
 * The key of a counter that exists once the operator has decided about any lost payment. Most
 * marketplaces never have one, and their checkouts are spared the look into `lost_payments`.
 */
export const anyDecided = { name: 'lost payments decided' } as const

export async function hasDecisions(tables: Pick<TableSession, 'get'>): Promise<boolean> {
  return (await tables.get(counters, anyDecided)) !== undefined
}

/**
 * In these states the money is disposed of, but the payment service may still approve a repeat.
 * `refunded` is not among them, because a payment that has gone back cannot pay for anything.
 */
const spent: readonly LostState[] = ['refunding', 'keeping', 'kept']

/** For a purchase that is about to be opened with this id. Undefined: it may go on. */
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
