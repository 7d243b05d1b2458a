/** What sellers and businesses have written, against what the marketplace has now. */
import { isDeepStrictEqual } from 'node:util'
import type { QueryResultRow } from 'pg'
import type { PurchaseBody } from '../../../buyer/api.ts'
import type { RefundBody } from '../../../roles/api/bodies.ts'
import type { Offer } from '../clients/people.ts'
import type { Business } from '../clients/trade.ts'
import { expectEqual } from './agreement.ts'

type Line = { readonly itemId: string; readonly quantity: number }

const refundsOf = (purchases: readonly PurchaseBody[]): RefundBody[] =>
  purchases.flatMap(({ refunds }) => refunds.filter(({ state }) => state === 'completed'))

export const putUpSql = "SELECT category || '-' || serial AS id, put_up FROM state.items"

/** P2, T1. `./agora audit` compares these counts with where the units are. */
export function putUpIsCounted(
  offers: readonly Pick<Offer, 'id' | 'putUp'>[],
  rows: readonly QueryResultRow[],
): string[] {
  const wrong: string[] = []
  for (const { id, putUp } of offers) {
    const counted = Number(rows.find((row) => row.id === id)?.put_up)
    expectEqual(wrong, `units of item ${id} that count as put up`, counted, putUp)
  }
  return wrong
}

/** The last price and all votes of each item, and the refunds that its seller has asked for. */
export async function writesAreThere(
  offers: readonly Offer[],
  purchases: readonly PurchaseBody[],
  acknowledged: readonly RefundBody[],
): Promise<string[]> {
  const wrong: string[] = []
  for (const { id, seller, prices, votes } of offers) {
    const { item } = await seller.getItem(id)
    expectEqual(wrong, `the price of ${id}`, item.price.amount, prices.at(-1)?.amount)
    expectEqual(wrong, `votes up on ${id}`, item.feedback.up, votes.up)
    expectEqual(wrong, `votes down on ${id}`, item.feedback.down, votes.down)
  }
  // Those with a reason were made by orders.
  const recorded = refundsOf(purchases).filter(({ reason }) => reason === undefined)
  const lack = (some: readonly RefundBody[], others: readonly RefundBody[], how: string) => {
    const ids = new Set(others.map(({ id }) => id))
    const missing = some.filter(({ id }) => !ids.has(id))
    return missing.map(({ id, purchaseId }) => `refund ${id} of ${purchaseId} ${how}`)
  }
  return [
    ...wrong,
    ...lack(acknowledged, recorded, 'was acknowledged, but is not completed'),
    ...lack(recorded, acknowledged, 'is completed, but nobody has asked for it'),
  ]
}

/**
 * The lines of the orders that the portals have, and how these differ from the acknowledged ones.
 */
export async function readOrders(businesses: readonly Business[]) {
  const [wrong, lines]: [string[], Line[]] = [[], []]
  for (const { id, portal, delivered } of businesses) {
    const orders = await portal.ordersOf(id)
    expectEqual(wrong, `orders of ${id}`, orders.length, delivered.size)
    for (const { OID, data } of orders) {
      type Product = { PID: string; quantity: number }
      const { products, state }: { products: Product[]; state: string } = JSON.parse(data)
      const own = products.map(({ PID, quantity }) => ({
        itemId: PID.replace('item:', ''),
        quantity,
      }))
      const units = Object.fromEntries(own.map(({ itemId, quantity }) => [itemId, quantity]))
      if (state !== 'delivered' || !isDeepStrictEqual(units, delivered.get(OID))) {
        wrong.push(`order ${OID} is ${data}; delivered was ${JSON.stringify(delivered.get(OID))}`)
      }
      lines.push(...own)
    }
  }
  return { wrong, lines }
}
