/**
 * A replica whose rows differ from the majority's marks its own database before it stops. So it
 * refuses to start again until that data is deleted, which deletes the mark, too.
 */
import type { ClientBase } from 'pg'
import type { Logger } from '../../platform/observability/log.ts'
import type { Postgres } from '../../platform/postgres/postgres.ts'

/** The message is for the operator and says what to do. */
export class DivergedReplica extends Error {
  override readonly name = 'DivergedReplica'
}

/** Resolves with the error that must end the replica. Never rejects. */
export async function markDiverged(
  postgres: Pick<Postgres, 'connect'>,
  message: string,
  logger: Logger,
): Promise<DivergedReplica> {
  try {
    await storeMark(await postgres.connect('mark'), message)
  } catch (error) {
    logger.error({ err: error }, 'could not mark the data of this replica as wrong')
  }
  return new DivergedReplica(message)
}

async function storeMark(connection: ClientBase, message: string): Promise<void> {
  await connection.query(`
    CREATE TABLE IF NOT EXISTS replica.suspect (
      one boolean PRIMARY KEY CHECK (one),
      message text NOT NULL
    )`)
  await connection.query(
    'INSERT INTO replica.suspect (one, message) VALUES (true, $1) ON CONFLICT DO NOTHING',
    [message],
  )
}

/** Throws DivergedReplica if this database is marked. */
export async function refuseDiverged(connection: ClientBase): Promise<void> {
  const { rows: found } = await connection.query(
    `SELECT to_regclass('replica.suspect') IS NOT NULL AS marked`,
  )
  if (found[0]?.marked !== true) return
  const { rows } = await connection.query('SELECT message FROM replica.suspect')
  if (rows[0] !== undefined) throw new DivergedReplica(rows[0].message)
}
