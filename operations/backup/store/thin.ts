/**
 * Chooses the backups to delete. It counts backups and the days that have one, not their age, so a
 * marketplace that was off for months, or whose clock jumps ahead, loses none by that.
 */
import { groupBy } from '../../../common/group-by.ts'
import { backupsAmong, type StoredBackup } from './names.ts'

const KEEP_NEWEST = 24
const DAY_MS = 86_400_000
const ABANDONED_AFTER_MS = 3_600_000

type Latest = Pick<StoredBackup, 'marketplace' | 'takenAtMs'>

/**
 * `all` is newest first. `latest` has just been stored and verified. Backups of other marketplaces,
 * and those with a later time, are neither counted nor chosen.
 */
export function surplusBackups(
  all: readonly StoredBackup[],
  latest: Latest,
  keepDays: number,
): StoredBackup[] {
  const own = all.filter(
    (one) => one.marketplace === latest.marketplace && one.takenAtMs <= latest.takenAtMs,
  )
  const days = [...groupBy(own, ({ takenAtMs }) => Math.floor(takenAtMs / DAY_MS)).values()]
  const firstOfDays = new Set(days.slice(0, keepDays).map((ofDay) => ofDay.at(-1)))
  return own.slice(KEEP_NEWEST).filter((one) => !firstOfDays.has(one))
}

/**
 * Whether an unfinished upload under this name may be ended. Another machine may still be at it, but
 * `latest` is newer than what it would store.
 */
export function isAbandoned(name: string, latest: Latest): boolean {
  const [backup] = backupsAmong([{ name, sizeBytes: 0 }])
  const isOwn = backup?.marketplace === latest.marketplace
  return isOwn && backup.takenAtMs < latest.takenAtMs - ABANDONED_AFTER_MS
}
