/** Adds the sales of hours up to the days of a time zone. */
import type { SalesOfHour__Output } from '../../db-customers/api.ts'

const DAY_MS = 86_400_000
/** No time zone is further ahead of UTC. */
const AHEAD_MAX_MS = 14 * 3_600_000

export type SalesOfDay = { date: string; purchases: number; amount: number; refunded: number }

/** Returns a function that gives the date of a moment, as in 2026-03-01. */
function datesIn(timeZone: string): (unixMs: number) => string {
  const digits = { year: 'numeric', month: '2-digit', day: '2-digit' } as const
  const format = new Intl.DateTimeFormat('en-US', { timeZone, ...digits })
  return (unixMs) => {
    const [month, day, year] = format.format(unixMs).match(/\d+/g) ?? []
    return `${year}-${month}-${day}`
  }
}

export type Period = {
  /** No hour before this belongs to it. */
  readonly fromMs: number
  /**
   * All its days, oldest first. An hour counts for the day on which it begins. That is exact unless
   * the zone differs from UTC by a part of an hour, as India does.
   */
  daysOf(hours: readonly SalesOfHour__Output[]): SalesOfDay[]
}

/** The last `count` days, with today. */
export function lastDays(count: number, timeZone: string, nowMs: number): Period {
  const dateOf = datesIn(timeZone)
  // Counted in UTC, where all days are of the same length.
  const firstMs = Date.parse(dateOf(nowMs)) - (count - 1) * DAY_MS
  return {
    fromMs: firstMs - AHEAD_MAX_MS,
    daysOf(hours) {
      const days = Array.from({ length: count }, (_, place) => {
        const date = new Date(firstMs + place * DAY_MS).toISOString().slice(0, 10)
        return { date, purchases: 0, amount: 0, refunded: 0 }
      })
      for (const hour of hours) {
        const day = days[(Date.parse(dateOf(hour.startMs)) - firstMs) / DAY_MS]
        if (day === undefined) continue
        day.purchases += hour.purchases
        day.amount += hour.amount
        day.refunded += hour.refunded
      }
      return days
    },
  }
}
