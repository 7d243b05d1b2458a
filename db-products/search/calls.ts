/**
 * Answers a search: the index finds the best items, and the database has their rows. The rules are
 * those with a Q in docs/reference/rules.md.
 */
import { setImmediate as nextTurn } from 'node:timers/promises'
import { z } from 'zod'
import { HOUSE_SELLER } from '../../common/ids.ts'
import { AMOUNT_MAX } from '../../common/money.ts'
import { cutPage, type ReadSource } from '../../platform/postgres/tables/committed-rows.ts'
import { integer, pageLimit } from '../../replication/replica/requests.ts'
import { decodeCursor, encodeCursor } from '../cursor.ts'
import { declarersWith } from '../declare.ts'
import * as field from '../fields.ts'
import type { ItemList__Output, ItemRank, SearchReply } from '../gen/index.ts'
import { findBriefItems } from '../items/brief.ts'
import { readMarkings, unmarkedSellers } from '../items/hidden.ts'
import { itemList, type ItemPage } from '../items/messages.ts'
import type { ItemRow } from '../items/tables.ts'
import { findUnreachable } from '../trades/offers.ts'
import type { IndexFollower, WithFollower } from './follower.ts'
import { mergedSearch } from './merge.ts'
import { phraseFromText, phraseOf, phraseText } from './index/phrase.ts'
import { type Rank, serialOf, type Sort } from './ranking.ts'
import type { Query } from './index/search-index.ts'
import type { Filters } from './index/segment.ts'
import { spellerFor, termsAskedFor } from './terms.ts'
import type { Offered, Variants } from './variants.ts'
import { type TermCounts, weighingFromText, weighingText } from './weighing.ts'

const priceLimit = integer(0, AMOUNT_MAX).optional()

const safeInteger = z.number().int()
/** See Rank in search/ranking.ts. In a search for words, the weighing and the phrase may follow. */
const position = z.tuple([
  safeInteger,
  safeInteger,
  safeInteger,
  weighingFromText.or(z.literal('')).optional(),
  phraseFromText.optional(),
])

const sorts = {
  BEST: undefined,
  NEWEST: 'newest',
  OLDEST: 'oldest',
  PRICE_ASC: 'priceAsc',
  PRICE_DESC: 'priceDesc',
} as const

const searchRequest = z
  .object({
    category: field.category.optional(),
    keywords: z.array(z.string()),
    condition: field.conditionIfSet,
    minPrice: priceLimit,
    maxPrice: priceLimit,
    sellerId: integer(HOUSE_SELLER, Number.MAX_SAFE_INTEGER).optional(),
    withoutSellers: z.array(integer(HOUSE_SELLER, Number.MAX_SAFE_INTEGER)).max(100).default([]),
    sort: z.enum(['BEST', 'NEWEST', 'OLDEST', 'PRICE_ASC', 'PRICE_DESC']).default('BEST'),
    grouped: z.boolean().default(false),
    withRanks: z.boolean().default(false),
    speltRight: z.number().default(0),
    weighing: weighingFromText.optional(),
    cursor: z.string(),
    limit: pageLimit,
  })
  .refine(({ minPrice, maxPrice }) => (minPrice ?? 0) <= (maxPrice ?? AMOUNT_MAX), {
    path: ['minPrice'],
    error: 'must not be above maxPrice',
  })
  .transform((request) => {
    const { category, keywords, condition, minPrice, maxPrice, sellerId } = request
    // An empty box asks for nothing. The terms are sorted, so that their order does not matter to
    // the cursor.
    const isEmpty = keywords.every((text) => text.trim() === '')
    const words = isEmpty ? undefined : termsAskedFor(keywords).sort()
    // Defaults are undefined, because a cursor is valid only for exactly these filters.
    const order = { sort: sorts[request.sort], isGrouped: request.grouped || undefined }
    const filters = { category, condition, minPrice, maxPrice, sellerId, words, ...order }
    const at = decodeCursor(request.cursor, filters, position)
    const after: Rank | undefined = at && [at[0], at[1], at[2]]
    const { limit, withRanks, speltRight, withoutSellers } = request
    const weighing = at?.[3] || request.weighing
    const isByNames = words !== undefined && order.sort === undefined
    // A list keeps the phrase with which it has begun.
    const phrase = at ? at[4] : isByNames ? phraseOf(keywords, words) : undefined
    const wording = { phrase, speller: spellerFor(keywords) }
    return { filters, after, weighing, ...wording, limit, withRanks, speltRight, withoutSellers }
  })

