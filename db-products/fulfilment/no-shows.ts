/** The command with which a seller ends a pickup for which nobody came. */
import type { z } from 'zod'
import { type Outcome, refuse } from '../../common/errors.ts'
import { keptUntilMs } from '../../common/orders/pickups.ts'
import { minuteText } from '../../common/time.ts'
import type { TableSession } from '../../platform/postgres/tables/tables.ts'
import { command } from '../declare.ts'
import { minus } from '../items/units.ts'
import { estimateOrder, findOrder, sellersOrder, unlessOfHouse } from '../orders/access.ts'
import { orderReply, type OrderView, viewOf } from '../orders/messages.ts'
import { tooManyRefunds } from '../orders/money/due.ts'
import { waitOf } from '../orders/pickup-wait.ts'
import { openOf, type Placed, unitsIn, withParts } from '../orders/units.ts'
import { askStores } from './ask-stores.ts'
import { isAllThere } from './pickups.ts'
import { endUncollected, notCollected } from './uncollected.ts'

export const noShowCalls = {
  endPickup: command('endPickup', {
    callers: ['sellers'],
    callersWith: unlessOfHouse,
    route: 'order',
    refusals: ['ORDER_NOT_FOUND', 'ILLEGAL_TRANSITION', 'QUANTITY_LIMIT'],
    shape: sellersOrder,
    costlyFor: ({ sellerId }) => sellerId,
    weigh: estimateOrder,
    apply: endPickup,
    reply: orderReply,
  }),
}

/** A sentence, unless the order can be ended. */
function endProblem(placed: Placed): string | undefined {
  const { id, pickup, state, is_restored, cancel_request } = placed.order
  if (pickup === null) return `Order ${id} is no pickup.`
  if (state !== 'open') return `Order ${id} has ended already.`
  if (is_restored) {
    return `Order ${id} is from a backup, and may have been collected. Hand it over, or cancel it.`
  }
  if (cancel_request?.askedAtMs !== undefined) {
    return `The buyer has asked to cancel order ${id}. Agree or decline first.`
  }
  if (cancel_request !== null) return `Order ${id} waits for its till to agree to a cancellation.`
  const wait = waitOf(placed.order)
  if (wait === undefined || !isAllThere(placed)) return `Order ${id} is not ready for pickup yet.`
  if (wait.stage === 'overdue') return undefined
  const until = minuteText(keptUntilMs(wait.stage, wait.sinceMs))
  return `Order ${id} is kept for its buyer until ${until}, or up to an hour longer. Before that, you can only cancel it.`
}

/** What a till has accepted ends when that gives it up, because it may have handed it over. */
async function endPickup(
  named: z.output<typeof sellersOrder>,
  tables: TableSession,
  groupTimeMs: number,
): Promise<Outcome<OrderView>> {
  const found = await findOrder(named, tables)
  if (!found.ok) return found
  const placed = await withParts(found.value, tables)
  const message = endProblem(placed)
  if (message !== undefined) return refuse('ILLEGAL_TRANSITION', { message })
  const tooMany = tooManyRefunds(placed.order)
  if (tooMany) return refuse('QUANTITY_LIMIT', tooMany)
  const atStore = unitsIn(placed, 'accepted')
  const own = { lines: minus(openOf(placed.order), atStore), atMs: groupTimeMs }
  const order = await endUncollected(placed.order, own, tables)
  const asked = { ...notCollected, lines: atStore, isRestocked: true }
  return await viewOf(await askStores({ ...placed, order }, asked, tables), tables)
}
