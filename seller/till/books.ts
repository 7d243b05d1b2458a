/**
 * All that a till knows. It follows from the entries of its journal, and from nothing else.
 *
 * The stock that it shows is the last update of the marketplace, with the reports on top that are
 * not taken yet. When they are, the answer brings an update that includes them.
 */
import {
  type TillAnswer,
  type TillUpdate,
  type TillOrder,
  type TillShelf,
  takesBack,
} from '../../common/stores.ts'
import { Answered, type AnsweredSummary } from './answered.ts'
import {
  type Booked,
  type FileRun,
  isOnReceipt,
  type LearnedOrders,
  type SoldOrdersSummary,
} from './booked.ts'
import { Floor } from './floor.ts'
import type { Notice } from './notices.ts'
import { SoldOrders } from './order-numbers/memory.ts'

export type Connection = {
  readonly storeId: number
  readonly servers: readonly string[]
  /** The certificates to trust (PEM), if the servers have their own authority. */
  readonly ca?: string | undefined
  readonly key: string
  /** See TillUpdate. */
  readonly openedAt: string
}

/** `inode`: that of the folder in which it has drawn its id. A copy of the folder has another. */
export type Identity = { readonly id: string; readonly inode: string }

/** `isKeyRefused`: its key may be another till's. Only an answer of the marketplace ends that. */
export type Outage = { readonly sinceMs: number; readonly isKeyRefused: boolean }

type Facts = Pick<TillUpdate, 'name' | 'epoch' | 'position' | 'lastReport' | 'countRound'> & {
  readonly connection: Connection | null
  /** Missing in journals up to version 5. */
  readonly identity?: Identity
  /** Null while the marketplace answers. */
  readonly outage: Outage | null
  /** Somebody has told the till to work without the network. */
  readonly isNetworkOff: boolean
  /** Of the prices. Missing until a server has told them. */
  readonly currencyDecimals?: number
  readonly lastNumber: number
  /** How many answers it has stored. */
  readonly answers: number
  readonly orders: readonly TillOrder[]
  /** Oldest first. */
  readonly notices: readonly Notice[]
  /** The latest sales, voids and returns that are taken, oldest first. */
  readonly receipts: readonly Booked[]
  /**
   * Voids and returns that a till up to 0.5.0 has sent as counts, to a marketplace that knew no
   * returns. The real reports are still to be sent, and then only correct the receipts.
   */
  readonly owed: readonly Booked[]
  /** The journal has lost reports after this one, which may have taken receipts back. */
  readonly unsureUpTo: number
  /** The latest files of orders, oldest first. */
  readonly files: readonly FileRun[]
  /** How far the till's clock was ahead of the marketplace's. 0: close enough. */
  readonly clockAheadMs: number
  /** The latest time that its clock has shown, since the marketplace last agreed with it. */
  readonly latestMs: number
  /** By item id: the names of what the store had before the latest restore, and not after it. */
  readonly lostNames: Readonly<Record<string, string>>
  /** By item id: the receipt whose void has made the marketplace ask for a count. */
  readonly voidsInDoubt: Readonly<Record<string, number>>
}

/**
 * Journals of version 2 have no `atMs`, no `answered` and no `forgotten`. Those of version 3 have
 * no codes, voids, returns, notes and notices. Those of version 4 have no order numbers, and those
 * of version 5 no identity and nothing that is paid at pickup. Those of version 6 mark no test
 * order, and those of version 7 no units that are written off.
 */
export type Entry =
  | { readonly type: 'report'; readonly report: Booked }
  | {
      readonly type: 'answer'
      readonly answer: TillAnswer
      readonly atMs?: number
      /** Only read: the voids and returns among the taken reports were sent as counts. */
      readonly isBeforeUpgrade?: true
    }
  // The marketplace has no reports after this number any more, so they are pending again.
  | { readonly type: 'forgotten'; readonly after: number }
  | ({ readonly type: 'learned' } & LearnedOrders)
  | { readonly type: 'facts'; readonly facts: Partial<Facts> }
  | {
      readonly type: 'summary'
      readonly facts: Facts
      readonly shelves: readonly TillShelf[]
      readonly answered?: AnsweredSummary
      readonly soldOrders?: SoldOrdersSummary
    }
  | { readonly type: 'damaged' }

