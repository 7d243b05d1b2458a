/**
 * Keeps the progress of the pass in the replica's own database, outside the replicated rows, so that
 * a restart of the whole group neither begins a pass nor loses one.
 */
import type { Pool } from 'pg'
import type { Logger } from '../../platform/observability/log.ts'
import { Passes, type Progress } from './passes.ts'

/**
 * A save that fails or is cut off only makes the group repeat a step. Without `isInSteps`, nobody
 * would go on with a pass that was begun under other settings, so it is dropped.
 */
export async function openPasses(
  pool: Pick<Pool, 'query'>,
  { isInSteps, logger }: { readonly isInSteps: boolean; readonly logger: Logger },
): Promise<Passes> {
  await pool.query(`
    CREATE TABLE IF NOT EXISTS replica.check_progress (
      one      boolean PRIMARY KEY CHECK (one),
      progress jsonb NOT NULL
    ) WITH (fillfactor = 10)`)
  const { rows } = await pool.query('SELECT progress FROM replica.check_progress')
  let unsaved: Progress | undefined
  let saving = Promise.resolve()
  const saveLatest = async (): Promise<void> => {
    const progress = unsaved
    unsaved = undefined
    if (progress === undefined) return
    await pool.query(
      `INSERT INTO replica.check_progress VALUES (true, $1)
       ON CONFLICT (one) DO UPDATE SET progress = excluded.progress`,
      [JSON.stringify(progress)],
    )
  }
  const stored: Progress = rows[0]?.progress ?? {}
  return new Passes(isInSteps ? stored : { ...stored, current: undefined }, (progress) => {
    unsaved = progress
    saving = saving.then(saveLatest).catch((error) => {
      logger.debug({ err: error }, 'could not save the progress of the consistency check')
    })
  })
}
