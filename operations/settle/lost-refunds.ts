/** Works out the refunds whose records are lost, from the payment service and from the orders. */
import type { Purchase } from '../../purchases/ports.ts'
import { openUnits } from '../../common/orders/orders.ts'
import {
  isLateWinId,
  isNoRebate,
  orderRefundId,
  parseOrderRefundId,
  type Rebate,
  rebateInId,
  type RefundDecision,
} from '../../common/orders/refunds.ts'
import { postageLeftIn, senderOf, sumOfPostage } from '../../common/orders/shipping.ts'
import { groupOfItem, groupOfNumber } from '../../common/product-groups.ts'
import { refundIdOf } from '../../common/stores.ts'
import type { AuditedPayment } from '../../payment-soap/ledger-pages.ts'
import {
  type Order,
  ordersIn,
  type PurchaseBooks,
  senderIn,
  unitsOf,
  unitsOfSerial,
  withItemId,
} from '../audit/checks/books.ts'
import { unrefundedOf } from '../audit/checks/order-refunds.ts'
import { sum } from '../audit/difference.ts'

type Repayment = AuditedPayment['refunds'][number]
type Units = { readonly itemId: string; readonly quantity: number }
type Left = Units & { readonly price: number; readonly sender: string }

/** As `openRefund` takes it: without lines and postage, it is for all that is left. */
export type LostRefund = {
  readonly id: string
  readonly lines: Units[]
  readonly restock: boolean
  readonly postageOf?: string[]
  readonly reason?: string
  readonly decision?: RefundDecision
}

const reason = 'These units were cancelled or returned.'

const worthOf = (lines: readonly Left[]): number => sum(lines, (one) => one.price * one.quantity)
const asUnits = (lines: readonly Units[]): Units[] =>
  lines.flatMap(({ itemId, quantity }) => (quantity > 0 ? { itemId, quantity } : []))

function leftIn({ lines }: Purchase): Left[] {
  return lines.flatMap(({ itemId, quantity, refunded, reserved }) => {
    if (reserved === undefined || refunded >= quantity) return []
    const sender = senderOf(reserved.sellerId, reserved.soldBy)
    return { itemId, quantity: quantity - refunded, price: reserved.price.amount, sender }
  })
}

/** Undefined unless the amount has exactly one explanation. */
export function explainRepayment(
  repayment: Repayment,
  purchase: Purchase,
  books: PurchaseBooks,
): LostRefund | undefined {
  const { reference: id, amount } = repayment
  const due = explainByDue(id, books)
  if (due !== undefined) return due
  // Its order lists it again when it hears of the late win, and the amount is not that of units.
  if (isLateWinId(id)) return undefined
  const rebate = rebateInId(id)
  if (!isNoRebate(rebate)) return explainRebate({ ...repayment, rebate }, purchase, books)
  if (parseOrderRefundId(id)) return explainByOrder(repayment, purchase, books)
  const left = leftIn(purchase)
  // Nobody knows whether the units have come back, and none must be sold twice.
  const lost = { id, restock: false }
  if (worthOf(left) + sumOfPostage(postageLeftIn(purchase)) === amount)
    return { ...lost, lines: [] }
  // The operator's refund of a purchase has a part for each order.
  const ofSenders = [...new Set(left.map(({ sender }) => sender))].flatMap((sender) => {
    const lines = left.filter((line) => line.sender === sender)
    const postage = postageLeftIn(purchase).filter((one) => one.sender === sender)
    const isAll = /-\d+$/.test(id.slice(23)) && worthOf(lines) + sumOfPostage(postage) === amount
    return isAll
      ? { ...lost, lines: asUnits(lines), postageOf: postage.map(() => sender), reason }
      : []
  })
  if (ofSenders.length > 0) return ofSenders.length === 1 ? ofSenders[0] : undefined
  // A seller refunds one line at a time. What a store or a partner cannot deliver may be several.
  const isUndelivered = [refundIdOf(0).slice(0, -1), 'trade-'].some((start) => id.startsWith(start))
  const lines = theOnly(isUndelivered ? [left] : left.map((line) => [line]), amount)
  return lines && { ...lost, lines, ...(isUndelivered && { reason }) }
}

