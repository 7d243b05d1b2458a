/**
 * Linearizable reads without a log entry (dissertation, section 6.4). The leader notes its commit
 * index as the read index, then confirms by a round of heartbeats to a quorum that it still leads.
 * A replica may read once it has applied that index. Reads that wait at the same time share one
 * request to the leader and one round.
 *
 * Rounds are numbered, and a reply repeats the number of its heartbeat. So a late reply to an
 * earlier round never counts for a later one.
 */
import type { ErrorCode } from '../../common/errors.ts'
import type { MemberId } from '../../common/member.ts'
import type { BarrierId } from '../protocol.ts'
import type { LogIndex } from '../replicated-log.ts'
import { refusalReason } from './availability.ts'
import { sendRound } from './election/heartbeat.ts'
import { isQuorum } from './membership/seats.ts'
import type { Progress } from './replication/progress.ts'
import type { Leader, Raft, ReadRound } from './state.ts'
import type { ReadIndexReply, ReadIndexRequest, ReadToken, Round } from './types.ts'

/** So many rounds overlap. Between distant members, a read then need not wait for an earlier one. */
const ROUNDS_MAX = 4

export function readBarrier(raft: Raft, id: BarrierId): void {
  const { waiting, inFlight } = raft.barriers
  const reason = refusalReason(raft)
  if (reason !== undefined) {
    reject(raft, id, 'UNAVAILABLE', reason)
    return
  }
  const count = waiting.size + (inFlight?.ids.size ?? 0)
  if (count >= raft.options.pendingBarriersMax) {
    const message = `${count} reads are already waiting at this replica.`
    reject(raft, id, 'OVERLOADED', message)
    return
  }
  waiting.add(id)
}

export function abandonBarrier(raft: Raft, id: BarrierId): void {
  raft.barriers.waiting.delete(id)
  raft.barriers.inFlight?.ids.delete(id)
  if (raft.role.kind === 'leader') for (const { local } of raft.role.readRounds) local.delete(id)
}

/** Sends a request to the leader, or starts a round if this member leads. */
export function drainBarriers(raft: Raft): void {
  if (raft.role.kind === 'leader') {
    beginRound(raft, raft.role)
    return
  }
  if (raft.leader === undefined || raft.barriers.inFlight !== undefined) return
  if (raft.barriers.waiting.size > 0) ask(raft, raft.leader)
}

/** A request or its reply may be lost: sends a new one for all barriers that wait by now. */
export function tickBarriers(raft: Raft): void {
  const { leader, barriers } = raft
  const { inFlight } = barriers
  const waitTicks = barriers.shortestTicks.value + raft.options.readRetryTicks
  if (inFlight === undefined || raft.now - inFlight.askedTick < waitTicks) return
  if (leader === undefined || inFlight.ids.size === 0) requeueInFlight(raft, undefined)
  else ask(raft, leader)
}

function ask(raft: Raft, leader: MemberId): void {
  const { barriers, incarnation } = raft
  const token = barriers.nextToken
  barriers.nextToken = (token + 1) as ReadToken
  const ids = barriers.inFlight?.ids ?? new Map<BarrierId, ReadToken>()
  for (const id of barriers.waiting) ids.set(id, token)
  const timed = barriers.inFlight?.timed ?? { token, askedTick: raft.now }
  barriers.inFlight = { ids, askedTick: raft.now, timed }
  barriers.waiting.clear()
  raft.outbox.send.push({ to: leader, message: { kind: 'readIndexRequest', incarnation, token } })
}

/**
 * The read index holds for all barriers that came before its request was sent. That need not be the
 * latest request: a leader that is slow, or far away, answers each only after it has been repeated.
 */
