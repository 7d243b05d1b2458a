/**
 * Whether this member accepts proposals and reads. If it does not, a message for people says why.
 * During a short election, proposals and reads wait and are not refused.
 */
import type { MemberId } from '../../common/member.ts'
import { plural } from '../../common/plural.ts'
import { seatOf } from './membership/configuration.ts'
import { isOutsider } from './membership/seats.ts'
import { configurationOf, type Raft } from './state.ts'

/** Undefined if proposals and reads are accepted. */
export function refusalReason(raft: Raft): string | undefined {
  return outsiderReason(raft) ?? leaderlessReason(raft)
}

/**
 * Why this member belongs to no group, and what to do about it. Undefined if it belongs to one.
 */
export function outsiderReason(raft: Raft): string | undefined {
  if (!isOutsider(raft)) return undefined
  const { self, discoverReplies, configured } = raft
  const configuration = configurationOf(raft)
  if (seatOf(configuration, self) !== undefined) {
    return (
      `Member ${self} has a disk that the group does not know. ` +
      `Tell the group to accept the new disk: replace ${self}.`
    )
  }
  if (configuration !== undefined) return `Member ${self} was removed from the group.`
  const formed = [...discoverReplies].filter(([, { blank }]) => !blank).map(([id]) => id)
  if (formed.length > 0 || raft.term > 0) {
    return (
      `The group exists already, and member ${self} has an empty disk. ` +
      `If it was a member before, replace ${self}; if it is new, add ${self}.`
    )
  }
  const missing = configured.filter(({ id }) => id !== self && !discoverReplies.has(id))
  if (missing.length === 0) return 'The group is being formed.'
  const silent = named(missing.map(({ id }) => id))
  return `The group has not been formed yet. It needs all members, and there is no answer from ${silent}.`
}

/** Whether this member has no leader, and hears too few voters to elect one. */
export function lacksMajority(raft: Raft): boolean {
  if (raft.leader !== undefined) return false
  const counts = (id: MemberId): boolean =>
    id === raft.self || (heardLately(raft, id) && !usesUnknownDisk(raft, id))
  return raft.voters.filter(counts).length < raft.quorum
}

/** Undefined while there is a leader, or was one a moment ago. */
function leaderlessReason(raft: Raft): string | undefined {
  const { leader, now, voters, quorum, options, toldRemovedTick } = raft
  if (leader !== undefined) return undefined
  if (now - raft.leaderlessSince < options.leaderlessTimeoutTicks) return undefined
  if (toldRemovedTick !== undefined && now - toldRemovedTick < options.electionMaxTicks * 4) {
    return `Other members say that member ${raft.self} was removed from the group.`
  }
  const lost = voters.filter((id) => usesUnknownDisk(raft, id))
  if (voters.length - lost.length < quorum) {
    return (
      `The group has no leader, and committed data may be lost: ${quorum} of ${voters.length} members ` +
      `are needed with the disks that they had. Bring back a lost disk of ${named(lost)}.`
    )
  }
  const silent = voters.filter((id) => id !== raft.self && !heardLately(raft, id))
  const heard = voters.length - silent.length
  if (heard < quorum) {
    return (
      `The group has no leader: this replica reaches ${heard} of ${voters.length} members (including ` +
      `itself), and ${quorum} are needed. Start or reconnect ${named(silent)}.`
    )
  }
  return (
    `This replica knows of no leader. It reaches ${heard} of ${voters.length} members (including ` +
    `itself), which may be electing one.`
  )
}

function named(ids: readonly MemberId[]): string {
  return `${plural(ids.length, 'member')} ${ids.join(', ')}`
}

function usesUnknownDisk(raft: Raft, id: MemberId): boolean {
  const disk = raft.outsiders.get(id)?.disk
  return disk !== undefined && disk !== seatOf(configurationOf(raft), id)?.disk
}

function heardLately({ lastHeard, now, options }: Raft, id: MemberId): boolean {
  const heard = lastHeard.get(id)
  return heard !== undefined && now - heard <= 2 * options.electionMaxTicks
}
