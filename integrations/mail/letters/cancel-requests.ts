/** The mails about a request to cancel a pickup that is ready, which its seller must answer. */
import { awaitsSeller, openOf } from '../../../roles/api/order-progress.ts'
import {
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

export function cancelRequestMail(occasion: Occasion): Promise<Content | undefined> {
  return occasion.mail.role === 'seller' ? requestMail(occasion) : declinedMail(occasion)
}

async function requestMail(occasion: Occasion): Promise<Content | undefined> {
  const order = await orderOf(occasion)
  if (!awaitsSeller(order)) return undefined
  const lines = linesFor(order.cancellation?.lines ?? [], order.lines)
  const reminder = occasion.mail.text === 'unanswered' ? 'Reminder: ' : ''
  return {
    subject: `${reminder}Request to cancel: ${summaryOf(lines)} (order ${order.id})`,
    heading: 'A buyer asks to cancel',
    blocks: [
      says(`The buyer no longer wants these items of order ${order.id}, which are ready.`),
      { kind: 'rows', rows: lines.map((line) => pricedRow(line, occasion)) },
      says('Please agree or decline at the desk. Otherwise the marketplace may decide for you.'),
    ],
    link: atDesk(order),
  }
}

async function declinedMail(occasion: Occasion): Promise<Content | undefined> {
  const order = await orderOf(occasion)
  const lines = linesFor(openOf(order), order.lines)
  if (order.cancellation?.state !== 'declined' || lines.length === 0) return undefined
  const seller = isolated(await occasion.sellerName(order, occasion.deadline))
  const why = order.cancellation?.reason ? ' Your order shows why.' : ''
  return {
    subject: `Not cancelled: ${summaryOf(lines)} (order ${order.id})`,
    heading: 'Your order is still waiting for you',
    blocks: [
      says(`${seller} has declined to cancel order ${order.id}.${why} You can still collect it.`),
      { kind: 'rows', rows: lines.map(unitsRow) },
    ],
    link: inShop(order),
  }
}
