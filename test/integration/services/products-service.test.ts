/**
 * One replica of the products group: real PostgreSQL, real gRPC, a Raft group of one member.
 */
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import {
  type CreateItemRequest,
  createProductsClient,
  getWholeUpdate,
  type Item__Output,
  type ProductsClient,
  type SearchRequest,
} from '../../../db-products/api.ts'
import { rankingQueries } from '../../../db-products/sales/rankings.ts'
import { usd } from '../../../operations/demo/people.ts'
import { createLogger } from '../../../platform/observability/log.ts'
import { noCommittedRows } from '../../../platform/postgres/tables/committed-rows.ts'
import { listServices } from '../../../platform/rpc/testing/reflect.ts'
import { errorOf } from '../../../platform/testing/errors.ts'
import { until } from '../../../platform/until.ts'
import type { Replica } from '../../../replication/replica/start.ts'
import { withDatabase } from '../../../lab/torture/cluster/databases.ts'
import { folderForAll } from '../../../platform/testing/temporary-folder.ts'
import { secret, withDeadline, startProductsReplica } from '../replicas/replica-fixture.ts'

const logger = createLogger({ name: 'products-test', level: 'error' })
const seller = 7
const buyer = 4
const anyReplica = { local: false }

const dataDir = folderForAll()
let replica: Replica
let client: ProductsClient
let requests = 0

async function start(): Promise<void> {
  replica = await startProductsReplica(dataDir, logger)
  const members = [{ host: '127.0.0.1', port: replica.port }]
  client = createProductsClient({ members, secret, logger })
}

async function stop(): Promise<void> {
  client.close()
  await replica.stop()
}

beforeAll(() => start())
afterAll(() => stop())

// It loads all .proto files together, so a name that two of them define would break it.
test('reflection lists the services', async () => {
  const own = ['Products', 'Partners', 'Consortium'].map((name) => `agora.products.v1.${name}`)
  const listed = await listServices(replica.port, { secret, group: 'products' })
  expect(listed).toEqual(expect.arrayContaining(own))
})

function once(requestId?: string) {
  requests += 1
  return { requestId: requestId ?? `request-${requests}`, fingerprint: '', keepForADay: true }
}

async function putUp(change: Partial<CreateItemRequest> = {}): Promise<Item__Output> {
  const request: CreateItemRequest = {
    context: once(),
    sellerId: seller,
    name: 'Red shoe',
    category: 3,
    keywords: ['Shoe', 'red'],
    condition: 'NEW',
    price: usd(1999),
    quantity: 5,
    ...change,
  }
  const { item } = await client.createItem(request, withDeadline())
  if (item === null) throw new Error('an item was put up, but not returned')
  return item
}

async function itemNow(id: string): Promise<Item__Output> {
  const { items } = await client.getItems({ context: anyReplica, ids: [id] }, withDeadline())
  const [item] = items
  if (item === undefined) throw new Error(`there is no item ${id}`)
  return item
}

const reserve = (purchaseId: string, id: string, quantity = 1, ceiling = 1999, buyerId = buyer) =>
  client.reserve(
    {
      context: once(),
      purchaseId,
      buyerId,
      lines: [{ itemId: id, quantity, ceiling: usd(ceiling) }],
    },
    withDeadline(),
  )
const confirm = (purchaseId: string) =>
  client.confirm({ context: once(), purchaseId }, withDeadline())
const release = (purchaseId: string) =>
  client.release({ context: once(), purchaseId }, withDeadline())
const vote = (id: string, up: boolean, buyerId = buyer) =>
  client.vote({ context: once(), buyerId, itemId: id, up }, withDeadline())

/** The fields of the AppError that a call must end with. */
async function refusal(call: Promise<unknown>) {
  const { code, definite, fields, details } = await errorOf(call)
  return { code, definite, fields: fields.map(({ path }) => path), details }
}

