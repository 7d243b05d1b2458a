/**
 * Searches, filters and sorts the items of a seller. It walks their index in the wanted order until
 * the page is full, and then reads these rows.
 *
 * The plain list has a call of its own (../queries.ts). So a replica that does not know these filters
 * refuses this one, instead of ignoring them.
 */
import { z } from 'zod'
import { AppError } from '../../../common/errors.ts'
import { SEARCH_LENGTH_MAX } from '../../../common/listings.ts'
import { pageLimit } from '../../../replication/replica/requests.ts'
import { decodeCursor, encodeCursor } from '../../cursor.ts'
import { query } from '../../declare.ts'
import * as field from '../../fields.ts'
import { asMarked, readMarkings } from '../../office/hidden.ts'
import type { Marking } from '../../office/tables.ts'
import { findBriefItems } from '../brief.ts'
import { itemList } from '../messages.ts'
import type { Entry, Facts, Place, SellerIndex, SortKey } from './seller-index.ts'
import { Pace } from './seller-indexes.ts'
import { matcherOf } from './words.ts'

const sorts = {
  newest: ['serial', 'descending'],
  oldest: ['serial', 'ascending'],
  nameAsc: ['nameKey', 'ascending'],
  nameDesc: ['nameKey', 'descending'],
  priceAsc: ['price', 'ascending'],
  priceDesc: ['price', 'descending'],
  stockAsc: ['quantity', 'ascending'],
  stockDesc: ['quantity', 'descending'],
} as const satisfies Record<string, readonly [SortKey, string]>

const availabilities = {
  all: () => true,
  onSale: ({ quantity, hidden }) => quantity > 0 && hidden?.isDraft !== true,
  soldOut: ({ quantity }) => quantity === 0,
  draft: ({ hidden }) => hidden?.isDraft === true,
  hidden: ({ hidden }) => hidden?.by === 'item' || hidden?.by === 'seller',
} as const satisfies Record<string, (item: Facts) => boolean>

const keyOf = <Key extends string>(table: Record<Key, unknown>) =>
  z.enum(Object.keys(table) as Key[])

/** The key and the serial of the last entry. Empty: only the item with the SKU has been listed. */
const position = z.union([z.tuple([]), z.tuple([z.union([z.int(), z.string()]), z.int()])])

const request = z
  .object({
    sellerId: field.accountId,
    search: z.string().max(SEARCH_LENGTH_MAX),
    availability: keyOf(availabilities),
    category: field.category.optional(),
    sort: keyOf(sorts),
    cursor: z.string(),
    limit: pageLimit,
  })
  .transform(({ sellerId, search, availability, category, sort, cursor, limit }) => {
    const filters = { sellerId, search: search.trim(), availability, category, sort }
    return { filters, after: decodeCursor(cursor, filters, position), limit }
  })

type Request = z.output<typeof request>

export const findingQueries = {
  findSellerItems: query({
    callers: ['sellers'],
    route: 'seller',
    refusals: ['TOO_BROAD'],
    shape: request,
    isCostly: true,
    async answer(request, given, { currency, sellerIndexes }) {
      const pace = new Pace()
      const due = await readMarkings(given)
      const isWanted = filterOf(request.filters, due)
      return await sellerIndexes.use(
        request.filters.sellerId,
        given,
        pace,
        async (index, source) => {
          const { serials, nextCursor } = await findPage(index, request, isWanted, pace)
          const rows = await findBriefItems(source, serials)
          // A row may be newer than its entry.
          const items = rows.flatMap((row) =>
            row && !row.is_removed && isWanted(row) ? asMarked(row, due) : [],
          )
          return itemList({ items, nextCursor }, currency)
        },
      )
    },
  }),
}

function filterOf(
  { sellerId, availability, category }: Request['filters'],
  due: readonly Marking[],
): (item: Facts) => boolean {
  const isAvailable: (item: Facts) => boolean = availabilities[availability]
  const isBeingMarked = due.some((marking) => marking.sellerId === sellerId)
  return (item) =>
    (category === undefined || item.current_category === category) &&
    isAvailable(isBeingMarked ? asMarked(item, due) : item)
}

/** The item whose SKU is the search comes first, because `A-1` also begins `A-10` to `A-199`. */
async function findPage(
  index: SellerIndex,
  { filters, after, limit }: Request,
  isWanted: (item: Facts) => boolean,
  pace: Pace,
): Promise<{ readonly serials: number[]; readonly nextCursor: string }> {
  const { search, sort } = filters
  const [key, direction] = sorts[sort]
  const hasWords = matcherOf(search)
  const exact = index.withSku(search) ?? index.withSku(search.toUpperCase())
  const found: Entry[] = exact && after === undefined && isWanted(exact) ? [exact] : []
  const from: Place | undefined =
    after?.length === 2 ? { [key]: after[0], serial: after[1] } : undefined
  for (const block of index.orders[key].beyond(from, direction === 'descending')) {
    for (const entry of block) {
      if (!hasWords(entry) || entry === exact || !isWanted(entry)) continue
      if (found.push(entry) > limit) break
    }
    if (found.length > limit) break
    if (!pace.isPauseDue) continue
    if (pace.isOver) throw new AppError('OVERLOADED', { message: 'This search takes too long' })
    await pace.pause()
  }
  const serials = found.slice(0, limit).map(({ serial }) => serial)
  const last = found.length > limit ? found[limit - 1] : undefined
  if (last === undefined) return { serials, nextCursor: '' }
  return {
    serials,
    nextCursor: encodeCursor(filters, last === exact ? [] : [last[key], last.serial]),
  }
}
