/**
 * Tells a slow transfer from one that has stalled. Clients and servers share the lowest rate, so
 * that neither gives up on what the other still waits for.
 */

/** 8 kbit/s. Several transfers may share a line of 50 kbit/s. */
const LOWEST_BYTES_PER_SECOND = 1_000

/** How long so many bytes take at the lowest rate. */
export const longestTransferMs = (bytes: number): number =>
  (1_000 * bytes) / LOWEST_BYTES_PER_SECOND

/**
 * How far a transfer is behind the lowest rate. It is never ahead, so a quick beginning buys no time
 * for silence later. All times are by one clock of the caller's.
 */
export class Pace {
  #coveredUntilMs: number
  #bytes = 0

  constructor(beginsAtMs: number) {
    this.#coveredUntilMs = beginsAtMs
  }

  /** `bytes`: all that have arrived so far. */
  advanceTo(bytes: number, nowMs: number): void {
    const earnedMs = longestTransferMs(Math.max(0, bytes - this.#bytes))
    this.#coveredUntilMs = Math.min(nowMs, this.#coveredUntilMs + earnedMs)
    this.#bytes = bytes
  }

  behindMs(nowMs: number): number {
    return nowMs - this.#coveredUntilMs
  }
}
