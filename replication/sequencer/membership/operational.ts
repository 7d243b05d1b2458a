/**
 * Operational: how a member enters a view, and what makes it leave. What it does in the view is in
 * ordering/ and repair/.
 */
import { assert } from '../../../common/assert.ts'
import type { MemberId } from '../../../common/member.ts'
import { createViewState, linksOf, type Node } from '../node.ts'
import {
  compareViewIds,
  incarnationIn,
  type LocalSequence,
  lower,
  step,
  type View,
  viewIdText,
} from '../view.ts'
import type { JoinPart, JoinRecord } from '../wire/message.ts'
import { type Candidate, chooseMembers } from './choose-members.ts'
import { isSuperseded, recentJoins } from './joins.ts'
import { suspectedByQuorum } from './suspicion.ts'
import { abandonProposal, enterState } from './transitions.ts'
import { type Operational, viewOf, type ViewState } from './states.ts'
import { maskOf, votersIn } from '../configuration.ts'

/** All members of the view have its recovered log, which is therefore stable. */
export function enterOperational(node: Node, view: View, reason: string): void {
  const { delivery, hasBeenOperational, log, outbox } = node
  const isRecovered = log.receivedUpTo === step(view.firstGlobal, -1)
  assert(isRecovered, 'a member that enters a view has exactly its recovered log')
  if (isSuperseded(node)) {
    node.returnToGather('the recovered log names a later incarnation of this member')
    return
  }
  log.cutTo(log.receivedUpTo, delivery.prefix)
  const operational: Operational = { kind: 'operational', viewState: createViewState(node, view) }
  const names = view.members.map(({ id }) => id).join(', ')
  enterState(node, operational, `view ${viewIdText(view.id)} of ${names}: ${reason}`)
  node.failedProposals = 0
  node.hasBeenOperational = true
  resendRequests(node)
  if (hasBeenOperational) dampOutsiders(node, view)
  outbox.broadcastStatus()
}

/** Sends again, in order, all own requests that the log does not name. */
function resendRequests({ hardState, log, ownRequests, pool, self }: Node): void {
  const next = log.order.next(self, hardState.incarnation) ?? (0 as LocalSequence)
  for (const { id, payload } of ownRequests.from(next)) if (!pool.has(id)) pool.hold(id, payload)
  ownRequests.resendFrom(next)
}

/** A member that sends joins but is not in the view may have caused this change of view. */
function dampOutsiders(node: Node, view: View): void {
  const { damping, now } = node
  for (const { member } of recentJoins(node)) {
    const isOutside = incarnationIn(view, member) === undefined
    if (isOutside && !damping.isDamped(member, now)) damping.returned(member, now)
  }
}

export function tickOperational(node: Node, { viewState }: Operational): void {
  const { config, failureTimeoutTicks, now } = node
  const { peers } = viewState
  const silent = peers.all.find((peer) => !peers.isHeard(peer, now, failureTimeoutTicks))
  if (silent !== undefined) {
    node.returnToGather(`member ${silent.id} was not heard for ${config.failureTimeoutMs} ms`)
    return
  }
  const suspected = suspectedByQuorum(node, viewState)
  if (suspected !== undefined) {
    node.returnToGather(`member ${suspected} refuses connections`)
    return
  }
  const larger = largerView(node, viewState)
  if (larger !== undefined) node.returnToGather(`a view of ${larger.join(', ')} can be formed`)
}

/**
 * A set of members, larger than the view, that gather would choose now, as far as this member can
 * tell. It uses the same rule as gather, with what all members of the view say about damping.
 * Otherwise the members would leave the view, and form the same one again.
 */
function largerView(node: Node, viewState: ViewState): readonly MemberId[] | undefined {
  const { config, quorum, self, voters } = node
  const { peers, stableUpTo, view } = viewState
  const joins = recentJoins(node).filter(({ member }) => incarnationIn(view, member) === undefined)
  const outsiders = joins.filter(({ condition, receivedUpTo }) => {
    // A member that was paused believes that it is intact until it has read its old datagrams, so
    // its position is checked, too. This limit is higher than the member's own, because a join is
    // already a little old.
    const isClose = stableUpTo - receivedUpTo <= 4 * config.joinLagMaxEntries
    return condition === 'intact' && isClose
  })
  if (outsiders.length === 0) return undefined
  const insiders = view.members.map(({ id }) => {
    return { id, ...(id === self ? linksOf(node) : peers.get(id).metadata) }
  })
  const damped = [...insiders, ...joins].reduce((mask, one) => mask | one.damped, 0)
  const candidate = (id: MemberId, hears: readonly MemberId[]): Candidate => {
    return { id, hears: new Set(hears), onlyIfNeeded: (damped & maskOf(voters, [id])) !== 0 }
  }
  const inView = view.members.map(({ id }) => id)
  const candidates = [
    // Members of a view hear each other. Otherwise they would leave it.
    ...insiders.map(({ id, hears }) => {
      return candidate(id, [...inView, ...votersIn(voters, hears)])
    }),
    ...outsiders.map(({ member, hears }) =>
      candidate(
        member,
        hears.map(({ id }) => id),
      ),
    ),
  ]
  const chosen = chooseMembers(candidates, quorum)
  return chosen !== undefined && chosen.length > inView.length ? chosen : undefined
}

/**
 * Another member gathers. If it belongs to the view that this member is in or about to enter, this
 * member leaves that view.
 */
export function receiveJoin(node: Node, from: MemberId, { records }: JoinPart): void {
  const { damping, joinTable, now, voters } = node
  for (const record of records) {
    const { incarnation, member } = record
    const known = joinTable.incarnationOf(member)
    if (!voters.includes(member) || !joinTable.add(record, now)) continue
    if (known !== undefined && incarnation > known) damping.returned(member, now)
    leaveViewOfJoining(node, record)
  }
  if (node.state.kind === 'operational') sendCurrentView(node, node.state.viewState, from)
}

function leaveViewOfJoining(node: Node, record: JoinRecord): void {
  const { hears, incarnation, member, promised } = record
  const view = viewOf(node.state)
  const inView = incarnationIn(view, member)
  if (view === undefined || inView === undefined) return
  if (incarnation > inView) {
    node.returnToGather(`member ${member} has restarted`)
    return
  }
  // A delayed join, from before its sender promised the view, says nothing about it.
  if (incarnation < inView || compareViewIds(promised, view.id) < 0) return
  const missed = view.members.find(({ id }) => id !== member && !hears.some((one) => one.id === id))
  const why = missed === undefined ? '' : `, because it does not hear member ${missed.id}`
  const reason = `member ${member} has left view ${viewIdText(view.id)}${why}`
  if (node.state.kind === 'operational') node.returnToGather(reason)
  else abandonProposal(node, reason)
}

/** Tells a member outside of the view that the view exists, and how much is stable in it. */
export function sendCurrentView({ log, outbox }: Node, viewState: ViewState, to: MemberId): void {
  const { stableUpTo, view } = viewState
  const stable = log.extent(lower(stableUpTo, log.receivedUpTo))
  outbox.send(to, [{ kind: 'currentView', view, stable }])
}
