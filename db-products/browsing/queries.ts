/** The queries for items: by their ids, and those of a seller. */
import type { Pool } from 'pg'
import { z } from 'zod'
import type { Deadline } from '../../common/deadline.ts'
import { AppError } from '../../common/errors.ts'
import { parseItemId } from '../../common/ids.ts'
import {
  cutPage,
  findRows,
  type Form,
  isTimeout,
  type ReadSource,
  selectRows,
} from '../../platform/postgres/tables/committed-rows.ts'
import { findInMemory, selectAndKeep } from '../../platform/postgres/tables/selected-rows.ts'
import { readFeedFirst } from '../../replication/feed/read.ts'
import { integer, pageLimit } from '../../replication/replica/requests.ts'
import { orNothing, splitByGroup } from '../ask-groups.ts'
import { decodeCursor, encodeCursor, serialBefore, serialPosition } from '../cursor.ts'
import { query } from '../declare.ts'
import * as field from '../fields.ts'
import type { GetItemsRequest, ItemList__Output } from '../gen/index.ts'
import { briefColumns, findBriefItems, selectBriefItems } from '../items/brief.ts'
import { asBuyersSee, asMarked, hasPage, readMarkings } from '../items/hidden.ts'
import { catalogueList, itemList, type ItemPage, variantMessage } from '../items/messages.ts'
import { belongsTo } from '../items/rows.ts'
import { type ItemRow, items, listings } from '../items/tables.ts'
import type { ProductGroup } from '../route.ts'
import { findUnreachable } from '../trades/offers.ts'
import { basisOf } from './renewal.ts'

const IDS_MAX = 1000

/** Invalid ids are left out, as unknown ones are later. sellerId 0 means any seller. */
const byIds = z
  .object({
    ids: z.array(z.string()).max(IDS_MAX, { error: `must have at most ${IDS_MAX} entries` }),
    sellerId: integer(0, Number.MAX_SAFE_INTEGER),
    inFull: z.boolean().optional(),
    withBasis: z.boolean().optional(),
  })
  .refine(({ ids, inFull }) => !inFull || ids.length === 1, {
    path: ['inFull'],
    error: 'is for a single item',
  })
  .transform(({ ids, ...rest }) => ({
    items: ids.map(parseItemId).filter((id) => id !== undefined),
    ...rest,
  }))

const pageOfSeller = z
  .object({
    sellerId: field.accountId,
    availability: z.enum(['ALL', 'ON_SALE', 'SOLD_OUT'], {
      error: 'must be ALL, ON_SALE or SOLD_OUT',
    }),
    cursor: z.string(),
    limit: pageLimit,
  })
  .transform(({ cursor, limit, ...filters }) => {
    return { filters, before: serialBefore(cursor, filters), limit }
  })

const pageOfCatalogue = z
  .object({ sellerId: field.accountId, cursor: z.string() })
  .transform(({ sellerId, cursor }) => {
    const filters = { catalogueOf: sellerId }
    const [after = 0] = decodeCursor(cursor, filters, serialPosition) ?? []
    return { filters, after }
  })

export const itemQueries = {
  getItems: query({
    callers: ['sellers', 'buyers'],
    route: getFromEachGroup,
    shape: byIds,
    async answer(request, given, { currency, groupTimeMs }) {
      const first = request.withBasis ? await readFeedFirst(given) : undefined
      const source = first?.source ?? given
      const due = await readMarkings(source)
      const isForSeller = request.sellerId !== 0
      const marked = (rows: readonly ItemRow[]): ItemRow[] => rows.map((row) => asMarked(row, due))
      const isShown = (row: ItemRow): boolean => !request.inFull || hasPage(row)
      const seen = (rows: readonly ItemRow[]): ItemRow[] =>
        isForSeller ? marked(rows) : marked(rows).filter(isShown).map(asBuyersSee)
      const found = seen(await findItems(source, request))
      const unreachable = await findUnreachable(source, found, groupTimeMs())
      const shown = { isWhole: request.inFull, unreachable }
      const list = itemList({ items: found, nextCursor: '' }, currency, shown)
      if (!request.inFull || found[0] === undefined) return list
      const listed = seen(await findVariants(source, found[0]))
      const variants = listed.map((row) => variantMessage(row, currency))
      const basis = basisOf(found[0], listed, { feed: first?.feed, due })
      const whole = list.items.map((item) => ({ ...item, variants }))
      return { ...list, items: whole, ...(basis && { basis }) }
    },
  }),

  listSellerItems: query({
    callers: ['sellers', 'buyers'],
    route: 'seller',
    refusals: ['TOO_BROAD'],
    shape: pageOfSeller,
    // Those that are sold out may be few among many.
    isCostly: true,
    answer: async (request, source, { currency }) =>
      itemList(await markedPage(source, () => listSellerItems(source.pool, request)), currency),
  }),

  listCatalogue: query({
    callers: ['sellers', 'buyers'],
    route: 'seller',
    shape: pageOfCatalogue,
    isCostly: true,
    answer: async (request, source, context) =>
      catalogueList(await markedPage(source, () => listCatalogue(source.pool, request)), context),
  }),
}

async function markedPage(source: ReadSource, read: () => Promise<ItemPage>): Promise<ItemPage> {
  const due = await readMarkings(source)
  const page = await read()
  return { ...page, items: page.items.map((item) => asMarked(item, due)) }
}

