/**
 * The stores of a run: real tills with their journals in memory, which report over the network
 * with faults. It remembers what the cashiers have done, for the verdict.
 */
import { AppError } from '../../../../common/errors.ts'
import { keptOf, type Report, type TillRequest } from '../../../../common/stores.ts'
import type { ProductsCommand } from '../../../../db-products/calls.ts'
import { answerTill } from '../../../../seller/server/stores/reports.ts'
import type { Products } from '../../../../roles/server/groups.ts'
import { Books, type Entry } from '../../../../seller/till/books.ts'
import { type Disk, type OrderAction, Till } from '../../../../seller/till/till.ts'
import { receiptsOf } from '../../../../seller/till/view.ts'
import type { Group } from '../group.ts'
import { call, ModelServer, type Network } from '../network.ts'
import type { Scenario } from '../scenario.ts'
import { category, idOf, type Watch } from '../watch.ts'
import { closingTimeMs, type Action, type Store } from './plan.ts'

/** What the stores see of the world of a run. */
export type Surroundings = {
  readonly scenario: Scenario
  readonly network: Network
  readonly products: Group<ProductsCommand>
  readonly watch: Watch
  readonly stores: { age(id: number, byMs: number): void }
  groupTimeMs(): number
}

const ASK_EVERY_MS = 4_000
const keyHash = 'a'.repeat(64)

export class MemoryDisk implements Disk {
  readonly entries: Entry[] = []
  readonly #books = new Books()

  constructor(entries: readonly Entry[] = []) {
    this.write(() => entries)
  }

  read(): Books {
    return this.#books
  }

  write(decide: (books: Books) => readonly Entry[]): Books {
    for (const entry of decide(this.#books)) {
      this.entries.push(entry)
      this.#books.apply(entry)
    }
    return this.#books
  }
}

export class ModelStore {
  readonly id: number
  readonly #plan: Store
  readonly #world: Surroundings
  #disk = new MemoryDisk()
  #backup: readonly Entry[] | undefined
  /** On any of its disks, by id. */
  readonly #written = new Map<string, Report>()
  /** Reports that were unanswered when their disk was lost. They may have arrived, or not. */
  readonly endangered = new Set<string>()
  hasLostItsDisk = false

  constructor(id: number, plan: Store, world: Surroundings) {
    this.id = id
    this.#plan = plan
    this.#world = world
  }

  /** All that were ever made here. */
  get reports(): readonly Report[] {
    for (const entry of this.#disk.entries) {
      if (entry.type === 'report') this.#written.set(entry.report.id, entry.report)
    }
    return [...this.#written.values()]
  }

  get books(): Books {
    return this.#disk.read()
  }

  get #till(): Till {
    const { network } = this.#world
    return new Till(this.#disk, {
      nowMs: () => network.time.nowMs(),
      newId: () => String(network.random.integer(1e8, 1e9)),
    })
  }

  async open(): Promise<void> {
    const { answerWithinSeconds, waitSeconds, shelves, actions, offline } = this.#plan
    const { products, network } = this.#world
    const settings = { name: 'a store', keyHash, answerWithinSeconds, waitSeconds }
    await products.apply({ type: 'openStore', sellerId: 1, ...settings })
    for (const [item, numbers] of shelves.entries()) await this.#handOut(item, numbers)
    this.#connect()
    const directly = products.clientOver<Products>((_deadline, effect) => effect())
    await this.#exchange((request) => this.#answer(directly, request))
    if (offline !== undefined && offline.fromMs < 0)
      this.#world.stores.age(this.id, -offline.fromMs)
    for (const action of actions) network.time.after(action.atMs, () => void this.#do(action))
    void this.#keepInTouch(directly).catch((error) => this.#world.watch.complain(String(error)))
  }

  #connect(): void {
    this.#till.connect({ storeId: this.id, servers: [], key: '', openedAt: '' })
  }

