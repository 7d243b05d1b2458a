/**
 * The contract between a replication protocol and the driver that runs it.
 *
 * A protocol core is a state machine without I/O, clocks, timers or randomness of its own. The
 * driver (driver/driver.ts) gives it inputs: messages, ticks, proposals, and reports of finished
 * work. The core collects its outputs in a Ready, and the driver carries them out by these rules:
 *
 * 1. The driver may call any input method at any time. None of them blocks.
 * 2. takeReady() returns the outputs since the last call, or undefined if there are none. The
 *    driver calls it after inputs, and when nextTimeoutAtMs() has come.
 * 3. `send` leaves at once. These messages promise nothing that is not durable yet.
 * 4. `persist` is one atomic, durable write, and only one is in flight at a time. Until the driver
 *    has called advance({kind: 'persisted'}), no Ready has another `persist`: the core collects
 *    what it wants to write meanwhile, and that becomes the next one.
 * 5. `sendAfterPersist` leaves once the `persist` of the same Ready is durable, before the driver
 *    calls advance(). Without a `persist` it is empty.
 * 6. `deliver` is applied in order, across Readys, on a queue of its own: slow SQL delays no
 *    message. The driver calls advance({kind: 'applied'}) after each batch, and 'appliedDurably'
 *    once the batch survives a crash. Each of `barriers` names an index, and the driver lets that
 *    read go on once the index is applied. While applying has halted, it reports 'halted' instead.
 *    The group must then go on ordering, because a later entry can end the halt.
 * 7. If a `persist` fails, the replica stops. The driver never retries it.
 * 8. `fetch` asks for another member's snapshot: its whole state at one position. The driver
 *    stores it beside the present state and calls advance({kind: 'fetched'}) with that position.
 * 9. `install` replaces the present state with the fetched snapshot. It is a durable write like
 *    `persist`: rules 4, 5 and 7 hold for it, and no Ready has both. The driver begins it when
 *    everything delivered so far is applied. From the Ready with `install` until `persisted`, the
 *    core delivers nothing. After that it continues with the first index after the snapshot.
 */
import type { Brand } from '../common/ids.ts'
import type { ErrorCode, ErrorDetails } from '../common/errors.ts'
import type { Member } from '../common/host-port.ts'
import type { MemberId } from '../common/member.ts'
import type { GroupAction, LogIndex, Position } from './replicated-log.ts'

/** The driver numbers each kind from 1. Every process starts again at 1. */
export type ProposalId = Brand<number, 'ProposalId'>
export type BarrierId = Brand<number, 'BarrierId'>
export type ActionId = Brand<number, 'ActionId'>

/** Tells a group from all others, also from those with the same name and members (identity/). */
export type GroupIdentity = Brand<number, 'GroupIdentity'>

/**
 *   closed   its connection has ended, which a proxy or a firewall may cause, too
 *   refused  after that, its port has refused a new one
 */
export type Hint = 'closed' | 'refused'

export interface ProtocolCore<M> {
  /** One tick has passed. The core's configuration says how many milliseconds that is. */
  tick(): void
  receive(from: MemberId, message: M): void
  /**
   * A hint that the process of this member has died. It may be false, late, repeated or missing, so
   * a core may only use it to shorten a timeout.
   */
  suspect?(member: MemberId, hint: Hint): void
  /** A write. Ends in Ready.deliver or Ready.rejected. */
  propose(proposal: { readonly id: ProposalId; readonly payload: Uint8Array }): void
  /** A read. Ends in Ready.barriers or Ready.rejected. */
  readBarrier(id: BarrierId): void
  /** The caller no longer waits. A proposal may still be delivered. */
  abandon(id: ProposalId | BarrierId, kind: 'proposal' | 'barrier'): void
  /** Ends in Ready.administered, unless the process ends first. */
  administer(id: ActionId, action: GroupAction): void
  /**
   * This process will stop soon: the core hands over what the others would miss, such as the
   * leadership. Called once. Everything else goes on until the process stops.
   */
  prepareToStop(): void
  /** After prepareToStop(): whether nothing is left to hand over, or nobody can take it. */
  canStop(): boolean
  /** `nowMs`: as in Clock.nowMs(), for timeouts shorter than a tick. */
  takeReady(nowMs: number): Ready<M> | undefined
  /**
   * When to call takeReady() again even if there is no input. The driver asks after takeReady() has
   * returned undefined. If this is undefined or missing, the next tick is soon enough.
   */
  nextTimeoutAtMs?(): number | undefined
  advance(done: Completed): void
  /** Why proposals are refused at the moment, for a person. Undefined: they are accepted. */
  unavailableReason(): string | undefined
  /** The member that leads the group, if the protocol has leaders and this member knows it. */
  leader?(): MemberId | undefined
  /** Whether ticks may slow down (driver/pace.ts). If this is missing, they never do. */
  activity?(): Activity
  status(): CoreStatus
}

/**
 *   idle     has nothing to do but to send and receive heartbeats
 *   busy     has work, or a timeout that matters
 *   overdue  is busy, because it waits for the heartbeat of a member that may be idle
 */
export type Activity = 'idle' | 'busy' | 'overdue'

