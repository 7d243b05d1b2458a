/**
 * All that a till knows. It follows from the entries of its journal, and from nothing else.
 *
 * The stock that it shows is the last news of the marketplace, with the reports on top that are
 * not taken yet. When they are, the answer brings news that includes them.
 */
import type { Report, TillAnswer, TillNews, TillOrder, TillShelf } from '../common/stores.ts'
import { Floor } from './floor.ts'

export type Connection = {
  readonly storeId: number
  readonly servers: readonly string[]
  /** The certificates to trust (PEM), if the servers have their own authority. */
  readonly ca?: string | undefined
  readonly key: string
  /** See TillNews. */
  readonly openedAt: string
}

/** `isKeyRefused`: the marketplace answers, but wants another key. */
export type Outage = { readonly sinceMs: number; readonly isKeyRefused: boolean }

type Facts = Pick<TillNews, 'name' | 'epoch' | 'position' | 'lastReport' | 'countRound'> & {
  readonly connection: Connection | null
  /** Null while the marketplace answers. */
  readonly outage: Outage | null
  /** Somebody has told the till to work without the network. */
  readonly isNetworkOff: boolean
  /** Of the prices. Servers up to 0.2.0 do not tell them. */
  readonly currencyDecimals?: number
  readonly lastNumber: number
  /** How many answers it has stored. */
  readonly answers: number
  readonly orders: readonly TillOrder[]
  /** The latest sales that are taken, oldest first. */
  readonly receipts: readonly Report[]
}

export type Entry =
  | { readonly type: 'report'; readonly report: Report }
  | { readonly type: 'answer'; readonly answer: TillAnswer }
  | { readonly type: 'facts'; readonly facts: Partial<Facts> }
  | { readonly type: 'summary'; readonly facts: Facts; readonly shelves: readonly TillShelf[] }
  | { readonly type: 'damaged' }

const RECEIPTS_KEPT = 100

export class Books {
  facts: Facts = {
    connection: null,
    outage: null,
    isNetworkOff: false,
    name: '',
    epoch: 0,
    position: 0,
    lastReport: 0,
    countRound: 0,
    lastNumber: 0,
    answers: 0,
    orders: [],
    receipts: [],
  }
  /** The reports that are not taken yet, oldest first. */
  pending: Report[] = []
  /** As the marketplace has last told them. */
  #shelves = new Map<string, TillShelf>()
  #floor: Floor | undefined

  /** The shelves and orders as they are now. */
  get floor(): Floor {
    this.#floor ??= new Floor(this.#shelves, this.facts.orders, this.pending)
    return this.#floor
  }

  apply(entry: Entry): void {
    switch (entry.type) {
      case 'report':
        this.pending.push(entry.report)
        this.#floor?.apply(entry.report)
        this.#note({ lastNumber: Math.max(this.facts.lastNumber, entry.report.number) })
        break
      case 'answer':
        this.#applyAnswer(entry.answer)
        break
      case 'facts':
        this.#note(entry.facts)
        break
      case 'summary':
        this.#shelves = new Map(entry.shelves.map((shelf) => [shelf.itemId, shelf]))
        this.#note(entry.facts)
        break
      // It may have been news, so all is asked for again. Or a report, so its number is left out,
      // and the marketplace asks for a count.
      case 'damaged':
        this.#note({ position: 0, lastNumber: this.facts.lastNumber + 1 })
        break
    }
  }

  /** One entry that stands for all so far. Only while no report is pending. */
  summary(): Entry {
    return { type: 'summary', facts: this.facts, shelves: [...this.#shelves.values()] }
  }

  #note(facts: Partial<Facts>): void {
    this.facts = { ...this.facts, ...facts }
  }

  #applyAnswer({ taken, news }: TillAnswer): void {
    const numbers = new Set(taken)
    const sold = this.pending.filter(({ number, kind }) => numbers.has(number) && kind === 'sale')
    this.pending = this.pending.filter(({ number }) => !numbers.has(number))
    this.#floor = undefined
    const { receipts, answers, lastNumber } = this.facts
    const latest = [...receipts, ...sold].slice(-RECEIPTS_KEPT)
    this.#note({ receipts: latest, answers: answers + 1, outage: null })
    if (news === null) return

    const { name, epoch, position, lastReport, countRound, orders, isWhole } = news
    if (isWhole) this.#shelves.clear()
    for (const shelf of news.shelves) this.#shelves.set(shelf.itemId, shelf)
    this.#note({ name, epoch, position, lastReport, countRound, orders })
    this.#note({ lastNumber: Math.max(lastNumber, lastReport) })
  }
}
