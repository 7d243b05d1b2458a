/** Checks a change of members, makes it a request of this member, and tells how it has ended. */
import { formatHostPort, isSameAddress } from '../../../common/host-port.ts'
import { type MemberId, quorumOf } from '../../../common/member.ts'
import type { ActionId, Administered } from '../../protocol.ts'
import { isRefusal, notNow, type Refusal, refusal, unknownMember } from '../../refused-change.ts'
import type { GroupAction } from '../../replicated-log.ts'
import {
  type Configuration,
  founderDisk,
  type Seat,
  seatOf,
  seatsMax,
  withoutSeat,
  withSeat,
} from '../configuration.ts'
import { haltObstacleIn } from './halts.ts'
import { encodeChange } from '../log/change.ts'
import type { Node } from '../node.ts'
import { incarnationIn, sameViewId, type View } from '../view.ts'
import type { ViewState } from '../membership/states.ts'

/** The new seats, or why the change is refused. */
type Checked = readonly Seat[] | Refusal

/** `unavailable`: why this member is in no view, if it knows. */
export function administer(
  node: Node,
  id: ActionId,
  action: GroupAction,
  unavailable = 'The members are forming a new view. Try again in a moment.',
): void {
  const { administered, state } = node
  if (state.kind !== 'operational') {
    administered.push({ id, error: { code: 'UNAVAILABLE', definite: true, message: unavailable } })
    return
  }
  const { view } = state.viewState
  const seats = check(node, view, action)
  if (isRefusal(seats)) administered.push({ id, error: refusal(seats) })
  else requestChange(node, view, seats, id)
}

function check(node: Node, view: View, action: GroupAction): Checked {
  const { change, seats } = node
  if (action.kind === 'transfer') return 'This group has no leader: its members take turns.'
  if (action.kind === 'promote' || (action.kind === 'add' && action.learner)) {
    return 'This group has no learners. A new member gets its vote when it has caught up.'
  }
  if (change !== undefined) return notNow('Another change is still in progress.')
  const id = action.kind === 'add' ? action.member.id : action.id
  const seat = seatOf(seats, id)
  const joining = seats.find((one) => one.role === 'joining' && one !== seat)
  if (joining !== undefined) {
    return notNow(`Member ${joining.id} is still joining. It must catch up, or be removed.`)
  }
  if (action.kind === 'add') {
    if (seat !== undefined) return `Member ${id} already belongs to the group.`
    if (seats.length >= seatsMax) return `This group can have at most ${seatsMax} members.`
    return withJoining(seats, action.member)
  }
  if (seat === undefined) return unknownMember(id)
  const obstacle = quorumObstacle(node, view, id) ?? haltObstacleIn(node, view, id)
  if (obstacle !== undefined) return obstacle
  if (action.kind === 'remove') return withoutSeat(seats, id)
  return withJoining(seats, { ...(action.address ?? seat), id })
}

function withJoining(
  seats: readonly Seat[],
  { id, host, port }: Pick<Seat, 'id' | 'host' | 'port'>,
): Checked {
  const other = seats.find((seat) => seat.id !== id && isSameAddress(seat, { host, port }))
  if (other !== undefined) return `Member ${other.id} has the address ${formatHostPort(other)}.`
  return withSeat(seats, { id, host, port, role: 'joining', disk: founderDisk })
}

/** The other members of the view must be a majority of the voters that remain. */
function quorumObstacle({ voters }: Node, view: View, without: MemberId): string | undefined {
  const remaining = voters.filter((id) => id !== without)
  if (remaining.length === 0) return `Member ${without} is the only voter. Add another one first.`
  const live = remaining.filter((id) => incarnationIn(view, id) !== undefined)
  const needed = quorumOf(remaining.length)
  if (live.length >= needed) return undefined
  return (
    `Without member ${without}, the group needs ${needed} of the other ${remaining.length} voters. ` +
    `In the view now: ${live.length}.`
  )
}

/** Does nothing while an earlier change of this member is open. `action`: of an operator. */
export function requestChange(
  node: Node,
  view: View,
  seats: readonly Seat[],
  action?: ActionId,
): void {
  const { groupId, epoch } = node.hardState.configuration
  const configuration = { groupId, epoch: epoch + 1, seats }
  node.change ??= { action, checkedIn: view.id, configuration, askingSinceTick: node.now }
}

/**
 * A member of the view may have died a moment ago. So the change becomes a request only when all of
 * them have answered since it was checked.
 */
export function tickChange(node: Node, { peers, view }: ViewState): void {
  // An address is stored once the view proves that it works.
  if (node.moved.some((id) => incarnationIn(view, id) !== undefined)) {
    requestChange(node, view, node.seats)
  }
  const { change, outbox, ownRequests, pool } = node
  const sinceTick = change?.askingSinceTick
  if (change === undefined || sinceTick === undefined) return
  if (!sameViewId(view.id, change.checkedIn)) return
  const silent = peers.all.filter(({ lastHeardTick }) => lastHeardTick <= sinceTick)
  for (const { id } of silent) {
    outbox.send(id, [{ kind: 'retransmitRequest', sequences: [], requests: [] }])
  }
  if (silent.length > 0) return
  // Their answers may have told of a halt.
  const leaving = node.voters.find((id) => seatOf(change.configuration.seats, id)?.role !== 'voter')
  const obstacle = leaving === undefined ? undefined : haltObstacleIn(node, view, leaving)
  if (obstacle !== undefined) {
    endChange(node, refusal(obstacle))
    return
  }
  const payload = encodeChange(view.id, change.configuration)
  pool.hold(ownRequests.add(undefined, payload), payload)
  node.change = { ...change, askingSinceTick: undefined }
}

/** Ends this member's change as soon as its outcome is known. */
export function finishChange(node: Node): void {
  const { change, delivery, hardState, state, writes } = node
  if (change === undefined) return
  const { configuration } = hardState
  if (configuration.epoch > change.configuration.epoch) {
    endChange(node, unknownOutcome('The members have changed more than once.'))
  } else if (configuration.epoch === change.configuration.epoch) {
    if (!writes.isHardStateDurable) return
    const isOwn = textOf(configuration) === textOf(change.configuration)
    endChange(node, isOwn ? undefined : refusal(notNow('Another change came first.')))
  } else if (state.kind === 'operational') {
    const { id, firstGlobal } = state.viewState.view
    // Had the change been in the recovered log of this view, it would have ended the epoch by now.
    if (sameViewId(id, change.checkedIn) || delivery.deliveredUpTo < firstGlobal - 1) return
    endChange(node, refusal(notNow('The view has changed since the request.')))
  }
}

/** Nobody should wait for a member that has been without a view for long, unless it knows the outcome. */
export function giveUpChange(node: Node, why: string): void {
  const isOpen = node.hardState.configuration.epoch < (node.change?.configuration.epoch ?? 0)
  if (isOpen) endChange(node, unknownOutcome(why))
}

function unknownOutcome(why: string): Administered['error'] {
  const message = `${why} The change may have taken effect, or may still do so.`
  return { code: 'UNAVAILABLE', definite: false, message }
}

function endChange(node: Node, error: Administered['error']): void {
  const id = node.change?.action
  node.change = undefined
  if (id !== undefined) node.administered.push({ id, error })
}

function textOf({ seats }: Configuration): string {
  return seats.map((seat) => [seat.id, seat.role, seat.disk, formatHostPort(seat)]).join()
}
