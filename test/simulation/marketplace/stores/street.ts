/** A products group with stores and real tills, which can be backed up and restored. */
import { expect } from 'vitest'
import { assert } from '../../../../common/assert.ts'
import { itemId } from '../../../../common/ids.ts'
import { unitsIn } from '../../../../common/money.ts'
import type {
  OrderEnding,
  StoreOrderBody,
  TillAnswer,
  TillRequest,
} from '../../../../common/stores.ts'
import { productsApplication } from '../../../../db-products/application.ts'
import type { ProductsCommand } from '../../../../db-products/calls.ts'
import { routeDueOrders } from '../../../../db-products/fulfilment/parts.ts'
import { warehouseOf } from '../../../../db-products/items/stock.ts'
import { items } from '../../../../db-products/items/tables.ts'
import { sellerOrders } from '../../../../db-products/orders/tables.ts'
import { sales } from '../../../../db-products/sales/tables.ts'
import { productsService } from '../../../../db-products/service.ts'
import { showOrder } from '../../../../db-products/stores/messages.ts'
import { shelves, storeOrders } from '../../../../db-products/stores/tables.ts'
import { extent, theOne } from '../../../../replication/feed/feed.ts'
import { oldCommand } from '../../../integration/upgrade/old-commands.ts'
import { stateVersion } from '../../../../replication/state-machine/versions.ts'
import type { Products } from '../../../../roles/server/groups.ts'
import { answerTill } from '../../../../seller/server/stores/reports.ts'
import { Till } from '../../../../seller/till/till.ts'
import { productsAnswers } from '../answers.ts'
import { applyToProducts, Group, saleTerms, upgrade } from '../group.ts'
import { MemoryDisk } from './tills.ts'

const keyHash = 'a'.repeat(64)
const sellerId = 1
/** Of each item. */
const UNITS = 10

type Item = { readonly category: number; readonly serial: number }
/** What has happened to a group. Done again, it gives the same rows. */
type Backup = readonly (() => Promise<unknown>)[]

export const idOf = ({ category, serial }: Item): string => itemId(category, serial)

export class Refusal extends Error {}

export class Street {
  /** That of the group. Below that of the code, an upgrade is under way. */
  version = stateVersion
  readonly #isPublic: boolean
  #nowMs = 1_700_000_000_000
  #group: Group<ProductsCommand>
  #history: (() => Promise<unknown>)[] = []

  constructor({ isPublic = false } = {}) {
    this.#isPublic = isPublic
    this.#group = this.#newGroup()
  }

  get tables(): Group<ProductsCommand>['tables'] {
    return this.#group.tables
  }

  async putUp(name: string): Promise<Item> {
    const thing = { sellerId, name, category: 7, condition: 'new', price: 200 } as const
    return (await this.must({
      type: 'createItem',
      ...thing,
      keywords: [],
      quantity: UNITS,
    })) as Item
  }

  /** Returns its till, which is online. */
  async openStore(item: Item, units: { own?: number; online?: number }): Promise<Till> {
    const limits = { answerWithinSeconds: 60, waitSeconds: 600 }
    const store = { type: 'openStore', sellerId, name: 'store', keyHash, ...limits } as const
    const { id: storeId } = (await this.must(store)) as { id: number }
    const till = new Till(new MemoryDisk())
    till.connect({ storeId, servers: [], key: '', openedAt: '' })
    await this.handOut(till, item, units)
    return till
  }

  async handOut(till: Till, { category, serial }: Item, units: { own?: number; online?: number }) {
    const shelf = { sellerId, storeId: storeOf(till), itemId: { category, serial } }
    await this.must({ type: 'setStock', ...shelf, ...units })
    await this.hear(till)
  }

  async reserve(purchaseId: string, { category, serial }: Item, quantity: number): Promise<void> {
    const lines = [{ item: { category, serial }, quantity, ceiling: 200 }]
    await this.must({ type: 'reserve', purchaseId, buyerId: 1, currency: 'USD', lines })
  }

  async buy(item: Item, quantity: number): Promise<void> {
    const purchaseId = `p${this.#history.length}`
    await this.reserve(purchaseId, item, quantity)
    await this.must({ type: 'confirm', purchaseId })
  }

  /** Until then, the group has the rules of its first version. */
  upgrade(): Promise<void> {
    return this.#record(async () => upgrade(this.tables))
  }

  /** Like buy(), but it makes an order, which is collected at this till's store. Returns its id. */
  async order(
    till: Till,
    { category, serial }: Item,
    quantity: number,
    more: object = {},
    sale: object = {},
  ): Promise<number> {
    const purchaseId = `p${this.#history.length}`
    const lines = [{ item: { category, serial }, quantity, ceiling: 200 }]
    const delivery = { addressId: '', country: '', pickup: [storeOf(till)], postage: [], ...more }
    await this.must({ type: 'reserve', purchaseId, buyerId: 1, currency: 'USD', lines, delivery })
    await this.must({ type: 'confirm', purchaseId, makesOrders: true, ...sale })
    return this.tables.all(sellerOrders).find((one) => one.purchase_id === purchaseId)?.id ?? 0
  }

