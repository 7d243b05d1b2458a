/** Orders and shipping terms in words and tables, for sellers, buyers and the operator. */
import { formatMoney } from '../../../common/money.ts'
import { addressLines } from '../../../common/orders/address.ts'
import { OTHER_COUNTRIES } from '../../../common/orders/shipping.ts'
import { wrap } from '../../../platform/terminal/fit.ts'
import {
  isPartlyRefunded,
  isUnpaid,
  keptOf,
  type OrderReturn,
  progressText,
  requestTexts,
  shipmentText,
  stageText,
  toPack,
  returnedText,
} from '../../api/order-progress.ts'
import type { OrderBody, OrderUnits, PickupPlaceBody, ShippingTermsBody } from '../../api/orders.ts'
import { withRight } from '../../api/withdrawal.ts'
import { ruleText } from '../../api/pickups.ts'
import { describeFields, moneyColumn, type ShownColumn, shownTime } from '../output.ts'

/** `2 × Shirt; 1 × Cap`. Names may have commas. */
export function unitsText({ lines }: OrderBody, units: OrderUnits): string {
  const nameOf = (id: string): string => lines.find(({ itemId }) => itemId === id)?.name ?? id
  return units.map(({ itemId, quantity }) => `${quantity} × ${nameOf(itemId)}`).join('; ')
}

export function placeText({ storeId, name, where, ...set }: PickupPlaceBody): string {
  const terms =
    (set.takesPayment ? '; can be paid there' : '') +
    (set.cancelsByRequest ? '; once ready, cancelled only by request' : '')
  return `${name} (place ${storeId})${where && `, ${where}`}${terms}`
}

/** With what waits for a decision. */
export function stateText(order: OrderBody): string {
  if (order.isUntracked && order.state === 'open') return 'not tracked'
  return [progressText(order), ...requestTexts(order)].join(', ')
}

function partText(order: OrderBody, { state, storeName }: OrderBody['parts'][number]): string {
  if (state === 'waiting') return 'waits for a store'
  if (state === 'offered') return `offered to ${storeName}`
  return `${order.delivery === 'pickup' ? 'ready at' : 'accepted by'} ${storeName}`
}

function trackingText({ carrier, trackingNumber }: OrderBody['shipments'][number]): string {
  if (!trackingNumber) return ''
  return carrier ? ` ${trackingNumber}` : `, tracking number ${trackingNumber}`
}

type Parcel = { readonly lines: OrderUnits; readonly where: string; readonly note?: string }

/** Where each unit is that was not cancelled. */
export function parcelsOf(order: OrderBody): Parcel[] {
  const left = toPack(order)
  if (order.isUntracked)
    return left.length > 0 ? [{ lines: left, where: `ask ${order.soldBy}` }] : []
  const notYet = order.pickup
    ? `${order.readyAt ? 'ready at' : 'not ready yet at'} ${order.pickup.name}`
    : 'not shipped yet'
  return [
    ...order.shipments.map((one) => ({
      lines: one.lines,
      where: shipmentText(order, one) + trackingText(one),
      note: shownTime(one.shippedAt),
    })),
    ...order.parts.map((one) => ({
      lines: one.lines,
      where: partText(order, one),
      note: `part ${one.id}`,
    })),
    ...(left.length > 0 ? [{ lines: left, where: notYet }] : []),
  ]
}

export function deliveryLines(order: OrderBody): string[] {
  const { delivery, pickup, pickupCode, collector, address } = order
  const by = collector ? [`by ${collector}`] : []
  if (pickup) return [`pickup at ${placeText(pickup)}`, ...by, `pickup code ${pickupCode}`]
  if (address) return addressLines(address)
  return [delivery === 'none' ? 'no address' : 'address erased']
}

/** `appealText` is shown below each return that the buyer can appeal. */
export function describeOrder(
  order: OrderBody,
  decimals: number | undefined,
  appealText: (orderReturn: OrderReturn) => string = () => 'the buyer can appeal',
): string {
  const { contact, shippingMethod, sellerName, refunded, cancellation } = order
  const parcels = parcelsOf(order).map(
    ({ lines, where, note }) => `${unitsText(order, lines)}: ${where}${note ? ` (${note})` : ''}`,
  )
  const returns = order.returns.flatMap((one) => [
    ...returnLines(order, one, decimals),
    ...(one.mayAppeal ? [appealText(one)] : []),
  ])
  const withdrawal = withdrawalLines(order)
  const repayments = (order.repayments ?? []).map((one) => repaymentText(one, decimals))
  const remarks = (order.remarks ?? []).map(({ by, text }) => `the ${by}: ${text}`)
  return describeFields({
    order: String(order.id),
    state: stateText(order),
    ...(sellerName && { seller: sellerName }),
    ...(order.boughtAt && { 'bought at': order.boughtAt }),
    'placed at': shownTime(order.placedAt),
    to: deliveryLines(order),
    ...(order.pickupWait && {
      // Only the buyer's order names its seller.
      'kept until': [
        shownTime(order.pickupWait.until),
        ...(sellerName ? [ruleText(order, unitsText)] : []),
      ],
    }),
    ...(contact && { contact }),
    ...(order.buyerEmail && { "buyer's email": order.buyerEmail }),
    ...(shippingMethod && { 'wished method': shippingMethod }),
    ...(order.note && { note: order.note }),
    lines: order.lines.map((line) => lineText(order, line, decimals)),
    shipping: formatMoney(order.postage, decimals),
    total: formatMoney(order.total, decimals),
    ...(order.atPickup && {
      'paid at pickup': isUnpaid(order) ? 'no' : shownTime(order.atPickup.paidAt ?? ''),
    }),
    ...(refunded.amount > 0 && { refunded: formatMoney(refunded, decimals) }),
    ...(order.refunding && { 'being refunded': formatMoney(order.refunding, decimals) }),
    ...(order.owed && { 'still owed': formatMoney(order.owed, decimals) }),
    ...(order.bounced && { 'to be paid again': formatMoney(order.bounced, decimals) }),
    ...(repayments.length > 0 && { repayments }),
    ...(remarks.length > 0 && { remarks }),
    ...(parcels.length > 0 && { parcels }),
    ...(cancellation && { cancellation: cancellationLines(order, cancellation) }),
    ...(returns.length > 0 && { returns }),
    ...(withdrawal.length > 0 && { withdrawal }),
    ...(order.isRestored && { restored: 'from a backup, so it may have been shipped since' }),
    purchase: order.purchaseId,
  })
}

