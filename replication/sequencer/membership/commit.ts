/**
 * Commit: the representative proposes a view. A member that promises it no longer acknowledges,
 * orders, delivers or answers anything in a lower view, and reports its log. The promise is
 * durable before it is sent.
 */
import { backoff } from '../../../common/backoff.ts'
import type { MemberId } from '../../../common/member.ts'
import { ticksOf } from '../config.ts'
import { isEmptyDisk } from '../log/disk-format.ts'
import { recoverLog } from '../log/recovered-log.ts'
import type { Node } from '../node.ts'
import {
  compareViewIds,
  incarnationIn,
  noneGlobal,
  type ProposedView,
  sameViewId,
  type ViewMember,
  viewIdText,
} from '../view.ts'
import type { PromisePart, ProposePart } from '../wire/message.ts'
import { ownJoin } from './joins.ts'
import { leadRecovery } from './recovery.ts'
import { abandonProposal, dampSilent, enterState, updateHardState } from './transitions.ts'
import type { Commit } from './states.ts'
import { diskOfSeat } from '../epochs/seats.ts'

/** How often a proposal is repeated to members that have not answered. */
const repeatMs = 20
const timeoutMaxMs = 10_000

/** Proposes a view. This member becomes its representative. */
export function propose(node: Node, members: readonly ViewMember[]): void {
  const { hardState, joinTable, self } = node
  const number = Math.max(joinTable.highestViewNumber, hardState.promised?.number ?? 0) + 1
  const id = { number, representative: self, incarnation: hardState.incarnation }
  const names = members.map((member) => member.id).join(', ')
  promise(node, { id, members }, new Map(), `proposes view ${viewIdText(id)} of ${names}`)
}

/** `answers`: at the representative only. */
function promise(
  node: Node,
  view: ProposedView,
  answers: Map<MemberId, PromisePart> | undefined,
  reason: string,
): void {
  const { joinTable, log, now, outbox, self, writes } = node
  const commit: Commit = {
    kind: 'commit',
    view,
    deadlineTick: now + timeoutTicks(node),
    promise: undefined,
    answers,
    nextSendTick: now,
  }
  enterState(node, commit, reason)
  joinTable.noteViewId(view.id)
  updateHardState(node, { promised: view.id, disk: diskOfSeat(node) })
  writes.whenDurable(() => {
    if (node.state !== commit) return
    const { installed } = node.hardState
    commit.promise = { kind: 'promise', viewId: view.id, installed, log: log.extent() }
    if (answers === undefined) outbox.send(view.id.representative, [commit.promise])
    else {
      sendProposals(node, commit)
      takePromise(node, commit, self, commit.promise)
    }
  })
}

export function receivePropose(node: Node, from: MemberId, { view }: ProposePart): void {
  const { hardState, state, outbox } = node
  const { id } = view
  if (id.representative !== from) return
  const order = compareViewIds(id, hardState.promised)
  if (order === 0) {
    // The same answer again, and only while this member is still in that commit.
    const isInCommit = state.kind === 'commit' && sameViewId(state.view.id, id)
    if (isInCommit && state.promise !== undefined) outbox.send(from, [state.promise])
  } else if (order < 0) {
    // The representative does not know how high view ids are by now.
    if (state.kind === 'gather') outbox.send(from, [{ kind: 'join', records: [ownJoin(node)] }])
  } else if (mayPromise(node, view)) {
    promise(node, view, undefined, `member ${from} proposes view ${viewIdText(id)}`)
  }
}

function mayPromise(node: Node, view: ProposedView): boolean {
  const { hardState, isLeaving, self, state } = node
  if (state.kind === 'starting' || isLeaving || hardState.isRecovering) return false
  if (incarnationIn(view, self) !== hardState.incarnation) return false
  if (hasFencedMember(node, view)) return false
  return !isEmptyDisk(hardState) || isFirstView(node, view)
}

/** The view contains an incarnation whose disk was lost. */
export function hasFencedMember({ hardState }: Node, view: ProposedView): boolean {
  return view.members.some(({ id, incarnation }) => incarnation < (hardState.fenced.get(id) ?? 0))
}

/**
 * An empty disk may once have held promises. So it promises nothing until all others say that none
 * of them has installed a view, and say so after they have heard this very incarnation.
 */
function isFirstView({ hardState, joinTable, self, voters }: Node, view: ProposedView): boolean {
  if (view.members.length !== voters.length) return false
  return voters.every((id) => {
    if (id === self) return true
    const join = joinTable.record(id)
    const hasHeardUs = join?.hears.some((heard) => {
      return heard.id === self && heard.incarnation === hardState.incarnation
    })
    return hasHeardUs === true && join?.installed === undefined
  })
}

export function receivePromise(node: Node, from: MemberId, part: PromisePart): void {
  const { state } = node
  if (state.kind !== 'commit' || !sameViewId(state.view.id, part.viewId)) return
  takePromise(node, state, from, part)
}

/** Once all members have answered, the recovered log is computed, once for this view id. */
function takePromise(node: Node, commit: Commit, from: MemberId, part: PromisePart): void {
  const { answers, view } = commit
  if (answers === undefined || answers.has(from)) return
  if (incarnationIn(view, from) === undefined) return
  answers.set(from, part)
  commit.deadlineTick = node.now + timeoutTicks(node)
  if (answers.size < view.members.length) return
  const recovered = recoverLog(answers)
  if (recovered !== undefined) leadRecovery(node, view, recovered)
  else if (view.members.length === node.voters.length) {
    leadRecovery(node, view, { end: noneGlobal, runs: [], holders: [] })
  } else abandonProposal(node, 'nobody has installed a view, and not all members are there')
}

export function tickCommit(node: Node, commit: Commit): void {
  const { now } = node
  const { answers, promise: ownPromise, view } = commit
  if (now >= commit.deadlineTick) {
    // Until its own promise is durable, a representative has not asked anybody.
    if (answers !== undefined && ownPromise !== undefined) dampSilent(node, view, answers)
    abandonProposal(node, `view ${viewIdText(view.id)} was not answered in time`)
  } else if (ownPromise !== undefined && now >= commit.nextSendTick) sendProposals(node, commit)
}

/** Sends the proposal to the members that have not answered. */
function sendProposals({ config, now, outbox, self }: Node, commit: Commit): void {
  const { answers, view } = commit
  commit.nextSendTick = now + ticksOf(repeatMs, config)
  for (const { id } of view.members) {
    if (id !== self && answers?.has(id) === false) outbox.send(id, [{ kind: 'propose', view }])
  }
}

/** Doubled with each failure. Otherwise a slow disk would never get the time that it needs. */
function timeoutTicks({ config, failedProposals }: Node): number {
  const timeoutMs = backoff(failedProposals, { first: config.commitTimeoutMs, max: timeoutMaxMs })
  return ticksOf(timeoutMs, config)
}
