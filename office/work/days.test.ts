import { describe, expect, it } from 'vitest'
import { lastDays } from './days.ts'

const HOUR_MS = 3_600_000

/** How many hours each day has, if there is one purchase in every hour up to `now`. */
function hoursPerDay(count: number, timeZone: string, now: string): Record<string, number> {
  const { fromMs, daysOf } = lastDays(count, timeZone, Date.parse(now))
  const hours = Array.from({ length: (Date.parse(now) - fromMs) / HOUR_MS }, (_, place) => {
    return { startMs: fromMs + place * HOUR_MS, purchases: 1, amount: 0, refunded: 0 }
  })
  return Object.fromEntries(daysOf(hours).map(({ date, purchases }) => [date, purchases]))
}

describe('the last days', () => {
  it('end with the day that it is in the time zone, and begin with a whole one', () => {
    const now = '2026-01-01T11:00Z'
    expect(hoursPerDay(2, 'UTC', now)).toEqual({ '2025-12-31': 24, '2026-01-01': 11 })
    expect(hoursPerDay(2, 'Pacific/Kiritimati', now)).toEqual({ '2026-01-01': 24, '2026-01-02': 1 })
    expect(hoursPerDay(2, 'Etc/GMT+12', now)).toEqual({ '2025-12-30': 24, '2025-12-31': 23 })
  })

  it('have 23 or 25 hours when the clocks change', () => {
    expect(hoursPerDay(3, 'Europe/Berlin', '2026-03-30T00:00Z')['2026-03-29']).toBe(23)
    expect(hoursPerDay(3, 'America/Denver', '2026-11-02T12:00Z')['2026-11-01']).toBe(25)
  })

  it('count an hour for the day on which it begins', () => {
    const sold = { purchases: 1, amount: 500, refunded: 100 }
    const hours = ['17', '18', '19'].map((hour) => {
      return { ...sold, startMs: Date.parse(`2026-03-01T${hour}:00Z`) }
    })
    expect(lastDays(3, 'Asia/Kolkata', Date.parse('2026-03-02T12:00Z')).daysOf(hours)).toEqual([
      { date: '2026-02-28', purchases: 0, amount: 0, refunded: 0 },
      { date: '2026-03-01', purchases: 2, amount: 1_000, refunded: 200 },
      { date: '2026-03-02', ...sold },
    ])
  })
})