describe('items', () => {
  test('what was put up is found by its id', async () => {
    const item = await putUp({ name: 'Grüne Lampe', category: 0, condition: 'USED' })
    expect(item).toMatchObject({
      id: expect.stringMatching(/^0-[1-9]\d*$/),
      sellerId: seller,
      name: 'Grüne Lampe',
      category: 0,
      keywords: ['Shoe', 'red'],
      condition: 'USED',
      price: usd(1999),
      quantity: 5,
      up: 0,
      down: 0,
      version: 1,
    })
    expect(Math.abs(item.createdAtMs - Date.now())).toBeLessThan(60_000)
    expect(await itemNow(item.id)).toEqual(item)
  })

  test('ids that name nothing are left out; the others come in the order asked for', async () => {
    const first = await putUp()
    const second = await putUp({ sellerId: 8 })
    const wrongCategory = `9-${first.id.split('-')[1]}`
    const ids = [second.id, '3-999999', 'x', wrongCategory, first.id, second.id]
    const found = await client.getItems({ context: anyReplica, ids }, withDeadline())
    expect(found.items.map(({ id }) => id)).toEqual([second.id, first.id])
    const own = await client.getItems({ context: anyReplica, ids, sellerId: 8 }, withDeadline())
    expect(own.items.map(({ id }) => id)).toEqual([second.id])
  })

  test('every bad field is named', async () => {
    const bad = putUp({
      name: 'x'.repeat(201),
      keywords: [...'abcdefghijklmnopqrstu'],
      price: usd(0),
      quantity: -1,
      category: 100,
      condition: 'CONDITION_UNSPECIFIED',
    })
    expect(await refusal(bad)).toMatchObject({
      code: 'INVALID_ARGUMENT',
      definite: true,
      fields: expect.arrayContaining([
        'name',
        'keywords',
        'price.amount',
        'quantity',
        'category',
        'condition',
      ]),
    })
    const euros = putUp({ price: { amount: 1, currency: 'EUR' } })
    expect(await refusal(euros)).toMatchObject({ code: 'CURRENCY_MISMATCH', definite: true })
    const nameless = client.confirm({ context: null, purchaseId: 'p' }, withDeadline())
    expect(await refusal(nameless)).toMatchObject({ fields: ['context.requestId'] })
  })

  test('a price changes for its seller, from the version that was seen', async () => {
    const { id } = await putUp()
    const change = { sellerId: seller, itemId: id, price: usd(5), ifVersion: 1 }
    const changed = await client.changePrice({ context: once(), ...change }, withDeadline())
    expect(changed.item).toMatchObject({ price: usd(5), version: 2 })
    const again = await refusal(client.changePrice({ context: once(), ...change }, withDeadline()))
    expect(again).toMatchObject({ code: 'VERSION_MISMATCH', definite: true })
    const other = { ...change, sellerId: 8, ifVersion: 0 }
    const foreign = await refusal(client.changePrice({ context: once(), ...other }, withDeadline()))
    expect(foreign).toMatchObject({ code: 'ITEM_NOT_FOUND' })
  })

  test('units are added and taken away within their limits', async () => {
    const { id } = await putUp({ quantity: 2 })
    const change = (units: number) =>
      client.changeUnits(
        { context: once(), sellerId: seller, itemId: id, change: units },
        withDeadline(),
      )
    expect((await change(-2)).item).toMatchObject({ quantity: 0, version: 2 })
    expect(await refusal(change(-1))).toMatchObject({ code: 'TOO_FEW_UNITS' })
    expect(await refusal(change(1_000_001))).toMatchObject({ code: 'INVALID_ARGUMENT' })
    expect((await change(1_000_000)).item).toMatchObject({ quantity: 1_000_000 })
    expect(await refusal(change(1))).toMatchObject({ code: 'QUANTITY_LIMIT' })
  })

  test("a seller's own items: newest first, in pages, on sale or sold out", async () => {
    const mine = []
    for (let i = 0; i < 5; i += 1) mine.push(await putUp({ sellerId: 77, quantity: i % 2 }))
    const page = async (availability: 'ALL' | 'ON_SALE' | 'SOLD_OUT', limit: number, cursor = '') =>
      client.listSellerItems(
        { context: anyReplica, sellerId: 77, availability, limit, cursor },
        withDeadline(),
      )
    const newestFirst = mine.map(({ id }) => id).reverse()
    const first = await page('ALL', 3)
    const second = await page('ALL', 3, first.nextCursor)
    expect([...first.items, ...second.items].map(({ id }) => id)).toEqual(newestFirst)
    expect(second.nextCursor).toBe('')
    expect((await page('ON_SALE', 9)).items).toHaveLength(2)
    expect((await page('SOLD_OUT', 9)).items).toHaveLength(3)
    const foreign = await refusal(page('ON_SALE', 3, first.nextCursor))
    expect(foreign).toMatchObject({ code: 'INVALID_ARGUMENT', fields: ['cursor'] })
  })
})

