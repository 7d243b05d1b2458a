/**
 * Lists all items that are on sale, for the shop's sitemap. A *range* is a fixed run of serials. So
 * each can be read without those before it, and an item never moves to another one.
 */
import { z } from 'zod'
import type { Deadline } from '../../common/deadline.ts'
import { HOUSE_SELLER, itemId } from '../../common/ids.ts'
import { groupOfNumber, SLOTS } from '../../common/product-groups.ts'
import { selectRows } from '../../platform/postgres/tables/committed-rows.ts'
import { integer } from '../../replication/replica/requests.ts'
import { groupAt } from '../ask-groups.ts'
import { declarersWith } from '../declare.ts'
import type {
  ItemRange__Output,
  ItemRangeRequest,
  ItemRanges__Output,
  ItemRangesRequest,
} from '../gen/index.ts'
import { readMarkings, unmarkedSellers } from '../items/hidden.ts'
import type { ItemRow } from '../items/tables.ts'
import type { ProductGroup } from '../route.ts'
import type { WithFollower } from '../search/follower.ts'
import { type Rank, serialOf } from '../search/ranking.ts'
import type { SearchIndex } from '../search/index/search-index.ts'
import type { Filters } from '../search/index/segment.ts'

/** It divides the size of a slot, so a range lies in one group. */
const RANGE_SERIALS = 5_000
/** Of one group: 30 million items. An index may name 50,000 sitemaps (sitemaps.org). */
const RANGES_MAX = 48_000 / SLOTS

const rangeSql = `
  SELECT serial, category, seller_id FROM state.items
  WHERE serial > $1 AND serial <= $2 AND quantity > 0 AND hidden IS NULL AND NOT is_removed
  ORDER BY serial`

const { query } = declarersWith<WithFollower>()

export const sitemapQueries = {
  listItemRanges: query({
    callers: ['buyers'],
    route: askAllGroups,
    shape: z.object({}),
    isCostly: true,
    async answer(_request, source, { follower }): Promise<ItemRanges__Output> {
      const withoutSellers = new Set(unmarkedSellers(await readMarkings(source)))
      return { ranges: rangesIn(await follower.current(), { withoutSellers }) }
    },
  }),

  getItemRange: query({
    callers: ['buyers'],
    route: askGroupOfRange,
    shape: z.object({ range: integer(0, Math.floor(Number.MAX_SAFE_INTEGER / RANGE_SERIALS) - 1) }),
    isCostly: true,
    async answer({ range }, source): Promise<ItemRange__Output> {
      const unmarked = new Set(unmarkedSellers(await readMarkings(source)))
      const bounds = [range * RANGE_SERIALS, (range + 1) * RANGE_SERIALS]
      type Row = Pick<ItemRow, 'serial' | 'category' | 'seller_id'>
      const rows = await selectRows<Row>(source.pool, 'range of items', rangeSql, bounds)
      const onSale = rows.filter((row) => !unmarked.has(row.seller_id))
      const sellerIds = new Set(onSale.map((row) => row.seller_id))
      sellerIds.delete(HOUSE_SELLER)
      const itemIds = onSale.map(({ category, serial }) => itemId(category, serial))
      return { itemIds, sellerIds: [...sellerIds] }
    },
  }),
}

/** Those with an item on sale, ascending. It jumps from each one's first item to its end. */
export function rangesIn(index: Pick<SearchIndex, 'list'>, filters: Filters): number[] {
  const ranges: number[] = []
  let after: Rank | undefined
  while (ranges.length < RANGES_MAX) {
    const [first] = index.list({ filters, sort: 'oldest', after, count: 1 }).ranks
    if (first === undefined) break
    const range = Math.floor((serialOf(first) - 1) / RANGE_SERIALS)
    ranges.push(range)
    after = [0, 0, -(range + 1) * RANGE_SERIALS]
  }
  return ranges
}

/** It fails with any group: to a crawler, a shorter list would say that the items are gone. */
async function askAllGroups(
  groups: readonly ProductGroup[],
  request: ItemRangesRequest,
  deadline: Deadline,
): Promise<ItemRanges__Output> {
  const lists = await Promise.all(groups.map((one) => one.listItemRanges(request, { deadline })))
  return { ranges: lists.flatMap(({ ranges }) => ranges) }
}

function askGroupOfRange(
  groups: readonly ProductGroup[],
  request: ItemRangeRequest,
  deadline: Deadline,
): Promise<ItemRange__Output> {
  const group = groupOfNumber(Number(request.range ?? 0) * RANGE_SERIALS + 1)
  return groupAt(groups, group).getItemRange(request, { deadline })
}
