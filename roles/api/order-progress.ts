/** Where the units of an order are, and how far it is. The pages and the command lines share it. */
import { NEVER_CAME, neverCame } from '../../common/orders/never-came.ts'
import type { ReturnStage } from '../../common/orders/orders.ts'
import { isWithdrawable } from '../../common/orders/withdrawal.ts'
import type { OrderBody, OrderUnits } from './orders.ts'

export type OrderLine = OrderBody['lines'][number]

export const countOf = (itemId: string, units: OrderUnits): number =>
  units.reduce((sum, one) => sum + (one.itemId === itemId ? one.quantity : 0), 0)

/** So many units of each line, without those that are `taken`. Lines without any are left out. */
export function unitsBy(
  { lines }: OrderBody,
  quantityOf: (line: OrderLine) => number,
  taken: OrderUnits = [],
): OrderUnits {
  return lines.flatMap((line) => {
    const quantity = quantityOf(line) - countOf(line.itemId, taken)
    return quantity > 0 ? { itemId: line.itemId, quantity } : []
  })
}

export const openOf = (order: OrderBody, taken?: OrderUnits): OrderUnits =>
  unitsBy(order, ({ open }) => open, taken)

/** Its buyer has asked to cancel all of these units, so nothing says that they are missing. */
export function isAskedByBuyer({ cancellation }: OrderBody, units: OrderUnits): boolean {
  if (cancellation?.state !== 'requested' || cancellation.by !== 'buyer') return false
  const asked = cancellation.lines ?? []
  return units.every(({ itemId, quantity }) => quantity <= countOf(itemId, asked))
}

/** By stores. */
export const acceptedOf = ({ parts }: OrderBody): OrderUnits =>
  parts.flatMap(({ state, lines }) => (state === 'accepted' ? lines : []))

/** The open units that are in no part of a store. */
export function toPack(order: OrderBody): OrderUnits {
  const inParts = order.parts.flatMap(({ lines }) => lines)
  return openOf(order, inParts)
}

/** The seller may also ship what no store has accepted yet, if the warehouse has it. */
export const shippable = (order: OrderBody): OrderUnits => openOf(order, acceptedOf(order))

/** Those of `units` that a cancellation takes from a store that has accepted them. */
export function takenFromStores(order: OrderBody, units: OrderUnits): OrderUnits {
  return unitsBy(order, ({ itemId }) => countOf(itemId, units), shippable(order))
}

/** Its buyer has yet to pay the seller, so a cancellation refunds nothing. */
export const isUnpaid = ({ atPickup }: Pick<OrderBody, 'atPickup'>): boolean =>
  atPickup?.paidAt === null

export const waitingReturns = ({ returns }: OrderBody): OrderBody['returns'] =>
  returns.filter(({ state }) => state === 'requested')

export type OrderReturn = OrderBody['returns'][number]

export { NEVER_CAME, neverCame }

/** What people call it: for units that never came, nothing is returned. */
export const nameOfReturn = (orderReturn: OrderReturn): string =>
  neverCame(orderReturn) ? 'claim' : 'return'

export const stageOf = ({ state, stage }: OrderReturn): ReturnStage => stage ?? state

/** The units that the buyer has, and has paid for. */
export const keptOf = (order: OrderBody, taken?: OrderUnits): OrderUnits =>
  unitsBy(order, ({ shipped, returned }) => shipped - returned, taken)

/** Those of a return's units that no refund has. */
export function requestedIn(order: OrderBody, { lines, answered = [] }: OrderReturn): OrderUnits {
  return unitsBy(order, ({ itemId, shipped, returned }) =>
    Math.min(countOf(itemId, lines) - countOf(itemId, answered), shipped - returned),
  )
}

/** The units to name for a return. An appeal for the shipping alone has none left. */
export function subjectOf(order: OrderBody, orderReturn: OrderReturn): OrderUnits {
  const requested = requestedIn(order, orderReturn)
  return requested.length > 0 ? requested : orderReturn.lines
}

