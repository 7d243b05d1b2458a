/**
 * The leader's side of replication: sends appends without waiting for the answers to earlier ones,
 * and handles the answers (paper, section 5.3). commit-rule.ts decides what is committed;
 * progress.ts keeps what the leader knows of each follower.
 */
import { assert } from '../../../common/assert.ts'
import type { MemberId } from '../../../common/member.ts'
import type { LogIndex } from '../../replicated-log.ts'
import { announceCommit, noteHeldByAll, noteProposers } from '../election/heartbeat.ts'
import { sizeOf } from '../log/log.ts'
import { sendInstallSnapshot } from '../log/snapshot.ts'
import type { Leader, Raft } from '../state.ts'
import { type Append, type AppendAccepted, type AppendRefused, asIndex } from '../types.ts'
import { advanceCommit } from './commit-rule.ts'
import {
  becomeProbe,
  byLongestLog,
  isActive,
  isOpen,
  noteAccepted,
  noteAppendSent,
  noteRefused,
  type Progress,
} from './progress.ts'

/**
 * Called for each Ready, so that all proposals since the last one leave in one append. Appends
 * leave while this member's own disk writes the same entries (dissertation, section 10.2.1): they
 * promise nothing about that disk.
 */
export function replicate(raft: Raft, leader: Leader): void {
  noteProposers(raft, leader)
  if (isAnyBehind(raft, leader)) sendAppends(raft, leader)
  announceCommit(raft, leader)
}

function isAnyBehind(raft: Raft, leader: Leader): boolean {
  for (const progress of leader.progress.values()) {
    if (progress.nextIndex <= raft.log.lastIndex || progress.state === 'probe') return true
  }
  return false
}

function sendAppends(raft: Raft, leader: Leader): void {
  const built = new Map<LogIndex, Append>()
  const sent: Append[][] = []
  const prompt = promptFollowers(raft, leader)
  for (const progress of leader.progress.values()) {
    const isDue = prompt.has(progress.member) || isSpareDue(raft, leader, progress)
    sent.push(isDue ? sendTo(raft, leader, progress, built) : [])
  }
  emit(raft, leader, sent)
}

/**
 * The followers that get all new entries at once: just enough for a quorum, and those where a
 * caller waits. The others are spare, and wait, because each message costs processor time at both
 * ends. The leader prefers the followers with the longest matching logs, and among equals the ones
 * that got there first. So a slow or dead follower delays commits until the next heartbeat at most.
 * Then another one takes its place.
 */
function promptFollowers(raft: Raft, leader: Leader): ReadonlySet<MemberId> {
  const { now, options, voters } = raft
  const fastest = [...leader.progress.values()]
    .filter((follower) => voters.includes(follower.member))
    .filter((follower) => isActive(follower, now, options.heartbeatTicks * 3))
    .sort(byLongestLog)
    .slice(0, raft.quorum - (raft.isVoter ? 1 : 0))
  return new Set([...fastest.map(({ member }) => member), ...leader.waitingMembers])
}

/** A spare follower gets its entries when a heartbeat wakes it anyway, or after a pause. */
function isSpareDue({ now, options }: Raft, leader: Leader, progress: Progress): boolean {
  const pauseTicks = leader.heartbeatElapsed === 0 ? 0 : options.heartbeatTicks
  return progress.state !== 'replicate' || now - progress.sentTick > pauseTicks
}

function sendTo(
  raft: Raft,
  leader: Leader,
  progress: Progress,
  built: Map<LogIndex, Append>,
): Append[] {
  const appends: Append[] = []
  while (isOpen(progress, raft.options)) {
    const probes = progress.state === 'probe'
    if (progress.nextIndex > raft.log.lastIndex && !probes) break
    if (progress.nextIndex <= raft.log.baseIndex) {
      sendInstallSnapshot(raft, leader, progress)
      break
    }
    const append = built.get(progress.nextIndex) ?? appendFrom(raft, progress.nextIndex)
    built.set(progress.nextIndex, append)
    const lastIndex = asIndex(append.prevIndex + append.entries.length)
    noteAppendSent(progress, { lastIndex, sizeBytes: sizeOf(append.entries), sentTick: raft.now })
    progress.toldCommit = raft.commitIndex
    appends.push(append)
  }
  return appends
}

