/** The throughput of the sequencer under loss, in simulated time. */
import { describe, expect, it } from 'vitest'
import {
  type LossRunOptions,
  type LossRunResult,
  runLossy,
} from '../../simulation/sequencer/loss-run.ts'

/** Runs five members with the same load and seed, with and without loss. */
function compare(options: Omit<LossRunOptions, 'loss'>, loss: number) {
  const none = runLossy({ ...options, loss: 0, measureMs: 100 })
  const lossy = runLossy({ ...options, loss, measureMs: 200 })
  return { none, lossy, ratio: lossy.commandsPerSecond / none.commandsPerSecond }
}

/** The share of requested parts that the member already had by then, or got twice. */
function unneededShare({ unneededPerCommand, askedPerCommand }: LossRunResult): number {
  return unneededPerCommand / askedPerCommand
}

/**
 * Here only the network takes time, a tenth of a millisecond. So each wait for a lost datagram
 * shows. Real processes are busy, and their figures are better.
 */
describe('five members that lose datagrams', () => {
  const loads = [
    { submitters: 1, outstanding: 1 },
    { submitters: 5, outstanding: 1 },
    { submitters: 5, outstanding: 10 },
  ]
  for (const load of loads) {
    const name = `${load.submitters} submitting, ${load.outstanding} outstanding`

    it(`${name}: keep at least half of their throughput at 5 %`, () => {
      const { lossy, ratio } = compare({ seed: 1, ...load }, 0.05)
      expect(ratio).toBeGreaterThan(0.5)
      expect(lossy.p99Ms).toBeLessThan(10)
    })

    it(`${name}: lose little throughput at 1 %`, () => {
      const { lossy, ratio } = compare({ seed: 2, ...load }, 0.01)
      expect(ratio).toBeGreaterThan(0.8)
      expect(lossy.p99Ms).toBeLessThan(5)
    })
  }

  it('continue at 20 %, and request hardly any part in vain', () => {
    const load = { seed: 3, submitters: 5, outstanding: 10 }
    const result = runLossy({ ...load, loss: 0.2, measureMs: 200 })
    expect(result.commandsPerSecond).toBeGreaterThan(1_000)
    expect(result.askedPerCommand).toBeGreaterThan(0)
    expect(unneededShare(result)).toBeLessThan(0.05)
    // Repair must not cause a storm of datagrams.
    const none = runLossy({ ...load, loss: 0, measureMs: 100 })
    expect(result.datagramsPerCommand).toBeLessThan(2 * none.datagramsPerCommand)
  })

  it('request few parts too early when datagrams are reordered', () => {
    const load = { submitters: 5, outstanding: 10, reorders: true }
    const { none, lossy, ratio } = compare({ seed: 4, ...load }, 0.05)
    expect(none.unneededPerCommand).toBeLessThan(0.02)
    expect(unneededShare(lossy)).toBeLessThan(0.05)
    expect(ratio).toBeGreaterThan(0.35)
  })

  it('give the same figures for the same seed', () => {
    const run = { seed: 5, loss: 0.05, outstanding: 10, measureMs: 50 }
    expect(runLossy(run)).toEqual(runLossy(run))
  })
})