export function receiveReadIndexReply(raft: Raft, message: ReadIndexReply): void {
  const { inFlight } = raft.barriers
  if (message.incarnation !== raft.incarnation || inFlight === undefined) return
  if (inFlight.timed !== undefined && inFlight.timed.token <= message.token) {
    raft.barriers.shortestTicks.sample(raft.now - inFlight.timed.askedTick)
    inFlight.timed = undefined
  }
  const covered = [...inFlight.ids].flatMap(([id, first]) => (first <= message.token ? id : []))
  for (const id of covered) inFlight.ids.delete(id)
  if (inFlight.ids.size === 0) raft.barriers.inFlight = undefined
  pass(raft, covered, message.readIndex)
}

/** Replaces an earlier request of the same member. The later one covers its barriers, too. */
export function receiveReadIndexRequest(
  raft: Raft,
  from: MemberId,
  message: ReadIndexRequest,
): void {
  if (raft.role.kind === 'leader') raft.role.readRequests.set(from, message)
}

/** A leader knows what is committed only once an entry of its term is (section 6.4, step 1). */
function beginRound(raft: Raft, leader: Leader): void {
  const { waiting } = raft.barriers
  confirmRounds(raft, leader)
  if (leader.readRounds.length >= ROUNDS_MAX) return
  if (waiting.size === 0 && leader.readRequests.size === 0) return
  if (raft.commitIndex < leader.termStartIndex) return
  leader.round = (leader.round + 1) as Round
  leader.readRounds.push({
    round: leader.round,
    readIndex: raft.commitIndex,
    local: new Set(waiting),
    remote: new Map(leader.readRequests),
  })
  waiting.clear()
  leader.readRequests.clear()
  if (isQuorum(raft, 0)) confirmRounds(raft, leader)
  else sendRound(raft, leader)
}

/** A follower has replied to a heartbeat of `round`, so it was still in this leader's term. */
export function recordRoundReply(
  raft: Raft,
  leader: Leader,
  progress: Progress,
  round: Round,
): void {
  if (round > progress.ackedRound) progress.ackedRound = round
  confirmRounds(raft, leader)
}

/** Also called without a reply: a change of the voters may have made the replies a quorum. */
function confirmRounds(raft: Raft, leader: Leader): void {
  const { progress, readRounds } = leader
  for (let [oldest] = readRounds; oldest !== undefined; [oldest] = readRounds) {
    let answered = 0
    for (const voter of raft.voters) {
      if ((progress.get(voter)?.ackedRound ?? 0) >= oldest.round) answered += 1
    }
    if (!isQuorum(raft, answered)) return
    readRounds.shift()
    finishRound(raft, leader, oldest)
  }
}

function finishRound(raft: Raft, leader: Leader, readRound: ReadRound): void {
  const { readIndex } = readRound
  pass(raft, readRound.local, readIndex)
  for (const [to, { incarnation, token }] of readRound.remote) {
    leader.waitingMembers.add(to)
    raft.outbox.send.push({
      to,
      message: { kind: 'readIndexReply', incarnation, token, readIndex },
    })
  }
}

/**
 * The request in flight may never be answered, so its barriers wait for the next one. `left`: the
 * leadership that this member has just lost, with the barriers of its read rounds.
 */
export function requeueInFlight(raft: Raft, left: Leader | undefined): void {
  const { barriers } = raft
  for (const { local } of left?.readRounds ?? []) for (const id of local) barriers.waiting.add(id)
  for (const id of barriers.inFlight?.ids.keys() ?? []) barriers.waiting.add(id)
  barriers.inFlight = undefined
}

/** Called while this member refuses reads. `reason` comes from refusalReason(). */
export function rejectBarriers(raft: Raft, reason: string): void {
  requeueInFlight(raft, undefined)
  for (const id of raft.barriers.waiting) reject(raft, id, 'UNAVAILABLE', reason)
  raft.barriers.waiting.clear()
}

/** Always definite, because a read has no effect. */
function reject(raft: Raft, id: BarrierId, code: ErrorCode, message: string): void {
  raft.outbox.rejected.push({ kind: 'barrier', id, code, definite: true, message })
}

function pass(raft: Raft, ids: Iterable<BarrierId>, index: LogIndex): void {
  for (const id of ids) raft.outbox.barriers.push({ id, index })
}
