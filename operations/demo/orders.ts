/**
 * Lets a demo buyer make its purchase, and takes each order as far as it is meant to get. Every step
 * looks first whether it is needed, so an interrupted run can be repeated.
 */
import type { BuyerClient, PurchaseBody } from '../../buyer/api.ts'
import { allPages } from '../../common/pages.ts'
import { ApiProblem } from '../../roles/api/api-problem.ts'
import type { ItemBody } from '../../roles/api/bodies.ts'
import type { OrderBody } from '../../roles/api/orders.ts'
import type { SellerClient } from '../../seller/api.ts'
import type { DemoBuyer, DemoOrder, Fate } from './customers.ts'
import { againIfAbandoned } from './patience.ts'
import { goodCard } from './people.ts'

/** A demo seller who is logged in. */
export type Vendor = {
  readonly id: number
  readonly client: SellerClient
  readonly items: readonly ItemBody[]
  /** Offers pickup, and resolves with the id of the store. */
  pickupStore(): Promise<number>
}

/** By username. A marketplace of a consortium has only some. */
export type Vendors = ReadonlyMap<string, Vendor>

type Parties = { readonly buyer: BuyerClient; readonly seller: SellerClient }

const isPickup = (fate: Fate): boolean => fate === 'ready' || fate === 'collected'

/** Resolves with the number of new orders. Throws ApiProblem if the purchase is refused or held. */
export async function placeOrders(
  buyer: BuyerClient,
  demo: DemoBuyer,
  vendors: Vendors,
): Promise<number> {
  const all = await allPages(await buyer.listPurchases(), (next) => buyer.nextPage(next))
  // The oldest, because anybody can log in as this buyer and buy more.
  const earlier = all.findLast(({ state }) => state !== 'failed')
  const purchase = earlier ?? (await againIfAbandoned(() => buy(buyer, demo, vendors)))
  if (purchase === undefined) return 0
  if (purchase.state !== 'completed') {
    const detail = `The purchase of ${demo.username} is not complete yet.`
    throw new ApiProblem(409, { code: 'PURCHASE_IN_PROGRESS', detail })
  }
  const own = await allPages(await buyer.listOrders(), (next) => buyer.nextPage(next))
  const orders = own.filter(({ purchaseId }) => purchaseId === purchase.id)
  const finish = async ({ seller: username, fate }: DemoOrder): Promise<void> => {
    const vendor = vendors.get(username)
    const order = orders.find(({ sellerId }) => sellerId === vendor?.id)
    if (vendor === undefined || order === undefined) return
    const parties = { buyer, seller: vendor.client }
    // The units of the others come back by themselves.
    if (fate !== 'cancelled' && fate !== 'refunded') {
      await restockAndVote(order, { fate, isNew: earlier === undefined }, parties)
    }
    await advance(order, fate, parties)
  }
  await allEnded(demo.orders.map(finish))
  return earlier ? 0 : orders.length
}

/** Like Promise.all, but it lets the others end before it rejects: they need their sessions. */
export async function allEnded<Value>(work: readonly Promise<Value>[]): Promise<Value[]> {
  await Promise.allSettled(work)
  return await Promise.all(work)
}

/** Leaves out what is not for sale any more. Undefined if that is everything. */
async function buy(
  buyer: BuyerClient,
  { address, orders }: DemoBuyer,
  vendors: Vendors,
): Promise<PurchaseBody | undefined> {
  const pickup: number[] = []
  let cart = await buyer.cart()
  if (cart.lines.length > 0) cart = await buyer.clearCart()
  for (const { seller, fate, lines } of orders) {
    const vendor = vendors.get(seller)
    const before = cart.lines.length
    for (const [name, quantity] of Object.entries(lines)) {
      const item = vendor?.items.find((one) => one.name === name && one.quantity >= quantity)
      if (item === undefined || item.hidden || item.isDraft || item.onHoliday) continue
      cart = await buyer.addToCart(item.id, quantity)
    }
    if (vendor && isPickup(fate) && cart.lines.length > before) {
      pickup.push(await vendor.pickupStore())
    }
  }
  if (cart.lines.length === 0) return undefined
  const seen = await buyer.setDelivery({ address, pickup })
  // The mock declines other cards at random, but never this one.
  return await buyer.buy(seen, { ...goodCard, name: address.name })
}

/**
 * The seller replaces what was sold, so the stock stays as it is. The vote comes second and marks
 * that as done for good. Between the two, the idempotency key does.
 */
async function restockAndVote(
  order: OrderBody,
  { fate, isNew }: { readonly fate: Fate; readonly isNew: boolean },
  { buyer, seller }: Parties,
): Promise<void> {
  for (const { itemId, quantity } of order.lines) {
    try {
      if (!isNew && (await buyer.ownVote(itemId)) !== null) continue
      await seller.changeUnits(itemId, quantity, { idempotencyKey: `demo-${order.purchaseId}` })
      await buyer.giveFeedback(itemId, fate === 'return' ? 'down' : 'up')
    } catch (error) {
      // Somebody has refunded or removed it since.
      const code = error instanceof ApiProblem ? error.code : ''
      if (code !== 'NOT_PURCHASED' && code !== 'ITEM_NOT_FOUND') throw error
    }
  }
}

/** An order that somebody has taken further stays as it is. */
async function advance(placed: OrderBody, fate: Fate, { buyer, seller }: Parties): Promise<void> {
  const { id } = placed
  let order = placed
  if (fate === 'open' || order.cancellation !== null) return
  if (order.state === 'open') {
    if (fate === 'cancelled') {
      await buyer.cancelOrder(id, { reason: 'I ordered this by mistake.' })
      return
    }
    if (order.pickup !== null && order.readyAt === undefined) await seller.markReady(id)
    if (fate === 'ready') return
    const tracking = { carrier: 'Demo Post', trackingNumber: `DP${100_000_000 + id}US` }
    order = await seller.shipOrder(id, order.pickup === null ? tracking : {})
  }
  if (order.state !== 'shipped' || (fate !== 'return' && fate !== 'refunded')) return
  if (order.returns.length === 0) {
    order = await buyer.requestReturn(id, { reason: 'It is not quite what I expected.' })
  }
  if (fate === 'refunded' && order.returns[0]?.state === 'requested') {
    const answer = 'Thank you, it has arrived.'
    const decision = { state: 'refunded', restock: true, answer } as const
    await seller.decideReturn({ orderId: id, number: 1 }, decision)
  }
}
