/** Raft for the simulator. */
import type { Random } from '../../../common/random.ts'
import { IdentifiedCore } from '../../../replication/identity/identified-core.ts'
import { raftCodec } from '../../../replication/raft/codec.ts'
import { RaftCore } from '../../../replication/raft/core.ts'
import type { RaftOptions } from '../../../replication/raft/options.ts'
import { asDisk, asIncarnation, type RaftMessage } from '../../../replication/raft/types.ts'
import { raftBugs, raftCoreWith } from './bugs.ts'
import { createRaftChecks } from './checks.ts'
import { raftMembership } from './membership.ts'
import type { SimulatedProtocol } from '../types.ts'

/**
 * Small limits, so that windows fill, batches are split and logs are trimmed within a short run.
 * Each start draws its own, so that a new leader sometimes sends its first entry apart from older
 * ones.
 */
function drawLimits(random: Random): Partial<RaftOptions> {
  return {
    trimStepEntries: random.integer(1, 8),
    retainEntriesMax: random.integer(1, 40),
    retainSizeMaxBytes: random.integer(1, 4) * 1024,
    promoteLagEntries: random.integer(1, 16),
    appendEntriesMax: random.integer(1, 8),
    appendSizeMaxBytes: 1024,
    inflightAppendsMax: 4,
    forwardProposalsMax: 3,
    deliverAheadEntriesMax: 32,
  }
}

export const raftProtocol = { ...protocolOf(RaftCore), identifiedCore: IdentifiedCore }

function protocolOf(Core: typeof RaftCore): SimulatedProtocol<RaftMessage, RaftCore> {
  return {
    name: 'raft',
    codec: raftCodec,
    tickMs: 10,
    createCore: ({ self, addresses, random, durable }) =>
      new Core({
        self,
        members: addresses,
        newDisk: asDisk(random.integer(1, 2 ** 50)),
        random,
        durable,
        incarnation: asIncarnation(random.integer(1, 2 ** 50)),
        options: drawLimits(random),
      }),
    createChecks: createRaftChecks,
    // With a slow disk in every quorum and one entry per append, a group orders ten commands a second.
    liveness: { needs: 'majority', withinMs: 120_000 },
    deliversEachProposalOnce: false,
    membership: raftMembership,
    bugs: Object.keys(raftBugs),
    withBug: async (bug) => protocolOf(await raftCoreWith(bug as keyof typeof raftBugs)),
  }
}
