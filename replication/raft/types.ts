/** The types of Raft: terms, log entries, configurations and messages. */
import type { Brand } from '../../common/ids.ts'
import type { Member } from '../../common/host-port.ts'
import type { MemberId } from '../../common/member.ts'
import type { ProposalId, StoredEntry } from '../protocol.ts'
import type { LogIndex } from '../replicated-log.ts'

/** Each term has at most one leader (paper, section 5.1). 0 before the first election. */
export type Term = Brand<number, 'Term'>

/**
 * A random number drawn at each start of a process. A reply that names another incarnation answers
 * a request from before the restart, and is ignored.
 */
export type Incarnation = Brand<number, 'Incarnation'>

/**
 * Identifies one disk of one member: a random number, drawn when the disk is first used. A member
 * that has lost its disk has forgotten its votes and acknowledgements, so the group treats it as
 * another member.
 */
export type DiskId = Brand<number, 'DiskId'>

/** Numbers the rounds in which a leader confirms that it still leads. Unique within a term. */
export type Round = Brand<number, 'Round'>

/** Identifies one request for a read index. Unique within an incarnation of a member. */
export type ReadToken = Brand<number, 'ReadToken'>

export const asTerm = (value: number): Term => value as Term
export const asIndex = (value: number): LogIndex => value as LogIndex
export const asIncarnation = (value: number): Incarnation => value as Incarnation
export const asDisk = (value: number): DiskId => value as DiskId

/** The empty prefix, on which all logs agree: index 0, term 0. */
export const emptyPrefixIndex: LogIndex = asIndex(0)
export const emptyPrefixTerm: Term = asTerm(0)

/**
 *   voter    counts in every quorum
 *   joining  gets the log and counts in no quorum; becomes a voter once it has caught up
 *   learner  gets the log and counts in no quorum
 */
export type SeatRole = 'voter' | 'joining' | 'learner'

/** A member's place in a configuration. It belongs to one disk of the member. */
export type Seat = Member & { readonly disk: DiskId; readonly role: SeatRole }

export type Sender = { readonly id: MemberId; readonly disk: DiskId }

/**
 * The members of the group (dissertation, chapter 4), by ascending id. At least one is a voter.
 */
export type Configuration = { readonly seats: readonly Seat[] }

/** Which replica took a proposal. When it applies the command, it answers the caller. */
export type ProposalOrigin = {
  readonly member: MemberId
  readonly incarnation: Incarnation
  readonly proposal: ProposalId
}

/**
 * One entry of the log. `bytes` is the encoded entry, as it is stored and sent; `payload` is a
 * view on it. A leader opens its term with a `noop`, and the first term of a group with the
 * configuration.
 */
export type Entry = StoredEntry & { readonly term: Term } & (
    | { readonly kind: 'noop' }
    | { readonly kind: 'configuration'; readonly configuration: Configuration }
    | { readonly kind: 'command'; readonly origin: ProposalOrigin; readonly payload: Uint8Array }
  )

export type ForwardedProposal = { readonly id: ProposalId; readonly payload: Uint8Array }

/** `term`: the term in which the sender would campaign, one above its own. */
export type PreVote = {
  readonly kind: 'preVote'
  readonly term: Term
  readonly lastIndex: LogIndex
  readonly lastTerm: Term
}

/**
 * `term`: the requested term if granted, otherwise the sender's own. `seated`: false if the latest
 * configuration that the sender knows to be committed has no seat for the receiver.
 */
export type PreVoteReply = {
  readonly kind: 'preVoteReply'
  readonly term: Term
  readonly granted: boolean
  readonly seated: boolean
}

/**
 * `forced`: the leader itself asked for this election, so members that hear it vote all the same.
 */
export type Vote = {
  readonly kind: 'vote'
  readonly term: Term
  readonly lastIndex: LogIndex
  readonly lastTerm: Term
  readonly forced: boolean
}

export type VoteReply = {
  readonly kind: 'voteReply'
  readonly term: Term
  readonly granted: boolean
}

/** `entries` follow on prevIndex. Without entries it probes whether the follower has prevIndex. */
export type Append = {
  readonly kind: 'append'
  readonly term: Term
  readonly prevIndex: LogIndex
  readonly prevTerm: Term
  readonly commitIndex: LogIndex
  readonly entries: readonly Entry[]
}

