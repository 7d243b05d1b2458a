/**
 * Brings the trades with a partner to their end. No purchase waits for this.
 *
 * Both sides work on it: the buyer's marketplace repeats the outcome until the owner answers, and
 * an owner that holds units asks until it knows. Whichever comes first settles the hold.
 */
import type { z } from 'zod'
import type { Deadline } from '../../../common/deadline.ts'
import { pagesFrom } from '../../../common/pages.ts'
import type { TradeOutcome } from '../../../common/trades.ts'
import {
  type Books,
  deliveredOf,
  type DueRefund,
  postageOwed,
  type Trade,
} from '../../../db-products/api.ts'
import { deadlineOf, firstBooks, type Home, type Link } from '../link.ts'
import { inquiryAnswer, outcomeAnswer, type outcomeRequest } from '../messages.ts'
import { type Place, syncOrder, unsyncedOrders } from './orders.ts'

/** Opens the refund in the customers group, once. False: the purchase is not completed yet. */
export type OpenRefund = (
  refund: DueRefund & { readonly purchaseId: string; readonly reason: string },
  deadline: Deadline,
) => Promise<boolean>

/** `itemIds`: at the partner. It asks only the groups that have them. */
export type OutcomeNotice = {
  readonly purchaseId: string
  readonly outcome: TradeOutcome
  readonly itemIds: readonly string[]
} & Pick<z.output<typeof outcomeRequest>, 'refunded' | 'postageOf'>

export async function sendOutcome(
  home: Home,
  link: Link,
  { purchaseId, ...body }: OutcomeNotice,
): Promise<void> {
  const path = `/holds/${purchaseId}/outcome`
  const { reply, evidence } = await link.ask({ method: 'PUT', path, body, reply: outcomeAnswer })
  const noted = { partner: link.partner.name, purchaseId, evidence, ...reply, isAnswer: true }
  await firstBooks(home).write('noteDelivery', noted, deadlineOf(home))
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
  const ending = { partner, purchaseId, evidence, outcome: reply.outcome, toldUnits }
  await books.write('settleHold', ending, deadlineOf(home))
}

async function refund(home: Home, trade: Trade, openRefund: OpenRefund): Promise<void> {
  const { partner, purchase_id: purchaseId } = trade
  for (const due of trade.refunds) {
    const reason = `${partner} cannot deliver this.`
    if (!(await openRefund({ ...due, purchaseId, reason }, deadlineOf(home)))) return
    await firstBooks(home).write(
      'noteRefund',
      { partner, purchaseId, refundId: due.id },
      deadlineOf(home),
    )
  }
}

function exchange(home: Home, link: Link, books: Books, trade: Trade): Promise<void> {
  if (trade.side === 'selling') return inquire(home, link, books, trade)
  const outcome = trade.state === 'sold' ? 'sold' : 'released'
  const itemIds = trade.lines.map(({ itemId }) => itemId)
  const refunded = trade.lines.flatMap(({ itemId, cancelled, repaid = 0 }) =>
    repaid > cancelled ? { itemId, quantity: repaid } : [],
  )
  const postageOf = postageOwed(trade).flatMap((one) => (one.isPostageRepaid ? [] : one.sellerId))
  return sendOutcome(home, link, {
    purchaseId: trade.purchase_id,
    outcome,
    itemIds,
    refunded,
    postageOf,
  })
}

const PAUSE_MS = 2_000
/** After this many failures in a row, the partner is left alone until the next round. */
const FAILURES_MAX = 3

export type EndingOptions = {
  readonly openRefund: OpenRefund
  readonly signal: AbortSignal
  /** Whether it is this server's job at the moment. */
  isInCharge(): boolean
}

/** Does the work every few seconds, while this server is in charge. */
export async function repeatedly(
  { clock }: Home,
  options: Pick<EndingOptions, 'signal' | 'isInCharge'>,
  work: () => Promise<unknown>,
): Promise<void> {
  while (!options.signal.aborted) {
    await clock.sleep(PAUSE_MS)
    if (options.isInCharge() && !options.signal.aborted) await work()
  }
}

/** Something to say to the partner. The keys of a round grow. */
type Exchange = { readonly key: string; make(): Promise<void> }

/** Trades come first, because an owner has no order before it knows the outcome. */
async function* dueExchanges(place: Place, books: Books, link: Link): AsyncGenerator<Exchange> {
  const { home } = place
  for await (const trade of dueTrades(home, books, link.partner.name)) {
    if (trade.side === 'buying' && !trade.is_untold) continue
    const key = `1 ${trade.side} ${trade.purchase_id}`
    yield { key, make: () => exchange(home, link, books, trade) }
  }
  for await (const order of unsyncedOrders(place, link.partner.name)) {
    const key = `2 ${String(order.id).padStart(16, '0')}`
    yield { key, make: () => syncOrder(place, link, order) }
  }
}

/** Goes through all that is due in one group, round after round. What fails stays due. */
export async function keepEndingTrades(
  place: Place,
  link: Link,
  books: Books,
  options: EndingOptions,
): Promise<void> {
  const { home } = place
  const { name: partner } = link.partner
  const failed = (error: unknown): false => {
    home.warn(partner, 'a trade with a partner cannot be settled yet', error)
    return false
  }
  /** The next round goes on after this one. So some that always fail do not starve the others. */
  let stoppedAt = ''
  const round = async (): Promise<void> => {
    const after = stoppedAt
    let failures = 0
    stoppedAt = ''
    for await (const { key, make } of dueExchanges(place, books, link)) {
      if (options.signal.aborted) return
      if (key <= after) continue
      failures = (await make().catch(failed)) === false ? failures + 1 : 0
      if (failures < FAILURES_MAX) continue
      stoppedAt = key
      return
    }
  }
  // They need nothing from the partner, so they have rounds of their own, which it cannot slow.
  const refunds = async (): Promise<void> => {
    for await (const trade of dueTrades(home, books, partner)) {
      await refund(home, trade, options.openRefund).catch(failed)
    }
  }
  const works = [round, ...(books === firstBooks(home) ? [refunds] : [])]
  await Promise.all(works.map((work) => repeatedly(home, options, () => work().catch(failed))))
}

export async function* dueTrades(home: Home, books: Books, partner: string): AsyncGenerator<Trade> {
  const read = (after: Trade | undefined): Promise<readonly Trade[]> => {
    const request = {
      partner,
      after: after && { side: after.side, purchase_id: after.purchase_id },
    }
    // A row that is out of date costs a message, and changes nothing.
    return books.read('listDue', request, deadlineOf(home), { local: true })
  }
  for await (const trades of pagesFrom(undefined, read, (page) => page.at(-1))) yield* trades
}
