/**
 * What a cashier can do. Each action is decided from the books alone, and is on the disk when its
 * method returns. Nothing here waits for the network: link.ts sends the reports later.
 */
import { randomBytes } from 'node:crypto'
import { QUANTITY_MAX } from '../../common/money.ts'
import {
  storeLimits,
  type TillAnswer,
  type TillRequest,
  type TillShelf,
  type Units,
} from '../../common/stores.ts'
import { asSent, type Booked, type Draft, type LearnedOrders } from './booked.ts'
import type { Books, Connection, Entry, Identity } from './books.ts'
import { Floor, type FloorOrder } from './floor.ts'
import { lossesOf, type Notice, noticeAbout, withNotices } from './notices.ts'
import { noOrder, requireAccepted, requireKey } from './order-refusals.ts'
import { returnOf } from './returns.ts'
import { addedUp, countOf, givingUp, requireUnchanged, type SaleOptions, saleOf } from './sales.ts'
import { type Receipt, receiptOf } from './view.ts'
import { CLOCK_OFF_MS } from './warnings.ts'

export type Disk = {
  read(): Books
  /** The entries that `decide` returns are durable afterwards. Nobody else writes in between. */
  write(decide: (books: Books) => readonly Entry[]): Books
}

export type OrderAction = 'accept' | 'refuse' | 'hand-over'

/** `answers`: how many answers the till had stored when it asked. */
export type SentRequest = {
  readonly request: TillRequest
  readonly answers: number
}

/** What a request asks for, if not the usual. books.ts explains `owed`. */
export type RequestKind = 'all shelves' | 'owed reports'

const randomId = (): string => randomBytes(8).toString('hex')

export class Till {
  readonly #disk: Disk
  readonly #nowMs: () => number
  readonly #newId: () => string

  constructor(disk: Disk, { nowMs = Date.now, newId = randomId } = {}) {
    this.#disk = disk
    this.#nowMs = nowMs
    this.#newId = newId
  }

  get books(): Books {
    return this.#disk.read()
  }

  /**
   * Says which folder the books are in. In another than before, they are a copy, and the original
   * may go on selling. So the copy is a new till, which the marketplace has yet to accept.
   */
  identify(inode: string): Identity {
    const known = this.books.facts.identity
    if (known?.inode === inode) return known
    const { facts } = this.#disk.write(({ facts: { identity, outage } }) => {
      if (identity?.inode === inode) return []
      const refused = { sinceMs: outage?.sinceMs ?? this.#nowMs(), isKeyRefused: true }
      const drawn = { identity: { id: this.#newId(), inode } }
      return [{ type: 'facts', facts: identity ? { ...drawn, outage: refused } : drawn }]
    })
    return facts.identity as Identity
  }

  /** A new disk begins with report 1. So the marketplace notices if there was an earlier disk. */
  connect(connection: Connection, identity?: Identity): void {
    const facts = { connection, outage: null, isNetworkOff: false, position: 0 }
    this.#disk.write((books) => [
      { type: 'facts', facts: { ...facts, ...(identity && { identity }) } },
      ...(books.facts.lastNumber === 0 ? this.#reports(books, { kind: 'start', lines: [] }) : []),
    ])
  }

  /** OUT_OF_STOCK says what `anyway` would do. ITEM_NOT_FOUND, QUANTITY_LIMIT. */
  sell(wanted: readonly Units[], options: SaleOptions = {}): Receipt {
    return this.#print(options.id, (books) => saleOf(wanted, options, books))
  }

