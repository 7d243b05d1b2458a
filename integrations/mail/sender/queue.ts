/**
 * The mails that wait for their attempt, and those that have it. An address gets one mail at a
 * time, so it occupies only one connection. The backlogs bound how many wait.
 */
import type { Backlog } from './backlog.ts'
import { type Deliverer, deferred, type Permit } from './deliverer.ts'
import type { Addressed, Disposition } from './ports.ts'

/** Some providers allow no more connections. */
const AT_ONCE = 3
/** An attempt that takes longer no longer counts among those, so it holds up nobody. */
const SLOW_MS = 2_000
const WITH_SLOW_MAX = 12
/** After this, the mails behind it go back to their group, which can then list others. */
const STUCK_MS = 10_000

/** While the group has more that are due, so that a busy address does not fill its backlog. */
const WAITING_PER_ADDRESS_MAX = 20

type Waiting = { readonly addressed: Addressed; readonly backlog: Backlog }
type Running = { readonly startedAtMs: number; readonly done: Promise<void> }

export class SendQueue {
  readonly #deliverer: Deliverer
  readonly #permit: Permit
  readonly #waiting = new Set<Waiting>()
  /** By address. */
  readonly #running = new Map<string, Running>()

  constructor(deliverer: Deliverer, permit: Permit) {
    this.#deliverer = deliverer
    this.#permit = permit
  }

  get isEmpty(): boolean {
    return this.#waiting.size + this.#running.size === 0
  }

  /** `backlog` is told what becomes of each. */
  add(mails: readonly Addressed[], backlog: Backlog): void {
    for (const addressed of mails) this.#waiting.add({ addressed, backlog })
    this.advance()
  }

  /** Starts what can start. Call it often, because attempts become slow with time. */
  advance(): void {
    if (!this.#permit.maySend()) return
    if (this.#deliverer.isBackingOff) this.#deferAll()
    const nowMs = performance.now()
    const all = [...this.#running.values()]
    const quick = all.filter(({ startedAtMs }) => nowMs - startedAtMs < SLOW_MS)
    let free = Math.min(AT_ONCE - quick.length, WITH_SLOW_MAX - all.length)
    for (const one of this.#waiting) {
      const earlier = this.#running.get(one.addressed.to)
      if (earlier === undefined && free > 0) {
        free -= 1
        this.#start(one)
      } else if (earlier !== undefined && nowMs - earlier.startedAtMs > STUCK_MS) {
        this.#leave(one, deferred('An earlier mail to this address takes long'))
      }
    }
  }

  /** Sends back most mails of busy addresses, so that the group can list those behind them. */
  makeRoom(backlog: Backlog): void {
    const own = [...this.#waiting].filter((one) => one.backlog === backlog)
    for (const mails of Map.groupBy(own, ({ addressed }) => addressed.to).values()) {
      for (const one of mails.slice(WAITING_PER_ADDRESS_MAX)) {
        this.#leave(one, deferred('Many mails to this address come first'))
      }
    }
  }

  /** For a group that cannot be told what is sent. A death would repeat all of that. */
  withdraw(backlog: Backlog): void {
    for (const one of this.#waiting) if (one.backlog === backlog) this.#leave(one, undefined)
  }

  /** Resolves when the attempts that are running now have ended. */
  async drain(): Promise<void> {
    await Promise.all([...this.#running.values()].map(({ done }) => done))
  }

  #start(one: Waiting): void {
    const { addressed, backlog } = one
    this.#waiting.delete(one)
    const done = this.#deliverer
      .attempt(addressed, this.#permit)
      .then(({ disposition, isTrouble }) => {
        this.#running.delete(addressed.to)
        backlog.decide(addressed.mail, disposition)
        if (isTrouble) this.#deferAll()
        this.advance()
      })
    this.#running.set(addressed.to, { startedAtMs: performance.now(), done })
  }

  #deferAll(): void {
    for (const one of this.#waiting) {
      const disposition = this.#deliverer.defer(one.addressed)
      if (disposition !== undefined) this.#leave(one, disposition)
    }
  }

  #leave(one: Waiting, disposition: Disposition | undefined): void {
    this.#waiting.delete(one)
    one.backlog.decide(one.addressed.mail, disposition)
  }
}
