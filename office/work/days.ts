/** The days of a time zone, for sales that are stored by the hour. */
import { DAY_MS, HOUR_MS } from '../../common/time.ts'

/** No time zone is further ahead of UTC. */
const AHEAD_MAX_MS = 14 * HOUR_MS

/**
 * `startMs`: of its first hour. An hour counts for the day on which it begins. That is exact unless
 * the zone differs from UTC by a part of an hour, as India does.
 */
export type Day = { readonly date: string; readonly startMs: number }

/** Returns a function that gives the date of a moment, as in 2026-03-01. */
function datesIn(timeZone: string): (unixMs: number) => string {
  const digits = { year: 'numeric', month: '2-digit', day: '2-digit' } as const
  const format = new Intl.DateTimeFormat('en-US', { timeZone, ...digits })
  return (unixMs) => {
    const [month, day, year] = format.format(unixMs).match(/\d+/g) ?? []
    return `${year}-${month}-${day}`
  }
}

/** The last `count` days, with today. Oldest first. */
export function lastDays(count: number, timeZone: string, nowMs: number): Day[] {
  const dateOf = datesIn(timeZone)
  // Counted in UTC, where all days are of the same length.
  const firstMs = Date.parse(dateOf(nowMs)) - (count - 1) * DAY_MS
  let startMs = firstMs - AHEAD_MAX_MS - DAY_MS
  return Array.from({ length: count }, (_, place) => {
    const date = new Date(firstMs + place * DAY_MS).toISOString().slice(0, 10)
    // No day has fewer hours.
    startMs += 22 * HOUR_MS
    while (dateOf(startMs) < date) startMs += HOUR_MS
    return { date, startMs }
  })
}
