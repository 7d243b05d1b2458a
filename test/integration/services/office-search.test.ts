/** The queries and indexes of the office's search, in a database whose locale has odd rules. */
import type { Client, Pool } from 'pg'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { pickupCode } from '../../../common/orders/orders.ts'
import { customersApplication } from '../../../db-customers/application.ts'
import { managedAccountQueries } from '../../../db-customers/office/accounts.ts'
import { accountSearchQueries } from '../../../db-customers/office/search.ts'
import { productsApplication } from '../../../db-products/application.ts'
import { orderSearchQueries } from '../../../db-products/office/search.ts'
import {
  noCommittedRows,
  type ReadSource,
} from '../../../platform/postgres/tables/committed-rows.ts'
import { tidyEmail } from '../../../roles/api/email-address.ts'
import { type Schema, upgradeSql } from '../../../replication/state-machine/migrations.ts'
import { stateVersion } from '../../../replication/state-machine/versions.ts'
import { connectTo, scratchPostgres } from '../postgres/postgres-fixture.ts'

const postgres = scratchPostgres()
const context = { currency: 'USD' } as never
let customers: Client
let products: Client

/** In Turkish, the lower case of `I` is `ı`, and punctuation hardly counts for the order. */
async function turkishDatabase(name: string, schema: Schema): Promise<Client> {
  const admin = await postgres().connect('admin')
  await admin.query(
    `CREATE DATABASE ${name} TEMPLATE template0 LOCALE_PROVIDER icu ICU_LOCALE 'tr'`,
  )
  await admin.end()
  const client = await connectTo(postgres(), name)
  await client.query(upgradeSql(schema, stateVersion))
  return client
}

beforeAll(async () => {
  customers = await turkishDatabase('customers', customersApplication())
  products = await turkishDatabase('products', productsApplication('USD'))
  // As the connections of a products replica have it.
  await products.query('SET enable_seqscan = off; SET random_page_cost = 1.1')
})
afterAll(() => Promise.all([customers.end(), products.end()]))

const sourceOf = (client: Client): ReadSource => ({
  pool: client as unknown as Pool,
  rows: noCommittedRows,
})

function search(text: string, role: 'buyer' | 'seller' = 'buyer') {
  const request = { role, text, email: tidyEmail(text), limit: 10 }
  return accountSearchQueries.searchAccounts.answer(request, sourceOf(customers), context)
}

const idsOf = async (text: string, role?: 'seller') =>
  (await search(text, role)).accounts.map(({ account }) => account?.account?.id)

const ordersOf = (text: string) =>
  orderSearchQueries.searchManagedOrders.answer({ text, limit: 10 }, sourceOf(products), context)

/** Values are SQL, with `n` for the id. */
const inserts = {
  account: (name: string, role = 'buyer') => `
    INSERT INTO state.accounts SELECT '${role}', n, 'u' || n, 'u' || n, ${name}, '', 0, 0, 'standard'`,
  email: (address: string) => `INSERT INTO state.emails SELECT 'buyer', n, ${address}, NULL, 1`,
  address: (name: string) => `
    INSERT INTO state.addresses SELECT 'a' || n, n, jsonb_build_object('name', ${name}), 1, 1`,
  note: (name: string, buyer = 'n') => `
    INSERT INTO state.notes SELECT 'p' || n, 0, 'p' || n, ${buyer}, '',
      jsonb_build_object('collector', ${name}, 'email', 'With.Purchase' || ${buyer} || '@x.example')`,
  order: (shipments: string, state = "'shipped'") => `
    INSERT INTO state.seller_orders (id, seller_id, purchase_id, buyer_id, state, has_open_return,
      is_due, lines, postage, postage_state, pickup, shipments, returns, refunds, refund_count,
      is_restored, placed_at_ms)
    SELECT n, 1, 'p' || md5(n::text), n, ${state}, false, false, '[]', 0, 'paid',
      '{"storeId": 1, "name": "Quay", "where": ""}', ${shipments}, '[]', '[]', 0, false, n`,
}

const add = (client: Client, sql: string, from: number, to = from) =>
  client.query(`${sql} FROM generate_series(${from}, ${to}) AS n`)

