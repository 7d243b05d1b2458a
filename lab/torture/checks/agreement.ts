/**
 * The rules of purchases that only the clients of a torture run can check. Each function returns a
 * sentence for each violation, and nothing when the rule held.
 */
import type { PurchaseBody } from '../../../buyer/api.ts'
import type { Span } from '../clients/history.ts'
import type { Offer } from '../clients/people.ts'
import type { PurchaseAttempt, Search } from '../clients/market.ts'

/** P12. Transitions have group time, and so must `calmSinceUnixMs`. */
export function finishedInTime(
  purchases: readonly PurchaseBody[],
  calmSinceUnixMs: number,
  settleWithinMs: number,
): string[] {
  return purchases.flatMap(({ id, transitions }) => {
    const [openedAtMs = 0, ...later] = transitions.map(({ at }) => Date.parse(at))
    const tookMs = (later.at(-1) ?? openedAtMs) - Math.max(openedAtMs, calmSinceUnixMs)
    return tookMs > settleWithinMs ? [`purchase ${id} was settled after ${tookMs} ms of calm`] : []
  })
}

/** The answers to clients match the records. P1: a purchase has all lines of the cart, or none. */
export function answersAgree(
  attempts: readonly PurchaseAttempt[],
  purchases: readonly PurchaseBody[],
): string[] {
  const wrong: string[] = []
  const byId = new Map(purchases.map((purchase) => [purchase.id, purchase]))
  for (const { buyer, cart, called } of attempts) {
    const { outcome } = called
    if (!outcome.ok) {
      const recorded = outcome.purchaseId === undefined ? undefined : byId.get(outcome.purchaseId)
      // PURCHASE_IN_PROGRESS names the other purchase, which may complete.
      const isOwn = outcome.code !== 'PURCHASE_IN_PROGRESS' && outcome.purchaseId !== undefined
      if (isOwn && recorded?.state !== 'failed') {
        wrong.push(`${buyer} was told ${outcome.code}, ${outcome.purchaseId} is ${recorded?.state}`)
      }
      continue
    }
    const recorded = byId.get(outcome.value.id)
    if (recorded?.state !== 'completed') {
      wrong.push(`acknowledged purchase ${outcome.value.id} is ${recorded?.state ?? 'missing'}`)
    }
    const seen = cart.lines.map(({ itemId, quantity }) => `${quantity} ${itemId}`)
    const bought = outcome.value.lines.map(({ itemId, quantity }) => `${quantity} ${itemId}`)
    expectEqual(wrong, `${outcome.value.id}: lines`, bought.sort().join(), seen.sort().join())
    if (recorded === undefined) continue
    expectEqual(wrong, `${recorded.id}: total`, recorded.total.amount, outcome.value.total.amount)
  }
  // P4. Buyers repeat each purchase until they know its outcome.
  const reported = new Set(
    attempts.map(({ called: { outcome } }) => outcome.ok && outcome.value.id),
  )
  for (const { id } of purchases.filter(isCompleted)) {
    if (!reported.has(id)) wrong.push(`purchase ${id} is completed, but no buyer was told so`)
  }
  return wrong
}

/**
 * P6, P7: the price paid is at most the one seen in the cart, and the item had it during the
 * purchase.
 */
export function fairPrices(
  offers: readonly Pick<Offer, 'id' | 'prices'>[],
  attempts: readonly PurchaseAttempt[],
): string[] {
  const wrong: string[] = []
  const offerOf = new Map(offers.map((offer) => [offer.id, offer]))
  for (const { cart, called } of attempts) {
    if (!called.outcome.ok) continue
    for (const { itemId, price } of called.outcome.value.lines) {
      const seen = cart.lines.find((line) => line.itemId === itemId)?.price.amount ?? 0
      if (price.amount > seen) wrong.push(`${itemId} was seen at ${seen}, charged ${price.amount}`)
      const possible = pricesDuring(offerOf.get(itemId)?.prices ?? [], called)
      if (!possible.includes(price.amount)) {
        wrong.push(`${itemId} was sold at ${price.amount}; then it cost ${possible.join(' or ')}`)
      }
    }
  }
  return wrong
}

/** A search shows each item at a price that it had while the search ran, whoever answered it. */
export function freshSearches(
  offers: readonly Pick<Offer, 'id' | 'prices'>[],
  searches: readonly Search[],
): string[] {
  const offerOf = new Map(offers.map((offer) => [offer.id, offer]))
  return searches.flatMap(({ outcome, ...span }) => {
    if (!outcome.ok) return []
    return outcome.value.items.flatMap(({ id, price }) => {
      const possible = pricesDuring(offerOf.get(id)?.prices ?? [], span)
      if (possible.includes(price.amount)) return []
      return [`a search showed ${id} at ${price.amount}; then it cost ${possible.join(' or ')}`]
    })
  })
}

/**
 * The last price that was certainly set before the call, and all that may have been set during it.
 */
function pricesDuring(prices: Offer['prices'], call: Span): number[] {
  const lastBefore = prices.findLastIndex(({ returnedAtMs }) => returnedAtMs <= call.invokedAtMs)
  const begun = prices.findLastIndex(({ invokedAtMs }) => invokedAtMs <= call.returnedAtMs)
  return prices.slice(Math.max(0, lastBefore), begun + 1).map(({ amount }) => amount)
}

export function isCompleted({ state }: PurchaseBody): boolean {
  return state === 'completed'
}

type Priced = { readonly quantity: number; readonly price: { readonly amount: number } }

export function amountOf(lines: readonly Priced[]): number {
  return lines.reduce((sum, { price, quantity }) => sum + price.amount * quantity, 0)
}

export function expectEqual<T>(wrong: string[], what: string, found: T, expected: T): void {
  if (found !== expected) wrong.push(`${what}: ${found}, expected ${expected}`)
}
