/**
 * Snapshots for members that need entries which the leader has trimmed (dissertation, section 5.2).
 * A snapshot is the whole database of another member. The leader only tells a member that it needs
 * one (installSnapshot). The member fetches the snapshot, stores it beside its present state, and
 * then replaces its log and database with it in one transaction.
 */
import { assert } from '../../../common/assert.ts'
import type { MemberId } from '../../../common/member.ts'
import type { FetchSnapshot } from '../../protocol.ts'
import type { LogIndex, Position } from '../../replicated-log.ts'
import { haltsOf } from '../membership/applying.ts'
import { seatOf } from '../membership/configuration.ts'
import { decodeAppliedContext } from '../hard-state.ts'
import { noteTruncated } from '../replication/proposals.ts'
import type { Progress } from '../replication/progress.ts'
import { becomeFollower } from '../roles.ts'
import { refreshMembers } from '../membership/seats.ts'
import {
  commitTo,
  configurationOf,
  type FetchedSnapshot,
  type Leader,
  type Raft,
} from '../state.ts'
import { asIndex, emptyPrefixIndex, type InstallSnapshot } from '../types.ts'

/** The leader has trimmed entries that this follower needs, and tells it so. */
export function sendInstallSnapshot(raft: Raft, leader: Leader, progress: Progress): void {
  progress.state = 'needsSnapshot'
  // A removed member learns of its removal without a snapshot.
  if (seatOf(configurationOf(raft), progress.member) === undefined) return
  progress.restoring = true
  const { log, term } = raft
  const lastTerm = log.termAt(log.baseIndex)
  assert(lastTerm !== undefined, 'a log knows the term at its base')
  const source = bestSource(raft, leader, progress.member)
  raft.outbox.send.push({
    to: progress.member,
    message: { kind: 'installSnapshot', term, lastIndex: log.baseIndex, lastTerm, source },
  })
}

/** Prefers a follower that keeps up, to spare the leader. */
function bestSource(raft: Raft, leader: Leader, receiver: MemberId): MemberId {
  const halts = haltsOf(raft)
  let best: Progress | undefined
  for (const progress of leader.progress.values()) {
    const { member, state, matchIndex, activeTick } = progress
    const fit =
      member !== receiver &&
      !halts.has(member) &&
      state === 'replicate' &&
      matchIndex >= raft.log.baseIndex &&
      raft.now - activeTick <= raft.options.heartbeatTicks * 3
    if (fit && (best === undefined || matchIndex > best.matchIndex)) best = progress
  }
  return best?.member ?? raft.self
}

/**
 * A fetch in progress goes on even if the leader has trimmed more of its log since. If it started
 * over each time, it would never end under a constant load.
 */
export function receiveInstallSnapshot(raft: Raft, from: MemberId, message: InstallSnapshot): void {
  const { lastIndex, lastTerm, source } = message
  const { restoring } = raft
  // Entries up to the leader's base are committed. If this log has them, no snapshot is needed.
  if (raft.log.matches(lastIndex, lastTerm)) commitTo(raft, lastIndex)
  if (raft.commitIndex >= lastIndex) return
  if (restoring === undefined) {
    const others = raft.voters.filter((id) => ![raft.self, source, from].includes(id))
    const best = source === raft.self ? [from] : [...new Set([source, from])]
    fetchSnapshot(raft, { from: [...best, ...others], atLeast: lastIndex })
    return
  }
  if (restoring.kind !== 'fetching') return
  const atLeast = asIndex(Math.max(restoring.atLeast, lastIndex))
  // The members to fetch from may all be gone, so the new leader is added.
  if (restoring.from.includes(from)) raft.restoring = { ...restoring, atLeast }
  else fetchSnapshot(raft, { from: [from, ...restoring.from], atLeast })
}

function fetchSnapshot(raft: Raft, wanted: FetchSnapshot): void {
  raft.restoring = { kind: 'fetching', ...wanted }
  raft.outbox.fetch = wanted
}

/** A snapshot has arrived. All that it holds is committed. */
export function snapshotFetched(raft: Raft, { index, context }: Position): void {
  const { restoring } = raft
  if (restoring?.kind !== 'fetching') return
  raft.restoring = undefined
  if (context === undefined || index <= raft.commitIndex) return
  if (index < restoring.atLeast) {
    // Too old by now: the leader has trimmed entries after it.
    fetchSnapshot(raft, restoring)
    return
  }
  const { entryTerm, knownTerm, configuration } = decodeAppliedContext(context)
  assert(configuration !== undefined, 'a fetched snapshot holds a configuration')
  // Leaders of terms before knownTerm may lack entries of the snapshot. This member must not
  // follow them any more.
  if (knownTerm > raft.term) becomeFollower(raft, knownTerm, undefined)
  raft.restoring = { kind: 'fetched', index, entryTerm, configuration }
}

/**
 * Starts to install a fetched snapshot, if there is one, and returns its index. If the log has
 * reached the snapshot's last entry meanwhile, the snapshot is dropped: entries after it may have
 * been acknowledged to the leader. Otherwise no entry of this log after the snapshot is committed,
 * and the whole log can be replaced.
 */
export function beginInstall(raft: Raft): LogIndex | undefined {
  const { restoring, log } = raft
  if (restoring?.kind !== 'fetched') return undefined
  const { index, entryTerm } = restoring
  if (log.matches(index, entryTerm)) commitTo(raft, index)
  if (index <= raft.commitIndex) {
    raft.restoring = undefined
    return undefined
  }
  // A candidate could become leader, and a leader must keep its log.
  if (raft.role.kind !== 'follower') return undefined
  raft.restoring = { ...restoring, kind: 'installing' }
  return index
}

/** The snapshot has durably replaced the database and the log. */
export function snapshotInstalled(raft: Raft, snapshot: FetchedSnapshot): void {
  const { index, entryTerm, configuration } = snapshot
  raft.restoring = undefined
  const removed = raft.log.reset(index, entryTerm)
  raft.configurations.reset({ index, configuration })
  raft.commitIndex = index
  raft.deliveredIndex = index
  raft.appliedIndex = index
  raft.appliedDurablyIndex = index
  raft.trimmedIndex = index
  raft.verifiedIndex = emptyPrefixIndex
  raft.heldByAllIndex = asIndex(Math.min(raft.heldByAllIndex, index))
  refreshMembers(raft)
  // Proposals that were in the log are forwarded again. If the snapshot holds one already, the
  // state machine finds its result by the request id.
  noteTruncated(raft, removed)
}
