/** A buyer's orders from several products groups, page by page. */
import { expect, it } from 'vitest'
import { AppError } from '../../common/errors.ts'
import type { ReadSource } from '../../platform/postgres/tables/committed-rows.ts'
import { parse } from '../calls.fixture.ts'
import type { Context } from '../declare.ts'
import type { FindOrdersRequest } from '../gen/index.ts'
import type { ProductGroup } from '../route.ts'
import { orderQueries } from './queries.ts'

const { listBuyerOrders: list } = orderQueries
const deadline = { atUnixMs: Infinity }
const filters = { buyerId: 1, state: '', hasOpenReturn: false, purchaseId: '', addressId: '' }

/** A group with these orders, newest first, each as its time and its id. So many fit on a page. */
function groupWith(orders: readonly (readonly [number, number])[], fitting = 100): ProductGroup {
  const lists = { lines: [], parts: [], shipments: [], returns: [], refunds: [] }
  const rows = orders.map(([placed_at_ms, id]) => ({
    ...lists,
    id,
    placed_at_ms,
    purchase_id: '',
  }))
  const query = async ({ values: [atMs, id, limit] }: { values: [number, number, number] }) => {
    const older = rows.filter((row) => (row.placed_at_ms - atMs || row.id - id) < 0)
    const found = Math.min(older.length, limit)
    return { rows: older.slice(0, Math.min(found, fitting)).map((row) => ({ ...row, found })) }
  }
  const source = { pool: { query } } as unknown as ReadSource
  const listBuyerOrders = (request: FindOrdersRequest) =>
    list.answer(parse(list, request), source, { currency: 'USD' } as Context)
  return { listBuyerOrders } as unknown as ProductGroup
}

async function pagesOf(groups: readonly ProductGroup[], limit: number): Promise<number[][]> {
  const pages: number[][] = []
  let cursor = ''
  do {
    const page = await list.route(groups, { ...filters, cursor, limit }, deadline)
    pages.push(page.orders.map(({ id }) => id))
    cursor = page.nextCursor
  } while (cursor !== '')
  return pages
}

const first = [
  [9, 4],
  [8, 3],
  [7, 2],
  [2, 1],
] as const
const second = [
  [8, 23],
  [3, 22],
  [1, 21],
] as const

it('has each order once, newest first, also if two are of the same moment', async () => {
  const groups = [groupWith(first), groupWith(second), groupWith([])]
  expect(await pagesOf(groups, 2)).toEqual([[4, 23], [3, 2], [22, 1], [21]])
  expect(await pagesOf(groups, 7)).toEqual([[4, 23, 3, 2, 22, 1, 21]])
})

it('ends a page where a group has cut its own, so that it skips nothing', async () => {
  const groups = [groupWith(first, 2), groupWith(second)]
  expect(await pagesOf(groups, 7)).toEqual([
    [4, 23, 3],
    [2, 22, 1, 21],
  ])
})

it('fails while a group is down, instead of looking complete', async () => {
  const listBuyerOrders = () => Promise.reject(new AppError('UNAVAILABLE'))
  const groups = [groupWith(first), { listBuyerOrders } as unknown as ProductGroup]
  await expect(pagesOf(groups, 2)).rejects.toMatchObject({ code: 'UNAVAILABLE' })
})
