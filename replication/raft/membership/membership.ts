/**
 * Membership changes by operators. Each is an entry of the log, changes at most one voter, and
 * takes effect when it is appended (dissertation, chapter 4).
 */
import { assert, unreachable } from '../../../common/assert.ts'
import type { MemberId } from '../../../common/member.ts'
import type { ActionId } from '../../protocol.ts'
import { haltObstacle, haveHalted, wayOut } from '../../halted-voters.ts'
import { isRefusal, notNow, type Refusal, refusal, unknownMember } from '../../refused-change.ts'
import type { GroupAction } from '../../replicated-log.ts'
import { haltsOf, hasAppliedItsSeat } from './applying.ts'
import { changedVoters, seatOf, seatsMax, withoutSeat, withSeat } from './configuration.ts'
import { configurationEntry } from '../log/entry.ts'
import { isActive, newProgress, type Progress } from '../replication/progress.ts'
import { becomeFollower } from '../roles.ts'
import { movedFromLoopback, refreshMembers } from './seats.ts'
import { configurationOf, type Leader, nextIndexAfter, type Raft } from '../state.ts'
import { beginTransfer, bestSuccessor } from '../election/transfer.ts'
import type { Configuration, Seat } from '../types.ts'

/** The new configuration, or why the change is refused. */
type Change = Refusal | Configuration

export function administer(raft: Raft, id: ActionId, action: GroupAction): void {
  const { role } = raft
  if (role.kind !== 'leader') {
    const message =
      raft.leader === undefined
        ? 'The group has no leader now.'
        : `This member does not lead. Ask member ${raft.leader}.`
    refuse(raft, id, 'UNAVAILABLE', message)
    return
  }
  if (action.kind === 'transfer') {
    transfer(raft, role, id, action.to)
    return
  }
  const change = changeObstacle(raft, role) ?? changed(raft, role, action)
  if (isRefusal(change)) raft.outbox.administered.push({ id, error: refusal(change) })
  else if (change === configurationOf(raft)) raft.outbox.administered.push({ id, error: undefined })
  else {
    role.change = id
    propose(raft, role, change)
  }
}

/** One change at a time, and none before an entry of the leader's term is committed. */
function changeObstacle(raft: Raft, leader: Leader): Refusal | undefined {
  if (raft.commitIndex < leader.termStartIndex) {
    return notNow('The leader has just been elected.')
  }
  if (isChanging(raft) || leader.change !== undefined) {
    return notNow('Another change is still in progress.')
  }
  if (leader.transfer !== undefined) return notNow('Leadership is being transferred.')
  return undefined
}

/** Whether the configuration in force is uncommitted. */
export function isChanging(raft: Raft): boolean {
  return (raft.configurations.latest?.index ?? 0) > raft.commitIndex
}

type SeatAction = Exclude<GroupAction, { readonly kind: 'transfer' }>

function changed(raft: Raft, leader: Leader, action: SeatAction): Change {
  const configuration = configurationOf(raft)
  assert(configuration !== undefined, 'a leader has a seat')
  const id = action.kind === 'add' ? action.member.id : action.id
  const seat = seatOf(configuration, id)
  if (action.kind === 'add') return added(raft, configuration, action)
  if (seat === undefined) return unknownMember(id)
  switch (action.kind) {
    case 'promote':
      return seat.role === 'learner'
        ? withSeat(configuration, { ...seat, role: 'joining' })
        : configuration
    case 'remove': {
      const last = seat.role === 'voter' && raft.voters.length === 1
      if (last) return `Member ${id} is the only voter.`
      return quorumObstacle(raft, leader, id, 'remove') ?? withoutSeat(configuration, id)
    }
    case 'replace':
      return replaced(raft, leader, { configuration, seat, action })
    default:
      return unreachable(action)
  }
}

function added(
  raft: Raft,
  configuration: Configuration,
  { member, learner }: Extract<GroupAction, { readonly kind: 'add' }>,
): Change {
  const role = learner ? 'learner' : 'joining'
  const seat = seatOf(configuration, member.id)
  const disk = blankDiskOf(raft, member.id)
  if (seat !== undefined) {
    const same = disk === undefined || disk === seat.disk
    return same
      ? `Member ${member.id} already belongs to the group.`
      : `Member ${member.id} already belongs to the group, but has lost its disk. Replace it.`
  }
  if (configuration.seats.length >= seatsMax) return `A group can have at most ${seatsMax} members.`
  if (disk === undefined) return notHeard(member.id)
  return withSeat(configuration, { ...member, disk, role })
}

