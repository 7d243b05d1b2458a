/**
 * Applies commands to a database that other processes write, too. The database decides the order:
 * each batch is one transaction, which first locks the position. Its commit is durable when apply()
 * resolves.
 *
 * What this process remembers is valid only if the position is still the one that it has left.
 */
import type { Client } from 'pg'
import { isBug, isFileTrouble } from '../../platform/postgres/errors.ts'
import { RowCache } from '../../platform/postgres/tables/committed-rows.ts'
import { SqlTableSession } from '../../platform/postgres/tables/table-session.ts'
import type { LogIndex, Position } from '../replicated-log.ts'
import type { Application, AppliedResult, Command } from '../state-machine/application.ts'
import type { Applied } from '../state-machine/batch-applier.ts'
import { type BegunBatch, commitBatch } from '../state-machine/commit-batch.ts'
import type { GroupBody } from '../state-machine/group-commands.ts'
import { planningSql, readApplied } from '../state-machine/sql-state-machine.ts'
import { readPositionSql } from '../state-machine/state-tables.ts'
import { updateTables } from '../state-machine/migrations.ts'
import { stateVersion } from '../state-machine/versions.ts'
import type { SharingMembers } from './members.ts'

/** The results of a batch, in order, and the position of its last command. */
export type AppliedBatch<R> = { readonly results: readonly R[]; readonly position: LogIndex }

export class SharedStateMachine<Body extends { readonly type: string }> {
  readonly #client: Client
  readonly #application: Application<Body>
  readonly #members: SharingMembers
  readonly #committed = new RowCache()
  #applied: Applied

  private constructor(
    client: Client,
    application: Application<Body>,
    members: SharingMembers,
    applied: Applied,
  ) {
    this.#client = client
    this.#application = application
    this.#members = members
    this.#applied = applied
    members.hear(applied.readings)
  }

  /**
   * Creates or migrates the tables. No other process may use the database meanwhile. So all of them
   * run this version afterwards, and the group need not wait for any.
   */
  static async prepare<Body extends { readonly type: string }>(
    client: Client,
    application: Application<Body>,
  ): Promise<void> {
    await updateTables(client, application)
    await client.query(`UPDATE state.group_version SET version = ${stateVersion}`)
  }

  /** `client` must be pipelined, and nothing else may use it. After a failure, open another one. */
  static async open<Body extends { readonly type: string }>(
    client: Client,
    application: Application<Body>,
    members: SharingMembers,
  ): Promise<SharedStateMachine<Body>> {
    await client.query(planningSql)
    return new SharedStateMachine(client, application, members, await readApplied(client))
  }

  /** As of the latest batch of this process. */
  get applied(): Applied {
    return this.#applied
  }

  /** May apply only the first commands, if they are much work. Throws ApplyFailure. */
  async apply(
    commands: readonly Command<Body | GroupBody>[],
  ): Promise<AppliedBatch<AppliedResult>> {
    const { results, applied } = await commitBatch(
      this.#application,
      () => this.#begin(commands),
      // All processes have the same files, so commands that need other tables must go on here.
      (error) => isBug(error) || isFileTrouble(error),
    )
    this.#applied = applied
    return { results, position: applied.position.index }
  }

  async #begin(commands: readonly Command<Body | GroupBody>[]): Promise<BegunBatch<Body>> {
    const session = new SqlTableSession(this.#client, this.#committed)
    const { rows } = await session.begin({ text: `${readPositionSql} FOR UPDATE`, values: [] })
    if (rows[0]?.applied !== this.#applied.position.index) {
      this.#committed.clear()
      this.#applied = await readApplied(this.#client)
    }
    // Before the batch, because its clock removes the processes that this one does not know yet.
    this.#members.hear(this.#applied.readings)
    const before = this.#applied.position.index
    const indexOf = (place: number): LogIndex => (before + place + 1) as LogIndex
    const batch = commands.map((command, place) => ({ index: indexOf(place), command }))
    const positionAt = (index: LogIndex): Position => ({ index, context: undefined })
    const upTo = positionAt(indexOf(batch.length - 1))
    return { session, applied: this.#applied, batch, upTo, positionAt }
  }
}
