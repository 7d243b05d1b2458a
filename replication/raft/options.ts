/** Raft's timing and limits. Durations are in ticks; grpc-raft.ts says how long a tick is. */
import { assert } from '../../common/assert.ts'

export type RaftOptions = {
  readonly heartbeatTicks: number
  /** A follower that hears no leader for a random time between these two starts an election. */
  readonly electionMinTicks: number
  readonly electionMaxTicks: number
  /** A leader that has heard from no majority for this long steps down (check quorum). */
  readonly checkQuorumTicks: number
  /** After this long without a leader, waiting and new proposals and reads are rejected. */
  readonly leaderlessTimeoutTicks: number
  /** A forwarded proposal that is not in the log by then is sent again: after 1x, 2x, 4x, 8x. */
  readonly forwardRetryTicks: number
  /** A request for a read index is sent again when its reply is this late. */
  readonly readRetryTicks: number

  /** One append message. An entry larger than appendSizeMaxBytes is sent alone. */
  readonly appendEntriesMax: number
  readonly appendSizeMaxBytes: number
  /** Appends sent to one follower and not yet acknowledged: how many, and their bytes. */
  readonly inflightAppendsMax: number
  readonly inflightSizeMaxBytes: number
  /** The payload of one proposal. */
  readonly payloadMaxBytes: number
  /** Proposals and reads that wait at one replica. Beyond these it answers OVERLOADED. */
  readonly pendingProposalsMax: number
  readonly pendingProposalsMaxBytes: number
  readonly pendingBarriersMax: number
  /** One forward message; and how many proposals are forwarded again at a time. */
  readonly forwardProposalsMax: number
  readonly forwardSizeMaxBytes: number
  readonly forwardRetriesMax: number
  /** Entries above a leader's commit index. At either limit it appends nothing more for now. */
  readonly uncommittedEntriesMax: number
  readonly uncommittedMaxBytes: number
  /** Entries delivered and not yet applied. */
  readonly deliverAheadEntriesMax: number
  /** The log is trimmed in steps of this many entries, or of fewer that have about this size. */
  readonly trimStepEntries: number
  readonly trimStepBytes: number
  /**
   * How much of the log is kept for members that are behind. A member that needs more gets a
   * snapshot, and until it has caught up a leader keeps `retainWhileRestoring` times as much.
   */
  readonly retainEntriesMax: number
  readonly retainSizeMaxBytes: number
  readonly retainWhileRestoring: number
  /** A joining member has caught up when it is at most this many entries behind. */
  readonly promoteLagEntries: number
  /** The interval between the requests by which a member without a group looks for one. */
  readonly discoverTicks: number
}

const kibibyte = 1024
const mebibyte = 1024 * kibibyte

/** For ticks of 10 ms: heartbeat 50 ms, election 300 to 600 ms. */
export const defaultRaftOptions: RaftOptions = {
  heartbeatTicks: 5,
  electionMinTicks: 30,
  electionMaxTicks: 60,
  checkQuorumTicks: 60,
  leaderlessTimeoutTicks: 250,
  forwardRetryTicks: 50,
  readRetryTicks: 10,
  appendEntriesMax: 1024,
  appendSizeMaxBytes: 256 * kibibyte,
  inflightAppendsMax: 16,
  inflightSizeMaxBytes: mebibyte,
  payloadMaxBytes: mebibyte,
  pendingProposalsMax: 20_000,
  pendingProposalsMaxBytes: 64 * mebibyte,
  pendingBarriersMax: 20_000,
  forwardProposalsMax: 1024,
  forwardSizeMaxBytes: 256 * kibibyte,
  forwardRetriesMax: 256,
  uncommittedEntriesMax: 50_000,
  uncommittedMaxBytes: 64 * mebibyte,
  deliverAheadEntriesMax: 4096,
  trimStepEntries: 1024,
  trimStepBytes: 8 * mebibyte,
  retainEntriesMax: 100_000,
  retainSizeMaxBytes: 64 * mebibyte,
  retainWhileRestoring: 4,
  promoteLagEntries: 256,
  discoverTicks: 10,
}

export type RaftTiming = {
  readonly tickMs: number
  readonly heartbeatMs: number
  readonly electionMinMs: number
  readonly electionMaxMs: number
}

/** Options from configured milliseconds, each rounded to whole ticks (at least one). */
export function raftOptionsFrom(timing: RaftTiming): RaftOptions {
  const ticks = (ms: number): number => Math.max(1, Math.round(ms / timing.tickMs))
  return {
    ...defaultRaftOptions,
    heartbeatTicks: ticks(timing.heartbeatMs),
    electionMinTicks: ticks(timing.electionMinMs),
    electionMaxTicks: ticks(timing.electionMaxMs),
    checkQuorumTicks: ticks(timing.electionMaxMs),
    leaderlessTimeoutTicks: ticks(timing.electionMaxMs * 4 + 100),
    forwardRetryTicks: ticks(timing.heartbeatMs * 10),
    readRetryTicks: ticks(timing.heartbeatMs * 2),
    discoverTicks: ticks(timing.heartbeatMs * 2),
  }
}

/** Throws InvariantError when the options contradict each other. */
export function checkRaftOptions(options: RaftOptions): void {
  for (const [name, value] of Object.entries(options)) {
    assert(Number.isSafeInteger(value) && value > 0, `raft option ${name} is a positive integer`)
  }
  const { heartbeatTicks, electionMinTicks, electionMaxTicks, checkQuorumTicks } = options
  assert(heartbeatTicks < electionMinTicks, 'a heartbeat arrives before an election starts')
  assert(electionMinTicks < electionMaxTicks, 'election timeouts differ between members')
  assert(electionMinTicks <= checkQuorumTicks, 'a leader leads as long as its followers trust it')
}
