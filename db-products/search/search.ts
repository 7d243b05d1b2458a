/**
 * Answers a search: the index finds the best items, and the database has their rows. The rules are Q1
 * to Q10 in docs/domain.md.
 */
import { setImmediate as nextTurn } from 'node:timers/promises'
import {
  cutPage,
  findRows,
  type ReadSource,
} from '../../platform/postgres/tables/committed-rows.ts'
import { encodeCursor } from '../cursor.ts'
import type { ItemRank } from '../gen/index.ts'
import type { ItemPage } from '../queries.ts'
import type { Search } from '../read-requests.ts'
import { type ItemRow, items } from '../tables.ts'
import type { IndexFollower } from './follower.ts'

/** The last two are for merging the pages of several groups: see products.proto. */
type SearchPage = ItemPage & {
  readonly isPartial: boolean
  readonly ranks: ItemRank[]
  readonly knownTerms: number
}

export async function searchItems(
  source: ReadSource,
  follower: IndexFollower,
  { filters, after, limit, withRanks, speltRight }: Search,
): Promise<SearchPage> {
  // Otherwise a queue of searches that need no SQL would keep the protocol waiting.
  await nextTurn()
  const index = await follower.current()
  const { terms, minPrice = 0, maxPrice = Infinity } = filters
  const query = { filters, after, count: limit + 1, speltRight }
  const { ranks, isPartial } = terms === undefined ? index.newest(query) : index.best(terms, query)
  const { page, last } = cutPage(ranks, limit)
  const keys = page.map(([, , serial]) => ({ serial }))
  const isStillOffered = (item: ItemRow | undefined): item is ItemRow =>
    item !== undefined && item.quantity > 0 && item.price >= minPrice && item.price <= maxPrice
  const found = await findRows(source, items, keys)
  const ranked = withRanks ? page.filter((_, place) => isStillOffered(found[place])) : []
  return {
    items: found.filter(isStillOffered),
    ranks: ranked.map((rank) => ({
      score: rank[0],
      votes: rank[1],
      cursor: encodeCursor(filters, rank),
    })),
    nextCursor: last === undefined ? '' : encodeCursor(filters, last),
    isPartial,
    knownTerms: withRanks ? index.knownAmong(terms ?? []) : 0,
  }
}
