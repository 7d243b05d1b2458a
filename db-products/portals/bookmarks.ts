/**
 * Bookmarks: how far the feed has been passed on to somebody who keeps no cursor, such as a
 * webhook. They are in the group, so that any portal can go on where another one has died.
 */
import { type Outcome, refuse, succeed } from '../../common/errors.ts'
import type { TableSession } from '../../platform/postgres/tables/tables.ts'
import type { PutBookmark } from './commands.ts'
import { bookmarks } from './tables.ts'

const unusedKeptMs = 30 * 24 * 3_600_000
const deleteUnusedSql = 'DELETE FROM state.bookmarks WHERE claimed_until_ms < $1'

/** Stores the cursor, and takes or renews the claim. STALE_CLAIM while another holder has one. */
export async function putBookmark(
  { name, holder, claimMs, takesOver, ...given }: PutBookmark,
  tables: TableSession,
  groupTimeMs: number,
): Promise<Outcome<{ readonly cursor: string }>> {
  const before = await tables.get(bookmarks, { name })
  if (!takesOver && before && before.holder !== holder && before.claimed_until_ms > groupTimeMs) {
    return refuse('STALE_CLAIM', { message: `${before.holder} holds the claim` })
  }
  if (!before) await tables.execute(deleteUnusedSql, [groupTimeMs - unusedKeptMs], [bookmarks])
  const cursor = given.cursor ?? before?.cursor ?? ''
  tables.put(bookmarks, { name, cursor, holder, claimed_until_ms: groupTimeMs + claimMs })
  return succeed({ cursor })
}