describe('costly reads', () => {
  /** While this runs, whatever reads the table takes as long as it may. */
  async function whileLocked(
    table: string,
    work: (waitingSince: () => Promise<string[]>) => Promise<void>,
  ): Promise<void> {
    const waiting = `SELECT waitstart::text FROM pg_locks
      WHERE relation = '${table}'::regclass AND waitstart IS NOT NULL`
    await withDatabase(dataDir, 'products-0', async (connection) => {
      await connection.query(`BEGIN; LOCK TABLE ${table}`)
      await work(async () => (await connection.query(waiting)).rows.map((row) => row.waitstart))
    })
  }
  /** Resolves when all have been answered, whatever the answer. */
  const listOften = (times: number, request: (n: number) => SearchRequest) =>
    Promise.allSettled(
      Array.from({ length: times }, (_, n) =>
        client.listSellerItems({ ...request(n), sellerId: seller }, withDeadline()),
      ),
    )

  test('what buyers have looked at since a restart needs no SQL, and still changes', async () => {
    const { id } = await putUp({ sellerId: 160, category: 79 })
    await stop()
    await start()
    const look = async () => [
      (await client.search({ category: 79, keywords: [] }, withDeadline())).items[0]?.quantity,
      (await itemNow(id)).quantity,
      (await client.getSellerRating({ sellerId: 160 }, withDeadline())).itemsSold,
    ]
    expect(await look()).toEqual([5, 5, 0])
    await whileLocked('state.items', () =>
      whileLocked('state.sellers', async () => expect(await look()).toEqual([5, 5, 0])),
    )
    await reserve('looked-at', id, 2)
    await confirm('looked-at')
    expect(await look()).toEqual([3, 3, 2])
  })

  test('"bought together" reads none of the sales of a bestseller for another item', async () => {
    await withDatabase(dataDir, 'products-0', async (connection) => {
      await connection.query(`BEGIN;
        INSERT INTO state.sales
          SELECT 1000 + n, 'p' || n, 1, 3, 7, 4, '', 1, 1, 0, 0, 0 FROM generate_series(1, 5000) AS n;
        DELETE FROM state.sales WHERE serial <> 1;
        ANALYZE state.sales`)
      const fetched = async () => {
        const { rows } = await connection.query(`SELECT seq_tup_read + idx_tup_fetch AS n
          FROM pg_stat_xact_user_tables WHERE relname = 'sales'`)
        return rows[0].n
      }
      const before = await fetched()
      const source = { pool: connection as never, rows: noCommittedRows }
      const ids = [{ category: 3, serial: 2 }]
      await rankingQueries.listBoughtTogether.answer({ ids } as never, source, {} as never)
      expect((await fetched()) - before).toBeLessThan(10)
    })
  })

  test('a list that takes too long is answered, and not repeated', async () => {
    await whileLocked('state.items', async () => {
      const tooBroad = { code: 'TOO_BROAD', definite: true }
      const listing = client.listSellerItems(
        { sellerId: seller, availability: 'SOLD_OUT' },
        withDeadline(),
      )
      expect(await refusal(listing)).toMatchObject(tooBroad)
    })
  })

  test.each(['listSellerItems', 'listCatalogue'] as const)(
    'a page of %s without a filter is asked for again when the database was busy',
    async (method) => {
      const { id } = await putUp({})
      let page: ReturnType<(typeof client)[typeof method]> | undefined
      await whileLocked('state.items', async (waitingSince) => {
        page = client[method]({ sellerId: seller }, withDeadline())
        const attempts = new Set()
        await until(async () => {
          for (const since of await waitingSince()) attempts.add(since)
          return attempts.size > 1
        }, 'the first attempt has timed out, and the second one waits')
      })
      expect((await page)?.items.map((item) => item.id)).toContain(id)
    },
  )

  test('whoever sends hundreds at once waits for itself, and others can search [Q10]', async () => {
    const { id } = await putUp({ category: 31 })
    const others = { context: { address: '192.0.2.2' }, category: 31 }
    let answered: Promise<PromiseSettledResult<unknown>[]> | undefined
    await whileLocked('state.items', async () => {
      const address = '192.0.2.1'
      answered = listOften(300, () => ({ context: { address } }))
      // These wait for the lock. The row that this search finds is in memory.
      const { items } = await client.search(others, withDeadline())
      expect(items).toMatchObject([{ id }])
    })
    const codes = (await answered)?.map((one) => one.status === 'rejected' && one.reason.code)
    expect(codes).toContain('RATE_LIMITED')
  })

  test('hundreds of them leave connections for other reads', async () => {
    let areAnswered = false
    let answered: Promise<unknown> | undefined
    await whileLocked('state.items', async () => {
      const from = (n: number) => ({ context: { address: `192.0.2.${n % 10}` } })
      answered = listOften(300, from).then(() => {
        areAnswered = true
      })
      // Not from memory: this seller has no row.
      const rating = await client.getSellerRating({ sellerId: 987_654 }, withDeadline())
      expect([rating.itemsSold, areAnswered]).toEqual([0, false])
    })
    await answered
  })
})

