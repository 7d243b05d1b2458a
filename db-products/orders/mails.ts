/**
 * The mails about orders. This group does not know who has an e-mail address, so it writes them for
 * everybody who has an account here.
 */
import { HOUSE_SELLER, itemId } from '../../common/ids.ts'
import type { MailCause } from '../../common/office/mail.ts'
import type { AccountRole } from '../../common/office/standing.ts'
import { DAY_MS } from '../../common/time.ts'
import type { TableSession } from '../../platform/postgres/tables/tables.ts'
import { writeMail } from '../../replication/mail/rows.ts'
import { readDate } from '../../replication/state-machine/date.ts'
import { isGroupAt } from '../../replication/state-machine/state-tables.ts'
import { isUnpaid } from './at-pickup.ts'
import type { Return, SellerOrderRow } from './tables.ts'
import { leftOf } from './money/amounts.ts'
import { postageOfReturn, stageOf } from './money/returns.ts'

type Cause = Omit<MailCause, 'about'>

/** Not for an order that a restore has made again: its seller may have shipped it long ago. */
export async function mailNewOrder(order: SellerOrderRow, tables: TableSession): Promise<void> {
  if (!order.is_restored) await mail(order, { seller: [{ kind: 'order' }], buyer: [] }, tables)
}

/** Tells both sides what has been shipped, cancelled or asked for between two rows of an order. */
export async function mailChanges(
  before: SellerOrderRow,
  after: SellerOrderRow,
  tables: TableSession,
): Promise<void> {
  const causes: Record<'seller' | 'buyer', Cause[]> = { seller: [], buyer: [] }
  // Before 0.6.0, fewer mails tell how an order ends.
  const tellsAll = await isGroupAt('0.6.0', tables)
  const amount = tellsAll ? soleRefund(before, after) : 0
  const refund = amount > 0 && { amount }
  for (let number = before.shipments.length + 1; number <= after.shipments.length; number += 1) {
    // The end of a pickup has a mail of its own, for these and for its cancelled units.
    if (!after.shipments[number - 1]?.isUncollected) causes.buyer.push({ kind: 'shipment', number })
  }
  const lines = cancelledBetween(before, after)
  if (lines.length > 0 && !after.cancellation?.isUncollected) {
    const { by = 'marketplace', reason = '' } = after.cancellation ?? {}
    // A buyer's own words are not mailed. They would outlast the deletion of the account.
    const text = by === 'buyer' ? '' : reason
    const paid = before.at_pickup?.paidAtMs !== undefined && { number: 1 }
    const cause = { kind: 'cancellation', lines, by, text, ...paid, ...refund } as const
    causes.buyer.push(cause)
    if (by !== 'seller') causes.seller.push(cause)
  }
  const added = after.returns[before.returns.length]
  if (added?.state === 'requested') {
    const cause = { kind: 'return', number: before.returns.length + 1 } as const
    causes.seller.push(cause)
    if (tellsAll && !added.isWithdrawal) causes.buyer.push(cause)
  }
  const changed = changedReturns(before, after)
  if (changed.length > 0 && (await isGroupAt('0.4.0', tables))) {
    for (const { one, number } of changed) {
      const by = one.byOperator && { by: 'operator' }
      const cause = { kind: 'claim', number, text: stageOf(one), ...by, ...refund } as const
      for (const role of affectedBy(one, tellsAll)) causes[role].push(cause)
    }
  }
  await mail(after, causes, tables)
}

function cancelledBetween(
  before: SellerOrderRow,
  after: SellerOrderRow,
): NonNullable<Cause['lines']> {
  return after.lines.flatMap(({ category, serial, cancelled }, place) => {
    const quantity = cancelled - (before.lines[place]?.cancelled ?? 0)
    return quantity > 0 ? { itemId: itemId(category, serial), quantity } : []
  })
}

function changedReturns(
  before: SellerOrderRow,
  after: SellerOrderRow,
): { readonly one: Return; readonly number: number }[] {
  return after.returns.flatMap((one, place) => {
    const was = before.returns[place]
    if (was === undefined) return []
    // The operator can add to a part that has ended a return: an amount, its units, or its postage.
    const hasPostage = one.byOperator && postageOfReturn(after, one) < postageOfReturn(before, was)
    const isOverruled = was.state === 'refunded' && (was.amount !== one.amount || hasPostage)
    return stageOf(was) !== stageOf(one) || isOverruled ? { one, number: place + 1 } : []
  })
}

