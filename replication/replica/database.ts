/** Opens a replica's PostgreSQL, with the state machine and the log in it. */
import { join } from 'node:path'
import type { Client, Pool } from 'pg'
import type { Logger } from '../../platform/observability/log.ts'
import { type Postgres, startPostgres } from '../../platform/postgres/postgres.ts'
import { noCommittedRows, type ReadSource } from '../../platform/postgres/tables/committed-rows.ts'
import { refuseDiverged } from '../consistency-check/diverged.ts'
import type { LogStorage } from '../ports.ts'
import type { CheckObserver } from '../state-machine/group-commands.ts'
import { SqlStateMachine } from '../state-machine/sql-state-machine.ts'
import { JournaledLog } from '../storage/journaled-log.ts'
import { PostgresLogStorage } from '../storage/postgres-log.ts'
import type { CommandTraces } from './watch/command-traces.ts'
import type { ReplicaConfig } from './config.ts'
import type { ReplicaPlan, ReplicaStateMachine } from './plan.ts'

export type ReplicaDatabase<Body extends { readonly type: string }> = {
  readonly postgres: Postgres
  readonly storage: LogStorage
  readonly stateMachine: ReplicaStateMachine<Body>
  readonly reads: ReadSource
  /** One connection for hashing rows, which may take minutes, and one for the rest of a check. */
  readonly checks: Pool
  /** One connection for asking whether the database still answers. */
  readonly probes: Pool
  /** Since the last answer to the state machine. A large batch has many statements. */
  readonly applyingSilentMs: () => number
}

type DatabaseOptions<Body extends { readonly type: string }> = Pick<
  ReplicaPlan<Body, never>,
  'application' | 'openStateMachine' | 'openStorage' | 'readSettings'
> & {
  /** Such as customers-0. */
  readonly name: string
  readonly dataDir: string
  readonly config: Pick<ReplicaConfig, 'databaseUrl'>
  readonly observer?: CheckObserver
  readonly traces?: CommandTraces | undefined
  /** Rejects if this replica must not use the data. Called before anything reads or changes it. */
  readonly checkData?: (client: Client) => Promise<void>
  readonly logger: Logger
}

/** For the connections that answer reads. */
export function readPool(settings: ReplicaPlan<never, never>['readSettings']) {
  const common = { default_transaction_read_only: 'on', statement_timeout: '5s' }
  return { size: 8, settings: { ...common, ...settings } }
}

const checkSettings = {
  // While rows are hashed, PostgreSQL cannot remove dead ones.
  statement_timeout: '10min',
  // A step reads only its range, whatever the statistics say.
  enable_seqscan: 'off',
  enable_sort: 'off',
}

/**
 * Starts PostgreSQL, or connects to the one that runs already, and creates missing tables. Rejects
 * if another process uses the database.
 */
export async function openDatabase<Body extends { readonly type: string }>(
  options: DatabaseOptions<Body>,
): Promise<ReplicaDatabase<Body>> {
  const { name, dataDir, config, application, observer, traces, logger } = options
  const { databaseUrl } = config
  const postgres = await startPostgres({ dataDir, runtimeName: name, databaseUrl, logger })
  try {
    const applying = await postgres.connect('apply', { synchronousCommit: 'off', pipeline: true })
    let answeredAtMs = performance.now()
    applying.connection.on('readyForQuery', () => {
      answeredAtMs = performance.now()
    })
    await refuseDiverged(applying)
    await options.checkData?.(applying)
    // One after the other: both create the schema `replica`.
    const stateMachine: ReplicaStateMachine<Body> =
      (await options.openStateMachine?.(applying)) ??
      (await SqlStateMachine.open(
        traces?.queryingWith(applying) ?? applying,
        application,
        observer,
      ))
    const storage = options.openStorage?.() ?? (await openLog(postgres))
    const { size, settings } = readPool(options.readSettings)
    const pool = postgres.pool('reads', size, { settings })
    return {
      postgres,
      storage,
      stateMachine,
      reads: {
        pool,
        rows: stateMachine.committedRows ?? noCommittedRows,
        selected: stateMachine.selectedRows,
      },
      checks: postgres.pool('checks', 2, { synchronousCommit: 'off', settings: checkSettings }),
      probes: postgres.pool('probes', 1),
      applyingSilentMs: () => performance.now() - answeredAtMs,
    }
  } catch (error) {
    const explained = await postgres.explain(error)
    await postgres.stop()
    throw explained
  }
}

/** A database elsewhere (DATABASE_URL) has all of the log: it must not depend on this machine's disk. */
async function openLog({ connect, clusterDir }: Postgres): Promise<LogStorage> {
  const log = await PostgresLogStorage.open(await connect('log'))
  return clusterDir === undefined ? log : new JournaledLog(log, join(clusterDir, 'agora_journal'))
}
