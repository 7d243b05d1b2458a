/**
 * Gather: members without a view tell each other whom they hear, and with whom they would form a
 * view. Once all members of a choice name the same one, the lowest of them proposes it. If that
 * takes longer than the failure timeout, it proposes anyway: agreement only avoids proposals that
 * fail.
 */
import { backoff } from '../../../common/backoff.ts'
import type { MemberId } from '../../../common/member.ts'
import { ticksOf } from '../config.ts'
import { isEmptyDisk } from '../log/disk-format.ts'
import type { Node } from '../node.ts'
import { compareViewIds, type ViewMember, viewIdText } from '../view.ts'
import type { CurrentViewPart, JoinRecord } from '../wire/message.ts'
import { extendCatchUp, startCatchUp } from './catch-up.ts'
import { type Candidate, chooseMembers } from './choose-members.ts'
import { propose } from './commit.ts'
import { isLagging, isSuperseded, knownIncarnation, ownJoin, recentJoins } from './joins.ts'
import { enterRebuild } from './rebuild.ts'
import { startAbove } from './start-stop.ts'
import { enterState } from './transitions.ts'
import type { Gather } from './states.ts'
import { maskOf } from '../configuration.ts'
import { sendCandidate } from '../epochs/joining.ts'

/** After a failed proposal a member waits up to this long, doubled with each further failure. */
const backoffMs = { first: 20, max: 500 }
/** After this time without a view, joins become rarer. */
const slowAfterMs = 3_000

export function enterGather(node: Node, reason: string): void {
  const { config, failedProposals, log, now, random } = node
  const limitMs = backoff(failedProposals, backoffMs)
  const waitTicks = failedProposals === 0 ? 0 : random.integer(0, ticksOf(limitMs, config))
  const gather: Gather = {
    kind: 'gather',
    sinceTick: now,
    nextJoinTick: now,
    lastJoin: '',
    proposeFromTick: now + waitTicks,
    choice: undefined,
    choiceSinceTick: now,
    anyChoiceSinceTick: now,
    catchUp: undefined,
    caughtUpTo: log.receivedUpTo,
    caughtUpSinceTick: now,
  }
  enterState(node, gather, reason)
  const needsIncarnation = node.role === 'voter' && isSuperseded(node) && !mustRebuild(node)
  if (needsIncarnation) startAbove(node, knownIncarnation(node, node.self))
  else stepGather(node, gather)
}

/** Called at each tick, and whenever something may have changed. */
export function stepGather(node: Node, gather: Gather): void {
  if (node.role === 'joining') sendCandidate(node, gather)
  if (node.role !== 'voter') return
  if (mustRebuild(node)) {
    enterRebuild(node, 'the group exists, and this disk is empty')
    return
  }
  node.isCaughtUp = !isLagging(node)
  const choice = chooseView(node)
  const { voters } = node
  if (maskOf(voters, choice) !== maskOf(voters, gather.choice)) gather.choiceSinceTick = node.now
  if (gather.choice === undefined) gather.anyChoiceSinceTick = node.now
  gather.choice = choice
  sendJoin(node, gather)
  if (choice?.[0] !== node.self || !mayPropose(node, gather)) return
  // All chosen members were heard the whole time, or the choice would have changed. If one of them
  // still does not agree, it may be broken. If it does not answer the proposal either, it is
  // damped.
  const isOverdue = node.now - gather.choiceSinceTick > node.failureTimeoutTicks
  if (isOverdue || isAgreed(node, choice)) propose(node, viewMembers(node, choice))
}

function mustRebuild({ hardState, joinTable }: Node): boolean {
  return hardState.isRecovering || (isEmptyDisk(hardState) && joinTable.groupExists)
}

function chooseView(node: Node): readonly MemberId[] | undefined {
  const { hardState, joinTable, quorum, voters } = node
  const groupExists = hardState.installed !== undefined || joinTable.groupExists
  const joins = [...recentJoins(node), ownJoin(node)]
  const damped = joins.reduce((mask, join) => mask | join.damped, 0)
  const candidates = joins
    .filter(({ condition }) => {
      if (condition === 'empty') return !groupExists
      return condition === 'intact' || condition === 'lagging'
    })
    .map(({ member, condition, hears }): Candidate => {
      const current = hears.filter((heard) => isCurrent(node, joins, heard))
      const onlyIfNeeded = condition === 'lagging' || (damped & maskOf(voters, [member])) !== 0
      return { id: member, hears: new Set(current.map(({ id }) => id)), onlyIfNeeded }
    })
  // A new group starts only when all are there: a member that cannot be reached may have data.
  return chooseMembers(candidates, groupExists ? quorum : voters.length)
}

function isCurrent(
  { self, hardState }: Node,
  joins: readonly JoinRecord[],
  { id, incarnation }: ViewMember,
): boolean {
  if (id === self) return incarnation === hardState.incarnation
  return joins.some((join) => join.member === id && join.incarnation === incarnation)
}

