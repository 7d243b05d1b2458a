/**
 * Group time is the median of the members' latest readings, and never runs backwards. One wrong
 * clock cannot move it, and it goes on as long as a majority submits readings.
 *
 * A member's reading goes on at the pace of real time, whatever happens to its clock
 * (group-clock.ts). When the clocks of a majority have been set forward, group time is *corrected*:
 * it jumps to them, and all deadlines move by the same amount. So nothing expires because of a
 * clock. When clocks have been set back, group time stays ahead of them, and only the date
 * follows (date.ts).
 *
 * It also decides how long results are kept, and when a request is too old. A client may send
 * several copies of a request, and only one of them may be applied. The stored result of the first
 * copy tells that it was. So the result must be kept until all later copies are too old. A copy is
 * refused once it is older than `copyAgeMaxMs`, and a result is kept for its retention plus that
 * age plus some slack. When a result has been deleted, every copy that was submitted within the
 * retention is refused.
 *
 * While all members are down, group time stands still. Then it jumps. Requests that were under way
 * must not age by that gap. So the last gap does not count towards their age, and no result is
 * deleted until all copies from before the gap are too old.
 */
import type { MemberId } from '../../common/member.ts'
import type { Retention } from './application.ts'

export type GroupTime = {
  /** Unix ms. 0 until the first clock. */
  readonly unixMs: number
  /** The latest jump. Equal if there was none. */
  readonly gapFromMs: number
  readonly gapToMs: number
  /** The sum of all corrections. */
  readonly correctedMs: number
  /** How far the date is behind. */
  readonly dateBehindMs: number
  /** The longest of the recent gaps before the latest, and when it has ended (date.ts). */
  readonly earlierGap?: { readonly ms: number; readonly toMs: number } | undefined
}

export const noGroupTime: GroupTime = {
  unixMs: 0,
  gapFromMs: 0,
  gapToMs: 0,
  correctedMs: 0,
  dateBehindMs: 0,
}

/** What a member has submitted last. */
export type Reading = {
  readonly unixMs: number
  /** How far the member's clock is ahead of the reading. Negative: behind it. */
  readonly aheadMs: number
}

/** Clocks come every few seconds: after a longer step, nothing was ordered for a while. */
const gapMinMs = 60_000
export const copyAgeMaxMs = 5 * 60_000
const slackMs = 60_000

const retentionMs: Readonly<Record<Retention, number>> = {
  brief: 10 * 60_000,
  day: 24 * 60 * 60_000,
}

export type Readings = ReadonlyMap<MemberId, Reading>

/** Smaller differences do not matter: group time moves in steps of a few seconds anyway. */
export const correctionMinMs = 2_000

/**
 * A reading that includes the corrections up to `correctedMs`, as it is after all of them. A clock
 * command can be ordered late, or twice. Without this, its reading would look like a clock that was
 * set forward once more.
 */
export function withCorrections(
  { unixMs, aheadMs }: Reading,
  correctedMs: number,
  time: GroupTime,
): Reading {
  const missedMs = time.correctedMs - correctedMs
  return { unixMs: unixMs + missedMs, aheadMs: aheadMs - missedMs }
}

/**
 * Group time after a reading has come. `readings` has the latest one of each member that has
 * submitted any. After a correction they are different ones.
 *
 * A new group of `memberCount` waits for a majority, so that one wrong clock does not decide where
 * its time begins.
 */
export function nextGroupTime(
  time: GroupTime,
  readings: Readings,
  memberCount = 0,
): { readonly time: GroupTime; readonly readings: Readings; readonly correctionMs: number } {
  if (time.unixMs === 0 && readings.size <= memberCount / 2)
    return { time, readings, correctionMs: 0 }
  const aheadMs = lowerMedian([...readings.values()].map((reading) => reading.aheadMs)) ?? 0
  if (aheadMs < correctionMinMs) return { time: advance(time, readings), readings, correctionMs: 0 }
  const corrected = new Map(
    [...readings].map(([member, reading]) => [
      member,
      { unixMs: reading.unixMs + aheadMs, aheadMs: reading.aheadMs - aheadMs },
    ]),
  )
  // Requests that are under way must not age by the correction, so it counts as a gap.
  const unixMs = time.unixMs + aheadMs
  const correctedMs = time.correctedMs + aheadMs
  const jumped = { ...time, unixMs, gapFromMs: time.unixMs, gapToMs: unixMs, correctedMs }
  return { time: advance(jumped, corrected), readings: corrected, correctionMs: aheadMs }
}

function advance(time: GroupTime, readings: Readings): GroupTime {
  const median = lowerMedian([...readings.values()].map(({ unixMs }) => unixMs))
  if (median === undefined || median <= time.unixMs) return time
  const isGap = median - time.unixMs >= gapMinMs
  if (!isGap) return { ...time, unixMs: median }
  return { ...time, unixMs: median, gapFromMs: time.unixMs, gapToMs: median }
}

/** Of two middle values it takes the lower one, so that nothing expires too early. */
export function lowerMedian(values: readonly number[]): number | undefined {
  const sorted = [...values].sort((a, b) => a - b)
  return sorted[Math.floor((sorted.length - 1) / 2)]
}

/** `submittedAtMs`: group time when this copy of the request was submitted. */
export function isTooOld(time: GroupTime, submittedAtMs: number): boolean {
  const gapMs = submittedAtMs <= time.gapFromMs ? time.gapToMs - time.gapFromMs : 0
  return time.unixMs - submittedAtMs - gapMs > copyAgeMaxMs
}

/** If a request is applied now, its result is kept until forgetTimeMs() is this. */
export function keptUntilMs(time: GroupTime, retention: Retention): number {
  return forgetTimeMs(time) + retentionMs[retention] + copyAgeMaxMs + slackMs
}

/** Group time without corrections, so that these do not shorten the life of results. */
export function forgetTimeMs({ unixMs, correctedMs }: GroupTime): number {
  return unixMs - correctedMs
}

/** Expired results must stay while copies from before a gap may still come. */
export function mayForget(time: GroupTime): boolean {
  return time.unixMs >= time.gapToMs + copyAgeMaxMs + slackMs
}
