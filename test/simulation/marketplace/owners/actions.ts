/**
 * What sellers, buyers and operators do with orders. Each action is the call that a server makes.
 */
import { AppError } from '../../../../common/errors.ts'
import { unitsIn } from '../../../../common/money.ts'
import { senderOf } from '../../../../common/orders/shipping.ts'
import { groupOfItem } from '../../../../common/product-groups.ts'
import { reservationIdOf } from '../../../../common/trades.ts'
import type { ProductsCommand } from '../../../../db-products/calls.ts'
import { sellerOrders } from '../../../../db-products/orders/tables.ts'
import { storeOrders } from '../../../../db-products/stores/tables.ts'
import {
  type Customers,
  type ProductGroup,
  unkeyedContext,
} from '../../../../roles/server/groups.ts'
import type { Carry, Group } from '../group.ts'
import { ModelServer } from '../network.ts'
import { type Cart, type Action, type Name, owners, tillActions } from './scenario.ts'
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

const keyHash = 'a'.repeat(64)

/** Opens a store that has all units of the item, and whose till is online. */
export async function openStore(world: World, item: number): Promise<void> {
  const { market, itemId } = owners[item] ?? owners[0]
  const group = world.markets[market].groups[groupOfItem(itemId) - 1] as Group<ProductsCommand>
  const client = group.clientOver<ProductGroup>(directly)
  const own = () => ({ context: unkeyedContext(), sellerId: item + 1 })
  const settings = { name: 'Main Street', keyHash, answerWithinSeconds: 60, waitSeconds: 600 }
  const storeId = JSON.parse((await client.openStore({ ...own(), ...settings }, anyTime)).json).id
  const online = world.scenario.items[item]?.quantity ?? 0
  await client.setStock({ ...own(), storeId, itemId, online }, anyTime)
  await client.takeReports({ context: unkeyedContext(), storeId, keyHash }, anyTime)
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
  const part = group?.tables
    .all(storeOrders)
    .find((one) => one.order_id === order?.id && one.store_id)
  return group && order && { order, part, itemId, group: group.clientOver<ProductGroup>(directly) }
}

type Purchase = { readonly id: string; readonly market: Name }

/** Rejects with an AppError while it is not possible. */
async function perform(world: World, purchase: Purchase, item: number, action: Action) {
  const { kind, units: quantity } = action
  const found = findOrder(world, purchase, item, /^(seller|till)/.test(kind) ? 'seller' : 'buyer')
  if (found === undefined) throw new AppError('ORDER_NOT_FOUND')
  const { order, part, itemId, group } = found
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
      const request = { ...refund, ...own, sellerId, restock: true }
      return await customersAt(world, purchase.market).openRefund(request, anyTime)
    }
    case 'till accepts':
    case 'till gives up':
    case 'till hands over': {
      if (!part?.store_id) throw new AppError('ORDER_NOT_FOUND')
      const lines = kind === 'till hands over' ? [{ itemId, quantity: unitsIn(part.lines) }] : []
      const number = world.newNumber()
      const report = {
        number,
        id: `thereport${number}`,
        kind: tillActions[kind],
        lines,
        order: part,
      }
      const reports = { context, storeId: part.store_id, keyHash, reports: [report] }
      return await group.takeReports(reports, anyTime)
    }
    case 'buyer cancels':
      return await group.cancelOrder({ ...about, buyerId: 1 }, anyTime)
    case 'buyer returns':
      return await group.requestReturn({ ...about, buyerId: 1, reason: 'Too small.' }, anyTime)
    case 'operator decides':
      return await group.refundSales({ ...about, ...refund }, anyTime)
    case 'dispute is open':
    case 'dispute is won':
    case 'dispute is lost': {
      const dispute = {
        disputeId: 'dp_1',
        state: kind.slice('dispute is '.length),
        amount: 100_000,
      }
      return await group.noteDispute({ context, orderId: order.id, ...dispute }, anyTime)
    }
    case 'operator refunds': {
      const request = { ...refund, purchaseId: purchase.id, lines: about.lines }
      return await customersAt(world, purchase.market).openRefund(request, anyTime)
    }
  }
}

const LOOK_EVERY_MS = 250

/** Resolves with the kinds of the actions that were done. */
export async function attend(world: World, index: number): Promise<string[]> {
  const { carts, orders } = world.scenario
  const cart = carts[index] as Cart
  const purchase = { id: `p-${index}`, market: cart.market }
  const person = new ModelServer('person', world.network.time)
  const patienceMs = orders?.isKilledAtEveryStep ? 120_000 : 4_000
  const done: string[] = []
  await person.sleep(cart.atMs)
  for (const action of orders?.actions[index] ?? []) {
    const item = cart.lines[action.line % cart.lines.length]?.item ?? 0
    await person.sleep(action.afterMs)
    for (const untilMs = person.nowMs() + patienceMs; person.nowMs() < untilMs;) {
      if (await perform(world, purchase, item, action).catch(world.report)) {
        done.push(action.kind)
        break
      }
      await person.sleep(LOOK_EVERY_MS)
    }
  }
  return done
}
