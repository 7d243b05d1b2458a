/** The audit's views and checks, on the data that older versions have stored. */
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { productsViews } from '../../../db-products/audit/views.ts'
import { addsUpAtRest, noTerms, unexplainedIn } from '../../../operations/audit/equation.ts'
import { AuditedGroup } from '../../../operations/audit/group.ts'
import type { Payments } from '../../../payment-soap/payments.ts'
import { folderForAll, temporaryFolder } from '../../../platform/testing/temporary-folder.ts'
import { pageKeysMax } from '../../../replication/audit/service.ts'
import { recordsSql } from '../../../replication/audit/views.ts'
import { connectTo, emptiedDatabase, scratchPostgres, urlOf } from '../postgres/postgres-fixture.ts'
import { secret } from '../replicas/replica-fixture.ts'
import { startThree } from '../replicas/three-replicas.ts'
import { groups, oldVersions } from '../upgrade/old-data.ts'
import { ledgerPlants, withLedger } from './ledger-plants.ts'
import { orderPlants, withOrder } from './order-plants.ts'
import { named, plants } from './plants.ts'
import { allRecords, auditOf, type Databases, loadLedger, loadMarket } from './stored-market.ts'

const postgres = scratchPostgres()

async function marketOf(version: number): Promise<Databases> {
  const databases = {
    customers: await emptiedDatabase(postgres(), 'customers'),
    products: await emptiedDatabase(postgres(), 'products'),
  }
  await loadMarket(databases, version)
  return databases
}

const close = ({ customers, products }: Databases) => Promise.all([customers.end(), products.end()])

it.each(oldVersions)('the data of version %i has no differences', async (version) => {
  const [databases, payments] = [
    await marketOf(version),
    await loadLedger(version, temporaryFolder()),
  ]
  const { differences, covered, terms } = await auditOf(databases, payments)
  await Promise.all([close(databases), payments.close()])
  // Of the first versions, no ledger was stored.
  const isAboutLedger = (id: string) =>
    covered.payments === 0 && /^(payment|refund)-state /.test(id)
  expect([...differences.keys()].filter((id) => !isAboutLedger(id))).toEqual([])
  // From version 14 on, a purchase of 25.00 has an open refund.
  const underWay = version >= 14 ? -2_500 : 0
  if (covered.payments !== 0)
    expect([unexplainedIn(terms), terms.underWay], JSON.stringify(terms)).toEqual([0, underWay])
  expect(Math.min(covered.purchases ?? 0, covered.sales ?? 0, covered.items ?? 0)).toBeGreaterThan(
    0,
  )
})

