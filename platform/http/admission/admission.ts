/**
 * Decides when a server begins a request. It works on as many at once as it can finish soon, and the
 * others wait, which costs nothing. When they wait too long, it *sheds* load: it refuses at once what
 * it cannot begin soon (docs/internals/decisions/0059).
 */
import { assert } from '../../../common/assert.ts'
import { AddressSlots } from '../rate-limit.ts'
import { watchEventLoop } from './event-loop.ts'

export type Entrant = {
  readonly address: string
  /** At most one of the two is called, once. That may be before `enter` returns. */
  begin(): void
  refuse(): void
}

/**
 * However slow the server is. It leaves room beside the purchases that have a turn (32). A server that
 * sheds and is short of processor time has half as many: more would only make each other late.
 */
const PLACES_MIN = 48
/** There is a place for each request that has ended in this time. So that is their mean duration. */
const TARGET_MS = 250
/** A request that ends sooner has waited for no other process, and says nothing about them. */
const TRIVIAL_MS = 5
/** By then a request waits for something that has failed or has its own queue, and loses its place. */
const HOLD_MAX_MS = 2_000
/** How long a request may wait: usually, and in a long line or while the server sheds. */
const PATIENCE_MS = { usual: 4_000, short: 1_000 }
/** Waiting requests for each place. More cannot begin within the short patience. */
const LONG_LINE = PATIENCE_MS.short / TARGET_MS
/** Refused clients are told to wait for 1 to so many seconds in turn. Otherwise they return together. */
const RETRY_AFTER_MAX_SECONDS = 3
/** Shedding ends so long after the last refusal. By then the refused clients are back. */
const SHED_FOR_MS = (RETRY_AFTER_MAX_SECONDS + 1) * 1_000
const CHECK_EVERY_MS = 100

export class Admission {
  readonly #max: number
  readonly #placesMin: number | undefined
  readonly #slots: AddressSlots
  /** All that wait or have begun. */
  readonly #entered = new Set<Entrant>()
  /** With the time of their beginning, the oldest first. */
  readonly #placed = new Map<Entrant, number>()
  /** By address, with the time of their arrival. The first address is next. None is empty. */
  readonly #waiting = new Map<string, Map<Entrant, number>>()
  /** A count of requests that fades with the time constant TARGET_MS. */
  #ended = { count: 0, atMs: 0 }
  readonly #looksBusy: () => boolean
  #isBusy = false
  #retryAfterSeconds = 0
  #waitingCount = 0
  #shedUntilMs = -Infinity
  #timer: NodeJS.Timeout | undefined

  /**
   * `max`: requests that wait or have begun. One address may have half of them. `placesMin`: so many
   * requests never wait. Undefined: the usual number.
   */
  constructor(max: number, placesMin?: number, looksBusy: () => boolean = watchEventLoop()) {
    this.#looksBusy = looksBusy
    this.#max = max
    this.#placesMin = placesMin
    this.#slots = new AddressSlots(Math.ceil(max / 2))
  }

  get size(): number {
    return this.#entered.size
  }

  get isShedding(): boolean {
    return performance.now() < this.#shedUntilMs
  }

