/**
 * Heartbeats: they show followers that the leader is alive, carry the commit index, and ask for
 * the confirmation that linearizable reads need. They are messages of their own, small and the
 * same for all followers, so that they never wait behind a large append.
 */
import { assert } from '../../../common/assert.ts'
import type { MemberId } from '../../../common/member.ts'
import type { LogIndex } from '../../replicated-log.ts'
import { byLongestLog, isActive, type Progress } from '../replication/progress.ts'
import { commitTo, type Leader, type Raft } from '../state.ts'
import { asIndex, type CommitAdvanced, type Heartbeat, type Term } from '../types.ts'

export function sendHeartbeats(raft: Raft, leader: Leader): void {
  leader.heartbeatElapsed = 0
  if (raft.peers.length === 0) return
  raft.outbox.send.push({ to: 'others', message: heartbeat(raft, leader) })
  for (const progress of leader.progress.values()) progress.toldCommit = raft.commitIndex
}

/**
 * Starts a read round with just enough followers for a quorum: those that confirmed the last round,
 * and among equals those that get appends first. So the others can sleep. If one does not answer, the
 * next regular heartbeat asks all followers. So this heartbeat does not reset the heartbeat timer.
 */
export function sendRound(raft: Raft, leader: Leader): void {
  const isLive = (one: Progress) => Number(isActive(one, raft.now, 2 * raft.options.heartbeatTicks))
  const due = [...leader.progress.values()]
    .filter(({ member }) => raft.voters.includes(member))
    .sort((a, b) => isLive(b) - isLive(a) || b.ackedRound - a.ackedRound || byLongestLog(a, b))
    .slice(0, raft.quorum - (raft.isVoter ? 1 : 0))
  const message = heartbeat(raft, leader)
  for (const progress of due) {
    raft.outbox.send.push({ to: progress.member, message })
    progress.toldCommit = raft.commitIndex
  }
}

function heartbeat(raft: Raft, leader: Leader): Heartbeat {
  return {
    kind: 'heartbeat',
    term: raft.term,
    round: leader.round,
    commitIndex: raft.commitIndex,
    commitTerm: commitTerm(raft),
    heldByAll: raft.heldByAllIndex,
  }
}

/**
 * Sends a new commit index at once to the members where a caller waits for it: those that proposed
 * what is now committed, and those that were just given a read index. The others learn it from the
 * next append or heartbeat, which saves a message and a transaction for each commit.
 */
export function announceCommit(raft: Raft, leader: Leader): void {
  if (leader.waitingMembers.size === 0) return
  const unsynced: MemberId[] = []
  for (const progress of leader.progress.values()) {
    if (!leader.waitingMembers.has(progress.member)) continue
    if (progress.toldCommit >= raft.commitIndex) continue
    progress.toldCommit = raft.commitIndex
    unsynced.push(progress.member)
  }
  leader.waitingMembers.clear()
  if (unsynced.length === 0) return
  const { term, commitIndex } = raft
  const message: CommitAdvanced = {
    kind: 'commitAdvanced',
    term,
    commitIndex,
    commitTerm: commitTerm(raft),
  }
  if (unsynced.length === raft.peers.length) raft.outbox.send.push({ to: 'others', message })
  else for (const to of unsynced) raft.outbox.send.push({ to, message })
}

/** Callers wait for committed commands at the members that proposed them. */
export function noteProposers(raft: Raft, leader: Leader): void {
  for (let index = leader.notedIndex + 1; index <= raft.commitIndex; index += 1) {
    const entry = raft.log.entryAt(asIndex(index))
    if (entry.kind === 'command') leader.waitingMembers.add(entry.origin.member)
    else for (const member of leader.progress.keys()) leader.waitingMembers.add(member)
  }
  leader.notedIndex = raft.commitIndex
}

/**
 * If this log has the leader's term at the leader's commit index, it equals the leader's log up to
 * there (Log Matching), even if no append of this term has arrived yet.
 */
export function followCommit(raft: Raft, commitIndex: LogIndex, term: Term): void {
  if (raft.restoring?.kind === 'installing') return
  if (raft.log.matches(commitIndex, term)) commitTo(raft, commitIndex)
}

/**
 * Replies at once, even if the term is not durable yet. A leader counts the replies to know that
 * no later leader has been elected. For that it is enough that votes are durable: a later leader
 * needs the vote of at least one member of any quorum that replies.
 */
export function receiveHeartbeat(raft: Raft, from: MemberId, message: Heartbeat): void {
  followCommit(raft, message.commitIndex, message.commitTerm)
  if (message.heldByAll > raft.heldByAllIndex) raft.heldByAllIndex = message.heldByAll
  const { term, round } = message
  raft.outbox.send.push({ to: from, message: { kind: 'heartbeatReply', term, round } })
}

/**
 * Updates the index up to which every member has the log durably, so that all may trim it. The
 * index never falls, because later leaders have these entries, too.
 */
export function noteHeldByAll(raft: Raft, leader: Leader): void {
  let held: number = raft.log.durableIndex
  for (const { matchIndex } of leader.progress.values()) held = Math.min(held, matchIndex)
  if (held > raft.heldByAllIndex) raft.heldByAllIndex = asIndex(held)
}

function commitTerm(raft: Raft): Term {
  const term = raft.log.termAt(raft.commitIndex)
  assert(term !== undefined, 'the log holds the term at its commit index')
  return term
}
