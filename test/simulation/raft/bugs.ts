/** Bugs to plant in Raft's core: each breaks one of its rules, and the simulator must notice. */
import type { RaftCore } from '../../../replication/raft/core.ts'
import type { SourceEdit } from '../../../lab/torture/source-edit.ts'
import { importEdited } from '../edited-source.ts'

export const raftBugs = {
  /** A vote is sent before it is durable. */
  voteBeforeDurable: [
    {
      file: 'election/election.ts',
      find: 'afterPersist.push({ to: from, message: reply })',
      replace: 'send.push({ to: from, message: reply })',
    },
  ],
  /** A member votes for several candidates in one term. */
  voteTwice: [
    {
      file: 'election/election.ts',
      find: 'raft.votedFor === undefined || raft.votedFor === candidate',
      replace: 'true',
    },
  ],
  /** An entry of an earlier term is committed by counting replicas (figure 8). */
  commitOlderTerm: [
    {
      file: 'replication/commit-rule.ts',
      find: 'raft.log.termAt(index) !== raft.term',
      replace: 'false',
    },
  ],
  /** A late answer to an earlier heartbeat confirms the latest round of reads. */
  lateReadAck: [
    {
      file: 'read-index.ts',
      find: 'if (round > progress.ackedRound) progress.ackedRound = round',
      replace: 'progress.ackedRound = leader.round',
    },
  ],
  /** A new leader serves reads before an entry of its term is committed. */
  readBeforeTermCommit: [
    {
      file: 'read-index.ts',
      find: 'raft.commitIndex < leader.termStartIndex',
      replace: 'false',
    },
  ],
  /** A follower acknowledges entries before they are durable. */
  ackBeforePersist: [
    {
      file: 'replication/receive-append.ts',
      find: 'raft.outbox.acknowledgeUpTo = raft.verifiedIndex',
      replace: `raft.outbox.send.push({
        to: from,
        message: { kind: 'appendAccepted', term: raft.term, matchIndex: raft.verifiedIndex },
      })`,
    },
  ],
  /** A finished write counts for entries that have replaced the written ones. */
  confirmReplaced: [
    { file: 'log/log.ts', find: 'lower(this.#inFlight, kept)', replace: 'this.#inFlight' },
  ],
  /** One member fewer than a majority is a quorum. */
  quorumOneLess: [
    {
      file: 'membership/seats.ts',
      find: 'quorumOf(raft.voters.length)',
      replace: 'quorumOf(raft.voters.length) - 1',
    },
  ],
  /** A member that has lost its disk still counts. */
  countAnyDisk: [
    { file: 'membership/seats.ts', find: 'seat?.disk === disk', replace: 'seat !== undefined' },
  ],
  /** A new leader changes the group before an entry of its term is committed. */
  changeBeforeTermCommit: [
    {
      file: 'membership/membership.ts',
      find: 'raft.commitIndex < leader.termStartIndex',
      replace: 'false',
    },
  ],
  /** A change of the group begins before the last one is committed. */
  changeTwiceAtOnce: [
    {
      file: 'membership/membership.ts',
      find: 'isChanging(raft) || leader.change !== undefined',
      replace: 'false',
    },
  ],
  /** A halted member counts as up to date when another one is removed. */
  removeBesideHalted: [
    { file: 'membership/membership.ts', find: 'return haltObstacle(', replace: 'return void (' },
  ],
  /** A joining member gets its vote for its log alone, even if it has halted. */
  promoteHalted: [
    {
      file: 'membership/membership.ts',
      find: '!hasAppliedItsSeat(raft, progress)',
      replace: 'false',
    },
  ],
  /** Learners count in quorums. */
  learnerCounts: [
    {
      file: 'membership/seats.ts',
      find: 'votersOf(configuration)',
      replace: '(configuration?.seats ?? []).map(({ id }) => id)',
    },
  ],
  /** Entries behind an installed snapshot stay in the log. */
  installKeepsTail: [
    {
      file: 'log/snapshot.ts',
      find: 'const removed = raft.log.reset(index, entryTerm)',
      replace: `const removed = raft.log.reset(index, entryTerm)
        for (const entry of removed) if (entry.index > index) raft.log.append(entry)`,
    },
  ],
  /** A member installs a snapshot, and stays in an earlier term than that of the snapshot. */
  installForgetsTerm: [
    { file: 'log/snapshot.ts', find: 'knownTerm > raft.term', replace: 'false' },
  ],
  /** A majority of the configured members is enough to form the group. */
  foundWithoutAll: [
    {
      file: 'membership/formation.ts',
      find: 'seats.length === configured.length',
      replace: 'seats.length > configured.length / 2',
    },
  ],
  /** The log is trimmed up to what is applied, though a crash may still undo that. */
  trimBeyondDurable: [
    { file: 'log/trim.ts', find: 'raft.appliedDurablyIndex', replace: 'raft.appliedIndex' },
  ],
} as const satisfies Readonly<Record<string, readonly SourceEdit[]>>

export type RaftBug = keyof typeof raftBugs

export async function raftCoreWith(bug: RaftBug): Promise<typeof RaftCore> {
  const core = 'replication/raft/core.ts'
  return (await importEdited<{ RaftCore: typeof RaftCore }>(core, raftBugs[bug])).RaftCore
}
