/** The office's queries for items. Each page is a range of one index, whatever the group has. */
import { z } from 'zod'
import type { Deadline } from '../../common/deadline.ts'
import { AppError } from '../../common/errors.ts'
import { itemId, parseItemId } from '../../common/ids.ts'
import { cutPage, findRows, selectRows } from '../../platform/postgres/tables/committed-rows.ts'
import { pageLimit } from '../../replication/replica/requests.ts'
import { decodeCursors, encodeCursor, encodeCursors, serialBefore } from '../cursor.ts'
import { query } from '../declare.ts'
import * as field from '../fields.ts'
import type { Item__Output, ItemList__Output, ListManagedItemsRequest } from '../gen/index.ts'
import type { ProductGroup } from '../route.ts'
import { briefColumns } from '../items/brief.ts'
import { itemMessage, variantMessage } from '../items/messages.ts'
import { findVariants } from '../browsing/queries.ts'
import { type ItemRow, items } from '../items/tables.ts'
import { asMarked, readMarkings } from '../items/hidden.ts'

type Filters = {
  readonly onlyHidden?: boolean | undefined
  readonly sellerId?: ListManagedItemsRequest['sellerId'] | undefined
}

const filtersOf = ({ onlyHidden = false, sellerId }: Filters) => ({
  list: 'managed items',
  onlyHidden,
  sellerId: sellerId?.toString(),
})

const pageOfItems = z
  .object({
    onlyHidden: z.boolean(),
    sellerId: field.sellerId.optional(),
    cursor: z.string(),
    limit: pageLimit,
  })
  .transform((request) => ({
    ...request,
    before: serialBefore(request.cursor, filtersOf(request)),
  }))

export const managedItemQueries = {
  /** With its long details, and all variants of its listing. */
  getManagedItem: query({
    // Only the operator.
    callers: [],
    route: 'item',
    refusals: ['ITEM_NOT_FOUND'],
    shape: z.object({ itemId: field.itemReference }),
    async answer({ itemId: { category, serial } }, source, { currency }) {
      const due = await readMarkings(source)
      const [row] = await findRows(source, items, [{ serial }])
      if (row?.category !== category) {
        const message = `There is no item ${itemId(category, serial)}`
        throw new AppError('ITEM_NOT_FOUND', { message })
      }
      const listed = await findVariants(source, row)
      const variants = listed.map((one) => variantMessage(asMarked(one, due), currency))
      const item = itemMessage(asMarked(row, due), currency, { isWhole: true })
      return { item: { ...item, variants }, replayed: false }
    },
  }),

  listManagedItems: query({
    // Only the operator.
    callers: [],
    route: listInAllGroups,
    shape: pageOfItems,
    async answer(request, source, { currency }) {
      const { onlyHidden, sellerId, before, limit } = request
      const due = await readMarkings(source)
      const conditions = [
        'serial < $1',
        // As in the partial indexes of schema.sql.
        ...(onlyHidden ? [`(hidden ->> 'by') = 'item' AND NOT is_removed`] : []),
        // With `=`, the planner could walk the primary key, and skip the items of all others.
        ...(sellerId === undefined ? [] : ['seller_id BETWEEN $3 AND $3']),
      ].join(' AND ')
      const order = sellerId === undefined ? 'serial DESC' : 'seller_id DESC, serial DESC'
      const text = `
        SELECT ${briefColumns} FROM state.items WHERE ${conditions} ORDER BY ${order} LIMIT $2`
      const name = `managed items ${onlyHidden} ${sellerId !== undefined}`
      const values = [before, limit + 1, ...(sellerId === undefined ? [] : [sellerId])]
      const found = await selectRows<ItemRow>(source.pool, name, text, values)
      const { page, last } = cutPage(found, limit)
      return {
        items: page.map((row) => itemMessage(asMarked(row, due), currency)),
        nextCursor: last ? encodeCursor(filtersOf(request), [last.serial]) : '',
        counts: [],
      }
    },
  }),
}

/**
 * Serials of different groups cannot be compared, so it merges by the time of creation, and the
 * cursor has a part for each group. It needs all groups: a list that lacks some would look complete.
 */
async function listInAllGroups(
  groups: readonly ProductGroup[],
  request: ListManagedItemsRequest,
  deadline: Deadline,
): Promise<ItemList__Output> {
  const cursors = decodeCursors(request.cursor ?? '', groups.length)
  const pages = await Promise.all(
    groups.map((group, place) => {
      const cursor = cursors[place] ?? null
      return cursor === null
        ? undefined
        : group.listManagedItems({ ...request, cursor }, { deadline })
    }),
  )
  // The sort is stable, so the items of a group keep their order.
  const newest = pages
    .flatMap((page) => page?.items ?? [])
    .sort((a, b) => b.createdAtMs - a.createdAtMs)
    .slice(0, pageLimit.parse(request.limit ?? 0))
  const after = ({ id }: Item__Output): string =>
    encodeCursor(filtersOf(request), [parseItemId(id)?.serial ?? 0])
  const next = pages.map((page, place) => {
    const last = page?.items.findLast((item) => newest.includes(item))
    if (last === page?.items.at(-1)) return page?.nextCursor || null
    return last ? after(last) : (cursors[place] ?? null)
  })
  const hasMore = next.some((cursor) => cursor !== null)
  return { items: newest, nextCursor: hasMore ? encodeCursors(next) : '', counts: [] }
}
