/** Timings and limits of the sequencer core, with their defaults. */
import type { MemberId } from '../../common/member.ts'
import type { Random } from '../../common/random.ts'
import type { DurableState } from '../protocol.ts'
import type { Member } from '../../common/host-port.ts'

export type SequencerConfig = {
  /** Length of one tick. All other times are rounded up to ticks, except those of loss repair. */
  readonly tickMs: number
  /** A member that was silent for this long counts as failed. The others form a new view. */
  readonly failureTimeoutMs: number
  /** An idle member sends its status this often. Well below the failure timeout. */
  readonly heartbeatMs: number
  /** How often a member without a view sends a join: at first, and after a while. */
  readonly joinMs: number
  readonly joinSlowMs: number
  /** How long gathering members wait for one that was heard lately and has not joined them yet. */
  readonly gatherGraceMs: number
  /**
   * A member gathers again if a proposal was not answered, or recovery made no progress, for this
   * long.
   */
  readonly commitTimeoutMs: number
  readonly recoveryTimeoutMs: number
  /** Calls wait this long for the next view. Then they are refused. */
  readonly noViewTimeoutMs: number
  /**
   * A member that keeps leaving and coming back waits this long, doubled each time up to the
   * maximum.
   */
  readonly dampingMs: number
  readonly dampingMaxMs: number
  /** Gathering members do not wait for one that misses more entries than this. */
  readonly gatherLagMaxEntries: number
  /**
   * A member outside of a view may join when it misses at most this many stable entries: the whole
   * group waits while a new member fetches. It loses this right when it misses twice as many.
   */
  readonly joinLagMaxEntries: number
  /** For so long, such a member also stays outside to apply the entries that it has fetched. */
  readonly applyOutsideMaxMs: number

  /**
   * Bounds of the retransmission timeout, which follows measured round trips. The upper one comes
   * on top of the shortest recent round trip, so it limits what load adds, not what distance does.
   */
  readonly repairMinMs: number
  readonly repairMaxMs: number
  /** Retransmit requests and probes back off up to this wait, unless their first was longer. */
  readonly repairBackoffMaxMs: number
  /**
   * A member whose requests or entries make no progress sends a probe, after this time at the
   * earliest.
   */
  readonly probeMinMs: number

  /** Messages are packed up to this size, to fit a datagram with the transport's frame. */
  readonly messageTargetBytes: number
  /** A larger command is refused before it is sent. */
  readonly requestMaxBytes: number
  /** Own requests that are not delivered yet. Above either limit, proposals are OVERLOADED. */
  readonly ownRequestsMax: number
  readonly ownRequestsMaxBytes: number
  /** Barriers in progress. Above this limit, reads are OVERLOADED. */
  readonly barriersMax: number
  /**
   * Limits for the requests of one sender that no entry names yet, and for the chunks of incomplete
   * large requests of all senders.
   */
  readonly heldRequestsMax: number
  readonly heldRequestsMaxBytes: number
  readonly partialRequestsMaxBytes: number
  /** Limits for what one sequence message orders. */
  readonly sequenceMaxRequests: number
  readonly sequenceMaxBytes: number
  /** Sequence messages are accepted up to this far beyond the last one without a gap. */
  readonly sequenceWindow: number
  /** After this many entries of one member in a row, it is the sole sender (sole-sender.ts). */
  readonly soleSenderEntries: number
  /** The most bytes in one disk write. A single larger entry is written alone. */
  readonly persistMaxBytes: number
  /**
   * A member that still has to apply more than this does not take its turn, which slows the group
   * down.
   */
  readonly applyBacklogMaxEntries: number
  readonly applyBacklogMaxBytes: number
  /** Limit for retransmissions to one member in one tick. */
  readonly retransmitMaxBytes: number
  /** How much of the log is kept for members that are away. */
  readonly retainEntries: number
  readonly retainMaxBytes: number
  /** The log is trimmed in steps of this many entries, or once a second when idle. */
  readonly trimStepEntries: number
}

export const defaultSequencerConfig: SequencerConfig = {
  tickMs: 5,
  failureTimeoutMs: 500,
  heartbeatMs: 100,
  joinMs: 25,
  joinSlowMs: 100,
  gatherGraceMs: 60,
  commitTimeoutMs: 300,
  recoveryTimeoutMs: 800,
  noViewTimeoutMs: 1_000,
  dampingMs: 1_000,
  dampingMaxMs: 30_000,
  gatherLagMaxEntries: 2_000,
  joinLagMaxEntries: 64,
  applyOutsideMaxMs: 10_000,
  repairMinMs: 1,
  repairMaxMs: 20,
  repairBackoffMaxMs: 25,
  probeMinMs: 2,
  messageTargetBytes: 1_370,
  requestMaxBytes: 256 * 1_024,
  ownRequestsMax: 4_000,
  ownRequestsMaxBytes: 8 * 1_024 * 1_024,
  barriersMax: 20_000,
  heldRequestsMax: 8_000,
  heldRequestsMaxBytes: 16 * 1_024 * 1_024,
  partialRequestsMaxBytes: 8 * 1_024 * 1_024,
  sequenceMaxRequests: 1_000,
  sequenceMaxBytes: 512 * 1_024,
  sequenceWindow: 64,
  soleSenderEntries: 8,
  persistMaxBytes: 4 * 1_024 * 1_024,
  applyBacklogMaxEntries: 512,
  applyBacklogMaxBytes: 32 * 1_024 * 1_024,
  retransmitMaxBytes: 128 * 1_024,
  retainEntries: 100_000,
  retainMaxBytes: 64 * 1_024 * 1_024,
  trimStepEntries: 256,
}

export type SequencerOptions = {
  readonly self: MemberId
  /**
   * The members in the settings, including this one. They found the group if all their disks are
   * empty, and need the same list for that. From then on the log says who belongs to it.
   */
  readonly members: readonly Member[]
  /** For a hard state of format 2, which does not name them. Default: all of `members`. */
  readonly founders?: readonly MemberId[] | undefined
  /** See clusterIdOf(). Datagrams of another cluster are ignored. */
  readonly cluster: number
  readonly durable: DurableState
  /** The wall clock. It may be wrong: it matters only if the disk was lost. */
  readonly startedAtUnixMs: number
  /** For jitter, the choice among equals, and the low bits of the incarnation. */
  readonly random: Random
  readonly config?: Partial<SequencerConfig>
}

/** Milliseconds as whole ticks, at least one. */
export function ticksOf(ms: number, { tickMs }: Pick<SequencerConfig, 'tickMs'>): number {
  return Math.max(1, Math.ceil(ms / tickMs))
}

/**
 * A number that keeps groups apart on a shared network: the 32-bit FNV-1a hash of the group's name.
 */
export function clusterIdOf(name: string): number {
  let hash = 0x811c9dc5
  for (let at = 0; at < name.length; at += 1) {
    hash = Math.imul(hash ^ name.charCodeAt(at), 0x01000193)
  }
  return hash >>> 0
}
