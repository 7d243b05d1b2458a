/**
 * Applies the commands of any Application to PostgreSQL. The effects of a batch, its stored
 * results and the position are one transaction.
 *
 * Commits are asynchronous. After a crash the database may be at an earlier position, but never
 * between two, and the log is replayed from there.
 */
import type { Client } from 'pg'
import { assert } from '../../common/assert.ts'
import { memberId } from '../../common/member.ts'
import { type CommittedRows, RowCache } from '../../platform/postgres/tables/committed-rows.ts'
import { SelectedRows } from '../../platform/postgres/tables/selected-rows.ts'
import { SqlTableSession } from '../../platform/postgres/tables/table-session.ts'
import {
  ApplyFailure,
  type LogIndex,
  type Ordered,
  type Position,
  type StateMachine,
} from '../replicated-log.ts'
import type { AppliedResult, Application, Command } from './application.ts'
import type { Applied } from './batch-applier.ts'
import { commitBatch } from './commit-batch.ts'
import { type CheckObserver, endsBatch, type GroupBody, isCheckCommand } from './group-commands.ts'
import { type GroupTime, noGroupTime, type Readings } from './group-time.ts'
import { updateTables } from './migrations.ts'
import { type ClockRow, positionFrom, readPositionSql } from './state-tables.ts'
import type { GroupVersions } from './versions.ts'

/** Plans always use the index, even if they were made when the table was small. */
export const planningSql = `
  SET plan_cache_mode = force_generic_plan;
  SET enable_seqscan = off;
  SET enable_hashjoin = off;
  SET enable_mergejoin = off;`

export class SqlStateMachine<Body extends { readonly type: string }>
  implements StateMachine<Command<Body | GroupBody>, AppliedResult>
{
  /** For queries. */
  readonly selectedRows = new SelectedRows()
  readonly #client: Client
  readonly #application: Application<Body>
  readonly #observer: CheckObserver | undefined
  readonly #committed = new RowCache()
  #applied: Applied
  #applying = false
  #failure: unknown

  private constructor(
    client: Client,
    application: Application<Body>,
    observer: CheckObserver | undefined,
    applied: Applied,
  ) {
    this.#client = client
    this.#application = application
    this.#observer = observer
    this.#applied = applied
  }

  /**
   * Migrates old tables, creates missing ones, and reads the position. `client` must be pipelined,
   * and nothing else may use it. The caller ends it. `observer` is told of the consistency checks.
   */
  static async open<Body extends { readonly type: string }>(
    client: Client,
    application: Application<Body>,
    observer?: CheckObserver,
  ): Promise<SqlStateMachine<Body>> {
    assert(client.pipeline, 'the client is pipelined: the statements of a batch are sent together')
    await client.query(`SET synchronous_commit = off; ${planningSql}`)
    await updateTables(client, application)
    return new SqlStateMachine(client, application, observer, await readApplied(client))
  }

  async position(): Promise<Position> {
    return this.#applied.position
  }

  async reload(): Promise<Position> {
    assert(!this.#applying, 'nothing is applied while the state is replaced')
    // Only a restart can find out whether the failed batch is in the database.
    if (this.#failure !== undefined) throw this.#failure
    this.#applying = true
    this.#committed.clear()
    this.selectedRows.willChangeAll()
    try {
      this.#applied = await readApplied(this.#client)
      return this.#applied.position
    } catch (error) {
      this.#failure = error
      throw error
    } finally {
      this.#applying = false
    }
  }

  /** As of the last applied batch. */
  groupTime(): GroupTime {
    return this.#applied.time
  }

  readings(): Readings {
    return this.#applied.readings
  }

  versions(): GroupVersions {
    return this.#applied.versions
  }

  /** The part of the applied state that is in memory, as of the last applied batch. */
  get committedRows(): CommittedRows {
    return this.#committed
  }

  async apply(
    batch: readonly Ordered<Command<Body | GroupBody>>[],
    upTo: Position,
    positionAt?: (index: LogIndex) => Position,
  ): Promise<AppliedResult[]> {
    assert(!this.#applying, 'one batch at a time')
    // Only a restart can find out whether the failed batch is in the database.
    if (this.#failure !== undefined) throw this.#failure
    assert(upTo.index >= this.#applied.position.index, 'the position never moves backwards')
    assert(
      batch.every(({ index }) => index <= upTo.index),
      'upTo covers the batch',
    )
    this.#applying = true
    try {
      const { results, applied } = await commitBatch(this.#application, async () => ({
        session: new SqlTableSession(this.#client, this.#committed, this.selectedRows),
        applied: this.#applied,
        batch,
        upTo,
        positionAt,
      }))
      const before = this.#applied.position.index
      this.#applied = applied
      await this.#tellObserver(batch.slice(0, results.length), before)
      return results
    } catch (error) {
      if (!(error instanceof ApplyFailure)) this.#failure = error
      throw error
    } finally {
      this.#applying = false
    }
  }

  /** Skips commands that were applied before. */
  async #tellObserver(
    batch: readonly Ordered<Command<Body | GroupBody>>[],
    before: LogIndex,
  ): Promise<void> {
    const { position, time, readings } = this.#applied
    for (const { index, command } of batch) {
      if (!isCheckCommand(command) || index <= before) continue
      assert(!endsBatch(command) || index === position.index, 'nothing is applied after a hash')
      const at = { position: index, groupTimeMs: time.unixMs }
      if (command.body.type === 'hashed') this.#observer?.hashesReported(command.body, at)
      else await this.#observer?.hashOrdered(command.body, { ...at, readings })
    }
  }
}

export async function readApplied(client: Client): Promise<Applied> {
  const [position, clock, time, date, version] = await Promise.all([
    client.query(readPositionSql),
    client.query<ClockRow>('SELECT * FROM state.clock'),
    client.query('SELECT * FROM state.group_time'),
    client.query('SELECT * FROM state.group_date'),
    client.query('SELECT version FROM state.group_version'),
  ])
  const [now, dated] = [time.rows[0], date.rows[0]]
  return {
    position: positionFrom(position.rows[0]),
    time: now
      ? {
          unixMs: now.unix_ms,
          gapFromMs: now.gap_from_ms,
          gapToMs: now.gap_to_ms,
          correctedMs: now.corrected_ms,
          dateBehindMs: dated?.behind_ms ?? 0,
          ...(dated?.gap_ms > 0 && { earlierGap: { ms: dated.gap_ms, toMs: dated.gap_to_ms } }),
        }
      : noGroupTime,
    readings: new Map(
      clock.rows.map((row) => [
        memberId(row.member),
        { unixMs: row.stamp_ms, aheadMs: row.ahead_ms },
      ]),
    ),
    forgottenMs: now?.forgotten_ms ?? 0,
    versions: { group: version.rows[0]?.version ?? 1, programs: new Map() },
  }
}
