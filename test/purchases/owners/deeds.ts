/** What sellers, buyers and operators do with orders. Each deed is the call that a server makes. */
import { AppError } from '../../../common/errors.ts'
import { senderOf } from '../../../common/orders/shipping.ts'
import { groupOfItem } from '../../../common/product-groups.ts'
import { reservationIdOf } from '../../../common/trades.ts'
import { sellerOrders } from '../../../db-products/orders/tables.ts'
import { type Customers, type ProductGroup, unkeyedContext } from '../../../roles/server/groups.ts'
import type { Carry } from '../group.ts'
import { ModelServer } from '../network.ts'
import { type Cart, type Deed, type Name, owners } from './scenario.ts'
import { itemAt } from './verdict.ts'
import type { World } from './world.ts'

export const recipient = { name: 'Ada', line1: '12 Secret Street', city: 'Boulder', country: 'US' }

/** The terms of the seller of an item, by its place in `owners`. */
export const zoneAt = (item: number) => ({
  countries: ['US'],
  first: 100 * (item + 1),
  further: 30,
})
export const postageAt = (item: number, units: number): number =>
  zoneAt(item).first + zoneAt(item).further * (units - 1)

const directly: Carry = (_, effect) => effect()
const anyTime = { deadline: { atUnixMs: Infinity } }

const customersAt = ({ markets }: World, name: Name) =>
  markets[name].customers.clientOver<Customers>(directly)

/** Gives the cart an address, and the postage that the sellers' terms say. */
export async function chooseDelivery(world: World, cart: Cart, tokenHash: Buffer): Promise<void> {
  const customers = customersAt(world, cart.market)
  const chosen = { context: unkeyedContext(), tokenHash, addressId: 'home', recipient }
  const { lines } = await customers.setDelivery(chosen, anyTime)
  const postage = owners.flatMap((owned, item) => {
    const shown = itemAt(world.markets[cart.market], owned)
    const line = lines.find(({ itemId }) => itemId === `3-${shown?.serial}`)
    if (line === undefined || world.scenario.orders?.upgrading === owned.market) return []
    const sender = senderOf(item + 1, owned.market === cart.market ? undefined : owned.market)
    return { sender, amount: postageAt(item, line.quantity), lines: [line] }
  })
  await customers.acceptCartPrices({ context: unkeyedContext(), tokenHash, postage }, anyTime)
}

/** The order with this item, as its seller or its buyer has it. */
function findOrder(world: World, purchase: Purchase, item: number, side: 'seller' | 'buyer') {
  const owned = owners[item] ?? owners[0]
  const name = side === 'seller' ? owned.market : purchase.market
  const market = world.markets[name]
  const itemId = `3-${itemAt(market, owned)?.serial}`
  const id = name === purchase.market ? purchase.id : reservationIdOf(purchase.market, purchase.id)
  const group = market.groups[groupOfItem(itemId) - 1]
  const order = group?.tables
    .all(sellerOrders)
    .find(
      (one) => one.purchase_id === id && one.lines.some(({ serial }) => `3-${serial}` === itemId),
    )
  return group && order && { order, itemId, group: group.clientOver<ProductGroup>(directly) }
}

type Purchase = { readonly id: string; readonly market: Name }

/** Rejects with an AppError while it is not possible. */
async function perform(world: World, purchase: Purchase, item: number, deed: Deed) {
  const { kind, units: quantity } = deed
  const found = findOrder(world, purchase, item, kind.startsWith('seller') ? 'seller' : 'buyer')
  if (found === undefined) throw new AppError('ORDER_NOT_FOUND')
  const { order, itemId, group } = found
  const context = unkeyedContext()
  const about = { context, orderId: order.id, lines: quantity > 0 ? [{ itemId, quantity }] : [] }
  const sellerId = item + 1
  const refund = { context, refundId: `r${world.newNumber()}` }
  const number = order.returns.findIndex(({ state }) => state === 'requested') + 1 || 99
  switch (kind) {
    case 'seller ships':
      return await group.shipOrder({ ...about, sellerId, trackingNumber: '0042' }, anyTime)
    case 'seller cancels':
      return await group.cancelOrder({ ...about, sellerId }, anyTime)
    case 'seller accepts':
    case 'seller declines': {
      const decision = { refund: kind === 'seller accepts', restock: true, answer: 'So be it.' }
      return await group.decideReturn({ ...about, ...decision, sellerId, number }, anyTime)
    }
    case 'seller refunds': {
      if (order.buyer_id === null) {
        const sale = { saleId: order.lines[0]?.sale ?? 0, quantity: quantity || 1, restock: true }
        return await group.refundTradedSale({ ...refund, ...sale, sellerId }, anyTime)
      }
      const own = { purchaseId: purchase.id, lines: [{ itemId, quantity: quantity || 1 }] }
      const asked = { ...refund, ...own, sellerId, restock: true }
      return await customersAt(world, purchase.market).openRefund(asked, anyTime)
    }
    case 'buyer cancels':
      return await group.cancelOrder({ ...about, buyerId: 1 }, anyTime)
    case 'buyer returns':
      return await group.requestReturn({ ...about, buyerId: 1, reason: 'Too small.' }, anyTime)
    case 'operator refunds': {
      const asked = { ...refund, purchaseId: purchase.id, lines: about.lines }
      return await customersAt(world, purchase.market).openRefund(asked, anyTime)
    }
  }
}

const LOOK_EVERY_MS = 250

/** Resolves with the kinds of the deeds that were done. */
export async function attend(world: World, index: number): Promise<string[]> {
  const { carts, orders } = world.scenario
  const cart = carts[index] as Cart
  const purchase = { id: `p-${index}`, market: cart.market }
  const person = new ModelServer('person', world.network.time)
  const patienceMs = orders?.isKilledAtEveryStep ? 120_000 : 4_000
  const done: string[] = []
  await person.sleep(cart.atMs)
  for (const deed of orders?.deeds[index] ?? []) {
    const item = cart.lines[deed.line % cart.lines.length]?.item ?? 0
    await person.sleep(deed.afterMs)
    for (const untilMs = person.nowMs() + patienceMs; person.nowMs() < untilMs; ) {
      if (await perform(world, purchase, item, deed).catch(world.report)) {
        done.push(deed.kind)
        break
      }
      await person.sleep(LOOK_EVERY_MS)
    }
  }
  return done
}
