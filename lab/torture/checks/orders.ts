/** The rules of orders that only the clients can check. Each function returns its violations. */
import { isDeepStrictEqual } from 'node:util'
import type { CartBody, PurchaseBody } from '../../../buyer/api.ts'
import type { OrderBody } from '../../../roles/api/orders.ts'
import type { PurchaseAttempt } from '../clients/market.ts'
import type { Race } from '../clients/orders.ts'
import { amountOf, expectEqual, isCompleted } from './agreement.ts'

const named = ({ id, purchaseId }: OrderBody): string => `order ${id} of ${purchaseId}`

/** J4: no seller gets more postage than the cart has shown, and nobody pays more than its total. */
export function fairPostage(
  attempts: readonly PurchaseAttempt[],
  orders: readonly OrderBody[],
): string[] {
  const ordersOf = Map.groupBy(orders, ({ purchaseId }) => purchaseId)
  return attempts.flatMap(({ cart, called: { outcome } }) => {
    if (!outcome.ok) return []
    const { id, total } = outcome.value
    const wrong = (ordersOf.get(id) ?? []).flatMap((order) => {
      const [most, paid] = [postageShown(cart, order.sellerId), order.postage.amount]
      return paid > most ? `${named(order)} has a postage of ${paid}; its cart showed ${most}` : []
    })
    if (total.amount <= cart.total.amount) return wrong
    return [...wrong, `${id} has cost ${total.amount}; its cart showed ${cart.total.amount}`]
  })
}

/** While a group is silent, a cart cannot name its sellers. Their postage is only in the sum. */
function postageShown({ sellers, postage }: CartBody, sellerId: number): number {
  const own = sellers.find((seller) => seller.sellerId === sellerId)
  if (own) return own.postage?.amount ?? 0
  if (!sellers.some((seller) => seller.sellerId === null)) return 0
  return sellers.reduce((rest, seller) => rest - (seller.postage?.amount ?? 0), postage.amount)
}

/** J11. Both lose only if a refund has ended the order first: the seller's, or the marketplace's. */
export function oneWinsEachRace(races: readonly Race[], orders: readonly OrderBody[]): string[] {
  return races.flatMap(({ order, shipping, cancelling }) => {
    if (shipping.ok && cancelling.ok) return `${named(order)} was both shipped and cancelled`
    const now = orders.find(({ id }) => id === order.id)
    if (now?.state === 'open') return `${named(order)} is open after shipping raced with cancelling`
    const by = now?.cancellation?.by
    const isRefunded = by === 'seller' || by === 'marketplace'
    return shipping.ok || cancelling.ok || isRefunded
      ? []
      : `${named(order)} could be neither shipped nor cancelled`
  })
}

/** What an answer has shown stays, and nothing has a tracking number that no answer has shown. */
export function answersStay(answers: readonly OrderBody[], orders: readonly OrderBody[]): string[] {
  const wrong = new Set<string>()
  const answersOf = Map.groupBy(answers, ({ id }) => id)
  const byId = new Map(orders.map((order) => [order.id, order]))
  for (const answer of answers) {
    const now = byId.get(answer.id)
    for (const loss of now ? lossesSince(answer, now) : ['everything']) {
      wrong.add(`${named(answer)} has lost ${loss}`)
    }
  }
  for (const order of orders) {
    const numbers = order.shipments.flatMap(({ trackingNumber }) => trackingNumber ?? [])
    const reported = (answersOf.get(order.id) ?? []).flatMap(({ shipments }) => shipments)
    for (const [place, number] of numbers.entries()) {
      const isTold = reported.some(({ trackingNumber }) => trackingNumber === number)
      if (isTold && numbers.indexOf(number) === place) continue
      wrong.add(
        `${named(order)} has a shipment ${number} that was not acknowledged, or has it twice`,
      )
    }
  }
  return [...wrong]
}

function* lossesSince(answer: OrderBody, now: OrderBody): Generator<string> {
  for (const [place, shipment] of answer.shipments.entries()) {
    const found = now.shipments[place]
    // What a clock that was ahead has dated gets an earlier date afterwards (decision 0081).
    const isRedated = found !== undefined && found.shippedAt < shipment.shippedAt
    const expected = isRedated ? { ...shipment, shippedAt: found.shippedAt } : shipment
    if (!isDeepStrictEqual(expected, found)) yield `shipment ${place + 1}`
  }
  for (const [place, { itemId, cancelled, returned }] of answer.lines.entries()) {
    if ((now.lines[place]?.cancelled ?? 0) < cancelled) yield `cancelled units of ${itemId}`
    if ((now.lines[place]?.returned ?? 0) < returned) yield `returned units of ${itemId}`
  }
  for (const [place, { number, state }] of answer.returns.entries()) {
    const found = now.returns[place]?.state
    if (found === undefined || (state !== 'requested' && found !== state)) yield `return ${number}`
  }
}

/**
 * In the end, a buyer has paid for the units that are not cancelled or returned, and the postage of
 * those that are not cancelled. `./agora audit` ties these amounts to the payment service.
 */
export function moneyAddsUp(
  purchases: readonly PurchaseBody[],
  orders: readonly OrderBody[],
): string[] {
  const wrong: string[] = []
  const ordersOf = Map.groupBy(orders, ({ purchaseId }) => purchaseId)
  for (const { id, total, refunds } of purchases.filter(isCompleted)) {
    let [bought, owed] = [0, 0]
    for (const order of ordersOf.get(id) ?? []) {
      const { lines, postage } = order
      const kept = lines.map(({ price, open, shipped, returned }) => {
        return { price, quantity: open + shipped - returned }
      })
      bought += amountOf(lines) + postage.amount
      owed += amountOf(kept) + postageKept(order)
    }
    const repaid = refunds.flatMap((one) => (one.state === 'completed' ? one.total.amount : []))
    const paid = repaid.reduce((rest, amount) => rest - amount, total.amount)
    expectEqual(wrong, `the total of ${id}`, total.amount, bought)
    expectEqual(wrong, `the total of ${id}, less its refunds`, paid, owed)
  }
  return wrong
}

/** J10: what is left of the postage, once cancelled units have taken theirs. */
export function postageKept({ state, lines, postage, postageRate: rate }: OrderBody): number {
  if (state === 'cancelled') return 0
  if (rate === undefined) return postage.amount
  const units = lines.reduce((sum, { open, shipped }) => sum + open + shipped, 0)
  return Math.min(postage.amount, rate.first.amount + rate.further.amount * (units - 1))
}
