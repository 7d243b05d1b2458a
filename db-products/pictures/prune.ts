/** One step of deleting the objects that have long been unused. generations.ts says why it is safe. */
import { findRows, type ReadSource } from '../../platform/postgres/tables/committed-rows.ts'
import type { Context } from '../declare.ts'
import { opened, standingOf, theOne } from './generations.ts'
import type { PictureStore, WithPictures } from './store.ts'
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
  { pictures: store, groupTimeMs }: Context & WithPictures,
) {
  const unusedSinceMs = Math.max(0, groupTimeMs() - unusedDays * DAY_MS)
  // The order of these reads matters: once its generation has ended, an object only goes from the
  // first table to the second.
  const [stored] = await findRows(source, pictureGeneration, [theOne])
  const row = isDryRun ? opened(stored, { owner: '', raises: true, takesOver }) : stored
  const [listed, isShared] = await Promise.all([
    store.bucket.list(store.prefix, cursor, LISTED_AT_ONCE),
    isSharedWithRestored(store, stored?.owner, { isDryRun, takesOver }),
  ])
  const names = listed.flatMap(({ key }) => store.nameIn(key) ?? [])
  const used = await findRows(source, pictureObjects, names)
  const released = await findRows(source, releasedObjects, names)
  const recent = released.filter((one) => one && one.released_at_ms > unusedSinceMs)
  const needed = new Set([...used, ...recent].map((one) => one && store.keyOf(one)))

  const counts = { deletedBytes: 0, inherited: 0, foreign: 0 }
  const doomed: string[] = []
  let nextCursor = listed[LISTED_AT_ONCE - 1]?.key ?? ''
  for (const { key, sizeBytes, writtenAtMs } of listed) {
    if (key.startsWith(noticeKey(store, ''))) continue
    const name = store.nameIn(key)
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
  if (!isDryRun) await Promise.all(doomed.map((key) => store.bucket.remove(key)))
  return { ...counts, deleted: doomed.length, unusedSinceMs, nextCursor }
}

/** This object says that a restored marketplace may use the objects of that owner. */
const noticeKey = ({ prefix }: PictureStore, owner: string): string => `${prefix}shared-${owner}`

const noticeText = Buffer.from('A marketplace that was restored uses the pictures of this owner.\n')

/** After a restore: keeps the original, should it run again, from pruning what it no longer uses. */
export async function announceRestore(store: PictureStore, source: ReadSource): Promise<void> {
  const [row] = await findRows(source, pictureGeneration, [theOne])
  const put = (owner: string) => store.bucket.put(noticeKey(store, owner), noticeText)
  await Promise.all(row?.inherited.map(put) ?? [])
}

async function isSharedWithRestored(
  store: PictureStore,
  owner: string | null | undefined,
  { isDryRun, takesOver }: Pick<Pruning, 'isDryRun' | 'takesOver'>,
): Promise<boolean> {
  if (!owner) return false
  const key = noticeKey(store, owner)
  if ((await store.bucket.read(key, 1)) === undefined) return false
  if (takesOver && !isDryRun) await store.bucket.remove(key)
  return !takesOver
}
