/**
 * What an incoming message does. It counts only if it is of this member's epoch. Between voters, it
 * must also come from the current incarnation. Most of its parts count only if the sender is in the
 * same view as this member.
 */
import { unreachable } from '../../common/assert.ts'
import type { MemberId } from '../../common/member.ts'
import { receiveEntries } from './membership/catch-up.ts'
import { hasFencedMember, receivePromise, receivePropose } from './membership/commit.ts'
import { receiveCurrentView, stepGather } from './membership/gather.ts'
import { knownIncarnation } from './membership/joins.ts'
import { enterOperational, receiveJoin, sendCurrentView } from './membership/operational.ts'
import {
  answerRebuild,
  extendRebuildDeadline,
  receiveRebuildAnswer,
  receiveRebuildAsk,
} from './membership/rebuild.ts'
import { receiveRecover, receiveRecovered } from './membership/recovery.ts'
import { startAbove } from './membership/start-stop.ts'
import type { ViewState } from './membership/states.ts'
import { refuteSuspicion } from './membership/suspicion.ts'
import { type Node, updateProgress } from './node.ts'
import { noteEntry, noteReader } from './ordering/streak.ts'
import { interruptStreak } from './ordering/sole-sender.ts'
import { compareViewIds, higher, incarnationIn, sameViewId, viewIdText } from './view.ts'
import { isMembershipPart } from './wire/membership-codec.ts'
import type {
  Header,
  MembershipPart,
  Part,
  RequestPart,
  SequenceMessage,
  SequencerMessage,
} from './wire/message.ts'
import { type Seat, seatOf } from './configuration.ts'
import { learnConfiguration, receiveEpoch } from './epochs/epoch.ts'
import { noteHalt } from './epochs/halts.ts'
import { receiveCandidate } from './epochs/joining.ts'

/** False: the message was ignored. */
export function receiveMessage(node: Node, from: MemberId, message: SequencerMessage): boolean {
  const { header, parts } = message
  const isForUs = header.cluster === node.cluster && header.sender === from && from !== node.self
  if (!isForUs || node.state.kind === 'starting' || !receiveEpoch(node, message)) return false
  const seat = seatOf(node.seats, from)
  if (seat === undefined || node.role === 'outside') return false
  noteHalt(node, header)
  if (seat.role === 'joining' || node.role === 'joining') {
    for (const part of parts) receiveWhileJoining(node, seat, part)
    return true
  }
  if (!isCurrentIncarnation(node, header)) {
    // Perhaps the sender's clock was set back. Then it does not know that it needs a higher
    // incarnation.
    if (header.viewId === undefined) rejectIncarnation(node, header, parts)
    return false
  }
  const known = node.joinTable.incarnationOf(from)
  if (known !== undefined && header.incarnation > known) node.damping.returned(from, node.now)
  node.joinTable.hear(from, header.incarnation, node.now)
  const isInView = receiveHeader(node, header)
  for (const part of parts) {
    const told = part.kind === 'rebuildAnswer' ? part.configuration : undefined
    if (told !== undefined && learnConfiguration(node, told)) return true
    receivePart(node, header, isInView, part)
  }
  if (node.state.kind === 'operational') updateProgress(node, node.state.viewState)
  if (node.state.kind === 'gather') stepGather(node, node.state)
  return true
}

/** The sender or this member has no vote yet. All that passes between them is the stable log. */
function receiveWhileJoining(node: Node, sender: Seat, part: Part): void {
  if (part.kind === 'candidate') receiveCandidate(node, sender, part)
  else if (part.kind === 'retransmitRequest') node.retransmitter.request(sender.id, part)
  else if (part.kind === 'currentView') receiveCurrentView(node, sender.id, part)
  else receiveEntries(node, part)
}

function isCurrentIncarnation(
  { hardState, joinTable }: Node,
  { sender, incarnation }: Header,
): boolean {
  const known = joinTable.incarnationOf(sender) ?? 0
  return incarnation >= known && incarnation >= (hardState.fenced.get(sender) ?? 0)
}

function rejectIncarnation(
  node: Node,
  { sender, incarnation }: Header,
  parts: readonly Part[],
): void {
  const isAsking = parts.some(({ kind }) => kind === 'join' || kind === 'rebuildAsk')
  if (isAsking && knownIncarnation(node, sender) > incarnation) {
    answerRebuild(node, sender, incarnation, 0)
  }
}