/** It was answered with an amount or without its shipping, and could have got more. */
export const isPartlyRefunded = (orderReturn: OrderReturn): boolean =>
  stageOf(orderReturn) === 'refunded' &&
  (orderReturn.postage !== undefined ||
    (orderReturn.amount !== undefined && orderReturn.refundable.amount > 0))

/** It has got an amount, or the price of its units. So a further answer is about the rest. */
export const hasGotPart = ({ amount, postage, answered }: OrderReturn): boolean =>
  amount !== undefined || (postage !== undefined && answered !== undefined)

const goodsWords = {
  nothing: {
    buyer: 'You need not send anything back.',
    seller: 'The buyer need not send anything back.',
  },
  kept: { buyer: 'You keep the items.', seller: 'The buyer keeps the items.' },
  wanted: {
    buyer: 'If you still have the items, send them back to the seller.',
    seller: 'The buyer is asked to send the items back, unless you have them.',
  },
  unwanted: {
    buyer: 'You need not send the items back.',
    seller: 'The buyer is not asked to send the items back.',
  },
}

/** What to call the units of an item that count as `returned`. Those that never came were not. */
export function returnedText({ returns }: Pick<OrderBody, 'returns'>, itemId: string): string {
  const own = returns.filter((one) => one.stage !== 'withdrawn' && countOf(itemId, one.lines) > 0)
  return own.length > 0 && own.every(neverCame) ? 'missing' : 'returned'
}

/** What becomes of the goods of a return that is refunded. Those of an accepted one may be back. */
export function goodsText(orderReturn: OrderReturn, reader: 'buyer' | 'seller'): string {
  const isExpected = orderReturn.instructions !== undefined || orderReturn.isWithdrawal
  if (neverCame(orderReturn)) return goodsWords.nothing[reader]
  if (orderReturn.amount) return goodsWords[isExpected ? 'nothing' : 'kept'][reader]
  return goodsWords[isExpected ? 'wanted' : 'unwanted'][reader]
}

/** What the three have said about a return, in the order in which they have. */
export function wordsAbout(
  orderReturn: OrderReturn,
): { by: 'buyer' | 'seller' | 'operator'; text: string }[] {
  const all = [
    ['buyer', orderReturn.reason],
    ['seller', orderReturn.instructions],
    ['seller', orderReturn.answer],
    ['buyer', orderReturn.appeal],
    ['operator', orderReturn.verdict],
  ] as const
  return all.flatMap(([by, text]) => (text ? { by, text } : []))
}

/** `declined by the marketplace` */
export function stageText(orderReturn: OrderReturn, { owed }: Pick<OrderBody, 'owed'>): string {
  // The order does not say which of its refunds the buyer has yet to get.
  const reached = stageOf(orderReturn) === 'refunded' && owed ? 'approved' : stageOf(orderReturn)
  const stage = isPartlyRefunded(orderReturn) ? `partly ${reached}` : reached
  if (stage === 'appealed') return 'with the marketplace'
  return orderReturn.byOperator ? `${stage} by the marketplace` : stage
}

/** Whether a refund of some units of this item could mean shipped ones, or open ones. */
export function hasBothKinds(
  {
    lines,
  }: { readonly lines: readonly Pick<OrderLine, 'itemId' | 'open' | 'shipped' | 'returned'>[] },
  id: string,
  quantity: number,
): boolean {
  const { shipped = 0, returned = 0, open = 0 } = lines.find(({ itemId }) => itemId === id) ?? {}
  return shipped > returned && open > 0 && quantity < shipped - returned + open
}

/** Its seller has ended it, because nobody came for all of it, or for the rest. */
export const wasNotCollected = ({ state, shipments, cancellation }: OrderBody): boolean =>
  state !== 'open' && [cancellation, ...shipments].some((one) => one?.isUncollected)

