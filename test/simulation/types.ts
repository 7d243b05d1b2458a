/** What a protocol provides to the simulator, and what the simulator shows to the checks. */
import type { Member } from '../../common/host-port.ts'
import type { MemberId } from '../../common/member.ts'
import type { Random } from '../../common/random.ts'
import type { IdentifiedCore } from '../../replication/identity/identified-core.ts'
import type {
  Delivered,
  DurableState,
  MessageCodec,
  ProtocolCore,
  StoredEntry,
} from '../../replication/protocol.ts'
import type { SimulationOptions } from './options.ts'

/**
 * A protocol that the simulator can run. `M`: its messages. `Core`: its class, for its own checks.
 */
export type SimulatedProtocol<M, Core extends ProtocolCore<M> = ProtocolCore<M>> = {
  readonly name: string
  readonly codec: MessageCodec<M>
  /** The length of a tick on a member whose clock is right. Others tick faster or slower. */
  readonly tickMs: number
  createCore(options: SimulatedCoreOptions): Core
  /** Creates new checks for each run, because checks may have state. */
  createChecks(): readonly SimulationCheck<M, Core>[]
  readonly liveness: {
    /** Which members must be back before all pending operations finish. */
    readonly needs: 'majority' | 'all'
    /** All pending operations must finish within this simulated time after the last fault. */
    readonly withinMs: number
  }
  /** False: a proposal may be ordered twice, and only its request id is unique. */
  readonly deliversEachProposalOnce: boolean
  /** Without this, the simulator neither changes the members nor makes them lose their disks. */
  readonly membership?: SimulatedMembership<Core>
  /** Gives the group an identity. Without it, the core runs alone, and meets no other group. */
  readonly identifiedCore?: typeof IdentifiedCore
  /** Adapts the drawn options to what the protocol supports. */
  readonly limitOptions?: (drawn: SimulationOptions) => SimulationOptions
  /** Bugs that can be planted in the core, to prove that the checks find them. */
  readonly bugs: readonly string[]
  /** The same protocol with one of `bugs` in its core. */
  withBug(bug: string): Promise<SimulatedProtocol<M, Core>>
}

/** The state of the group, as only the simulator can see it: all members and all disks at once. */
export type SimulatedMembership<Core> = {
  /** Undefined until a group is formed. */
  group(world: World<Core>): SimulatedGroup | undefined
  /**
   * Whether the other members could still commit if `away` never came back, or came back without
   * their disks. This must hold for every configuration that may turn out to be in force.
   */
  canDecideWithout(world: World<Core>, away: ReadonlySet<MemberId>): boolean
  /** The change that this member has checked and now orders. `configuration` identifies it. */
  changeBy(core: Core): VoterChange | undefined
}

export type VoterChange = {
  readonly configuration: object
  readonly before: readonly MemberId[]
  readonly after: readonly MemberId[]
}

/** According to the latest committed configuration. */
export type SimulatedGroup = {
  readonly leader: MemberId | undefined
  /** All members of the group. */
  readonly seated: readonly MemberId[]
  readonly learners: readonly MemberId[]
  /** Members that have lost their disk and must be replaced. */
  readonly lost: readonly MemberId[]
  /** It has neither a leader nor learners. */
  readonly hasOnlySeats?: boolean
}

export type SimulatedCoreOptions = {
  readonly self: MemberId
  /** The configured members, ascending: the first members, and a spare member itself. */
  readonly members: readonly MemberId[]
  /** The same, with addresses. */
  readonly addresses: readonly Member[]
  readonly random: Random
  readonly durable: DurableState
  /** This member's wall clock at its start. It may be wrong, and go back between starts. */
  readonly startedAtUnixMs: number
  readonly tickMs: number
}

/**
 * An invariant. Its methods throw CheckFailed (see `require` in failure.ts) when it does not hold.
 */
export interface SimulationCheck<M, Core> {
  readonly name: string
  /** Called after each input to a core and its direct consequences at that member. */
  afterStep?(world: World<Core>, step: Step): void
  /** Called before a core receives a message. */
  onReceive?(world: World<Core>, received: ReceivedMessage<M>): void
  /** Called when a member sends a message, even if the network then loses it. */
  onSend?(world: World<Core>, sent: SentMessage<M>): void
  /** Called when a core delivers an entry, before it is applied. */
  onDeliver?(world: World<Core>, member: MemberView<Core>, delivered: Delivered): void
  /** Called after the liveness phase. */
  atEnd?(world: World<Core>): void
}

