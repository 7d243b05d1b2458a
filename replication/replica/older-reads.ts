/**
 * How the client of one group makes the reads that accept older data (`Deadline.older`). It asks for
 * current data first. So a replica that is cut off never answers in the place of a working majority.
 */
import { type Deadline, type OlderData, remainingMs } from '../../common/deadline.ts'
import { AppError, isRetryable } from '../../common/errors.ts'
import type { Clocks } from '../../platform/moment.ts'

type Read<Reply> = (deadline: Deadline) => Promise<Reply>

/** How long current data may take, but at most half of the caller's time. */
const PATIENCE_MS = 1_000
const PROBE_EVERY_MS = 500
/** Probes renew a failure while reads keep coming. After a pause, the group may long be back. */
const FAILURE_KNOWN_MS = 3_000

export class OlderReads {
  readonly #clocks: Clocks
  /** The latest read of current data has failed. Until then, callers do not wait for the next. */
  #downUntilMs = -Infinity
  #probeAtMs = 0

  constructor(clocks: Clocks) {
    this.#clocks = clocks
  }

  async run<Reply>(read: Read<Reply>, deadline: Deadline, older: OlderData): Promise<Reply> {
    try {
      return await this.#readNewest(read, deadline)
    } catch (error) {
      // After any of these, a merged list goes without this group (db-products/ask-groups.ts).
      if (error instanceof AppError && isRetryable(error)) older.onMissing()
      throw error
    }
  }

  async #readNewest<Reply>(read: Read<Reply>, deadline: Deadline): Promise<Reply> {
    if (this.#clocks.nowMs() < this.#downUntilMs) this.#probe(read, deadline)
    else {
      try {
        return await this.#readCurrent(read, deadline)
      } catch (error) {
        if (!isNoAnswer(error)) throw error
      }
    }
    return await read(deadline)
  }

  async #readCurrent<Reply>(read: Read<Reply>, deadline: Deadline): Promise<Reply> {
    const nowUnixMs = this.#clocks.nowUnixMs()
    const waitMs = Math.min(PATIENCE_MS, Math.ceil(remainingMs(deadline, nowUnixMs) / 2))
    try {
      const reply = await read({ ...deadline, atUnixMs: nowUnixMs + waitMs, older: undefined })
      this.#downUntilMs = -Infinity
      return reply
    } catch (error) {
      this.#downUntilMs = isNoAnswer(error) ? this.#clocks.nowMs() + FAILURE_KNOWN_MS : -Infinity
      throw error
    }
  }

  /** Repeats a caller's read in the background, to learn when the group is back. */
  #probe(read: Read<unknown>, deadline: Deadline): void {
    const nowMs = this.#clocks.nowMs()
    if (nowMs < this.#probeAtMs) return
    this.#probeAtMs = nowMs + PROBE_EVERY_MS
    // The caller's own read reports any error.
    this.#readCurrent(read, deadline).catch(() => undefined)
  }
}

function isNoAnswer(error: unknown): boolean {
  return error instanceof AppError && isRetryable(error) && error.details.awaitsUpgrade !== true
}