/** The sender's log equals the leader's up to matchIndex, and is durable up to there. */
export type AppendAccepted = {
  readonly kind: 'appendAccepted'
  readonly term: Term
  readonly matchIndex: LogIndex
}

/**
 * The sender has no entry (prevIndex, prevTerm). `hintIndex`: the highest index up to prevIndex
 * whose term in the sender's log is at most prevTerm; `hintTerm`: that term.
 */
export type AppendRefused = {
  readonly kind: 'appendRefused'
  readonly term: Term
  readonly prevIndex: LogIndex
  readonly hintIndex: LogIndex
  readonly hintTerm: Term
}

/**
 * The same bytes for all followers. `commitTerm`: the term of the leader's entry at commitIndex.
 */
export type Heartbeat = {
  readonly kind: 'heartbeat'
  readonly term: Term
  readonly round: Round
  readonly commitIndex: LogIndex
  readonly commitTerm: Term
  /** As far as the leader knows, every member has the log durably up to here. */
  readonly heldByAll: LogIndex
}

export type HeartbeatReply = {
  readonly kind: 'heartbeatReply'
  readonly term: Term
  readonly round: Round
}

/** Sent at once when the commit index has moved and no append is sent that would carry it. */
export type CommitAdvanced = {
  readonly kind: 'commitAdvanced'
  readonly term: Term
  readonly commitIndex: LogIndex
  readonly commitTerm: Term
}

/** The leader transfers its leadership: the receiver is up to date and campaigns at once. */
export type TimeoutNow = { readonly kind: 'timeoutNow'; readonly term: Term }

/**
 * The receiver needs entries that the leader has trimmed. It must fetch a snapshot of a member that
 * has applied at least `lastIndex`, preferably `source`.
 */
export type InstallSnapshot = {
  readonly kind: 'installSnapshot'
  readonly term: Term
  readonly lastIndex: LogIndex
  readonly lastTerm: Term
  readonly source: MemberId
}

/** Sent by a member that does not know its group, to all members that it knows. */
export type Discover = { readonly kind: 'discover'; readonly incarnation: Incarnation }

/**
 * The receiver has no seat, as far as the sender knows. `incarnation`: the receiver's, from its
 * request. `blank`: the sender's disk has never taken part in a group.
 */
export type DiscoverReply = {
  readonly kind: 'discoverReply'
  readonly incarnation: Incarnation
  readonly blank: boolean
}

/** The receiver has a seat in this committed configuration. */
export type Discovered = { readonly kind: 'discovered'; readonly configuration: Configuration }

/** The reply to a leader of an earlier term. */
export type StaleTerm = { readonly kind: 'staleTerm'; readonly term: Term }

/** Sent to the leader that the sender knows. Carries no term. */
export type Forward = {
  readonly kind: 'forward'
  readonly incarnation: Incarnation
  readonly proposals: readonly ForwardedProposal[]
}

/** Asks the leader which index must be applied for a read to be linearizable. */
export type ReadIndexRequest = {
  readonly kind: 'readIndexRequest'
  readonly incarnation: Incarnation
  readonly token: ReadToken
}

export type ReadIndexReply = {
  readonly kind: 'readIndexReply'
  readonly incarnation: Incarnation
  readonly token: ReadToken
  readonly readIndex: LogIndex
}

/** Asks for an ApplyReport. Neither carries a term. */
export type ApplyAsk = { readonly kind: 'applyAsk' }

export type ApplyReport = {
  readonly kind: 'applyReport'
  readonly appliedIndex: LogIndex
  readonly isHalted: boolean
}

export type RaftBody =
  | PreVote
  | PreVoteReply
  | Vote
  | VoteReply
  | Append
  | AppendAccepted
  | AppendRefused
  | Heartbeat
  | HeartbeatReply
  | CommitAdvanced
  | TimeoutNow
  | InstallSnapshot
  | Discover
  | DiscoverReply
  | Discovered
  | StaleTerm
  | Forward
  | ReadIndexRequest
  | ReadIndexReply
  | ApplyAsk
  | ApplyReport

/** A message as it is sent: `disk` is the sender's. */
export type RaftMessage = RaftBody & { readonly disk: DiskId }
