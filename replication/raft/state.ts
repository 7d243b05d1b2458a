/**
 * The complete state of one Raft member. The other files of this folder are functions on it, one
 * file for each duty; start.ts creates it from what the disk holds.
 */
import { assert } from '../../common/assert.ts'
import type { Member } from '../../common/host-port.ts'
import type { MemberId } from '../../common/member.ts'
import type { Random } from '../../common/random.ts'
import type {
  ActionId,
  Administered,
  BarrierId,
  FetchSnapshot,
  Outgoing,
  PassedBarrier,
  ProposalId,
  Rejected,
} from '../protocol.ts'
import type { LogIndex } from '../replicated-log.ts'
import type { ShortestTime } from '../shortest-time.ts'
import type { ConfigurationHistory } from './membership/configuration-history.ts'
import type { AppliedContext } from './hard-state.ts'
import type { RaftLog } from './log/log.ts'
import type { RaftOptions } from './options.ts'
import type { Progress } from './replication/progress.ts'
import {
  asIndex,
  type Configuration,
  type DiskId,
  type Incarnation,
  type RaftBody,
  type ReadIndexRequest,
  type ReadToken,
  type Round,
  type Seat,
  type Term,
} from './types.ts'

export type Votes = Map<MemberId, boolean>

export type Role =
  | { readonly kind: 'follower' }
  | { readonly kind: 'preCandidate'; readonly votes: Votes }
  | { readonly kind: 'candidate'; readonly votes: Votes }
  | Leader

export type Leader = {
  readonly kind: 'leader'
  /** The entry that opened this term. Once it is committed, the leader knows what is committed. */
  readonly termStartIndex: LogIndex
  /** One for each peer. */
  readonly progress: Map<MemberId, Progress>
  /** Other members' proposals that are in the log and not yet committed, by originKey(). */
  readonly forwarded: Set<string>
  heartbeatElapsed: number
  /** The latest read round. */
  round: Round
  /** Requests of other members that wait for the next read round: the latest of each member. */
  readonly readRequests: Map<MemberId, ReadIndexRequest>
  /** The read rounds that a quorum has not confirmed yet, the oldest first. */
  readonly readRounds: ReadRound[]
  /**
   * Followers that need new entries or the commit index at once, mostly because a caller waits.
   */
  readonly waitingMembers: Set<MemberId>
  /** Up to here, the proposers of committed entries have been added to waitingMembers. */
  notedIndex: LogIndex
  /** The operator's action that ends when the latest configuration is committed. */
  change: ActionId | undefined
  transfer: Transfer | undefined
  removedSeats: readonly RemovedSeat[]
}

/** A seat that the configuration at `index` removed. Its member may not know that yet. */
export type RemovedSeat = {
  readonly seat: Seat
  readonly index: LogIndex
  readonly sinceTick: number
}

/** A leadership transfer, at the leader. Nothing is appended while it lasts. */
export type Transfer = {
  readonly to: MemberId
  readonly sinceTick: number
  readonly action: ActionId | undefined
  /** The successor was told to campaign. */
  told: boolean
}

/** A leadership transfer at the former leader, until it hears who leads now. */
export type Handover = {
  readonly to: MemberId
  readonly action: ActionId
  readonly untilTick: number
}

/** The leader of `term` is suspected: see election/succession.ts. */
export type Succession = {
  readonly term: Term
  /** When this member asks for pre-votes next. */
  turnTick: number
  readonly untilTick: number
}

/**
 * A snapshot of another member that is to replace this member's log and database:
 *
 *   fetching    requested; may never arrive
 *   fetched     stored beside the present state; installed when no write is in flight
 *   installing  the write in flight installs it
 */
export type SnapshotRestore =
  | ({ readonly kind: 'fetching' } & FetchSnapshot)
  | ({ readonly kind: 'fetched' | 'installing' } & FetchedSnapshot)

export type FetchedSnapshot = {
  readonly index: LogIndex
  readonly entryTerm: Term
  readonly configuration: Configuration
}

/** The reads that one round of heartbeats confirms, of this member and of others. */
export type ReadRound = {
  readonly round: Round
  readonly readIndex: LogIndex
  readonly local: Set<BarrierId>
  readonly remote: ReadonlyMap<MemberId, ReadIndexRequest>
}

/**
 *   waiting    to be forwarded, or appended if this member leads
 *   forwarded  sent to the leader, and not yet in this member's log
 *   logged     in this member's log
 */
export type PendingProposal = {
  readonly id: ProposalId
  readonly payload: Uint8Array
  stage: 'waiting' | 'forwarded' | 'logged'
  /** Another member may have it, so a rejection can no longer be definite. */
  everLeft: boolean
  forwardedTick: number
  forwards: number
}

export type PendingProposals = {
  /** Taken here and not yet delivered here, oldest first. */
  readonly byId: Map<ProposalId, PendingProposal>
  /** Those in stage `waiting`. */
  readonly waiting: Set<PendingProposal>
  sizeBytes: number
  nextRetryTick: number
}

export type PendingBarriers = {
  /** For the next request to the leader, or for the next read round if this member leads. */
  readonly waiting: Set<BarrierId>
  /** The request in flight, and its repeats. Barriers that come meanwhile share the next one. */
  inFlight: BarriersInFlight | undefined
  nextToken: ReadToken
  /** From a request to its reply. */
  readonly shortestTicks: ShortestTime
}

