import type { Pool } from 'pg'
import { beforeEach, describe, expect, it, vi } from 'vitest'
import { seededRandom } from '../../../common/random.ts'
import { RowCache } from '../../../platform/postgres/tables/committed-rows.ts'
import { type AnyRow, type AnyTable, keyText } from '../../../platform/postgres/tables/table-sql.ts'
import { changes, extent, theOne } from '../../../replication/feed/feed.ts'
import { invalid, parse, refusalOf } from '../../calls.fixture.ts'
import type { Context } from '../../declare.ts'
import { type ItemRow, items, markings } from '../../items/tables.ts'
import { findingQueries } from './calls.ts'
import { Pace, SellerIndexes } from './seller-indexes.ts'

const { findSellerItems } = findingQueries
const sellerId = 7
const defaults = {
  sellerId,
  search: '',
  availability: 'all',
  sort: 'newest',
  cursor: '',
  limit: 100,
}
const lamp = {
  ...{ category: 1, current_category: 1, seller_id: sellerId, name: 'Lamp', sku: null },
  ...{ keywords: [], details: null, hidden: null, is_removed: false, price: 100, quantity: 1 },
}

// A call gives up after some time. This clock moves with the work, however slow the machine is.
beforeEach(() => {
  let readings = 0
  const clock = vi.spyOn(performance, 'now').mockImplementation(() => {
    readings += 1
    return readings / 100
  })
  return () => clock.mockRestore()
})

/** A database with these items, whose serials count from 1. */
function shopWith(given: readonly Partial<ItemRow>[], sellerIndexes = new SellerIndexes()) {
  const rows = new RowCache(100_000)
  const put = (table: AnyTable, row: AnyRow) => rows.set(table, keyText(table, row), row)
  const all = given.map((own, place) => ({ ...lamp, serial: place + 1, ...own }) as ItemRow)
  const feed = { ...theOne, epoch: 1, first: 1, last: 0 }
  const scans: number[] = []
  async function query({ values: [owner, after] }: { values: [number, number] }) {
    scans.push(after)
    return {
      rows: all.filter((one) => one.seller_id === owner && one.serial > after).slice(0, 500),
    }
  }
  const source = { rows, pool: { query } as unknown as Pool }
  for (const row of all) put(items, row)
  put(extent, { ...feed })
  put(markings, { one: true, sellers: [] })
  function change(serial: number, own: Partial<ItemRow>): void {
    const row = { ...lamp, ...all[serial - 1], serial, ...own } as ItemRow
    all[serial - 1] = row
    feed.last += 1
    put(items, row)
    put(changes, { number: feed.last, kind: 'item', key: `1-${serial}`, owner: row.seller_id })
    put(extent, { ...feed })
  }
  const context = { currency: 'USD', sellerIndexes } as Context & { sellerIndexes: SellerIndexes }
  const page = (asked: object) =>
    findSellerItems.answer(parse(findSellerItems, { ...defaults, ...asked }), source, context)
  /** The serials on all pages. */
  async function find(asked: object, cursor = ''): Promise<number[]> {
    const { items, nextCursor } = await page({ ...asked, cursor })
    const serials = items.map(({ id }) => Number(id.slice(2)))
    return nextCursor === '' ? serials : [...serials, ...(await find(asked, nextCursor))]
  }
  return { all, source, scans, feed, put, change, page, find }
}

describe('a search', () => {
  const { find } = shopWith([
    { name: 'Crème Brûlée Torch', sku: 'KIT_07/b', details: { barcode: '4006381333931' } },
    { name: 'Große Straßenkarte' },
    { name: 'Чайник ЭЛЕКТРИЧЕСКИЙ' },
    { name: '日本の緑茶セット' },
    { name: 'مصباح طاولة' },
    { name: 'Wi-Fi lamp, 500ml', keywords: ['torch'] },
    { name: 'Torch of another seller', seller_id: 8 },
    { name: 'Torch that is gone', is_removed: true },
    { name: 'Müsli' },
    { name: 'Muesli mit Oel' },
    { name: 'Musli shot' },
  ])

  it.each([
    ['müsli', [11, 10, 9]],
    ['muesli', [11, 10, 9]],
    ['musli', [11, 10, 9]],
    ['öl müs', [10]],
    ['shoe', []],
    ['torch', [1]],
    ['TOR creme', [1]],
    ['orch', []],
    ['torch lamp', []],
    ['kit_07/B', [1]],
    ['kit_0', [1]],
    ['4006381333931', [1]],
    ['400638', [1]],
    ['STRASSE', [2]],
    ['электр', [3]],
    ['緑茶', [4]],
    ['طاو', [5]],
    ['wifi 500 ml', [6]],
    ['%', []],
    ['\u0000 torch', [1]],
  ])('for %j finds %j', async (search, serials) => {
    expect(await find({ search })).toEqual(serials)
  })

  it.each([1, 2, 100])(
    'lists the item with that very SKU first and once, in pages of %d',
    async (limit) => {
      const { find } = shopWith(['A-10', 'A-1', 'B-1', 'A-11'].map((sku) => ({ sku })))
      expect(await find({ search: 'a-1', limit })).toEqual([2, 4, 1])
      expect(await find({ search: 'a-1', limit, category: 2 })).toEqual([])
    },
  )
})

