/**
 * Once an hour, goes through the orders that wait, and reminds each seller once of each. It also
 * moves on the pickups that wait for their buyers.
 */
import { patienceMs } from '../../common/orders/orders.ts'
import type { TableSession } from '../../platform/postgres/tables/tables.ts'
import { counters, lastNumber } from '../../replication/state-machine/counters.ts'
import { readDate } from '../../replication/state-machine/date.ts'
import { isGroupAt } from '../../replication/state-machine/state-tables.ts'
import { bookChanges } from '../ledger/orders.ts'
import { mailAbout } from '../orders/mails.ts'
import { stageOf } from '../orders/money/returns.ts'
import { waitOf } from '../orders/pickup-wait.ts'
import { Step } from '../step.ts'
import { orderAt } from '../orders/access.ts'
import { type SellerOrderRow, sellerOrders } from '../orders/tables.ts'
import { withTimePassed } from './pickups.ts'

const ROUND_MS = 3_600_000

/** Every other command waits meanwhile. */
export const REMINDED_AT_ONCE = 100

/** Rows of `counters`: when the next round begins, and how far this one is. */
const names = { next: 'next reminders', atMs: 'reminded until', id: 'reminded order' } as const

export const waitingOrdersSql = `
  SELECT id, placed_at_ms,
    origin IS NULL AND (has_open_return OR reminded_at_ms IS NULL) AS may_remind,
    pickup IS NOT NULL AND pickup_wait ->> 'stage' IS DISTINCT FROM 'overdue' AS may_move_on
  FROM state.seller_orders
  WHERE (state = 'open' OR has_open_return) AND (placed_at_ms, id) > ($1, $2)
    AND (has_open_return OR placed_at_ms <= $3)
  ORDER BY placed_at_ms, id LIMIT ${REMINDED_AT_ONCE}`

type Found = Pick<SellerOrderRow, 'id' | 'placed_at_ms'> &
  Record<'may_remind' | 'may_move_on', boolean>

export async function remindSellers(
  tables: TableSession,
  groupTimeMs: number,
): Promise<'more' | 'heavy' | 'done'> {
  if (!(await isGroupAt('0.4.0', tables))) return 'done'
  // A group takes a restore only while it has no counters.
  if ((await lastNumber('store_order', tables)) === 0) return 'done'
  if ((await lastNumber(names.next, tables)) > groupTimeMs) return 'done'
  const after = [await lastNumber(names.atMs, tables), await lastNumber(names.id, tables)]
  const beforeMs = groupTimeMs - patienceMs.reminder
  const found = (await tables.select(waitingOrdersSql, [...after, beforeMs])).rows as Found[]
  const step = await Step.begin(tables)
  let reached = found[REMINDED_AT_ONCE - 1]
  // Before 0.6.0, a pickup waits for ever.
  const doPickupsEnd = await isGroupAt('0.6.0', tables)
  for (const one of found.filter((one) => one.may_remind || (doPickupsEnd && one.may_move_on))) {
    await remind(await orderAt(one.id, step), groupTimeMs, tables)
    if (!step.isFull) continue
    reached = one
    break
  }
  tables.put(counters, { name: names.atMs, value: reached?.placed_at_ms ?? 0 })
  tables.put(counters, { name: names.id, value: reached?.id ?? 0 })
  if (reached !== undefined) return step.isFull ? 'heavy' : 'more'
  tables.put(counters, { name: names.next, value: groupTimeMs + ROUND_MS })
  return 'done'
}

async function remind(order: SellerOrderRow, nowMs: number, tables: TableSession): Promise<void> {
  const isOld = (sinceMs: number): boolean => sinceMs <= nowMs - patienceMs.reminder
  let reminded = await withTimePassed(order, tables, nowMs)
  const isUnready = order.state === 'open' && order.ready_at_ms === null && !waitOf(reminded)
  // A request that waits for a till stops the wait for the buyer, and that till may be dead.
  const isStuck = isUnready || (order.pickup_wait !== null && order.cancel_request !== null)
  const waitsSinceMs = order.cancel_request?.askedAtMs ?? (isStuck && order.placed_at_ms)
  if (waitsSinceMs !== false && order.reminded_at_ms === null && isOld(waitsSinceMs)) {
    reminded = { ...reminded, reminded_at_ms: nowMs }
    const isAsked = order.cancel_request?.askedAtMs !== undefined
    const cause = isAsked ? ({ kind: 'cancelRequest', text: 'unanswered' } as const) : undefined
    await mailAbout(order, { seller: cause ?? { kind: 'reminder' } }, tables)
  }
  for (const [place, one] of order.returns.entries()) {
    if (stageOf(one) !== 'requested' || one.isReminded || !isOld(one.atMs)) continue
    reminded = { ...reminded, returns: reminded.returns.with(place, { ...one, isReminded: true }) }
    await mailAbout(order, { seller: { kind: 'reminder', number: place + 1 } }, tables)
  }
  // Not putOrder(): a partner need not hear of this.
  if (reminded !== order) tables.put(sellerOrders, reminded)
  // The money of a return from before the upgrade is not held yet.
  await bookChanges(reminded, tables)
}

/**
 * Before the date jumps ahead by `byMs`. The clocks may be wrong, and would make every order look
 * late, so the next round waits for an hour. In the log of an older group, it begins at once.
 */
export async function postponeReminders(tables: TableSession, byMs: number): Promise<void> {
  if (!(await isGroupAt('0.6.0', tables))) return await remindAnew(tables)
  // A group takes a restore only while it has no counters.
  if ((await lastNumber('store_order', tables)) === 0) return
  tables.put(counters, { name: names.next, value: (await readDate(tables)) + byMs + ROUND_MS })
}

/** After the date was set back, the next round must not wait for the former one. */
export async function advanceReminders(tables: TableSession, dateMs: number): Promise<void> {
  if ((await lastNumber(names.next, tables)) > dateMs + ROUND_MS) await remindAnew(tables)
}

/** Lets the next round begin at once. */
export async function remindAnew(tables: TableSession): Promise<void> {
  if ((await lastNumber(names.next, tables)) > 0) tables.remove(counters, { name: names.next })
}
