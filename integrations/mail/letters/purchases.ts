/** The mails that tell a buyer what was paid, and what was paid back. */
import { assert } from '../../../common/assert.ts'
import { unlessOutage } from '../../../common/deadline.ts'
import { isOutage } from '../../../common/errors.ts'
import { isAtPickup } from '../../../common/ledger/modes.ts'
import { pickupCode } from '../../../common/orders/orders.ts'
import { sumOfPostage } from '../../../common/orders/shipping.ts'
import { plural } from '../../../common/plural.ts'
import { refusedMessage } from '../../../common/purchase-states.ts'
import type { Purchase__Output, Refund__Output } from '../../../db-customers/api.ts'
import type { Order__Output } from '../../../db-products/api.ts'
import { adjustmentText } from '../../../roles/api/order-money.ts'
import { countOf } from '../../../roles/api/order-progress.ts'
import { moneyOf } from '../../../roles/server/wire.ts'
import { aboutSellers } from './about-seller.ts'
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

/** A purchase has at most as many lines, and so as many orders. */
const ORDERS_MAX = 100

/** A subject has room for this many order numbers. */
const IN_SUBJECT_MAX = 3

export const purchasePath = (id: string): string => `/purchases/${encodeURIComponent(id)}`

async function purchaseOf(purchaseId: string, occasion: Occasion): Promise<Purchase__Output> {
  const { groups, mail, deadline } = occasion
  const wanted = { context: {}, purchaseId, buyerId: mail.accountId }
  const { purchase } = await groups.customers.getPurchase(wanted, { deadline })
  assert(purchase !== null, 'a reply about a purchase contains it')
  return purchase
}

/** None while a products group has no majority, unless they are needed for more than numbers. */
async function ordersOf(
  purchaseId: string,
  { groups, mail, deadline }: Occasion,
  { areNeeded = false } = {},
): Promise<Order__Output[]> {
  const wanted = { context: {}, buyerId: mail.accountId, purchaseId, limit: ORDERS_MAX }
  try {
    const options = { deadline: unlessOutage(deadline) }
    const { orders } = await groups.products.listBuyerOrders(wanted, options)
    return orders.toSorted((a, b) => a.id - b.id)
  } catch (error) {
    if (areNeeded || !isOutage(error)) throw error
    return []
  }
}

/** ` (order 12)` or ` (orders 12, 13)`, to follow a subject or a title. */
function numbersOf(orders: readonly Order__Output[], most = ORDERS_MAX): string {
  if (orders.length === 0 || orders.length > most) return ''
  return ` (${plural(orders.length, 'order')} ${orders.map(({ id }) => id).join(', ')})`
}

const hasAnyOf = (order: Order__Output, lines: readonly { readonly itemId: string }[]): boolean =>
  order.lines.some(({ itemId }) => lines.some((line) => line.itemId === itemId))

/** Agora does not see a card that is entered on the provider's page. */
const cardOf = ({ cardLast4 }: Purchase__Output): string =>
  cardLast4 ? `your card ending in ${cardLast4}` : 'your card'

export async function purchaseMail(occasion: Occasion): Promise<Content> {
  const purchase = await purchaseOf(occasion.mail.about, occasion)
  const total = amountText(moneyOf(purchase.total), occasion)
  const areNeeded = Boolean(purchase.delivery?.pickup.length)
  const orders = await ordersOf(purchase.id, occasion, { areNeeded })
  return {
    subject: `Order confirmed: ${summaryOf(purchase.lines)}${numbersOf(orders, IN_SUBJECT_MAX)}`,
    heading: 'Thank you for your order',
    blocks: [
      says(
        isAtPickup(purchase.checkout)
          ? `You pay ${total} when you collect your order. Nothing is charged now.`
          : `We have charged ${total} to ${cardOf(purchase)}.`,
      ),
      ...(await parcelsOf(purchase, orders, occasion)),
      { kind: 'rows', rows: [{ label: 'Total', value: total, isTotal: true }] },
      ...destinationOf(purchase, orders),
      ...pickupsOf(purchase, orders),
      ...(await aboutSellers(orders, occasion)),
    ],
    link: { label: 'View your order', path: purchasePath(purchase.id) },
  }
}

/** For a purchase that was held in a review or in the queue. */
export async function failureMail(occasion: Occasion): Promise<Content> {
  const purchase = await purchaseOf(occasion.mail.about, occasion)
  const total = amountText(moneyOf(purchase.total), occasion)
  const isRefused = purchase.failureCode === 'PURCHASE_REFUSED'
  // One that has failed in the queue has reserved nothing, so its lines have no names.
  const lines = purchase.lines.filter(({ name }) => name !== '')
  const heading = isRefused ? 'Your order was declined' : 'Your order did not go through'
  return {
    subject: lines.length > 0 ? `${heading}: ${summaryOf(lines)}` : heading,
    heading,
    blocks: [
      says(isRefused ? refusedMessage : 'We could not complete it. Your order page says why.'),
      ...(lines.length > 0 ? [{ kind: 'rows', rows: lines.map(unitsRow) } as const] : []),
      says(
        isAtPickup(purchase.checkout)
          ? 'Nothing is kept for you, and you owe nothing.'
          : `Nothing is sent, and you do not pay the ${total}. If ${cardOf(purchase)} shows that amount, it goes back to you.`,
      ),
    ],
    link: { label: 'View your order', path: purchasePath(purchase.id) },
  }
}