/** Its state, as people are told: `partly shipped`, `collected`. */
export function progressText(order: OrderBody): string {
  const { state, lines, delivery, shipments } = order
  const hasCome = shipments.some(({ isUncollected }) => !isUncollected)
  if (wasNotCollected(order)) return hasCome ? 'partly collected' : 'not collected'
  if (state === 'open' && shipments.length > 0 && !hasCome) return 'open'
  const left = delivery === 'pickup' ? 'collected' : 'shipped'
  const open = lines.some(({ shipped }) => shipped > 0) ? `partly ${left}` : 'open'
  return { open, shipped: left, cancelled: 'cancelled' }[state]
}

/** What waits for an answer. */
export function requestTexts(order: OrderBody): string[] {
  return [
    ...(isUnpaid(order) && order.state === 'open' ? ['to pay at pickup'] : []),
    ...(order.cancellation?.state === 'requested' ? ['cancellation requested'] : []),
    ...new Set(waitingReturns(order).map((one) => `${nameOfReturn(one)} ${stageText(one, order)}`)),
    ...(order.owed ? [order.atPickup ? 'refund to hand back' : 'refund failed'] : []),
    ...(order.disputes?.some(({ state }) => state === 'open') ? ['payment disputed'] : []),
    ...new Set(
      order.disputes
        ?.filter(({ state }) => state === 'lost')
        .map(({ isRefund }) => (isRefund ? 'refunded at Stripe' : 'dispute lost')),
    ),
  ]
}

/** `shipped with USPS`, without the tracking number. `quoted` gets the names that people chose. */
export function shipmentText(
  { pickup }: OrderBody,
  { storeName, carrier, trackingNumber, isUncollected }: OrderBody['shipments'][number],
  quoted: (name: string) => string = String,
): string {
  if (isUncollected) return 'not collected, and perishable'
  if (pickup && !carrier && !trackingNumber) return `collected at ${quoted(pickup.name)}`
  if (storeName) return `handed over by ${quoted(storeName)}`
  return carrier ? `shipped with ${quoted(carrier)}` : 'shipped'
}

/** A seller has a say only about units that the buyer cannot withdraw from. */
const hasOpenWithoutRight = ({ withdrawal, lines }: OrderBody): boolean =>
  withdrawal === undefined || lines.some((line) => line.open > 0 && !isWithdrawable(line))

/** The seller has to grant or decline what the buyer has asked to cancel (J21). */
export const awaitsSeller = (order: OrderBody): boolean =>
  order.cancellation?.state === 'requested' &&
  order.cancellation.by === 'buyer' &&
  order.pickup?.cancelsByRequest === true &&
  hasOpenWithoutRight(order)

/** The seller or the marketplace has cancelled units, and a till has yet to agree (T21). */
export const awaitsTill = ({ cancellation }: OrderBody): boolean =>
  cancellation?.state === 'requested' && cancellation.by !== 'buyer'

export const isDeclinedBySeller = ({ cancellation }: OrderBody): boolean =>
  cancellation?.state === 'declined' && cancellation.by === 'seller'

/** Whether some units are ready, at a place where the buyer can then only ask to cancel them. */
export const cancelsByRequest = (order: OrderBody): boolean =>
  order.pickup?.cancelsByRequest === true &&
  hasOpenWithoutRight(order) &&
  (order.readyAt !== undefined || acceptedOf(order).length > 0)

/** Whether the refund of these units of a sale or a purchase cancels some that are in stock here. */
export function takesOpenUnits(order: OrderBody, units: OrderUnits, from = ''): boolean {
  if (order.soldBy || from === 'shipped') return false
  return order.lines.some(({ itemId, open, shipped, returned }) => {
    const takenFirst = from === 'open' ? 0 : shipped - returned
    return open > 0 && countOf(itemId, units) > takenFirst
  })
}
