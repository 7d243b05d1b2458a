/** What a Driver is made of: its parts, its limits, and hooks for measurements and logs. */
import type { AppError } from '../../common/errors.ts'
import type { Member } from '../../common/host-port.ts'
import type { MemberId } from '../../common/member.ts'
import type { Random } from '../../common/random.ts'
import type { Clock, LogStorage, StateTransfer, Transport } from '../ports.ts'
import type {
  Completed,
  DurableState,
  MessageCodec,
  ProposalId,
  ProtocolCore,
  Ready,
} from '../protocol.ts'
import type {
  CommandCodec,
  EntryId,
  GroupStatus,
  LogIndex,
  StateMachine,
} from '../replicated-log.ts'
import type { Heartbeats } from './pace.ts'

export type DriverLimits = {
  /** A larger command is refused. */
  readonly commandMaxBytes: number
  /** Commands that wait for their result. Above either, submit() refuses with OVERLOADED. */
  readonly pendingSubmits: number
  readonly pendingSubmitMaxBytes: number
  readonly pendingBarriers: number
  readonly pendingActions: number
  /** Delivered but not applied. Above either, submit() refuses with OVERLOADED. */
  readonly applyQueueCommands: number
  readonly applyQueueMaxBytes: number
  /** For one transaction of the state machine. A single log index may exceed them. */
  readonly applyBatchCommands: number
  readonly applyBatchMaxBytes: number
  /**
   * How long a command may wait for others to join its batch, if no caller and no read of this
   * replica needs it. 0: not at all.
   */
  readonly applyLingerMs: number
  /** With this many commands the batch no longer waits for more. */
  readonly applyLingerCommands: number
  /** A caller may learn this much late, and up to one tick more, that its deadline has passed. */
  readonly deadlineGranularityMs: number
  /** How often an idle replica makes what it has applied durable. */
  readonly flushIntervalMs: number
  /** How long prepareToStop() waits for the others to take over. */
  readonly handoverTimeoutMs: number
}

export const defaultDriverLimits: DriverLimits = {
  // The largest picture fits, also in hex, as the restore of a backup sends it.
  commandMaxBytes: 576 * 1024,
  pendingSubmits: 20_000,
  pendingSubmitMaxBytes: 64 * 1024 * 1024,
  pendingBarriers: 20_000,
  pendingActions: 16,
  applyQueueCommands: 20_000,
  applyQueueMaxBytes: 64 * 1024 * 1024,
  applyBatchCommands: 512,
  applyBatchMaxBytes: 256 * 1024,
  applyLingerMs: 0,
  applyLingerCommands: 128,
  deadlineGranularityMs: 20,
  flushIntervalMs: 30_000,
  handoverTimeoutMs: 1_000,
}

/** Called when the event has happened. They must be quick and must not throw. */
export type DriverHooks = {
  /** One durable write of the log has finished. */
  readonly logWritten?: (write: {
    readonly entries: number
    readonly sizeBytes: number
    readonly durationMs: number
  }) => void
  readonly batchApplied?: (batch: {
    readonly commands: number
    readonly sizeBytes: number
    readonly durationMs: number
  }) => void
  /** A submit() or barrier() has ended. `code` is `OK` or the error's code. */
  readonly requestEnded?: (request: {
    readonly kind: 'submit' | 'barrier'
    readonly code: string
    readonly durationMs: number
  }) => void
  /** A message could not be decoded and was dropped. */
  readonly messageMalformed?: (from: MemberId, error: unknown) => void
  /** No member has sent its snapshot. The driver tries again. */
  readonly fetchFailed?: (attempt: { readonly error: unknown; readonly retryInMs: number }) => void
  readonly snapshotInstalled?: (snapshot: {
    readonly index: LogIndex
    readonly durationMs: number
  }) => void
}

/** Sees all that passes between the driver and its core, and changes none of it. */
export type DriverWatcher<C, M> = {
  proposed(id: ProposalId, command: C): void
  readyTaken(ready: Ready<M>): void
  completed(done: Completed): void
}

/** Decides where applying halts, and when it goes on. halt/gate.ts has the rules. */
export type ApplyGate<C> = {
  /** The next batch waits for this. It never rejects. */
  beforeBatch(): Promise<void> | undefined
  /** Whether this index must not be applied yet. */
  isClosed(index: LogIndex): boolean
  isRefused(entry: EntryId): boolean
  /** The state machine has a bug at this entry. Its index is closed from now on. */
  failed(entry: EntryId, command: C, error: unknown): void
  /** Whether this closed index may be tried again now. The batch must begin in the same turn. */
  mayRetry(index: LogIndex): boolean
  /** Applying waits at this closed index. Undefined: it goes on. */
  haltAt(index: LogIndex | undefined): void
  /** During a halt it sees the commands that wait, each once and in order. They may open the index. */
  lookAhead(command: C): void
  /** Why a halted replica cannot take this command, or else a read. Undefined: it can. */
  whyHalted(command?: C): AppError | undefined
}

/** How long the driver's queues are at this moment. */
export type DriverLoad = {
  readonly pendingSubmits: number
  readonly pendingBarriers: number
  readonly applyQueueCommands: number
  readonly applyQueueBytes: number
  /** How long the database has been working on the log write or the batch in flight. */
  readonly databaseBusyMs: number
}

export type DriverOptions<C, R, M> = {
  readonly protocol: GroupStatus['protocol']
  readonly self: MemberId
  readonly core: ProtocolCore<M>
  readonly codec: MessageCodec<M>
  readonly commands: CommandCodec<C>
  readonly stateMachine: StateMachine<C, R>
  /** True for a command whose log index must be the last of its batch. Default: none. */
  readonly endsBatch?: (command: C) => boolean
  /** Without it, a command that cannot be applied stops the replica. */
  readonly gate?: ApplyGate<NoInfer<C>>
  readonly storage: LogStorage
  readonly transport: Transport
  /** Needed by a core that fetches snapshots. */
  readonly transfer?: StateTransfer
  readonly clock: Clock
  readonly tickMs: number
  /** With these, ticks slow down while the group is idle. */
  readonly heartbeats?: Heartbeats
  /** The state machine's position, as the core was told. */
  readonly appliedIndex: LogIndex
  readonly limits?: Partial<DriverLimits>
  readonly hooks?: DriverHooks
  readonly watcher?: DriverWatcher<NoInfer<C>, M>
  /** The members of the group have changed. `peers`: all except this one. */
  readonly onPeersChanged?: (peers: readonly Member[]) => void
  /** Called once, if this replica cannot go on: the process must end. */
  readonly onFatal: (error: unknown) => void
  /** Spreads retries. Default: Math.random. */
  readonly random?: Pick<Random, 'next'>
  /** Runs the action in a later turn of the event loop. Default: setImmediate. */
  readonly defer?: (action: () => void) => void
}

export type OpenDriverOptions<C, R, M> = Omit<DriverOptions<C, R, M>, 'core' | 'appliedIndex'> & {
  createCore(durable: DurableState): ProtocolCore<M>
}
