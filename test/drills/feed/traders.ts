/**
 * Twenty businesses and two buyers who want the same ten products, and a seller whose item they
 * order, too. Each repeats a call until it has an answer, and remembers what was acknowledged.
 */
import { setTimeout as sleep } from 'node:timers/promises'
import { isDeepStrictEqual } from 'node:util'
import { sum } from '../../../lab/bench/report.ts'
import type { BuyerClient, PurchaseBody } from '../../../buyer/api.ts'
import { pick, type Random, seededRandom } from '../../../common/random.ts'
import type { ReadyReport } from '../../../operations/cluster/start/up.ts'
import { PortalClient, PortalError } from '../../../portals/client.ts'
import type { SellerClient } from '../../../seller/api.ts'
import { ApiProblem } from '../../../roles/api/api-problem.ts'
import { lamp, usd } from '../../../operations/demo/people.ts'
import { allPages } from '../../../common/pages.ts'
import { buyCart, newBuyer, newSeller } from '../../e2e/people.ts'

/** Some sell out soon, and some never. */
const unitsPutUp = [5, 20, 50, 100, 300, 1_000, 3_000, 10_000, 100_000, 1_000_000]
const businessCount = 20
const openOrdersMax = 6
const acknowledgedMin = 200

/** `lines`: units by product. */
type Order = { readonly lines: Readonly<Record<string, number>>; readonly state: string }
type Business = {
  readonly id: string
  readonly portal: PortalClient
  readonly orders: Map<string, Order>
}
type Product = { readonly id: string; readonly itemId: string; readonly putUp: number }

export class Traders {
  readonly counts = { acknowledged: 0, refused: 0 }
  readonly seller: SellerClient
  readonly #buyers: readonly BuyerClient[]
  readonly #businesses: readonly Business[]
  readonly #products: Product[] = []
  #isStopped = false