function isAgreed(node: Node, choice: readonly MemberId[]): boolean {
  const mask = maskOf(node.voters, choice)
  const joins = recentJoins(node)
  return choice.every((id) => {
    return id === node.self || joins.some((join) => join.member === id && join.choice === mask)
  })
}

function mayPropose(node: Node, gather: Gather): boolean {
  const { config, failureTimeoutTicks, joinTable, now } = node
  if (now < gather.proposeFromTick) return false
  // The wait begins when a view becomes possible. A member that was left out has gathered for long,
  // and would otherwise propose as soon as enough others have left their view, without the rest.
  if (now - gather.anyChoiceSinceTick >= ticksOf(config.gatherGraceMs, config)) return true
  // A member that was heard lately may be about to join.
  return joinTable.heard(now, failureTimeoutTicks).every(({ id }) => gather.choice?.includes(id))
}

function viewMembers(
  { self, hardState, joinTable }: Node,
  choice: readonly MemberId[],
): ViewMember[] {
  return choice.map((id) => {
    const incarnation = id === self ? hardState.incarnation : joinTable.record(id)?.incarnation
    return { id, incarnation: incarnation ?? hardState.incarnation }
  })
}

/**
 * Sends this member's join: at once if it has changed, otherwise now and then. Also passes on the
 * joins of others.
 */
function sendJoin(node: Node, gather: Gather): void {
  const { config, now, outbox, random, voters } = node
  const join = ownJoin(node, gather.choice)
  const content = JSON.stringify([join.condition, join.hears, join.choice, join.damped])
  const isDue = content !== gather.lastJoin || now >= gather.nextJoinTick
  if (voters.length === 1 || !isDue) return
  gather.lastJoin = content
  // The others answer each join with their position, which a member that catches up needs.
  const isSlow =
    now - gather.sinceTick > ticksOf(slowAfterMs, config) && !isCatchingUp(node, gather)
  const everyTicks = ticksOf(isSlow ? config.joinSlowMs : config.joinMs, config)
  gather.nextJoinTick = now + everyTicks + random.integer(0, Math.ceil(everyTicks / 4))
  outbox.broadcast([{ kind: 'join', records: [join, ...recentJoins(node)] }])
}

/** Member `from` is in this view, and this member is not. */
export function receiveCurrentView(
  node: Node,
  from: MemberId,
  { stable, view }: CurrentViewPart,
): void {
  const { joinTable, state } = node
  joinTable.noteView(view.id)
  if (state.kind === 'operational' && compareViewIds(view.id, state.viewState.view.id) > 0) {
    node.returnToGather(`member ${from} is in view ${viewIdText(view.id)}`)
  }
  if (state.kind !== 'gather') return
  const { firstRetained, receivedUpTo, runs } = stable
  if (receivedUpTo > node.reportedStableUpTo) node.reportedStableUpTo = receivedUpTo
  // A delayed datagram may speak of an earlier view, or of less than this member has acknowledged.
  // Following it would drop entries that others may count on.
  const isEarlier = compareViewIds(view.id, node.hardState.installed?.id) < 0
  if (isEarlier || receivedUpTo < node.log.receivedUpTo) return
  // A joining member may hold all entries and not know that they are stable, as after a restart.
  // Only a catch-up lets it apply them, and it gets no vote until it has.
  const hasUnapplied = node.role === 'joining' && receivedUpTo > node.stableUpTo
  if (receivedUpTo === node.log.receivedUpTo && !hasUnapplied) return
  // The other members of the view have the same entries, or will have them soon.
  const others = view.members.map(({ id }) => id).filter((id) => id !== from && id !== node.self)
  const holders = [from, ...others].map((id) => ({ id, firstRetained, receivedUpTo }))
  const target = { end: receivedUpTo, runs, holders }
  if (state.catchUp !== undefined && isCatchingUp(node, state)) {
    extendCatchUp(node, state.catchUp, target)
    return
  }
  // A member that is left outside for long catches up even if it is close enough by its own
  // configuration: that of the others decides.
  const isLeftOutside = node.now - state.sinceTick > node.failureTimeoutTicks
  if (node.role === 'voter' && !isLagging(node) && !isLeftOutside) return
  state.catchUp = startCatchUp(node, target, undefined)
  state.caughtUpTo = node.log.receivedUpTo
  state.caughtUpSinceTick = node.now
}

/** Whether a catch-up makes progress. If not, the entries that it fetches may have been trimmed. */
function isCatchingUp({ config, log, now }: Node, gather: Gather): boolean {
  const stage = gather.catchUp?.stage.kind
  if (stage === undefined || stage === 'done') return false
  if (log.receivedUpTo > gather.caughtUpTo || stage !== 'fetching') {
    gather.caughtUpTo = log.receivedUpTo
    gather.caughtUpSinceTick = now
  }
  return now - gather.caughtUpSinceTick < ticksOf(config.recoveryTimeoutMs, config)
}
