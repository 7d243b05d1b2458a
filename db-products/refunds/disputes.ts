/**
 * A buyer has disputed the payment at their bank. While that is open, the order's money is held. If
 * it is lost, the bank has paid the buyer: nothing more is shipped, refunds are set against that
 * money (orders/money/due.ts), and the operator decides who bears the rest.
 *
 * A refund in Stripe's Dashboard arrives as a lost dispute. It differs in one thing: a refund of a
 * part, such as of the postage, cancels nothing. Nor does one that may be for another order.
 */
import { z } from 'zod'
import { type Outcome, refuse, succeed } from '../../common/errors.ts'
import { sumOf } from '../../common/ledger/shares.ts'
import { AMOUNT_MAX } from '../../common/money.ts'
import { disputeBearers } from '../../common/orders/orders.ts'
import { BANK_REASON, FOREIGN_REASON, isForeignRefund } from '../../common/orders/refunds.ts'
import type { TableSession } from '../../platform/postgres/tables/tables.ts'
import { onlyOperator } from '../../replication/replica/declarations.ts'
import { integer, unlessEmpty } from '../../replication/replica/requests.ts'
import { command } from '../declare.ts'
import { cancelForMarketplace } from '../fulfilment/cancel.ts'
import { putOwing } from '../fulfilment/changes.ts'
import { findDecidersOrder } from '../orders/access.ts'
import { mailAbout } from '../orders/mails.ts'
import { orderReply, type OrderView, viewOf } from '../orders/messages.ts'
import { debtIn, leftOf, takenByBank, totalOf } from '../orders/money/amounts.ts'
import { chargeForSeller, holdsFor, endingLostDisputes } from '../orders/money/bank.ts'
import { openGuessOf } from '../orders/money/due.ts'
import { rulesOf } from '../orders/money/versions.ts'
import type { SellerOrderRow } from '../orders/tables.ts'
import { serialNumber } from '../stores/access.ts'
import { withDebtDue } from './failed.ts'

/** orders/money/bank.ts explains the fields. */
const seen = z.object({
  orderId: serialNumber,
  disputeId: z.string().regex(/^\w{1,255}$/),
  state: z.enum(['open', 'won', 'lost']),
  amount: integer(0, AMOUNT_MAX),
  seenAtUnixMs: unlessEmpty(integer(0, Number.MAX_SAFE_INTEGER)),
  charged: unlessEmpty(integer(0, AMOUNT_MAX)),
  isGuess: unlessEmpty(z.literal(true)),
})

const decision = z.object({ orderId: serialNumber, borneBy: z.enum(disputeBearers) })

const declared = {
  route: 'order',
  refusals: ['ORDER_NOT_FOUND', 'NOT_REFUNDABLE'],
} as const

export const disputeCalls = {
  /** Late and repeated calls do no harm. NOT_REFUNDABLE: call again when its refunds have ended. */
  noteDispute: command('noteDispute', {
    ...declared,
    mustApply: true,
    callers: ['buyers'],
    shape: seen,
    apply: noteDispute,
    reply: () => ({}),
  }),

  decideDispute: command('decideDispute', {
    ...declared,
    callers: onlyOperator,
    shape: decision,
    apply: decideDispute,
    reply: orderReply,
  }),
}

const no = (message: string): Outcome<never> => refuse('NOT_REFUNDABLE', { message })

async function noteDispute(
  { orderId, ...news }: z.output<typeof seen>,
  tables: TableSession,
): Promise<Outcome<object>> {
  const found = await findDecidersOrder({ orderId }, tables)
  if (!found.ok) return found
  const rules = await rulesOf(tables)
  const noted = rules.withNews(found.value, news)
  if (noted === 'no news') return succeed({})
  if (noted === 'too early') return no(`Refunds of order ${orderId} are under way.`)
  const isLost = news.state === 'lost'
  const paid = isLost ? withDebtDue(noted, rules) : noted
  const order = isLost && !news.isGuess ? await stop(paid, news.disputeId, tables) : paid
  // If all of it was cancelled, there is nothing left to bear.
  const isBorne = isLost && leftOf(order) === 0 && !openGuessOf(order)
  await putTelling(isBorne ? endingLostDisputes(order, 'seller') : order, tables)
  const text = mailText(news.state, news.disputeId)
  await mailAbout(order, { seller: { kind: 'dispute', text } }, tables)
  return succeed({})
}

const mailText = (state: string, disputeId: string): string =>
  isForeignRefund(disputeId) ? `refund ${state}` : state

/** Cancels the open units. Those of a restored order may have been shipped since. */
async function stop(
  order: SellerOrderRow,
  disputeId: string,
  tables: TableSession,
): Promise<SellerOrderRow> {
  const isRefund = isForeignRefund(disputeId)
  // It may have been for the units of a refund that is under way, and is then set against that.
  const underWay = order.refunds.map((due) =>
    due.isPaidElsewhere ? 0 : totalOf(order, debtIn(due)),
  )
  if (isRefund && takenByBank(order) < leftOf(order) + sumOf(underWay)) return order
  const reason = isRefund ? FOREIGN_REASON : BANK_REASON
  const fate = order.is_restored ? 'restock in stores' : 'restock'
  return await cancelForMarketplace(order, { reason, fate }, tables)
}

/** The owner of a copy has the seller's money. So it must hear when to hold that, and when not. */
function putTelling(order: SellerOrderRow, tables: TableSession): Promise<SellerOrderRow> {
  if (order.sharing?.side !== 'buying') return putOwing(order, tables)
  const holds = holdsFor(order, order.sharing.holds ?? 0)
  return putOwing({ ...order, sharing: { ...order.sharing, holds } }, tables)
}

async function decideDispute(
  { orderId, borneBy }: z.output<typeof decision>,
  tables: TableSession,
): Promise<Outcome<OrderView>> {
  const found = await findDecidersOrder({ orderId }, tables)
  if (!found.ok) return found
  const order = found.value
  const lost = order.disputes?.find(({ state }) => state === 'lost')
  if (lost === undefined) {
    return no(`No lost dispute of order ${orderId} waits for a decision.`)
  }
  const isCertain = order.disputes?.some(({ state, isGuess }) => state === 'lost' && !isGuess)
  if (borneBy === 'other-order' && isCertain) {
    return no(`What waits at order ${orderId} cannot be for another order.`)
  }
  if (order.origin && borneBy === 'seller') {
    return no(
      `The seller is at ${order.origin.partner}. Refund the units that it is to bear: the ` +
        'dispute pays for that. Then let the marketplace bear the rest.',
    )
  }
  const rules = await rulesOf(tables)
  // Another order's share may have paid this debt, so the operator retries it or records it.
  const paid = openGuessOf(order) ? order : withDebtDue(order, rules)
  const charged = borneBy === 'seller' ? rules.withRefund(paid, chargeForSeller(paid)) : paid
  const decided = endingLostDisputes(charged, borneBy, paid)
  const text = mailText('settled', lost.id)
  await mailAbout(decided, { seller: { kind: 'dispute', text, by: borneBy } }, tables)
  return await viewOf(await putTelling(decided, tables), tables)
}
