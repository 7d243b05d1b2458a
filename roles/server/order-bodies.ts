/** Orders as bodies. An order gets its address from the customers group here. */
import { assert } from '../../common/assert.ts'
import type { Deadline } from '../../common/deadline.ts'
import { parsePurchaseId } from '../../common/ids.ts'
import type { Money } from '../../common/money.ts'
import { addressIn, type Recipient } from '../../common/orders/address.ts'
import { openUnits, pickupCode, type ReturnStage, unusedOf } from '../../common/orders/orders.ts'
import type { WaitStage } from '../../common/orders/pickups.ts'
import { isForeignRefund, noRebate } from '../../common/orders/refunds.ts'
import { withdrawalEndsAtMs } from '../../common/orders/withdrawal.ts'
import { partnerOfReservation } from '../../common/trades.ts'
import type { Note__Output } from '../../db-customers/api.ts'
import type { Order__Output } from '../../db-products/api.ts'
import type { OrderBody } from '../api/orders.ts'
import { type Hidden, withoutWords } from './accounts/hidden.ts'
import type { Customers } from './groups.ts'
import { placeBody } from './shipping-body.ts'
import { moneyOf, timeOf } from './wire.ts'

/** By id. It lacks those that were erased. */
export async function readRecipients(
  customers: Pick<Customers, 'getAddresses'>,
  named: readonly string[],
  deadline: Deadline,
): Promise<ReadonlyMap<string, Recipient>> {
  const ids = [...new Set(named)].filter((id) => id !== '')
  if (ids.length === 0) return new Map()
  const { addresses } = await customers.getAddresses({ context: {}, ids }, { deadline })
  return new Map(addresses.flatMap(({ id, recipient }) => (recipient ? [[id, recipient]] : [])))
}

/** As their sellers see them, with the addresses and the notes of their buyers. */
export async function readOrderBodies(
  customers: Pick<Customers, 'getAddresses'>,
  orders: readonly Order__Output[],
  deadline: Deadline,
): Promise<OrderBody[]> {
  const request = {
    context: {},
    ids: [...new Set(orders.flatMap(({ addressId }) => addressId || []))],
    notesOf: [...new Set(orders.flatMap(({ purchaseId }) => parsePurchaseId(purchaseId) ?? []))],
  }
  const { addresses = [], notes = [] } =
    orders.length === 0 ? {} : await customers.getAddresses(request, { deadline })
  return orders.map((order) => {
    const recipient = addresses.find(({ id }) => id === order.addressId)?.recipient ?? undefined
    // A partner is not told of it.
    const note = order.soldBy ? undefined : notes.find((one) => one.purchaseId === order.purchaseId)
    return { ...orderBody(order, recipient), ...(note && noteFields(order, note)) }
  })
}

/** Of what the buyer has written with a purchase, the part that is for the seller of this order. */
export function noteFields(
  { sellerId, pickup }: { readonly sellerId: number; readonly pickup: object | boolean | null },
  { text, details }: Note__Output,
): Pick<OrderBody, 'note' | 'buyerEmail' | 'collector'> {
  const own = details?.notes.find((one) => one.sellerId === sellerId)
  const note = [text, own?.text].filter(Boolean).join(' ')
  return {
    ...(note && { note }),
    ...(details?.email && { buyerEmail: details.email }),
    ...(pickup && details?.collector && { collector: details.collector }),
  }
}

/** The same, but those of hidden purchases get nothing from the customers group. */
export async function readVisibleOrderBodies(
  customers: Pick<Customers, 'getAddresses'>,
  orders: readonly Order__Output[],
  hidden: Hidden,
  deadline: Deadline,
): Promise<OrderBody[]> {
  const visible = orders.filter(({ purchaseId }) => !hidden.purchaseIds.has(purchaseId))
  const bodies = await readOrderBodies(customers, visible, deadline)
  return orders.map(
    (order) =>
      bodies[visible.indexOf(order)] ?? withoutWords(orderBody(order, undefined), order, hidden),
  )
}

/** The fields that orders, carts and remembered addresses have of a recipient. */
export function recipientFields(recipient: Recipient) {
  const { contact, shippingMethod } = recipient
  return {
    address: addressIn(recipient),
    ...(contact && { contact }),
    ...(shippingMethod && { shippingMethod }),
  }
}