/** True: the sender is in the same view as this member. */
function receiveHeader(node: Node, header: Header): boolean {
  const { joinTable, state } = node
  const { viewId, sender } = header
  if (viewId === undefined) return false
  joinTable.noteView(viewId)
  if (state.kind === 'recovery' && state.installed !== undefined) {
    // Any datagram of the new view announces that all its members have installed it.
    const { installed } = state
    if (sameViewId(viewId, installed.id) && !hasFencedMember(node, installed)) {
      enterOperational(node, installed, `member ${sender} is in it`)
    }
  }
  if (node.state.kind !== 'operational') return false
  const { viewState } = node.state
  const order = compareViewIds(viewId, viewState.view.id)
  if (order > 0) node.returnToGather(`member ${sender} is in view ${viewIdText(viewId)}`)
  // A member in an older view does not know of this one.
  if (order < 0) sendCurrentView(node, viewState, sender)
  if (order !== 0 || incarnationIn(viewState.view, sender) !== header.incarnation) return false
  viewState.peers.hear(header, node.now)
  refuteSuspicion(node, header)
  return true
}

function receivePart(node: Node, header: Header, isInView: boolean, part: Part): void {
  const { retransmitter, state } = node
  if (isMembershipPart(part)) receiveMembershipPart(node, header, part)
  else if (part.kind === 'retransmitRequest') {
    retransmitter.request(header.sender, part)
    if (isInView && state.kind === 'operational') interruptStreak(node, state.viewState)
  } else if (isInView && state.kind === 'operational') {
    receiveInView(node, state.viewState, header, part)
  } else {
    // Members of a view also send entries to those that catch up.
    receiveEntries(node, part)
    if (state.kind === 'rebuild') extendRebuildDeadline(node, state)
  }
}

function receiveInView(
  node: Node,
  viewState: ViewState,
  { sender, incarnation }: Header,
  part: Exclude<Part, MembershipPart>,
): void {
  const { barriers, log, outbox } = node
  switch (part.kind) {
    case 'request':
      receiveRequest(node, viewState, part)
      break
    case 'sequence':
      receiveSequence(node, viewState, part.sequence)
      break
    case 'barrierAsk': {
      // Only an operational member may answer: it has at least the recovered log of its view.
      const { round } = part
      noteReader(viewState.streak, sender)
      const answer = { incarnation, round, highest: log.receivedUpTo }
      outbox.send(sender, [{ kind: 'barrierAnswer', ...answer }])
      break
    }
    case 'barrierAnswer':
      barriers.answer(sender, part)
      break
    case 'retransmitRequest':
      break
    default:
      unreachable(part)
  }
}

function receiveSequence({ log }: Node, viewState: ViewState, sequence: SequenceMessage): void {
  if (!sameViewId(sequence.viewId, viewState.view.id)) return
  const k = sequence.globalSequence
  if (log.offer(sequence)) {
    viewState.highestSeen = higher(viewState.highestSeen, k)
    noteEntry(viewState.streak, sequence)
  } else viewState.repair.sequenceRepeated(k)
}

/** Accepts requests that an entry of the log names, and new ones of members of the view. */
function receiveRequest({ self, log, pool }: Node, viewState: ViewState, part: RequestPart): void {
  const { id } = part
  const isOfView = id.sender !== self && incarnationIn(viewState.view, id.sender) === id.incarnation
  const isWanted = log.isMissing(id) || (isOfView && pool.admits(part))
  if (isWanted && pool.add(part)) log.requestHeld(id)
  else if (part.chunks === 1) viewState.repair.requestRepeated(id)
}

function receiveMembershipPart(
  node: Node,
  { sender, incarnation }: Header,
  part: MembershipPart,
): void {
  switch (part.kind) {
    case 'join':
      receiveJoin(node, sender, part)
      break
    case 'currentView':
      receiveCurrentView(node, sender, part)
      break
    case 'propose':
      receivePropose(node, sender, part)
      break
    case 'promise':
      receivePromise(node, sender, part)
      break
    case 'recover':
      receiveRecover(node, sender, part)
      break
    case 'recovered':
      receiveRecovered(node, sender, part)
      break
    case 'rebuildAsk':
      receiveRebuildAsk(node, sender, incarnation, part.round)
      break
    case 'rebuildAnswer': {
      if (part.incarnation !== node.hardState.incarnation) break
      // The others know a higher incarnation of this member, from before its disk was lost.
      if (part.known > part.incarnation) startAbove(node, part.known)
      else receiveRebuildAnswer(node, sender, part)
      break
    }
    case 'configuration':
    case 'candidate':
      break
    default:
      unreachable(part)
  }
}