describe('search', () => {
  /** Each test uses its own category. */
  const search = async (category: number, request: SearchRequest = {}) =>
    client.search({ context: anyReplica, category, limit: 20, ...request }, withDeadline())
  const namesIn = async (category: number, request: SearchRequest = {}) =>
    (await search(category, request)).items.map(({ name }) => name)

  test('without keywords: newest first; what is sold out is not shown', async () => {
    await putUp({ category: 20, name: 'one' })
    await putUp({ category: 20, name: 'two' })
    const gone = await putUp({ category: 20, name: 'three', quantity: 0 })
    expect(await namesIn(20)).toEqual(['two', 'one'])
    expect(await itemNow(gone.id)).toMatchObject({ quantity: 0 })
  })

  test('filters: condition and price range', async () => {
    await putUp({ category: 21, name: 'cheap', price: usd(10), condition: 'USED' })
    await putUp({ category: 21, name: 'fair', price: usd(100) })
    await putUp({ category: 21, name: 'dear', price: usd(1000) })
    expect(await namesIn(21, { condition: 'USED' })).toEqual(['cheap'])
    expect(await namesIn(21, { minPrice: 100 })).toEqual(['dear', 'fair'])
    expect(await namesIn(21, { minPrice: 11, maxPrice: 999 })).toEqual(['fair'])
    expect(await namesIn(21, { maxPrice: 0 })).toEqual([])
    const empty = await refusal(search(21, { minPrice: 2, maxPrice: 1 }))
    expect(empty).toMatchObject({ code: 'INVALID_ARGUMENT', fields: ['minPrice'] })
  })

  test('keywords: first those that match, then what resembles them, typos included', async () => {
    await putUp({ category: 22, name: 'Garden table', keywords: ['garden', 'TABLE'] })
    await putUp({ category: 22, name: 'Table lamp', keywords: ['lamp'] })
    await putUp({ category: 22, name: 'Coffee table', keywords: ['table'] })
    await putUp({ category: 22, name: 'Bicycle', keywords: ['bike'] })
    expect(await namesIn(22, { keywords: ['Table', 'garden'] })).toEqual([
      'Garden table',
      'Coffee table',
      'Table lamp',
    ])
    expect(await namesIn(22, { keywords: ['bicycel'] })).toEqual(['Bicycle'])
    expect(await namesIn(22, { keywords: ['BIKE'] })).toEqual(['Bicycle'])
    expect(await namesIn(22, { keywords: ['zzzz'] })).toEqual([])
  })

  test('an item is found at a similarity of 0.4, below PostgreSQL’s default', async () => {
    await putUp({ category: 23, name: 'Wardrobe', keywords: [] })
    // word_similarity('warderob', 'wardrobe') = 5/9
    expect(await namesIn(23, { keywords: ['warderob'] })).toEqual(['Wardrobe'])
    expect(await namesIn(23, { keywords: ['wales'] })).toEqual([])
  })

  test('singular and plural find each other; words of three letters resemble nothing', async () => {
    const names = ['Battery', 'Batteries', 'Knife', 'Knives', 'Beeswax']
    for (const name of names) await putUp({ category: 27, name, keywords: [] })
    expect(await namesIn(27, { keywords: ['battery'] })).toEqual(['Battery', 'Batteries'])
    expect(await namesIn(27, { keywords: ['batteries'] })).toEqual(['Batteries', 'Battery'])
    expect(await namesIn(27, { keywords: ['knife'] })).toEqual(['Knife', 'Knives'])
    expect(await namesIn(27, { keywords: ['knives'] })).toEqual(['Knives', 'Knife'])
    expect(await namesIn(27, { keywords: ['bed'] })).toEqual([])
    expect(await namesIn(27, { keywords: ['bee'] })).toEqual(['Beeswax'])
  })

  test('follows every change of price and stock at once', async () => {
    const { id } = await putUp({ category: 28, name: 'Quilt', quantity: 1 })
    const cheap = () => namesIn(28, { keywords: ['quilt'], maxPrice: 10 })
    expect(await cheap()).toEqual([])
    await client.changePrice(
      { context: once(), sellerId: seller, itemId: id, price: usd(5) },
      withDeadline(),
    )
    expect(await cheap()).toEqual(['Quilt'])
    await reserve('quilt', id)
    expect(await cheap()).toEqual([])
    await release('quilt')
    expect(await cheap()).toEqual(['Quilt'])
  })

  test('words beyond ASCII, and words without a single letter', async () => {
    await putUp({ category: 24, name: 'Кроссовки красные', keywords: ['обувь'] })
    await putUp({ category: 24, name: 'Book', keywords: ['c++', '★'] })
    expect(await namesIn(24, { keywords: ['кросовки'] })).toEqual(['Кроссовки красные'])
    expect(await namesIn(24, { keywords: ['ОБУВЬ'] })).toEqual(['Кроссовки красные'])
    expect(await namesIn(24, { keywords: ['★'] })).toEqual(['Book'])
    expect(await namesIn(24, { keywords: ['C++'] })).toEqual(['Book'])
    expect(await namesIn(24, { keywords: ['!'] })).toEqual([])
  })

  test('pages follow the rank without gaps or repetitions', async () => {
    const words = [['lamp'], ['lamp', 'desk'], [], ['desk']]
    for (let i = 0; i < 13; i += 1) {
      await putUp({ category: 25, name: `Desk lamp ${i}`, keywords: words[i % 4] ?? [] })
    }
    for (const keywords of [[], ['lamp', 'desk'], ['lamp']]) {
      const all = await search(25, { keywords })
      expect(all.items).toHaveLength(13)
      expect(all.nextCursor).toBe('')
      const paged: string[] = []
      let cursor = ''
      do {
        const page = await search(25, { keywords, limit: 3, cursor })
        paged.push(...page.items.map(({ id }) => id))
        cursor = page.nextCursor
      } while (cursor !== '')
      expect(paged).toEqual(all.items.map(({ id }) => id))
    }
    const { nextCursor } = await search(25, { keywords: ['lamp'], limit: 3 })
    const foreign = await refusal(search(25, { keywords: ['desk'], cursor: nextCursor }))
    expect(foreign).toMatchObject({ code: 'INVALID_ARGUMENT', fields: ['cursor'] })
  })

  test('of equals, the better liked comes first, then the newer', async () => {
    const names = ['old', 'liked', 'disliked', 'new']
    const [, liked, disliked] = await Promise.all(
      names.map((name) =>
        putUp({ category: 26, name: 'Mug', keywords: [name.slice(0, 8), 'mug'] }),
      ),
    )
    if (liked === undefined || disliked === undefined) throw new Error('not put up')
    for (const [purchase, item, up] of [
      ['mug-1', liked, true],
      ['mug-2', disliked, false],
    ] as const) {
      await reserve(purchase, item.id)
      await confirm(purchase)
      await vote(item.id, up)
    }
    const { items } = await search(26, { keywords: ['mug'] })
    expect(items.at(0)?.id).toBe(liked.id)
    expect(items.at(-1)?.id).toBe(disliked.id)
    const [second, third] = items.slice(1, 3).map(({ id }) => Number(id.split('-')[1]))
    expect(second).toBeGreaterThan(third ?? 0)
  })
})