/** The id of this refund says what it has besides units. So an amount is never taken for units. */
function explainRebate(
  { reference: id, amount, rebate }: Repayment & { readonly rebate: Rebate },
  purchase: Purchase,
  books: PurchaseBooks,
): LostRefund | undefined {
  const made = parseOrderRefundId(id)
  const rest = amount - rebate.postage - rebate.adjustment
  const orders = ordersIn(books).filter((order) => order.id === (made?.orderId ?? order.id))
  const found = orders.flatMap((order) => {
    const sender = senderIn(order)
    const own = leftIn(purchase).filter((line) => line.sender === sender)
    const possible = made ? possibleIn(order, made.number, own) : own
    const hasPostage = postageLeftIn(purchase).some(
      (one) => one.sender === sender && one.amount === order.postage,
    )
    const whole = hasPostage && rebate.postage === 0 && rest >= order.postage
    return [
      ...combinations(possible, rest).map((lines) => ({
        order,
        own,
        lines,
        withPostage: rebate.postage > 0,
      })),
      ...(whole ? combinations(possible, rest - order.postage) : []).map((lines) => ({
        order,
        own,
        lines,
        withPostage: true,
      })),
    ]
  })
  const [{ order, own = [], lines, withPostage } = {}, second] = found
  if (!order || !lines || second !== undefined) return undefined
  const isDecided = made !== undefined && made.number <= order.refund_count
  if (!isDecided && mayBeEither(order, lines, own)) return undefined
  const decision = {
    orderId: order.id,
    kind: lines.length > 0 ? 'units' : 'amount',
    rebate,
  } as const
  return {
    id,
    lines,
    postageOf: withPostage ? [senderIn(order)] : [],
    restock: false,
    reason: 'This was refunded.',
    decision,
  }
}

/** An order remembers a refund until it is counted. */
function explainByDue(id: string, books: PurchaseBooks): LostRefund | undefined {
  const order = ordersIn(books).find(({ refunds }) => refunds.some((one) => one.id === id))
  const due = order?.refunds.find((one) => one.id === id)
  if (!order || !due?.kind) return undefined
  const { kind, rebate, withPostage, isRestocked: restock } = due
  const lines = order.lines
    .map(withItemId)
    .map(({ itemId, serial }) => ({ itemId, quantity: unitsOfSerial(serial, [due]) }))
  const postageOf = withPostage || rebate?.postage ? [senderIn(order)] : []
  const decision = { orderId: order.id, kind, rebate }
  return { id, lines: asUnits(lines), postageOf, restock, reason: due.reason || reason, decision }
}

function explainByOrder(
  { reference: id, amount }: Repayment,
  purchase: Purchase,
  books: PurchaseBooks,
): LostRefund | undefined {
  const { orderId = 0, number = 0 } = parseOrderRefundId(id) ?? {}
  const order = ordersIn(books).find((one) => one.id === orderId)
  const left = leftIn(purchase).filter(
    ({ itemId }) => groupOfItem(itemId) === groupOfNumber(orderId),
  )
  // The order may be lost, too. Then it is that of any sender.
  const senders = order
    ? [senderIn(order)]
    : [...new Set([...left, ...postageLeftIn(purchase)].map(({ sender }) => sender))]
  const choices = senders.map((sender) => ({
    sender,
    lines: order ? possibleIn(order, number, left) : left.filter((one) => one.sender === sender),
    postage: sumOfPostage(postageLeftIn(purchase).filter((one) => one.sender === sender)),
  }))
  // Postage goes back only with all that is left of an order. Nothing has left the seller then.
  const whole = choices.filter(
    (one) => one.postage > 0 && worthOf(one.lines) + one.postage === amount,
  )
  const some = choices.flatMap(({ lines }) => combinations(lines, amount))
  if (whole.length + some.length !== 1) return undefined
  const [{ sender, lines: all = [] } = {}] = whole
  if (sender) return { id, lines: asUnits(all), postageOf: [sender], restock: true, reason }
  const [lines] = some
  if (!lines || (order && number > order.refund_count && mayBeEither(order, lines, left)))
    return undefined
  return { id, lines, restock: false, reason }
}

