/**
 * When the leader's process seems to have died, its followers do not wait for their timeouts. They
 * stop trusting it, and take turns at asking for pre-votes, one per tick, the lowest id first. So
 * they rarely split the vote.
 *
 * This only shortens timeouts, on which no invariant depends. After a false hint, the members that
 * still trust the leader refuse the pre-vote, and its next message ends the turns.
 */
import type { MemberId } from '../../../common/member.ts'
import type { Hint } from '../../protocol.ts'
import { becomeFollower } from '../roles.ts'
import type { Raft } from '../state.ts'

export function suspectLeader(raft: Raft, member: MemberId, hint: Hint): void {
  if (member !== raft.leader || member === raft.self) return
  // A leader whose connection has closed is not merely slow.
  raft.patienceTicks = 0
  if (hint === 'closed') return
  becomeFollower(raft, raft.term, undefined)
  const { now, options, self, term, voters } = raft
  const rank = voters.filter((id) => id !== member && id < self).length
  raft.succession = { term, turnTick: now + rank, untilTick: now + options.electionMinTicks }
}

/**
 * True if it is this member's turn, which is then used up. Turns repeat, because the others may get
 * their hints later than this member.
 */
export function takeTurn(raft: Raft): boolean {
  const { succession, leader, now, term } = raft
  if (succession === undefined) return false
  const isOpen = leader === undefined && term === succession.term
  if (!isOpen || now >= succession.untilTick) {
    // Each turn has restarted the election timer. That must not delay the usual election.
    if (isOpen) raft.electionElapsed = raft.options.electionMinTicks
    raft.succession = undefined
    return false
  }
  if (now < succession.turnTick) return false
  succession.turnTick = now + raft.voters.length
  return true
}

/** This member has granted a pre-vote, and leaves the other one time to win. */
export function giveWay(raft: Raft, to: MemberId): void {
  if (raft.succession === undefined) return
  raft.succession.turnTick = raft.now + raft.voters.length
  // If their requests have crossed, only the one with the lower id goes on.
  if (raft.role.kind === 'preCandidate' && to < raft.self)
    becomeFollower(raft, raft.term, undefined)
}
