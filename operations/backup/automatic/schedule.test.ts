import { describe, expect, it } from 'vitest'
import { backupName, backupsAmong } from '../repository/names.ts'
import { nextTurn, retryAfterMs } from './schedule.ts'

const minute = 60_000
const hour = 60 * minute
const nowMs = 1_000 * hour
const ann = { name: 'ann', intervalMs: hour, hesitation: 0 }

const backup = (agoMs: number) => ({
  name: `${agoMs} ago`,
  sizeBytes: 1e6,
  marketplace: 'ours',
  takenAtMs: nowMs - agoMs,
  serial: 0,
  beginsStream: false,
})
const note = (name: string, agoMs: number, tookMs?: number) => ({
  version: 1 as const,
  name,
  host: name,
  writtenAtMs: nowMs - agoMs,
  last: tookMs === undefined ? undefined : { takenAtMs: nowMs - agoMs, tookMs },
})

describe('the next backup', () => {
  it('is due at once if there is none, and else an interval after the last', () => {
    expect(nextTurn({ backups: [], notes: [], nowMs }, ann).dueAtMs).toBe(nowMs)
    const known = { backups: [backup(minute)], notes: [note('ann', minute, 5_000)], nowMs }
    expect(nextTurn(known, ann)).toEqual({
      dueAtMs: nowMs + 59 * minute,
      intervalMs: hour,
      tookMs: 5_000,
    })
  })

  it('comes later if backups are slow', () => {
    const known = { backups: [backup(hour)], notes: [note('ann', hour, 40 * minute)], nowMs }
    expect(nextTurn(known, ann)).toMatchObject({
      dueAtMs: nowMs + 100 * minute,
      intervalMs: 160 * minute,
    })
  })

  it('is left to the machine that took the last, until that one is late', () => {
    const notes = [note('ann', 5 * hour, minute), note('bob', 0, 10 * minute)]
    const dueIn = (name: string, hesitation: number): number =>
      (nextTurn({ backups: [backup(0)], notes, nowMs }, { ...ann, name, hesitation }).dueAtMs -
        nowMs) /
      minute
    expect([dueIn('bob', 1), dueIn('ann', 0), dueIn('ann', 1)]).toEqual([60, 85, 110])
  })

  it('does not wait for a date that a wrong clock has given', () => {
    const backups = [backup(-900 * hour), backup(2 * hour)]
    const known = { backups, notes: [note('bob', -900 * hour, 99 * hour)], nowMs }
    expect(nextTurn(known, ann)).toEqual({ dueAtMs: nowMs, intervalMs: hour, tookMs: 0 })
  })

  it.each([
    ['set back a day', -24 * hour],
    ['set ahead a year', 8_760 * hour],
  ])('comes in each interval while the clock is %s, and afterwards', (_, errorMs) => {
    const files: { name: string; sizeBytes: number }[] = []
    const gaps = new Set<number>()
    for (let minutes = 0, last = -60; minutes < 100 * 60; minutes += 20) {
      const isWrong = minutes >= 30 * 60 && minutes < 60 * 60
      const clockMs = nowMs + minutes * minute + (isWrong ? errorMs + 10 * minute : 0)
      const known = { backups: backupsAmong(files), notes: [], nowMs: clockMs }
      if (nextTurn(known, ann).dueAtMs > clockMs) continue
      const takenAt = new Date(clockMs).toISOString()
      files.push({ name: backupName('0123456789ab', takenAt, files.length + 1), sizeBytes: 1 })
      gaps.add(minutes - last)
      last = minutes
    }
    expect([...gaps]).toEqual([60])
    expect(files).toHaveLength(100)
  })

  it('is left to the machine that took the last, whatever date another has noted', () => {
    const notes = [note('ann', 20 * minute, 0), note('bob', minute, 0)]
    const known = { backups: [backup(20 * minute), backup(minute)], notes, nowMs }
    expect(nextTurn(known, ann).dueAtMs).toBe(nowMs + 40 * minute)
  })

  it('is tried again soon after a failure, and at least once in each interval', () => {
    expect([1, 2, 6, 7, 2_000].map((n) => retryAfterMs(n, hour) / minute)).toEqual([
      1, 2, 32, 60, 60,
    ])
  })
})
