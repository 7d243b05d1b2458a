/** One step of deleting the objects that have long been unused. generations.ts says why it is safe. */
import { findRows, type ReadSource } from '../../platform/postgres/tables/committed-rows.ts'
import type { Context } from '../declare.ts'
import { opened, standingOf, theOne } from './generations.ts'
import type { PictureStorage, WithPictures } from './storage.ts'
import { pictureGeneration, pictureObjects, releasedObjects } from './tables.ts'

type Pruning = {
  /** The last key of the previous step. */
  readonly cursor: string
  /** How many to delete at most. */
  readonly limit: number
  readonly unusedDays: number
  readonly isDryRun: boolean
  readonly takesOver: boolean
}

const LISTED_AT_ONCE = 200
const DAY_MS = 86_400_000

export async function pruneSome(
  { cursor, limit, unusedDays, isDryRun, takesOver }: Pruning,
  source: ReadSource,
  { pictures, groupTimeMs }: Context & WithPictures,
) {
  const unusedSinceMs = Math.max(0, groupTimeMs() - unusedDays * DAY_MS)
  // The order of these reads matters: once its generation has ended, an object only goes from the
  // first table to the second.
  const [stored] = await findRows(source, pictureGeneration, [theOne])
  const row = isDryRun ? opened(stored, { owner: '', raises: true, takesOver }) : stored
  const [listed, isShared] = await Promise.all([
    pictures.bucket.list(pictures.prefix, cursor, LISTED_AT_ONCE),
    isSharedWithRestored(pictures, stored?.owner, { isDryRun, takesOver }),
  ])
  const names = listed.flatMap(({ key }) => pictures.nameIn(key) ?? [])
  const used = await findRows(source, pictureObjects, names)
  const released = await findRows(source, releasedObjects, names)
  const recent = released.filter((one) => one && one.released_at_ms > unusedSinceMs)
  const needed = new Set([...used, ...recent].map((one) => one && pictures.keyOf(one)))

  const counts = { deletedBytes: 0, inherited: 0, foreign: 0 }
  const doomed: string[] = []
  let nextCursor = listed[LISTED_AT_ONCE - 1]?.key ?? ''
  for (const { key, sizeBytes, writtenAtMs } of listed) {
    if (key.startsWith(noticeKey(pictures, ''))) continue
    const name = pictures.nameIn(key)
    const found = name ? standingOf(name.generation, row) : 'foreign'
    const standing = found === 'ended' && isShared ? 'inherited' : found
    const isLongUnused = !needed.has(key) && writtenAtMs <= unusedSinceMs
    if (standing === 'foreign') counts.foreign += 1
    if (standing === 'inherited' && isLongUnused) counts.inherited += 1
    if (standing !== 'ended' || !isLongUnused) continue
    counts.deletedBytes += sizeBytes
    if (doomed.push(key) < limit) continue
    nextCursor = key
    break
  }
  if (!isDryRun) await Promise.all(doomed.map((key) => pictures.bucket.remove(key)))
  return { ...counts, deleted: doomed.length, unusedSinceMs, nextCursor }
}

/** This object says that a restored marketplace may use the objects of that owner. */
const noticeKey = ({ prefix }: PictureStorage, owner: string): string => `${prefix}shared-${owner}`

const noticeText = Buffer.from('A marketplace that was restored uses the pictures of this owner.\n')

/** After a restore: keeps the original, should it run again, from pruning what it no longer uses. */
export async function announceRestore(pictures: PictureStorage, source: ReadSource): Promise<void> {
  const [row] = await findRows(source, pictureGeneration, [theOne])
  const put = (owner: string) => pictures.bucket.put(noticeKey(pictures, owner), noticeText)
  await Promise.all(row?.inherited.map(put) ?? [])
}

async function isSharedWithRestored(
  pictures: PictureStorage,
  owner: string | null | undefined,
  { isDryRun, takesOver }: Pick<Pruning, 'isDryRun' | 'takesOver'>,
): Promise<boolean> {
  if (!owner) return false
  const key = noticeKey(pictures, owner)
  if ((await pictures.bucket.read(key, 1)) === undefined) return false
  if (takesOver && !isDryRun) await pictures.bucket.remove(key)
  return !takesOver
}
