import { expect, it } from 'vitest'
import { memberId } from '../../common/member.ts'
import { nextDateBehindMs, withDate } from './date.ts'
import { type GroupTime, noGroupTime } from './group-time.ts'

const [nowMs, dayMs] = [1_700_000_000_000, 86_400_000]
const begun: GroupTime = { ...noGroupTime, unixMs: nowMs, gapToMs: nowMs - 9 * dayMs }
const corrected: GroupTime = { ...begun, correctedMs: dayMs }
const setBack: GroupTime = { ...corrected, dateBehindMs: dayMs }

/** `aheadMs`: how far each member's clock is ahead of group time. */
function behindMs(time: GroupTime, ...aheadMs: number[]): number {
  const readings = aheadMs.map((ms, id) => [memberId(id), { unixMs: nowMs, aheadMs: ms }] as const)
  return nextDateBehindMs(time, new Map(readings))
}

it('the date follows a majority of the clocks back, and no fewer', () => {
  expect(behindMs(corrected, -dayMs, 0, 0)).toBe(0)
  expect(behindMs(corrected, -dayMs, -dayMs, 0, 0)).toBe(0)
  expect(behindMs(corrected, -dayMs, -dayMs, 0)).toBe(dayMs)
})

it('it also goes back if the machines have started with a wrong clock', () => {
  const afterOutage = { ...begun, gapFromMs: nowMs - dayMs - 90_000, gapToMs: nowMs }
  expect(behindMs(afterOutage, -dayMs)).toBe(dayMs)
})

it('later outages do not hide such a start, for a month', () => {
  const outage = (time: GroupTime, afterMs: number): GroupTime => {
    const gapFromMs = time.unixMs + afterMs
    const next = { ...time, gapFromMs, gapToMs: gapFromMs + 90_000, unixMs: gapFromMs + 90_000 }
    return withDate(time, next, new Map())
  }
  const startedAhead = { ...begun, gapFromMs: nowMs - dayMs, gapToMs: nowMs }
  const restartedTwice = outage(outage(startedAhead, 600_000), 600_000)
  expect(behindMs(restartedTwice, -dayMs)).toBe(dayMs)
  expect(behindMs(outage(restartedTwice, 31 * dayMs), -dayMs)).toBe(0)
})

it('it does not follow clocks that go further back than group time has jumped, except for drift', () => {
  expect(behindMs(begun, -dayMs)).toBe(0)
  expect(behindMs(corrected, -2 * dayMs)).toBe(0)
  expect(behindMs(setBack, -2 * dayMs)).toBe(dayMs)
  expect(behindMs(begun, -120_000)).toBe(120_000)
})

it('it follows a majority forward again, but not the seconds by which readings differ', () => {
  expect(behindMs(setBack, 0, -dayMs, -dayMs)).toBe(dayMs)
  expect(behindMs(setBack, 0, 0, -dayMs)).toBe(0)
  expect(behindMs(setBack, -dayMs / 2)).toBe(dayMs / 2)
  expect([behindMs(setBack, -dayMs + 1_000), behindMs(setBack, -dayMs - 5_000)]).toEqual([
    dayMs,
    dayMs,
  ])
})
