/**
 * Chooses the backups to delete. It counts backups and the days that have one, not their age, so a
 * marketplace that was off for months, or whose clock jumps ahead, loses none by that.
 */
import { groupBy } from '../../../common/group-by.ts'
import type { StoredBackup } from './names.ts'

const KEEP_NEWEST = 24
const DAY_MS = 86_400_000

/**
 * `all` is newest first. `latest` has just been stored and verified. Backups of other marketplaces,
 * and those with a later time, are neither counted nor chosen.
 */
export function surplusBackups(
  all: readonly StoredBackup[],
  latest: Pick<StoredBackup, 'marketplace' | 'takenAtMs'>,
  keepDays: number,
): StoredBackup[] {
  const own = all.filter(
    (one) => one.marketplace === latest.marketplace && one.takenAtMs <= latest.takenAtMs,
  )
  const days = [...groupBy(own, ({ takenAtMs }) => Math.floor(takenAtMs / DAY_MS)).values()]
  const firstOfDays = new Set(days.slice(0, keepDays).map((ofDay) => ofDay.at(-1)))
  return own.slice(KEEP_NEWEST).filter((one) => !firstOfDays.has(one))
}
