import { describe, expect, it } from 'vitest'
import { RoundTrip } from './round-trip.ts'

function measured(...samplesMs: number[]): RoundTrip {
  const roundTrip = new RoundTrip(500)
  for (const ms of samplesMs) roundTrip.sample(ms)
  return roundTrip
}

describe('the timeout for an answer', () => {
  it('follows the first sample, and is then smoothed', () => {
    expect(measured(10).timeoutMs).toBe(30)
    const steady = measured(...Array.from({ length: 100 }, () => 10))
    expect(steady.timeoutMs).toBeGreaterThan(10)
    expect(steady.timeoutMs).toBeLessThan(11)
  })

  it('is longer if the samples vary more', () => {
    const varying = Array.from({ length: 100 }, (_, place) => (place % 2 === 0 ? 5 : 15))
    expect(measured(...varying).timeoutMs).toBeGreaterThan(20)
  })
})

describe('the reorder window', () => {
  it('is 0 until a request was made too early', () => {
    const roundTrip = measured(8)
    expect(roundTrip.reorderMs).toBe(0)
    roundTrip.askedTooSoon()
    expect(roundTrip.reorderMs).toBe(2)
  })

  it('has at most two round trips', () => {
    const roundTrip = measured(8)
    for (let time = 0; time < 100; time += 1) roundTrip.askedTooSoon()
    expect(roundTrip.reorderMs).toBe(16)
  })

  it('shrinks again while answers are needed', () => {
    const roundTrip = measured(8)
    roundTrip.askedTooSoon()
    roundTrip.askedTooSoon()
    for (let time = 0; time < 32; time += 1) roundTrip.answerNeeded()
    expect(roundTrip.reorderMs).toBe(2)
  })
})
