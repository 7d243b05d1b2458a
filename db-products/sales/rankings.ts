/** The queries that rank items by their sales: bestsellers, and what is bought together. */
import { z } from 'zod'
import type { Deadline } from '../../common/deadline.ts'
import { type ReadSource, selectRows } from '../../platform/postgres/tables/committed-rows.ts'
import { pageLimit } from '../../replication/replica/requests.ts'
import { query } from '../declare.ts'
import * as field from '../fields.ts'
import type {
  ItemList__Output,
  ListBestsellersRequest,
  ListBoughtTogetherRequest,
} from '../gen/index.ts'
import { splitByGroup, thoseThatAnswer } from '../ask-groups.ts'
import type { ProductGroup } from '../route.ts'
import { briefColumns } from '../items/brief.ts'
import { itemList } from '../items/messages.ts'
import type { ItemRow } from '../items/tables.ts'
import { readMarkings, unmarkedSellers } from '../items/hidden.ts'

export const rankingQueries = {
  listBestsellers: query({
    callers: ['sellers', 'buyers'],
    route: mergeBestsellers,
    shape: z.object({ limit: pageLimit }),
    isCostly: true,
    answer: async ({ limit }, source, { currency }) =>
      countedList(await listBestsellers(source, limit), currency),
  }),

  listBoughtTogether: query({
    callers: ['sellers', 'buyers'],
    route: mergeBoughtTogether,
    shape: z.object({ ids: z.array(field.itemReference).min(1).max(100) }),
    isCostly: true,
    answer: async ({ ids }, source, { currency }) =>
      countedList(await listBoughtTogether(source, ids), currency),
  }),
}

/** An item, and the count by which it is ranked. */
type Counted = ItemRow & { readonly count: number }

/** `sellers`: the parameter with those whose items have yet to be marked. */
const isForSale = (sellers: string): string =>
  `items.quantity > 0 AND items.hidden IS NULL AND items.seller_id <> ALL (${sellers}::bigint[])`

/** So the list follows what sells now, and costs the same however much was ever sold. */
const salesCounted = 1_000

/** The items with the most units among the latest sales, if they are still for sale. */
async function listBestsellers(source: ReadSource, limit: number): Promise<Counted[]> {
  const text = `
    SELECT ${briefColumns}, sold::bigint AS count
    FROM (
      SELECT serial AS sold_serial, sum(quantity - refunded) AS sold, max(sale_serial) AS latest
      FROM (SELECT * FROM state.sales ORDER BY sale_serial DESC LIMIT ${salesCounted}) AS sales
      GROUP BY serial
    ) AS counted
    -- OFFSET 0 makes PostgreSQL look each item up, instead of walking through all of them.
    CROSS JOIN LATERAL (SELECT * FROM state.items WHERE serial = sold_serial OFFSET 0) AS items
    WHERE ${isForSale('$2')} AND sold > 0
    ORDER BY sold DESC, latest DESC LIMIT $1`
  const unmarked = unmarkedSellers(await readMarkings(source))
  return await selectRows<Counted>(source.pool, 'bestsellers', text, [limit, unmarked])
}

/** The items that are asked about share them. So a long cart costs no more than one item. */
const salesCompared = 200

/**
 * Up to three other items for sale that were in the same purchases as the latest sales of these.
 * It counts buyers, so nobody can lift an item by buying it again and again.
 */
async function listBoughtTogether(
  source: ReadSource,
  items: readonly field.ItemReference[],
): Promise<Counted[]> {
  const text = `
    SELECT items.*, buyers AS count
    FROM (
      SELECT other.serial, count(DISTINCT other.buyer_id) AS buyers, max(other.sale_serial) AS latest
      FROM unnest($1::bigint[]) AS asked (serial)
      CROSS JOIN LATERAL (
        -- Only sales_by_item has this order. With "=", PostgreSQL may walk through all sales
        -- by their key if most are of one item.
        SELECT purchase_id FROM state.sales WHERE serial BETWEEN asked.serial AND asked.serial
        ORDER BY serial DESC, sale_serial DESC LIMIT $2
      ) AS own
      CROSS JOIN LATERAL (
        SELECT * FROM state.sales WHERE purchase_id = own.purchase_id OFFSET 0
      ) AS other
      WHERE other.serial <> ALL ($1) AND other.buyer_id IS NOT NULL
        AND other.refunded < other.quantity
      GROUP BY other.serial
      ORDER BY buyers DESC, latest DESC LIMIT 50
    ) AS counted
    CROSS JOIN LATERAL (SELECT * FROM state.items WHERE serial = counted.serial OFFSET 0) AS items
    WHERE ${isForSale('$3')}
    ORDER BY buyers DESC, latest DESC LIMIT 3`
  const serials = [...new Set(items.map(({ serial }) => serial))]
  const each = Math.ceil(salesCompared / serials.length)
  const unmarked = unmarkedSellers(await readMarkings(source))
  return await selectRows<Counted>(source.pool, 'bought together', text, [serials, each, unmarked])
}

function countedList(items: readonly Counted[], currency: string): ItemList__Output {
  const counts = items.map(({ count }) => count)
  return { ...itemList({ items, nextCursor: '' }, currency), counts }
}

async function mergeBestsellers(
  groups: readonly ProductGroup[],
  request: ListBestsellersRequest,
  deadline: Deadline,
): Promise<ItemList__Output> {
  const lists = await thoseThatAnswer(groups, deadline, (group, by) =>
    group.listBestsellers(request, by),
  )
  return mostCounted(lists, request.limit ?? 0)
}

async function mergeBoughtTogether(
  groups: readonly ProductGroup[],
  request: ListBoughtTogetherRequest,
  deadline: Deadline,
): Promise<ItemList__Output> {
  const shares = splitByGroup(groups, request.ids ?? [])
  const lists = await thoseThatAnswer(shares, deadline, ({ group, ids }, by) =>
    group.listBoughtTogether({ ...request, ids }, by),
  )
  return mostCounted(lists, 3)
}

function mostCounted(
  lists: readonly (ItemList__Output | undefined)[],
  limit: number,
): ItemList__Output {
  const best = lists
    .flatMap((list) => list?.items.map((item, n) => ({ item, count: list.counts[n] ?? 0 })) ?? [])
    .sort((a, b) => b.count - a.count)
    .slice(0, limit)
  return {
    items: best.map(({ item }) => item),
    counts: best.map(({ count }) => count),
    nextCursor: '',
  }
}
