/**
 * Reads Stripe's fees, and books each order's share (db-products/ledger/fees.ts). The orders know
 * which fees are missing, so any server can do it at any time, and no purchase waits for it.
 */
import type { Deadline } from '../../common/deadline.ts'
import type { Mode } from '../../common/ledger/modes.ts'
import { divide, sumOf } from '../../common/ledger/shares.ts'
import { pagesFrom } from '../../common/pages.ts'
import { DAY_MS } from '../../common/time.ts'
import type { Purchase__Output } from '../../db-customers/api.ts'
import type { MissingFee__Output, ProductGroup } from '../../db-products/api.ts'
import type { SeenDispute } from '../../integrations/stripe/disputes.ts'
import type { Fee, FeeResult } from '../../integrations/stripe/fees.ts'
import { unkeyedContext } from '../../roles/server/groups.ts'
import { findPurchase, type OrderGroups, ordersOf } from '../refunds/orders.ts'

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

/** The result books the fees that are missing, if the key may read them. It rejects with an AppError. */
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