export type Ready<M> = {
  readonly send: readonly Outgoing<M>[]
  readonly persist: LogWrite | undefined
  readonly install: InstallSnapshot | undefined
  readonly sendAfterPersist: readonly Outgoing<M>[]
  readonly deliver: readonly Delivered[]
  readonly barriers: readonly PassedBarrier[]
  readonly rejected: readonly Rejected[]
  /** Nobody needs the entries up to here any more: the storage may delete them. */
  readonly trimTo: LogIndex | undefined
  /**
   * The other members from now on, which receive the messages to `others`. Takes effect before
   * anything else in this Ready. Until a Ready has set it, these are all other configured members.
   */
  readonly peers: readonly Member[] | undefined
  /** Replaces an earlier request that has not been fulfilled. */
  readonly fetch: FetchSnapshot | undefined
  readonly administered: readonly Administered[]
}

/** For cores and tests: spread it, then set the fields that are not empty. */
export const emptyReady = {
  send: [],
  persist: undefined,
  install: undefined,
  sendAfterPersist: [],
  deliver: [],
  barriers: [],
  rejected: [],
  trimTo: undefined,
  peers: undefined,
  fetch: undefined,
  administered: [],
} as const satisfies Ready<never>

/** Asks one of these members, the best source first. It must have applied at least `atLeast`. */
export type FetchSnapshot = {
  readonly from: readonly MemberId[]
  readonly atLeast: LogIndex
  /** The snapshot must be of the group with this identity. Undefined: of one that has none. */
  readonly identity?: GroupIdentity | undefined
}

/**
 * One transaction replaces state and position with the snapshot fetched last, empties the log, and
 * replaces the protocol's `meta`. `index` is the one that `fetched` reported.
 */
export type InstallSnapshot = { readonly index: LogIndex; readonly meta: Uint8Array }

/** An action that has ended: successfully if there is no error. */
export type Administered = {
  readonly id: ActionId
  readonly error:
    | {
        readonly code: ErrorCode
        readonly definite: boolean
        readonly message: string
        readonly details?: ErrorDetails
      }
    | undefined
}

/** `others`: every other member of the group. */
export type Outgoing<M> = { readonly to: MemberId | 'others'; readonly message: M }

/** One atomic, durable write. */
export type LogWrite = {
  /** Without gaps. They replace everything in the log from the index of the first one on. */
  readonly entries: readonly StoredEntry[]
  /** Deletes everything from this index on. Never together with `entries`. */
  readonly truncateFrom: LogIndex | undefined
  /** Replaces the protocol's few durable values. Raft: term and vote; sequencer: incarnation. */
  readonly meta: Uint8Array | undefined
}

/** An entry as the protocol encodes it for its log. */
export type StoredEntry = { readonly index: LogIndex; readonly bytes: Uint8Array }

/** The commands of one log index. Raft: one or none; sequencer: those of one sequence message. */
export type Delivered = {
  readonly index: LogIndex
  readonly commands: readonly DeliveredCommand[]
  /** Stored with the position. After a restart the core gets it back in DurableState. */
  readonly context: Uint8Array | undefined
}

export type DeliveredCommand = {
  /** Set if this process proposed it: its caller waits for the result. */
  readonly proposal: ProposalId | undefined
  readonly payload: Uint8Array
}

/** The read may go on once `index` is applied here. */
export type PassedBarrier = { readonly id: BarrierId; readonly index: LogIndex }

/** `definite`: the proposal will never take effect. Otherwise it may have, or may still do so. */
export type Rejected = {
  readonly kind: 'proposal' | 'barrier'
  readonly id: ProposalId | BarrierId
  readonly code: ErrorCode
  readonly definite: boolean
  readonly message: string
}

export type Completed =
  | { readonly kind: 'persisted' }
  /** The database has committed it, perhaps not durably yet. */
  | { readonly kind: 'applied'; readonly index: LogIndex }
  /**
   * The entries up to here wait behind a halt. Flow control must treat them as applied. For
   * everything else, this member has halted until they are (halted-voters.ts).
   */
  | { readonly kind: 'halted'; readonly index: LogIndex }
  /** It survives a crash: the log may be trimmed up to here. */
  | { readonly kind: 'appliedDurably'; readonly index: LogIndex }
  /** The snapshot that `fetch` asked for is complete and can be installed. */
  | { readonly kind: 'fetched'; readonly position: Position }

/** What storage and database hold at the start. A core is made from it. */
export type DurableState = {
  readonly meta: Uint8Array | undefined
  /** The whole log as far as it is kept, without gaps. May be empty. */
  readonly entries: readonly StoredEntry[]
  readonly applied: { readonly index: LogIndex; readonly context: Uint8Array | undefined }
}

/** decode() trusts nothing: it throws CodecError for any bytes that encode() did not write. */
export interface MessageCodec<M> {
  encode(message: M): Uint8Array
  decode(bytes: Uint8Array): M
}

export type CoreStatus = {
  readonly members: readonly {
    readonly id: MemberId
    readonly lastHeardTicksAgo: number | undefined
    readonly details: Readonly<Record<string, unknown>>
  }[]
  readonly protocolDetails: Readonly<Record<string, unknown>>
}