function withdrawalLines(order: OrderBody): string[] {
  const { made = [], endsAt } = order.withdrawal ?? {}
  const hasRight = withRight(order, keptOf(order)).length > 0
  return [
    ...made.map(({ lines, at }) => `received ${shownTime(at)}: ${unitsText(order, lines)}`),
    ...(endsAt && hasRight ? [`the period ends ${shownTime(endsAt)}`] : []),
  ]
}

const outcomeWords = {
  failed: 'failed',
  bounced: 'has come back',
  repeated: 'sent again',
  recorded: 'paid in another way',
} as const

function repaymentText(
  { outcome, amount, reason, reference, at }: NonNullable<OrderBody['repayments']>[number],
  decimals: number | undefined,
): string {
  const what = outcomeWords[outcome]
  const words = reason ?? reference
  return `${shownTime(at)} ${formatMoney(amount, decimals)} ${what}${words ? `: ${words}` : ''}`
}

function returnLines(
  order: OrderBody,
  orderReturn: OrderReturn,
  decimals: number | undefined,
): string[] {
  const { reason, instructions, answer, appeal, verdict, amount, refundable, postage } = orderReturn
  const mayGetMore =
    isPartlyRefunded(orderReturn) || orderReturn.state === 'requested' || orderReturn.mayAppeal
  const words = Object.entries({
    reason: orderReturn.isWithdrawal ? 'none is needed, because the buyer has withdrawn' : reason,
    instructions,
    answer,
    appeal,
    verdict,
    'refunded without taking the units back': amount && formatMoney(amount, decimals),
    'still refundable': mayGetMore && formatMoney(refundable, decimals),
    'shipping not refunded yet': mayGetMore && postage && formatMoney(postage, decimals),
  })
  return [
    `${orderReturn.number}. ${unitsText(order, orderReturn.lines)}: ${stageText(orderReturn, order)}`,
    ...words.flatMap(([name, text]) => (text ? `${name}: ${text}` : [])),
  ]
}

function lineText(
  order: OrderBody,
  line: OrderBody['lines'][number],
  decimals: number | undefined,
): string {
  const { quantity, itemId, name, sku, price, cancelled, returned, refundable } = line
  const isReduced = refundable.amount < price.amount * (quantity - cancelled - returned)
  return [
    `${quantity} × ${itemId} ${name}${sku ? ` (${sku})` : ''} at ${formatMoney(price, decimals)}`,
    ...(cancelled > 0 ? [`${cancelled} cancelled`] : []),
    ...(returned > 0 ? [`${returned} ${returnedText(order, itemId)}`] : []),
    ...(isReduced ? [`${formatMoney(refundable, decimals)} still refundable`] : []),
  ].join(', ')
}

function cancellationLines(
  order: OrderBody,
  { state, by, reason, lines = [], isUncollected }: NonNullable<OrderBody['cancellation']>,
): string[] {
  const what = {
    requested: `requested by the ${by}: ${unitsText(order, lines)}`,
    done: `the latest was by the ${by}`,
    declined: by === 'seller' ? 'declined by the seller' : 'declined, because the units had left',
  }
  const why = isUncollected ? 'not collected' : reason
  return [what[state], ...(why === null ? [] : [`reason: ${why}`])]
}

type Zone = ShippingTermsBody['zones'][number] & { readonly postcodes?: readonly string[] }

/** The rows for `zoneColumns`. */
export function allZones({ zones, localZones = [] }: ShippingTermsBody): Zone[] {
  return [
    ...zones,
    ...localZones.map(({ country, ...zone }) => ({ ...zone, countries: [country] })),
  ]
}

export const zoneColumns: readonly ShownColumn<Zone>[] = [
  {
    title: 'countries',
    value: ({ countries, postcodes }) =>
      countries.map((code) => (code === OTHER_COUNTRIES ? '* (all others)' : code)).join(' ') +
      (postcodes ? `: ${postcodes.join(', ')}` : ''),
    mayCut: true,
    fit: wrap,
  },
  moneyColumn('first unit', ({ first }) => first),
  moneyColumn('further', ({ further }) => further),
  moneyColumn('free from', ({ freeFrom }) => freeFrom),
]
