import { describe, expect, it } from 'vitest'
import { raftProtocol } from './protocol.ts'
import { requireNoFailure } from '../report.ts'
import { runSimulation } from '../simulation.ts'

describe('Raft under the simulator', () => {
  // test/system/seeds/ runs many more.
  it('finds nothing in seeds 1 to 10', () => {
    const totals = requireNoFailure({ protocol: raftProtocol, fromSeed: 1, seeds: 10 })
    expect(totals.writesAcknowledged).toBeGreaterThan(300)
    expect(totals.crashes).toBeGreaterThan(5)
  })

  it('gives the same run for the same seed', () => {
    const run = () => runSimulation({ protocol: raftProtocol, seed: 11 })
    expect(run().digest).toBe(run().digest)
  })
})