describe('purchases', () => {
  test('reserve, confirm: sales, counts, the right to vote', async () => {
    const { id } = await putUp({ sellerId: 50, name: 'Clock', price: usd(900) })
    const reserved = await reserve('clock', id, 2, 1000)
    const line = { itemId: id, sellerId: 50, name: 'Clock', quantity: 2, price: usd(900) }
    expect(reserved).toEqual({
      state: 'HELD',
      lines: [{ ...line, soldBy: '', idAtPartner: '', wordsHash: '' }],
      month: '',
      postage: [],
      replayed: false,
    })
    expect(await itemNow(id)).toMatchObject({ quantity: 3, version: 1 })
    expect(await refusal(vote(id, true))).toMatchObject({ code: 'NOT_PURCHASED', definite: true })
    expect(await confirm('clock')).toMatchObject({ state: 'CONFIRMED', lines: reserved.lines })
    expect(await confirm('clock')).toMatchObject({ state: 'CONFIRMED' })

    const { sales } = await client.listSales({ context: anyReplica, sellerId: 50 }, withDeadline())
    expect(sales).toEqual([
      {
        id: expect.any(Number),
        purchaseId: 'clock',
        itemId: id,
        name: 'Clock',
        quantity: 2,
        price: usd(900),
        soldAtMs: expect.any(Number),
        refunded: 0,
        returned: 0,
      },
    ])
    expect((await vote(id, true)).item).toMatchObject({ up: 1, down: 0, version: 1 })
    expect(await refusal(vote(id, false))).toMatchObject({ code: 'ALREADY_VOTED' })
    const rating = await client.getSellerRating(
      { context: anyReplica, sellerId: 50 },
      withDeadline(),
    )
    expect(rating).toEqual({ sellerId: 50, up: 1, down: 0, itemsSold: 2 })
  })

  test('an unknown seller has a rating of zeros', async () => {
    const rating = await client.getSellerRating(
      { context: anyReplica, sellerId: 999 },
      withDeadline(),
    )
    expect(rating).toEqual({ sellerId: 999, up: 0, down: 0, itemsSold: 0 })
  })

  test('sales come newest first, in pages, whatever the ids and however fast they follow', async () => {
    const { id } = await putUp({ sellerId: 51, quantity: 10 })
    const sold = ['page-m', 'page-c', 'page-x', 'page-a', 'page-q']
    for (const purchaseId of sold) {
      await reserve(purchaseId, id)
      await confirm(purchaseId)
    }
    const seen: string[] = []
    let cursor = ''
    do {
      const page = await client.listSales(
        { context: anyReplica, sellerId: 51, limit: 2, cursor },
        withDeadline(),
      )
      seen.push(...page.sales.map(({ purchaseId }) => purchaseId))
      cursor = page.nextCursor
    } while (cursor !== '')
    expect(seen).toEqual(sold.toReversed())
  })

  test('what is not there, or costs more, is refused and named', async () => {
    const { id } = await putUp({ quantity: 1, price: usd(500) })
    const lines = [{ itemId: id, available: 1, price: usd(500) }]
    expect(await refusal(reserve('short', id, 2))).toEqual({
      code: 'OUT_OF_STOCK',
      definite: true,
      fields: [],
      details: { lines },
    })
    const dear = await refusal(reserve('dear', id, 1, 499))
    expect(dear).toMatchObject({ code: 'PRICE_CHANGED', details: { lines } })
    const none = await refusal(reserve('none', '3-999999'))
    expect(none).toMatchObject({ code: 'ITEM_NOT_FOUND' })
    expect(await itemNow(id)).toMatchObject({ quantity: 1 })
  })

  test('release gives the units back; a tombstone refuses a late reserve', async () => {
    const { id } = await putUp({ quantity: 3 })
    await reserve('back', id, 3)
    expect(await refusal(reserve('late', id))).toMatchObject({ code: 'OUT_OF_STOCK' })
    expect(await release('back')).toMatchObject({ state: 'RELEASED' })
    expect(await release('back')).toMatchObject({ state: 'RELEASED' })
    expect(await itemNow(id)).toMatchObject({ quantity: 3 })
    expect(await refusal(confirm('back'))).toMatchObject({ code: 'ILLEGAL_TRANSITION' })
    expect(await release('never')).toEqual({
      state: 'RELEASED',
      lines: [],
      month: '',
      postage: [],
      replayed: false,
    })
    expect(await refusal(reserve('never', id))).toMatchObject({ code: 'PURCHASE_ABANDONED' })
    expect(await refusal(confirm('unheard'))).toMatchObject({ code: 'PURCHASE_NOT_FOUND' })
  })

  test('12 buyers race for 5 units: 5 have one, 7 are refused', async () => {
    const { id } = await putUp({ quantity: 5 })
    const races = Array.from({ length: 12 }, (_, i) => reserve(`race-${i}`, id, 1, 1999, i + 1))
    const results = await Promise.allSettled(races)
    const refused = results.filter(({ status }) => status === 'rejected')
    expect(refused).toHaveLength(7)
    for (const { reason } of refused as PromiseRejectedResult[]) {
      expect(reason).toMatchObject({ code: 'OUT_OF_STOCK', definite: true })
    }
    expect(await itemNow(id)).toMatchObject({ quantity: 0 })
  })
})

