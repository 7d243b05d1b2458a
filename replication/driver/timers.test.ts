import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { ManualClock } from './manual-clock.fixture.ts'
import { CoreTimer, TimingWheel } from './timers.ts'

describe('TimingWheel', () => {
  it('expires each item once, never early and at most one granularity late, unless it is removed', async () => {
    const granularityMs = 20
    const waits = fc.array(
      fc.record({ afterMs: fc.integer({ min: 1, max: 2_000 }), removed: fc.boolean() }),
    )
    const steps = fc.array(fc.integer({ min: 1, max: 300 }), { minLength: 1, maxLength: 60 })
    const start = fc.integer({ min: 0, max: 1_000 })
    await fc.assert(
      fc.property(waits, steps, start, (drawn, stepsMs, startMs) => {
        // With few slots, items of several rounds share one.
        const wheel = new TimingWheel({ granularityMs, slots: 8, nowMs: startMs })
        const items = drawn.map(({ afterMs, removed }) => {
          const item = {
            expiresAtMs: startMs + afterMs,
            removed,
            expired: 0,
            expire: () => {
              item.expired += 1
            },
          }
          wheel.add(item)
          return item
        })
        for (const item of items) if (item.removed) wheel.remove(item)
        let nowMs = startMs
        for (const stepMs of stepsMs) {
          nowMs += stepMs
          wheel.expire(nowMs)
          for (const { expiresAtMs, removed, expired } of items) {
            if (removed || expiresAtMs > nowMs) expect(expired).toBe(0)
            else if (expiresAtMs + granularityMs <= nowMs) expect(expired).toBe(1)
          }
        }
      }),
    )
  })

  it('refuses an item whose deadline has passed', () => {
    const wheel = new TimingWheel({ granularityMs: 20, slots: 8, nowMs: 1_000 })
    expect(() => wheel.add({ expiresAtMs: 990, expire: () => undefined })).toThrow(/in the future/)
  })
})

function create() {
  const clock = new ManualClock()
  const fired: number[] = []
  let atMs: number | undefined
  let looked = 0
  const timer = new CoreTimer({
    clock,
    nextTimeoutAtMs: () => {
      looked += 1
      return atMs
    },
    onTimeout: () => {
      fired.push(clock.nowMs())
      atMs = undefined
    },
  })
  const want = (ms: number | undefined): void => {
    atMs = ms
    timer.update()
  }
  return { clock, fired, timer, want, looks: () => looked }
}

describe('CoreTimer', () => {
  it('fires within a millisecond of the timeout, and then no timer runs', () => {
    const { clock, fired, want } = create()
    want(3.4)
    clock.pass(10)
    expect(fired).toEqual([4])
    expect(clock.timers).toBe(0)
  })

  it('runs no timer while the core has no timeout', () => {
    const { clock, want } = create()
    want(undefined)
    expect(clock.timers).toBe(0)
  })

  it('follows a timeout that is postponed, and then cancelled', () => {
    const { clock, fired, want } = create()
    want(2)
    want(5)
    clock.pass(4)
    want(undefined)
    clock.pass(10)
    expect(fired).toEqual([])
    expect(clock.timers).toBe(0)
  })

  it('fires earlier if the core has an earlier timeout now', () => {
    const { clock, fired, want } = create()
    want(20)
    clock.pass(1)
    want(3)
    clock.pass(30)
    expect(fired).toEqual([3])
  })

  it('does not ask the core again before the timeout', () => {
    const { clock, looks, want } = create()
    want(100)
    clock.pass(99)
    expect(looks()).toBe(1)
  })

  it('does not fire after cancel()', () => {
    const { clock, fired, timer, want } = create()
    want(2)
    timer.cancel()
    clock.pass(10)
    expect(fired).toEqual([])
  })
})
