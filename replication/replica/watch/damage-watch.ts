/**
 * Remembers that a read, an export or a comparison of rows has met a damaged table or index, so that
 * `./agora status` can name this replica. It goes on meanwhile: PostgreSQL returns nothing from a
 * damaged page, callers ask another replica, and the group may need this one's vote.
 */
import type { Pool } from 'pg'
import type { Logger } from '../../../platform/observability/log.ts'
import type { Postgres } from '../../../platform/postgres/postgres.ts'

/** The note is in the replica's own database, so it lasts until that data is replaced. */
const noteSql = `
  CREATE TABLE IF NOT EXISTS replica.damage (
    one     boolean PRIMARY KEY CHECK (one),
    message text NOT NULL
  )`

export type DamageWatch = { status(): { readonly damage?: string } }

export async function watchForDamage(
  { damaged }: Pick<Postgres, 'damaged'>,
  pool: Pick<Pool, 'query'>,
  logger: Logger,
): Promise<DamageWatch> {
  await pool.query(noteSql)
  const { rows } = await pool.query<{ message: string }>('SELECT message FROM replica.damage')
  let damage = rows[0]?.message
  damaged
    .then(async (error) => {
      logger.error({ err: error }, 'the database of this replica is damaged: see ./agora status')
      damage ??= error.message
      const sql = 'INSERT INTO replica.damage VALUES (true, $1) ON CONFLICT DO NOTHING'
      await pool.query(sql, [damage])
    })
    .catch((error) => logger.warn({ err: error }, 'could not store that the database is damaged'))
  return { status: () => (damage === undefined ? {} : { damage }) }
}
