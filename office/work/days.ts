/** The days of a time zone, for sales that are stored by the hour. */
import { HOUR_MS } from '../../common/time.ts'

/**
 * `startMs`: of its first hour. An hour counts for the day on which it begins. That is exact unless
 * the zone differs from UTC by a part of an hour, as India does.
 */
export type Day = { readonly date: string; readonly startMs: number }

/** The last `count` days, with today. Oldest first. */
export function lastDays(count: number, zone: string, nowMs: number): Day[] {
  // A request may use any name that Intl knows, such as PST. Temporal knows only those of IANA.
  const { timeZone } = new Intl.DateTimeFormat('en', { timeZone: zone }).resolvedOptions()
  const now = Temporal.Instant.fromEpochMilliseconds(nowMs).toZonedDateTimeISO(timeZone)
  return Array.from({ length: count }, (_, place) => {
    const date = now.toPlainDate().subtract({ days: count - 1 - place })
    const midnightMs = date.toZonedDateTime(timeZone).epochMilliseconds
    return { date: date.toString(), startMs: Math.ceil(midnightMs / HOUR_MS) * HOUR_MS }
  })
}
