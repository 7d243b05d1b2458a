/** Starts the stores of a run, lets offers expire, and checks the rules after each command. */
import { type StoreOrderState, takesBack } from '../../../../common/stores.ts'
import type { ProductsCommand } from '../../../../db-products/calls.ts'
import { routeDueOrders } from '../../../../db-products/fulfilment/parts.ts'
import { warehouseOf } from '../../../../db-products/items/stock.ts'
import { items } from '../../../../db-products/items/tables.ts'
import { sales } from '../../../../db-products/sales/tables.ts'
import {
  shelves,
  type StoreOrderRow,
  storeOrders,
  stores,
} from '../../../../db-products/stores/tables.ts'
import type { PlantedBug } from '../bugs.ts'
import { idOf, unitsOf } from '../watch.ts'
import { closingTimeMs, isOrderly } from './plan.ts'
import { ModelStore, type Surroundings } from './tills.ts'

/** Its units are in a store, or should be. */
export const isOrderOpen = (state: StoreOrderState): boolean =>
  state === 'waiting' || state === 'offered' || state === 'accepted'

/** The units of an item in these orders. */
export const unitsIn = (orders: readonly StoreOrderRow[], item: number): number =>
  unitsOf(orders.flatMap(({ lines }) => lines.filter(({ serial }) => serial === item)))

export class Stores {
  readonly all: ModelStore[] = []
  /** The states that orders have been in, and why they have moved. */
  readonly reached = new Set<string>()
  readonly #world: () => Surroundings
  /** By store: group time when its till was last heard from. */
  readonly #heardAtMs = new Map<number, number>()
  /** By number: each offer, as it was made. */
  readonly #offers = new Map<number, StoreOrderRow & { readonly endsAtMs: number }>()
  /** `STORE KIND OFFER`, for each answer that has arrived. */
  readonly #answers = new Set<string>()
  /** By order, before the current command. */
  readonly #presentOffers = new Map<number, number>()
  readonly #accepted = new Set<number>()
  /** `STORE ORDER` */
  readonly #refusals = new Set<string>()

  constructor(world: () => Surroundings) {
    this.#world = world
  }

  async start(bug: PlantedBug | undefined): Promise<void> {
    const world = this.#world()
    const { scenario, network, products, groupTimeMs } = world
    for (const [place, plan] of (scenario.stores ?? []).entries()) {
      const store = new ModelStore(place + 1, plan, world)
      this.all.push(store)
      await store.open()
    }
    const tick = async (): Promise<void> => {
      await (bug?.groupTimeMoved ?? routeDueOrders)(products.tables, groupTimeMs())
      this.check()
      for (const { id, offer, state, setback } of products.tables.all(storeOrders)) {
        const isOver =
          setback !== 'restored' && (this.#offers.get(offer)?.endsAtMs ?? 0) <= groupTimeMs()
        this.#expect(state !== 'offered' || !isOver, `T8: the offer of order ${id} has not ended`)
      }
      const complain = (error: unknown): void => world.watch.complain(String(error))
      network.time.after(scenario.groupTime.stepMs, () => void tick().catch(complain))
    }
    if (this.all.length > 0) await tick()
  }

  /** As if its till had last been heard from so long ago. */
  age(id: number, byMs: number): void {
    const { products, groupTimeMs } = this.#world()
    const store = products.tables.all(stores).find((one) => one.id === id)
    if (store) products.tables.put(stores, { ...store, heard_at_ms: groupTimeMs() - byMs })
    this.#heardAtMs.set(id, groupTimeMs() - byMs)
  }

  get areSettled(): boolean {
    const { products, network } = this.#world()
    const isDone = ({ state }: StoreOrderRow) => !isOrderOpen(state) && state !== 'refunding'
    const isClosed = network.time.nowMs() > closingTimeMs + 10_000
    const hasReported = this.all.every(({ books }) => books.pending.length === 0)
    const areDone = products.tables.all(storeOrders).every(isDone)
    return this.all.length === 0 || (isClosed && hasReported && areDone)
  }

  check(applied?: ProductsCommand): void {
    if (this.all.length === 0) return
    if (applied?.type === 'takeReports') {
      const { storeId, reports } = applied
      this.#noteRefusals(applied)
      this.#heardAtMs.set(storeId, this.#world().groupTimeMs())
      for (const { kind, order } of reports) this.#answers.add(`${storeId} ${kind} ${order?.offer}`)
    }
    if (applied?.type === 'takeReports') this.#checkAccepted(applied.storeId)
    this.#checkOffers()
    this.#checkUnits()
  }

  /** A till may hand over an accepted order at any time. So its reports must not end it unasked. */
  #checkAccepted(storeId: number): void {
    for (const { id, offer } of this.#world().products.tables.all(storeOrders)) {
      const before = this.#presentOffers.get(id) ?? 0
      const has = (kind: string): boolean => this.#answers.has(`${storeId} ${kind} ${before}`)
      const isKept =
        offer === before || !this.#accepted.has(before) || has('refuse') || has('give-up')
      this.#expect(isKept, `T10: order ${id} has left a store that did not give it up`)
    }
  }

