import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { memberId } from '../../common/member.ts'
import type { MemberId } from '../../common/member.ts'
import {
  forgetTimeMs,
  type GroupTime,
  isTooOld,
  keptUntilMs,
  mayForget,
  nextGroupTime,
  noGroupTime,
  type Reading,
  type Readings,
} from './group-time.ts'

const minute = 60_000
const start = 1_800_000_000_000

/** Of members whose clocks are right. */
function stamps(...values: (number | undefined)[]): Map<MemberId, Reading> {
  const all = new Map<MemberId, Reading>()
  values.forEach((unixMs, id) => {
    if (unixMs !== undefined) all.set(memberId(id), { unixMs, aheadMs: 0 })
  })
  return all
}

const advanceGroupTime = (time: GroupTime, readings: Readings): GroupTime =>
  nextGroupTime(time, readings).time

const at = (time: GroupTime, unixMs: number) => advanceGroupTime(time, stamps(unixMs))

describe('group time', () => {
  it('is the median of the latest clocks', () => {
    expect(advanceGroupTime(noGroupTime, stamps()).unixMs).toBe(0)
    expect(advanceGroupTime(noGroupTime, stamps(undefined, 7)).unixMs).toBe(7)
    expect(advanceGroupTime(noGroupTime, stamps(9, 7)).unixMs).toBe(7)
    expect(advanceGroupTime(noGroupTime, stamps(9, 7, 8)).unixMs).toBe(8)
    expect(advanceGroupTime(noGroupTime, stamps(5, 1, 2, 4, 3)).unixMs).toBe(3)
  })

  it('continues when two of five members have stopped', () => {
    const stopped = start - 60 * minute
    const time = advanceGroupTime(
      noGroupTime,
      stamps(start, start + 1, start + 2, stopped, stopped),
    )
    expect(time.unixMs).toBe(start)
  })

  it('is not moved by one wrong clock, neither forward nor back', () => {
    const usual = at(noGroupTime, start)
    const ahead = advanceGroupTime(usual, stamps(start + 10, start + 20, 9e15))
    expect(ahead.unixMs).toBe(start + 20)
    const behind = advanceGroupTime(usual, stamps(start + 10, start + 20, 1))
    expect(behind.unixMs).toBe(start + 10)
  })

  it('never runs backwards', async () => {
    await fc.assert(
      fc.property(
        fc.array(fc.tuple(fc.integer({ min: 0, max: 4 }), fc.nat(10 * minute)), { maxLength: 60 }),
        (ordered) => {
          const latest = new Map<MemberId, Reading>()
          let time = noGroupTime
          for (const [member, stamp] of ordered) {
            latest.set(memberId(member), { unixMs: stamp, aheadMs: 0 })
            const next = advanceGroupTime(time, latest)
            expect(next.unixMs).toBeGreaterThanOrEqual(time.unixMs)
            time = next
          }
        },
      ),
    )
  })
})

describe('a correction', () => {
  const reading = (aheadMs: number): Reading => ({ unixMs: start, aheadMs })
  const of = (...aheadMs: number[]) =>
    nextGroupTime(
      at(noGroupTime, start),
      new Map(aheadMs.map((ms, id) => [memberId(id), reading(ms)])),
    )

  it('follows a majority of clocks that have been set forward', () => {
    const { time, readings, correctionMs } = of(60 * minute, 0, 60 * minute)
    expect(correctionMs).toBe(60 * minute)
    expect(time.unixMs).toBe(start + 60 * minute)
    expect([...readings.values()].map(({ aheadMs }) => aheadMs)).toEqual([0, -60 * minute, 0])
    expect(nextGroupTime(time, readings).correctionMs).toBe(0)
  })

  it('ignores a minority, clocks that have been set back, and small differences', () => {
    expect(of(60 * minute, 0, 0).correctionMs).toBe(0)
    expect(of(-60 * minute, -60 * minute, -60 * minute).correctionMs).toBe(0)
    expect(of(1_000, 1_000, 1_000).correctionMs).toBe(0)
  })

  it('neither ages requests that are under way nor shortens the life of results', () => {
    const before = at(noGroupTime, start)
    const { time } = of(30 * 60 * minute)
    expect(isTooOld(time, start)).toBe(false)
    expect(forgetTimeMs(time)).toBe(forgetTimeMs(before))
    expect(keptUntilMs(time, 'day')).toBe(keptUntilMs(before, 'day'))
  })
})

describe('copies of requests', () => {
  it('are refused if they are older than five minutes', () => {
    let time = at(noGroupTime, start)
    for (let ms = start; ms <= start + 10 * minute; ms += 5_000) time = at(time, ms)
    expect(isTooOld(time, start + 5 * minute)).toBe(false)
    expect(isTooOld(time, start + 5 * minute - 1)).toBe(true)
    expect(isTooOld(time, 0)).toBe(true)
  })

  it('do not age while the whole group is down', () => {
    const before = at(noGroupTime, start)
    const after = at(before, start + 180 * minute)
    expect(isTooOld(after, start)).toBe(false)
    expect(mayForget(after)).toBe(false)
    let later = after
    for (let ms = 0; ms <= 6 * minute; ms += 5_000) later = at(later, after.unixMs + ms)
    expect(isTooOld(later, start)).toBe(true)
    expect(isTooOld(later, after.unixMs + 2 * minute)).toBe(false)
    expect(mayForget(later)).toBe(true)
  })

  it('are accepted if they were submitted before the first clock', () => {
    expect(isTooOld(at(noGroupTime, start), 0)).toBe(false)
  })

  it('are never applied again after their result was deleted', async () => {
    // One copy is applied. Another was submitted at about the same time and arrives at any time.
    const steps = fc.array(fc.oneof(fc.constant(5_000), fc.nat(30 * minute)), { minLength: 3 })
    const history = fc.record({
      steps,
      first: fc.nat(1000),
      submitted: fc.nat(1000),
      arrives: fc.nat(1000),
    })
    await fc.assert(
      fc.property(history, ({ steps: lengths, first, submitted, arrives }) => {
        let time = at(noGroupTime, start)
        const times = [time]
        let keptUntil: number | undefined
        let isForgotten = false
        for (const [place, ms] of lengths.entries()) {
          if (place === first % lengths.length) keptUntil = keptUntilMs(time, 'brief')
          time = at(time, time.unixMs + ms)
          times.push(time)
          const ended = keptUntil !== undefined && keptUntil <= forgetTimeMs(time)
          if (ended && mayForget(time)) isForgotten = true
          if (!isForgotten || place < arrives % lengths.length) continue
          const submittedAt = times[submitted % times.length] as GroupTime
          const appliedAt = times[first % lengths.length] as GroupTime
          // A copy that was submitted after the retention is a new request.
          const isNew = submittedAt.unixMs > appliedAt.unixMs + 10 * minute
          if (!isNew) expect(isTooOld(time, submittedAt.unixMs)).toBe(true)
        }
      }),
      { numRuns: 3000 },
    )
  })
})