describe('repeated requests', () => {
  test('return the first answer, and have one effect', async () => {
    const context = once('repeat-create')
    const first = await putUp({ context, sellerId: 60 })
    const request = {
      context,
      sellerId: 60,
      name: 'Red shoe',
      category: 3,
      keywords: ['Shoe', 'red'],
      condition: 'NEW',
      price: usd(1999),
      quantity: 5,
    } as const
    const again = await client.createItem(
      { ...request, keywords: [...request.keywords] },
      withDeadline(),
    )
    expect(again).toEqual({ item: first, replayed: true })
    const { items } = await client.listSellerItems(
      { context: anyReplica, sellerId: 60 },
      withDeadline(),
    )
    expect(items).toHaveLength(1)
  })

  test('at the same time, too', async () => {
    const { id } = await putUp({ quantity: 100 })
    const context = once('repeat-at-once')
    const change = { context, sellerId: seller, itemId: id, change: -1 }
    const replies = await Promise.all(
      Array.from({ length: 10 }, () => client.changeUnits(change, withDeadline())),
    )
    expect(replies.filter(({ replayed }) => !replayed)).toHaveLength(1)
    expect(new Set(replies.map(({ item }) => item?.quantity))).toEqual(new Set([99]))
    expect(await itemNow(id)).toMatchObject({ quantity: 99 })
  })

  test('have one effect, also if an older server has sent the first under another id', async () => {
    const { id } = await putUp({ quantity: 10 })
    const change = { sellerId: seller, itemId: id, change: -1 }
    const former = once()
    await client.changeUnits({ ...change, context: former }, withDeadline())
    const context = { ...once(), formerRequestId: former.requestId }
    const again = await client.changeUnits({ ...change, context }, withDeadline())
    expect(again).toMatchObject({ replayed: true, item: { quantity: 9 } })
  })

  test('a refusal is repeated as well, although by now it would succeed', async () => {
    const { id } = await putUp({ quantity: 0 })
    const lines = [{ itemId: id, quantity: 1, ceiling: usd(1999) }]
    const request = { context: once(), purchaseId: 'stubborn', buyerId: buyer, lines }
    expect(await refusal(client.reserve(request, withDeadline()))).toMatchObject({
      code: 'OUT_OF_STOCK',
    })
    await client.changeUnits(
      { context: once(), sellerId: seller, itemId: id, change: 1 },
      withDeadline(),
    )
    expect(await refusal(client.reserve(request, withDeadline()))).toMatchObject({
      code: 'OUT_OF_STOCK',
      details: { replayed: true },
    })
  })

  test('another body under the same id is refused', async () => {
    const context = { ...once('fingerprinted'), fingerprint: 'one' }
    await putUp({ context })
    const other = putUp({ context: { ...context, fingerprint: 'two' }, name: 'Blue shoe' })
    expect(await refusal(other)).toMatchObject({ code: 'IDEMPOTENCY_MISMATCH', definite: true })
  })
})

