/** The buyers and sellers of a run, as far as deliveries and orders go: see plan.ts. */
import { withRetry } from '../../../../purchases/retry.ts'
import type { Deadline } from '../../../../common/deadline.ts'
import { AppError, isRetryable } from '../../../../common/errors.ts'
import { senderOf } from '../../../../common/orders/shipping.ts'
import { groupOfNumber } from '../../../../common/product-groups.ts'
import { carts } from '../../../../db-customers/carts/tables.ts'
import { productsApplication } from '../../../../db-products/application.ts'
import { type SellerOrderRow, sellerOrders } from '../../../../db-products/orders/tables.ts'
import { shipping } from '../../../../db-products/sellers/tables.ts'
import { storeOrders } from '../../../../db-products/stores/tables.ts'
import type { Customers, ProductGroup } from '../../../../roles/server/groups.ts'
import type { Carry } from '../group.ts'
import { ModelServer } from '../network.ts'
import { endAsNoShow } from '../no-shows/seller.ts'
import { groupOfSeller, tokenOf } from '../scenario.ts'
import { idOf } from '../watch.ts'
import type { World } from '../world.ts'
import { recipientOf } from './ledger.ts'
import type { Action, OrderPlan, Terms } from './plan.ts'

const directly: Carry = (_deadline, effect) => effect()
const anyTime = { deadline: { atUnixMs: Infinity } }

export class People {
  readonly #world: World
  readonly #plan: OrderPlan
  readonly #server: ModelServer
  /** The orders that they know of, and whether they are done with each. */
  readonly #isDone = new Map<number, boolean>()
  #requests = 0

  constructor(world: World, plan: OrderPlan) {
    this.#world = world
    this.#plan = plan
    this.#server = new ModelServer('people', world.network.time)
  }

