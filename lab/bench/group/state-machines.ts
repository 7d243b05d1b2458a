/**
 * What a measured group applies: nothing, or one row per command. It answers with the command's
 * index.
 */
import type { Client } from 'pg'
import { succeed } from '../../../common/errors.ts'
import { defineTable } from '../../../platform/postgres/tables/tables.ts'
import type { ReplicaStateMachine } from '../../../replication/replica/plan.ts'
import type { LogIndex, Ordered, Position } from '../../../replication/replicated-log.ts'
import type {
  AppliedResult,
  Application,
  Command,
} from '../../../replication/state-machine/application.ts'
import {
  type ClockBody,
  isClockCommand,
} from '../../../replication/state-machine/group-commands.ts'
import {
  type GroupTime,
  noGroupTime,
  type Readings,
} from '../../../replication/state-machine/group-time.ts'
import { SqlStateMachine } from '../../../replication/state-machine/sql-state-machine.ts'
import { type GroupVersions, stateVersion } from '../../../replication/state-machine/versions.ts'
import type { WriteBody } from './command.ts'

export const applyModes = ['none', 'row'] as const
export type ApplyMode = (typeof applyModes)[number]

/** The value of every applied write. */
export type Written = { readonly index: number }

type Batch = readonly Ordered<Command<WriteBody | ClockBody>>[]

export type MeasuredStateMachine = ReplicaStateMachine<WriteBody> & {
  readonly appliedIndex: number
}

export async function openStateMachine(
  mode: ApplyMode,
  client: Client,
): Promise<MeasuredStateMachine> {
  // Even for `none`, so that the rest of the replica finds the schema that it expects.
  const sql = await SqlStateMachine.open(client, rowApplication)
  return mode === 'none' ? new OrderOnly() : await RowPerCommand.over(sql)
}

/**
 * Applies nothing, and loses its position when the process ends. A restarted member can only
 * return while the log still begins at its first entry, so drills use `row`.
 */
class OrderOnly implements MeasuredStateMachine {
  appliedIndex = 0
  #groupTimeMs = 0

  async position(): Promise<Position> {
    return { index: this.appliedIndex as LogIndex, context: undefined }
  }

  reload(): Promise<Position> {
    return this.position()
  }

  /** The latest stamp is enough, because nothing expires here. */
  groupTime(): GroupTime {
    return { ...noGroupTime, unixMs: this.#groupTimeMs }
  }

  readings(): Readings {
    return new Map()
  }

  versions(): GroupVersions {
    return { group: stateVersion, programs: new Map() }
  }

  async apply(batch: Batch, upTo: Position): Promise<AppliedResult[]> {
    for (const { command } of batch) {
      if (!isClockCommand(command)) continue
      this.#groupTimeMs = Math.max(this.#groupTimeMs, command.body.unixMs)
    }
    this.appliedIndex = upTo.index
    return batch.map(({ index }) => ({ outcome: succeed<Written>({ index }), replayed: false }))
  }
}

class RowPerCommand implements MeasuredStateMachine {
  appliedIndex: number
  readonly #sql: SqlStateMachine<WriteBody>

  private constructor(sql: SqlStateMachine<WriteBody>, { index }: Position) {
    this.#sql = sql
    this.appliedIndex = index
  }

  static async over(sql: SqlStateMachine<WriteBody>): Promise<RowPerCommand> {
    return new RowPerCommand(sql, await sql.position())
  }

  position(): Promise<Position> {
    return this.#sql.position()
  }

  async reload(): Promise<Position> {
    const position = await this.#sql.reload()
    this.appliedIndex = position.index
    return position
  }

  groupTime(): GroupTime {
    return this.#sql.groupTime()
  }

  readings(): Readings {
    return this.#sql.readings()
  }

  versions(): GroupVersions {
    return this.#sql.versions()
  }

  /** A repeat is answered with the index of the repeat, which is applied too. */
  async apply(batch: Batch, upTo: Position): Promise<AppliedResult[]> {
    const results = await this.#sql.apply(batch, upTo)
    this.appliedIndex = upTo.index
    return results.map(({ outcome, replayed }, place) => {
      const index = batch[place]?.index ?? upTo.index
      return { outcome: outcome.ok ? succeed<Written>({ index }) : outcome, replayed }
    })
  }
}

/** `times`: how often this write was applied. More than once is a bug. */
const rows = defineTable({
  name: 'state.bench_rows',
  key: ['key'],
  columns: { key: 'text', bytes: 'bytea', times: 'integer' },
})

export const rowApplication: Application<WriteBody> = {
  schemaSql: `
    CREATE TABLE IF NOT EXISTS state.bench_rows (
      key   text COLLATE "C" PRIMARY KEY,
      bytes bytea NOT NULL,
      times integer NOT NULL
    )`,
  prefetch: (bodies, tables) =>
    tables.prefetch(
      rows,
      bodies.map(({ key }) => ({ key })),
    ),
  apply: async ({ key, bytes }, tables) => {
    const before = await tables.get(rows, { key })
    tables.put(rows, { key, bytes, times: (before?.times ?? 0) + 1 })
    return succeed({})
  },
  groupTimeMoved: async () => {},
  groupTimeCorrected: async () => {},
  migrations: [],
  translations: [],
}