  #checkOffers(): void {
    const { products, scenario, groupTimeMs } = this.#world()
    for (const order of products.tables.all(storeOrders)) {
      const { id, state, store_id, offer, setback } = order
      this.reached.add(`order ${state}`).add(`order ${setback ?? state}`)
      this.#presentOffers.set(id, offer)
      if (state === 'accepted') this.#accepted.add(offer)
      if (store_id === null) continue
      if (!this.#offers.has(offer)) {
        const silentMs = groupTimeMs() - (this.#heardAtMs.get(store_id) ?? 0)
        const mayBeOffline = setback === 'restored'
        this.#expect(
          silentMs <= 30_000 || mayBeOffline,
          `T7: order ${id} went to a store that is offline`,
        )
        const hasRefused = this.#refusals.has(`${store_id} ${id}`)
        this.#expect(!hasRefused, `T8: order ${id} went to a store that has refused it`)
        const withinMs = 1_000 * (scenario.stores?.[store_id - 1]?.answerWithinSeconds ?? 0)
        this.#offers.set(offer, { ...order, endsAtMs: groupTimeMs() + withinMs })
      }
      const has = (kind: string): boolean => this.#answers.has(`${store_id} ${kind} ${offer}`)
      // After a restore, its seller may say that it is delivered.
      const isBySeller = state === 'delivered' && setback === 'restored'
      this.#expect(
        state === 'offered' || has('accept') || isBySeller,
        `T8: order ${id} is ${state} unasked`,
      )
      if (state === 'offered' && has('refuse')) this.#expect(false, `T8: refused order ${id} stays`)
    }
  }

  /** A refusal counts only for the present offer. A sale before it may have ended that. */
  #noteRefusals({ storeId, reports }: Extract<ProductsCommand, { type: 'takeReports' }>): void {
    for (const { kind, order } of this.#isOrderly(storeId) ? reports : []) {
      const isInTime = order !== null && this.#presentOffers.get(order.id) === order.offer
      if (kind === 'refuse' && isInTime) this.#refusals.add(`${storeId} ${order.id}`)
    }
  }

  #isOrderly(storeId: number): boolean {
    return this.#world().scenario.stores?.[storeId - 1]?.actions.every(isOrderly) === true
  }

  #checkUnits(): void {
    const { products, scenario } = this.#world()
    const { tables } = products
    for (const { store_id, serial, own, corrected } of tables.all(shelves)) {
      const { floor, pending = [] } = this.all[store_id - 1]?.books ?? {}
      const sellable = floor?.shelves.get(idOf(serial))?.own ?? 0
      const back = pending.filter(takesBack).flatMap(({ lines }) => lines)
      const unreported = unitsOf(back.filter(({ itemId }) => itemId === idOf(serial)))
      const isHandedOut =
        sellable <= own + unreported || corrected < 0 || !this.#isOrderly(store_id)
      this.#expect(isHandedOut, `T2: a till would sell ${sellable} units, and owns ${own}`)
    }
    const isOrderlyRun = this.all.every(({ id }) => this.#isOrderly(id))
    for (const item of tables.all(items)) {
      const { serial, quantity, stores: spread } = item
      if (spread === null) continue
      const own = tables.all(shelves).filter((shelf) => shelf.serial === serial)
      this.#expect(warehouseOf(item) >= 0, `T1: units of ${serial} are for sale that lie nowhere`)
      this.#expect(quantity === 0 || spread.short === 0, `T10: ${serial} is short, and for sale`)
      // Otherwise a till may hand over what was refunded.
      const hasRefunds = scenario.carts.some(({ refunds }) => refunds.length > 0)
      if (!isOrderlyRun || hasRefunds || scenario.orders) continue
      const isExact = spread.short === 0 && own.every(({ corrected }) => corrected === 0)
      const hasLost = tables.all(storeOrders).some(({ setback }) => setback === 'gone')
      this.#expect(isExact && !hasLost, `T2: a unit of item ${serial} was promised twice`)
    }
    const open = tables.all(storeOrders).filter(({ state }) => isOrderOpen(state))
    for (const { purchase_id, serial, quantity, refunded, returned } of tables.all(sales)) {
      const toDeliver = unitsIn(
        open.filter((order) => order.purchase_id === purchase_id),
        serial,
      )
      const toShip = unitsIn(
        tables
          .all(storeOrders)
          .filter((one) => one.purchase_id === purchase_id && one.state === 'warehouse'),
        serial,
      )
      const isPaidFor = toDeliver + toShip + Math.max(refunded, returned) <= quantity
      this.#expect(isPaidFor, `T11: units of ${purchase_id} are refunded, and still on their way`)
    }
  }

  #expect(holds: boolean, problem: string): void {
    if (!holds) this.#world().watch.complain(problem)
  }
}