const RECEIPTS_KEPT = 100
const FILES_KEPT = 1_000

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
    notices: [],
    receipts: [],
    owed: [],
    unsureUpTo: 0,
    files: [],
    clockAheadMs: 0,
    latestMs: 0,
    lostNames: {},
    voidsInDoubt: {},
  }
  /** The reports that are not taken yet, oldest first. */
  pending: Booked[] = []
  soldOrders = new SoldOrders()
  /** As the marketplace has last told them. */
  #shelves = new Map<string, TillShelf>()
  #answered = new Answered()
  #floor: Floor | undefined

  /** The shelves and orders as they are now. */
  get floor(): Floor {
    this.#floor ??= new Floor(this.#shelves, this.facts.orders, this.pending)
    return this.#floor
  }

  /** Those with this number or a later one, as far as the till still has them. */
  reportsFrom(number: number): Booked[] {
    const all = [...this.facts.receipts, ...this.#answered.from(number), ...this.pending]
    const byId = new Map(all.map((report) => [`${report.number} ${report.id}`, report]))
    return [...byId.values()].filter((report) => report.number >= number)
  }

  apply(entry: Entry): void {
    switch (entry.type) {
      case 'report':
        this.#applyReport(entry.report)
        break
      case 'answer':
        this.#applyAnswer(entry)
        break
      case 'forgotten':
        this.pending = [...this.#answered.takeAfter(entry.after), ...this.pending]
        this.#floor = undefined
        this.#note({ receipts: this.facts.receipts.filter(({ number }) => number <= entry.after) })
        this.#note({ owed: this.facts.owed.filter(({ number }) => number <= entry.after) })
        break
      case 'learned':
        for (const order of entry.orders) this.soldOrders.add(order)
        this.#noteFile(entry.file)
        break
      case 'facts':
        this.#note(entry.facts)
        break
      case 'summary':
        this.#shelves = new Map(entry.shelves.map((shelf) => [shelf.itemId, shelf]))
        this.#answered = new Answered(entry.answered)
        this.soldOrders = new SoldOrders(entry.soldOrders)
        if (entry.answered === undefined) this.#answered.add(entry.facts.receipts)
        this.#note(entry.facts)
        break
      // It may have been an update, so all is asked for again. Or a report, so its number is left
      // out, and the marketplace asks for a count.
      case 'damaged':
        this.#note({ position: 0, lastNumber: this.facts.lastNumber + 1 })
        break
    }
  }

  /** All reports that the till still has, oldest first. */
  keptReports(): Booked[] {
    return [...this.#answered.from(0), ...this.pending]
  }

  /** One entry that stands for all so far. Only while no report is pending. */
  summary(): Entry {
    const [shelves, answered] = [[...this.#shelves.values()], this.#answered.summary()]
    const soldOrders = this.soldOrders.summary()
    return { type: 'summary', facts: this.facts, shelves, answered, soldOrders }
  }

  #note(facts: Partial<Facts>): void {
    this.facts = { ...this.facts, ...facts }
  }

  #applyReport(report: Booked): void {
    this.pending.push(report)
    this.#floor?.apply(report)
    const { lastNumber, latestMs } = this.facts
    this.#note({
      lastNumber: Math.max(lastNumber, report.number),
      latestMs: Math.max(latestMs, report.atMs),
    })
    const { number: receipt, atMs, notes } = report
    if (notes?.file) this.#noteFile({ ...notes.file, receipt })
    if (notes?.fileOrder) this.soldOrders.add({ ...notes.fileOrder, receipt, atMs })
  }

  #noteFile(file: FileRun): void {
    const others = this.facts.files.filter(({ path }) => path !== file.path)
    this.#note({ files: [...others, file].slice(-FILES_KEPT) })
  }

  #applyAnswer({ answer, atMs, isBeforeUpgrade }: Extract<Entry, { type: 'answer' }>): void {
    const { taken, news: update } = answer
    const numbers = new Set(taken)
    const answered = this.pending.filter(({ number }) => numbers.has(number))
    this.#answered.add(answered, atMs)
    const sold = answered.filter(isOnReceipt)
    this.pending = this.pending.filter(({ number }) => !numbers.has(number))
    this.#floor = undefined
    const { receipts, answers, lastNumber } = this.facts
    const latest = [...receipts, ...sold].slice(-RECEIPTS_KEPT)
    this.#note({ receipts: latest, answers: answers + 1, outage: null })
    const owed = this.facts.owed.filter(({ number }) => !numbers.has(number))
    this.#note({
      owed: isBeforeUpgrade ? [...owed, ...answered.filter(takesBack)] : owed,
      latestMs: Math.max(this.facts.latestMs, atMs ?? 0),
    })
    if (update === null) return

    const { name, epoch, position, lastReport, countRound, orders, isWhole } = update
    if (epoch !== this.facts.epoch) this.#noteLost(update.shelves)
    this.#noteDoubts(answered, update)
    // Some answers in old journals have no codes. The known ones stay.
    const reported = update.shelves.map((shelf) => ({
      ...this.#shelves.get(shelf.itemId),
      ...shelf,
    }))
    if (isWhole) this.#shelves.clear()
    for (const shelf of reported) this.#shelves.set(shelf.itemId, shelf)
    this.#note({ name, epoch, position, lastReport, countRound, orders })
    this.#note({ lastNumber: Math.max(lastNumber, lastReport) })
  }

  /** A new round of counting has other causes, and is for all shelves. */
  #noteDoubts(answered: readonly Booked[], { shelves, countRound }: TillUpdate): void {
    const voids = answered.filter(({ kind }) => kind === 'void')
    const voidsInDoubt = countRound === this.facts.countRound ? { ...this.facts.voidsInDoubt } : {}
    for (const { itemId, countRound: counted } of shelves) {
      const cause = voids.find(({ lines }) => lines.some((line) => line.itemId === itemId))
      const wasCounted = this.#shelves.get(itemId)?.countRound === countRound
      if (counted >= countRound) delete voidsInDoubt[itemId]
      else if (wasCounted && cause?.receipt) voidsInDoubt[itemId] = cause.receipt.number
    }
    this.#note({ voidsInDoubt })
  }

  /** Only the till still knows what it has sold under these ids. */
  #noteLost(left: readonly TillShelf[]): void {
    const ids = new Set(left.map(({ itemId }) => itemId))
    const lost = [...this.#shelves.values()].filter((one) => !ids.has(one.itemId) && !one.isRemoved)
    const lostNames = Object.fromEntries(lost.map(({ itemId, name }) => [itemId, name]))
    if (lost.length > 0) this.#note({ lostNames })
  }
}
