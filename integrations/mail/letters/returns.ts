/**
 * The mails about a return. They are written before any money moves, so they say what is
 * decided, and not what is paid. As in orders.ts, a seller's has no words of the buyer.
 */
import type { ReturnStage } from '../../../common/orders/orders.ts'
import { leftOf } from '../../../roles/api/order-money.ts'
import {
  goodsText,
  hasGotPart,
  isPartlyRefunded,
  nameOfReturn,
  neverCame,
  type OrderReturn,
} from '../../../roles/api/order-progress.ts'
import type { OrderBody } from '../../../roles/api/orders.ts'
import {
  amountText,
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
import { chargeText, handBackAdvice } from './decisions.ts'
import { atDesk, inShop, isLate, orderOf } from './orders.ts'

type FoundReturn = { readonly order: OrderBody; readonly orderReturn: OrderReturn }
type Stage = Exclude<ReturnStage, 'requested'>

const requestWords = {
  return: {
    subject: 'Return requested',
    heading: 'A buyer requested a return',
    wish: 'wants to return',
    advice:
      'At the desk you can read why, and accept, refund or decline it. Its money is held while the return is open.',
  },
  withdrawal: {
    subject: 'Withdrawal',
    heading: 'A buyer has withdrawn from a purchase',
    wish: 'has withdrawn from buying',
    advice:
      'The buyer needs no reason. At the desk, say where to send the items, and refund them when they are back.',
  },
  missing: {
    subject: 'Not received',
    heading: 'A buyer says that an order never came',
    wish: 'has not received',
    advice:
      'At the desk you can refund them, or decline and say where they are. The money is held until you answer.',
  },
} as const

export async function returnMail(occasion: Occasion): Promise<Content | undefined> {
  const order = await orderOf(occasion)
  const orderReturn = order.returns[occasion.mail.number - 1]
  if (orderReturn === undefined) return undefined
  const isAnswered = orderReturn.state !== 'requested' || orderReturn.stage !== undefined
  if (isAnswered && isLate(occasion)) return undefined
  if (occasion.mail.role === 'buyer') return await receiptMail({ order, orderReturn }, occasion)
  const kind = orderReturn.isWithdrawal
    ? 'withdrawal'
    : neverCame(orderReturn)
      ? 'missing'
      : 'return'
  const { subject, heading, wish, advice } = requestWords[kind]
  return {
    subject: `${subject}: ${about({ order, orderReturn })}`,
    heading,
    blocks: [
      says(`The buyer ${wish} these items of order ${order.id}.`),
      { kind: 'rows', rows: askedFor({ order, orderReturn }, occasion) },
      says(
        order.atPickup
          ? 'At the desk you can read why, and answer. You were paid at pickup, so you hand back what you refund.'
          : advice,
      ),
    ],
    link: atDesk(order),
  }
}

const about = ({ order, orderReturn }: FoundReturn): string =>
  `${summaryOf(linesFor(orderReturn.lines, order.lines))} (order ${order.id})`

const askedFor = ({ order, orderReturn }: FoundReturn, occasion: Occasion): Row[] => [
  ...linesFor(orderReturn.lines, order.lines).map((line) => pricedRow(line, occasion)),
  ...(orderReturn.postage ? postageRows(orderReturn.postage, occasion) : []),
]

/** Confirms a request to the buyer who has made it. */
async function receiptMail(
  { order, orderReturn }: FoundReturn,
  occasion: Occasion,
): Promise<Content> {
  const seller = isolated(await occasion.sellerName(order, occasion.deadline))
  const [wish, goods] = neverCame(orderReturn)
    ? ['for a refund of', goodsText(orderReturn, 'buyer')]
    : ['to take back', 'Do not send them before the seller has answered.']
  return {
    subject: `Request received: ${about({ order, orderReturn })}`,
    heading: 'We have received your request',
    blocks: [
      says(`You have asked ${seller} ${wish} these items of order ${order.id}.`),
      { kind: 'rows', rows: askedFor({ order, orderReturn }, occasion) },
      says(`${goods} We will email you the answer.`),
    ],
    link: inShop(order),
  }
}

/** The stage is as it was when the mail was caused. The return may have gone on since. */
export async function returnStageMail(occasion: Occasion): Promise<Content | undefined> {
  const { role, number, text, by } = occasion.mail
  const stage = text as Stage
  const order = await orderOf(occasion)
  const orderReturn = order.returns[number - 1]
  if (orderReturn === undefined) return undefined
  const isBuyer = role === 'buyer'
  const isByBuyer = stage === 'withdrawn' || stage === 'appealed'
  const decider = by === 'operator' ? 'The marketplace' : 'The seller'
  const actor = isByBuyer ? (isBuyer ? 'You have' : 'The buyer has') : `${decider} has`
  const words =
    by === 'operator'
      ? orderReturn.verdict
      : stage === 'accepted'
        ? orderReturn.instructions
        : orderReturn.answer
  const what = `${isBuyer ? 'your' : 'the'} ${nameOfReturn(orderReturn)} of order ${order.id}`
  const [heading, verb] = outcomeOf(stage, orderReturn)
  const next = isBuyer ? nextForBuyer : nextForSeller
  return {
    subject: `${heading}: ${about({ order, orderReturn })}`,
    heading,
    blocks: [
      says(`${actor} ${verb} ${what}.`),
      { kind: 'rows', rows: linesFor(orderReturn.lines, order.lines).map(unitsRow) },
      ...(isByBuyer ? [] : quotes(`${decider} says`, words ?? '')),
      ...next(stage, { order, orderReturn }, occasion).filter(Boolean).map(says),
    ],
    link: isBuyer ? inShop(order) : atDesk(order),
  }
}

function outcomeOf(stage: Stage, orderReturn: OrderReturn): [heading: string, verb: string] {
  const name = neverCame(orderReturn) ? 'Claim' : 'Return'
  if (stage === 'refunded') {
    return isPartlyRefunded(orderReturn)
      ? ['Partial refund approved', 'approved a partial refund for']
      : ['Refund approved', 'approved a refund for']
  }
  if (stage === 'appealed')
    return [`${name} sent to the marketplace`, 'asked the marketplace to decide']
  const isRest = stage !== 'accepted' && hasGotPart(orderReturn)
  return [`${name} ${stage}`, isRest ? `${stage} the rest of` : stage]
}

/** What this decision adds, and what the order has in all. Old mails know only the second. */
function moneyText({ order, orderReturn }: FoundReturn, occasion: Occasion): string {
  const { amount = 0, role } = occasion.mail
  const text = (sum: number): string => amountText({ ...order.total, amount: sum }, occasion)
  const inAll = order.total.amount - leftOf(order)
  return [
    amount > 0 && `${role === 'buyer' ? 'You get' : 'The buyer gets'} ${text(amount)} back.`,
    inAll > amount &&
      `The refunds of this order add up to ${text(inAll)} of ${text(order.total.amount)}.`,
    orderReturn.postage && `The shipping of ${text(orderReturn.postage.amount)} is not refunded.`,
  ]
    .filter(Boolean)
    .join(' ')
}

function recourseText({ order, orderReturn }: FoundReturn, { mail }: Occasion): string {
  if (mail.by === 'operator') return 'This decision is final.'
  if (order.soldBy) return "If you disagree, ask the marketplace's operator."
  return orderReturn.mayAppeal
    ? 'If you disagree, you can ask the marketplace to decide, on your order page.'
    : ''
}

function nextForBuyer(stage: Stage, found: FoundReturn, occasion: Occasion): string[] {
  const { order, orderReturn } = found
  switch (stage) {
    case 'accepted':
      return neverCame(orderReturn)
        ? [`${goodsText(orderReturn, 'buyer')} The seller has yet to decide on the refund.`]
        : ['Send the items back. You get your refund when they arrive.']
    case 'appealed':
      return ['We will email you its decision.']
    case 'withdrawn':
      return [`You get no ${hasGotPart(orderReturn) ? 'further ' : ''}refund for it.`]
    case 'declined':
      return [recourseText(found, occasion)]
    case 'refunded': {
      const how = order.atPickup
        ? 'The shop hands the money back to you.'
        : 'We will email you again when the refund is paid.'
      return [
        `${moneyText(found, occasion)} ${how}`.trim(),
        goodsText(orderReturn, 'buyer'),
        isPartlyRefunded(orderReturn) ? recourseText(found, occasion) : '',
      ]
    }
  }
}

function nextForSeller(stage: Stage, found: FoundReturn, occasion: Occasion): string[] {
  const { order, orderReturn } = found
  if (stage === 'appealed') {
    const held = order.atPickup ? '' : 'Its money is held until then. '
    return [`${held}You can still refund all of it yourself.`]
  }
  const debt = order.atPickup && order.owed
  const handBack = debt ? `The buyer is owed ${amountText(debt, occasion)}. ${handBackAdvice}` : ''
  if (stage === 'refunded') {
    const how = order.atPickup ? handBack : chargeText
    return [moneyText(found, occasion), goodsText(orderReturn, 'seller'), how]
  }
  if (order.atPickup) return [handBack || 'You need not do anything.']
  return ['It no longer holds any of your money.']
}
