/** The calls behind each page of the office, and its search. */
import { pickupCode } from '../../../common/orders/orders.ts'
import { createOfficeClient } from '../../../office/api/client.ts'
import { commandLineCall } from '../../../office/work/office.ts'
import { createOperator } from '../../../office/work/operators.ts'
import { withOffice } from '../../../operations/cluster/office/calls.ts'
import { password } from '../../../operations/demo/people.ts'
import { close } from '../benchmark.ts'
import { inDatabaseOf } from '../marketplace/database.ts'
import type { Market } from './market.ts'
import { inCustomers, inProducts, known, pageSize } from './office-rows.ts'
import { hasItems, type Row, timed } from './row.ts'
import { firstItemId } from './trade.ts'

/** Resolves with the purchase of the known order that was collected. */
async function addCases({ target, size, buyer }: Market): Promise<string> {
  await buyer.reportItem(firstItemId, 'The picture shows another lamp.')
  for (const [replica, sqlFor] of [
    ['products-0', inProducts],
    ['customers-0', inCustomers],
  ] as const) {
    await inDatabaseOf(target, replica, async (client) => {
      await client.query(sqlFor(size.orders))
      // Otherwise autovacuum would do it in the middle of a run.
      await client.query('VACUUM ANALYZE')
    })
  }
  const sql = `SELECT id FROM state.purchases WHERE serial = ${known.collectedOrder}`
  return (await inDatabaseOf(target, 'customers-0', (client) => client.query(sql))).rows[0].id
}

export async function office(market: Market): Promise<Row[]> {
  const { target, scope, cluster } = market
  const login = { username: 'bench', password }
  await withOffice(target.cluster, (own) => createOperator(commandLineCall(own), login))
  const options = { servers: [cluster.office], ca: target.ca, signal: () => scope.signal }
  const client = scope.stops.adopt(createOfficeClient(options), close)
  await client.login(login)
  const { call } = client
  const purchaseId = await addCases(market)
  const { buyerId, shippedOrder } = known

  const list = (title: string, get: () => Promise<{ items: readonly unknown[] }>): Row =>
    timed(title, get, hasItems(pageSize))
  const overview = (days: 30 | 365): Row =>
    timed(
      `first page, ${days} days`,
      () => call('GET /v1/overview', { days }),
      ({ total, missing }) => total.purchases > 0 && missing.length === 0,
    )
  const find = (what: string, text: string, finds = true): Row =>
    timed(
      `find ${what}`,
      () => call('GET /v1/search', { text }),
      ({ missing, ...found }) =>
        missing.length === 0 && Object.values(found).flat().length > 0 === finds,
    )
  const account = (role: 'seller' | 'buyer', id: number): Row =>
    timed(
      `a ${role}`,
      () => call('GET /v1/accounts/{role}/{id}', role, id),
      ({ orders, missing }) => orders.items.length > 0 && missing.length === 0,
    )
  return [
    overview(30),
    overview(365),
    find('a username', 'buyer-10'),
    find('an email address', `buyer-${buyerId}@mail.example`),
    find('the start of an email address', `buyer-${buyerId}@ma`),
    find('a purchase', purchaseId),
    find('one letter', 'm'),
    find('two letters', 'ko'),
    find('a common first name', 'anna'),
    find('the start of a common last name', 'schuc'),
    find('a rare name', 'ulrike jager'),
    find('a shop', 'wareh'),
    find('a pickup code', pickupCode(purchaseId).toLowerCase()),
    find('a tracking number', `1z999-${shippedOrder}`),
    find('nothing', 'xaver', false),
    list('buyers', () => call('GET /v1/accounts', { role: 'buyer' })),
    list('suspended buyers', () => call('GET /v1/accounts', { role: 'buyer', which: 'suspended' })),
    list('sellers who wait', () =>
      call('GET /v1/accounts', { role: 'seller', which: 'unapproved' }),
    ),
    account('buyer', buyerId),
    account('seller', 1),
    list('items', () => call('GET /v1/items')),
    list('hidden items', () => call('GET /v1/items', { which: 'hidden' })),
    timed('reports', () => call('GET /v1/reports'), hasItems(1)),
    timed(
      'an item',
      () => call('GET /v1/items/{id}', firstItemId),
      ({ reports }) => reports.items.length === 1,
    ),
    list('purchases', () => call('GET /v1/purchases')),
    list('screened purchases', () => call('GET /v1/purchases', { which: 'screened' })),
    list('reviews', () => call('GET /v1/purchases', { which: 'review' })),
    timed(
      'a purchase',
      () => call('GET /v1/purchases/{id}', purchaseId),
      ({ orders, missing }) => orders.length === 1 && missing.length === 0,
    ),
    list('orders', () => call('GET /v1/orders')),
    timed(
      'an order',
      () => call('GET /v1/orders/{id}', shippedOrder),
      ({ buyer }) => buyer !== null,
    ),
    list('the record', () => call('GET /v1/actions')),
    timed(
      'mail',
      () => Promise.all([call('GET /v1/mails'), call('GET /v1/outbox')]),
      ([due]) => due.missing.length === 0,
    ),
    timed(
      'balances',
      () => call('GET /v1/balances'),
      ({ items }) => items.length > 0,
    ),
    timed(
      'settings',
      () => call('GET /v1/settings'),
      ({ name }) => name !== '',
    ),
  ]
}
