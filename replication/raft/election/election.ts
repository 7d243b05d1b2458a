/**
 * Elections: who campaigns and who gets a vote (paper, sections 5.2 and 5.4.1; dissertation,
 * section 9.6 for pre-vote, and 4.2.3 for members that still hear a leader).
 */
import type { MemberId } from '../../../common/member.ts'
import { hasSeat } from '../membership/configuration.ts'
import { becomeCandidate, becomeFollower, becomeLeader, becomePreCandidate } from '../roles.ts'
import { mayLead } from '../membership/seats.ts'
import { patienceOf } from './patience.ts'
import { giveWay, takeTurn } from './succession.ts'
import { lastEntry, type Raft, type Votes } from '../state.ts'
import {
  asTerm,
  type PreVote,
  type PreVoteReply,
  type Sender,
  type Vote,
  type VoteReply,
} from '../types.ts'

/** A tick of a member that does not lead. */
export function tickElection(raft: Raft): void {
  raft.electionElapsed += 1
  campaignInTurn(raft)
  if (raft.electionElapsed < raft.electionTimeout + patienceOf(raft)) return
  if (mayCampaign(raft)) askForPreVotes(raft)
  else becomeFollower(raft, raft.term, undefined, { restartTimer: true })
}

/** While the leader is suspected, without waiting for the election timeout. */
export function campaignInTurn(raft: Raft): void {
  if (takeTurn(raft) && mayCampaign(raft)) askForPreVotes(raft)
}

/** A member that is about to stop, or is installing a snapshot, should not lead. */
function mayCampaign(raft: Raft): boolean {
  const { stoppingSince, restoring } = raft
  return mayLead(raft) && stoppingSince === undefined && restoring?.kind !== 'installing'
}

/**
 * Whether this member leads, or has heard its leader within the minimum election timeout. Then it
 * votes for nobody else, or a member that cannot hear a working leader could depose it.
 */
export function hearsLeader(raft: Raft): boolean {
  if (raft.role.kind === 'leader') return true
  const trustTicks = raft.options.electionMinTicks + patienceOf(raft)
  return raft.leader !== undefined && raft.electionElapsed < trustTicks
}

function askForPreVotes(raft: Raft): void {
  becomePreCandidate(raft)
  if (outcome(raft, new Map([[raft.self, true]])) === 'won') {
    campaign(raft, false)
    return
  }
  const term = asTerm(raft.term + 1)
  raft.outbox.send.push({ to: 'others', message: { kind: 'preVote', term, ...lastEntry(raft) } })
}

/**
 * The request leaves when term, vote and log are durable. Otherwise this member could crash,
 * campaign in the same term again with a shorter log, and win by votes that were given for the
 * longer one.
 */
function campaign(raft: Raft, forced: boolean): void {
  becomeCandidate(raft)
  const message: Vote = { kind: 'vote', term: raft.term, ...lastEntry(raft), forced }
  if (raft.peers.length > 0) raft.outbox.afterPersist.push({ to: 'others', message })
}

/** The leader transfers its leadership to this member, whose log it has brought up to date. */
export function receiveTimeoutNow(raft: Raft, from: MemberId): void {
  if (raft.leader === from && mayCampaign(raft)) campaign(raft, true)
}

/** A reply promises nothing, so it leaves at once. */
export function receivePreVote(raft: Raft, sender: Sender, message: PreVote): void {
  const from = sender.id
  const free =
    message.term > raft.term ||
    (message.term === raft.term && raft.leader === undefined && mayVoteFor(raft, from))
  const granted = free && !hearsLeader(raft) && raft.log.isUpToDate(message)
  if (granted) giveWay(raft, from)
  const term = granted ? message.term : raft.term
  const seated = isSeated(raft, sender)
  const reply: PreVoteReply = { kind: 'preVoteReply', term, granted, seated }
  raft.outbox.send.push({ to: from, message: reply })
}

/**
 * False if the sender is known to have no seat any more. It is told so; otherwise it would go on
 * asking for votes for ever.
 */
export function isSeated(raft: Raft, sender: Sender): boolean {
  const { latest } = raft.configurations
  const committed = latest !== undefined && latest.index <= raft.commitIndex
  return !committed || hasSeat(latest.configuration, sender)
}

export function receivePreVoteReply(raft: Raft, from: MemberId, message: PreVoteReply): void {
  if (raft.role.kind !== 'preCandidate') return
  if (message.granted && message.term !== raft.term + 1) return
  if (!message.granted && !message.seated) raft.toldRemovedTick = raft.now
  raft.role.votes.set(from, message.granted)
  switch (outcome(raft, raft.role.votes)) {
    case 'won':
      campaign(raft, false)
      return
    case 'lost':
      becomeFollower(raft, raft.term, undefined)
      return
    case 'open':
      return
  }
}

/**
 * "Each server will vote for at most one candidate in a given term" (paper, section 5.2). During
 * the install of a snapshot this compares the old log, since that is what this member has
 * acknowledged.
 */
export function receiveVote(raft: Raft, from: MemberId, message: Vote): void {
  const free = raft.leader === undefined || raft.votedFor === from
  if (!free || !mayVoteFor(raft, from) || !raft.log.isUpToDate(message)) {
    const reply: VoteReply = { kind: 'voteReply', term: raft.term, granted: false }
    raft.outbox.send.push({ to: from, message: reply })
    return
  }
  if (raft.votedFor !== from) {
    raft.votedFor = from
    raft.hardStateChanged = true
  }
  raft.electionElapsed = 0
  const reply: VoteReply = { kind: 'voteReply', term: raft.term, granted: true }
  raft.outbox.afterPersist.push({ to: from, message: reply })
}

export function receiveVoteReply(raft: Raft, from: MemberId, message: VoteReply): void {
  if (raft.role.kind === 'candidate') countVote(raft, raft.role.votes, from, message.granted)
}

export function ownVoteIsDurable(raft: Raft): void {
  if (raft.role.kind === 'candidate') countVote(raft, raft.role.votes, raft.self, true)
}

function countVote(raft: Raft, votes: Votes, from: MemberId, granted: boolean): void {
  votes.set(from, granted)
  switch (outcome(raft, votes)) {
    case 'won':
      becomeLeader(raft)
      return
    case 'lost':
      becomeFollower(raft, raft.term, undefined)
      return
    case 'open':
      return
  }
}

function mayVoteFor(raft: Raft, candidate: MemberId): boolean {
  return raft.votedFor === undefined || raft.votedFor === candidate
}

function outcome(raft: Raft, votes: Votes): 'won' | 'lost' | 'open' {
  let granted = 0
  let denied = 0
  for (const voter of raft.voters) {
    const vote = votes.get(voter)
    if (vote === true) granted += 1
    if (vote === false) denied += 1
  }
  if (granted >= raft.quorum) return 'won'
  return raft.voters.length - denied < raft.quorum ? 'lost' : 'open'
}
