/**
 * The date is what applications get as their time. It is group time, unless the clocks were ahead
 * once and are right again. Group time cannot follow them back, so the date is then *set back*: it
 * stays behind group time by a fixed amount, and goes on at the same pace. The application moves its
 * deadlines with it (docs/internals/decisions/0081).
 */
import type { TableSession } from '../../platform/postgres/tables/tables.ts'
import { correctionMinMs, type GroupTime, lowerMedian, type Readings } from './group-time.ts'
import { groupDateTable, groupTimeTable } from './state-tables.ts'

/** Readings differ by a few seconds after a restart, and setting the date back reads all orders. */
const setBackMinMs = 10_000
/** What a clock without NTP may have gained by the time that somebody sets it. */
const driftMaxMs = 5 * 60_000
/** Not for ever, or one long outage would make every clock that is behind look right. */
const gapCountsForMs = 30 * 86_400_000

/** Unix ms. 0 while the group has no time. */
export function dateOf({ unixMs, dateBehindMs }: GroupTime): number {
  return unixMs - dateBehindMs
}

/** For code that applies a command, and is not handed the date. */
export async function readDate(tables: Pick<TableSession, 'get'>): Promise<number> {
  const time = await tables.get(groupTimeTable, { one: true })
  const date = await tables.get(groupDateTable, { one: true })
  return (time?.unix_ms ?? 0) - (date?.behind_ms ?? 0)
}

export const dateSql =
  '(SELECT unix_ms - coalesce((SELECT behind_ms FROM state.group_date), 0) FROM state.group_time)'

/** Adds the date to `next`. Returns `next` itself if there is nothing to store. */
export function withDate(before: GroupTime, next: GroupTime, readings: Readings): GroupTime {
  const earlierGap = longestGap(before, next.unixMs)
  const isAfterGap = next.gapToMs !== before.gapToMs && earlierGap.ms > 0
  const time = isAfterGap ? { ...next, earlierGap } : next
  const dateBehindMs = nextDateBehindMs(time, readings)
  return dateBehindMs === time.dateBehindMs ? time : { ...time, dateBehindMs }
}

/**
 * How far the date is behind group time after these readings. It takes a majority of the clocks to
 * move it either way.
 *
 * It goes back only if that undoes a jump of group time. Otherwise the clocks are wrong now, as
 * after a dead battery, and following them would misdate all that has happened since their time.
 */
export function nextDateBehindMs(time: GroupTime, readings: Readings): number {
  const aheadMs = [...readings.values()].map((reading) => reading.aheadMs)
  const atMostMs = -(lowerMedian(aheadMs) ?? 0)
  if (atMostMs <= 0) return 0
  if (atMostMs <= time.dateBehindMs - correctionMinMs) return atMostMs
  const atLeastMs = lowerMedian(aheadMs.map((ms) => -ms)) ?? 0
  const isSetBack = atLeastMs >= time.dateBehindMs + setBackMinMs
  return isSetBack && atLeastMs <= jumpedMs(time) + driftMaxMs ? atLeastMs : time.dateBehindMs
}

/** Clocks that are set forward cause a correction, and those that start ahead cause a gap. */
function jumpedMs(time: GroupTime): number {
  return Math.max(time.correctedMs, longestGap(time, time.unixMs).ms, time.dateBehindMs)
}

/**
 * Of the latest gap and the recent ones before it. Somebody who sees wrong dates may restart the
 * machine before she sets its clock, and that outage must not hide the jump.
 */
function longestGap(
  { gapFromMs, gapToMs, earlierGap }: GroupTime,
  nowMs: number,
): NonNullable<GroupTime['earlierGap']> {
  // The first gap is the group's beginning.
  const latest = { ms: gapFromMs === 0 ? 0 : gapToMs - gapFromMs, toMs: gapToMs }
  const isRecent = earlierGap !== undefined && nowMs - earlierGap.toMs <= gapCountsForMs
  return isRecent && earlierGap.ms > latest.ms ? earlierGap : latest
}