function replaced(
  raft: Raft,
  leader: Leader,
  given: {
    readonly configuration: Configuration
    readonly seat: Seat
    readonly action: Extract<GroupAction, { readonly kind: 'replace' }>
  },
): Change {
  const { configuration, seat, action } = given
  const { id } = seat
  if (id === raft.self) return `Member ${id} leads the group, so its disk is not lost.`
  const disk = blankDiskOf(raft, id)
  if (disk === undefined || disk === seat.disk) return notHeard(id)
  const address = action.address ?? seat
  const role = seat.role === 'learner' ? 'learner' : 'joining'
  const next: Seat = { id, disk, role, host: address.host, port: address.port }
  return quorumObstacle(raft, leader, id, 'replace') ?? withSeat(configuration, next)
}

/** The remaining voters must be able to commit and apply entries without this one. */
function quorumObstacle(
  raft: Raft,
  leader: Leader,
  without: MemberId,
  change: 'remove' | 'replace',
): string | undefined {
  if (!raft.voters.includes(without)) return undefined
  const remaining = raft.voters.filter((id) => id !== without)
  const live = raft.voters.filter((id) => {
    const progress = leader.progress.get(id)
    if (progress === undefined) return id === raft.self
    // Only a follower in `replicate` can acknowledge new entries at once.
    const acknowledges = progress.state === 'replicate'
    return acknowledges && isActive(progress, raft.now, raft.options.checkQuorumTicks)
  })
  const answering = live.filter((id) => id !== without)
  const needed = Math.floor(remaining.length / 2) + 1
  if (answering.length >= needed) {
    // To replace a lost disk takes nothing away. One member with the present state is enough.
    const isLost = change === 'replace' && leader.progress.get(without)?.diskLost === true
    const halts = haltsOf(raft)
    return haltObstacle({ leaving: without, live, needed: isLost ? 1 : needed, halts })
  }
  return (
    `Without member ${without}, the group needs ${needed} of the other ${remaining.length} voters. ` +
    `Up to date now: ${answering.length}.`
  )
}

function notHeard(id: MemberId): string {
  return (
    `Member ${id} has not contacted the group with an empty disk. Start it first, without data and ` +
    `with the addresses of the group's members.`
  )
}

/** The disk of an outsider that has contacted this member lately. */
function blankDiskOf(raft: Raft, id: MemberId): Seat['disk'] | undefined {
  const heard = raft.outsiders.get(id)
  if (heard === undefined) return undefined
  const recent = raft.now - heard.heardTick <= raft.options.discoverTicks * 20
  return recent ? heard.disk : undefined
}

function transfer(raft: Raft, leader: Leader, id: ActionId, wanted: MemberId | undefined): void {
  const to = wanted ?? bestSuccessor(raft, leader)
  if (to === raft.self) raft.outbox.administered.push({ id, error: undefined })
  else if (to === undefined) refuse(raft, id, 'MEMBERSHIP_REFUSED', 'No other voter answers.')
  else if (!raft.voters.includes(to)) {
    refuse(raft, id, 'MEMBERSHIP_REFUSED', `Member ${to} is not a voter of this group.`)
  } else if (haltsOf(raft).has(to)) {
    refuse(raft, id, 'MEMBERSHIP_REFUSED', `The lead stays, as ${haveHalted([to])}. ${wayOut}`)
  } else if (leader.transfer !== undefined) {
    const message = `Leadership is already being transferred to member ${leader.transfer.to}.`
    refuse(raft, id, 'MEMBERSHIP_REFUSED', message)
  } else beginTransfer(raft, leader, { to, action: id })
}

function refuse(
  raft: Raft,
  id: ActionId,
  code: 'UNAVAILABLE' | 'MEMBERSHIP_REFUSED',
  message: string,
): void {
  raft.outbox.administered.push({ id, error: { code, definite: true, message } })
}

