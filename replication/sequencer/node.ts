/**
 * Everything that one member consists of, and how it is put together: Node lives as long as the
 * process, ViewState as long as the member is in one view.
 */
import type { MemberId } from '../../common/member.ts'
import type { Random } from '../../common/random.ts'
import type { ActionId, Administered, FetchSnapshot, Rejected } from '../protocol.ts'
import type { Position } from '../replicated-log.ts'
import {
  defaultSequencerConfig,
  type SequencerConfig,
  type SequencerOptions,
  ticksOf,
} from './config.ts'
import type { HardState } from './log/disk-format.ts'
import { restore } from './log/restore.ts'
import type { SequenceLog } from './log/sequence-log.ts'
import { Writes } from './log/writes.ts'
import { Damping } from './membership/choose-members.ts'
import { JoinTable } from './membership/join-table.ts'
import type { State, Transition, ViewState } from './membership/states.ts'
import { Barriers } from './ordering/barriers.ts'
import { BatchDelay } from './ordering/batch-delay.ts'
import { Delivery } from './ordering/delivery.ts'
import { OwnRequests } from './ordering/own-requests.ts'
import { type Peer, Peers } from './ordering/peers.ts'
import type { RequestPool } from './ordering/request-pool.ts'
import { newStreak } from './ordering/streak.ts'
import { Heartbeat } from './repair/heartbeat.ts'
import { sourceInView } from './repair/sources.ts'
import { Repair, type RepairCounters, zeroRepairCounters } from './repair/repair.ts'
import { Retransmitter } from './repair/retransmit.ts'
import {
  type GlobalSequence,
  higher,
  noneGlobal,
  noneLocal,
  step,
  type View,
  type ViewId,
} from './view.ts'
import type { Header, Metadata } from './wire/message.ts'
import { Outbox } from './wire/outbox.ts'
import { type Configuration, maskOf } from './configuration.ts'
import { type Seating, seatingOf, type Surroundings } from './epochs/seats.ts'

/** Its Seating is replaced with each epoch. */
export type Node = Seating &
  Surroundings & {
    readonly cluster: number
    readonly config: SequencerConfig
    readonly failureTimeoutTicks: number
    readonly random: Random
    readonly startedAtUnixMs: number
    /** In ticks since the start. */
    now: number
    /** The driver's clock when it last called takeReady(), for times shorter than a tick. */
    nowMs: number
    /** As the next write stores it. A promise counts at once, but is sent only after the write. */
    hardState: HardState
    state: State
    readonly writes: Writes
    readonly pool: RequestPool
    readonly log: SequenceLog
    ownRequests: OwnRequests
    readonly delivery: Delivery
    readonly retransmitter: Retransmitter
    readonly repairCounters: RepairCounters
    readonly barriers: Barriers
    readonly outbox: Outbox
    readonly joinTable: JoinTable
    readonly damping: Damping
    /** Other members that have halted, each with the last entry that it had delivered. */
    readonly halted: Map<MemberId, GlobalSequence>
    /** The latest last. */
    transitions: readonly Transition[]
    /** All entries up to here are stable, as far as this member knows from any view. */
    stableUpTo: GlobalSequence
    /** The highest entry that others reported as stable while this member was in no view. */
    reportedStableUpTo: GlobalSequence
    /** See SequencerConfig.joinLagMaxEntries. */
    isCaughtUp: boolean
    /** When this member left its last view, or started. */
    withoutViewSinceTick: number
    hasBeenOperational: boolean
    /** Proposals that failed since the last view. Timeouts grow with them. */
    failedProposals: number
    joinNumber: number
    /** The next Ready asks the driver to fetch this snapshot. */
    wantedSnapshot: FetchSnapshot | undefined
    /** This snapshot has arrived, and can be installed. */
    fetchedSnapshot: Position | undefined
    installingSnapshot: Position | undefined
    change: OwnChange | undefined
    /** The next Ready tells the driver who the other members are. */
    arePeersDue: boolean
    isTrimDue: boolean
    isLeaving: boolean
    /** Passed in, because the other states cannot import gather.ts, which imports them. */
    readonly returnToGather: (reason: string) => void
    rejected: Rejected[]
    administered: Administered[]
    ignoredMessages: number
  }

/** The change of members that this member requests (epochs/changes.ts). */
type OwnChange = {
  /** Undefined: no operator waits for it. */
  readonly action: ActionId | undefined
  readonly checkedIn: ViewId
  readonly configuration: Configuration
  /** Undefined once the view has answered, and the change is a request. */
  readonly askingSinceTick: number | undefined
}