/** As its seller sees it. */
export function orderBody(order: Order__Output, recipient: Recipient | undefined): OrderBody {
  const { id, purchaseId, sellerId, soldBy, pickup, pickupWait: wait, cancellation } = order
  const boughtAt = partnerOfReservation(purchaseId)
  return {
    id,
    purchaseId,
    sellerId,
    ...(soldBy && { soldBy }),
    ...(order.isUntracked && { isUntracked: true }),
    ...(boughtAt && { boughtAt }),
    state: order.state as OrderBody['state'],
    lines: order.lines.map((line) => lineBody(line, order)),
    ...amountsOf(order),
    ...paymentAtPickup(order),
    ...troublesOf(order),
    ...(order.readyAtMs > 0 && { readyAt: timeOf(order.readyAtMs) }),
    ...(wait && { pickupWait: { stage: wait.stage as WaitStage, until: timeOf(wait.untilMs) } }),
    delivery: pickup ? 'pickup' : order.addressId ? 'shipping' : 'none',
    ...(recipient ? recipientFields(recipient) : { address: null }),
    pickup: pickup && placeBody(pickup),
    ...(pickup && { pickupCode: pickupCode(purchaseId) }),
    parts: order.parts.map((part) => ({
      ...part,
      ...storeOf(part),
      state: part.state as OrderBody['parts'][number]['state'],
    })),
    shipments: order.shipments.map((shipment) => ({
      lines: shipment.lines,
      ...trackingOf(shipment),
      ...(shipment.former.length > 0 && { former: shipment.former.map(trackingOf) }),
      ...storeOf(shipment),
      shippedAt: timeOf(shipment.atMs),
      ...(shipment.isUncollected && { isUncollected: true }),
    })),
    cancellation: cancellation && cancellationBody(cancellation),
    returns: order.returns.map((one, place) => returnBody(one, place + 1, order)),
    ...withdrawalOf(order),
    ...(order.isRestored && { isRestored: true }),
    ...(order.isTest && { isTest: true }),
    placedAt: timeOf(order.placedAtMs),
  }
}

function paymentAtPickup(order: Order__Output): Partial<OrderBody> {
  if (!order.atPickup) return {}
  const { amount, handedBack, paidAtMs } = order.atPickup
  return {
    total: moneyIn(order, amount),
    refunded: moneyIn(order, handedBack),
    atPickup: { paidAt: paidAtMs > 0 ? timeOf(paidAtMs) : null },
  }
}

function withdrawalOf(order: Order__Output): Pick<OrderBody, 'withdrawal'> {
  if (!order.withdrawals) return {}
  const made = order.withdrawals.made.map(({ lines, atMs }) => ({ lines, at: timeOf(atMs) }))
  const endsAtMs = withdrawalEndsAtMs(order)
  return { withdrawal: { made, ...(endsAtMs !== undefined && { endsAt: timeOf(endsAtMs) }) } }
}

const moneyIn = (order: Order__Output, amount: number): Money => ({
  ...moneyOf(order.postage),
  amount,
})

function lineBody(
  line: Order__Output['lines'][number],
  order: Order__Output,
): OrderBody['lines'][number] {
  const { itemId, name, sku, quantity, shipped, cancelled, returned, refundable = 0 } = line
  return {
    ...{ itemId, name, quantity, shipped, cancelled, returned },
    ...(sku && { sku }),
    ...(line.exemption && { exemption: line.exemption }),
    price: moneyOf(line.price),
    open: openUnits(line),
    refundable: moneyIn(order, refundable),
    ...(line.returnable !== undefined && { returnable: moneyIn(order, line.returnable) }),
  }
}

type Amounts = Pick<OrderBody, 'postage' | 'total' | 'refunded' | 'refundable' | 'postageRate'>

export function amountsOf(order: Order__Output): Amounts {
  const { isPostageRefunded, isPostageOwed, postageRate: rate } = order
  const money = (amount: number): Money => moneyIn(order, amount)
  const priceOf = (unitsOf: (line: Order__Output['lines'][number]) => number): number =>
    order.lines.reduce((sum, line) => sum + unitsOf(line) * moneyOf(line.price).amount, 0)
  const postage = moneyOf(order.postage).amount
  const [granted, refunded] = [order.granted ?? noRebate, order.refunded ?? noRebate]
  const postageBack = isPostageRefunded ? postage : refunded.postage
  const postageLeft = isPostageRefunded || isPostageOwed ? 0 : postage - granted.postage
  const goodsLeft = priceOf(({ quantity, cancelled, returned }) => quantity - cancelled - returned)
  const counted = priceOf((line) => line.refunded) + postageBack + refunded.adjustment
  return {
    postage: money(postage),
    total: money(priceOf((line) => line.quantity) + postage),
    refunded: money(Math.max(0, counted - order.bounced)),
    refundable: {
      total: money(Math.max(0, goodsLeft + postageLeft - granted.adjustment)),
      postage: money(postageLeft),
    },
    ...(rate && { postageRate: { first: money(rate.first), further: money(rate.further) } }),
  }
}

