/**
 * The only functions that change a member's role, its term, or the leader that it knows. Other
 * files decide when to call them, mainly election.ts and step.ts.
 */
import { assert } from '../../common/assert.ts'
import type { MemberId } from '../../common/member.ts'
import { configurationEntry, noopEntry } from './log/entry.ts'
import { originKey, requeueForwarded } from './replication/proposals.ts'
import { newProgress } from './replication/progress.ts'
import { requeueInFlight } from './read-index.ts'
import { refreshMembers } from './membership/seats.ts'
import { finishHandover } from './election/transfer.ts'
import { configurationOf, type Leader, nextIndexAfter, type Raft } from './state.ts'
import { asIndex, asTerm, type Entry, emptyPrefixIndex, type Round, type Term } from './types.ts'

/** From any role. `term` is the present term or a later one. */
export function becomeFollower(
  raft: Raft,
  term: Term,
  leader: MemberId | undefined,
  { restartTimer = false } = {},
): void {
  const isLater = term > raft.term
  enterTerm(raft, term)
  if (restartTimer) restartElectionTimer(raft)
  if (raft.role.kind !== 'follower') {
    const left = raft.role
    raft.role = { kind: 'follower' }
    restartElectionTimer(raft)
    if (left.kind === 'leader') stepDown(raft, left, isLater)
  }
  follow(raft, leader)
}

/** Pre-vote (dissertation, section 9.6): the term stays the same. */
export function becomePreCandidate(raft: Raft): void {
  assert(raft.role.kind !== 'leader', 'a leader does not campaign')
  raft.role = { kind: 'preCandidate', votes: new Map([[raft.self, true]]) }
  restartElectionTimer(raft)
  follow(raft, undefined)
}

/** The candidate's own vote counts once it is durable, like any other. */
export function becomeCandidate(raft: Raft): void {
  assert(raft.role.kind !== 'leader', 'a leader does not campaign')
  enterTerm(raft, asTerm(raft.term + 1))
  raft.votedFor = raft.self
  raft.role = { kind: 'candidate', votes: new Map() }
  restartElectionTimer(raft)
  follow(raft, undefined)
}

/**
 * Opens the term with an entry of its own. Earlier entries can only be committed together with it,
 * and once it is committed, the leader knows what is committed (paper, section 8).
 */
export function becomeLeader(raft: Raft): Leader {
  assert(raft.role.kind === 'candidate', 'only a candidate becomes leader')
  assert(raft.votedFor === raft.self, 'a leader has voted for itself')
  const { log } = raft
  const termStartIndex = nextIndexAfter(log.lastIndex)
  const leader: Leader = {
    kind: 'leader',
    termStartIndex,
    progress: new Map(),
    forwarded: new Set(),
    heartbeatElapsed: 0,
    round: 0 as Round,
    readRequests: new Map(),
    readRounds: [],
    waitingMembers: new Set(),
    notedIndex: raft.commitIndex,
    change: undefined,
    transfer: undefined,
    removedSeats: [],
  }
  for (const seat of configurationOf(raft)?.seats ?? []) {
    if (seat.id !== raft.self) leader.progress.set(seat.id, newProgress(seat, termStartIndex, raft))
  }
  const opening = openingEntry(raft, termStartIndex)
  log.append(opening)
  if (opening.kind === 'configuration') {
    const { index, configuration } = opening
    raft.configurations.append({ index, configuration })
  }
  raft.uncommittedBytes = 0
  for (let index = raft.commitIndex + 1; index <= log.lastIndex; index += 1) {
    const entry = log.entryAt(asIndex(index))
    raft.uncommittedBytes += entry.bytes.length
    if (entry.kind === 'command') leader.forwarded.add(originKey(entry.origin))
  }
  raft.role = leader
  raft.restoring = undefined
  follow(raft, raft.self)
  return leader
}

/** The first entry of a group is the configuration that it was formed with. */
function openingEntry(raft: Raft, index: Leader['termStartIndex']): Entry {
  const { term } = raft
  const configuration = configurationOf(raft)
  if (raft.log.lastIndex > 0 || configuration === undefined) return noopEntry(index, term)
  return configurationEntry({ index, term, configuration })
}

/**
 * `isLater`: a later term has ended the leadership. The successor of a leadership transfer may have
 * begun that term.
 */
function stepDown(raft: Raft, left: Leader, isLater: boolean): void {
  const { change, transfer } = left
  requeueInFlight(raft, left)
  const lost = (message: string) => ({ code: 'UNAVAILABLE', definite: false, message }) as const
  if (change !== undefined) {
    const error = lost('This member no longer leads. The change may still take effect.')
    raft.outbox.administered.push({ id: change, error })
  }
  if (transfer?.action !== undefined) {
    const { to, action } = transfer
    const message = `This member no longer leads. Member ${to} may still take over.`
    const untilTick = raft.now + raft.options.electionMaxTicks
    if (isLater && transfer.told) raft.handover = { to, action, untilTick }
    else raft.outbox.administered.push({ id: action, error: lost(message) })
  }
  refreshMembers(raft)
}

export function restartElectionTimer(raft: Raft): void {
  const { electionMinTicks, electionMaxTicks } = raft.options
  raft.electionElapsed = 0
  raft.electionTimeout = raft.random.integer(electionMinTicks, electionMaxTicks)
}

/**
 * The term never falls. Messages that wait for a write belong to the earlier term and are dropped.
 */
function enterTerm(raft: Raft, term: Term): void {
  assert(term >= raft.term, 'the term never falls')
  if (term === raft.term) return
  raft.term = term
  raft.votedFor = undefined
  raft.hardStateChanged = true
  raft.verifiedIndex = emptyPrefixIndex
  raft.outbox.afterPersist = []
  raft.outbox.acknowledgeUpTo = undefined
}

/** What was sent to the former leader may be lost: requests and proposals are sent again. */
function follow(raft: Raft, leader: MemberId | undefined): void {
  if (leader === raft.leader) return
  raft.leader = leader
  if (leader === undefined) raft.leaderlessSince = raft.now
  else finishHandover(raft, leader)
  requeueForwarded(raft)
  requeueInFlight(raft, undefined)
}