  get areDone(): boolean {
    return [...this.#isDone.values()].every(Boolean)
  }

  async start(): Promise<void> {
    const { time } = this.#world.network
    const { terms, restoredAtMs } = this.#plan
    for (const one of terms) {
      if (one.atMs === 0) await this.#setTerms(one)
      else time.after(one.atMs, () => void this.#setTerms(one))
    }
    if (restoredAtMs !== undefined) time.after(restoredAtMs, () => void this.#restore())
  }

  async #setTerms({ sellerId, zones, offersPickup, takesPayment }: Terms): Promise<void> {
    const { groups, scenario } = this.#world
    const hasStore = sellerId === 1 && scenario.stores !== undefined
    const hasPlace = offersPickup && (hasStore || scenario.pickups !== undefined)
    const place = hasStore ? { storeId: 1 } : { address: 'Mill Lane' }
    await groups[groupOfSeller(scenario, sellerId) - 1]?.apply({
      type: 'setShipping',
      sellerId,
      zones: zones.map((zone) => ({ ...zone, countries: [...zone.countries] })),
      pickup: hasPlace ? [{ ...place, where: '', takesPayment }] : [],
    })
  }

  async #restore(): Promise<void> {
    const restored = { gap: 1_000, atMs: this.#world.groupTimeMs() }
    const { groups, accountant, currency } = this.#world
    for (const [place, { tables }] of groups.entries()) {
      await productsApplication(currency.currency, place + 1).restored?.(tables, restored)
      accountant.noteRestore(tables)
    }
  }

  /** The buyer chooses a delivery for a cart, and sees the postage. Both may be refused. */
  async chooseDelivery(index: number): Promise<void> {
    const { customers, groups, ledger, owners } = this.#world
    const to = this.#plan.destinations[index % this.#plan.destinations.length]
    if (to === undefined) return
    const tokenHash = tokenOf(index).toString('hex')
    const { country } = to
    const offered = owners.all(shipping).flatMap((one) => one.pickup.map(({ storeId }) => storeId))
    const pickup = to.collects ? (to.paysAtPickup || to.collectsAll ? offered : [1]) : []
    const address = country && { addressId: `a${index}`, recipient: recipientOf(index, country) }
    const chosen = await customers.apply({ type: 'setDelivery', tokenHash, pickup, ...address })
    if (!chosen.ok) return
    const cart = await customers.tables.get(carts, { token_hash: tokenHash })
    const lines = (cart?.lines ?? []).map(({ itemId, quantity }) => ({ itemId, quantity }))
    const request = { context: {}, lines, country, pickup }
    const replies = await Promise.all(
      groups.map((group) =>
        group.clientOver<ProductGroup>(directly).quoteDelivery(request, anyTime),
      ),
    )
    const quotes = replies.flatMap((reply) => reply.quotes)
    const postage = quotes.map(({ sellerId, postage: amount, itemIds }) => {
      const own = lines.filter(({ itemId }) => itemIds.includes(itemId))
      return { sender: senderOf(sellerId), amount, lines: own }
    })
    const accepted = { context: this.#newWrite(), tokenHash: tokenOf(index), prices: [], postage }
    await customers.clientOver<Customers>(directly).acceptCartPrices(accepted, anyTime)
    ledger.saw(tokenHash, { ...to, index, quotes })
  }

  /** Begins the actions for orders that are new. */
  noticeOrders(): void {
    const { owners, watch } = this.#world
    for (const { id, purchase_id, seller_id } of owners.all(sellerOrders)) {
      if (this.#isDone.has(id)) continue
      const place = 2 * Number(purchase_id.split('-')[1]) + (seller_id ?? 1) - 1
      const actions = this.#plan.actions[place % this.#plan.actions.length] ?? []
      this.#isDone.set(id, false)
      void this.#attend(id, actions).catch((error) => watch.complain(`order ${id}: ${error}`))
    }
  }

  async #attend(id: number, actions: readonly Action[]): Promise<void> {
    const server = this.#server
    await Promise.all(
      actions.map((action, n) => server.sleep(action.afterMs).then(() => this.#do(id, action, n))),
    )
    await server.sleep(this.#plan.finishesAfterMs)
    for (let what = lastActionFor(this.#order(id)); what; what = lastActionFor(this.#order(id))) {
      const isDone = await this.#do(id, { afterMs: 0, what, which: 0, units: 0, restock: true }, 0)
      if (!isDone) await server.sleep(10_000)
    }
    this.#isDone.set(id, true)
  }

  #order(id: number): SellerOrderRow {
    return this.#world.owners.all(sellerOrders).find((one) => one.id === id) as SellerOrderRow
  }

  #newWrite() {
    this.#requests += 1
    return { requestId: `deed-${this.#requests}`, fingerprint: '', keepForADay: true }
  }

  /** Repeats the request until it is answered. False if it is refused. */
  async #do(id: number, action: Action, n: number): Promise<boolean> {
    const send = this.#requestFor(this.#order(id), action, n)
    const ports = { clock: this.#server, random: this.#world.network.random }
    try {
      await withRetry((deadline) => send({ deadline }), ports, anyTime.deadline)
      return true
    } catch (error) {
      if (error instanceof AppError && error.definite && !isRetryable(error)) return false
      throw error
    }
  }

  #requestFor(
    order: SellerOrderRow,
    { what, which, units, restock }: Action,
    n: number,
  ): (options: { readonly deadline: Deadline }) => Promise<unknown> {
    const { id: orderId, purchase_id: purchaseId } = order
    const { owners, groupsFrom, customersFrom } = this.#world
    const group = groupsFrom(this.#server)[groupOfNumber(orderId) - 1] as ProductGroup
    const customers = customersFrom(this.#server)
    const itemId = idOf(order.lines[which % order.lines.length]?.serial ?? 0)
    const lines = units > 0 ? [{ itemId, quantity: units }] : []
    const write = { context: this.#newWrite(), orderId, lines, restock, reason: 'A reason.' }
    const seller = { ...write, sellerId: order.seller_id ?? 0 }
    const buyer = { ...write, buyerId: order.buyer_id ?? 0 }
    const refund = { ...seller, refundId: `deed-${orderId}-${n}`, purchaseId, reason: '' }
    const number =
      Math.max(
        0,
        order.returns.findIndex(({ state }) => state === 'requested'),
      ) + 1
    const parts = owners.all(storeOrders).filter(({ order_id }) => order_id === orderId)
    const id = parts[which % parts.length]?.id ?? orderId
    const force = which % 3 === 2
    switch (what) {
      case 'ship':
        return (by) => group.shipOrder(seller, by)
      case 'buyer cancels':
        return (by) => group.cancelOrder(buyer, by)
      case 'seller cancels':
        return (by) => group.cancelOrder({ ...seller, force }, by)
      case 'nobody comes':
        return (by) => endAsNoShow(this.#world, group, seller, by)
      case 'ask for a return':
        return (by) => group.requestReturn(buyer, by)
      case 'refund a return':
      case 'decline a return':
        return (by) =>
          group.decideReturn({ ...seller, number, refund: what === 'refund a return' }, by)
      case 'end a part':
        return (by) =>
          group.endOrder({ ...seller, id, force, state: restock ? 'cancelled' : 'delivered' }, by)
      case 'refund a sale':
        return (by) =>
          customers.openRefund({ ...refund, lines: [{ itemId, quantity: units || 3 }] }, by)
      case 'refund the purchase':
        return (by) => customers.openRefund({ ...refund, sellerId: 0, lines: [] }, by)
    }
  }
}

/** What the seller does so that an order ends. Only the seller can end one from a backup. */
function lastActionFor(order: SellerOrderRow): Action['what'] | undefined {
  if (order.has_open_return) return 'refund a return'
  if (order.state !== 'open') return undefined
  return order.is_restored ? 'seller cancels' : 'ship'
}
