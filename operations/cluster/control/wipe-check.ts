/** Whether a database group can spare the disk of one member. */
import { type MemberId, quorumOf } from '../../../common/member.ts'
import { waitFor } from '../../../platform/postgres/processes.ts'
import type { SequencerGroupStatus } from '../../../replication/operator/sequencer-status.ts'
import type { RaftGroupStatus } from '../../../replication/operator/raft-status.ts'
import { say } from '../../../roles/cli/output.ts'
import type { GroupStatus } from '../members/changeable.ts'
import { whyHaltsNeed, whyLagsNeed } from '../members/halted.ts'

const onlyCopy = 'it is the only voting member of its group, and there is no other copy of its data'

/**
 * Why a disk must still not be wiped after 10 s; undefined as soon as it can be. Many reasons pass
 * by themselves: the group is electing a leader, forming a view, or admitting a restarted member.
 */
export async function whyStillNeeded(
  whyNow: () => Promise<string | undefined>,
  { timeoutMs = 10_000, pollMs = 200 } = {},
): Promise<string | undefined> {
  let need = await whyNow()
  if (need === undefined || need === onlyCopy) return need
  say(`The group needs this disk now. Waiting up to ${timeoutMs / 1_000} s for that to change ...`)
  const isSpare = async () => {
    need = await whyNow()
    return need === undefined
  }
  await waitFor(isSpare, { timeoutMs, pollMs })
  return need
}

/** Why this disk must not be wiped; undefined if it can be. */
export function whyProductsNeed(
  id: MemberId,
  view: RaftGroupStatus,
  first = view,
): string | undefined {
  if (view.leader === undefined) return whyUnknown('leader', view)
  const voters = view.members.filter(({ role }) => role === 'voter' || role === 'leader')
  if (!voters.some((voter) => voter.id === id)) return undefined
  if (voters.length === 1) return onlyCopy
  const healthy = voters.filter(
    ({ id: other, state }) => other !== id && (state === 'replicate' || state === 'probe'),
  ).length
  const quorum = quorumOf(voters.length)
  return (
    whyTooFew({ healthy, members: voters.length, quorum }) ?? whyBehind(id, quorum, first, view)
  )
}

/**
 * Why this disk must not be wiped; undefined if it can be. A majority of the voters must be in
 * the view without this one: together they have every acknowledged write, or are about to have it.
 */
export function whyCustomersNeed(
  id: MemberId,
  view: SequencerGroupStatus,
  first = view,
): string | undefined {
  const { configured: members, quorum, views } = view
  const [main] = views
  const hasVote = view.members.some(
    (one) => one.id === id && ['voter', 'member'].includes(one.role),
  )
  if (main !== undefined && !hasVote) return undefined
  if (members === 1 && hasVote) return onlyCopy
  if (main === undefined) return whyUnknown('view', view)
  const healthy = main.entered.filter((other) => other !== id).length
  return whyTooFew({ healthy, members, quorum }) ?? whyBehind(id, quorum, first, view)
}

/** The others must also apply the log, as far as this member had when the command began. */
function whyBehind(
  id: MemberId,
  quorum: number,
  first: GroupStatus,
  now: GroupStatus,
): string | undefined {
  return whyHaltsNeed(id, quorum, now) ?? whyLagsNeed(id, quorum, { first, now })
}

/** A group accepts writes for a short time without a leader or a view. Then `reason` is empty. */
function whyUnknown(missing: 'leader' | 'view', { reason }: { readonly reason: string }): string {
  const why = reason === '' ? '' : ` (${reason})`
  return `its group has no ${missing}, so it is not known what the other members have${why}`
}

type Count = { readonly healthy: number; readonly members: number; readonly quorum: number }

function whyTooFew({ healthy, members, quorum }: Count): string | undefined {
  if (healthy >= quorum) return undefined
  return (
    `without it only ${healthy} of ${members} members would be healthy, and ${quorum} are needed. ` +
    'Bring the others back first.'
  )
}