describe('the replica', () => {
  test('reports the status of its group', async () => {
    const { json } = await client.getStatus({}, withDeadline())
    expect(JSON.parse(json)).toMatchObject({ protocol: 'raft', self: 0, writable: true })
  })

  test('a restart keeps everything: stock, reservations, votes, answers', async () => {
    const kept = await putUp({ sellerId: 70, category: 30, context: once('before-restart') })
    await reserve('held-over', kept.id, 2)
    await reserve('sold', kept.id, 1)
    await confirm('sold')
    await vote(kept.id, false)
    const before = await itemNow(kept.id)
    const sales = await client.listSales({ context: anyReplica, sellerId: 70 }, withDeadline())

    await stop()
    await start()

    expect(await itemNow(kept.id)).toEqual(before)
    expect(await client.listSales({ context: anyReplica, sellerId: 70 }, withDeadline())).toEqual(
      sales,
    )
    const again = await putUp({ sellerId: 70, category: 30, context: once('before-restart') })
    expect(again).toEqual(kept)
    expect(await release('held-over')).toMatchObject({ state: 'RELEASED' })
    expect(await itemNow(kept.id)).toMatchObject({ quantity: before.quantity + 2 })
    expect(await refusal(vote(kept.id, true))).toMatchObject({ code: 'ALREADY_VOTED' })
    const found = await client.search(
      { context: { local: true }, category: 30, keywords: ['shoe'] },
      withDeadline(),
    )
    expect(found.items.map(({ id }) => id)).toEqual([kept.id])
    const next = await putUp({ category: 30 })
    expect(Number(next.id.split('-')[1])).toBeGreaterThan(Number(kept.id.split('-')[1]))
  })
})

