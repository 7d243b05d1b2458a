/**
 * What keeps a replica's data: it puts commands into an order, applies them, and answers reads.
 * start.ts serves it. There are two:
 *
 *   replicated.ts      a group of replicas with a protocol, each with a PostgreSQL of its own
 *   shared-database/   any number of processes before one PostgreSQL, which replicates itself
 */
import type { MemberId } from '../../common/member.ts'
import type { Logger } from '../../platform/observability/log.ts'
import type { Metrics } from '../../platform/observability/metrics.ts'
import type { ReadSource } from '../../platform/postgres/tables/committed-rows.ts'
import type { RpcService } from '../../platform/rpc/authorization.ts'
import type { Unsaved } from '../backup/tail.ts'
import type { CheckStatus } from '../consistency-check/comparison.ts'
import type { PassStatus } from '../consistency-check/passes.ts'
import type { CompareRows } from '../consistency-check/schedule.ts'
import type { GroupStatus, ReplicatedLog } from '../replicated-log.ts'
import type { AppliedResult, Command } from '../state-machine/application.ts'
import type { GroupBody } from '../state-machine/group-commands.ts'
import type { DatabaseWatch } from './watch/database-watch.ts'
import type { LastBarrier } from './last-barrier.ts'
import type { ReplicaPlan, ReplicaStateMachine } from './plan.ts'
import type { RestoredCopy } from './restored-copy.ts'

export type Engine<Body extends { readonly type: string }> = {
  readonly log: ReplicatedLog<Command<Body | GroupBody>, AppliedResult>
  readonly stateMachine: Pick<ReplicaStateMachine<Body>, 'groupTime' | 'readings' | 'versions'>
  readonly reads: ReadSource
  readonly databaseWatch: Pick<DatabaseWatch, 'problem' | 'answer'>
  readonly metrics: Metrics
  /** Of the database, if it is on this machine. */
  readonly directory?: string | undefined
  /** If its data was put back from a copy. */
  readonly restoredCopy?: RestoredCopy | undefined
  /** What the status shows besides that of the log. */
  status(): Partial<GroupStatus> & {
    readonly checkPass?: PassStatus
    readonly damage?: string
    readonly unsaved?: Unsaved | undefined
  }
  /** Undefined also if the protocol has no leaders. */
  leader(): MemberId | undefined
  lastCheck(): CheckStatus | undefined
  readonly compareRows: CompareRows
  /** For the other replicas of the group. */
  readonly peerServices: readonly RpcService[]
  /** Called when others can ask this replica. Rejects if it must not serve its data. */
  listening(): Promise<void>
  /** Lets the other replicas take over. Resolves with how that went, for the log. */
  prepareToStop(): Promise<string>
  /** Returns an error that tells the operator what to do, or `error` itself. */
  explain(error: unknown): Promise<unknown>
}

/** What an engine gets to open itself. */
export type EngineOptions<Body extends { readonly type: string }, M> = {
  readonly plan: ReplicaPlan<Body, M>
  /** Whatever an engine starts, it adds here how to stop it. */
  readonly stops: StopList
  readonly lastBarrier: LastBarrier
  readonly logger: Logger
  /** Called if this replica cannot go on: the process must end. */
  readonly onFatal: (error: unknown) => void
}

export class StopList {
  readonly #stops: (() => void | Promise<void>)[] = []
  #stopped: Promise<void> | undefined

  add(stop: () => void | Promise<void>): void {
    this.#stops.push(stop)
  }

  /** Stops the latest first. Tries all, then rejects with the first failure. */
  stop(): Promise<void> {
    this.#stopped ??= this.#stopAll()
    return this.#stopped
  }

  async #stopAll(): Promise<void> {
    const failures: unknown[] = []
    for (const stop of this.#stops.toReversed()) {
      try {
        await stop()
      } catch (error) {
        failures.push(error)
      }
    }
    if (failures.length > 0) throw failures[0]
  }
}
