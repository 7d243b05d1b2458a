/**
 * Submits this replica's clock and version every few seconds. So group time moves on even if
 * nothing else happens, and the group learns when all replicas run a new version. If that fails,
 * for example because there is no majority yet, it tries again soon.
 */
import { type Deadline, remainingMs } from '../../common/deadline.ts'
import { AppError } from '../../common/errors.ts'
import type { MemberId } from '../../common/member.ts'
import { pause } from '../driver/timers.ts'
import type { Clock } from '../ports.ts'
import { caughtUpIn, type ReplicatedLog } from '../replicated-log.ts'
import type { AppliedResult, Command } from './application.ts'
import {
  forgetTimeMs,
  type GroupTime,
  type Reading,
  type Readings,
  withCorrections,
} from './group-time.ts'
import { type ClockBody, clockCommand, type UpgradeBody, upgradeCommand } from './group-commands.ts'
import { type GroupVersions, isUpgradeDue, stateVersion } from './versions.ts'

export type GroupClockOptions = {
  readonly log: Pick<
    ReplicatedLog<Command<ClockBody | UpgradeBody>, AppliedResult>,
    'submit' | 'barrier' | 'status'
  >
  readonly self: MemberId
  readonly clock: Clock
  readonly intervalMs: number
  readonly versions: () => GroupVersions
  /** As of the last applied command. */
  readonly groupTime: () => GroupTime
  readonly readings: () => Readings
  /** For the log, at debug level. */
  readonly onFailure?: (error: unknown) => void
}

export type GroupClock = {
  /**
   * Group time stands still during an outage, and jumps when a majority has submitted new readings.
   * A session or a claim from just before that jump would end early by the length of the outage. So
   * callers wait for this. Undefined: they need not.
   */
  untilCurrent(deadline: Deadline): Promise<void> | undefined
  stop(): void
}

/** Short, because the group accepts no writes before its first clock is ordered. */
const pollMs = 500
/** Readings are a few seconds ahead of group time, which is their median. */
const outlierMs = 60_000
/** Beyond the interval: what a poll and an election may add to the age of group time. */
const lagMaxMs = 2_500
/** A member that is far ahead may go away before it has given up its lead. */
const waitMaxMs = 20_000
const lookEveryMs = 20

/**
 * Submits at once, then whenever the wall clock reaches a multiple of `intervalMs`. So the commands
 * of all members share their messages and writes.
 */