describe('answers that would not fit into a message', () => {
  const name = '🧸'.repeat(200)
  const sellerId = 77
  const keyHash = 'a'.repeat(64)
  const run = (sql: string) =>
    withDatabase(dataDir, 'products-0', (connection) => connection.query(sql))
  const lines = `(
    SELECT jsonb_agg(jsonb_build_object(
      'serial', n, 'category', 3, 'name', '${name}', 'sku', '', 'price', 1, 'sale', n,
      'quantity', 1, 'shipped', 0, 'cancelled', 0, 'returned', 0, 'refunded', 0))
    FROM generate_series(1, 100) AS n)`
  let storeId = 0

  beforeAll(async () => {
    const store = { sellerId, keyHash, name: 'Store', answerWithinSeconds: 60, waitSeconds: 60 }
    storeId = JSON.parse(
      (await client.openStore({ context: once(), ...store }, withDeadline())).json,
    ).id
  })

  test('a till gets all its 5,000 shelves', async () => {
    const { id } = await putUp({ name, sellerId, quantity: 0 })
    await run(`
      CREATE TEMP TABLE copies AS SELECT items.*, n FROM state.items, generate_series(1, 5000) AS n
        WHERE serial = ${id.split('-')[1]};
      UPDATE copies SET serial = 1000000 + n;
      ALTER TABLE copies DROP n;
      INSERT INTO state.items TABLE copies;
      INSERT INTO state.shelves (store_id, serial, seller_id, own, online, promised, recall,
                                 recall_online, sold, corrected, count_round, position, stocked_position)
        SELECT ${storeId}, 1000000 + n, ${sellerId}, 1, 0, 0, 0, 0, 0, 0, 0, n, 0
        FROM generate_series(1, 5000) AS n;
      UPDATE state.stores SET position = 5000 WHERE id = ${storeId}`)
    await stop()
    await start()
    const read = async (known: object) =>
      JSON.parse(
        (await getWholeUpdate(client, { storeId, keyHash, ...known }, withDeadline().deadline))
          .json,
      )
    const whole = await read({})
    expect([whole.isWhole, whole.position, whole.shelves.length]).toEqual([true, 5_000, 5_000])
    const later = await read({ epoch: whole.epoch, position: 3_500 })
    expect([later.isWhole, later.position, later.shelves.length]).toEqual([false, 5_000, 1_500])
    await run('DELETE FROM state.shelves; DELETE FROM state.items WHERE serial > 1000000')
  })

  test('a till gets all its pickups, each with 99 lines that others bring', async () => {
    await run(`
      INSERT INTO state.seller_orders (id, seller_id, purchase_id, state, has_open_return, is_due, pickup,
          lines, postage, postage_state, shipments, returns, refunds, refund_count, is_restored, placed_at_ms)
        SELECT 8000 + n, ${sellerId}, 'q' || n, 'open', false, false, '{}', ${lines}, 0, 'paid', '[]', '[]', '[]', 0, false, 0
        FROM generate_series(1, 50) AS n;
      INSERT INTO state.store_orders (id, order_id, seller_id, purchase_id, state, store_id, offer, lines, passed_by, placed_at_ms)
        SELECT id, id, seller_id, purchase_id, 'accepted', ${storeId}, id, jsonb_build_array(lines -> 0), '[]', 0
        FROM state.seller_orders WHERE id BETWEEN 8001 AND 8200;
      UPDATE state.stores SET orders = (
        SELECT jsonb_agg(jsonb_build_object('id', 8000 + n, 'lines', 1)) FROM generate_series(1, 50) AS n)
      WHERE id = ${storeId}`)
    const { json } = await getWholeUpdate(client, { storeId, keyHash }, withDeadline().deadline)
    await run(`
      UPDATE state.stores SET orders = '[]' WHERE id = ${storeId};
      DELETE FROM state.store_orders WHERE id BETWEEN 8001 AND 8200;
      DELETE FROM state.seller_orders WHERE id BETWEEN 8001 AND 8200`)
    const { orders } = JSON.parse(json)
    expect([orders.length, orders[49].fromSeller.length]).toEqual([50, 99])
    expect(orders[49].lines).toEqual([{ itemId: '3-1', name, quantity: 1 }])
    expect(orders[49].fromSeller[0]).toEqual({
      itemId: '3-2',
      name: `${'🧸'.repeat(12)}…`,
      quantity: 1,
    })
  })

  test('lists of large orders and receipts have shorter pages, and miss nothing', async () => {
    await run(`
      INSERT INTO state.reports (store_id, number, id, kind, at_ms, sold)
        SELECT ${storeId}, n, 'r', 'sale', 0, ${lines} FROM generate_series(1, 60) AS n;
      INSERT INTO state.store_orders (id, seller_id, purchase_id, state, offer, lines, passed_by, placed_at_ms)
        SELECT 9000 + n, ${sellerId}, 'p', 'refunding', 0, ${lines}, '[]', 0
        FROM generate_series(1, 60) AS n;
      INSERT INTO state.seller_orders (id, seller_id, purchase_id, state, has_open_return, is_due,
          lines, postage, postage_state, shipments, returns, refunds, refund_count, is_restored, placed_at_ms)
        SELECT 9000 + n, ${sellerId}, 'p' || n, 'open', false, false, ${lines}, 0, 'paid', '[]', '[]', '[]', 0, false, 0
        FROM generate_series(1, 60) AS n`)
    for (const list of [client.listReceipts, client.listStoreOrders, client.searchSellerOrders]) {
      const found = new Set<string>()
      let cursor = ''
      do {
        const page = await list({ sellerId, storeId, cursor, limit: 100 }, withDeadline())
        for (const one of 'json' in page ? page.json : page.orders) found.add(JSON.stringify(one))
        cursor = page.nextCursor
      } while (cursor !== '')
      expect(found.size).toBe(60)
    }
    expect((await client.listOrdersToRefund({ limit: 100 }, withDeadline())).json.length).toBe(20)
  })
})

// Last, because it adds many items.
test('a search that is too dear is answered with what it has found [Q9]', async () => {
  const name = [...'abcdefghijklmnopqrstuvwx'].join(' ')
  const first = await putUp({ name, category: 40, keywords: [] })
  // Copying its row is several times quicker than putting up so many.
  await withDatabase(dataDir, 'products-0', (connection) =>
    connection.query(`
      CREATE TEMP TABLE copies AS SELECT items.*, number
        FROM state.items, generate_series(1, 66000) AS number
        WHERE serial = ${first.id.split('-')[1]};
      UPDATE copies SET serial = serial + number;
      ALTER TABLE copies DROP number;
      INSERT INTO state.items TABLE copies;
      UPDATE state.counters SET value = value + 66000 WHERE name = 'item_serial'`),
  )
  await stop()
  await start()
  const { id } = await putUp({ name, category: 41 })
  const search = (text: string) => client.search({ keywords: [text], category: 41 }, withDeadline())
  expect(await search(name)).toMatchObject({ items: [{ id }], partial: true })
  expect(await search('a')).toMatchObject({ items: [{ id }], partial: false })
})
