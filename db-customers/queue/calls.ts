/**
 * The queue of purchases. There is one for all buyer servers, and it is part of the ordered state.
 * So a purchase that waits belongs to no server, and keeps its place whichever one dies.
 */
import { z } from 'zod'
import { assert } from '../../common/assert.ts'
import { type Outcome, succeed } from '../../common/errors.ts'
import { lengthOf, lengthsOf, serveNext } from '../../common/fair-queue.ts'
import type { TableSession } from '../../platform/postgres/tables/tables.ts'
import { integer } from '../../replication/replica/requests.ts'
import { command } from '../declare.ts'
import * as field from '../fields.ts'
import { purchaseMessage } from '../purchases/messages.ts'
import { type Admitted, type PurchaseView, purchaseView } from '../purchases/outcomes.ts'
import { inState } from '../purchases/rows.ts'
import { type PurchaseRow, purchases } from '../purchases/tables.ts'
import { getQueue } from './rows.ts'
import { queues, theQueue, tickets } from './tables.ts'

const admission = z.object({
  count: integer(1, 100),
  claimedBy: field.processName,
  claimSeconds: field.claimSeconds,
})

export const queueCalls = {
  admitPurchases: command('admitPurchases', {
    callers: ['buyers'],
    shape: admission,
    apply: admitPurchases,
    reply: ({ purchases, queued }) => ({ purchases: purchases.map(purchaseMessage), queued }),
  }),
}

/** Serves the next `count` numbers, and gives the caller the claims on their purchases. */
async function admitPurchases(
  { count, claimedBy, claimSeconds }: z.output<typeof admission>,
  tables: TableSession,
  groupTimeMs: number,
): Promise<Outcome<Admitted>> {
  let lanes = await getQueue(tables)
  const admitted: PurchaseView[] = []
  const served = Math.min(count, lengthOf(lanes))
  for (let turn = 0; turn < served; turn += 1) {
    const { queue, ticket } = serveNext(lanes)
    lanes = queue
    const id = (await tables.get(tickets, ticket))?.purchase_id
    // Its buyer was suspended meanwhile.
    if (id === undefined) continue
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
  if (served > 0) tables.put(queues, { ...theQueue, lanes })
  return succeed({ purchases: admitted, queued: lengthsOf(lanes) })
}