export function startGroupClock(options: GroupClockOptions): GroupClock {
  const { log, self, clock, intervalMs, versions, groupTime, readings } = options
  const steady = new SteadyClock(options)
  let dueAtMs = clock.nowMs()
  let isSubmitting = false
  const ageMaxMs = intervalMs + lagMaxMs
  /** The time in which our own readings have been ordered without a break. */
  let ordered = { fromMs: -Infinity, fromGroupMs: 0, untilMs: -Infinity }
  const isUnbroken = (): boolean => clock.nowMs() - ordered.untilMs <= ageMaxMs
  /** The leads that we saw after our last reading, and when we saw them first. */
  let seen = { leads: '', fromMs: 0 }

  /** The stored readings with a lead, as a text that only a new reading changes. */
  const storedLeads = (): string => {
    const time = groupTime()
    return [...readings()]
      .filter(([, { unixMs }]) => unixMs - time.unixMs > ageMaxMs)
      .map(([member, { unixMs }]) => `${member}:${unixMs - time.correctedMs}`)
      .join()
  }

  /** The lead of a member that has gone stays stored. We wait for it once, not after each break. */
  const isLeadOpen = (): boolean => {
    const leads = storedLeads()
    const isAbandoned = leads === seen.leads && ordered.untilMs - seen.fromMs > waitMaxMs
    return leads !== '' && !isAbandoned
  }

  /** Group time counts as well, because our own clock may be slow. */
  const haveAllHadTheirTurn = (): boolean => {
    const groupPassedMs = forgetTimeMs(groupTime()) - ordered.fromGroupMs
    const passedMs = Math.max(clock.nowMs() - ordered.fromMs, groupPassedMs)
    return isUnbroken() && passedMs > ageMaxMs
  }

  /**
   * A lead that remains when all others have had their turn is given up, even if it is true. Or the
   * next member to return would make a majority for it, and all that began meanwhile would age at
   * once. Our clock is then ahead of our reading, so a true lead comes back as a correction.
   *
   * Returns whether the reading was far ahead. Then the next one should follow soon.
   */
  const afterOrdered = (reading: OwnReading): boolean => {
    const nowMs = clock.nowMs()
    const time = groupTime()
    const start = isUnbroken() ? ordered : { fromMs: nowMs, fromGroupMs: forgetTimeMs(time) }
    ordered = { ...start, untilMs: nowMs }
    const leads = storedLeads()
    if (leads !== seen.leads) seen = { leads, fromMs: nowMs }
    if (time.unixMs === 0) return false
    const leadMs = withCorrections(reading, reading.correctedMs, time).unixMs - time.unixMs
    const isFarAhead = leadMs > ageMaxMs
    if (haveAllHadTheirTurn()) steady.calibrate(isFarAhead ? leadMs - intervalMs : 0)
    return isFarAhead
  }

  const submit = async (): Promise<void> => {
    if (isSubmitting || clock.nowMs() < dueAtMs) return
    const status = log.status()
    const members = caughtUpIn(status)
    // A reading counts as soon as it is ordered, and a member that catches up has no say yet.
    if (status.members.some(({ id }) => id === self) && !members.includes(self)) return
    isSubmitting = true
    const nextAtMs = clock.nowMs() + intervalMs - (clock.nowUnixMs() % intervalMs)
    try {
      const deadline = { atUnixMs: clock.nowUnixMs() + intervalMs }
      const reading = steady.read()
      const { unixMs, ...more } = reading
      await log.submit(clockCommand(self, unixMs, { ...more, members }), deadline)
      const isFarAhead = afterOrdered(reading)
      if (isUpgradeDue(versions(), log.status(), stateVersion)) {
        await log.submit(upgradeCommand(stateVersion), deadline)
      }
      if (!isFarAhead) dueAtMs = nextAtMs
    } catch (error) {
      options.onFailure?.(error)
    } finally {
      isSubmitting = false
    }
  }

  const isBehind = (): boolean => {
    if (isUnbroken() && clock.nowMs() - ordered.fromMs > waitMaxMs) return false
    const { unixMs } = groupTime()
    if (unixMs === 0) return false
    // Until that lead is confirmed or given up, the next reading can make group time jump.
    if (isLeadOpen()) return true
    if (haveAllHadTheirTurn()) return false
    const reading = steady.read()
    // A member that has started with a wrong clock cannot tell whether there was an outage.
    const isUnsure = steady.isNew && Math.abs(reading.aheadMs) > ageMaxMs
    return isUnsure || reading.unixMs - unixMs > ageMaxMs
  }

  const catchUp = async (deadline: Deadline): Promise<void> => {
    // Without a majority, this says so at once.
    await log.barrier(deadline)
    while (isBehind()) {
      if (remainingMs(deadline, clock.nowUnixMs()) < lookEveryMs) {
        const message = 'The group is agreeing on the time after an outage. Try again in a moment'
        throw new AppError('UNAVAILABLE', { message })
      }
      await pause(clock, lookEveryMs)
    }
  }

  void submit()
  const timer = clock.every(Math.min(pollMs, intervalMs), () => void submit())
  return {
    untilCurrent: (deadline) => (isBehind() ? catchUp(deadline) : undefined),
    stop: () => timer.cancel(),
  }
}

type OwnReading = Reading & { readonly correctedMs: number }

/**
 * This member's reading of group time. It starts with the clock of this machine. Then it goes on at
 * the pace of real time, even if somebody sets the clock, and only tells how far the clock is
 * ahead.
 */
class SteadyClock {
  /** Until calibrate(), the reading rests only on the clock of this machine. */
  isNew = true
  readonly #clock: Clock
  readonly #groupTime: () => GroupTime
  /** How far the clock was ahead of the last reading before this process started. */
  readonly #wasAheadMs: number
  #last:
    | { readonly nowMs: number; readonly unixMs: number; readonly correctedMs: number }
    | undefined

  constructor({ self, clock, groupTime, readings }: GroupClockOptions) {
    this.#clock = clock
    this.#groupTime = groupTime
    // A lead that was given up stays so. But a clock that was behind may be right by now, and then
    // to allow for it would put the reading ahead.
    this.#wasAheadMs = Math.max(0, readings().get(self)?.aheadMs ?? 0)
  }

  /** The reading has been compared with those of the others, and goes back by `leadMs`. */
  calibrate(leadMs: number): void {
    this.isNew = false
    if (this.#last) this.#last = { ...this.#last, unixMs: this.#last.unixMs - leadMs }
  }

  read(): OwnReading {
    const nowMs = this.#clock.nowMs()
    const clockMs = this.#clock.nowUnixMs()
    const { unixMs: groupMs, correctedMs } = this.#groupTime()
    const last = this.#last ?? { nowMs, unixMs: clockMs - this.#wasAheadMs, correctedMs }
    let unixMs = last.unixMs + (nowMs - last.nowMs) + (correctedMs - last.correctedMs)
    // The clock was wrong when this process started, and somebody has corrected it. Later, such
    // a lead means that group time has stood still during an outage.
    if (this.isNew && unixMs - groupMs > outlierMs && clockMs < unixMs) unixMs = clockMs
    this.#last = { nowMs, unixMs: Math.max(unixMs, groupMs), correctedMs }
    const shownMs = Math.round(this.#last.unixMs)
    return { unixMs: shownMs, aheadMs: clockMs - shownMs, correctedMs }
  }
}
