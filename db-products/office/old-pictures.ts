/** Cleans the items' pictures that earlier releases have stored (replication/pictures/check.ts). */
import { itemId } from '../../common/ids.ts'
import { type ReadSource, selectRows } from '../../platform/postgres/tables/committed-rows.ts'
import {
  checkPage,
  cleaned,
  endPicturePage,
  noteCleaned,
  PAGE_PICTURES_MAX,
  type Page,
  pageRequest,
  type Use,
  uncleanPicture,
} from '../../replication/pictures/check.ts'
import { declarersWith } from '../declare.ts'
import * as field from '../fields.ts'
import type { ItemRow } from '../items/tables.ts'
import { seriesCounter } from '../ledger/restored.ts'
import { replacePicture } from '../pictures/calls.ts'
import type { WithPictures } from '../pictures/storage.ts'

const { command, query } = declarersWith<WithPictures>()

const ITEMS_AT_ONCE = 200

/** The pictures of a partner's items are the partner's. */
const itemsAfterSql = `
  SELECT serial, category, seller_id, listing ->> 'handle' AS handle,
    CASE WHEN origin IS NULL THEN pictures ELSE '[]' END AS pictures
  FROM state.items WHERE serial > $1 ORDER BY serial LIMIT ${ITEMS_AT_ONCE}`

type Row = Pick<ItemRow, 'serial' | 'category' | 'seller_id' | 'pictures'> & {
  readonly handle: string | null
}

async function pageAfter(serial: number, { pool }: ReadSource): Promise<Page> {
  const rows = await selectRows<Row>(pool, 'pictures of items', itemsAfterSql, [serial])
  const uses: Use[] = []
  const listings = new Set<string>()
  let next = serial
  for (const row of rows) {
    const owner = itemId(row.category, row.serial)
    // The items of a listing have the same pictures, and one command replaces them in all.
    const listing = row.handle ? `${row.seller_id} ${row.handle}` : owner
    if (!listings.has(listing)) {
      const isFull = uses.length > 0 && uses.length + row.pictures.length > PAGE_PICTURES_MAX
      if (isFull) return { uses, next }
      listings.add(listing)
      uses.push(...row.pictures.map((hash) => ({ owner, hash })))
    }
    next = row.serial
  }
  return { uses, next: rows.length < ITEMS_AT_ONCE ? 0 : next }
}

export const oldPictureCalls = {
  /** Also of hidden items, which may be shown again. */
  checkPicturePage: query({
    callers: ['buyers'],
    route: 'chosen',
    shape: pageRequest,
    answer: (request, source, { pictures, groupTimeMs }) =>
      checkPage(request, source, {
        restoreCounter: seriesCounter,
        nowMs: groupTimeMs(),
        pageAfter: (serial) => pageAfter(serial, source),
        read: (hash) => pictures.find(hash, { address: '', accountId: 0 }, source),
      }),
  }),

  cleanPicture: command('cleanPicture', {
    callers: ['buyers'],
    route: 'chosen',
    shape: uncleanPicture
      .extend({ owner: field.itemReference })
      .transform(({ owner, ...stored }) => ({ item: owner, ...cleaned(stored) })),
    submitWith: (submission, { pictures }) => pictures.upload(submission),
    async apply(replacement, tables) {
      const outcome = await replacePicture(replacement, tables)
      if (outcome.ok && outcome.value.isReplaced) noteCleaned(tables)
      return outcome
    },
    reply: (replaced) => replaced,
  }),

  endPicturePage: command('endPicturePage', { ...endPicturePage, route: 'chosen' }),
}