  offerPickup(till: Till, place: object = {}): Promise<unknown> {
    const pickup = [{ storeId: storeOf(till), where: '', ...place }]
    return this.must({ type: 'setShipping', sellerId, zones: [], pickup })
  }

  endOrder(id: number, state: OrderEnding): Promise<unknown> {
    return this.must({ type: 'endOrder', sellerId, id, state, restock: true })
  }

  /** The till calls until it has nothing more to report. */
  async hear(till: Till): Promise<void> {
    do {
      const asked = till.ask()
      till.takeAnswer(
        asked,
        await this.answer(storeOf(till), asked.request, till.books.facts.identity?.id),
      )
    } while (till.books.pending.length > 0)
  }

  answer(storeId: number, request: TillRequest, tillId = ''): Promise<TillAnswer> {
    const products = this.#group.clientOver<Products>((_deadline, effect) => effect())
    return answerTill(products, { ...request, storeId, keyHash, tillId }, { atUnixMs: Infinity })
  }

  /** The cashier accepts the first order, and hands it over. */
  async deliver(till: Till): Promise<void> {
    await this.hear(till)
    for (const action of ['accept', 'hand-over'] as const) {
      const [order] = till.books.floor.orders.values()
      assert(order !== undefined, 'the till has an order')
      till.answer(action, order)
      await this.hear(till)
    }
  }

  async pass(seconds: number): Promise<void> {
    this.#nowMs += 1_000 * seconds
    const atMs = this.#nowMs
    await this.#record(() => routeDueOrders(this.tables, atMs))
  }

  backUp(): Backup {
    return [...this.#history]
  }

  /** Then a week has passed. */
  async restore(backup: Backup, gap = 1_000): Promise<void> {
    this.#group = this.#newGroup()
    this.#history = []
    for (const step of backup) await this.#record(step)
    const restored = { gap, atMs: this.#nowMs }
    await this.#record(async () => productsApplication('USD').restored?.(this.tables, restored))
    await this.pass(7 * 86_400)
  }

  get orders(): StoreOrderBody[] {
    return this.tables
      .all(storeOrders)
      .sort((a, b) => a.id - b.id)
      .map(showOrder)
  }

  /** Such as `2 delivered by 1`. Also checks that no unit has got lost. */
  summary(): string[] {
    this.#checkUnits()
    return this.orders.map(({ lines, state, storeId }) =>
      [unitsIn(lines), state, ...(storeId === null ? [] : ['by', storeId])].join(' '),
    )
  }

  async must(command: ProductsCommand): Promise<unknown> {
    const outcome = await this.#group.apply(command)
    if (!outcome.ok) throw new Refusal(outcome.message ?? outcome.code)
    return outcome.value
  }

  #checkUnits(): void {
    const sum = (numbers: number[]): number => numbers.reduce((a, b) => a + b, 0)
    for (const item of this.tables.all(items)) {
      const { serial, quantity, held, stores: spread } = item
      const own = this.tables.all(shelves).filter((one) => one.serial === serial)
      const sold = this.tables.all(sales).filter((one) => one.serial === serial)
      const inStores = sum(own.map((one) => one.own + one.sold - one.corrected))
      const online = sum(sold.map((one) => one.quantity - one.returned))
      expect(quantity + held - (spread?.short ?? 0) + inStores + online).toBe(UNITS)
      expect(warehouseOf(item)).toBeGreaterThanOrEqual(0)
      const at = (storeId: number | null): number => {
        const open = this.orders.filter(({ state }) => /waiting|offered|accepted/.test(state))
        const lines = open.flatMap((one) => (one.storeId === storeId ? one.lines : []))
        return unitsIn(lines.filter((line) => line.itemId === idOf(item)))
      }
      expect(spread?.waiting ?? 0).toBe(at(null))
      for (const shelf of own) expect(shelf.promised).toBe(at(shelf.store_id))
    }
  }

  async #record(step: () => Promise<unknown>): Promise<void> {
    this.#history.push(step)
    await step()
  }

  #newGroup(): Group<ProductsCommand> {
    const group = new Group<ProductsCommand>({
      apply: (newest, tables, atMs) => {
        const body = oldCommand(newest, this.version)
        this.#history.push(() => applyToProducts(body, this.tables, atMs))
        return applyToProducts(body, tables, atMs)
      },
      answers: productsAnswers,
      groupTimeMs: () => this.#nowMs,
      service: (parts) =>
        productsService(parts, { currency: 'USD', terms: saleTerms, isPublic: this.#isPublic }),
      complain: (problem) => expect.fail(problem),
    })
    group.tables.put(extent, { ...theOne, epoch: this.#nowMs, first: 1, last: 0, characters: 0 })
    return group
  }
}

const storeOf = (till: Till): number => till.books.facts.connection?.storeId ?? 0
