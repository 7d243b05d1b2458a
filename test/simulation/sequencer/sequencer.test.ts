import { describe, expect, it } from 'vitest'
import { requireNoFailure } from '../report.ts'
import { sequencerProtocol } from './protocol.ts'
import { runSimulation } from '../simulation.ts'

describe('the rotating sequencer under the simulator', () => {
  // test/system/seeds/ runs many more.
  it('finds nothing in seeds 1 to 4', () => {
    const totals = requireNoFailure({ protocol: sequencerProtocol, fromSeed: 1, seeds: 4 })
    expect(totals.writesAcknowledged).toBeGreaterThan(100)
    expect(totals.crashes).toBeGreaterThan(1)
  })

  it('runs the same twice under the same seed', () => {
    const run = { protocol: sequencerProtocol, seed: 7 }
    expect(runSimulation(run).digest).toBe(runSimulation(run).digest)
  })
})
