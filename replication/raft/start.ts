/** Creates the state of a member from what its disk holds, when its process starts. */
import { assert } from '../../common/assert.ts'
import type { Member } from '../../common/host-port.ts'
import type { MemberId } from '../../common/member.ts'
import type { Random } from '../../common/random.ts'
import type { DurableState } from '../protocol.ts'
import { ShortestTime } from '../shortest-time.ts'
import {
  ConfigurationHistory,
  type LoggedConfiguration,
} from './membership/configuration-history.ts'
import { decodeAppliedContext, decodeHardState, type HardState } from './hard-state.ts'
import { decodeEntry } from './log/entry.ts'
import { type LogStart, RaftLog } from './log/log.ts'
import { checkRaftOptions, defaultRaftOptions, type RaftOptions } from './options.ts'
import { refreshMembers } from './membership/seats.ts'
import type { Raft } from './state.ts'
import {
  asIndex,
  type Configuration,
  type DiskId,
  emptyPrefixIndex,
  emptyPrefixTerm,
  type Incarnation,
  type ReadToken,
} from './types.ts'

export type RaftCoreOptions = {
  readonly self: MemberId
  /**
   * The configured members, this one included. They form the group if all their disks are blank.
   * From then on the log says who belongs to it.
   */
  readonly members: readonly Member[]
  /** The id of this member's disk if it has none yet. Drawn like `incarnation`. */
  readonly newDisk: DiskId
  /** A random safe integer, drawn at each start. */
  readonly incarnation: Incarnation
  /** For election timeouts. Each member must have a different sequence. */
  readonly random: Random
  readonly durable: DurableState
  readonly options?: Partial<RaftOptions>
}

/**
 * Throws CodecError when the disk holds something that Raft did not write, and InvariantError when
 * its parts contradict each other.
 */
export function createRaft(given: RaftCoreOptions): Raft {
  const options = { ...defaultRaftOptions, ...given.options }
  checkRaftOptions(options)
  assert(
    given.members.some(({ id }) => id === given.self),
    'a member belongs to its own group',
  )
  const { hardState, isNew } = hardStateAtStart(given)
  const { term, votedFor, founding, disk } = hardState
  const log = new RaftLog(logStart(given.durable))
  assert(log.lastTerm <= term, 'no entry is of a later term than the durable one')
  const applied = given.durable.applied.index
  assert(applied <= log.lastIndex, 'what is applied is in the log')
  const raft: Raft = {
    self: given.self,
    configured: given.members,
    options,
    incarnation: given.incarnation,
    random: given.random,
    now: 0,
    lastHeard: new Map(),
    term,
    votedFor,
    hardStateChanged: isNew,
    log,
    writing: undefined,
    disk,
    founding,
    configurations: new ConfigurationHistory(knownConfigurations(given.durable, founding, log)),
    peers: [],
    voters: [],
    quorum: 0,
    isVoter: false,
    peersChanged: false,
    diskIdIsDurable: given.durable.meta !== undefined,
    outsiders: new Map(),
    discoverReplies: new Map(),
    nextDiscoverTick: 0,
    restoring: undefined,
    toldRemovedTick: undefined,
    handover: undefined,
    stoppingSince: undefined,
    role: { kind: 'follower' },
    leader: undefined,
    leaderlessSince: 0,
    electionElapsed: 0,
    electionTimeout: given.random.integer(options.electionMinTicks, options.electionMaxTicks),
    patienceTicks: 0,
    succession: undefined,
    commitIndex: applied,
    deliveredIndex: applied,
    appliedIndex: applied,
    appliedDurablyIndex: applied,
    haltedIndex: applied,
    applyReports: new Map(),
    verifiedIndex: emptyPrefixIndex,
    uncommittedBytes: 0,
    heldByAllIndex: log.baseIndex,
    trimmedIndex: log.baseIndex,
    trimCheckedTick: 0,
    appliedContext: undefined,
    proposals: { byId: new Map(), waiting: new Set(), sizeBytes: 0, nextRetryTick: 0 },
    barriers: {
      waiting: new Set(),
      inFlight: undefined,
      nextToken: 1 as ReadToken,
      shortestTicks: new ShortestTime(options.electionMinTicks),
    },
    outbox: {
      send: [],
      afterPersist: [],
      acknowledgeUpTo: undefined,
      barriers: [],
      rejected: [],
      administered: [],
      fetch: undefined,
    },
  }
  refreshMembers(raft)
  return raft
}

/**
 * The database commits its position asynchronously, so the position can survive a crash that the
 * write of the term, begun at the same time, did not. A leader of an earlier term than the one in
 * which the position was known to be committed may lack entries that are applied here. This member
 * must not follow it, so it starts in the later term. It has not voted in that term: its vote
 * would be on the disk.
 */
function hardStateAtStart({ durable, newDisk }: RaftCoreOptions): {
  readonly hardState: HardState
  /** It differs from what is on the disk. */
  readonly isNew: boolean
} {
  const { meta, applied } = durable
  const blank = { disk: newDisk, term: emptyPrefixTerm, votedFor: undefined, founding: undefined }
  const stored = meta === undefined ? blank : decodeHardState(meta)
  const { context } = applied
  const knownTerm =
    context === undefined ? emptyPrefixTerm : decodeAppliedContext(context).knownTerm
  if (knownTerm <= stored.term) return { hardState: stored, isNew: meta === undefined }
  return { hardState: { ...stored, term: knownTerm, votedFor: undefined }, isNew: true }
}

/**
 * Storage keeps the entry at the base of the log, because its term is needed (see trim.ts). After
 * a snapshot was installed, the log is empty or begins right after the applied position. Then the
 * base is that position, and its term is stored beside it.
 */
function logStart({ entries, applied }: DurableState): LogStart {
  const decoded = entries.map(({ index, bytes }) => decodeEntry(index, bytes))
  const first = decoded[0]
  if (first === undefined || first.index === applied.index + 1) {
    const { context } = applied
    const baseTerm =
      context === undefined ? emptyPrefixTerm : decodeAppliedContext(context).entryTerm
    return { baseIndex: applied.index, baseTerm, entries: decoded }
  }
  if (first.index === 1) {
    return { baseIndex: emptyPrefixIndex, baseTerm: emptyPrefixTerm, entries: decoded }
  }
  assert(first.index <= applied.index, 'only what is applied is trimmed')
  return { baseIndex: first.index, baseTerm: first.term, entries: decoded.slice(1) }
}

/** The configuration at the applied position, and those in the log after it. */
function knownConfigurations(
  { applied }: DurableState,
  founding: Configuration | undefined,
  log: RaftLog,
): readonly LoggedConfiguration[] {
  const context = applied.context && decodeAppliedContext(applied.context)
  const before = context?.configuration ?? founding
  const known: LoggedConfiguration[] =
    before === undefined ? [] : [{ index: applied.index, configuration: before }]
  for (let index = applied.index + 1; index <= log.lastIndex; index += 1) {
    const entry = log.entryAt(asIndex(index))
    if (entry.kind !== 'configuration') continue
    known.push({ index: entry.index, configuration: entry.configuration })
  }
  return known
}
