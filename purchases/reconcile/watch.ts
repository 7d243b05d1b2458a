/**
 * Brings into the books what happens at Stripe after a payment: disputes, refunds that fail or are
 * made in the Dashboard, and fees. The buyer servers look in turns.
 */
import { setTimeout as sleep } from 'node:timers/promises'
import type { Deadline } from '../../common/deadline.ts'
import type { Mode } from '../../common/ledger/modes.ts'
import { divide, sumOf } from '../../common/ledger/shares.ts'
import { pagesFrom } from '../../common/pages.ts'
import { DAY_MS } from '../../common/time.ts'
import type { Purchase__Output } from '../../db-customers/api.ts'
import type { MissingFee__Output, ProductGroup } from '../../db-products/api.ts'
import type { StripeClient } from '../../integrations/stripe/client.ts'
import type { SeenDispute } from '../../integrations/stripe/disputes.ts'
import type { Fee, FeeResult } from '../../integrations/stripe/fees.ts'
import { unkeyedContext } from '../../roles/server/groups.ts'
import { noteBounce } from './bounces.ts'
import { noteDispute } from './disputes.ts'
import { findPurchase, type OrderGroups, ordersOf } from './orders.ts'

type Turn = { readonly index: number; readonly count: number }

type Watching = Pick<FeeBooks, 'productGroups' | 'mode'> & {
  readonly stripe: StripeClient
  readonly groups: OrderGroups
  readonly turn: Turn
  /** When this server has last captured a payment. */
  readonly capturedAtUnixMs: () => number
  readonly signal: AbortSignal
  readonly onError: (error: unknown) => void
}

const MINUTE_MS = 60_000
/** Between the turns of two servers. That is 2,880 reads a month, of a small account's 10,000. */
const TURN_MINUTES = 15
/** Each payment allows 500 reads, so after one a server can afford to look every minute. */
const AFTER_PAYMENT_MS = 30 * MINUTE_MS
const STEP_WITHIN_MS = 15_000
/** Then the orders are asked again: a restore may have lost what they were told. */
const REMEMBERED_MS = 3_600_000

/** Whether this server looks in this minute. */
export function isLookDue(nowUnixMs: number, turn: Turn, capturedAtUnixMs: number): boolean {
  const minute = Math.round(nowUnixMs / MINUTE_MS)
  const isItsTurn = minute % (turn.count * TURN_MINUTES) === turn.index * TURN_MINUTES
  return isItsTurn || nowUnixMs - capturedAtUnixMs < AFTER_PAYMENT_MS
}

/** Runs until `signal` is aborted. Never rejects. */
export async function watchStripe(watching: Watching): Promise<void> {
  const { stripe, groups, productGroups, mode, turn, capturedAtUnixMs, signal, onError } = watching
  const inTime = (): Deadline => ({ atUnixMs: Date.now() + STEP_WITHIN_MS })
  const report = (error: unknown): void => void (signal.aborted || onError(error))
  const books = { ...groups, productGroups, mode, readFee: stripe.readFee, inTime, nowMs: Date.now }
  const bookFees = followFees(books)
  const noted = new Set<string>()

  async function tell(disputes: readonly SeenDispute[]): Promise<void> {
    for (const dispute of disputes) {
      const name = `${dispute.id} ${dispute.state} ${dispute.fees.length}`
      if (noted.has(name) || signal.aborted) continue
      try {
        const isDone = await noteDispute(dispute, groups, inTime())
        await bookDisputeFees(dispute, books)
        if (isDone) noted.add(name)
      } catch (error) {
        report(error)
      }
    }
  }

  for (let sinceMs = Date.now(); ;) {
    // A timer can fire a moment before the whole minute.
    const pauseMs = Math.ceil((Date.now() + 1_000) / MINUTE_MS) * MINUTE_MS - Date.now()
    await sleep(pauseMs, undefined, { signal }).catch(report)
    if (signal.aborted) return
    if (Date.now() - sinceMs > REMEMBERED_MS) {
      noted.clear()
      sinceMs = Date.now()
    }
    const isDue = isLookDue(Date.now(), turn, capturedAtUnixMs())
    if (isDue) await stripe.listDisputes(inTime()).then(tell, report)
    for (const bounce of (await stripe.listBounces(noted, inTime()).catch(report)) ?? []) {
      if (signal.aborted) continue
      const noting = noteBounce(bounce, groups, { deadline: inTime() })
      await noting.then(() => noted.add(bounce.id), report)
    }
    if (!isDue) continue
    await stripe.listForeignRefunds().then(tell, report)
    await bookFees().catch(report)
  }
}

