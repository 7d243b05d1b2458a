/** Deletes what the store no longer needs, after a backup. store/thin.ts chooses it. */
import { assert } from '../../../common/assert.ts'
import { AppError } from '../../../common/errors.ts'
import { backupsAmong } from '../store/names.ts'
import { isAbandoned, surplusBackups } from '../store/thin.ts'
import type { Job } from './take.ts'

/** `name` is of the backup that has just been stored. Resolves with a sentence if the store refuses. */
export async function thinOut(
  { store, config }: Job,
  { name }: { readonly name: string; readonly isAutomatic: boolean },
): Promise<string[]> {
  const [latest] = backupsAmong([{ name, sizeBytes: 0 }])
  assert(latest !== undefined, 'a backup has the name of one')
  try {
    const stored = backupsAmong(await store.list())
    for (const { name } of surplusBackups(stored, latest, config.keepDays)) {
      await store.remove(name)
    }
  } catch (error) {
    if (!(error instanceof AppError)) throw error
    return [`The backup is stored, but old ones were not deleted. ${error.message}`]
  }
  // This takes a permission that many keys lack, and most buckets clear such parts by themselves.
  await store.removeUnfinished((name) => isAbandoned(name, latest)).catch(() => undefined)
  return []
}
