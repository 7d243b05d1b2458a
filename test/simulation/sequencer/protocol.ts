/** The rotating sequencer as the simulator runs it. */
import { IdentifiedCore } from '../../../replication/identity/identified-core.ts'
import { clusterIdOf } from '../../../replication/sequencer/config.ts'
import { SequencerCore } from '../../../replication/sequencer/core.ts'
import { sequencerCodec } from '../../../replication/sequencer/wire/codec.ts'
import type { SequencerMessage } from '../../../replication/sequencer/wire/message.ts'
import type { SimulationOptions } from '../options.ts'
import type { SimulatedProtocol } from '../types.ts'
import { type SequencerBug, sequencerBugs, sequencerCoreWith } from './bugs.ts'
import { createSequencerChecks } from './checks.ts'
import { sequencerMembership } from './membership.ts'

const tickMs = 5
const cluster = clusterIdOf('simulation')

export const sequencerProtocol = { ...protocolOf(SequencerCore), identifiedCore: IdentifiedCore }

function protocolOf(
  Core: typeof SequencerCore,
): SimulatedProtocol<SequencerMessage, SequencerCore> {
  return {
    name: 'sequencer',
    codec: sequencerCodec,
    tickMs,
    createCore: ({ random, addresses, ...options }) => {
      const retainEntries = random.integer(10, 200)
      const gatherLagMaxEntries = random.integer(5, 60)
      // Small limits, so that they are reached: entries of few requests, trimming now and then.
      const config = {
        tickMs,
        sequenceMaxRequests: 8,
        soleSenderEntries: 1 + (retainEntries % 8),
        trimStepEntries: 10,
        retainEntries,
        gatherLagMaxEntries,
        joinLagMaxEntries: Math.ceil(gatherLagMaxEntries / 3),
        dampingMs: 100,
        dampingMaxMs: 1_000,
      }
      return new Core({ ...options, members: addresses, random, cluster, config })
    },
    createChecks: createSequencerChecks,
    liveness: { needs: 'majority', withinMs: 60_000 },
    deliversEachProposalOnce: true,
    membership: sequencerMembership,
    limitOptions,
    bugs: Object.keys(sequencerBugs),
    withBug: async (bug) => protocolOf(await sequencerCoreWith(bug as SequencerBug)),
  }
}

/** Where an operator acts, there are enough spares, and changes, to replace a small group entirely. */
function limitOptions(drawn: SimulationOptions): SimulationOptions {
  const leastMs = drawn.slowDiskMember === undefined ? 800 : 5_000
  const spares = drawn.administerEveryMs === 0 ? 0 : Math.min(drawn.spares + 1, 8 - drawn.members)
  return {
    ...drawn,
    spares,
    administerEveryMs: Math.ceil(drawn.administerEveryMs / 3),
    attemptTimeoutMs: Math.max(drawn.attemptTimeoutMs, leastMs),
  }
}
