/**
 * The mails about an order. A seller's mail has neither the buyer's name, address nor words: these
 * stay at the desk, where deleting the account erases them.
 */
import { UNDELIVERED_REASON } from '../../../common/orders/refunds.ts'
import { trackingUrl } from '../../../common/orders/tracking.ts'
import type { Order__Output } from '../../../db-products/api.ts'
import { shipmentText } from '../../../roles/api/order-progress.ts'
import type { OrderBody } from '../../../roles/api/orders.ts'
import { orderBody, orderIn, readRecipients } from '../../../roles/server/order-bodies.ts'
import {
  amountText,
  type Block,
  type Content,
  isolated,
  linesFor,
  type Occasion,
  postageRows,
  pricedRow,
  quotes,
  type Row,
  says,
  summaryOf,
  unitsRow,
} from './content.ts'
import { purchasePath } from './purchases.ts'

export async function readOrder({ mail, groups, deadline }: Occasion): Promise<Order__Output> {
  const owner = mail.role === 'seller' ? { sellerId: mail.accountId } : { buyerId: mail.accountId }
  const wanted = { context: {}, orderId: Number(mail.about), ...owner }
  return orderIn(await groups.products.getOrder(wanted, { deadline }))
}

export async function orderOf(occasion: Occasion): Promise<OrderBody> {
  return orderBody(await readOrder(occasion), undefined)
}

/** With its address, whose country decides between the tracking pages of some carriers. */
async function shippedOrderOf(occasion: Occasion): Promise<OrderBody> {
  const { groups, deadline } = occasion
  const order = await readOrder(occasion)
  const recipients = await readRecipients(groups.customers, [order.addressId], deadline)
  return orderBody(order, recipients.get(order.addressId))
}

export const atDesk = ({ id }: OrderBody): Content['link'] => ({
  label: 'View order',
  path: `/orders/${id}`,
})

export const inShop = ({ purchaseId }: OrderBody): Content['link'] => ({
  label: 'View your order',
  path: purchasePath(purchaseId),
})

/** It has waited for a confirmation or for the mail server, so its reader may have acted since. */
export const isLate = ({ mail }: Occasion): boolean => mail.problem !== ''

export async function orderMail(occasion: Occasion): Promise<Content | undefined> {
  const order = await orderOf(occasion)
  const hasShipped = order.shipments.some(({ storeId }) => storeId === null)
  const isKnown = order.state !== 'open' || hasShipped || order.readyAt
  if (isKnown && isLate(occasion)) return undefined
  const { id, lines, postage, total, boughtAt } = order
  const rows: Row[] = [
    ...lines.map((line) => pricedRow(line, occasion)),
    ...postageRows(postage, occasion),
    { label: 'Total', value: amountText(total, occasion), isTotal: true },
  ]
  const buyer = boughtAt ? `A buyer at the partner ${boughtAt}` : 'A buyer'
  return {
    subject: `New order ${id}: ${summaryOf(lines)}`,
    heading: 'You have a new order',
    blocks: [
      says(
        order.atPickup
          ? `${buyer} has placed order ${id}, and pays you at the pickup. Take the money when you hand it over.`
          : `${buyer} has paid for order ${id}.`,
      ),
      { kind: 'rows', rows },
      says(deliveryText(order)),
    ],
    link: atDesk(order),
  }
}

function deliveryText({ pickup, delivery, parts }: OrderBody): string {
  if (pickup) return `The buyer collects it at ${isolated(pickup.name)}.`
  if (parts.length > 0)
    return 'Your stores are asked to deliver it. The desk shows what is left for you.'
  return delivery === 'shipping' ? 'The desk has the address.' : 'The desk shows what to do next.'
}

export async function shipmentMail(occasion: Occasion): Promise<Content | undefined> {
  const order = await shippedOrderOf(occasion)
  const shipment = order.shipments[occasion.mail.number - 1]
  // A partner's update can take a shipment back.
  if (shipment === undefined) return undefined
  const lines = linesFor(shipment.lines, order.lines)
  const seller = isolated(await occasion.sellerName(order, occasion.deadline))
  const how = shipmentText(order, shipment, isolated)
  const verb = /^(collected|handed over)/.exec(how)?.[0] ?? 'shipped'
  const tracking = trackingRows(order, shipment)
  const what = shareOf(order, lines, occasion.mail.number)
  const blocks: Block[] = [
    says(`${what} ${order.id} from ${seller} was ${how}.`),
    { kind: 'rows', rows: lines.map(unitsRow) },
  ]
  if (order.atPickup && occasion.mail.number === 1) {
    const paid = amountText(order.total, occasion)
    blocks.push(says(`You have paid the shop ${paid}. Your order page has the receipt.`))
  }
  if (tracking.length > 0) blocks.push({ kind: 'rows', title: 'Tracking', rows: tracking })
  return {
    subject: `${what} was ${verb}: ${summaryOf(lines)}`,
    heading: `${what} ${verb === 'shipped' ? 'is on its way' : `was ${verb}`}`,
    blocks,
    link: inShop(order),
  }
}

