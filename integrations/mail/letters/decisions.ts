/**
 * The mails about what has gone wrong with an order, and how that ends. As in orders.ts, a seller's
 * has no words of the buyer.
 */
import { patienceMs } from '../../../common/orders/orders.ts'
import { DAY_MS } from '../../../common/time.ts'
import type { OrderBody } from '../../../roles/api/orders.ts'
import {
  amountText,
  type Content,
  linesFor,
  type Occasion,
  quotes,
  says,
  summaryOf,
  unitsRow,
} from './content.ts'
import { atDesk, inShop, orderOf } from './orders.ts'

const days = (ms: number): string => `${ms / DAY_MS} days`

export async function reminderMail(occasion: Occasion): Promise<Content | undefined> {
  const order = await orderOf(occasion)
  const orderReturn = order.returns[occasion.mail.number - 1]
  if (orderReturn ? orderReturn.state !== 'requested' : order.state !== 'open') return undefined
  const lines = orderReturn
    ? linesFor(orderReturn.lines, order.lines)
    : order.lines.flatMap((line) => (line.open > 0 ? { ...line, quantity: line.open } : []))
  const waited = `for more than ${days(patienceMs.reminder)}`
  return {
    subject: `Reminder: ${orderReturn ? 'a return needs your answer' : 'an order is waiting to ship'} (order ${order.id})`,
    heading: orderReturn ? 'A return needs your answer' : 'An order is waiting to ship',
    blocks: [
      says(
        `The buyer has waited ${waited} for ${orderReturn ? 'an answer about ' : ''}these items of order ${order.id}.`,
      ),
      { kind: 'rows', rows: lines.map(unitsRow) },
      says(
        `${orderReturn ? 'Please answer the return at the desk.' : 'Please deliver or cancel them.'} ` +
          `After ${days(patienceMs.operator)}, the marketplace may decide for you.`,
      ),
    ],
    link: atDesk(order),
  }
}

export async function repaymentMail(occasion: Occasion): Promise<Content> {
  const order = await orderOf(occasion)
  const total = amountText({ ...order.total, amount: Number(occasion.mail.text) }, occasion)
  if (order.atPickup) return handBackMail(order, total, occasion)
  return {
    subject: `Refund approved: ${total} of order ${order.id}`,
    heading: 'The marketplace has approved a refund',
    blocks: [
      says(
        `The marketplace has decided to refund ${total} of order ${order.id}: ${summaryOf(order.lines)}.`,
      ),
      says(chargeText),
    ],
    link: atDesk(order),
  }
}

/** The marketplace has decided a refund of money that the seller has. */
function handBackMail(order: OrderBody, total: string, { mail }: Occasion): Content {
  const decided = `The marketplace has decided on a refund of ${total} for order ${order.id}: ${summaryOf(order.lines)}.`
  const isSeller = mail.role === 'seller'
  return {
    subject: `Refund of ${total} to be handed back (order ${order.id})`,
    heading: isSeller ? 'Hand a refund back to a buyer' : 'The shop owes you a refund',
    blocks: [says(decided), says(isSeller ? handBackAdvice : 'The shop hands it back to you.')],
    link: isSeller ? atDesk(order) : inShop(order),
  }
}

export const handBackAdvice =
  'You were paid at pickup, so hand it back to the buyer, and record that at the desk.'

export const chargeText = 'Once it is paid, it comes out of your balance, and has a credit note.'

/** A failure is left out if the money has reached the buyer meanwhile. */
export async function unrefundedMail(occasion: Occasion): Promise<Content | undefined> {
  const { role, text, by } = occasion.mail
  const order = await orderOf(occasion)
  const total = amountText({ ...order.total, amount: Number(text) }, occasion)
  if (by !== '') return repaidMail(order, total, occasion)
  const isSeller = role === 'seller'
  if (!order.owed && !order.refunding && (isSeller || !order.bounced)) return undefined
  const failure = order.repayments?.findLast(({ reason }) => reason !== undefined)
  const what = `${total} for order ${order.id}: ${summaryOf(order.lines)}`
  return {
    subject: isSeller
      ? `A refund of ${total} has failed (order ${order.id})`
      : `Your refund of ${total} is delayed (order ${order.id})`,
    heading: isSeller ? 'A refund has failed' : 'Your refund is delayed',
    blocks: [
      says(`We could not pay ${isSeller ? 'the buyer' : 'you'} ${what}.`),
      ...quotes('Reason', failure?.reason ?? ''),
      says(
        isSeller
          ? 'The buyer is still owed this money, so it is not paid out to you. You can try again at ' +
              "the desk, and so can the marketplace's operator."
          : "We still owe you this money. The marketplace's operator will try again, or pay you in " +
              'another way. You need not do anything.',
      ),
    ],
    link: isSeller ? atDesk(order) : inShop(order),
  }
}

/** The operator has paid a refund that had come back from the card. */
function repaidMail(order: OrderBody, total: string, { mail }: Occasion): Content {
  const isRecorded = mail.by === 'recorded'
  const what = `your delayed refund of ${total} for order ${order.id}`
  return {
    subject: `Your refund of ${total} (order ${order.id})`,
    heading: `Your refund is ${isRecorded ? 'recorded' : 'on its way'}`,
    blocks: [
      says(
        isRecorded
          ? `We have recorded that you have got ${what} in another way.`
          : `We have sent ${what} to your card again.`,
      ),
    ],
    link: inShop(order),
  }
}

const disputeWords = {
  open: [
    'A payment is disputed',
    'Its money is held until the bank has decided. Think twice before you ship more of it.',
  ],
  won: [
    'A dispute is won',
    'The bank has decided for the marketplace. The money is no longer held.',
  ],
  lost: [
    'A dispute is lost',
    'The bank has given the money back. Do not send anything more: open items are cancelled. If money is left, the marketplace decides who covers it.',
  ],
  seller: [
    'A lost dispute is charged to you',
    'The marketplace has decided that you cover it. It comes out of your balance, and has a credit note.',
  ],
  marketplace: [
    'The marketplace covers a lost dispute',
    'The marketplace has decided to cover it. Your money is no longer held.',
  ],
} as const

/** For a refund in Stripe's Dashboard. Its mail's text is as in `refund lost`. */
const foreignRefundWords = {
  won: [
    'A refund by the marketplace has failed',
    'That refund has failed, so it no longer counts.',
  ],
  lost: [
    'The marketplace has refunded a buyer',
    'Your money for this order is held until the marketplace has decided who covers that. Look at the order before you ship more: if all was refunded, open items are cancelled.',
  ],
  seller: ['A refund is charged to you', disputeWords.seller[1]],
  marketplace: ['The marketplace covers a refund', disputeWords.marketplace[1]],
  'other-order': ['That refund was for another order', 'Your money is no longer held.'],
} as const

export async function disputeMail(occasion: Occasion): Promise<Content> {
  const order = await orderOf(occasion)
  const { by, text } = occasion.mail
  const isRefund = text.startsWith('refund ')
  const [heading, next] = isRefund
    ? foreignRefundWords[(by || text.replace('refund ', '')) as keyof typeof foreignRefundWords]
    : disputeWords[(by || text) as keyof typeof disputeWords]
  const cause = isRefund
    ? `The marketplace has made a refund at its payment service, which was counted for order ${order.id}.`
    : `The buyer of order ${order.id} has disputed its payment at their bank.`
  return {
    subject: `${heading} (order ${order.id})`,
    heading,
    blocks: [says(cause), { kind: 'rows', rows: order.lines.map(unitsRow) }, says(next)],
    link: atDesk(order),
  }
}