function propose(raft: Raft, leader: Leader, configuration: Configuration): void {
  const before = configurationOf(raft)
  const steps = before === undefined ? 0 : changedVoters(before, configuration)
  assert(steps <= 1, 'a change concerns one voter at most')
  const index = nextIndexAfter(raft.log.lastIndex)
  const entry = configurationEntry({ index, term: raft.term, configuration })
  raft.log.append(entry)
  raft.uncommittedBytes += entry.bytes.length
  raft.configurations.append({ index, configuration })
  const removed = (before?.seats ?? []).filter(
    ({ id }) => id !== raft.self && seatOf(configuration, id) === undefined,
  )
  leader.removedSeats = [
    ...leader.removedSeats.filter(({ seat }) => seatOf(configuration, seat.id) === undefined),
    ...removed.map((seat) => ({ seat, index, sinceTick: raft.now })),
  ]
  syncProgress(raft, leader)
}

/** The leader tracks every member, and removed members until they know of their removal. */
export function syncProgress(raft: Raft, leader: Leader): void {
  const seats = [
    ...(configurationOf(raft)?.seats ?? []),
    ...leader.removedSeats.map(({ seat }) => seat),
  ].filter(({ id }) => id !== raft.self)
  for (const [id, { disk }] of leader.progress) {
    const stays = seats.some((seat) => seat.id === id && seat.disk === disk)
    if (!stays) leader.progress.delete(id)
  }
  for (const seat of seats) {
    if (leader.progress.has(seat.id)) continue
    const nextIndex = nextIndexAfter(raft.log.lastIndex)
    leader.progress.set(seat.id, newProgress(seat, nextIndex, raft))
  }
  refreshMembers(raft)
}

/** Called for each Ready. Finishes a change once its configuration is committed. */
export function finishConfiguration(raft: Raft): void {
  const { role } = raft
  if (role.kind !== 'leader' || isChanging(raft)) return
  if (role.change !== undefined) {
    raft.outbox.administered.push({ id: role.change, error: undefined })
    role.change = undefined
  }
  forgetRemovedSeats(raft, role)
  if (seatOf(configurationOf(raft), raft.self) === undefined) leaveGroup(raft, role)
}

function forgetRemovedSeats(raft: Raft, leader: Leader): void {
  if (leader.removedSeats.length === 0) return
  const still = leader.removedSeats.filter(({ seat, index, sinceTick }) => {
    const progress = leader.progress.get(seat.id)
    const knows =
      progress !== undefined && progress.matchIndex >= index && progress.toldCommit >= index
    return !knows && raft.now - sinceTick <= raft.options.electionMaxTicks * 4
  })
  if (still.length === leader.removedSeats.length) return
  leader.removedSeats = still
  syncProgress(raft, leader)
}

/** The leader's own removal is committed: it steps down (section 4.2.2) and names a successor. */
function leaveGroup(raft: Raft, leader: Leader): void {
  const successor = bestSuccessor(raft, leader)
  if (successor !== undefined) {
    raft.outbox.send.push({ to: successor, message: { kind: 'timeoutNow', term: raft.term } })
  }
  becomeFollower(raft, raft.term, undefined)
}

/**
 * A joining member has caught up when it is only a few entries behind. Under a constant load that
 * may never happen. So it has also caught up when a round takes less than an election timeout. In a
 * round it gets all entries that the leader had when the round began (section 4.2.1).
 */
function hasCaughtUp(raft: Raft, progress: Progress): boolean {
  const { log, now, options } = raft
  const { matchIndex, state, round } = progress
  if (state !== 'replicate' || !isActive(progress, now, options.heartbeatTicks * 3)) return false
  if (matchIndex > 0 && matchIndex + options.promoteLagEntries >= log.lastIndex) return true
  if (matchIndex < round.upTo) return false
  progress.round = { upTo: log.lastIndex, sinceTick: now }
  return now - round.sinceTick < options.electionMinTicks
}

/** A tick of a leader: stores new addresses, and lets a joining member vote once it has caught up. */
export function tickMembership(raft: Raft, leader: Leader): void {
  const configuration = configurationOf(raft)
  if (configuration === undefined || changeObstacle(raft, leader) !== undefined) return
  const moved = movedFromLoopback(raft, configuration)
  if (moved !== undefined) {
    propose(raft, leader, moved)
    return
  }
  for (const seat of configuration.seats) {
    if (seat.role !== 'joining') continue
    const progress = leader.progress.get(seat.id)
    if (progress === undefined || !hasCaughtUp(raft, progress)) continue
    if (!hasAppliedItsSeat(raft, progress)) continue
    propose(raft, leader, withSeat(configuration, { ...seat, role: 'voter' }))
    return
  }
}