function trackingRows({ address }: OrderBody, shipment: OrderBody['shipments'][number]): Row[] {
  const { carrier, trackingNumber } = shipment
  const url = trackingUrl(shipment, address?.country)
  return [
    ...(carrier ? [{ label: 'Carrier', value: isolated(carrier) }] : []),
    ...(trackingNumber ? [{ label: 'Number', value: isolated(trackingNumber), url }] : []),
  ]
}

export async function trackingMail(occasion: Occasion): Promise<Content | undefined> {
  const order = await shippedOrderOf(occasion)
  const shipment = order.shipments[occasion.mail.number - 1]
  if (shipment === undefined) return undefined
  const lines = linesFor(shipment.lines, order.lines)
  const rows = trackingRows(order, shipment)
  const none = [says('It has no tracking number.')]
  return {
    subject: `Tracking updated: ${summaryOf(lines)}`,
    heading: 'Your tracking details have changed',
    blocks: [
      says(`The seller has updated the tracking details for this parcel of order ${order.id}.`),
      { kind: 'rows', rows: lines.map(unitsRow) },
      ...(rows.length > 0 ? [{ kind: 'rows', title: 'Tracking', rows } as const] : none),
    ],
    link: inShop(order),
  }
}

/** Says whether a shipment is the whole order, a part of it, or the rest. */
function shareOf(order: OrderBody, lines: OrderBody['lines'], number: number): string {
  const isAllPaidFor = order.atPickup && order.state !== 'open' && order.shipments.length === 1
  if (!isPartOf(order, lines) || isAllPaidFor) return 'Your order'
  const isLast = number === order.shipments.length && order.lines.every(({ open }) => open === 0)
  return isLast && number > 1 ? 'The rest of your order' : 'Part of your order'
}

const isPartOf = (order: OrderBody, lines: OrderBody['lines']): boolean =>
  order.lines.some((line) => quantityIn(lines, line.itemId) < line.quantity)

const quantityIn = (lines: OrderBody['lines'], wanted: string): number =>
  lines.find(({ itemId }) => itemId === wanted)?.quantity ?? 0

/** For an order at a partner, `marketplace` and its words are the partner's. */
function cancellerOf(by: string, { soldBy }: OrderBody): string {
  if (by === 'buyer' || by === 'seller') return `The ${by}`
  return soldBy ? 'The partner marketplace' : 'The marketplace'
}

export async function cancellationMail(occasion: Occasion): Promise<Content> {
  const { role, by, text, lines: units } = occasion.mail
  const order = await orderOf(occasion)
  const lines = linesFor(units, order.lines)
  const isPart = isPartOf(order, lines)
  const what = `${isPart ? 'part of ' : ''}order ${order.id}`
  const canceller = cancellerOf(by, order)
  const isSeller = role === 'seller'
  const from = isSeller
    ? ''
    : ` from ${isolated(await occasion.sellerName(order, occasion.deadline))}`
  return {
    subject: `Cancelled: ${summaryOf(lines)} (order ${order.id})`,
    heading: `${isPart ? 'Part of an' : 'An'} order is cancelled`,
    blocks: [
      says(`${by === role ? 'You have' : `${canceller} has`} cancelled ${what}${from}.`),
      { kind: 'rows', rows: lines.map((line) => pricedRow(line, occasion)) },
      ...quotes(`${canceller} says`, by === 'buyer' || text === UNDELIVERED_REASON ? '' : text),
      says(moneyOfCancelled(order, occasion)),
    ],
    link: isSeller ? atDesk(order) : inShop(order),
  }
}

const cancelledMoney = {
  card: {
    seller: 'Do not send these items. The buyer gets a refund for them.',
    buyer: 'We will confirm your refund in a separate email.',
  },
  unpaid: {
    seller: 'Do not hand these items over. The buyer does not pay for them.',
    buyer: 'You do not pay for these items.',
  },
  paid: {
    seller: 'Unless you have, hand the refund back to the buyer, and record that at the desk.',
    buyer: 'The shop hands your refund back to you. We will confirm that in a separate email.',
  },
}

/** The mail's `number` says that the order was paid at pickup before this cancellation. */
function moneyOfCancelled({ atPickup, total }: OrderBody, occasion: Occasion): string {
  const { mail } = occasion
  const words = cancelledMoney[atPickup ? (mail.number > 0 ? 'paid' : 'unpaid') : 'card']
  const { amount } = mail
  const sum = amount ? ` The refund comes to ${amountText({ ...total, amount }, occasion)}.` : ''
  return (mail.role === 'seller' ? words.seller : words.buyer) + sum
}
