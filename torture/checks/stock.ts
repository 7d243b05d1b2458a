/** The books of each item and each seller, over purchases, stores, the portals and refunds. */
import { isDeepStrictEqual } from 'node:util'
import type { PurchaseBody } from '../../buyer/api.ts'
import { unitsIn } from '../../common/money.ts'
import type { SaleBody } from '../../seller/api.ts'
import type { RefundBody } from '../../roles/api/bodies.ts'
import { allPages } from '../../common/pages.ts'
import type { Offer } from '../clients/people.ts'
import type { Business } from '../clients/trade.ts'
import { amountOf, expectEqual, isCompleted } from './agreement.ts'

type Line = {
  readonly itemId: string
  readonly quantity: number
  readonly price: { readonly amount: number }
}

export type Books = {
  readonly offers: readonly Offer[]
  readonly purchases: readonly PurchaseBody[]
  /** Of the orders of businesses. */
  readonly delivered: readonly Line[]
}

const refundsOf = (purchases: readonly PurchaseBody[]): RefundBody[] =>
  purchases.flatMap(({ refunds }) => refunds.filter(({ state }) => state === 'completed'))

/** P2, T1, O11. */
export async function unitsAddUp({ offers, purchases, delivered }: Books): Promise<string[]> {
  const wrong: string[] = []
  const bought = purchases.filter(isCompleted).flatMap(({ lines }) => lines)
  // Those with a reason are of orders that no store could deliver. Their units never left (T9).
  const returned = refundsOf(purchases).flatMap(({ restock, reason, lines }) =>
    restock || reason !== undefined ? lines : [],
  )
  for (const { id, seller, putUp } of offers) {
    const own = (lines: readonly Omit<Line, 'price'>[]): number =>
      unitsIn(lines.filter(({ itemId }) => itemId === id))
    const [{ shelves = [] } = {}] = (await seller.listStock({ item: id })).items
    const parts = {
      'for sale': (await seller.getItem(id)).item.quantity,
      bought: own(bought),
      'delivered to businesses': own(delivered),
      // A cashier who insists may sell a unit that was never put up.
      'in stores or sold there': shelves.reduce(
        (n, one) => n + one.own + one.sold - one.corrected,
        0,
      ),
      returned: -own(returned),
    }
    const all = Object.values(parts).reduce((sum, units) => sum + units, 0)
    if (all === putUp) continue
    const terms = Object.entries(parts).map(([name, units]) => `${units} ${name}`)
    wrong.push(
      `${putUp} units of item ${id} were put up, but there are ${all}: ${terms.join(', ')}`,
    )
  }
  return wrong
}

/** I7, P15, R4: what sellers see of their sales is what buyers and businesses see. */
export async function salesAgree({ offers, purchases, delivered }: Books): Promise<string[]> {
  const wrong: string[] = []
  const bought = purchases.filter(isCompleted).flatMap(({ lines }) => lines)
  for (const seller of new Set(offers.map((offer) => offer.seller))) {
    const isOwn = ({ itemId }: Pick<Line, 'itemId'>): boolean =>
      offers.some((offer) => offer.id === itemId && offer.seller === seller)
    const sold = [...bought, ...delivered].filter(isOwn)
    const refunded = unitsIn(refundsOf(purchases).flatMap(({ lines }) => lines.filter(isOwn)))
    const sales = await allPages(await seller.listSales({ limit: 100 }), (next) =>
      seller.nextPage<SaleBody>(next),
    )
    const inSales = sales.reduce((sum, sale) => sum + sale.refunded, 0)
    expectEqual(wrong, 'units in a seller’s sales', unitsIn(sales), unitsIn(sold))
    expectEqual(wrong, 'cents in a seller’s sales', amountOf(sales), amountOf(sold))
    expectEqual(wrong, 'refunded units in a seller’s sales', inSales, refunded)
    const { itemsSold } = await seller.rating()
    expectEqual(wrong, 'a seller’s items sold', itemsSold, unitsIn(sold) - refunded)
  }
  return wrong
}

/** The last price and all votes of each item, and the refunds that its seller has asked for. */
export async function writesAreThere(
  { offers, purchases }: Books,
  acknowledged: readonly RefundBody[],
): Promise<string[]> {
  const wrong: string[] = []
  for (const { id, seller, prices, votes } of offers) {
    const { item } = await seller.getItem(id)
    expectEqual(wrong, `the price of ${id}`, item.price.amount, prices.at(-1)?.amount)
    expectEqual(wrong, `votes up on ${id}`, item.feedback.up, votes.up)
    expectEqual(wrong, `votes down on ${id}`, item.feedback.down, votes.down)
  }
  // Those with a reason are of orders that no store could deliver.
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
      type Product = { PID: string; quantity: number; price: number }
      const { products, state }: { products: Product[]; state: string } = JSON.parse(data)
      const own = products.map(({ PID, quantity, price }) => {
        return {
          itemId: PID.replace('item:', ''),
          quantity,
          price: { amount: Math.round(100 * price) },
        }
      })
      const units = Object.fromEntries(own.map(({ itemId, quantity }) => [itemId, quantity]))
      if (state !== 'delivered' || !isDeepStrictEqual(units, delivered.get(OID))) {
        wrong.push(`order ${OID} is ${data}; delivered was ${JSON.stringify(delivered.get(OID))}`)
      }
      lines.push(...own)
    }
  }
  return { wrong, lines }
}