const shipment = (number: string): string => `jsonb_build_object(
  'lines', '[]'::jsonb, 'carrier', '', 'store', NULL, 'atMs', 0, 'trackingNumber', ${number})`

let lastId = 0

/** A buyer without a name, who has had a parcel sent to this one. */
async function recipient(name: string): Promise<number> {
  lastId += 1
  await add(customers, inserts.account("'Customer'"), lastId)
  await add(customers, inserts.address(customers.escapeLiteral(name)), lastId)
  return lastId
}

describe('a name', () => {
  it.each([
    ['Anna Maria Müller', ['an', 'MARIA', 'muller', 'Mueller', 'MÜL', 'anna müller', 'Müller, A']],
    ['Jörg Schroeder-Weiß', ['jorg', 'Schröder', 'WEISS', 'weiß', 'schroeder weiss']],
    ['María del Carmen de la García López', ['garcia', 'lopez', 'carmen', 'maria del c']],
    ['Siobhán O’Brien', ["o'brien", 'obrien', 'brien']],
    ['ISIDOR IŞIK', ['isidor', 'ışık', 'İşik']],
    ['Łukasz Søndergård', ['lukasz', 'sonder', 'SØNDERGÅ']],
    ['Юлия Ёлкина', ['юл', 'ЕЛКИНА']],
    ['Οδυσσέας Παπάς', ['οδυσσεας', 'ΠΑΠΑΣ']],
    ['山田 タロウ', ['山', 'タロ']],
    ['100% Wool_Works\\', ['100%', 'wool_w', 'wool_works\\']],
    ['ﷺ'.repeat(100), ['ﷺ']],
  ])('%s is found by its words, whatever their case and accents [X13]', async (name, texts) => {
    const id = await recipient(name)
    for (const text of texts) {
      const { accounts } = await search(text)
      const found = accounts.find(({ account }) => account?.account?.id === id)
      expect(found?.foundBy, text).toBe(name)
    }
  })

  it('is not found by its middle, a wildcard, or the name of those who have none', async () => {
    await recipient('Quentin Zabel')
    for (const text of ['uentin', '%', 'q%', 'qu_ntin', '\\', '%abel', 'Customer', '.', '™']) {
      expect(await idsOf(text), text).toEqual([])
    }
  })

  it('of a shop finds the seller, until the shop has another', async () => {
    await add(customers, inserts.account("'The Old Bäckerei'", 'seller'), 900)
    expect([await idsOf('backer', 'seller'), await idsOf('backer')]).toEqual([[900], []])
    await customers.query("UPDATE state.accounts SET name = '!!!' WHERE id = 900")
    expect([await idsOf('backer', 'seller'), await idsOf('!!', 'seller')]).toEqual([[], [900]])
  })

  it('that is left while its account is being erased finds nobody [X13]', async () => {
    const id = await recipient('Xenia Gone')
    await customers.query(`UPDATE state.accounts SET deletion = 'erasing' WHERE id = ${id}`)
    expect(await idsOf('xenia')).toEqual([])
  })
})

it('an email address is found by its beginning, also in an international domain [X13]', async () => {
  const [id, other] = [await recipient('A'), await recipient('B')]
  await add(customers, inserts.email("'INES_k@xn--mller-kva.de'"), id)
  await add(customers, inserts.email("'ines_k@xn--bcher-kva.de'"), other)
  expect(await idsOf('Ines_')).toEqual([other, id])
  for (const text of ['ines_k@m', 'ines_k@Mül', 'ines_k@müller.d', 'ines_k@xn--ml']) {
    expect(await idsOf(text), text).toEqual([id])
  }
  expect([await idsOf('in_s'), await idsOf('ines_k@q')]).toEqual([[], []])
  await add(customers, inserts.note("''"), id)
  expect(await idsOf('with.pur')).toEqual([id])
})

