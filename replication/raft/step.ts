/**
 * Handles a message: first compares its term with this member's (paper, section 5.1), the same way
 * for all kinds, then hands it to the function for its kind.
 */
import { assert } from '../../common/assert.ts'
import type { MemberId } from '../../common/member.ts'
import {
  isSeated,
  receivePreVote,
  receivePreVoteReply,
  receiveTimeoutNow,
  receiveVote,
  receiveVoteReply,
  hearsLeader,
} from './election/election.ts'
import {
  noteOutsider,
  receiveDiscoverReply,
  receiveDiscover,
  receiveDiscovered,
} from './membership/formation.ts'
import { receiveApplyReport, sendApplyReport } from './membership/applying.ts'
import { receiveForward } from './replication/proposals.ts'
import { followCommit, receiveHeartbeat } from './election/heartbeat.ts'
import { noteDelay } from './election/patience.ts'
import { recordRoundReply, receiveReadIndexReply, receiveReadIndexRequest } from './read-index.ts'
import { receiveAppend } from './replication/receive-append.ts'
import { probeIfSilent, receiveAccepted, receiveRefused } from './replication/replication.ts'
import { isActive } from './replication/progress.ts'
import { receiveInstallSnapshot } from './log/snapshot.ts'
import { becomeFollower } from './roles.ts'
import { comesFromSeat } from './membership/seats.ts'
import type { Leader, Raft } from './state.ts'
import type { DiskId, HeartbeatReply, RaftBody, RaftMessage, Term } from './types.ts'

type Message<Kind extends RaftMessage['kind']> = Extract<RaftMessage, { readonly kind: Kind }>
type Handlers = {
  readonly [Kind in RaftMessage['kind']]: (
    raft: Raft,
    from: MemberId,
    message: Message<Kind>,
  ) => void
}
type TermedMessage = Extract<RaftMessage, { readonly term: Term }>

/** Called once the term of the message is checked. */
const handlers: Handlers = {
  preVote: (raft, id, message) => receivePreVote(raft, { id, disk: message.disk }, message),
  preVoteReply: receivePreVoteReply,
  vote: receiveVote,
  voteReply: receiveVoteReply,
  append: receiveAppend,
  appendAccepted: atLeader(receiveAccepted),
  appendRefused: atLeader(receiveRefused),
  heartbeat: receiveHeartbeat,
  heartbeatReply: atLeader(receiveHeartbeatReply),
  commitAdvanced: (raft, _from, message) =>
    followCommit(raft, message.commitIndex, message.commitTerm),
  installSnapshot: receiveInstallSnapshot,
  timeoutNow: receiveTimeoutNow,
  staleTerm: () => undefined,
  discover: (raft, id, message) => receiveDiscover(raft, { id, disk: message.disk }, message),
  discoverReply: (raft, id, message) =>
    receiveDiscoverReply(raft, { id, disk: message.disk }, message),
  discovered: (raft, _from, message) => receiveDiscovered(raft, message),
  forward: receiveForward,
  readIndexRequest: receiveReadIndexRequest,
  readIndexReply: (raft, _from, message) => receiveReadIndexReply(raft, message),
  applyAsk: (raft, from) => sendApplyReport(raft, from),
  applyReport: (raft, id, message) => receiveApplyReport(raft, { id, disk: message.disk }, message),
}

export function step(raft: Raft, from: MemberId, message: RaftMessage): void {
  if (countsInQuorum(message) && !comesFromSeat(raft, from, message.disk)) {
    noteLostDisk(raft, from, message.disk)
    return
  }
  if ('term' in message && !checkTerm(raft, from, message)) return
  if (isFromLeader(message)) recognizeLeader(raft, from)
  const handle = handlers[message.kind] as (
    raft: Raft,
    from: MemberId,
    message: RaftMessage,
  ) => void
  handle(raft, from, message)
}

/** Only a leader handles these messages. */
function atLeader<M>(receive: (raft: Raft, leader: Leader, from: MemberId, message: M) => void) {
  return (raft: Raft, from: MemberId, message: M): void => {
    if (raft.role.kind === 'leader') receive(raft, raft.role, from, message)
  }
}

