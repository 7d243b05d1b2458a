/** A group whose members are changed. Here is all that differs between the two protocols. */
import { formatHostPort } from '../../../common/host-port.ts'
import type { MemberId } from '../../../common/member.ts'
import type { GroupAdmin } from '../../../replication/operator/client.ts'
import { type ChangeProgress, progressOf } from '../../../replication/operator/progress.ts'
import {
  belongsToGroup,
  type MemberRole,
  memberOf,
  type RaftGroupStatus,
} from '../../../replication/operator/raft-status.ts'
import { sequencerProgress } from '../../../replication/operator/sequencer-progress.ts'
import type { SequencerGroupStatus } from '../../../replication/operator/sequencer-status.ts'
import type { GroupAction } from '../../../replication/replicated-log.ts'

export type GroupStatus = RaftGroupStatus | SequencerGroupStatus

export type ChangeableGroup = {
  readonly operator: Pick<GroupAdmin, 'addAddress' | 'administer' | 'askAll'>
  look(): Promise<GroupStatus>
  close(): void
}

export function isSequencer(group: GroupStatus): group is SequencerGroupStatus {
  return 'views' in group
}

/** Without a leader or a view, an answer may be out of date. The group then checks the request. */
export function knowsMembers(group: GroupStatus): boolean {
  return isSequencer(group) ? group.views.length > 0 : group.leader !== undefined
}

/** Whether the group is known to have no such member. */
export function lacks(group: GroupStatus, id: MemberId): boolean {
  return knowsMembers(group) && !belongsToGroup(group, id)
}

/** Whether the group may soon accept what it refuses now. */
export function isBusy(group: GroupStatus): boolean {
  return group.changing || !knowsMembers(group) || (!isSequencer(group) && group.transferring)
}

/** Raft admits only a disk that has asked for it. The sequencer gives the seat first. */
export function awaitsNewDisk(group: GroupStatus, action: GroupAction): boolean {
  if (isSequencer(group)) return false
  if (action.kind === 'add') return !group.outsiders.includes(action.member.id)
  return action.kind === 'replace' && !group.outsiders.includes(action.id)
}

/**
 * Whether the member runs with the disk that the group knows. Another process may ask for its seat
 * all the same: the one that it has left at its former address.
 */
export function isHealthy(group: GroupStatus, id: MemberId): boolean {
  if (isSequencer(group)) return group.views[0]?.entered.includes(id) === true
  const { role, state, outside, problem } = memberOf(group, id) ?? {}
  const isHeard = role === 'leader' || state === 'replicate' || state === 'probe'
  return isHeard && outside === undefined && problem === ''
}

/** Whether the member has been admitted, at this address if one is given, and still catches up. */
export function isJoining(group: GroupStatus, id: MemberId, address?: string): boolean {
  const { role, seatAddress } = seatOf(group, id)
  const isLost = !isSequencer(group) && memberOf(group, id)?.state === 'disk lost'
  return role === 'joining' && !isLost && (address === undefined || address === seatAddress)
}

export function seatOf(
  group: GroupStatus,
  id: MemberId,
): {
  readonly role?: MemberRole
  readonly address?: string
  readonly seatAddress?: string | undefined
} {
  return group.members.find((member) => member.id === id) ?? {}
}

/** Whether a request whose answer was lost has taken effect. `before`: the group when it was sent. */
export function hasTakenEffect(
  action: GroupAction,
  before: GroupStatus,
  now: GroupStatus,
): boolean {
  switch (action.kind) {
    case 'add':
      return seatOf(now, action.member.id).seatAddress === formatHostPort(action.member)
    case 'remove':
      return lacks(now, action.id)
    case 'replace': {
      const address = action.address && formatHostPort(action.address)
      const isThere = address === undefined || address === seatOf(now, action.id).seatAddress
      const isNew = !isSequencer(now) || now.epoch > epochOf(before)
      return isJoining(now, action.id, address) || (isThere && isNew && isHealthy(now, action.id))
    }
    default:
      return progressSince(before, action, true)(now).done
  }
}

const epochOf = (group: GroupStatus): number => (isSequencer(group) ? group.epoch : 0)

/** `isNew`: the change was requested after `before`, instead of being under way already. */
export function progressSince(
  before: GroupStatus,
  action: GroupAction,
  isNew: boolean,
): (now: GroupStatus) => ChangeProgress {
  const fromEpoch = epochOf(before) + (isNew ? 1 : 0)
  const leader = isSequencer(before) ? undefined : before.leader
  const wasLearner = action.kind === 'replace' && seatOf(before, action.id).role === 'learner'
  return (now) =>
    isSequencer(now)
      ? sequencerProgress({ action, fromEpoch }, now)
      : progressOf({ action, before: { leader, wasLearner } }, now)
}
