/**
 * The queue of purchases. There is one for all buyer servers, and it is part of the ordered state.
 * So a purchase that waits belongs to no server, and keeps its place whichever one dies.
 */
import { assert } from '../../common/assert.ts'
import { type Outcome, refuse, succeed } from '../../common/errors.ts'
import {
  emptyQueue,
  type FairQueue,
  join,
  type Lengths,
  lengthOf,
  lengthsOf,
  placeOf,
  serveNext,
  type Ticket,
} from '../../common/fair-queue.ts'
import type { TableSession } from '../../platform/postgres/tables/tables.ts'
import { type PurchaseView, purchaseView } from '../apply/outcomes.ts'
import type { AdmitPurchases, AdvancePurchase } from '../commands/command.ts'
import { type PurchaseRow, purchases, queues, tickets } from '../tables.ts'
import { factsOf } from './activity.ts'
import { inState } from './steps.ts'

export const theQueue = { name: 'purchases' } as const

async function getQueue(tables: TableSession): Promise<FairQueue> {
  return (await tables.get(queues, theQueue))?.lanes ?? emptyQueue
}

/** QUANTITY_LIMIT when the queue is full. */
export async function joinQueue(
  purchase: PurchaseRow,
  { queueMax = 0 }: AdvancePurchase,
  tables: TableSession,
): Promise<Outcome<Ticket>> {
  const before = await getQueue(tables)
  if (lengthOf(before) >= queueMax)
    return refuse('QUANTITY_LIMIT', { message: 'The queue is full' })
  const { queue, ticket } = join(before, factsOf(purchase)?.tier ?? 'standard')
  tables.put(queues, { ...theQueue, lanes: queue })
  tables.put(tickets, { ...ticket, purchase_id: purchase.id })
  return succeed(ticket)
}

/** What a step returns. Results are stored, so it leaves out the facts, which the caller has. */
export async function afterStep(
  purchase: PurchaseRow,
  tables: TableSession,
): Promise<PurchaseView> {
  const { ticket } = purchase
  const view = purchaseView({ ...purchase, facts: null })
  return ticket === null ? view : { ...view, place: placeOf(await getQueue(tables), ticket) }
}

/** `queued`: how many still wait. */
export type Admitted = { readonly purchases: readonly PurchaseView[]; readonly queued: Lengths }

/** Gives the caller the claims on the next `count` purchases, or on as many as there are. */
export async function admitPurchases(
  { count, claimedBy, claimSeconds }: AdmitPurchases,
  tables: TableSession,
  groupTimeMs: number,
): Promise<Outcome<Admitted>> {
  let lanes = await getQueue(tables)
  const admitted: PurchaseView[] = []
  while (admitted.length < count && lengthOf(lanes) > 0) {
    const { queue, ticket } = serveNext(lanes)
    lanes = queue
    const id = (await tables.get(tickets, ticket))?.purchase_id ?? ''
    const waiting = await tables.get(purchases, { id })
    assert(waiting?.state === 'queued', 'each ticket in the queue is that of a queued purchase')
    const purchase: PurchaseRow = {
      ...inState(waiting, 'admitted', groupTimeMs),
      ticket: null,
      claim: waiting.claim + 1,
      claimed_by: claimedBy,
      claim_expires_at_ms: groupTimeMs + claimSeconds * 1000,
    }
    tables.remove(tickets, ticket)
    tables.put(purchases, purchase)
    admitted.push(purchaseView(purchase))
  }
  if (admitted.length > 0) tables.put(queues, { ...theQueue, lanes })
  return succeed({ purchases: admitted, queued: lengthsOf(lanes) })
}