it('a generated username is found only from `buyer-` on', async () => {
  for (const key of ['bob', 'buyer-0123456789abcdef', 'byron']) {
    const id = await recipient('C')
    await customers.query("INSERT INTO state.usernames VALUES ('buyer', $1, $2)", [key, id])
  }
  const found = async (usernameKey: string) => {
    const request = { role: 'buyer', which: 'ALL_ACCOUNTS', usernameKey, email: '' } as const
    const page = { ...request, cursor: Number.MAX_SAFE_INTEGER, limit: 10 }
    const { answer } = managedAccountQueries.findAccounts
    return (await answer(page, sourceOf(customers), context)).accounts.map((one) => one.account?.id)
  }
  expect([await found('b'), await found('buyer-0')]).toEqual([[lastId - 2, lastId], [lastId - 1]])
})

it('SQL works out the same pickup codes as the servers and tills', async () => {
  const ids = Array.from({ length: 500 }, (_, n) => `${n % 2 ? 'nord/' : ''}p${n ** 5}_Z-x`)
  const sql = 'SELECT state.pickup_code(id) AS code FROM unnest($1::text[]) AS id'
  expect((await products.query(sql, [ids])).rows.map(({ code }) => code)).toEqual(
    ids.map(pickupCode),
  )
})

it('each tracking number of an order finds it, also one that was corrected [X13]', async () => {
  const corrected = `${shipment("'1Z 999-AI'")} || '{"former": [{"trackingNumber": "OLD.7"}]}'`
  const all = `jsonb_build_array(${shipment("''")}, ${shipment("'00340'")}, ${corrected})`
  await add(products, inserts.order(all), 1)
  for (const text of ['1z999ai', '1Z-99 9AI', '00 340', 'old7']) {
    expect((await ordersOf(text)).orders, text).toMatchObject([{ id: 1 }])
  }
  for (const text of ['1z999', '-', '%', '0034_', '"\\']) {
    expect((await ordersOf(text)).orders, text).toEqual([])
  }
})

/** Entries of indexes, and rows of tables that were scanned. */
const readSql = `
  SELECT sum(pg_stat_get_xact_tuples_returned(oid))::int AS count FROM pg_class
  WHERE relnamespace = 'state'::regnamespace`

async function readBy<Value>(client: Client, work: () => Promise<Value>) {
  const count = async (): Promise<number> => (await client.query(readSql)).rows[0].count
  await client.query('BEGIN')
  const before = await count()
  const value = await work()
  const read = (await count()) - before
  await client.query('COMMIT')
  return { value, read }
}

it('a search reads few rows, however many match, with and without statistics [X13]', async () => {
  // In a smaller table, PostgreSQL rightly prefers one scan to ten look-ups by key.
  const [from, to] = [1_001, 12_000]
  const name = "'Vera Voss' || md5(n::text)"
  await add(customers, inserts.account(name), from, to)
  await add(customers, inserts.email("'vera' || n || '@x.example'"), from, to)
  await add(customers, inserts.address(name), from, to)
  // All but the last are those of one regular customer.
  await add(customers, inserts.note("'Wim Regular'", `${from} + n / ${to}`), from, to)
  const shipments = `jsonb_build_array(${shipment("'T' || n")})`
  await add(products, inserts.order(shipments), from, to)
  const code = pickupCode((await ordersOf('T1001')).orders[0]?.purchaseId ?? '')

  const many = { hasMore: true, accounts: { length: 10 } }
  const none = { hasMore: false, accounts: [] }
  const regulars = { hasMore: false, accounts: { length: 2 } }
  const answers = { v: many, voss: many, 'vera v': many, vx: none, 'vera@': none, wim: regulars }
  for (const statistics of ['DISCARD PLANS', 'ANALYZE']) {
    for (const client of [customers, products]) await client.query(statistics)
    // From the sixth run on, PostgreSQL may keep a plan that ignores the values.
    for (const [text, answer] of [1, 2].flatMap(() => Object.entries(answers))) {
      const { value, read } = await readBy(customers, () => search(text))
      expect(value, text).toMatchObject(answer)
      expect(read, text).toBeLessThan(300)
    }
    for (const text of [1, 2, 3].flatMap(() => [code.toLowerCase(), 't-1001', 'nothing'])) {
      const { value, read } = await readBy(products, () => ordersOf(text))
      expect(
        value.orders.some(({ id }) => id === from),
        text,
      ).toBe(text !== 'nothing')
      expect(read, text).toBeLessThan(20)
    }
  }
})
