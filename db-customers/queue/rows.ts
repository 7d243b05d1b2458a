/** Reads and joins the queue, also for the commands and queries of purchases. */
import { type Outcome, refuse, succeed } from '../../common/errors.ts'
import { emptyQueue, type FairQueue, join, lengthOf, type Ticket } from '../../common/fair-queue.ts'
import { findRows, type ReadSource } from '../../platform/postgres/tables/committed-rows.ts'
import type { TableSession } from '../../platform/postgres/tables/tables.ts'
import type { PurchaseRow } from '../purchases/tables.ts'
import { factsOf } from '../screening/activity.ts'
import { queues, theQueue, tickets } from './tables.ts'

/** For a command. */
export async function getQueue(tables: TableSession): Promise<FairQueue> {
  return (await tables.get(queues, theQueue))?.lanes ?? emptyQueue
}

/** For a query. */
export async function findQueue(source: ReadSource): Promise<FairQueue> {
  return (await findRows(source, queues, [theQueue]))[0]?.lanes ?? emptyQueue
}

/** QUANTITY_LIMIT when the queue is full. */
export async function joinQueue(
  purchase: PurchaseRow,
  { queueMax = 0 }: { readonly queueMax?: number | undefined },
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
