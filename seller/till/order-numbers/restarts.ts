/**
 * Recognises order numbers that begin anew, for example each day. Then a number that the till has
 * sold may belong to a new order.
 */
import type { OrderNote, SoldOrder } from '../booked.ts'
import type { Books } from '../books.ts'
import { isOfOtherDay, isOfSameDay, localDay } from './days.ts'
import { countOf, hasGoodsOf, type Judged } from './evidence.ts'
import { keyOf, type SoldOrders } from './memory.ts'

/** So many orders do not agree, or differ, by chance. */
const CONVINCING_ORDERS = 3

const isNumberOne = ({ note }: Judged): boolean => /^\D*0*[01]$/.test(note.number)

const isBelow = (a: string, b: string): boolean =>
  a.length === b.length ? a < b : a.length < b.length

/** Of an order that was learned from an older till's file, only the file is known. */
const dayOf = ({ atMs, receipt }: SoldOrder): string =>
  atMs === undefined ? `file ${receipt}` : localDay(atMs)

export class Restarts {
  readonly #memory: SoldOrders
  readonly #today: string
  /** The first receipt since the numbers have last begun anew, or 0. */
  readonly #since: number
  /** A counter that does not begin at 1 comes back to the lowest number that was ever sold. */
  readonly #lowest: string | undefined

  constructor({ facts, soldOrders }: Books, nowMs: number) {
    this.#memory = soldOrders
    this.#today = localDay(nowMs)
    this.#since = Math.max(0, ...facts.files.map(({ since = 0 }) => since))
    const [first, ...others] = soldOrders.all.map(keyOf).filter((key) => key !== '')
    this.#lowest = first && others.reduce((low, key) => (isBelow(key, low) ? key : low), first)
  }

  /** Whether the till has sold the first number of this file's count more than once. */
  hasSeenOne(orders: readonly Judged[]): boolean {
    return orders.some((order) => this.#isStart(order) && this.#salesOf(order).length > 1)
  }

  /** Whether a new date makes a new order. Otherwise it may be the date of the download. */
  believesDates(orders: readonly Judged[]): boolean {
    return orders.some(isNumberOne) || this.hasSeenOne(orders)
  }

  /**
   * The orders that only their date tells from a sale from the receipt `since` on. If half of them
   * also have the goods of that sale, the date may be that of the download. Otherwise it is empty.
   */
  redatedAmong(orders: readonly Judged[], since: number): Map<Judged, SoldOrder> {
    const pairs = orders.flatMap((order) => {
      const sale = order.evidence.kind === 'new' ? this.#salesOf(order).at(-1) : undefined
      return sale && sale.receipt >= since && isOfOtherDay(order.note, sale) ? { order, sale } : []
    })
    const alike = pairs.filter(({ order, sale }) => hasGoodsOf(order.note, sale))
    return new Map(2 * alike.length < pairs.length ? [] : pairs.map((one) => [one.order, one.sale]))
  }

  /**
   * Whether all orders of the file are new: it counts from the start, and clearly more of its known
   * numbers have other goods than the same. `isKnownPath`: the till has sold from this path.
   */
  isShownBy(orders: readonly Judged[], isKnownPath: boolean): boolean {
    const known = orders.flatMap((order) => {
      const latest = order.evidence.sale && this.#salesOf(order).at(-1)
      return latest ? { ...order, latest } : []
    })
    const start = known.find((order) => this.#isStart(order))
    const isBarred = ({ note, evidence, latest }: (typeof known)[number]): boolean =>
      evidence.kind === 'spoilt' || isOfSameDay(note, latest)
    if (start === undefined || known.some(isBarred)) return false
    // A short download has begun the new count already, and this one goes on with it.
    const isOlder = ({ evidence, latest }: (typeof known)[number]): boolean =>
      evidence.kind === 'same' || latest.receipt < start.latest.receipt
    if (start.evidence.kind === 'same' && known.every(isOlder)) return false
    const soldToday = known.filter(({ latest }) => dayOf(latest) === this.#today).length
    // On the day of its sale, a file at the same path has more likely been corrected.
    const isNextFile = !isKnownPath && isNumberOne(start) && soldToday === known.length
    if (soldToday > 0 && !isNextFile) return false
    const agreeing = Math.max(countOf(known, 'same'), this.#mostSoldOnOneDay(known))
    const lead = known.length - 2 * agreeing
    const otherSigns = Number(soldToday === 0) + Number(this.hasSeenOne(known))
    return lead + otherSigns >= CONVINCING_ORDERS
  }

  /** Returns a function that says whether an order may be new, although it has the goods of its sale. */
  doubtAboutSame(orders: readonly Judged[]): (order: Judged) => boolean {
    const mayRestart = this.#mayBeginAnew(orders)
    // Then the file belongs to the latest count, and sales before it belong to an earlier one.
    const isOfLatestCount = orders.some(
      (order) =>
        (order.evidence.sale?.receipt ?? -1) >= this.#since && this.#salesOf(order).length > 1,
    )
    return ({ note, evidence: { sale } }) => {
      if (sale === undefined || isOfSameDay(note, sale)) return false
      if (isOfLatestCount && sale.receipt < this.#since) return true
      return mayRestart && dayOf(sale) !== this.#today
    }
  }

  #mayBeginAnew(orders: readonly Judged[]): boolean {
    const known = orders.filter(({ note, evidence }) => evidence.sale && note.number !== '')
    if (known.some((order) => this.#salesOf(order).length > 1)) return true
    // The numbers have gone on from one day to the next.
    const days = new Set(known.map(({ evidence: { sale } }) => sale && dayOf(sale)))
    if (days.size > 1) return false
    if (known.some(isNumberOne)) return true
    const same = known.filter(({ evidence }) => evidence.kind === 'same')
    return same.length < CONVINCING_ORDERS && same.some((order) => this.#isStart(order))
  }

  /** An old download agrees with the sales of its own day, although later days have other goods. */
  #mostSoldOnOneDay(orders: readonly Judged[]): number {
    const days = orders.flatMap((order) => {
      const alike = this.#salesOf(order).filter((sale) => hasGoodsOf(order.note, sale))
      return [...new Set(alike.map(dayOf))]
    })
    return Math.max(0, ...[...Map.groupBy(days, (day) => day).values()].map(({ length }) => length))
  }

  #isStart(order: Judged): boolean {
    return isNumberOne(order) || keyOf(order.note) === this.#lowest
  }

  #salesOf({ note }: { readonly note: OrderNote }): readonly SoldOrder[] {
    return note.number === '' ? [] : this.#memory.withNumberOf(note)
  }
}
