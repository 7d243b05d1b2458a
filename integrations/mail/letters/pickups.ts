/** The mails about a pickup that waits for its buyer (common/orders/pickups.ts). */
import { NOTICES_MAX, type PickupEvent } from '../../../common/orders/pickups.ts'
import { minuteText } from '../../../common/time.ts'
import {
  acceptedOf,
  countOf,
  isUnpaid,
  openOf,
  toPack,
  unitsBy,
} from '../../../roles/api/order-progress.ts'
import type { OrderBody, OrderUnits, PickupPlaceBody } from '../../../roles/api/orders.ts'
import { endingTexts, isOverdue, ruleText } from '../../../roles/api/pickups.ts'
import {
  amountText,
  type Block,
  type Content,
  isolated,
  linesFor,
  type Occasion,
  pricedRow,
  says,
  summaryOf,
  unitsRow,
} from './content.ts'
import { atDesk, inShop, orderOf } from './orders.ts'
import { pickupBlock } from './purchases.ts'

type Pickup = OrderBody & { readonly pickup: PickupPlaceBody }
type Writer = (order: Pickup, occasion: Occasion) => Promise<Content | undefined>

const named = (order: OrderBody, units: OrderUnits): string =>
  linesFor(units, order.lines)
    .map((line) => unitsRow(line).label)
    .join(', ')

const sellerOf = async (order: OrderBody, { sellerName, deadline }: Occasion): Promise<string> =>
  isolated(await sellerName(order, deadline))

/** What is to be collected, where, and until when. */
function collecting(order: Pickup, lines: OrderBody['lines'], occasion: Occasion): Block[] {
  const until = order.pickupWait && minuteText(Date.parse(order.pickupWait.until))
  return [
    { kind: 'rows', rows: lines.map(unitsRow) },
    pickupBlock([order.pickup], order.purchaseId),
    ...(isUnpaid(order) ? [says(`You pay ${amountText(order.total, occasion)} there.`)] : []),
    ...(until ? [says(`It is kept for you until ${until}. ${ruleText(order, named)}`)] : []),
  ]
}

export async function readyMail(occasion: Occasion): Promise<Content | undefined> {
  const order = await orderOf(occasion)
  const ready = [...(order.readyAt ? toPack(order) : []), ...acceptedOf(order)]
  const units = unitsBy(order, ({ itemId }) => countOf(itemId, ready))
  const lines = linesFor(units, order.lines)
  const { pickup } = order
  if (pickup === null || lines.length === 0) return undefined
  return {
    subject: `Ready for pickup: ${summaryOf(lines)}`,
    heading: 'Your order is ready',
    blocks: [
      says(`You can collect these items of order ${order.id}.`),
      ...collecting({ ...order, pickup }, lines, occasion),
    ],
    link: inShop(order),
  }
}

const changed: Writer = async (order, occasion) => {
  if (order.state !== 'open') return undefined
  const lines = linesFor(openOf(order), order.lines)
  const seller = await sellerOf(order, occasion)
  const isLast = occasion.mail.number >= NOTICES_MAX
  return {
    subject: `New pickup details: ${summaryOf(lines)}`,
    heading: 'The place or the hours have changed',
    blocks: [
      says(`${seller} has changed where or when you can collect order ${order.id}.`),
      ...collecting(order, lines, occasion),
      ...(order.pickupWait ? [] : [says('Your order page shows when it is ready for you.')]),
      ...(isLast ? [says('Further changes are shown only on your order page.')] : []),
    ],
    link: inShop(order),
  }
}

const reminded: Writer = async (order, occasion) => {
  if (!order.pickupWait || order.cancellation?.state === 'requested') return undefined
  const lines = linesFor(openOf(order), order.lines)
  const seller = await sellerOf(order, occasion)
  return {
    subject: `Please collect your order: ${summaryOf(lines)}`,
    heading: 'Your order is waiting for you',
    blocks: [
      says(`${seller} still has order ${order.id} ready for you.`),
      ...collecting(order, lines, occasion),
      says('If you cannot come, your order page shows what you can do.'),
    ],
    link: inShop(order),
  }
}

const overdue: Writer = async (order) => {
  if (!isOverdue(order)) return undefined
  const lines = linesFor(openOf(order), order.lines)
  return {
    subject: `Not collected: ${summaryOf(lines)} (order ${order.id})`,
    heading: 'A buyer has not come',
    blocks: [
      says(`The time to collect order ${order.id} is over. You can keep it longer, or end it.`),
      {
        kind: 'rows',
        title: 'If you end it',
        rows: endingTexts(order, named).map((label) => ({ label })),
      },
    ],
    link: atDesk(order),
  }
}

const ended: Writer = async (order, occasion) => {
  const lines = linesFor(occasion.mail.lines, order.lines)
  const paidFor = order.shipments.flatMap((one) => (one.isUncollected ? one.lines : []))
  const kept = lines.filter(({ itemId }) => countOf(itemId, paidFor) > 0)
  const cancelled = lines.filter((line) => !kept.includes(line))
  const listed = (title: string, some: typeof lines, text: string): Block[] =>
    some.length === 0
      ? []
      : [{ kind: 'rows', title, rows: some.map((line) => pricedRow(line, occasion)) }, says(text)]
  const seller = await sellerOf(order, occasion)
  return {
    subject: `Not collected: ${summaryOf(lines)} (order ${order.id})`,
    heading: 'Your order was not collected',
    blocks: [
      says(`${seller} no longer keeps these items of order ${order.id} for you.`),
      ...listed('Cancelled', cancelled, refundText(order)),
      ...listed(
        'Not refunded',
        kept,
        'These items are perishable, so they are not refunded. If you could not collect them ' +
          'through no fault of yours, ask for a refund on your order page.',
      ),
    ],
    link: inShop(order),
  }
}

function refundText({ atPickup }: OrderBody): string {
  if (!atPickup) return 'We will confirm your refund in a separate email.'
  return atPickup.paidAt === null
    ? 'You have not paid for them, and you owe nothing.'
    : 'You have paid the seller, who hands that money back to you.'
}

const writers: Readonly<Record<PickupEvent, Writer>> = { changed, reminded, overdue, ended }

export async function pickupMail(occasion: Occasion): Promise<Content | undefined> {
  const order = await orderOf(occasion)
  const { pickup } = order
  if (pickup === null) return undefined
  return await writers[occasion.mail.text as PickupEvent]({ ...order, pickup }, occasion)
}
