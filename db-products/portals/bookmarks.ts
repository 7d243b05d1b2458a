/**
 * Bookmarks: how far the feed has been passed on to somebody who keeps no cursor, such as a
 * webhook. They are in the group, so that any portal can go on where another one has died.
 */
import { z } from 'zod'
import { refuse, succeed } from '../../common/errors.ts'
import { findRows } from '../../platform/postgres/tables/committed-rows.ts'
import { integer } from '../../replication/replica/requests.ts'
import { changeSome } from '../../replication/state-machine/steps.ts'
import { command, query } from '../declare.ts'
import { label } from './fields.ts'
import { bookmarks } from './tables.ts'

const unusedKeptMs = 30 * 24 * 3_600_000
const unused = { table: bookmarks, where: 'claimed_until_ms < $1' }

/** PostgreSQL cannot index a longer key, and every replica would stop. */
const NAME_MAX_BYTES = 2_692
const bookmarkName = label.refine((name) => Buffer.byteLength(name) <= NAME_MAX_BYTES, {
  error: `must be at most ${NAME_MAX_BYTES} bytes`,
})

export const bookmarkCalls = {
  /** Stores the cursor, and takes or renews the claim. STALE_CLAIM while another holder has one. */
  putBookmark: command('putBookmark', {
    callers: ['partners'],
    refusals: ['STALE_CLAIM'],
    shape: z.object({
      name: bookmarkName,
      cursor: label.optional(),
      holder: label,
      claimMs: integer(0, 2 ** 32),
      takesOver: z.boolean(),
    }),
    async apply({ name, holder, claimMs, takesOver, ...given }, tables, groupTimeMs) {
      const before = await tables.get(bookmarks, { name })
      if (
        !takesOver &&
        before &&
        before.holder !== holder &&
        before.claimed_until_ms > groupTimeMs
      ) {
        return refuse('STALE_CLAIM', { message: `${before.holder} holds the claim` })
      }
      if (!before) await changeSome(unused, [groupTimeMs - unusedKeptMs], tables)
      const cursor = given.cursor ?? before?.cursor ?? ''
      tables.put(bookmarks, { name, cursor, holder, claimed_until_ms: groupTimeMs + claimMs })
      return succeed({ cursor })
    },
    reply: ({ cursor }) => ({ cursor }),
  }),

  getBookmarks: query({
    callers: ['partners'],
    shape: z.object({ names: z.array(label).max(100) }),
    async answer({ names }, source) {
      const keys = names.map((name) => ({ name }))
      const found = await findRows(source, bookmarks, keys)
      return { cursors: found.map((row) => row?.cursor ?? '') }
    },
  }),
}