export type BarriersInFlight = {
  /** Each with the first request that was sent after it came. */
  readonly ids: Map<BarrierId, ReadToken>
  readonly askedTick: number
  /** The first of these requests, until it is answered. */
  timed: { readonly token: ReadToken; readonly askedTick: number } | undefined
}

export type HeardApplyReport = {
  readonly disk: DiskId
  readonly appliedIndex: LogIndex
  readonly isHalted: boolean
  readonly heardTick: number
}

/** What the next Ready hands out. */
export type Outbox = {
  send: Outgoing<RaftBody>[]
  /**
   * Messages that promise something about the term, the vote or the log as they are now. They
   * leave when all of that is durable, and are dropped when the term ends.
   */
  afterPersist: Outgoing<RaftBody>[]
  /** The log may be acknowledged to the leader up to here. Sent like `afterPersist`. */
  acknowledgeUpTo: LogIndex | undefined
  barriers: PassedBarrier[]
  rejected: Rejected[]
  administered: Administered[]
  fetch: FetchSnapshot | undefined
}

export type Raft = {
  readonly self: MemberId
  readonly configured: readonly Member[]
  readonly options: RaftOptions
  readonly incarnation: Incarnation
  readonly random: Random

  /** Ticks since the start. */
  now: number
  readonly lastHeard: Map<MemberId, number>

  /** The hard state: see HardState. `hardStateChanged`: no write contains the latest values yet. */
  readonly disk: DiskId
  term: Term
  votedFor: MemberId | undefined
  founding: Configuration | undefined
  hardStateChanged: boolean
  /** False until the disk's id is durable. Nothing is sent before. */
  diskIdIsDurable: boolean
  readonly log: RaftLog
  /** The write in flight. `term`: the term that it makes durable, if it holds the hard state. */
  writing: { readonly term: Term | undefined } | undefined

  readonly configurations: ConfigurationHistory
  /** These four follow from the latest configuration: see refreshMembers(). */
  peers: readonly MemberId[]
  voters: readonly MemberId[]
  quorum: number
  /** Whether this member, with this disk, is one of the voters. */
  isVoter: boolean
  /** The next Ready must contain the peers. */
  peersChanged: boolean
  /** Members that were heard with a disk that has no seat. */
  readonly outsiders: Map<MemberId, { readonly disk: DiskId; readonly heardTick: number }>
  /** Replies to this incarnation, collected while it belongs to no group. */
  readonly discoverReplies: Map<MemberId, { readonly disk: DiskId; readonly blank: boolean }>
  nextDiscoverTick: number
  /** When another member last said that this member has no seat. */
  toldRemovedTick: number | undefined
  restoring: SnapshotRestore | undefined
  handover: Handover | undefined
  /** Since when this process has been about to stop. */
  stoppingSince: number | undefined

  role: Role
  /** The leader of `term`, as far as this member knows. */
  leader: MemberId | undefined
  /** When this member last lost its leader. Meaningful only while `leader` is undefined. */
  leaderlessSince: number
  /** Ticks since this member heard the leader, gave a vote or began a campaign. */
  electionElapsed: number
  electionTimeout: number
  /** See election/patience.ts. */
  patienceTicks: number
  succession: Succession | undefined

  /**
   * applied <= delivered <= commit, and delivered <= log.durableIndex: what is applied is in this
   * member's own durable log. After a restart all three start at the applied position.
   */
  commitIndex: LogIndex
  deliveredIndex: LogIndex
  appliedIndex: LogIndex
  appliedDurablyIndex: LogIndex
  /** The last entry that was delivered while applying had halted. */
  haltedIndex: LogIndex
  /** What other members have reported: see membership/applying.ts. */
  readonly applyReports: Map<MemberId, HeardApplyReport>
  /**
   * Follower: up to here this log equals that of the leader of `term`. 0 until an append matches.
   */
  verifiedIndex: LogIndex
  /** Leader: bytes of the entries above commitIndex. */
  uncommittedBytes: number
  /** Durable at every member up to here, so nobody will need these entries from another member. */
  heldByAllIndex: LogIndex
  trimmedIndex: LogIndex
  /** When the size of the log was last compared with the retention limits. */
  trimCheckedTick: number
  /** The context of the entry delivered last, and its encoding. */
  appliedContext: { readonly of: AppliedContext; readonly bytes: Uint8Array } | undefined

  readonly proposals: PendingProposals
  readonly barriers: PendingBarriers
  readonly outbox: Outbox
}

/** The configuration in force: the latest in this member's log, committed or not. */
export function configurationOf(raft: Raft): Configuration | undefined {
  return raft.configurations.latest?.configuration
}

export function lastEntry(raft: Raft): { readonly lastIndex: LogIndex; readonly lastTerm: Term } {
  return { lastIndex: raft.log.lastIndex, lastTerm: raft.log.lastTerm }
}

/** The commit index never falls, and never passes the end of the log. */
export function commitTo(raft: Raft, index: LogIndex): void {
  if (index <= raft.commitIndex) return
  assert(index <= raft.log.lastIndex, 'what is committed is in the log')
  raft.commitIndex = index
}

/** Whether hard state and log are durable as they are now, with no write in flight. */
export function isAllDurable(raft: Raft): boolean {
  return raft.writing === undefined && !raft.hardStateChanged && !raft.log.hasUnwritten
}

export const nextIndexAfter = (index: LogIndex): LogIndex => asIndex(index + 1)