  /** True: the caller must refuse this request, and need not prepare it for `enter`. */
  shed(address: string): boolean {
    const nowMs = performance.now()
    if (!this.#sheds(address, nowMs)) return false
    this.#shedUntilMs = nowMs + SHED_FOR_MS
    return true
  }

  /** For the Retry-After of a refusal. */
  nextRetryAfterSeconds(): number {
    this.#retryAfterSeconds = (this.#retryAfterSeconds % RETRY_AFTER_MAX_SECONDS) + 1
    return this.#retryAfterSeconds
  }

  enter(entrant: Entrant): void {
    const { address } = entrant
    const nowMs = performance.now()
    if (this.size >= this.#max || this.#sheds(address, nowMs) || !this.#slots.take(address)) {
      this.#refuse(entrant, nowMs)
      return
    }
    this.#entered.add(entrant)
    if (this.#waiting.size === 0 && this.#hasFreePlace(nowMs)) {
      this.#begin(entrant, nowMs)
      return
    }
    this.#waiting.set(address, (this.#waiting.get(address) ?? new Map()).set(entrant, nowMs))
    this.#waitingCount += 1
    this.#timer ??= setInterval(() => this.#check(), CHECK_EVERY_MS).unref()
  }

  /** The request needs no more work. It may be called more than once, also after `abandon`. */
  finish(entrant: Entrant): void {
    const nowMs = performance.now()
    const workedMs = nowMs - (this.#placed.get(entrant) ?? nowMs)
    if (workedMs > TRIVIAL_MS) this.#ended = { count: this.#endedLately(nowMs) + 1, atMs: nowMs }
    this.#remove(entrant)
    if (this.#placed.delete(entrant)) this.#beginNext(nowMs)
  }

  /** Its client has gone. If it waits, it never begins. If it has begun, its work keeps the place. */
  abandon(entrant: Entrant): void {
    const sinceMs = this.#waiting.get(entrant.address)?.get(entrant)
    this.#remove(entrant)
    if (sinceMs === undefined) return
    const nowMs = performance.now()
    // Otherwise the line could stay just long enough that all clients give up.
    if (nowMs - sinceMs > PATIENCE_MS.short) this.#shedUntilMs = nowMs + SHED_FOR_MS
  }

  /** While it sheds, as many may wait as there are places, and addresses share that room equally. */
  #sheds(address: string, nowMs: number): boolean {
    if (nowMs >= this.#shedUntilMs) return false
    const own = this.#waiting.get(address)?.size ?? 0
    const addresses = this.#waiting.size + (own === 0 ? 1 : 0)
    return (own + 1) * addresses > this.#places(nowMs)
  }

  /** Takes back the places that have been held too long. A download that is cut off never finishes. */
  #hasFreePlace(nowMs: number): boolean {
    for (const [entrant, sinceMs] of this.#placed) {
      if (nowMs - sinceMs < HOLD_MAX_MS) break
      this.#placed.delete(entrant)
    }
    return this.#placed.size < this.#places(nowMs)
  }

  #places(nowMs: number): number {
    const isCrowded = this.#isBusy && nowMs < this.#shedUntilMs
    const least = this.#placesMin ?? (isCrowded ? PLACES_MIN / 2 : PLACES_MIN)
    return Math.max(least, this.#endedLately(nowMs))
  }

  #endedLately(nowMs: number): number {
    return this.#ended.count * Math.exp((this.#ended.atMs - nowMs) / TARGET_MS)
  }

  /** Addresses take turns. */
  #beginNext(nowMs: number): void {
    for (const [address, line] of this.#waiting) {
      if (!this.#hasFreePlace(nowMs)) return
      const [next] = line.keys()
      assert(next !== undefined, 'no line is empty')
      this.#waiting.delete(address)
      line.delete(next)
      this.#waitingCount -= 1
      if (line.size > 0) this.#waiting.set(address, line)
      this.#begin(next, nowMs)
    }
  }

  #begin(entrant: Entrant, nowMs: number): void {
    this.#placed.set(entrant, nowMs)
    entrant.begin()
  }

  #refuse(entrant: Entrant, nowMs: number): void {
    this.#shedUntilMs = nowMs + SHED_FOR_MS
    entrant.refuse()
  }

  #remove(entrant: Entrant): void {
    if (!this.#entered.delete(entrant)) return
    const { address } = entrant
    this.#slots.release(address)
    const line = this.#waiting.get(address)
    if (!line?.delete(entrant)) return
    this.#waitingCount -= 1
    if (line.size === 0) this.#waiting.delete(address)
  }

  /** Runs while requests wait. */
  #check(): void {
    const nowMs = performance.now()
    this.#isBusy = this.#looksBusy()
    this.#beginNext(nowMs)
    const isLong = this.#waitingCount > LONG_LINE * this.#places(nowMs)
    const patienceMs = isLong || nowMs < this.#shedUntilMs ? PATIENCE_MS.short : PATIENCE_MS.usual
    for (const line of this.#waiting.values()) {
      for (const [entrant, sinceMs] of line) {
        if (nowMs - sinceMs <= patienceMs) break
        this.#remove(entrant)
        this.#refuse(entrant, nowMs)
      }
    }
    if (this.#waiting.size > 0) return
    clearInterval(this.#timer)
    this.#timer = undefined
  }
}
