/**
 * The reports that the marketplace has taken. A till keeps them for a while, because a marketplace
 * that is restored from a backup forgets the latest ones.
 */
import type { Booked } from './booked.ts'

const DAY_MS = 86_400_000

/** A report without lines counts as one. So many take at most 40 MB, on the disk and in memory. */
export const answeredLimits = { forMs: 30 * DAY_MS, lines: 200_000 } as const

/** `runMs`: see Answered. */
type Kept = { readonly report: Booked; readonly runMs: number }

export type AnsweredSummary = {
  readonly kept: readonly Kept[]
  readonly runMs: number
  readonly clockMs: number
}

const linesOf = ({ report }: Kept): number => Math.max(1, report.lines.length)

export class Answered {
  /** Oldest first. */
  #kept: Kept[]
  #lines: number
  /** The time that has passed, with at most a day for each step: the clock of a till may jump. */
  #runMs: number
  /** What that clock has shown at the latest answer. */
  #clockMs: number

  constructor({ kept, runMs, clockMs }: AnsweredSummary = { kept: [], runMs: 0, clockMs: 0 }) {
    this.#kept = [...kept]
    this.#lines = kept.reduce((sum, one) => sum + linesOf(one), 0)
    this.#runMs = runMs
    this.#clockMs = clockMs
  }

  /** Also drops the oldest reports beyond the limits. Without `clockMs`, no time has passed. */
  add(reports: readonly Booked[], clockMs = this.#clockMs): void {
    this.#runMs += Math.min(DAY_MS, Math.max(0, clockMs - this.#clockMs))
    this.#clockMs = clockMs
    for (const report of reports) {
      const kept = { report, runMs: this.#runMs }
      this.#kept.push(kept)
      this.#lines += linesOf(kept)
    }
    let dropped = 0
    for (const oldest of this.#kept) {
      const isOld = this.#runMs - oldest.runMs > answeredLimits.forMs
      if (!isOld && this.#lines <= answeredLimits.lines) break
      this.#lines -= linesOf(oldest)
      dropped += 1
    }
    if (dropped > 0) this.#kept.splice(0, dropped)
  }

  /** This number and all later ones, in their order. */
  from(number: number): Booked[] {
    return this.#kept.flatMap(({ report }) => (report.number >= number ? report : []))
  }

  /** Removes the reports after this number, and returns them in their order. */
  takeAfter(number: number): Booked[] {
    const later = this.#kept.filter(({ report }) => report.number > number)
    this.#kept = this.#kept.filter(({ report }) => report.number <= number)
    for (const one of later) this.#lines -= linesOf(one)
    return later.map(({ report }) => report)
  }

  summary(): AnsweredSummary {
    return { kept: this.#kept, runMs: this.#runMs, clockMs: this.#clockMs }
  }
}