export function createNode(
  options: SequencerOptions,
  enterGather: (node: Node, reason: string) => void,
): Node {
  const config = { ...defaultSequencerConfig, ...options.config }
  const { self, members: listed, cluster, random, startedAtUnixMs } = options
  const { hardState, pool, log, appliedUpTo, applied } = restore(options, config)
  const around = { self, listed, found: [], isForeign: false }
  const repairCounters = zeroRepairCounters()
  const node: Node = {
    ...around,
    ...seatingOf(hardState, around),
    cluster,
    config,
    failureTimeoutTicks: ticksOf(config.failureTimeoutMs, config),
    random,
    startedAtUnixMs,
    now: 0,
    nowMs: 0,
    hardState,
    state: { kind: 'starting' },
    writes: new Writes(),
    pool,
    log,
    ownRequests: new OwnRequests(self, hardState.incarnation, config),
    delivery: new Delivery({
      log,
      order: applied.order,
      configuration: applied.configuration,
      appliedUpTo,
      proposalOf: (id) => node.ownRequests.delivered(id),
    }),
    retransmitter: new Retransmitter({ log, pool, config, counters: repairCounters }),
    repairCounters,
    barriers: new Barriers({
      incarnation: () => node.hardState.incarnation,
      answersNeeded: () => node.quorum - 1,
      askAgainMinTicks: ticksOf(config.repairMaxMs, config),
      askAgainMaxTicks: ticksOf(config.repairBackoffMaxMs, config),
      roundMaxTicks: ticksOf(config.failureTimeoutMs, config),
    }),
    outbox: new Outbox(config.messageTargetBytes),
    joinTable: new JoinTable(self),
    damping: new Damping({
      firstTicks: ticksOf(config.dampingMs, config),
      maxTicks: ticksOf(config.dampingMaxMs, config),
    }),
    halted: new Map(),
    transitions: [],
    stableUpTo: appliedUpTo,
    reportedStableUpTo: appliedUpTo,
    isCaughtUp: false,
    withoutViewSinceTick: 0,
    hasBeenOperational: false,
    failedProposals: 0,
    joinNumber: 0,
    wantedSnapshot: undefined,
    fetchedSnapshot: undefined,
    installingSnapshot: undefined,
    change: undefined,
    arePeersDue: true,
    isTrimDue: false,
    isLeaving: false,
    returnToGather: (reason) => enterGather(node, reason),
    rejected: [],
    administered: [],
    ignoredMessages: 0,
  }
  if (hardState.configuration.epoch > 0) node.joinTable.beginEpoch(node.voters)
  return node
}

export function createViewState(node: Node, view: View): ViewState {
  const { self, config, random, log, failureTimeoutTicks, repairCounters: counters } = node
  const peers = new Peers(view, self, node.now)
  const isHeard = (peer: Peer): boolean => peers.isHeard(peer, node.now, failureTimeoutTicks)
  const viewState: ViewState = {
    view,
    peers,
    repair: new Repair({
      sourceOf: sourceInView({ view, peers, random, isHeard }),
      random,
      config,
      counters,
    }),
    heartbeat: new Heartbeat(config, node.now),
    batchDelay: new BatchDelay(),
    streak: newStreak(),
    highestSeen: log.receivedUpTo,
    inEpochUpTo: noneGlobal,
    // All members of the view have confirmed its recovered log.
    stableUpTo: step(view.firstGlobal, -1),
  }
  updateProgress(node, viewState)
  return viewState
}

/**
 * Finds out what is stable (see delivery.ts). Call this when more is durable here, or when others
 * may have reported more.
 */
export function updateProgress({ log, quorum }: Node, viewState: ViewState): void {
  const { receivedUpTo } = log
  const stableUpTo = viewState.peers.stableUpTo(receivedUpTo, quorum)
  viewState.highestSeen = higher(viewState.highestSeen, receivedUpTo)
  viewState.stableUpTo = higher(viewState.stableUpTo, stableUpTo)
}

/**
 * What every datagram says about its sender. `receivedUpTo` is a promise: it must survive a crash.
 */
export function headerOf(node: Node): Header {
  const { cluster, delivery, hardState, log, ownRequests, self, state } = node
  const viewState = state.kind === 'operational' ? state.viewState : undefined
  const { receivedUpTo } = log
  const metadata = {
    receivedUpTo,
    deliveredUpTo: delivery.deliveredUpTo,
    highestSeen: higher(viewState?.highestSeen ?? receivedUpTo, receivedUpTo),
    requestsSentUpTo: viewState === undefined ? noneLocal : ownRequests.sentUpTo,
    ...linksOf(node),
  }
  const { incarnation, configuration } = hardState
  return {
    cluster,
    epoch: configuration.epoch,
    viewId: viewState?.view.id,
    sender: self,
    incarnation,
    metadata,
    ...(delivery.isHalted ? { isHalted: true } : {}),
  }
}

/** Which members this one hears, and which it does not let into a view yet. */
export function linksOf(node: Node): Pick<Metadata, 'hears' | 'damped'> {
  const { damping, failureTimeoutTicks, joinTable, now, voters } = node
  return {
    hears: joinTable.heardMask(voters, now, failureTimeoutTicks),
    damped: maskOf(voters, damping.damped(now)),
  }
}
