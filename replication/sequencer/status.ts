/** For people: the state of a core as JSON, and a sentence that says why it is unavailable. */
import type { MemberId } from '../../common/member.ts'
import type { Activity, CoreStatus } from '../protocol.ts'
import { ticksOf } from './config.ts'
import { conditionOf } from './membership/joins.ts'
import type { Node } from './node.ts'
import { soleSender } from './ordering/sole-sender.ts'
import { incarnationIn, sequencerOf, step, viewIdText } from './view.ts'
import type { Seat } from './configuration.ts'
import { whyOutside } from './epochs/seats.ts'

export function describe(node: Node): CoreStatus {
  const { barriers, delivery, hardState, log, ownRequests, seats, stableUpTo, state } = node
  const { epoch, groupId } = hardState.configuration
  const view = state.kind === 'operational' ? state.viewState.view : undefined
  const next = step(log.orderedUpTo, 1)
  const protocolDetails = {
    state: state.kind,
    quorum: node.quorum,
    epoch,
    groupId,
    disk: hardState.disk,
    configuration: knownSeats(node),
    changing: node.change !== undefined || seats.length > node.voters.length,
    outside: node.role === 'outside' ? whyOutside(node) : null,
    lacksMajority: lacksMajority(node),
    condition: conditionOf(node),
    viewId: view && viewIdText(view.id),
    viewMembers: view?.members.map(({ id }) => id),
    nextGlobalSequence: next,
    nextSequencer: view && sequencerOf(view, next),
    receivedUpTo: log.receivedUpTo,
    stableUpTo,
    deliveredUpTo: delivery.deliveredUpTo,
    promised: hardState.promised && viewIdText(hardState.promised),
    installed: hardState.installed && viewIdText(hardState.installed.id),
    incarnation: hardState.incarnation,
    transitions: transitionsOf(node),
    ownRequestsUnderWay: ownRequests.size,
    firstRetained: log.firstRetained,
    retainedSequences: log.size,
    applyBacklogEntries: delivery.backlogEntries,
    barriersWaiting: barriers.size,
    repair: { ...node.repairCounters },
    ignoredMessages: node.ignoredMessages,
  }
  return { members: seats.map((seat) => memberOf(node, seat)), protocolDetails }
}

/** Null: an empty disk only assumes the first configuration. */
function knownSeats({
  hardState: { configuration, installed },
  seats,
}: Node): readonly Seat[] | null {
  if (configuration.epoch > 0) return configuration.seats
  return installed === undefined ? null : seats
}

function memberOf(node: Node, { id, role }: Seat): CoreStatus['members'][number] {
  const { damping, delivery, failureTimeoutTicks, hardState, joinTable, log, now, state } = node
  const viewState = state.kind === 'operational' ? state.viewState : undefined
  const inView = incarnationIn(viewState?.view, id) !== undefined
  if (id === node.self) {
    const { incarnation } = hardState
    const { receivedUpTo } = log
    const { deliveredUpTo } = delivery
    const { stableUpTo } = node
    const details = { role, incarnation, receivedUpTo, stableUpTo, deliveredUpTo, inView }
    return { id, lastHeardTicksAgo: undefined, details }
  }
  const heardTick = joinTable.heardTick(id)
  const isHeard = heardTick !== undefined && now - heardTick <= failureTimeoutTicks
  const metadata = viewState?.peers.find(id)?.metadata
  const record = metadata === undefined ? joinTable.record(id) : undefined
  return {
    id,
    lastHeardTicksAgo: heardTick === undefined ? undefined : now - heardTick,
    details: {
      role,
      incarnation: joinTable.incarnationOf(id),
      inView,
      // Only voters keep track of each other.
      isHeard: role === 'voter' && node.role === 'voter' ? isHeard : undefined,
      receivedUpTo: metadata?.receivedUpTo ?? record?.receivedUpTo,
      deliveredUpTo: metadata?.deliveredUpTo,
      condition: record?.condition,
      ...(damping.isDamped(id, now) ? { damped: true } : {}),
    },
  }
}

function transitionsOf({ config, now, transitions }: Node) {
  return transitions.map(({ number, tick, from, to, reason }) => {
    return { number, msAgo: (now - tick) * config.tickMs, from, to, reason }
  })
}