/** The units that the refund with this number can have had. The order may remember it. */
function possibleIn(order: Order, number: number, left: readonly Left[]): Left[] {
  const due = order.refunds.filter(({ id }) => parseOrderRefundId(id)?.number === number)
  return order.lines.map(withItemId).flatMap((line) => {
    const found = left.find(({ itemId }) => itemId === line.itemId)
    if (found === undefined) return []
    const kept = number <= order.refund_count ? line.quantity - line.cancelled - line.returned : 0
    const most = due.length > 0 ? unitsOfSerial(line.serial, due) : found.quantity - kept
    return { ...found, quantity: Math.max(0, Math.min(most, found.quantity)) }
  })
}

/** Whether it matters if these units were cancelled or returned. Only the seller knows then. */
function mayBeEither({ lines }: Order, units: readonly Units[], left: readonly Left[]): boolean {
  return lines.map(withItemId).some((line) => {
    const [open, kept] = [openUnits(line), line.shipped - line.returned]
    const quantity = unitsOf(line.itemId, units)
    return quantity > 0 && open > 0 && kept > 0 && quantity < unitsOf(line.itemId, left)
  })
}

function theOnly(choices: readonly (readonly Left[])[], amount: number): Units[] | undefined {
  const [first, second] = choices.flatMap((lines) => combinations(lines, amount))
  return second === undefined ? (first ?? undefined) : undefined
}

/** The search is exponential in the number of lines. */
const STEPS_MAX = 100_000

/** At most two choices of units that are worth this amount. Null: there may be more. */
function combinations(all: readonly Left[], amount: number): (Units[] | null)[] {
  const found: (Units[] | null)[] = []
  let steps = 0
  const search = ([line, ...others]: readonly Left[], rest: number, chosen: Units[]): void => {
    if (rest === 0) found.push(asUnits(chosen))
    if (rest === 0 || line === undefined) return
    const { itemId, price } = line
    const least = Math.max(0, Math.ceil((rest - worthOf(others)) / price))
    const most = Math.min(line.quantity, Math.floor(rest / price))
    for (let quantity = least; quantity <= most && found.length < 2; quantity += 1) {
      steps += 1
      if (steps > STEPS_MAX) found.push(null)
      else search(others, rest - quantity * price, [...chosen, { itemId, quantity }])
    }
  }
  search(all, amount, [])
  return found
}

/**
 * The refund that an order has handed on, and that nobody else remembers. It keeps its id, so that
 * the payment service makes it once. Undefined if the order has counted money that the ledger lacks,
 * or if several such refunds are lost.
 */
export function unpaidRefundOf(
  order: Order,
  purchase: Purchase,
  books: PurchaseBooks,
): LostRefund | undefined {
  const repaid = (books.payment?.refunds ?? []).map(({ reference }) => ({ id: reference }))
  const refunds = [...books.refunds, ...repaid]
  const { lines, postage } = unrefundedOf(order, { ...purchase, refunds })
  if (lines.length === 0 && postage === 0) return undefined
  const refundedOf = (id: string) => purchase.lines.find(({ itemId }) => itemId === id)?.refunded
  const hasCountedMore =
    order.lines
      .map(withItemId)
      .some(({ itemId, refunded }) => refunded > (refundedOf(itemId) ?? 0)) ||
    (postage > 0 && order.postage_state === 'refunded')
  if (hasCountedMore || books.refunds.some(({ state }) => state === 'failed')) return undefined
  const missing = Array.from({ length: order.refund_count }, (_, n) =>
    orderRefundId(order.id, n + 1),
  ).filter(
    (id) => ![...refunds, ...order.refunds].some((known) => `${known.id}-`.startsWith(`${id}-`)),
  )
  // None is missing if a restored order has given a refund the id of an earlier one.
  const [id = order.is_restored ? orderRefundId(order.id, 0) : undefined, second] = missing
  if (id === undefined || second !== undefined) return undefined
  const postageOf = postage > 0 ? [senderIn(order)] : []
  // Its id and its total had a rebate, which nobody knows any more.
  if (order.rebates) return undefined
  return { id, lines: asUnits(lines), postageOf, restock: false, reason }
}
