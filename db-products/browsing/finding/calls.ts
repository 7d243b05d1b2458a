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
import { declarersWith } from '../../declare.ts'
import * as field from '../../fields.ts'
import { findBriefItems } from '../../items/brief.ts'
import { asMarked, readMarkings } from '../../items/hidden.ts'
import { itemList } from '../../items/messages.ts'
import type { Marking } from '../../items/tables.ts'
import { spellerFor, termsAskedFor } from '../../search/terms.ts'
import {
  type Entry,
  type Facts,
  type SellerIndex,
  type SortKey,
  stateNames,
  states,
} from './seller-index.ts'
import { Pace, type SellerIndexes } from './seller-indexes.ts'
import { type Signature, signatureOf } from './signature.ts'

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

/** The key and the serial of the last entry. Empty: only the item with the SKU has been listed. */
const position = z.union([z.tuple([]), z.tuple([z.union([z.int(), z.string()]), z.int()])])

const request = z
  .object({
    sellerId: field.accountId,
    search: z.string().max(SEARCH_LENGTH_MAX),
    availability: z.enum(['all', ...stateNames]),
    category: field.category.optional(),
    sort: z.enum(Object.keys(sorts) as (keyof typeof sorts)[]),
    cursor: z.string(),
    limit: pageLimit,
  })
  .transform(({ sellerId, search, availability, category, sort, cursor, limit }) => {
    const filters = { sellerId, search: search.trim(), availability, category, sort }
    return { filters, after: decodeCursor(cursor, filters, position), limit }
  })

type Request = z.output<typeof request>

const { query } = declarersWith<{ readonly sellerIndexes: SellerIndexes }>()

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
      const wanted = wantedBy(request.filters, due)
      return await sellerIndexes.use(
        request.filters.sellerId,
        given,
        pace,
        async (index, source) => {
          const { serials, nextCursor } = await findPage(index, request, wanted, pace)
          const rows = await findBriefItems(source, serials)
          // A row may be newer than its entry.
          const items = rows.flatMap((row) =>
            row && !row.is_removed && wanted.passes(row) ? asMarked(row, due) : [],
          )
          return itemList({ items, nextCursor }, currency)
        },
      )
    },
  }),
}

type Wanted = {
  readonly signature: Signature
  /** The filters, without the words. */
  passes(item: Facts): boolean
  hasWords(entry: Entry): boolean
}

function wantedBy(filters: Request['filters'], due: readonly Marking[]): Wanted {
  const { sellerId, search, availability, category } = filters
  const spellings = termsAskedFor([search]).map(spellerFor([search]))
  const beginnings = spellings.map((all) => all.map((term) => ` ${term}`))
  // A signature cannot ask for one word or another.
  const terms = spellings.map(sharedBeginning)
  const asked = availability === 'all' ? [] : [availability]
  // Until a marking has ended, signatures do not say which items are hidden.
  const isBeingMarked = due.some((marking) => marking.sellerId === sellerId)
  return {
    signature: signatureOf({ terms, category, states: isBeingMarked ? [] : asked }),
    passes: (item) =>
      (category === undefined || item.current_category === category) &&
      asked.every((state) => states[state](asMarked(item, due))),
    hasWords: ({ words }) => beginnings.every((all) => all.some((one) => words.includes(one))),
  }
}

function sharedBeginning([first = '', ...others]: readonly string[]): string {
  let shared = first
  while (!others.every((other) => other.startsWith(shared))) shared = shared.slice(0, -1)
  return shared
}

/** The item whose SKU is the search comes first, because `A-1` also begins `A-10` to `A-199`. */
async function findPage(
  index: SellerIndex,
  { filters, after, limit }: Request,
  { signature, passes, hasWords }: Wanted,
  pace: Pace,
): Promise<{ readonly serials: number[]; readonly nextCursor: string }> {
  const { search, sort } = filters
  const [key, direction] = sorts[sort]
  const exact = index.withSku(search) ?? index.withSku(search.toUpperCase())
  const found: Entry[] = exact && after === undefined && passes(exact) ? [exact] : []
  const from = after?.length === 2 ? { [key]: after[0], serial: after[1] } : undefined
  const walk = { after: from, isDescending: direction === 'descending', signature }
  for (const block of index.orders[key].candidates(walk)) {
    for (const entry of block) {
      if (!hasWords(entry) || entry === exact || !passes(entry)) continue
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
