/** Products groups that answer searches from memory, alone or together. */
import type { Pool } from 'pg'
import type { Deadline } from '../../common/deadline.ts'
import { RowCache } from '../../platform/postgres/tables/committed-rows.ts'
import { keyText } from '../../platform/postgres/tables/table-sql.ts'
import { parse } from '../calls.fixture.ts'
import type { SearchReply__Output, SearchRequest } from '../gen/index.ts'
import { items, markings } from '../items/tables.ts'
import type { ProductGroup } from '../route.ts'
import { searchCalls } from './calls.ts'
import { SearchIndex } from './index/search-index.ts'
import type { IndexedItem } from './index/segment.ts'
import { mergedSearch } from './merge.ts'

export const plain = {
  ...({ seller_id: 1, keywords: [], details: null, listing: null, hidden: null } as const),
  ...({ category: 0, current_category: 0, condition: 'new', price: 100, quantity: 1 } as const),
  up: 0,
  down: 0,
}

const unset = { condition: 'CONDITION_UNSPECIFIED', cursor: '', limit: 20 }

type Group = { search(request: SearchRequest): Promise<SearchReply__Output> }

/** Answers as a replica does. Later names are newer. */
export function groupWith(...given: (string | Partial<IndexedItem>)[]): Group {
  const [index, rows] = [new SearchIndex(), new RowCache()]
  rows.set(markings, keyText(markings, { one: true }), undefined)
  for (const [place, one] of given.entries()) {
    const own = typeof one === 'string' ? { name: one } : one
    const item = { ...plain, name: '', ...own, serial: place + 1, created_at_ms: place }
    index.add(item)
    rows.set(items, keyText(items, item), item)
  }
  const follower = { current: async () => index }
  const context = { follower, groupTimeMs: () => 0 }
  return {
    async search(request) {
      const fields = parse(searchCalls.search, { ...unset, ...request })
      const source = { rows, pool: {} as Pool }
      const reply = await searchCalls.search.answer(fields, source, context as never)
      return reply as SearchReply__Output
    },
  }
}

export function merged(...groups: Group[]): Group {
  const deadline = { atUnixMs: Number.MAX_SAFE_INTEGER } as Deadline
  return {
    search: (request) => mergedSearch(groups as unknown as ProductGroup[], request, deadline),
  }
}

/** Of all pages. `between` runs after each, and may change the request. */
export async function namesOf(
  where: Group,
  request: SearchRequest,
  between = (): SearchRequest | undefined => undefined,
): Promise<string[]> {
  const page = await where.search({ limit: 1, ...request })
  const names = page.items.map(({ name }) => name)
  if (page.nextCursor === '') return names
  const next = { ...request, ...between(), cursor: page.nextCursor }
  return [...names, ...(await namesOf(where, next, between))]
}
