/** How far a change of the group has come, in words for the operator who asked for it. */
import { unreachable } from '../../common/assert.ts'
import type { MemberId } from '../../common/member.ts'
import { describeHalt } from '../halt/halt.ts'
import type { GroupAction, Halt } from '../replicated-log.ts'
import {
  belongsToGroup,
  memberOf,
  type RaftGroupStatus,
  type RaftMemberStatus,
} from './raft-status.ts'

export type Change = {
  readonly action: GroupAction
  /** Before the change: who led, and whether the member to be replaced was a learner. */
  readonly before: { readonly leader: MemberId | undefined; readonly wasLearner: boolean }
}

export type ChangeProgress = {
  readonly done: boolean
  readonly message: string
  /** It cannot be finished until the operator has ended a halt. */
  readonly isStuck?: boolean
}

/** A learner that is at most this far behind has the data. The rest is on its way. */
const closeBehindEntries = 200

export function progressOf({ action, before }: Change, group: RaftGroupStatus): ChangeProgress {
  if (group.leader === undefined) {
    return pending(`there is no leader: ${group.reason || 'an election is under way'}`)
  }
  switch (action.kind) {
    case 'add':
      return admission(group, action.member.id, action.learner)
    case 'promote':
      return admission(group, action.id, false)
    case 'replace':
      return admission(group, action.id, before.wasLearner)
    case 'remove':
      return removal(group, action.id)
    case 'transfer':
      return leadershipTransfer(group, action.to, before.leader)
    default:
      return unreachable(action)
  }
}

function admission(group: RaftGroupStatus, id: MemberId, asLearner: boolean): ChangeProgress {
  const member = memberOf(group, id)
  if (member === undefined) return pending(`member ${id} is not admitted yet`)
  if (member.halt !== undefined && belongsToGroup(group, id)) return halted(id, member.halt)
  switch (member.role) {
    case 'outsider':
    case 'removed':
      return pending(`member ${id} is not admitted yet`)
    case 'joining':
    case 'learner':
      return catchingUp(group, member, asLearner)
    case 'leader':
    case 'voter':
    case 'member':
      if (group.changing) return pending(`member ${id} becomes a voter once a majority agrees`)
      if (member.state === 'disk lost') return pending(`member ${id} is not replaced yet`)
      return done(`member ${id} is a voter`)
    default:
      return unreachable(member.role)
  }
}

/** The member receives the log and has no vote. */
function catchingUp(
  group: RaftGroupStatus,
  { id, role, state, lag, transfer }: RaftMemberStatus,
  asLearner: boolean,
): ChangeProgress {
  const staysLearner = role === 'learner' && asLearner
  const isClose = state === 'replicate' && (lag ?? Number.POSITIVE_INFINITY) <= closeBehindEntries
  if (staysLearner && isClose && !group.changing) {
    return done(`member ${id} is a learner and has the data`)
  }
  const admitted = `member ${id} is admitted ${staysLearner ? 'as a learner' : 'without a vote'}`
  if (transfer !== undefined) return pending(`member ${id} is ${transfer}`)
  switch (state) {
    case 'unreachable':
      return pending(`${admitted}, but does not answer yet`)
    case 'disk lost':
      return pending(`member ${id} runs with a different disk from the one that was admitted`)
    case 'needs the state':
      return pending(
        `member ${id} needs the whole state: the log no longer reaches back far enough`,
      )
    case 'probe':
    case 'unknown':
      return pending(admitted)
    case 'replicate':
      if (lag === 0) return pending(`member ${id} has the log, and is applying it`)
      return pending(`member ${id} is catching up, ${lag ?? 'many'} entries behind`)
    default:
      return unreachable(state)
  }
}

function removal(group: RaftGroupStatus, id: MemberId): ChangeProgress {
  if (belongsToGroup(group, id)) return pending(`member ${id} is still part of the group`)
  if (group.changing) return pending(`member ${id} is removed once a majority agrees`)
  return done(`member ${id} is removed`)
}

function leadershipTransfer(
  { leader, term }: RaftGroupStatus,
  to: MemberId | undefined,
  before: MemberId | undefined,
): ChangeProgress {
  const isDone = to === undefined ? leader !== before : leader === to
  return isDone
    ? done(`member ${leader} leads in term ${term}`)
    : pending(`member ${leader} still leads`)
}

export function pending(message: string): ChangeProgress {
  return { done: false, message }
}

/** A member that has halted has not caught up, whatever its log holds. */
export function halted(id: MemberId, halt: Halt): ChangeProgress {
  const message = `member ${id} has ${describeHalt(halt)}`
  return { done: false, message, isStuck: halt.error !== undefined }
}

export function done(message: string): ChangeProgress {
  return { done: true, message }
}
