/** What makes one replica different from another: its group, protocol, application and service. */
import type { Client } from 'pg'
import type { Member } from '../../common/host-port.ts'
import type { CurrencyConfig } from '../../platform/currency-config.ts'
import type { Logger } from '../../platform/observability/log.ts'
import type { Metrics } from '../../platform/observability/metrics.ts'
import type { CommittedRows, ReadSource } from '../../platform/postgres/tables/committed-rows.ts'
import type { SelectedRows } from '../../platform/postgres/tables/selected-rows.ts'
import type { RequestLog } from '../../platform/observability/request-log.ts'
import type { RpcService } from '../../platform/rpc/authorization.ts'
import type { CheckStatus } from '../consistency-check/comparison.ts'
import type { Heartbeats } from '../driver/pace.ts'
import type { LogStorage, Transport } from '../ports.ts'
import type { DurableState, MessageCodec, ProtocolCore } from '../protocol.ts'
import type {
  CommandCodec,
  DataSettings,
  GroupStatus,
  ReplicatedLog,
  StateMachine,
} from '../replicated-log.ts'
import type { Gist } from '../recording/events.ts'
import type { Application, AppliedResult, Command } from '../state-machine/application.ts'
import type { GroupBody } from '../state-machine/group-commands.ts'
import type { GroupTime, Readings } from '../state-machine/group-time.ts'
import type { GroupVersions } from '../state-machine/versions.ts'
import type { ReplicaConfig } from './config.ts'
import type { DatabaseWatch } from './watch/database-watch.ts'
import type { ReadBackupStatus, StatusDetails } from './watch/details.ts'
import type { MemberId } from '../../common/member.ts'

export type ReplicaPlan<Body extends { readonly type: string }, M> = {
  readonly group: 'customers' | 'products'
  /** If there are several groups of this kind, such as `products2`. Default: `group`. */
  readonly groupName?: string
  readonly protocolName: GroupStatus['protocol']
  readonly self: Member
  readonly members: readonly Member[]
  readonly config: ReplicaConfig
  readonly madeWith: DataSettings
  /** For data with prices. `exampleSql` finds one as an ExamplePrice. */
  readonly prices?: { readonly config: CurrencyConfig; readonly exampleSql?: string }
  readonly application: Application<Body>
  /**
   * Default: SqlStateMachine with `application`. `client` is pipelined, and nothing else uses it.
   */
  openStateMachine?(client: Client): Promise<ReplicaStateMachine<Body>>
  /** Default: the log in PostgreSQL. Only measurements use another one. */
  openStorage?(): LogStorage
  /** How commands are encoded in the log. Default: as JSON. */
  readonly commands?: CommandCodec<Command<Body | GroupBody>>
  /** Opens sockets. Rejects with an error that names the port if it is taken. */
  openProtocol(context: ReplicaContext): Promise<Protocol<M>>
  service(context: ServiceContext<Body>): ReplicaService
  /** PostgreSQL settings of the connections for reads, such as `statement_timeout`. */
  readonly readSettings?: Readonly<Record<string, string>>
  /** Only of the group that knows about backups. */
  readonly readBackupStatus?: ReadBackupStatus
  /** For server reflection. Paths in the package, such as `db-customers/customers.proto`. */
  readonly protoFiles: readonly string[]
}

export type ReplicaService = RpcService & {
  /** Further services of the group, for other callers. */
  readonly others?: readonly RpcService[]
  /** For a service that keeps something in memory, such as an index. */
  readonly upkeep?: {
    /** Called at the start, and then every second. */
    run(): Promise<unknown>
    /** Until then, the replica does not tell clients that it serves. */
    isReady(): boolean
  }
}

/** `customers-0`: the name of the process, and of its directory in DATA_DIR. */
export function replicaName(plan: Named & Pick<ReplicaPlan<never, never>, 'self'>): string {
  return `${groupNameOf(plan)}-${plan.self.id}`
}

export type Named = Pick<ReplicaPlan<never, never>, 'group' | 'groupName'>

export function groupNameOf({ group, groupName }: Named): string {
  return groupName ?? group
}

export type ReplicaContext = {
  readonly self: Member
  readonly members: readonly Member[]
  readonly config: ReplicaConfig
  readonly logger: Logger
}

/** A protocol with its transport, which is open but has not sent anything. */
export type Protocol<M> = {
  readonly codec: MessageCodec<M>
  readonly transport: Transport
  /** For the cluster page. Without it, that shows no messages. */
  readonly gistOf?: (message: M) => readonly Gist[]
  /** Adds the transport's metrics. Called once. */
  readonly showMetrics?: (registry: Metrics) => void
  readonly tickMs: number
  readonly heartbeats?: Heartbeats
  createCore(durable: DurableState, data: DataFacts): ProtocolCore<M>
  /** What the transport needs on the replica's gRPC server (Raft: its peer service). */
  readonly peerServices: readonly RpcService[]
}

/** What a protocol may need to know about the data of its replica. */
export type DataFacts = {
  /** The members that were listed at the first start, if the data has recorded them. */
  readonly founders: readonly MemberId[] | undefined
}

/** What a db-* service works with. */
export type ServiceContext<Body extends { readonly type: string }> = Omit<
  ReplicaContext,
  'logger'
> & {
  readonly requestLog: RequestLog
  readonly log: ReplicatedLog<Command<Body>, AppliedResult>
  /** After log.barrier(), reads see everything that was acknowledged before. */
  readonly reads: ReadSource
  /** Without a barrier, reads see what was acknowledged this long ago. Infinity: unknown. */
  ageMs(): number
  readonly databaseWatch: Pick<DatabaseWatch, 'answer'>
  /** Group time at this replica, Unix ms. 0 while the group has none. */
  groupTimeMs(): number
  /** The time that `apply` gets, and so that of all rows (state-machine/date.ts). */
  dateMs(): number
  /** The data version in which the group writes commands. It is lower during an upgrade. */
  groupVersion(): number
  readonly metrics: Metrics
  details(): Promise<StatusDetails>
  /** The latest comparison of the replicas' rows. Undefined: none since this process started. */
  lastCheck(): CheckStatus | undefined
}

export type ReplicaStateMachine<Body extends { readonly type: string }> = StateMachine<
  Command<Body | GroupBody>,
  AppliedResult
> & {
  groupTime(): GroupTime
  readings(): Readings
  versions(): GroupVersions
  /** The part of the applied state that is in memory. Default: none. */
  readonly committedRows?: CommittedRows
  readonly selectedRows?: SelectedRows
}
