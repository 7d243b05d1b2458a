/** With disks of another group among the faults, both simulators must find each planted bug. */
import { describe, expect, it } from 'vitest'
import { expectFound } from '../../seeds/pinned.ts'
import { raftProtocol } from '../raft/protocol.ts'
import { failsCheck } from '../report.ts'
import { sequencerProtocol } from '../sequencer/protocol.ts'
import { runSimulation } from '../simulation.ts'
import type { SimulatedProtocol } from '../types.ts'
import { type IdentityBug, identifiedCoreWith, identityBugs } from './bugs.ts'

const overrides = {
  ...{ members: 3, spares: 1, safetyMs: 6_000, operations: 41, administerEveryMs: 300 },
  ...{ isIdentified: true, strangerEveryMs: 500 },
}
const check = /one group|one configuration|agreement|no loss|no invention/

const protocols = [raftProtocol, sequencerProtocol] as unknown as SimulatedProtocol<unknown>[]

describe.each(protocols)('$name', (protocol) => {
  it.each(Object.keys(identityBugs) as IdentityBug[])('%s', async (bug) => {
    const planted = { ...protocol, identifiedCore: await identifiedCoreWith(bug) }
    const finds = failsCheck(check, { protocol: planted, overrides })
    const seed = await expectFound(`${protocol.name} ${bug}`, finds)
    expect(runSimulation({ protocol, seed, overrides }).failure).toBeUndefined()
  })
})