describe('in the data of version 9', () => {
  const folder = folderForAll()
  let databases: Databases
  let payments: Payments
  beforeAll(async () => {
    databases = await marketOf(9)
    payments = await loadLedger(9, folder)
  })
  afterAll(() => Promise.all([close(databases), payments.close()]))

  async function withChanges<Result>(
    sqlOf: (group: keyof Databases) => string,
    work: () => Promise<Result>,
  ): Promise<Result> {
    try {
      for (const group of groups) {
        await databases[group].query(`BEGIN; SET LOCAL search_path = state; ${sqlOf(group)}`)
      }
      return await work()
    } finally {
      for (const group of groups) await databases[group].query('ROLLBACK')
    }
  }

  it('does not read all sales for each item, if one item has most of them', async () => {
    const manySales = `
      INSERT INTO sales SELECT copy.*
      FROM (SELECT * FROM sales LIMIT 1) model, generate_series(1000, 3000) AS n,
        jsonb_populate_record(model.*::sales, jsonb_build_object('sale_serial', n)) AS copy;
      ANALYZE sales; SET LOCAL enable_seqscan = on`
    const keys = Array.from({ length: pageKeysMax }, (_, place) => place + 1)
    const { rows } = await withChanges(
      (group) => (group === 'products' ? manySales : ''),
      () => databases.products.query(`EXPLAIN ANALYZE ${recordsSql(productsViews.items)}`, [keys]),
    )
    const scans = rows.map((row) => row['QUERY PLAN']).filter((line) => / on sales\b/.test(line))
    expect(scans).not.toEqual([])
    expect(scans.filter((line) => /Seq Scan.*loops=(?!1\))/.test(line))).toEqual([])
  })

  const audit = () => auditOf(databases, payments)
  const auditWith = (group: keyof Databases, sql: string) =>
    withChanges((one) => (one === group ? sql : ''), audit)

  it.each(plants)('%s: %s [E1, E2]', async (group, sql, expected) => {
    const { differences } = await auditWith(group, sql)
    expect([...differences.keys()].sort()).toEqual(expected.toSorted())
  })

  it.each(orderPlants)(
    'with an order, plant %# shows as $expected [E5]',
    async ({ planted, expected }) => {
      const sqlOf = (group: keyof Databases) => `${withOrder[group]}; ${planted[group] ?? ''}`
      const { differences, covered } = await withChanges(sqlOf, audit)
      expect([...differences.keys()].sort()).toEqual(expected.toSorted())
      expect(covered.orders === 0).toBe(planted.products === 'DELETE FROM seller_orders')
    },
  )

  const auditWithLedger = (sql: string) =>
    withChanges(
      (group) => `${withOrder[group]}; ${group === 'products' ? `${withLedger}; ${sql}` : ''}`,
      audit,
    )

  it.each(ledgerPlants)('with a ledger, %s [E6, M5]', async (sql, ...expected) => {
    const { differences } = await auditWithLedger(sql)
    expect([...differences.keys()].sort()).toEqual(expected.toSorted())
  })

  it('an order that was paid at the mock must not count as real money [E9]', async () => {
    const { differences } = await auditWithLedger("UPDATE seller_orders SET mode = 'live'")
    expect([...differences.values()].map(({ kind }) => kind)).toEqual(['order-mode'])
  })

  it('what was charged is explained term by term [E6]', async () => {
    const { differences, terms } = await auditWithLedger('')
    expect([...differences.keys()]).toEqual([])
    expect(terms).toEqual({
      ...noTerms,
      charged: 20_040,
      refunded: 2_500,
      balances: 9_660,
      paidToSellers: 300,
      commission: 1_040,
      paidToPartners: 70,
      debtToPartners: -1_380,
      earlierSales: 8_450,
      adjustments: -600,
    })
    expect(addsUpAtRest(terms)).toBe(true)
  })

  it('a unit that a partner has cancelled is owed to its buyer, and no more to the partner [E6]', async () => {
    const due = '[{"id": "trade-1", "lines": [{"itemId": "6-12", "quantity": 1}]}]'
    const { differences, terms } = await auditWith(
      'products',
      `UPDATE trades SET lines = jsonb_set(lines, '{0,cancelled}', '1'), amount = 0, refunds = '${due}'
       WHERE side = 'buying'`,
    )
    expect([...differences.keys()]).toEqual([])
    expect([terms.owedToBuyers, addsUpAtRest(terms)]).toEqual([1_190, true])
  })

  it('no record has a part of an address, or the words of a person [E5]', async () => {
    const words = `UPDATE seller_orders SET returns = '[{"reason": "Ada"}]',
      shipments = '[{"lines": [], "trackingNumber": "Ada"}]', cancellation = '{"reason": "Ada"}'`
    const sqlOf = (group: keyof Databases) =>
      `${withOrder[group]}; ${group === 'products' ? words : ''}`
    const records = await withChanges(sqlOf, () => allRecords(databases))
    expect(records).toContain('"address_id": "home"')
    expect(records).not.toMatch(/"Ada"|"NZ"/)
  })

  it('a difference is told with its ids and amounts [E1]', async () => {
    const sql = `UPDATE purchases SET total = '{"amount": 3691, "currency": "USD"}' WHERE serial = 1`
    expect([...(await auditWith('customers', sql)).differences.values()]).toEqual([
      {
        kind: 'payment-amount',
        subject: named.mixed,
        facts: { state: 'completed', total: 3691, status: 'APPROVED', amount: 3690 },
        sentence: `Purchase ${named.mixed} has a total of 36.91 USD, but the payment service has charged 36.90 USD.`,
      },
      {
        kind: 'purchase-total',
        subject: named.mixed,
        facts: { total: 3691, lines: 3690 },
        sentence: `Purchase ${named.mixed} has a total of 36.91 USD, but its lines add up to 36.90 USD.`,
      },
    ])
  })

  it('every page is read, and each thing counts once', async () => {
    const more = 2 * pageKeysMax + 7
    const { differences, covered } = await auditWith(
      'products',
      `INSERT INTO items SELECT copy.* FROM items, generate_series(1001, ${1_000 + more}) n,
         jsonb_populate_record(items, jsonb_build_object('serial', n, 'put_up', 0)) copy
       WHERE items.serial = 15`,
    )
    expect(covered).toMatchObject({ items: 15 + more, purchases: 4, payments: 4, sales: 6 })
    expect(differences.size).toBe(more)
  })

  // Last, because the ledger forgets nothing.
  it('what was done directly at the payment service is found [E1]', async () => {
    const card = { name: 'A', number: '4242424242424242', expiration: '12/35', securityCode: '123' }
    const cent = { amount: 1, currency: 'USD' }
    await payments.refund({ ...cent, reference: 'by-hand', paymentReference: named.mixed })
    await payments.void(named.fromStore)
    for (const reference of ['kept', 'voided'])
      await payments.process({ ...card, ...cent, reference })
    await payments.authorize({ ...card, ...cent, reference: 'held' })
    await payments.void('voided')
    expect([...(await auditOf(databases, payments)).differences.keys()]).toEqual([
      `payment-state ${named.fromStore}`,
      `repayment-without-refund ${named.mixed} by-hand`,
      'payment-without-purchase kept',
      'payment-without-purchase held',
    ])
  })
})

it('with the engine postgres, any process that runs shows the rows [E3]', async () => {
  const settings = { PRODUCTS_ENGINE: 'postgres', DATABASE_URL: urlOf(postgres(), 'market') }
  const three = await startThree('products', settings)
  const config = {
    engines: { customers: 'replicas', products: 'postgres' },
    clusterSecret: secret,
  } as const
  const group = new AuditedGroup(
    { config },
    { kind: 'products', name: 'products', members: three.members },
  )
  const client = await connectTo(postgres(), 'market_products')
  try {
    await three.write(2)
    await three.stop(0)
    await client.query('UPDATE state.items SET quantity = 4 WHERE serial = 2')
    const records = await group.read('items', await group.keys('items', ''))
    const items = records.flatMap((copies) =>
      [...copies.values()].map((json) => JSON.parse(json).item),
    )
    expect(items).toMatchObject([
      { quantity: 3, put_up: 3 },
      { quantity: 4, put_up: 3 },
    ])
    expect([group.copies, group.leftOut]).toEqual([1, []])
  } finally {
    group.close()
    await Promise.all([client.end(), three.remove()])
  }
})