/** With `mayLack`, the items of a group that is down are left out. */
async function getFromEachGroup(
  groups: readonly ProductGroup[],
  request: GetItemsRequest,
  deadline: Deadline,
): Promise<ItemList__Output> {
  const wanted = [...new Set(request.ids)]
  const lists = await Promise.all(
    splitByGroup(groups, wanted).map(({ group, ids }) => {
      const ask = (by: { readonly deadline: Deadline }) => group.getItems({ ...request, ids }, by)
      return request.mayLack ? orNothing(deadline, ask) : ask({ deadline })
    }),
  )
  const found = new Map(lists.flatMap((list) => list?.items ?? []).map((item) => [item.id, item]))
  // Only a single item has one.
  const basis = lists[0]?.basis
  const inOrder = wanted.flatMap((id) => found.get(id) ?? [])
  return { items: inOrder, nextCursor: '', counts: [], ...(basis && { basis }) }
}

/** In the order of the ids, each item once. Unknown ids and other sellers' items are left out. */
async function findItems(source: ReadSource, request: z.output<typeof byIds>): Promise<ItemRow[]> {
  const wanted = new Map(
    request.items.map(({ id, serial, category }) => [id, { serial, category }]),
  )
  if (wanted.size === 0) return []
  const serials = [...wanted.values()].map(({ serial }) => serial)
  const select = request.inFull ? selectItems : selectBriefItems
  const found =
    knownItems(source, serials, request.inFull ? 'whole' : 'brief') ??
    (await select(source, serials))
  const { sellerId } = request
  const own = found.filter((item) => sellerId === 0 || belongsTo(item, sellerId))
  const bySerial = new Map(own.map((item) => [item.serial, item]))
  return [...wanted.values()]
    .map(({ serial, category }) => ({ item: bySerial.get(serial), category }))
    .flatMap(({ item, category }) => (item?.category === category ? [item] : []))
}

/** Undefined unless all of them are known from memory. */
function knownItems(
  source: ReadSource,
  serials: readonly number[],
  form: Form,
): ItemRow[] | undefined {
  const found: ItemRow[] = []
  for (const serial of serials) {
    const known = findInMemory(source, items, { serial }, form)
    if (known === undefined) return undefined
    if (known.row !== undefined) found.push(known.row)
  }
  return found
}

function selectItems(source: ReadSource, serials: readonly number[]): Promise<ItemRow[]> {
  const text = 'SELECT * FROM state.items WHERE serial = ANY($1::bigint[])'
  return selectAndKeep(source, items, 'whole', () =>
    selectRows<ItemRow>(source.pool, 'items', text, [serials]),
  )
}

/** The items of its listing, with itself, perhaps without long details. None if it is no variant. */
export async function findVariants(source: ReadSource, item: ItemRow): Promise<ItemRow[]> {
  if (item.listing === null) return []
  const key = { seller_id: item.seller_id, handle: item.listing.handle }
  const [listing] = await findRows(source, listings, [key])
  const serials = listing?.serials ?? []
  if (serials.length < 2 && item.listing.options.length === 0) return []
  return (await findBriefItems(source, serials)).filter((variant) => variant !== undefined)
}

/** Newest first, sold out or not. */
async function listSellerItems(
  pool: Pool,
  { filters, before, limit }: z.output<typeof pageOfSeller>,
): Promise<ItemPage> {
  const available = {
    ALL: 'true',
    ON_SALE: `quantity > 0 AND hidden @> '{"isDraft": true}' IS NOT TRUE`,
    SOLD_OUT: 'quantity = 0',
  }[filters.availability]
  const text = `
    SELECT ${briefColumns} FROM state.items
    WHERE seller_id = $1 AND serial < $2 AND NOT is_removed AND ${available}
    ORDER BY serial DESC LIMIT $3`
  const values = [filters.sellerId, before, limit + 1]
  const found = await selectRows<ItemRow>(
    pool,
    `seller's items ${filters.availability}`,
    text,
    values,
  ).catch((error: unknown) => {
    throw filters.availability === 'ALL' ? error : tooBroadIfSlow(error)
  })
  const { page, last } = cutPage(found, limit)
  return { items: page, nextCursor: last ? encodeCursor(filters, [last.serial]) : '' }
}

const cataloguePageRows = 250
/** In UTF-16 units, which take up to three bytes each. A gRPC message has at most 4 MiB. */
const cataloguePageLengthMax = 1_000_000

/** Oldest first. A page with long texts has fewer items. */
async function listCatalogue(
  pool: Pool,
  { filters, after }: z.output<typeof pageOfCatalogue>,
): Promise<ItemPage> {
  const text = `
    SELECT * FROM state.items WHERE seller_id = $1 AND serial > $2 AND NOT is_removed
    ORDER BY serial LIMIT $3`
  const values = [filters.catalogueOf, after, cataloguePageRows + 1]
  const found = await selectRows<ItemRow>(pool, 'catalogue', text, values)
  let length = 0
  const fitting = found.filter((item) => {
    length += JSON.stringify(item).length
    return length <= cataloguePageLengthMax
  })
  const { page, last } = cutPage(found, Math.min(cataloguePageRows, fitting.length))
  return { items: page, nextCursor: last ? encodeCursor(filters, [last.serial]) : '' }
}

/**
 * A filter that skips many items would take as long at every replica, so no other one is asked. A
 * slow page without a filter usually means that this replica is busy.
 */
function tooBroadIfSlow(cause: unknown): unknown {
  const message = 'Finding this takes too long. Ask for something more specific'
  return isTimeout(cause) ? new AppError('TOO_BROAD', { message, cause }) : cause
}
