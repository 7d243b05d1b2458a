/** The sequencer on long paths, in simulated time. */
import { describe, expect, it } from 'vitest'
import { runLossy } from './loss-run.ts'

describe('five members with round trips of 60 ms', () => {
  const far = { seed: 1, roundTripMs: 60, outstanding: 1, reads: true }

  it.each([1, 5])('repeat nothing if nothing is lost (%i submitting)', (submitters) => {
    const result = runLossy({ ...far, submitters, loss: 0, warmUpMs: 4_000, measureMs: 4_000 })
    expect(result).toMatchObject({ askedPerCommand: 0, probesPerCommand: 0, views: 1 })
    // A read asks two other members.
    expect(result.barrierAsksPerCommand).toBeCloseTo(2, 0)
    // A write takes three network delays.
    expect(result.p99Ms).toBeLessThan(3 * 35)
  })

  it('seldom ask twice for what was lost once', () => {
    const result = runLossy({ ...far, loss: 0.05, warmUpMs: 10_000, measureMs: 5_000 })
    expect(result.askedPerCommand).toBeGreaterThan(0.1)
    expect(result.unneededPerCommand).toBeLessThan(0.15 * result.askedPerCommand)
    expect(result.views).toBe(1)
  })

  it('form one view when a member is cut off, and one when it returns', () => {
    const result = runLossy({
      ...far,
      submitters: 1,
      loss: 0.01,
      cutOffMs: 1_500,
      measureMs: 5_000,
    })
    expect(result.views).toBe(3)
    expect(result.maxMs).toBeLessThan(1_000)
  })
})