it('filters by category and availability, also before the marks are written', async () => {
  const { find, put } = shopWith([
    { current_category: 0 },
    { quantity: 0 },
    { hidden: { by: 'draft', isDraft: true } },
    { hidden: { by: 'item', reason: 'Fake.', isDraft: true } },
    { hidden: { by: 'holiday' } },
  ])
  expect(await find({ category: 0 })).toEqual([1])
  expect(await find({ availability: 'onSale' })).toEqual([5, 1])
  expect(await find({ availability: 'soldOut' })).toEqual([2])
  expect(await find({ availability: 'draft' })).toEqual([4, 3])
  expect(await find({ availability: 'hidden' })).toEqual([4])
  put(markings, { one: true, sellers: [{ sellerId, state: 'suspended', after: 0 }] })
  expect(await find({ availability: 'hidden' })).toEqual([5, 4, 3, 2, 1])
})

it('sorts names without case and accents, and their numbers by value', async () => {
  const names = ['mug 10', 'Zebra', 'Mug 9', 'Éclair', '茶'.repeat(200), '茶'.repeat(200)]
  const { find } = shopWith(names.map((name) => ({ name })))
  expect(await find({ sort: 'nameAsc', limit: 1 })).toEqual([4, 3, 1, 2, 5, 6])
})

it('keeps every order through random changes, and reads the items only once', async () => {
  const random = seededRandom(1)
  const drawn = () => ({
    name: `${random.integer(1, 30)} ${random.next() < 0.5 ? 'red' : 'blue'}`,
    price: random.integer(1, 40),
    quantity: random.integer(0, 3),
  })
  const { all, change, find, scans } = shopWith(Array.from({ length: 1_200 }, drawn))
  await find({})
  for (let count = 0; count < 1_500; count += 1) change(random.integer(1, all.length + 1), drawn())
  // These fill a whole block of the order by age.
  for (let serial = 200; serial < 600; serial += 1) change(serial, { is_removed: true })
  const keys = {
    'oldest newest': () => 0,
    'nameAsc nameDesc': ({ name }: ItemRow) => Number.parseInt(name, 10),
    'priceAsc priceDesc': ({ price }: ItemRow) => price,
    'stockAsc stockDesc': ({ quantity }: ItemRow) => quantity,
  }
  const red = all.filter(({ name, is_removed }) => name.endsWith('red') && !is_removed)
  for (const [sorts, keyOf] of Object.entries(keys)) {
    const [ascending, descending] = sorts.split(' ')
    const serials = red.toSorted((a, b) => keyOf(a) - keyOf(b)).map(({ serial }) => serial)
    expect(await find({ search: 'red', sort: ascending, limit: 7 })).toEqual(serials)
    expect(await find({ search: 'red', sort: descending, limit: 7 })).toEqual(serials.reverse())
  }
  expect(scans).toEqual([0, 500, 1_000])
})

it('goes on after an item that has been removed, and refuses a cursor with other filters', async () => {
  const { page, change, find } = shopWith([{}, {}, {}])
  const { nextCursor: cursor } = await page({ limit: 1 })
  change(3, { is_removed: true })
  expect(await find({}, cursor)).toEqual([2, 1])
  const other = { ...defaults, sort: 'oldest', cursor }
  expect(refusalOf(() => parse(findSellerItems, other))).toEqual(invalid('cursor'))
})

it.each([
  ['changes were trimmed', { first: 7, last: 9 }],
  ['all rows were replaced', { epoch: 2 }],
  ['the feed is far ahead', { last: 100_000 }],
])('reads all items again when %s', async (_, now) => {
  const { all, put, feed, find } = shopWith([{}])
  await find({})
  all[0] = { ...(all[0] as ItemRow), name: 'Shoe' }
  put(items, all[0])
  put(extent, { ...feed, ...now })
  expect(await find({ search: 'shoe' })).toEqual([1])
})

describe('the indexes', () => {
  const many = Array.from({ length: 600 }, () => ({}))

  it('are built over several calls if one has no time, and miss no change in between', async () => {
    const indexes = new SellerIndexes()
    const { source, scans, change, find } = shopWith(many, indexes)
    const hurried = indexes.use(sellerId, source, new Pace(0), async () => 'too early')
    await expect(hurried).rejects.toMatchObject({ code: 'OVERLOADED' })
    change(1, { name: 'Shoe' })
    expect(await Promise.all([find({ search: 'shoe' }), find({ search: 'shoe' })])).toEqual([
      [1],
      [1],
    ])
    expect(scans).toEqual([0, 500])
  })

  it('make room for each other, and one that does not fit is refused', async () => {
    const two = [...many.slice(0, 20), ...many.slice(0, 20).map(() => ({ seller_id: 8 }))]
    const { find, scans } = shopWith(two, new SellerIndexes(15_000))
    for (const asker of [7, 7, 8, 7]) expect(await find({ sellerId: asker })).toHaveLength(20)
    expect(scans).toHaveLength(3)
    const finding = shopWith(many, new SellerIndexes(15_000)).find({})
    await expect(finding).rejects.toMatchObject({ code: 'TOO_BROAD' })
  })
})
