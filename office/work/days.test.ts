import { describe, expect, it } from 'vitest'
import { lastDays } from './days.ts'

function starts(count: number, timeZone: string, now: string): Record<string, string> {
  const days = lastDays(count, timeZone, Date.parse(now))
  const hourOf = (unixMs: number) => new Date(unixMs).toISOString().slice(5, 13)
  return Object.fromEntries(days.map(({ date, startMs }) => [date, hourOf(startMs)]))
}

describe('the last days', () => {
  it('end with the day that it is in the time zone', () => {
    const now = '2026-01-01T11:00Z'
    expect(starts(2, 'UTC', now)).toEqual({ '2025-12-31': '12-31T00', '2026-01-01': '01-01T00' })
    expect(starts(1, 'Pacific/Kiritimati', now)).toEqual({ '2026-01-02': '01-01T10' })
    expect(starts(1, 'Etc/GMT+12', now)).toEqual({ '2025-12-31': '12-31T12' })
  })

  it('have 23 or 25 hours when the clocks change', () => {
    const spring = { '2026-03-29': '03-28T23', '2026-03-30': '03-29T22' }
    expect(starts(2, 'Europe/Berlin', '2026-03-30T00:00Z')).toEqual(spring)
    const autumn = { '2026-11-01': '11-01T06', '2026-11-02': '11-02T07' }
    expect(starts(2, 'America/Denver', '2026-11-02T12:00Z')).toEqual(autumn)
  })

  it('are also found by a name that only Intl knows', () => {
    expect(starts(1, 'PST', '2026-01-01T12:00Z')).toEqual({ '2026-01-01': '01-01T08' })
  })

  it('begin with the first hour that begins on them', () => {
    expect(starts(1, 'Asia/Kolkata', '2026-03-02T12:00Z')).toEqual({ '2026-03-02': '03-01T19' })
  })
})
