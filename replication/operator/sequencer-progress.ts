/** How far a change of the customers group has come. */
import { unreachable } from '../../common/assert.ts'
import type { MemberId } from '../../common/member.ts'
import type { GroupAction } from '../replicated-log.ts'
import { type ChangeProgress, done, halted, pending } from './progress.ts'
import { belongsToGroup, memberOf } from './raft-status.ts'
import type { SequencerGroupStatus } from './sequencer-status.ts'

export type SequencerChange = {
  readonly action: GroupAction
  /** The change is part of this epoch or a later one. A member that is behind reports an earlier. */
  readonly fromEpoch: number
}

export function sequencerProgress(
  { action, fromEpoch }: SequencerChange,
  group: SequencerGroupStatus,
): ChangeProgress {
  if (group.epoch < fromEpoch) return pending('the members have not changed yet')
  // Until then, the new epoch may depend on a member that is about to be stopped.
  if ((group.views[0]?.entered.length ?? 0) < group.quorum) {
    return pending(
      group.writable ? 'the members form their next view' : `there is no view: ${group.reason}`,
    )
  }
  switch (action.kind) {
    case 'add':
      return admission(group, action.member.id)
    case 'replace':
      return admission(group, action.id)
    case 'remove':
      return belongsToGroup(group, action.id)
        ? pending(`member ${action.id} is still part of the group`)
        : done(`member ${action.id} is removed`)
    case 'promote':
    case 'transfer':
      throw new Error(`the sequencer has no ${action.kind}`)
    default:
      return unreachable(action)
  }
}

function admission(group: SequencerGroupStatus, id: MemberId): ChangeProgress {
  const member = memberOf(group, id)
  if (member === undefined || !belongsToGroup(group, id)) {
    return pending(`member ${id} is not admitted yet`)
  }
  if (member.halt !== undefined) return halted(id, member.halt)
  const { role, outside, problem, transfer, receivedUpTo = -1 } = member
  if (role === 'voter') {
    return group.views[0]?.entered.includes(id)
      ? done(`member ${id} is a voter`)
      : pending(`member ${id} has a vote, and is not in the view yet`)
  }
  if (problem !== '') {
    return pending(`member ${id} is admitted without a vote, but does not answer yet`)
  }
  if (outside !== undefined) return pending(`member ${id} does not know of its seat yet`)
  if (transfer !== undefined) return pending(`member ${id} is ${transfer}`)
  const furthest = Math.max(...group.members.map((one) => one.receivedUpTo ?? -1))
  return pending(`member ${id} is catching up, ${furthest - receivedUpTo} entries behind`)
}