/**
 * The refund between two rows, if it goes with one cancellation or one return, whose mail can then
 * name it. Otherwise 0. A copy may hear of units and of their postage in separate updates.
 */
function soleRefund(before: SellerOrderRow, after: SellerOrderRow): number {
  const cancellations = Math.min(1, cancelledBetween(before, after).length)
  const isSole = cancellations + changedReturns(before, after).length === 1
  return isSole && !after.origin && !isUnpaid(after) ? leftOf(before) - leftOf(after) : 0
}

/** Who must hear that a return has reached its stage. */
function affectedBy(one: Return, tellsAll: boolean): AccountRole[] {
  const isByBuyer = one.stage === 'withdrawn' || one.stage === 'appealed'
  if (tellsAll) return isByBuyer || one.byOperator ? ['seller', 'buyer'] : ['buyer']
  // For the entries of an old log.
  if (isByBuyer) return ['seller']
  if (one.byOperator) return ['seller', 'buyer']
  return one.state === 'refunded' && one.answer === '' && !one.amounts ? [] : ['buyer']
}

/** Tells the seller, unless mailChanges() has said all. The buyer gets the mail of the refund. */
export async function mailRefundByOperator(
  before: SellerOrderRow,
  after: SellerOrderRow,
  tables: TableSession,
): Promise<void> {
  const kind = after.refunds[before.refunds.length]?.kind
  const isCancellation = kind === 'cancellation' || kind === 'unpaid'
  const hasAnswered = after.returns.some(
    ({ state }, place) => state !== before.returns[place]?.state,
  )
  const isTold = (await isGroupAt('0.6.0', tables))
    ? isUnpaid(after) || soleRefund(before, after) > 0
    : isCancellation || hasAnswered
  const total = leftOf(before) - leftOf(after)
  if (isTold || total <= 0) return
  const cause = { kind: 'repayment', text: String(total) } as const
  // What the seller is to hand back has no refund yet whose mail would tell the buyer.
  await mailAbout(after, { seller: cause, ...(after.at_pickup && { buyer: cause }) }, tables)
}

/** A seller who tries again and again cannot flood the buyer with mails. */
const FAILURES_MAILED_A_DAY = 2

/**
 * Tells of the refund that has just failed or bounced, which is the last repayment. A bounce does not
 * concern the seller, who has paid.
 */
export async function mailFailure(order: SellerOrderRow, tables: TableSession): Promise<void> {
  const { amount = 0, atMs = 0, outcome } = order.repayments?.at(-1) ?? {}
  const recent = (order.repayments ?? []).filter(
    (one) => ['failed', 'bounced'].includes(one.outcome) && one.atMs > atMs - DAY_MS,
  )
  if (recent.length > FAILURES_MAILED_A_DAY) return
  const cause = { kind: 'unrefunded', text: String(amount) } as const
  const tellsSeller = outcome === 'failed' && (await isGroupAt('0.6.0', tables))
  await mailAbout(order, { buyer: cause, ...(tellsSeller && { seller: cause }) }, tables)
}

/** The operator has paid what had bounced. That is no new refund, whose mail would tell the buyer. */
export async function mailBounceEnded(order: SellerOrderRow, tables: TableSession): Promise<void> {
  const { amount = 0, outcome = '' } = order.repayments?.at(-1) ?? {}
  if (!(await isGroupAt('0.6.0', tables))) return
  await mailAbout(
    order,
    { buyer: { kind: 'unrefunded', text: String(amount), by: outcome } },
    tables,
  )
}

export function mailAbout(
  order: SellerOrderRow,
  { seller, buyer }: Partial<Record<AccountRole, Cause>>,
  tables: TableSession,
): Promise<void> {
  return mail(order, { seller: seller ? [seller] : [], buyer: buyer ? [buyer] : [] }, tables)
}

async function mail(
  { id, seller_id, buyer_id }: SellerOrderRow,
  causes: Readonly<Record<'seller' | 'buyer', readonly Cause[]>>,
  tables: TableSession,
): Promise<void> {
  const nowMs = await readDate(tables)
  const ids = { seller: seller_id === HOUSE_SELLER ? null : seller_id, buyer: buyer_id }
  for (const role of ['seller', 'buyer'] as const) {
    const accountId = ids[role]
    if (accountId === null) continue
    for (const cause of causes[role]) {
      await writeMail({ role, id: accountId }, { ...cause, about: String(id) }, tables, nowMs)
    }
  }
}
