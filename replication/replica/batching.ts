/**
 * Lets calls that come while others are under way wait for them, and then go together, as TCP does
 * with small packets (Nagle's algorithm). Writes then share every message, disk write and transaction
 * at every replica, and barriers share a round. A call waits only if others are under way, or have
 * just ended.
 *
 * If the members are far apart, a call under way is travelling and costs nobody anything. Waiting for
 * it would add a round trip, so a few calls go side by side.
 */
import type { Clock } from '../ports.ts'
import { ShortestTime } from '../shortest-time.ts'

/** More would save little, and a group works on several such batches at a time. */
const batchMax = 32
/** The calls under way may be stuck. */
const waitMaxMs = 50
/**
 * With several callers, the next batch begins a little later, so that those who were just answered
 * can join it. PostgreSQL's commit_delay does the same. The delay is at most this share of the previous
 * batch's duration, so it is short where the group is fast. A barrier is over sooner than its callers
 * can be back.
 */
const delayShares = { writes: 0.5, barriers: 2 }
const delayMaxMs = 25
/**
 * Members are far apart if none of the latest barriers was quicker than this. Load delays only some
 * of so many, and a load that delays all has more calls under way than may go side by side.
 */
const far = { barrierMs: 15, samples: 64, callsMax: 8 }

type Batch = { readonly size: number; readonly begunAtMs: number; underWay: number }

export function createBatchings(clock: Clock): Record<keyof typeof delayShares, Batching> {
  const barrierMs = new ShortestTime(Infinity, far.samples)
  return {
    writes: new Batching(clock, 'writes', barrierMs),
    barriers: new Batching(clock, 'barriers', barrierMs),
  }
}

class Batching {
  readonly #clock: Clock
  readonly #kind: keyof typeof delayShares
  readonly #barrierMs: ShortestTime
  readonly #waiting: (() => void)[] = []
  /** Begins the next batch. */
  #timer: { cancel(): void } | undefined
  #latest: Batch = { size: 0, begunAtMs: 0, underWay: 0 }
  /** When so many wait, everybody is back. */
  #callers = 0
  /** The calls of all batches that have not ended. */
  #underWay = 0

  constructor(clock: Clock, kind: keyof typeof delayShares, barrierMs: ShortestTime) {
    this.#clock = clock
    this.#kind = kind
    this.#barrierMs = barrierMs
  }

  run<T>(call: () => Promise<T>): Promise<T> {
    return new Promise((resolve, reject) => {
      const count = this.#waiting.push(() => this.#count(call).then(resolve, reject))
      const mayOverlap = this.#barrierMs.value >= far.barrierMs && this.#underWay < far.callsMax
      if (count >= batchMax) this.#release()
      else if (mayOverlap) queueMicrotask(() => this.#release())
      else if (this.#latest.underWay > 0) {
        if (count === 1) this.#releaseAfter(waitMaxMs)
      } else if (count === (this.#timer === undefined ? 1 : this.#callers)) {
        // With those that have arrived in the same message.
        queueMicrotask(() => this.#release())
      }
    })
  }

  async #count<T>(call: () => Promise<T>): Promise<T> {
    const batch = this.#latest
    try {
      return await call()
    } finally {
      this.#underWay -= 1
      batch.underWay -= 1
      if (batch.underWay === 0) this.#ended(batch)
    }
  }

  #ended(batch: Batch): void {
    const tookMs = this.#clock.nowMs() - batch.begunAtMs
    if (this.#kind === 'barriers') this.#barrierMs.sample(tookMs)
    if (batch !== this.#latest) return
    this.#callers = batch.size + this.#waiting.length
    const delayMs = Math.min(delayMaxMs, Math.floor(delayShares[this.#kind] * tookMs))
    if (this.#callers > 1 && delayMs > 0) this.#releaseAfter(delayMs)
    else this.#release()
  }

  #releaseAfter(delayMs: number): void {
    this.#timer?.cancel()
    this.#timer = this.#clock.every(delayMs, () => this.#release())
  }

  #release(): void {
    this.#timer?.cancel()
    this.#timer = undefined
    const size = this.#waiting.length
    if (size === 0) return
    this.#latest = { size, begunAtMs: this.#clock.nowMs(), underWay: size }
    this.#underWay += size
    for (const begin of this.#waiting.splice(0)) begin()
  }
}