  private constructor(report: ReadyReport, seller: SellerClient, buyers: readonly BuyerClient[]) {
    const portals = [...report.adminPortals, ...report.orderPortals]
    this.seller = seller
    this.#buyers = buyers
    this.#businesses = Array.from({ length: businessCount }, (_, number) => ({
      id: `c${number}`,
      portal: new PortalClient({ portals, giveUpAfterMs: 600_000 }),
      orders: new Map(),
    }))
  }

  static async gather(report: ReadyReport): Promise<Traders> {
    const buyers = [await newBuyer(report), await newBuyer(report)]
    return new Traders(report, await newSeller(report), buyers)
  }

  async putUp(): Promise<void> {
    for (const { id, portal } of this.#businesses) {
      await portal.call('CreateClient', { CID: id, data: JSON.stringify({ name: id }) })
    }
    for (const [number, putUp] of unitsPutUp.entries()) {
      const id = `p${number}`
      const data = JSON.stringify({ name: id, price: number + 0.5, quantity: putUp })
      await this.#portal.call('CreateProduct', { PID: id, data })
      this.#products.push({ id, itemId: (await this.#retrieve(id)).itemId, putUp })
    }
    const { item } = await this.seller.createItem({ ...lamp, quantity: 100_000 })
    this.#products.push({ id: `item:${item.id}`, itemId: item.id, putUp: item.quantity })
  }

  /** Resolves after stop(). Rejects if an answer is wrong. `rate`: steps of all, per second. */
  async trade(seed: number, rate: number | undefined): Promise<void> {
    const steps = [
      ...this.#businesses.map((business) => (random: Random) => this.#order(business, random)),
      ...this.#buyers.map((buyer) => (random: Random) => this.#buy(buyer, random)),
      (random: Random) => this.#comeAndGo(random),
    ]
    await Promise.all(
      steps.map(async (step, number) => {
        const random = seededRandom(seed + number)
        while (!this.#isStopped) {
          if (rate !== undefined) await sleep((random.next() * 2_000 * steps.length) / rate)
          await step(random)
        }
      }),
    )
  }

  /** With few changes, or if nothing has sold out, the audit would prove little. */
  get hasEnough(): boolean {
    return this.counts.acknowledged >= acknowledgedMin && this.counts.refused > 0
  }

  stop(): void {
    this.#isStopped = true
  }

  close(): void {
    for (const { portal } of this.#businesses) portal.close()
    for (const client of [this.seller, ...this.#buyers]) client.close()
  }

  get #portal(): PortalClient {
    return (this.#businesses[0] as Business).portal
  }

  async #retrieve(ID: string): Promise<{ itemId: string; quantity: number; held: number }> {
    return JSON.parse((await this.#portal.call('RetrieveProduct', { ID })).data)
  }

  async #order({ id: CID, portal, orders }: Business, random: Random): Promise<void> {
    const open = [...orders].filter(([, { state }]) => state === 'open')
    const isNew = open.length < random.integer(1, openOrdersMax)
    const [OID, before] = isNew
      ? [`${CID}-${random.integer(0, 2 ** 30)}`, undefined]
      : pick(open, random)
    const dice = isNew ? 1 : random.next()
    if (dice < 0.3) {
      await portal.call('DeleteOrder', { ID: OID })
      orders.delete(OID)
      this.counts.acknowledged += 1
      return
    }
    const named = Object.fromEntries(
      [1, 2].map(() => [pick(this.#products, random).id, random.integer(0, 4)]),
    )
    const products = Object.entries(named).map(([PID, quantity]) => ({ PID, quantity }))
    const state =
      dice < 0.33 && products.some(({ quantity }) => quantity > 0) ? 'delivered' : 'open'
    try {
      const data = JSON.stringify({ products, state })
      await portal.call(isNew ? 'CreateOrder' : 'UpdateOrder', { OID, CID, data })
      const lines = Object.entries({ ...before?.lines, ...named }).filter(([, units]) => units > 0)
      orders.set(OID, { lines: Object.fromEntries(lines), state })
      this.counts.acknowledged += 1
    } catch (error) {
      if (!(error instanceof PortalError && error.code === 422)) throw error
      this.counts.refused += 1
    }
  }

  /** Whatever comes of it, the list of purchases says so in the end. */
  async #buy(buyer: BuyerClient, random: Random): Promise<void> {
    try {
      await buyer.clearCart()
      await buyer.addToCart(pick(this.#products, random).itemId, 1)
      await buyCart(buyer)
    } catch (error) {
      if (!(error instanceof ApiProblem)) throw error
    }
  }

  /** Clients and products that are deleted and return, and prices that change. */
  async #comeAndGo(random: Random): Promise<void> {
    const ID = `guest-${random.integer(1, 8)}`
    const data = JSON.stringify({ name: ID, price: random.integer(1, 99), quantity: 1 })
    const thing = pick(['Client', 'Product'] as const, random)
    const exists = (await this.#portal.call(`Retrieve${thing}`, { ID })).data !== ''
    const verb = exists ? pick(['Update', 'Delete'] as const, random) : 'Create'
    await this.#portal.call(`${verb}${thing}`, { ID, CID: ID, PID: ID, data })
    const { itemId } = this.#products.at(-1) as Product
    await this.seller.changePrice(itemId, usd(random.integer(100, 999))).catch((error) => {
      if (!(error instanceof ApiProblem)) throw error
    })
  }

  /** What is wrong, in sentences. Purchases that are still open count as wrong. */
  async audit(): Promise<string[]> {
    const wrong: string[] = []
    for (const { id, portal, orders } of this.#businesses) {
      const found = (await portal.ordersOf(id)).map(({ OID, data }): [string, Order] => {
        const { products, state } = JSON.parse(data)
        const lines = products.map((line: { PID: string; quantity: number }) => [
          line.PID,
          line.quantity,
        ])
        return [OID, { lines: Object.fromEntries(lines), state }]
      })
      const isSame = found.length === orders.size && isDeepStrictEqual(new Map(found), orders)
      if (!isSame) wrong.push(`client ${id} has other orders than those that were acknowledged`)
    }
    const purchases: PurchaseBody[] = []
    for (const buyer of this.#buyers) {
      const first = await buyer.listPurchases({ limit: 100 })
      purchases.push(...(await allPages(first, (next) => buyer.nextPage<PurchaseBody>(next))))
    }
    const bought = purchases.flatMap(({ state, lines }) => (state === 'completed' ? lines : []))
    const orders = this.#businesses.flatMap((business) => [...business.orders.values()])
    for (const { id, itemId, putUp } of this.#products) {
      const unitsIn = (state: string) =>
        sum(orders.map((one) => (one.state === state && one.lines[id]) || 0))
      const ordered = unitsIn('open')
      const sold =
        unitsIn('delivered') +
        sum(bought.map((line) => (line.itemId === itemId ? line.quantity : 0)))
      const { quantity, held } = await this.#retrieve(id)
      if (quantity === putUp - ordered - sold && held === ordered) continue
      wrong.push(
        `${id}: ${putUp} put up, ${ordered} ordered, ${sold} sold, but ${quantity} left and ${held} held`,
      )
    }
    return wrong
  }
}
