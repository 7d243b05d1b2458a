import { describe, expect, it } from 'vitest'
import { Heartbeat, Probe } from './heartbeat.ts'

const timing = { minMs: 2, backoffMaxMs: 100, maxMs: 500 }

/** When it is due while nothing moves. */
function dueTimes(probe: Probe, fromMs: number, ms: number, finished = 0): number[] {
  const at: number[] = []
  for (let nowMs = fromMs; nowMs < fromMs + ms; nowMs += 1) {
    if (probe.isDue({ begun: finished + 1, finished }, nowMs)) at.push(nowMs)
  }
  return at
}

describe('the tail loss probe', () => {
  it('is never due if all work is finished', () => {
    const probe = new Probe(timing)
    for (let nowMs = 1; nowMs < 1_000; nowMs += 1) {
      expect(probe.isDue({ begun: 5, finished: 5 }, nowMs)).toBe(false)
    }
    expect(probe.dueAtMs).toBe(Infinity)
  })

  it('is due soon, then later each time, up to a limit', () => {
    const at = dueTimes(new Probe(timing), 0, 1_000)
    const waits = at.slice(1).map((ms, place) => ms - (at[place] ?? 0))
    expect(at[0]).toBeLessThanOrEqual(5)
    expect(waits).toEqual([...waits].sort((a, b) => a - b))
    expect(waits.at(-1)).toBe(100)
  })

  it('starts again after each progress', () => {
    const probe = new Probe(timing)
    for (let finished = 0; finished < 50; finished += 1) {
      expect(dueTimes(probe, finished * 2, 2, finished)).toEqual([])
    }
  })

  it('learns how long work takes, so that slow disks do not trigger it', () => {
    const probe = new Probe(timing)
    let total = 0
    for (let round = 0; round < 60; round += 1) {
      const came = dueTimes(probe, round * 20, 20, round)
      if (round > 40) total += came.length
    }
    expect(total).toBe(0)
    // Without progress it is still due, but later.
    expect(dueTimes(probe, 60 * 20, 100, 60)).not.toEqual([])
  })
})

describe('the heartbeat', () => {
  const timing = {
    failureTimeoutMs: 500,
    heartbeatMs: 100,
    probeMinMs: 2,
    repairBackoffMaxMs: 100,
    tickMs: 5,
  }

  it('is due if no status was sent for its time', () => {
    const heartbeat = new Heartbeat(timing, 5)
    expect(heartbeat.isDue(24)).toBe(false)
    expect(heartbeat.isDue(25)).toBe(true)
    heartbeat.statusSent(25)
    expect(heartbeat.isDue(44)).toBe(false)
  })

  it('has to be called when the earlier of its probes is due', () => {
    const heartbeat = new Heartbeat(timing, 0)
    expect(heartbeat.dueAtMs).toBe(Infinity)
    heartbeat.stability.isDue({ begun: 1, finished: 0 }, 10)
    heartbeat.ordering.isDue({ begun: 1, finished: 0 }, 7)
    expect(heartbeat.dueAtMs).toBe(heartbeat.ordering.dueAtMs)
    heartbeat.ordering.isDue({ begun: 1, finished: 1 }, 8)
    expect(heartbeat.dueAtMs).toBe(heartbeat.stability.dueAtMs)
  })
})
