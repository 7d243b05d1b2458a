/**
 * Answers a search: the index finds the best items, and the database has their rows. The rules are
 * those with a Q in docs/using/rules.md.
 */
import { setImmediate as nextTurn } from 'node:timers/promises'
import {
  cutPage,
  findRows,
  type ReadSource,
} from '../../platform/postgres/tables/committed-rows.ts'
import { encodeCursor } from '../cursor.ts'
import type { ItemRank } from '../gen/index.ts'
import type { ItemPage } from '../items/queries.ts'
import type { Search } from '../read-requests.ts'
import { type ItemRow, items } from '../items/tables.ts'
import type { IndexFollower } from './follower.ts'
import { type Rank, type Sort, serialOf } from './ranking.ts'
import type { Query } from './search-index.ts'
import type { Filters } from './segment.ts'
import type { Offered, Variants } from './variants.ts'
import { type TermCounts, weighingText } from './weighing.ts'

/** The last two are for merging the pages of several groups: see products.proto. */
export type SearchPage = ItemPage & {
  /** One for each item. */
  readonly offered: readonly (Offered | undefined)[]
  readonly isPartial: boolean
  readonly ranks: ItemRank[]
  readonly counts: TermCounts
}

export async function searchItems(
  source: ReadSource,
  follower: IndexFollower,
  { filters, after, weighing, limit, withRanks, speltRight }: Search,
): Promise<SearchPage> {
  // Otherwise a queue of searches that need no SQL would keep the protocol waiting.
  await nextTurn()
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
    knownElsewhere,
  }
  const byWords = words && index.find(words, query)
  const { ranks, isPartial } = byWords ?? index.list(query)
  const { page, last } = cutPage(ranks, limit)
  const keys = page.map((rank) => ({ serial: serialOf(rank) }))
  const rows = await findRows(source, items, keys)
  const found = page.flatMap((rank, place) => {
    const item = rows[place]
    return item !== undefined && isStillOffered(item, filters) ? { item, rank } : []
  })
  // Whoever merges pages keeps the weighing, once for all groups.
  const kept = byWords && !withRanks ? [weighingText(byWords.weighing)] : []
  const cursorAfter = (rank: Rank): string => encodeCursor(filters, [...rank, ...kept])
  return {
    items: found.map(({ item }) => item),
    offered: isGrouped ? found.map(({ item }) => offeredWith(item, index.variants, filters)) : [],
    ranks: withRanks
      ? found.map(({ rank }) => ({ score: rank[0], votes: rank[1], cursor: cursorAfter(rank) }))
      : [],
    nextCursor: last === undefined ? '' : cursorAfter(last),
    isPartial,
    counts: byWords?.counts ?? { known: 0, listings: 0, withTerm: [] },
  }
}

/** The row may be a moment newer than the index. */
function isStillOffered(item: ItemRow, filters: Filters): boolean {
  const { category = item.current_category, condition = item.condition } = filters
  const { minPrice = 0, maxPrice = Infinity } = filters
  const fits = category === item.current_category && condition === item.condition
  return fits && item.quantity > 0 && item.price >= minPrice && item.price <= maxPrice
}

/** Undefined for an item that is no variant, even if it has a handle. */
function offeredWith({ listing }: ItemRow, variants: Variants, filters: Filters) {
  if (listing === null) return undefined
  const isVariant = listing.options.length > 0 || variants.serialsOf(listing.id).length > 1
  return isVariant ? variants.offered(listing.id, filters) : undefined
}
