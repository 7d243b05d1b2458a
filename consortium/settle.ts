/**
 * Brings the trades with a partner to their end. No purchase waits for this.
 *
 * Both sides work on it: the buyer's marketplace tells the outcome until the owner has answered,
 * and the owner asks until it knows. Either is enough, and both together do no harm.
 */
import type { Deadline } from '../common/deadline.ts'
import { AppError } from '../common/errors.ts'
import type { TradeOutcome } from '../common/trades.ts'
import { type Books, deliveredOf, type DueRefund, type Trade } from '../db-products/api.ts'
import { firstBooks, type Home, type Link, soon } from './link.ts'
import { inquiryAnswer, outcomeAnswer } from './messages.ts'

/** Opens the refund in the customers group, once. False: it is too early. */
export type OpenRefund = (
  refund: DueRefund & { readonly purchaseId: string; readonly reason: string },
  deadline: Deadline,
) => Promise<boolean>

export async function tell(home: Home, link: Link, purchaseId: string, outcome: TradeOutcome) {
  const path = `/holds/${purchaseId}/outcome`
  const { reply, evidence } = await link.ask({
    method: 'PUT',
    path,
    body: { outcome },
    reply: outcomeAnswer,
  })
  const noted = { partner: link.partner.name, purchaseId, evidence, ...reply, isAnswer: true }
  await firstBooks(home).write('noteDelivery', noted, soon(home))
}

async function inquire(home: Home, link: Link, books: Books, trade: Trade): Promise<void> {
  const { partner, purchase_id: purchaseId } = trade
  const fewer = trade.lines.filter(({ cancelled }) => cancelled > 0)
  const body = {
    delivers: fewer.map((line) => ({ itemId: line.itemId, quantity: deliveredOf(line) })),
  }
  const path = `/purchases/${purchaseId}`
  const { reply, evidence } = await link.ask({ method: 'POST', path, body, reply: inquiryAnswer })
  if (reply.outcome === 'open') return
  const toldUnits = fewer.reduce((sum, { cancelled }) => sum + cancelled, 0)
  const settled = { partner, purchaseId, evidence, outcome: reply.outcome, toldUnits }
  await books.write('settleHold', settled, soon(home))
}

async function refund(home: Home, trade: Trade, openRefund: OpenRefund): Promise<void> {
  const { partner, purchase_id: purchaseId } = trade
  for (const due of trade.refunds) {
    const reason = `${partner} cannot deliver this.`
    if (!(await openRefund({ ...due, purchaseId, reason }, soon(home)))) return
    await firstBooks(home).write(
      'noteRefund',
      { partner, purchaseId, refundId: due.id },
      soon(home),
    )
  }
}

/** After this many failures in a row, the partner is left alone until the next round. */
const FAILURES_MAX = 3

/** One round over all that is due. What fails stays due, and holds up nothing else. */
export async function settleDue(
  home: Home,
  link: Link,
  { openRefund, signal }: { readonly openRefund: OpenRefund; readonly signal: AbortSignal },
): Promise<void> {
  const { name: partner } = link.partner
  const failed = (error: unknown): false => {
    if (!(error instanceof AppError)) throw error
    home.warn(partner, 'a trade with a partner cannot be settled yet', error)
    return false
  }
  const settleIn = async (books: Books): Promise<void> => {
    let failures = 0
    for await (const trade of dueTrades(home, books, partner)) {
      if (signal.aborted) return
      await refund(home, trade, openRefund).catch(failed)
      if (failures >= FAILURES_MAX || (trade.side === 'bought' && !trade.is_untold)) continue
      const exchange =
        trade.side === 'sold'
          ? inquire(home, link, books, trade)
          : tell(home, link, trade.purchase_id, trade.state === 'sold' ? 'sold' : 'released')
      failures = (await exchange.catch(failed)) === false ? failures + 1 : 0
    }
  }
  await Promise.all(home.books.map((books) => settleIn(books).catch(failed)))
}

async function* dueTrades(home: Home, books: Books, partner: string): AsyncGenerator<Trade> {
  for (let after: Trade | undefined; ; ) {
    const asked = { partner, after: after && { side: after.side, purchase_id: after.purchase_id } }
    // A row that is out of date costs a message, and changes nothing.
    const page = await books.read('listDue', asked, soon(home), { local: true })
    after = page.at(-1)
    if (after === undefined) return
    yield* page
  }
}