  #answer(products: Products, request: TillRequest) {
    return answerTill(products, { ...request, storeId: this.id, keyHash }, { atUnixMs: Infinity })
  }

  async #exchange(send: (request: TillRequest) => ReturnType<typeof answerTill>): Promise<void> {
    const till = this.#till
    const asked = till.ask()
    const answer = await send(asked.request)
    const sent = asked.request.reports.map(({ number }) => number)
    if (answer.taken.join() !== sent.join()) this.#world.watch.complain(`T4: ${sent} not taken`)
    till.takeAnswer(asked, answer)
  }

  async #keepInTouch(products: Products): Promise<void> {
    const { network } = this.#world
    const from = new ModelServer(`till-${this.id}`, network.time)
    const { fromMs = 0, forMs = 0 } = this.#plan.offline ?? {}
    const send = (request: TillRequest) => {
      const effect = () => this.#answer(products, request)
      return call(network, { from, to: 'products', deadline: { atUnixMs: Infinity }, effect })
    }
    for (;;) {
      await from.sleep(network.random.integer(100, ASK_EVERY_MS))
      const nowMs = from.nowMs()
      if (nowMs >= fromMs && nowMs < Math.max(0, fromMs) + forMs) continue
      if (nowMs < closingTimeMs) await this.#serveEagerly(from)
      else this.#answerAll(['accept', 'hand-over'])
      await this.#exchange(send).catch(unlessRefused)
    }
  }

  #answerAll(actions: readonly OrderAction[]): void {
    for (const order of [...this.books.floor.orders.values()]) {
      const action = order.state === 'offered' ? 'accept' : 'hand-over'
      if (!order.isAccepting && actions.includes(action)) this.#till.answer(action, order)
    }
  }

  async #serveEagerly(clock: ModelServer): Promise<void> {
    const { cashier } = this.#plan
    if (cashier === undefined) return
    if ([...this.books.floor.orders.values()].some(({ state }) => state === 'accepted')) {
      await clock.sleep(cashier.offlineForMs)
      if (cashier.handsOverMeanwhile) this.#answerAll(['hand-over'])
    }
    this.#answerAll(['accept'])
  }

  async #do({ what, item, numbers }: Action): Promise<void> {
    const [units] = numbers
    const line = { itemId: idOf(item + 1), quantity: Math.max(1, units) }
    try {
      if (what === 'sell' && numbers[1] >= 2) this.#takeBack(numbers[1] === 3, units)
      if (what === 'sell' || what === 'insist')
        this.#till.sell([line], { anyway: what === 'insist' })
      else if (what === 'count') this.#till.count([{ ...line, quantity: units }])
      else if (what === 'hand out') await this.#handOut(item, numbers)
      else if (what === 'cancel')
        await this.#world.products.apply({
          type: 'endOrder',
          sellerId: 1,
          id: units + 1,
          state: 'cancelled',
          restock: true,
        })
      else if (what === 'back up') this.#backup = [...this.#disk.entries]
      else if (what === 'restore' || what === 'lose the disk') this.#replaceDisk(what)
      else this.#answerOrder(what, units)
    } catch (error) {
      if (!(error instanceof AppError)) this.#world.watch.complain(String(error))
    }
  }

  /** Before some sales, the cashier voids an earlier one, or takes one of its units back. */
  #takeBack(isVoid: boolean, which: number): void {
    const receipts = receiptsOf(this.books, 4).filter((receipt) => keptOf(receipt) > 0)
    const receipt = receipts[which % receipts.length]
    if (receipt === undefined) return
    const units = isVoid ? undefined : receipt.lines.map((line) => ({ ...line, quantity: 1 }))
    this.#till.takeBack(receipt.number, units, `takenback${this.reports.length}`)
  }

  #answerOrder(action: OrderAction, which: number): void {
    const orders = [...this.books.floor.orders.values()]
    const order = orders[which % orders.length]
    if (order !== undefined) this.#till.answer(action, order)
  }

  async #handOut(item: number, [own, online]: Action['numbers']): Promise<void> {
    const shelf = { sellerId: 1, storeId: this.id, itemId: { category, serial: item + 1 } }
    await this.#world.products.apply({ type: 'setStock', ...shelf, own, online })
  }

  #replaceDisk(how: 'restore' | 'lose the disk'): void {
    if (how === 'restore' && this.#backup === undefined) return
    const { pending } = this.books
    for (const report of this.reports) if (pending.includes(report)) this.endangered.add(report.id)
    this.#disk = new MemoryDisk(how === 'restore' ? this.#backup : [])
    if (how === 'restore') return
    this.hasLostItsDisk = true
    this.#connect()
  }
}

function unlessRefused(error: unknown): void {
  if (!(error instanceof AppError)) throw error
}