/** By these messages a leader shows that it leads. timeoutNow ends its leadership instead. */
function isFromLeader({ kind }: RaftMessage): boolean {
  return ['append', 'heartbeat', 'commitAdvanced', 'installSnapshot'].includes(kind)
}

/**
 * Whether such messages count towards a quorum. If so, they must come from the disk that the
 * configuration names: a member that has lost its disk has forgotten its votes and
 * acknowledgements.
 */
function countsInQuorum({ kind }: RaftMessage): boolean {
  return (
    kind === 'preVoteReply' ||
    kind === 'voteReply' ||
    kind === 'appendAccepted' ||
    kind === 'appendRefused' ||
    kind === 'heartbeatReply' ||
    kind === 'staleTerm'
  )
}

/**
 * The message comes from a disk other than the one that the member's seat names. If the disk of the
 * seat was heard lately, this is an old message. Otherwise the member has lost its disk. Its
 * `discover` requests may not reach this leader, so it is noted as an outsider here, too.
 */
function noteLostDisk(raft: Raft, from: MemberId, disk: DiskId): void {
  if (raft.role.kind !== 'leader') return
  const progress = raft.role.progress.get(from)
  if (progress === undefined) return
  if (isActive(progress, raft.now, raft.options.heartbeatTicks * 3)) return
  progress.diskLost = true
  noteOutsider(raft, { id: from, disk })
}

/**
 * "If one server's current term is smaller than the other's, then it updates; if a server receives
 * a request with a stale term, it rejects it." Returns false if that is all there is to do.
 */
function checkTerm(raft: Raft, from: MemberId, message: TermedMessage): boolean {
  if (message.term > raft.term) return handleLaterTerm(raft, from, message)
  if (message.term < raft.term) {
    rejectEarlierTerm(raft, from, message)
    return false
  }
  return true
}

function handleLaterTerm(raft: Raft, from: MemberId, message: TermedMessage): boolean {
  switch (message.kind) {
    case 'preVote':
      // It names the term in which its sender would campaign. Nobody has entered that term yet.
      return true
    case 'preVoteReply':
      // A grant repeats the requested term; a refusal names the sender's own term.
      if (!message.granted) becomeFollower(raft, message.term, undefined)
      return true
    case 'vote':
      if (!message.forced && hearsLeader(raft)) return false
      becomeFollower(raft, message.term, undefined)
      return true
    default: {
      const leads = isFromLeader(message) || message.kind === 'timeoutNow'
      becomeFollower(raft, message.term, leads ? from : undefined)
      return true
    }
  }
}

/**
 * Tells leaders and candidates of an earlier term that their term is over. Without this, a member
 * in a later term could never rejoin the group: it rejects the leader's messages, and the members
 * that hear the leader do not vote for it.
 */
function rejectEarlierTerm(raft: Raft, from: MemberId, message: TermedMessage): void {
  const { term } = raft
  const reply = (body: RaftBody) => raft.outbox.send.push({ to: from, message: body })
  if (isFromLeader(message)) reply({ kind: 'staleTerm', term })
  else if (message.kind === 'vote') reply({ kind: 'voteReply', term, granted: false })
  else if (message.kind === 'preVote') {
    const seated = isSeated(raft, { id: from, disk: message.disk })
    reply({ kind: 'preVoteReply', term, granted: false, seated })
  }
}

function receiveHeartbeatReply(
  raft: Raft,
  leader: Leader,
  from: MemberId,
  { round }: HeartbeatReply,
): void {
  const progress = leader.progress.get(from)
  if (progress === undefined) return
  progress.activeTick = raft.now
  progress.diskLost = false
  probeIfSilent(raft, leader, progress)
  recordRoundReply(raft, leader, progress, round)
}

/**
 * `from` leads this member's term: a campaign of this member ends, and its election timer
 * restarts.
 */
function recognizeLeader(raft: Raft, from: MemberId): void {
  assert(raft.role.kind !== 'leader', 'a term has one leader (Election Safety)')
  assert(raft.leader === undefined || raft.leader === from, 'a term has one leader')
  noteDelay(raft)
  becomeFollower(raft, raft.term, from)
  raft.electionElapsed = 0
}