type Dispute = NonNullable<OrderBody['disputes']>[number]
type Remark = NonNullable<OrderBody['remarks']>[number]

type Repayment = NonNullable<OrderBody['repayments']>[number]
type Troubles = Pick<
  OrderBody,
  'owed' | 'refunding' | 'bounced' | 'repayments' | 'remarks' | 'disputes'
>

function troublesOf(order: Order__Output): Troubles {
  const repayments = order.repayments.map(({ outcome, amount, text, atMs }) => ({
    outcome: outcome as Repayment['outcome'],
    amount: moneyIn(order, amount),
    ...(text && (outcome === 'recorded' ? { reference: text } : { reason: text })),
    at: timeOf(atMs),
  }))
  const remarks = order.remarks.map(({ by, text, atMs }) => {
    return { by: by as Remark['by'], text, at: timeOf(atMs) }
  })
  const disputes = order.disputes.map(
    ({ id, state, amount, setOff, borneBy, isGuess }): Dispute => ({
      state: state as Dispute['state'],
      ...(isForeignRefund(id) && { isRefund: true }),
      ...(isGuess && { isGuess }),
      ...(amount > 0 && {
        amount: moneyIn(order, amount),
        unsettled: moneyIn(order, unusedOf({ amount, setOff, borneBy })),
      }),
      ...(borneBy && { borneBy: borneBy as NonNullable<Dispute['borneBy']> }),
    }),
  )
  if (order.isHeldForPartner) disputes.push({ state: 'open' })
  return {
    ...(order.owed > 0 && { owed: moneyIn(order, order.owed) }),
    ...(order.refunding > 0 && { refunding: moneyIn(order, order.refunding) }),
    ...(order.bounced > 0 && { bounced: moneyIn(order, order.bounced) }),
    ...(repayments.length > 0 && { repayments }),
    ...(remarks.length > 0 && { remarks }),
    ...(disputes.length > 0 && { disputes }),
  }
}

type Return = OrderBody['returns'][number]

function returnBody(
  one: Order__Output['returns'][number],
  number: number,
  order: Order__Output,
): Return {
  const { state, stage, lines, answered, reason, instructions, appeal, verdict, byOperator } = one
  return {
    number,
    state: state as Return['state'],
    ...(stage && stage !== state && { stage: stage as ReturnStage }),
    lines,
    ...(answered.length > 0 && { answered }),
    reason,
    answer: one.answer || null,
    ...(instructions && { instructions }),
    ...(appeal && { appeal }),
    ...(verdict && { verdict }),
    ...(byOperator && { byOperator }),
    ...(one.amount > 0 && { amount: moneyIn(order, one.amount) }),
    refundable: moneyIn(order, one.refundable ?? 0),
    ...(one.postage && { postage: moneyIn(order, one.postage) }),
    mayAppeal: one.mayAppeal === true,
    ...(one.isWithdrawal && { isWithdrawal: true }),
    requestedAt: timeOf(one.atMs),
  }
}

function trackingOf({
  carrier,
  trackingNumber,
}: {
  readonly carrier: string
  readonly trackingNumber: string
}) {
  return { carrier: carrier || null, trackingNumber: trackingNumber || null }
}

function storeOf({ storeId, storeName }: { readonly storeId: number; readonly storeName: string }) {
  return { storeId: storeId || null, storeName: storeName || null }
}

type Cancellation = NonNullable<OrderBody['cancellation']>

function cancellationBody(cancellation: NonNullable<Order__Output['cancellation']>): Cancellation {
  return {
    state: cancellation.state as Cancellation['state'],
    by: cancellation.by as Cancellation['by'],
    ...(cancellation.isUncollected && { isUncollected: true }),
    reason: cancellation.reason || null,
    ...(cancellation.lines.length > 0 && { lines: cancellation.lines }),
  }
}

export function orderIn({ order }: { readonly order: Order__Output | null }): Order__Output {
  assert(order !== null, 'a reply about an order contains it')
  return order
}
