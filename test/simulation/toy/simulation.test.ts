import { describe, expect, it } from 'vitest'
import { expectFound } from '../../seeds/pinned.ts'
import { failsCheck, firstFailure, requireNoFailure } from '../report.ts'
import { runSimulation } from '../simulation.ts'
import { toyBugs } from './core.ts'
import { toyProtocol } from './protocol.ts'

describe('the simulator, on a toy protocol', () => {
  it('finds nothing in a correct protocol, with writes, reads and all kinds of faults', () => {
    const totals = requireNoFailure({ protocol: toyProtocol, fromSeed: 100, seeds: 20 })
    expect(totals.writesAcknowledged).toBeGreaterThan(500)
    expect(totals.readsServed).toBeGreaterThan(200)
    expect(totals.crashes).toBeGreaterThan(5)
    expect(totals.pauses).toBeGreaterThan(5)
    expect(totals.partitions).toBeGreaterThan(5)
    expect(totals.messagesLost).toBeGreaterThan(5)
  })

  it('gives the same run for the same seed, and another run for another seed', () => {
    const digests = [7, 7, 8].map((seed) => runSimulation({ protocol: toyProtocol, seed }).digest)
    expect(digests[0]).toBe(digests[1])
    expect(digests[0]).not.toBe(digests[2])
  })

  it('replays a failure', async () => {
    const protocol = await toyProtocol.withBug('swapOrder')
    const found = firstFailure({ protocol, fromSeed: 1, seeds: 50 })
    const lines: string[] = []
    const again = runSimulation({
      protocol,
      seed: found?.seed ?? -1,
      trace: (line) => lines.push(line),
    })
    expect(again).toMatchObject({ failure: { ...found?.failure, stack: expect.any(String) } })
    expect(again.digest).toBe(found?.digest)
    expect(lines.length).toBeGreaterThan(100)
  })
})

describe('each check finds the bug that it looks for', () => {
  for (const [plantedBug, check] of Object.entries(toyBugs)) {
    it(`${plantedBug}: ${check}`, async () => {
      const protocol = await toyProtocol.withBug(plantedBug)
      await expectFound(plantedBug, failsCheck(new RegExp(`^${check}$`), { protocol }))
    })
  }

  // Crashes that come often and writes that take long, so that they meet.
  const overrides = { crashEveryMs: 300, faultMaxMs: 200, diskMinMs: 10, diskMaxMs: 40 }
  for (const environmentBug of ['sendBeforeDurable', 'diskForgets'] as const) {
    it(`${environmentBug}, around a correct protocol`, async () => {
      const run = { protocol: toyProtocol, environmentBug, overrides }
      await expectFound(environmentBug, failsCheck(/^agreement$/, run))
    })
  }
})