function appendFrom(raft: Raft, nextIndex: LogIndex, countMax?: number): Append {
  const { log, term, commitIndex, options } = raft
  const prevIndex = asIndex(nextIndex - 1)
  const prevTerm = log.termAt(prevIndex)
  assert(prevTerm !== undefined, 'the log holds what an append follows on')
  const count = countMax ?? options.appendEntriesMax
  const entries = log.batchFrom(nextIndex, count, options.appendSizeMaxBytes)
  return { kind: 'append', term, prevIndex, prevTerm, commitIndex, entries }
}

/** If all followers get the same appends, they are sent to `others` and encoded once. */
function emit(raft: Raft, leader: Leader, sent: readonly (readonly Append[])[]): void {
  const { send } = raft.outbox
  const first = sent[0]
  if (first === undefined) return
  const allEqual = sent.every(
    (appends) => appends.length === first.length && appends.every((one, i) => one === first[i]),
  )
  if (allEqual) {
    for (const message of first) send.push({ to: 'others', message })
    return
  }
  let place = 0
  for (const to of leader.progress.keys()) {
    for (const message of sent[place] ?? []) send.push({ to, message })
    place += 1
  }
}

export function receiveAccepted(
  raft: Raft,
  leader: Leader,
  from: MemberId,
  { matchIndex }: AppendAccepted,
): void {
  const progress = leader.progress.get(from)
  if (progress === undefined) return
  assert(matchIndex <= raft.log.lastIndex, 'a follower matches no more than its leader holds')
  progress.activeTick = raft.now
  if (noteAccepted(progress, matchIndex, raft.now)) advanceCommit(raft, leader)
  const isNear = matchIndex + raft.options.retainEntriesMax / 2 >= raft.log.lastIndex
  if (isNear) progress.restoring = false
  noteHeldByAll(raft, leader)
}

/**
 * Goes back a whole term at a time (paper, end of section 5.3). At hintIndex the follower has its
 * last entry whose term is at most prevTerm. Entries of this log after that index with a term
 * later than hintTerm cannot match either.
 */
export function receiveRefused(
  raft: Raft,
  leader: Leader,
  from: MemberId,
  { prevIndex, hintIndex, hintTerm }: AppendRefused,
): void {
  const progress = leader.progress.get(from)
  if (progress === undefined) return
  progress.activeTick = raft.now
  const meetIndex = raft.log.lastIndexOfTermAtMost(hintIndex, hintTerm)
  if (!noteRefused(progress, { refusedIndex: prevIndex, meetIndex })) return
  // The logs differ already where this one begins: no append can help.
  if (progress.nextIndex <= raft.log.baseIndex || hintIndex < raft.log.baseIndex) {
    sendInstallSnapshot(raft, leader, progress)
  }
}

/**
 * Called when a follower answers a heartbeat. If it has acknowledged nothing for a heartbeat
 * interval longer than it usually needs, the appends in flight may be lost. Then the leader sends a
 * probe, which the follower refuses if it lacks entries.
 */
export function probeIfSilent(raft: Raft, leader: Leader, progress: Progress): void {
  const waitTicks = progress.shortestTicks.value + raft.options.heartbeatTicks
  const since = (tick: number) => raft.now - tick
  if (since(progress.sentTick) < waitTicks) return
  switch (progress.state) {
    case 'probe':
      if (progress.restoring && progress.nextIndex > raft.log.baseIndex) sendProbe(raft, progress)
      else progress.probeOut = false
      return
    case 'needsSnapshot':
      // It may have the entry at the base of this log by now.
      becomeProbe(progress)
      progress.nextIndex = asIndex(Math.max(progress.nextIndex, raft.log.baseIndex + 1))
      sendProbe(raft, progress)
      return
    case 'replicate':
      if (progress.matchIndex >= raft.log.lastIndex) return
      if (since(progress.movedTick) < waitTicks) return
      // The log may have been trimmed beyond what the follower has.
      if (progress.nextIndex <= raft.log.baseIndex) sendInstallSnapshot(raft, leader, progress)
      else sendProbe(raft, progress)
      return
  }
}

/**
 * Asks whether the follower has the entry before nextIndex. It holds no entries, because the
 * follower would often refuse them.
 */
function sendProbe(raft: Raft, progress: Progress): void {
  progress.sentTick = raft.now
  progress.probeOut = true
  const message = appendFrom(raft, progress.nextIndex, 0)
  raft.outbox.send.push({ to: progress.member, message })
}