/** Undefined: writes and reads are accepted. For a while they are, even between two views. */
export function unavailableReason(node: Node): string | undefined {
  const { config, hasBeenOperational, now, state, withoutViewSinceTick } = node
  if (state.kind === 'operational') return undefined
  if (node.role === 'outside') return whyOutside(node)
  if (node.role === 'joining') return 'This member is joining, and has not caught up yet.'
  const isBetweenViews = now - withoutViewSinceTick < ticksOf(config.noViewTimeoutMs, config)
  return hasBeenOperational && isBetweenViews ? undefined : reasonWithoutView(node)
}

function reasonWithoutView(node: Node): string {
  const { voters, joinTable, quorum, state } = node
  if (state.kind === 'starting') return 'This member is starting.'
  if (state.kind === 'rebuild') {
    return 'This member has lost its disk and is fetching the data of the others.'
  }
  if (state.kind !== 'gather') return 'The members are forming a new view. Try again soon.'
  if (state.catchUp !== undefined) return 'This member is catching up with the group.'
  const running = runningMembers(node)
  const silent = voters.filter((id) => !running.includes(id))
  const isNew = node.hardState.installed === undefined && !joinTable.groupExists
  if (isNew && silent.length > 0) {
    return `This is a new group. It starts once all members are running: ${silence(node, silent)}.`
  }
  const lost = running.filter((id) => hasLostItsDisk(node, id))
  const available = running.length - lost.length
  if (available < quorum) {
    const why = [
      ...(silent.length === 0 ? [] : [silence(node, silent)]),
      ...(lost.length === 0 ? [] : [lostDisks(lost)]),
    ]
    const count = `${available} of ${voters.length} members are available`
    return `Only ${count}, ${quorum} are needed: ${why.join('; ')}.`
  }
  return 'The members are looking for each other. Try again soon.'
}

/** Whether this member has no view, and hears too few members with their disks to form one. */
function lacksMajority(node: Node): boolean {
  const { state } = node
  // A rebuild begins to catch up as soon as a quorum has answered.
  if (state.kind === 'rebuild') return state.catchUp === undefined
  if (state.kind !== 'gather' || node.role !== 'voter') return false
  return runningMembers(node).filter((id) => !hasLostItsDisk(node, id)).length < node.quorum
}

function runningMembers({ failureTimeoutTicks, joinTable, now, self }: Node): MemberId[] {
  return [self, ...joinTable.heard(now, failureTimeoutTicks).map(({ id }) => id)]
}

/** Either the member says so itself, or this member has fenced its earlier incarnations. */
function hasLostItsDisk({ hardState, joinTable }: Node, id: MemberId): boolean {
  const incarnation = joinTable.incarnationOf(id)
  const record = joinTable.record(id)
  if (incarnation === undefined) return false
  if (record?.incarnation !== incarnation) return hardState.fenced.get(id) === incarnation
  return record.condition === 'recovering' || record.condition === 'empty'
}

function lostDisks(lost: readonly MemberId[]): string {
  return lost.length === 1
    ? `${nameOf(lost)} has lost its disk and does not count until it has the others' data`
    : `${nameOf(lost)} have lost their disks and do not count until they have the others' data`
}

function silence({ config, joinTable, now }: Node, silent: readonly MemberId[]): string {
  const heardTicks = silent
    .map((id) => joinTable.heardTick(id))
    .filter((tick) => tick !== undefined)
  if (heardTicks.length < silent.length) return `nothing was heard from ${nameOf(silent)}`
  const latestMs = (now - Math.max(...heardTicks)) * config.tickMs
  return `nothing was heard from ${nameOf(silent)} for ${(latestMs / 1_000).toFixed(1)} s`
}

function nameOf(ids: readonly MemberId[]): string {
  const last = ids.at(-1) ?? ''
  if (ids.length === 1) return `member ${last}`
  return `members ${ids.slice(0, -1).join(', ')} and ${last}`
}

/**
 * A member of a view is idle when no heartbeat is late, and everybody can know that all entries are
 * stable. If there is a sole sender, it is enough that this one stays busy until then.
 */
export function activityOf(node: Node): Activity {
  const { config, joinTable, now, self, state } = node
  if (state.kind !== 'operational') return 'busy'
  const { highestSeen, peers, stableUpTo, streak } = state.viewState
  const lateTicks = ticksOf(1.5 * config.heartbeatMs, config)
  const hearsAll = peers.all.every(
    (peer) => peers.isHeard(peer, now, lateTicks) && !joinTable.isSuspected(peer.id),
  )
  const isDone = stableUpTo >= highestSeen && !streak.hasUnreported
  const isOthersWork = (soleSender(node, state.viewState) ?? self) !== self
  return hearsAll && (isDone || isOthersWork) ? 'idle' : 'busy'
}
