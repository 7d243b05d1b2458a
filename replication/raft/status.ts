/**
 * The status of a member, for operators and dashboards. Programs must not base decisions on it.
 */
import type { MemberId } from '../../common/member.ts'
import type { Activity, CoreStatus } from '../protocol.ts'
import { lacksMajority, outsiderReason } from './availability.ts'
import { seatOf } from './membership/configuration.ts'
import { configurationOf, type Raft } from './state.ts'

export function statusOf(raft: Raft): CoreStatus {
  const { latest } = raft.configurations
  const { role } = raft
  return {
    members: knownMembers(raft).map((id) => ({
      id,
      lastHeardTicksAgo: ticksSinceHeard(raft, id),
      details: memberDetails(raft, id),
    })),
    protocolDetails: {
      term: raft.term,
      role: role.kind,
      leader: raft.leader ?? null,
      votedFor: raft.votedFor ?? null,
      disk: raft.disk,
      configuration: latest?.configuration.seats ?? null,
      configurationIndex: latest?.index ?? null,
      configurationCommitted: latest !== undefined && latest.index <= raft.commitIndex,
      /**
       * Members without a seat, which wait to be added or to replace a member that lost its disk.
       */
      outsiders: [...raft.outsiders]
        .filter(([, { heardTick }]) => raft.now - heardTick <= raft.options.discoverTicks * 20)
        .map(([id, { disk }]) => ({ id, disk })),
      outside: outsiderReason(raft) ?? null,
      lacksMajority: lacksMajority(raft),
      transferring: role.kind === 'leader' ? (role.transfer?.to ?? null) : null,
      restoring: raft.restoring?.kind ?? null,
      firstIndex: raft.log.baseIndex + 1,
      lastIndex: raft.log.lastIndex,
      durableIndex: raft.log.durableIndex,
      commitIndex: raft.commitIndex,
      deliveredIndex: raft.deliveredIndex,
      appliedIndex: raft.appliedIndex,
      heldByAllIndex: raft.heldByAllIndex,
      pendingProposals: raft.proposals.byId.size,
      pendingBarriers: raft.barriers.waiting.size + (raft.barriers.inFlight?.ids.size ?? 0),
    },
  }
}

function knownMembers(raft: Raft): readonly MemberId[] {
  const seats = configurationOf(raft)?.seats ?? raft.configured
  return seats.map(({ id }) => id)
}

function ticksSinceHeard(raft: Raft, id: MemberId): number | undefined {
  const heard = raft.lastHeard.get(id)
  return heard === undefined ? undefined : raft.now - heard
}

function memberDetails(raft: Raft, id: MemberId): Readonly<Record<string, unknown>> {
  const seat = seatOf(configurationOf(raft), id)
  const role = id === raft.leader ? 'leader' : (seat?.role ?? 'outsider')
  const progress = raft.role.kind === 'leader' ? raft.role.progress.get(id) : undefined
  if (progress === undefined) return { role }
  const { state, matchIndex, nextIndex, inflight, diskLost, restoring } = progress
  return {
    role,
    state,
    matchIndex,
    nextIndex,
    inflightAppends: inflight.length,
    diskLost,
    restoring,
  }
}

/**
 * A follower is idle until a heartbeat is late. A leader is idle when all followers answer, and know
 * that the whole log is committed.
 */
export function activityOf(raft: Raft): Activity {
  const { role, log, now, electionElapsed } = raft
  const { heartbeatTicks } = raft.options
  if (role.kind !== 'leader') {
    if (raft.leader === undefined) return 'busy'
    if (electionElapsed >= 2 * heartbeatTicks) return 'overdue'
    return electionElapsed < heartbeatTicks ? 'idle' : 'busy'
  }
  for (const { matchIndex, toldCommit, activeTick } of role.progress.values()) {
    const isBehind = Math.min(matchIndex, toldCommit) < log.lastIndex
    if (isBehind || now - activeTick > 2 * heartbeatTicks) return 'busy'
  }
  return role.transfer === undefined && role.readRounds.length === 0 ? 'idle' : 'busy'
}
