/**
 * Orders the next consistency check when it is due, by group time. Every replica does this, but each
 * waits a little longer than the one before it. So the first that is up orders the check, and the
 * others apply it before their turn comes.
 */
import type { Deadline } from '../../common/deadline.ts'
import { AppError } from '../../common/errors.ts'
import type { MemberId } from '../../common/member.ts'
import type { Clock } from '../ports.ts'
import { caughtUpIn } from '../replicated-log.ts'
import { hashCommand, type PassCursor, type PassStep } from '../state-machine/group-commands.ts'
import type { CheckLog } from './consistency-check.ts'
import { type Passes, passIntervalMinMs } from './passes.ts'
import type { ChosenRanges } from './ranges.ts'

export type CheckScheduleOptions = {
  readonly self: MemberId
  readonly log: CheckLog
  readonly clock: Clock
  /** How often all rows are compared at once. 0: never. Undefined: in steps, within a budget. */
  readonly intervalMs: number | undefined
  readonly passes: Passes
  readonly groupTimeMs: () => number
  readonly isHashing: () => boolean
  readonly chooseRanges: (from: PassCursor | undefined) => Promise<ChosenRanges>
  /** Nothing is lost: another replica will order the check, or this one later. */
  readonly onFailure: (error: unknown) => void
}

/** For an operator. `inBackground`: begins a pass, unless one is under way. Throws AppError. */
export type CompareRows = (
  wanted: { readonly inBackground: boolean },
  deadline: Deadline,
) => Promise<void>

const pollMaxMs = 1_000
const orderTimeoutMs = 5_000
/** Longer than it takes until all replicas have applied a command. */
const turnMaxMs = 3_000
/** After a start, so that the other members are up, too. And after a failure. */
const holdMaxMs = 30_000
/** As `noneSinceMs`: no earlier check makes the replicas skip this one. */
const always = Number.MAX_SAFE_INTEGER

export class CheckSchedule {
  readonly #options: CheckScheduleOptions
  readonly #timer: { cancel(): void } | undefined
  #heldUntilMs = 0
  #isOrdering = false

  constructor(options: CheckScheduleOptions) {
    this.#options = options
    const { clock, intervalMs = pollMaxMs } = options
    if (intervalMs === 0) return
    this.#hold()
    this.#timer = clock.every(Math.min(pollMaxMs, intervalMs), () => void this.#poll())
  }

  stop(): void {
    this.#timer?.cancel()
  }

  readonly compareRows: CompareRows = async ({ inBackground }, deadline) => {
    const { log, passes, intervalMs } = this.#options
    if (caughtUpIn(log.status()).length < 2) throw notCompared('the group has only one member')
    if (!inBackground) {
      await log.submit(hashCommand(always), deadline)
      return
    }
    if (intervalMs !== undefined) throw notCompared('GROUP_CHECK_INTERVAL_MS is set')
    await log.barrier(deadline)
    if (passes.progress.current !== undefined) return
    await log.submit(hashCommand(always, await this.#nextStep()), deadline)
  }

  async #poll(): Promise<void> {
    const { log, clock, passes, intervalMs, groupTimeMs } = this.#options
    const nowMs = groupTimeMs()
    if (nowMs === 0 || this.#isOrdering) return
    if (!this.#isDue(nowMs)) return
    const noneSinceMs = passes.noneSinceMs(nowMs)
    this.#isOrdering = true
    try {
      const isInSteps = intervalMs === undefined
      const command = hashCommand(noneSinceMs, isInSteps ? await this.#nextStep() : undefined)
      await log.submit(command, { atUnixMs: clock.nowUnixMs() + orderTimeoutMs })
    } catch (error) {
      this.#hold()
      this.#options.onFailure(error)
    } finally {
      this.#isOrdering = false
    }
  }

  #isDue(nowMs: number): boolean {
    const { self, log, clock, passes, intervalMs, isHashing } = this.#options
    const quietSinceMs = passes.quietSinceMs(nowMs)
    const dueAtMs =
      intervalMs === undefined
        ? (passes.progress.dueAtMs ?? quietSinceMs + passIntervalMinMs)
        : quietSinceMs + intervalMs
    const lateMs = nowMs - dueAtMs
    if (lateMs < 0 || isHashing()) return false
    const members = caughtUpIn(log.status())
    const turn = members.indexOf(self)
    if (members.length < 2 || turn < 0) return false
    const turnMs = Math.min(turnMaxMs, (intervalMs ?? Infinity) / members.length)
    return Math.min(lateMs, clock.nowMs() - this.#heldUntilMs) >= turn * turnMs
  }

  #hold(): void {
    const { clock, intervalMs = holdMaxMs } = this.#options
    this.#heldUntilMs = clock.nowMs() + Math.min(holdMaxMs, intervalMs)
  }

  async #nextStep(): Promise<PassStep> {
    const { clock, passes, groupTimeMs, chooseRanges } = this.#options
    const { current, lastEndedAtMs } = passes.progress
    const startedAtMs = clock.nowMs()
    return {
      ...(await chooseRanges(current?.from)),
      costMs: Math.ceil(clock.nowMs() - startedAtMs),
      stepsBefore: current?.steps ?? 0,
      beganAtMs: current?.beganAtMs ?? groupTimeMs(),
      lastEndedAtMs,
    }
  }
}

export function notCompared(reason: string): AppError {
  return new AppError('INVALID_ARGUMENT', { message: `Rows are not compared: ${reason}.` })
}