const { query } = declarersWith<WithFollower>()

export const searchCalls = {
  search: query({
    callers: ['sellers', 'buyers'],
    route: mergedSearch,
    shape: searchRequest,
    isCostly: true,
    async answer(request, source, { follower, currency, groupTimeMs }) {
      const found = await searchItems(source, follower, request)
      const unreachable = await findUnreachable(source, found.items, groupTimeMs())
      return searchReply(found, itemList(found, currency, { unreachable }), currency)
    },
  }),
}

/** The last two are for merging the pages of several groups: see products.proto. */
type SearchPage = ItemPage & {
  /** One for each item. */
  readonly offered: readonly (Offered | undefined)[]
  readonly isPartial: boolean
  readonly ranks: ItemRank[]
  readonly counts: TermCounts
}

async function searchItems(
  source: ReadSource,
  follower: IndexFollower,
  {
    filters: requested,
    after,
    weighing,
    phrase,
    speller,
    limit,
    withRanks,
    speltRight,
    withoutSellers,
  }: z.output<typeof searchRequest>,
): Promise<SearchPage> {
  // Otherwise a queue of searches that need no SQL would keep the protocol waiting.
  await nextTurn()
  const leftOut = [...unmarkedSellers(await readMarkings(source)), ...withoutSellers]
  const filters = {
    ...requested,
    withoutSellers: leftOut.length > 0 ? new Set(leftOut) : undefined,
  }
  const index = await follower.current()
  const { words, isGrouped } = filters
  const sort: Sort = filters.sort ?? 'best'
  const knownElsewhere = withRanks ? speltRight : undefined
  const query: Query = {
    filters,
    sort,
    isGrouped,
    after,
    count: limit + 1,
    weighing,
    phrase: phrase ?? null,
    speller,
    knownElsewhere,
  }
  const byWords = words && index.find(words, query)
  const { ranks, isPartial } = byWords ?? index.list(query)
  const { page, last } = cutPage(ranks, limit)
  const rows = await findBriefItems(source, page.map(serialOf))
  const found = page.flatMap((rank, place) => {
    const item = rows[place]
    return item !== undefined && isStillOffered(item, filters) ? { item, rank } : []
  })
  // Whoever merges pages keeps the weighing, once for all groups.
  const kept = byWords && !withRanks ? [weighingText(byWords.weighing)] : []
  const rest = phrase ? [kept[0] ?? '', phraseText(phrase)] : kept
  const cursorAfter = (rank: Rank): string => encodeCursor(requested, [...rank, ...rest])
  const counts = byWords?.counts ?? { known: 0, listings: 0, withTerm: [] }
  return {
    items: found.map(({ item }) => item),
    offered: isGrouped ? found.map(({ item }) => offeredWith(item, index.variants, filters)) : [],
    ranks: withRanks
      ? found.map(({ rank }) => ({ score: rank[0], votes: rank[1], cursor: cursorAfter(rank) }))
      : [],
    nextCursor: last === undefined ? '' : cursorAfter(last),
    isPartial,
    counts,
  }
}

/** The row may be a moment newer than the index. */
function isStillOffered(item: ItemRow, filters: Filters): boolean {
  const { category = item.current_category, condition = item.condition } = filters
  const { minPrice = 0, maxPrice = Infinity } = filters
  const fits = category === item.current_category && condition === item.condition
  const isForSale = item.quantity > 0 && item.hidden === null
  return fits && isForSale && item.price >= minPrice && item.price <= maxPrice
}

/** Undefined for an item that is no variant, even if it has a handle. */
function offeredWith({ listing }: ItemRow, variants: Variants, filters: Filters) {
  if (listing === null) return undefined
  const isVariant = listing.options.length > 0 || variants.serialsOf(listing.id).length > 1
  return isVariant ? variants.offered(listing.id, filters) : undefined
}

/** `list`: the items of the page. */
function searchReply(
  { offered, isPartial, ranks, counts }: SearchPage,
  list: ItemList__Output,
  currency: string,
): SearchReply {
  const items = list.items.map((item, place) => {
    const listing = offered[place]
    if (listing === undefined) return item
    const minPrice = { amount: listing.minPrice, currency }
    const maxPrice = { amount: listing.maxPrice, currency }
    return { ...item, offered: { variants: listing.variants, minPrice, maxPrice } }
  })
  return {
    items,
    nextCursor: list.nextCursor,
    partial: isPartial,
    ranks,
    knownTerms: counts.known,
    counts: { listings: counts.listings, withTerm: [...counts.withTerm] },
  }
}