export type Step = {
  readonly kind:
    | 'start'
    | 'tick'
    | 'receive'
    | 'suspect'
    | 'propose'
    | 'barrier'
    | 'abandon'
    | 'pump'
    | 'persisted'
    | 'applied'
    | 'fetched'
    | 'installed'
    | 'administer'
    | 'stepAside'
    | 'crash'
  readonly member: MemberId
}

export type SentMessage<M> = {
  readonly from: MemberId
  readonly to: MemberId | 'others'
  readonly message: M
}

export type ReceivedMessage<M> = {
  readonly from: MemberId
  readonly to: MemberId
  readonly message: M
}

export type World<Core> = {
  readonly nowMs: number
  readonly phase: 'safety' | 'liveness'
  readonly options: SimulationOptions
  readonly members: readonly MemberView<Core>[]
}

export type MemberView<Core> = {
  readonly id: MemberId
  readonly state: 'running' | 'paused' | 'crashed'
  /** Undefined while crashed. */
  readonly core: Core | undefined
  /** How often it has been started, including the first time. */
  readonly starts: number
  readonly disk: DiskView
  /** What is applied here: `applied[i].index === i + 1`. */
  readonly applied: readonly AppliedEntry[]
  /** No crash can undo what is applied up to here. */
  readonly durablyAppliedIndex: number
}

/** What is left on disk if the member crashes now and loses the write in flight. */
export type DiskView = {
  readonly meta: Uint8Array | undefined
  readonly entries: readonly StoredEntry[]
}

/** One log index, as a member's state machine applied it. */
export type AppliedEntry = {
  readonly index: number
  readonly context: Uint8Array | undefined
  readonly commands: readonly SimulatedCommand[]
}

/** A command of the workload. A retry has the same request and the next attempt. */
export type SimulatedCommand = { readonly request: number; readonly attempt: number }

/**
 * Bugs that the simulator can plant around any protocol:
 *
 *   sendBeforeDurable  messages that wait for a write are sent before it is durable
 *   diskForgets        a crash loses a write that the disk had confirmed
 *   installTorn        a crash during the install of a snapshot leaves a mix of old and new state
 */
export const environmentBugs = ['sendBeforeDurable', 'diskForgets', 'installTorn'] as const
export type EnvironmentBug = (typeof environmentBugs)[number]

export type RunSimulation<M, Core extends ProtocolCore<M>> = {
  readonly protocol: SimulatedProtocol<M, Core>
  readonly seed: number
  /** Replace options that the seed has drawn. */
  readonly overrides?: Partial<SimulationOptions>
  readonly environmentBug?: EnvironmentBug
  /** Called with a line for each event. */
  readonly trace?: (line: string) => void
}

export type SimulationResult = {
  readonly seed: number
  readonly options: SimulationOptions
  /** Undefined if all checks passed. */
  readonly failure: SimulationFailure | undefined
  readonly statistics: SimulationStatistics
  /** A hash of everything that happened. Equal digests mean equal runs. */
  readonly digest: number
}

export type SimulationFailure = {
  /** The name of the check, or `exception` if the core itself threw. */
  readonly check: string
  readonly message: string
  readonly atMs: number
  readonly stack: string | undefined
}

export type SimulationStatistics = {
  readonly simulatedMs: number
  readonly steps: number
  readonly messagesSent: number
  readonly messagesLost: number
  readonly writesAcknowledged: number
  readonly readsServed: number
  readonly attempts: number
  readonly crashes: number
  readonly wipes: number
  readonly gracefulStops: number
  readonly installs: number
  readonly actionsDone: number
  readonly actionsRefused: number
  readonly pauses: number
  readonly halts: number
  readonly hints: number
  readonly strangers: number
  readonly partitions: number
  readonly appliedIndexMax: number
  /** How long it took from the last fault until all pending operations had finished. */
  readonly recoveryMs: number | undefined
}