  /** `after`: as for a sale from a file. VERSION_MISMATCH. */
  learnOrders(learned: LearnedOrders, after: number | undefined): void {
    this.#disk.write((books) => {
      requireUnchanged(learned.file.path, after, books)
      return [{ type: 'learned', ...learned }]
    })
  }

  /**
   * Takes back units of a sale. Without `units`, it voids all that is left of it. `id`: as for a
   * sale. SALE_NOT_FOUND, NOT_REFUNDABLE.
   */
  takeBack(receipt: number, units?: readonly Units[], id?: string): Receipt {
    return this.#print(id, (books) => [
      { ...returnOf(receipt, units && addedUp(units), books), id },
    ])
  }

  /** The last draft is the receipt. */
  #print(id: string | undefined, decide: (books: Books) => readonly Draft[]): Receipt {
    let earlier: Booked | undefined
    const after = this.#disk.write((books) => {
      const isSame = (report: Booked): boolean => report.id === id
      if (id !== undefined)
        earlier = books.pending.find(isSame) ?? books.facts.receipts.find(isSame)
      return earlier === undefined ? this.#reports(books, ...decide(books)) : []
    })
    return receiptOf(earlier ?? (after.pending.at(-1) as Booked), after)
  }

  /** For each item, all units that lie in the store. ITEM_NOT_FOUND, QUANTITY_LIMIT. */
  count(counted: readonly Units[]): void {
    this.#disk.write((books) => this.#reports(books, ...countOf(counted, books)))
  }

  /** `offer`: the one that the cashier has seen. ORDER_NOT_FOUND, ILLEGAL_TRANSITION. */
  answer(action: OrderAction, { id, offer }: { id: number; offer?: number }): FloorOrder {
    let order: FloorOrder | undefined
    this.#disk.write((books) => {
      order = books.floor.orders.get(id)
      if (order === undefined || order.offer !== (offer ?? order.offer)) {
        throw noOrder(id, books)
      }
      if (action === 'hand-over') {
        requireAccepted(order)
        requireKey(books)
      }
      const handed = action === 'hand-over' ? order.lines : []
      const lines = handed.map(({ itemId, quantity }) => ({ itemId, quantity }))
      const { orderId = id } = order
      const paid = action === 'hand-over' && order.toPay && { paid: order.toPay.amount }
      const draft = { kind: action, lines, order: { id, offer: order.offer }, ...paid }
      return this.#reports(books, orderId === id ? draft : { ...draft, notes: { orderId } })
    })
    return order as FloorOrder
  }

  /** The cashier has seen these notices. */
  dismiss(ids: readonly string[]): void {
    this.#disk.write(({ facts }) => {
      const notices = facts.notices.filter(({ id }) => !ids.includes(id))
      return notices.length < facts.notices.length ? [{ type: 'facts', facts: { notices } }] : []
    })
  }

  switchNetwork({ isOn }: { readonly isOn: boolean }): void {
    this.#disk.write(({ facts }) => {
      const outage = facts.outage ?? (isOn ? null : { sinceMs: this.#nowMs(), isKeyRefused: false })
      return [{ type: 'facts', facts: { isNetworkOff: !isOn, outage } }]
    })
  }

  /** The oldest reports that are not taken yet. */
  ask(kind?: RequestKind): SentRequest {
    const { pending, facts } = this.books
    let lines = 0
    const due = kind === 'owed reports' ? facts.owed : pending
    const reports = due
      .slice(0, storeLimits.reports)
      .filter((report) => {
        lines += report.lines.length
        return lines <= storeLimits.lines
      })
      .map(asSent)
    // With reports, the marketplace needs the true position to tell whether it has lost some.
    const position = kind === 'all shelves' && reports.length === 0 ? 0 : facts.position
    return { request: { epoch: facts.epoch, position, reports }, answers: facts.answers }
  }

  takeAnswer(sent: SentRequest, answer: TillAnswer): void {
    const isNothing = answer.news === null && answer.taken.length === 0
    if (!isNothing || this.books.facts.outage !== null) this.#noteAnswer(sent, answer)
    if (recalledIn(this.books).length > 0) this.#giveBack()
    if (requestedIn(this.books).length > 0) this.#agreeToCancel()
  }

  #noteAnswer({ answers }: SentRequest, answer: TillAnswer): void {
    this.#disk.write((books) => {
      const { facts } = books
      // Another process was faster, and its update may be newer.
      if (facts.answers !== answers || facts.isNetworkOff) return []
      // One side has lost reports. Unless this till can send them all again, the marketplace does
      // not expect its next number, so a report with that number makes it ask for a count.
      const lastReport = answer.news?.lastReport ?? facts.lastReport
      const isOutOfStep = lastReport > facts.lastNumber || lastReport < facts.lastReport
      const start = isOutOfStep ? this.#reports(books, { kind: 'start', lines: [] }) : []
      const forgotten: Entry[] =
        lastReport < facts.lastReport ? [{ type: 'forgotten', after: lastReport }] : []
      const unsure: Entry[] =
        lastReport > facts.lastNumber
          ? [{ type: 'facts', facts: { unsureUpTo: facts.lastNumber } }]
          : []
      const atMs = Math.round(this.#nowMs())
      const { orders = facts.orders, epoch = facts.epoch } = answer.news ?? {}
      const isRestored = isOutOfStep || epoch !== facts.epoch
      const shelves = shelvesAfter(answer, books)
      const lost = noting(lossesOf(books.floor, { orders, shelves, isRestored }), books)
      // In this order, because a power cut may leave only the first entries.
      return [...lost, ...unsure, ...forgotten, ...start, { type: 'answer', answer, atMs }]
    })
  }

  /** Receipts need them, also while the till is offline. */
  noteDecimals(currencyDecimals: number | undefined): void {
    if (currencyDecimals === undefined) return
    if (currencyDecimals === this.books.facts.currencyDecimals) return
    this.#disk.write(() => [{ type: 'facts', facts: { currencyDecimals } }])
  }

  /** `theirsMs`: what the clock of the marketplace shows now. Only a change is written down. */
  noteClock(theirsMs: number): void {
    const nowMs = Math.round(this.#nowMs())
    const clockAheadMs = Math.abs(nowMs - theirsMs) < CLOCK_OFF_MS ? 0 : nowMs - theirsMs
    const known = this.books.facts
    // It was right to set back a clock that is right now.
    const latestMs = clockAheadMs === 0 ? Math.min(known.latestMs, nowMs) : known.latestMs
    const isSame = Math.abs(clockAheadMs - known.clockAheadMs) < CLOCK_OFF_MS / 2
    if (isSame && latestMs === known.latestMs) return
    this.#disk.write(() => [{ type: 'facts', facts: { clockAheadMs, latestMs } }])
  }

  /** `sinceMs`: when the request was sent. */
  noteFailure(sinceMs: number, { isKeyRefused }: { readonly isKeyRefused: boolean }): void {
    const isKnown = ({ facts: { outage } }: Books): boolean =>
      outage !== null && (outage.isKeyRefused || !isKeyRefused)
    if (isKnown(this.books)) return
    this.#disk.write((books) => {
      const outage = { sinceMs: books.facts.outage?.sinceMs ?? sinceMs, isKeyRefused }
      return isKnown(books) ? [] : [{ type: 'facts', facts: { outage } }]
    })
  }

  /** From now on the till does not sell these units. Only then may the marketplace. */
  #giveBack(): void {
    this.#disk.write((books) => {
      const drafts = recalledIn(books).map(({ itemId, recall }): Draft => {
        return { kind: 'give-back', lines: [{ itemId, quantity: Math.min(recall, QUANTITY_MAX) }] }
      })
      return this.#reports(books, ...drafts)
    })
  }

  /** An order that was handed over meanwhile is not on the floor any more, so the hand-over wins. */
  #agreeToCancel(): void {
    this.#disk.write((books) => {
      const orders = requestedIn(books)
      const notices = orders.map((order) => noticeAbout(order, order.cancelledBy ?? 'buyer'))
      return [...noting(notices, books), ...this.#reports(books, ...orders.map(givingUp))]
    })
  }

  #reports({ facts }: Books, ...drafts: readonly Draft[]): Entry[] {
    const atMs = Math.max(0, Math.round(this.#nowMs()))
    return drafts.map(({ id = this.#newId(), ...draft }, index) => {
      return {
        type: 'report',
        report: { number: facts.lastNumber + 1 + index, id, atMs, ...draft },
      }
    })
  }
}

const recalledIn = ({ floor }: Books): TillShelf[] =>
  [...floor.shelves.values()].filter(({ recall }) => recall > 0)

const requestedIn = ({ floor }: Books): FloorOrder[] =>
  [...floor.orders.values()].filter(({ cancelRequest }) => cancelRequest !== undefined)

/** The shelves of an answer, as the floor will have them. */
function shelvesAfter({ taken, news }: TillAnswer, { pending }: Books): Floor['shelves'] {
  if (news === null) return new Map()
  const numbers = new Set(taken)
  const shelves = new Map(news.shelves.map((shelf) => [shelf.itemId, shelf]))
  const untaken = pending.filter(({ number }) => !numbers.has(number))
  return new Floor(shelves, news.orders, untaken).shelves
}

function noting(added: readonly Notice[], { facts }: Books): Entry[] {
  if (added.length === 0) return []
  return [{ type: 'facts', facts: { notices: withNotices(facts.notices, added) } }]
}
