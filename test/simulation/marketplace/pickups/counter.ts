/** The sellers and the operator, as far as orders that are paid at pickup go: see plan.ts. */
import { withRetry } from '../../../../purchases/retry.ts'
import type { Deadline } from '../../../../common/deadline.ts'
import { AppError, isRetryable } from '../../../../common/errors.ts'
import { groupOfNumber } from '../../../../common/product-groups.ts'
import {
  type OrderLine,
  type SellerOrderRow,
  sellerOrders,
} from '../../../../db-products/orders/tables.ts'
import type { ProductGroup } from '../../../../roles/server/groups.ts'
import { ModelServer } from '../network.ts'
import { idOf } from '../watch.ts'
import type { World } from '../world.ts'
import type { Deed, PickupPlan } from './plan.ts'

type Send = (options: { readonly deadline: Deadline }) => Promise<unknown>

export class Counter {
  readonly #world: World
  readonly #plan: PickupPlan
  readonly #server: ModelServer
  readonly #known = new Set<number>()
  #deedsLeft = 0

  constructor(world: World, plan: PickupPlan) {
    this.#world = world
    this.#plan = plan
    this.#server = new ModelServer('counter', world.network.time)
  }

  get isDone(): boolean {
    return this.#deedsLeft === 0
  }

  /** Begins the deeds for orders that are new. */
  noticeOrders(): void {
    const { owners, watch } = this.#world
    for (const order of owners.all(sellerOrders)) {
      if (order.at_pickup === null || this.#known.has(order.id)) continue
      const deeds = this.#plan.deeds[this.#known.size % this.#plan.deeds.length] ?? []
      this.#known.add(order.id)
      this.#deedsLeft += deeds.length
      for (const [n, deed] of deeds.entries()) {
        const send = this.#requestFor(order, deed, `counter-${order.id}-${n}`)
        void this.#do(send, deed).catch((error) => watch.complain(`order ${order.id}: ${error}`))
      }
    }
  }

  /** Repeats the request until it is answered. It may be refused. */
  async #do(send: Send, { afterMs }: Deed): Promise<void> {
    const ports = { clock: this.#server, random: this.#world.network.random }
    await this.#server.sleep(afterMs)
    try {
      await withRetry((deadline) => send({ deadline }), ports, { atUnixMs: Infinity })
    } catch (error) {
      if (!(error instanceof AppError) || !error.definite || isRetryable(error)) throw error
    }
    this.#deedsLeft -= 1
  }

  #requestFor(order: SellerOrderRow, { what, by, which, units }: Deed, requestId: string): Send {
    const group = this.#world.groupsFrom(this.#server)[groupOfNumber(order.id) - 1] as ProductGroup
    const { serial, quantity, price } = order.lines[which % order.lines.length] as OrderLine
    const itemId = idOf(serial)
    const lines = [{ itemId, quantity: units || quantity }]
    const context = { requestId, fingerprint: '', keepForADay: true }
    const sellerId = order.seller_id ?? 0
    const about = { context, orderId: order.id, restock: true }
    const decided = { ...about, ...(by === 'seller' && { sellerId }) }
    switch (what) {
      case 'hand over':
        return (to) => group.shipOrder({ ...about, sellerId, lines: units > 0 ? lines : [] }, to)
      case 'cancel by force':
        return (to) => group.cancelOrder({ ...about, sellerId, force: true }, to)
      case 'refund units':
        return (to) => group.refundOrder({ ...decided, shipped: lines }, to)
      case 'refund open units':
        return (to) => group.refundOrder({ ...decided, open: lines }, to)
      case 'refund an amount': {
        const amounts = [{ itemId, amount: 1 + Math.floor((units * price) / 3) }]
        return (to) => group.refundOrder({ ...decided, amounts }, to)
      }
      case 'refund the sale':
        return (to) => group.refundSales({ ...decided, refundId: requestId, lines }, to)
      case 'hand back':
        return (to) => group.repeatRefunds({ ...decided, isPaidElsewhere: by === 'operator' }, to)
    }
  }
}
