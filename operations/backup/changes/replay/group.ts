/** One group in a temporary database: its rows of the backup, and then the commands that follow. */
import { Readable } from 'node:stream'
import { pipeline } from 'node:stream/promises'
import { escapeIdentifier } from 'pg'
import { from as copyFrom, to as copyTo } from 'pg-copy-streams'
import { assert } from '../../../../common/assert.ts'
import { AppError, messageOf } from '../../../../common/errors.ts'
import { refuseNewer } from '../../../../common/newer-data.ts'
import { productGroupOf } from '../../../../common/product-groups.ts'
import { customersApplication } from '../../../../db-customers/application.ts'
import { productsApplication } from '../../../../db-products/application.ts'
import {
  ApplyFailure,
  type LogIndex,
  type Ordered,
  type Position,
} from '../../../../replication/replicated-log.ts'
import type { Application, Command } from '../../../../replication/state-machine/application.ts'
import {
  isCheckCommand,
  isUpgradeCommand,
} from '../../../../replication/state-machine/group-commands.ts'
import { updateTables, upgradeSql } from '../../../../replication/state-machine/migrations.ts'
import { SqlStateMachine } from '../../../../replication/state-machine/sql-state-machine.ts'
import { tablesOfState } from '../../../../replication/state-machine/state-hash.ts'
import { stateSchemaSql } from '../../../../replication/state-machine/state-tables.ts'
import { stateVersion } from '../../../../replication/state-machine/versions.ts'
import { dropIndexes } from '../../../../replication/transfer/install-state.ts'
import {
  copyTarget,
  portableTextSql,
  stateTables,
} from '../../../../replication/transfer/state-schema.ts'
import { type GroupRows, isBackedUp, rowsLines } from '../../copy-group.ts'
import { type Header, type RowsLine, stateVersionOf } from '../../file.ts'
import { lineOf } from '../../lines.ts'
import type { ChangeLine } from '../piece.ts'
import type { ScratchDatabase } from './scratch.ts'

type AnyBody = { readonly type: string }
type GroupName = RowsLine['group']

/** Call load() for each line of rows, then apply(), and then read its rows(). */
export class GroupReplay {
  readonly group: GroupName
  readonly #header: Header
  readonly #database: ScratchDatabase
  readonly #application: Application<AnyBody>
  #createIndexes: () => Promise<void> = async () => undefined

  private constructor(group: GroupName, header: Header, database: ScratchDatabase) {
    this.group = group
    this.#header = header
    this.#database = database
    this.#application = applicationOf(group, header)
  }

  /** With empty tables of the backup's version. */
  static async open(
    group: GroupName,
    header: Header,
    database: ScratchDatabase,
  ): Promise<GroupReplay> {
    const replay = new GroupReplay(group, header, database)
    await replay.#createTables()
    return replay
  }

  async load({ table, rows }: RowsLine): Promise<void> {
    const { plain } = this.#database
    const shape = this.#header.tables[this.group]?.find(({ name }) => name === table)
    assert(shape !== undefined, 'the header has the table of each line')
    const copy = plain.query(copyFrom(`${copyTarget(plain, shape)} FROM STDIN`))
    await pipeline(Readable.from([rows.map(lineOf).join('')]), copy)
  }

  /** `onApplied` is told how many log indexes a batch had. Throws NewerData or AppError. */
  async apply(
    batches: AsyncIterable<ChangeLine<Command<AnyBody>[]>[]>,
    onApplied: (count: number) => void,
  ): Promise<void> {
    const { plain, pipelined } = this.#database
    await this.#createIndexes()
    await plain.query(upgradeSql(this.#application, stateVersionOf(this.#header, this.group)))
    await plain.query('ANALYZE')
    const machine = await SqlStateMachine.open(pipelined, this.#application)
    for await (const lines of batches) {
      await this.#applyAll(machine, commandsIn(lines))
      onApplied(lines.length)
    }
  }

  /**
   * Sorted by their keys. A restore that was interrupted has kept some lines of rows by their
   * numbers, so each attempt must write the same lines.
   */
  async rows(): Promise<GroupRows> {
    const { group } = this
    const { plain } = this.#database
    const tables = await stateTables(plain)
    const keys = new Map((await tablesOfState(plain)).map(({ name, key }) => [name, key]))
    async function* rows(): AsyncGenerator<RowsLine> {
      await plain.query(`BEGIN; ${portableTextSql}`)
      for (const { name, columns } of tables.filter(isBackedUp)) {
        const list = columns.map((column) => escapeIdentifier(column.name)).join(', ')
        const order = keys.get(name)?.join(', ')
        const select = `SELECT ${list} FROM state.${escapeIdentifier(name)} ORDER BY ${order}`
        yield* rowsLines({ group, table: name }, plain.query(copyTo(`COPY (${select}) TO STDOUT`)))
      }
      await plain.query('COMMIT')
    }
    return { group, stateVersion, tables, rows }
  }

  async #createTables(): Promise<void> {
    const { plain } = this.#database
    await updateTables(plain, this.#application)
    const version = stateVersionOf(this.#header, this.group)
    if (version < stateVersion) {
      const formerSql = this.#application.formerSchemaSql?.(version)
      assert(formerSql !== undefined, `the tables of version ${version} are known`)
      await plain.query(`DROP SCHEMA state CASCADE; ${formerSql}; ${stateSchemaSql}`)
    }
    this.#createIndexes = await dropIndexes(plain)
    // Without a write-ahead log, the disk gets half as much.
    for (const { name } of await stateTables(plain)) {
      await plain.query(`ALTER TABLE state.${escapeIdentifier(name)} SET UNLOGGED`)
    }
  }

  /** The state machine ends a batch early if its rows take too much memory. */
  async #applyAll(
    machine: SqlStateMachine<AnyBody>,
    batch: readonly Ordered<Command<AnyBody>>[],
  ): Promise<void> {
    let rest = batch
    try {
      for (let last = rest.at(-1); last !== undefined; last = rest.at(-1)) {
        const results = await machine.apply(rest, positionAt(last.index), positionAt)
        rest = rest.slice(results.length)
      }
    } catch (cause) {
      if (!(cause instanceof ApplyFailure)) throw cause
      const message =
        `Change ${rest[cause.offset]?.index} of ${this.group} cannot be applied to the backup: ` +
        `${messageOf(cause.cause)}. That is a bug of Agora, so please report it. To restore what ` +
        'came before it, choose an earlier time with --until.'
      throw new AppError('INTERNAL', { message, cause })
    }
  }
}

const positionAt = (index: LogIndex): Position => ({ index, context: undefined })

/** Without the feed: no command reads it, and a backup leaves it out. */
function applicationOf(group: GroupName, { currency }: Header): Application<AnyBody> {
  const { feed: _, ...application } =
    group === 'customers'
      ? customersApplication()
      : productsApplication(currency, productGroupOf(group))
  return application as Application<AnyBody>
}

/** Without the consistency checks, which change no row, and would each end a batch. */
function commandsIn(lines: readonly ChangeLine<Command<AnyBody>[]>[]): Ordered<Command<AnyBody>>[] {
  const ordered = lines.flatMap(([index, commands]) =>
    commands.map((command) => ({ index: index as LogIndex, command })),
  )
  for (const { command } of ordered) {
    if (!isUpgradeCommand(command)) continue
    refuseNewer('The data after the backup', { found: command.body.version, known: stateVersion })
  }
  return ordered.filter(({ command }) => !isCheckCommand(command))
}
