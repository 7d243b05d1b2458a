import { expect, it } from 'vitest'
import type { Activity } from '../protocol.ts'
import { ManualClock } from './manual-clock.fixture.ts'
import { Pace } from './pace.ts'

/** After its first tick. A heartbeat interval has five ticks. */
function idleMember(timeoutMs = 300) {
  const clock = new ManualClock()
  const seen = { activity: 'idle' as Activity, ticks: -1, wakings: 0 }
  const pace = new Pace({
    clock,
    tickMs: 10,
    heartbeats: { everyMs: 50, timeoutMs },
    activity: () => seen.activity,
    tick: () => void seen.ticks++,
    wakeOthers: () => void seen.wakings++,
  })
  clock.pass(10)
  return { clock, seen, pace }
}

it.each([
  [300, 25],
  [200, 500],
])('with a timeout of %i ms, an idle member gets %i of 500 ticks', (timeoutMs, ticks) => {
  const { clock, seen } = idleMember(timeoutMs)
  clock.pass(5_000)
  expect(seen.ticks).toBe(ticks)
})

it.each([1, 25, 50])('a message every %i ms lets its time run at the real speed', (gapMs) => {
  const { clock, seen, pace } = idleMember()
  for (let ms = 0; ms < 1_000; ms += gapMs) {
    clock.pass(gapMs)
    pace.catchUp()
  }
  expect(seen.ticks).toBe(100)
})

it.each([
  ['busy', 0],
  ['overdue', 4],
] as const)(
  'a member that is %s gets all ticks, and wakes the others %i times',
  (activity, wakings) => {
    const { clock, seen, pace } = idleMember()
    seen.activity = activity
    pace.update()
    clock.pass(200)
    pace.cancel()
    expect([seen.ticks, seen.wakings, clock.timers]).toEqual([20, wakings, 0])
  },
)
