/**
 * How far the pass over all rows has come, and when its next step is due. Each replica works that
 * out from the `hash` and `hashed` commands in the log, so any of them can order the next step.
 * All times are group time, Unix ms.
 */
import type { LogIndex } from '../replicated-log.ts'
import type { AppliedAt, HashBody, PassCursor, PassStep } from '../state-machine/group-commands.ts'
import type { Comparison } from './comparison.ts'

/** What a replica keeps over a restart. */
export type Progress = {
  /** When this replica first had a group time. It counts from there until it sees a `hash`. */
  readonly firstMs?: number | undefined
  readonly lastHashMs?: number | undefined
  readonly dueAtMs?: number | undefined
  /** All rows before `from` have been compared since `beganAtMs`. */
  readonly current?:
    | { readonly beganAtMs: number; readonly steps: number; readonly from: PassCursor }
    | undefined
  readonly lastEndedAtMs?: number | undefined
}

/** For people, as JSON. */
export type PassStatus = {
  /** When all rows had last been compared. */
  readonly lastEndedAtMs?: number
  /** The pass that is under way. Without a table, it compares all rows at once. */
  readonly current?: { readonly beganAtMs: number; readonly steps: number; readonly table?: string }
}

/** Hashing is followed by a wait of this many times its cost: it gets 1 % of a core. */
const waitPerCost = 100
/**
 * Added to each wait, so that a pass reads at most one step's bytes in this time. It also pays for
 * what a step costs besides hashing: its commands in the log, and saving the progress.
 */
const stepWaitMinMs = 3_000
/** A step's bytes are bounded. If it takes longer than a hundredth of this, it was held up. */
const stepWaitMaxMs = 300_000
/**
 * From the beginning of a pass to that of the next, at least. Also the wait after a comparison that
 * has no result or a bad one, which so stays in the status for long enough to raise an alert. It is
 * longer than a step's wait, so a replica that has lost track learns the next step from the others.
 */
export const passIntervalMinMs = 600_000

type Ordered = AppliedAt & { readonly step: PassStep | undefined; costMs: number; isDone: boolean }

export class Passes {
  #progress: Progress
  readonly #onChange: (progress: Progress) => void
  /** The latest `hash`. Undefined: none since this process started. */
  #latest: Ordered | undefined
  /** The time of the latest `hash` that was skipped. */
  #skippedMs = 0

  constructor(progress: Progress, onChange: (progress: Progress) => void) {
    this.#progress = progress
    this.#onChange = onChange
  }

  get progress(): Progress {
    return this.#progress
  }

  /** The time of the latest `hash`, or else of the first call. */
  quietSinceMs(nowMs: number): number {
    const { lastHashMs, firstMs } = this.#progress
    if (lastHashMs === undefined && firstMs === undefined) this.#change({ firstMs: nowMs })
    return lastHashMs ?? firstMs ?? nowMs
  }

  /**
   * For the next `hash`. A replica that has missed one carries out the next while the others skip
   * it. Counting skipped ones, too, brings them back in step.
   */
  noneSinceMs(nowMs: number): number {
    return Math.max(this.quietSinceMs(nowMs), this.#skippedMs)
  }

  /** Returns false if the command is to be skipped, because another replica was faster. */
  ordered({ noneSinceMs, step }: HashBody, { position, groupTimeMs }: AppliedAt): boolean {
    if ((this.#progress.lastHashMs ?? 0) > noneSinceMs) {
      this.#skippedMs = groupTimeMs
      return false
    }
    this.#latest = { position, groupTimeMs, step, costMs: 0, isDone: false }
    const times = { lastHashMs: groupTimeMs, dueAtMs: groupTimeMs + passIntervalMinMs }
    this.#change({ ...times, ...(step && arrivedAt(step, this.#progress)) })
    return true
  }

  /** A member has reported. The pass moves on only when a majority has the same rows. */
  reported(
    report: { readonly position: LogIndex; readonly costMs?: number },
    { outcome, differing }: Pick<Comparison, 'outcome' | 'differing'>,
    nowMs: number,
  ): void {
    const latest = this.#latest
    if (latest?.position !== report.position) return
    // The slowest member sets the pace.
    latest.costMs = Math.max(latest.costMs, report.costMs ?? 0)
    const isSettled = outcome === 'settled'
    const moved = isSettled && !latest.isDone ? movedPast(latest.step, nowMs) : {}
    latest.isDone = isSettled
    this.#change({ ...moved, dueAtMs: dueAfter(latest, isSettled && differing.length === 0) })
  }

  #change(change: Progress): void {
    const changed = { ...this.#progress, ...change }
    if (JSON.stringify(changed) === JSON.stringify(this.#progress)) return
    this.#progress = changed
    this.#onChange(changed)
  }
}

function arrivedAt(step: PassStep, known: Progress): Progress {
  const { table = '', after } = step.ranges[0] ?? {}
  return {
    current: { beganAtMs: step.beganAtMs, steps: step.stepsBefore, from: { table, after } },
    lastEndedAtMs: Math.max(step.lastEndedAtMs ?? 0, known.lastEndedAtMs ?? 0) || undefined,
  }
}

function movedPast(step: PassStep | undefined, nowMs: number): Progress {
  if (step?.next === undefined) return { current: undefined, lastEndedAtMs: nowMs }
  return { current: { beganAtMs: step.beganAtMs, steps: step.stepsBefore + 1, from: step.next } }
}

function dueAfter({ groupTimeMs, step, costMs }: Ordered, isEqual: boolean): number {
  if (step === undefined) return groupTimeMs + Math.max(passIntervalMinMs, waitPerCost * costMs)
  if (!isEqual) return groupTimeMs + passIntervalMinMs
  const waitMs = Math.min(stepWaitMinMs + waitPerCost * (step.costMs + costMs), stepWaitMaxMs)
  const nextPassMs = step.next === undefined ? step.beganAtMs + passIntervalMinMs : 0
  return Math.max(groupTimeMs + waitMs, nextPassMs)
}