export type FeeBooks = OrderGroups & {
  readonly productGroups: readonly Pick<ProductGroup, 'listMissingFees'>[]
  /** That of the key, which sees no other payments. */
  readonly mode: Mode
  readFee(intentId: string, deadline: Deadline): Promise<FeeResult>
  /** For one step. */
  inTime(): Deadline
  nowMs(): number
}

const PAGE = 100
/** Then disputes are due again. The next look goes on. */
const LOOK_MS = 40_000
/** Stripe usually has a fee within seconds. So many looks in vain, and the next waits for a day. */
const TRIES_A_DAY = 5

/**
 * Returns a function that reads the fees that are missing from Stripe, if the key may, and books
 * each order's share (db-products/ledger/fees.ts). It rejects with an AppError. The orders know
 * which fees are missing, so any server can do this at any time, and no purchase waits for it.
 */
export function followFees(books: FeeBooks): () => Promise<void> {
  const tries = new Map<string, number>()
  let countedSinceMs = books.nowMs()
  return async () => {
    const beganAtMs = books.nowMs()
    if (beganAtMs - countedSinceMs > DAY_MS) {
      tries.clear()
      countedSinceMs = beganAtMs
    }
    const seen = new Set<string>()
    for await (const { purchaseId } of missingIn(books)) {
      if (books.nowMs() - beganAtMs > LOOK_MS) break
      const tried = tries.get(purchaseId) ?? 0
      if (seen.has(purchaseId) || tried >= TRIES_A_DAY) continue
      seen.add(purchaseId)
      const outcome = await bookFeeOf(purchaseId, books)
      if (outcome === 'forbidden') return
      if (outcome === 'unknown') tries.set(purchaseId, tried + 1)
    }
  }
}

async function* missingIn(books: FeeBooks): AsyncGenerator<MissingFee__Output> {
  for (const group of books.productGroups) {
    const wanted = { context: {}, mode: books.mode, limit: PAGE }
    const pages = pagesFrom(
      0,
      (afterOrderId) =>
        group.listMissingFees({ ...wanted, afterOrderId }, { deadline: books.inTime() }),
      ({ orders }) => orders[PAGE - 1]?.orderId,
    )
    for await (const { orders } of pages) yield* orders
  }
}

async function bookFeeOf(
  purchaseId: string,
  books: FeeBooks,
): Promise<'booked' | Exclude<FeeResult, Fee>> {
  const purchase = await findPurchase(purchaseId, books, books.inTime())
  // Its orders are placed a step earlier, and a restore can set it back.
  if (purchase?.state !== 'COMPLETED') return 'unknown'
  const fee =
    purchase.checkout?.provider === 'stripe'
      ? await books.readFee(purchase.authorizationId, books.inTime())
      : { id: '', amount: 0 }
  if (typeof fee === 'string') return fee
  await share(purchase, { ...fee, isOfDispute: false }, books)
  return 'booked'
}

/** A repeat changes nothing. Call it once the orders know of the dispute. */
export async function bookDisputeFees(
  { purchaseId, fees }: SeenDispute,
  books: FeeBooks,
): Promise<void> {
  if (fees.length === 0) return
  const purchase = await findPurchase(purchaseId, books, books.inTime())
  if (purchase?.state !== 'COMPLETED') return
  for (const fee of fees) await share(purchase, { ...fee, isOfDispute: true }, books)
}

/**
 * Divides it among the purchase's lines and postage, which never change. So whoever finishes after a
 * crash gets the same shares, and so does an order that a restore brings back later.
 */
async function share(
  purchase: Purchase__Output,
  { id: reference, amount: whole, isOfDispute }: Fee & { readonly isOfDispute: boolean },
  books: FeeBooks,
): Promise<void> {
  const { lines, postage } = purchase
  const prices = lines.map(({ price, quantity }) => (price?.amount ?? 0) * quantity)
  const shares = divide(whole, [...prices, ...postage.map(({ amount }) => amount)])
  for (const order of await ordersOf(purchase, books, books.inTime())) {
    const isOwn = [
      ...lines.map(({ itemId }) => order.lines.some((line) => line.itemId === itemId)),
      ...postage.map(({ sender }) => sender === order.sender),
    ]
    const amount = sumOf(shares.filter((_, place) => isOwn[place]))
    const fee = { context: unkeyedContext(), orderId: order.id, amount, reference, isOfDispute }
    await books.products.bookFee(fee, { deadline: books.inTime() })
  }
}