/** One for each of our sellers, and for each partner: a line does not name the partner's seller. */
function parcelsOf(
  purchase: Purchase__Output,
  orders: readonly Order__Output[],
  occasion: Occasion,
): Promise<Block[]> {
  const bySeller = Map.groupBy(purchase.lines, ({ sellerId, soldBy }) => soldBy || String(sellerId))
  const blocks = [...bySeller].map(async ([seller, lines]): Promise<Block> => {
    const name = await occasion.sellerName(lines[0], occasion.deadline)
    const paid = purchase.postage.filter(({ sender }) => sender.split('/')[0] === seller)
    const rows = lines.map((line) => pricedRow(line, occasion))
    const postage = postageRows(
      { ...moneyOf(purchase.total), amount: sumOfPostage(paid) },
      occasion,
    )
    const numbers = numbersOf(orders.filter((order) => hasAnyOf(order, lines)))
    return {
      kind: 'rows',
      title: `Sold by ${isolated(name)}${numbers}`,
      rows: [...rows, ...postage],
    }
  })
  return Promise.all(blocks)
}

/** A cart may keep its address although everything is collected. */
function destinationOf(
  { lines, delivery }: Purchase__Output,
  orders: readonly Order__Output[],
): Block[] {
  const isCollected = lines.every((line) =>
    orders.some((one) => one.pickup && hasAnyOf(one, [line])),
  )
  if (!delivery?.addressId || isCollected) return []
  return [{ kind: 'address', title: 'Shipping to', addressId: delivery.addressId }]
}

type Place = { readonly name: string; readonly where: string }

export function pickupBlock(places: readonly Place[], purchaseId: string): Block {
  const rows: Row[] = places.map(({ name, where }) => ({
    label: [name, where].filter(Boolean).map(isolated).join(', '),
  }))
  return {
    kind: 'rows',
    title: 'Pickup',
    rows: [...rows, { label: 'Your pickup code', value: pickupCode(purchaseId) }],
  }
}

/** Only the orders know the stores by name. */
function pickupsOf({ id, delivery }: Purchase__Output, orders: readonly Order__Output[]): Block[] {
  if (!delivery?.pickup.length) return []
  const places = orders.flatMap(({ pickup }) => pickup ?? [])
  return [pickupBlock(places, id), says('Your order page shows when it is ready for you.')]
}

/** What a refund has besides the price of its units. One from before 0.5.0 names no line. */
function adjustmentsIn(
  { decision, lines }: Refund__Output,
  bought: Purchase__Output['lines'],
): { readonly name?: string; readonly amount: number }[] {
  const { amounts = [], rebate } = decision ?? {}
  const all =
    amounts.length === 0
      ? [{ amount: rebate?.adjustment ?? 0 }]
      : bought.map(({ itemId, name, price }) => {
          const taken = amounts.find((one) => one.itemId === itemId)?.amount ?? 0
          return { name, amount: taken - countOf(itemId, lines) * moneyOf(price).amount }
        })
  return all.filter(({ amount }) => amount !== 0)
}

function repaidText(total: string, refund: Refund__Output, purchase: Purchase__Output): string {
  if (isAtPickup(purchase.checkout)) {
    return `We have recorded that the shop has handed ${total} back to you. If it has not, tell the marketplace.`
  }
  return refund.decision?.isPaidElsewhere
    ? `We have recorded that you have got ${total} back, from your bank or in another way.`
    : `We have refunded ${total} to ${cardOf(purchase)}.`
}

/** Agora's own words for the refund of a return, or of what the buyer has cancelled. */
const usualReason = /^The (\w+ has accepted a return|buyer has cancelled this order)\.$/

export async function refundMail(occasion: Occasion): Promise<Content | undefined> {
  const { groups, mail, deadline } = occasion
  const wanted = { context: {}, refundId: mail.about }
  const { refund } = await groups.customers.getRefund(wanted, { deadline })
  assert(refund !== null, 'a reply about a refund contains it')
  // A buyer who confirms an address gets the mails of earlier refunds, whatever their kind.
  if (refund.kind === 'unpaid') return undefined
  const purchase = await purchaseOf(refund.purchaseId, occasion)
  const orders = (await ordersOf(purchase.id, occasion)).filter(
    (order) =>
      order.id === refund.decision?.orderId ||
      hasAnyOf(order, refund.lines) ||
      refund.postage.some(({ sender }) => sender === order.sender),
  )
  const money = moneyOf(refund.total)
  const total = amountText(money, occasion)
  const recorded = orders
    .flatMap(({ repayments }) => repayments)
    .findLast(({ outcome, amount }) => outcome === 'recorded' && amount === money.amount)
  // The mail about the return or the cancellation has said why, and what becomes of the goods.
  const isExplained = usualReason.test(refund.reason)
  const rows: Row[] = [
    ...linesFor(refund.lines, purchase.lines).map((line) => pricedRow(line, occasion)),
    ...postageRows({ ...money, amount: sumOfPostage(refund.postage) }, occasion),
    ...adjustmentsIn(refund, purchase.lines).map(({ name, amount }) => ({
      label: adjustmentText(amount, name && isolated(name)),
      value: amountText({ ...money, amount }, occasion),
    })),
    { label: 'Refunded', value: total, isTotal: true },
  ]
  return {
    subject: `Your refund of ${total}${numbersOf(orders, IN_SUBJECT_MAX)}`,
    heading: `Your refund is ${refund.decision?.isPaidElsewhere ? 'recorded' : 'on its way'}`,
    blocks: [
      says(repaidText(total, refund, purchase)),
      { kind: 'rows', rows },
      ...quotes('Reason', isExplained ? '' : refund.reason),
      ...quotes('Payment reference', (refund.decision?.isPaidElsewhere && recorded?.text) || ''),
    ],
    link: { label: 'View your order', path: purchasePath(purchase.id) },
  }
}
