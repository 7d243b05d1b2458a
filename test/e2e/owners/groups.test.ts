/** The rules of docs/reference/rules.md about several products groups. The cluster begins with one. */
import { afterAll, beforeAll, expect, it } from 'vitest'
import { Street } from '../../../lab/bench/marketplace/street.ts'
import type { BuyerClient, SearchQuery } from '../../../buyer/api.ts'
import { groupOfItem } from '../../../common/product-groups.ts'
import { createProductsFeed, follow } from '../../../db-products/api.ts'
import { parseMember } from '../../../common/host-port.ts'
import { silent } from '../../../platform/testing/log.ts'
import type { SellerClient } from '../../../seller/api.ts'
import { eventually, until } from '../../../platform/until.ts'
import { startCluster, type TestCluster } from '../../../lab/torture/cluster/temporary-cluster.ts'
import { memberWithRole, untilReady } from '../outages.ts'
import { decliningCard, goodCard, lamp, usd } from '../../../operations/demo/people.ts'
import { withDatabase } from '../../../lab/torture/cluster/databases.ts'
import { readLedger } from '../payment-ledger.ts'
import { command } from '../commands.ts'
import { patientWith, withUsualLimit } from '../patience.ts'
import { buyCart, newBuyer, newSeller, png, uniqueName } from '../people.ts'
import { closePortals, keys, lines, businessAt } from '../portals/portal.ts'
import { send } from '../../rest/http.ts'
import { photo } from '../../../common/metadata/photo.fixture.ts'
import { cleanPathOf, storeAsItIs } from '../../picture-server.ts'
import { operatingTests } from './operating.ts'
import { searchAll } from './search.ts'

const environment = {
  ARGON2_MEMORY_KIB: '1024',
  SESSION_IDLE_SECONDS: '86400',
  PURCHASES_AT_ONCE: '1',
  PORTAL_KEYS: keys.business,
  ...patientWith('slowGroup'),
}
const flags = ['--customers', '1', '--products', '3', '--sellers', '1', '--buyers', '1']
let cluster: TestCluster
/** By group. */
let sellers: [SellerClient, SellerClient]
let oldItem: string

beforeAll(async () => {
  cluster = await startCluster({ flags, environment })
  // With two groups from the start, this second seller would be in the second one.
  await newSeller(cluster.report)
  const old = await newSeller(cluster.report)
  oldItem = (await old.createItem(lamp)).item.id
  await cluster.stop()
  flags.push('--product-groups', '2', '--portals', '1')
  await cluster.start()
  await newSeller(cluster.report)
  sellers = [old, await newSeller(cluster.report)]
})
afterAll(closePortals)
afterAll(() => cluster?.remove())

/** One new item in each group. */
function offer(more: object = {}): Promise<string[]> {
  return Promise.all(
    sellers.map(async (one) => (await one.createItem({ ...lamp, ...more })).item.id),
  )
}

async function cartOf(buyer: BuyerClient, ids: readonly string[]) {
  for (const id of ids) await buyer.addToCart(id, 2)
  return await buyer.cart()
}

const unitsOf = (buyer: BuyerClient, ids: readonly string[]) =>
  Promise.all(ids.map(async (id) => (await buyer.getItem(id)).quantity))

it('a group can be added: old sellers stay, and new ones are dealt to all groups [H1, H2]', async () => {
  const ids = await offer()
  expect(ids.map(groupOfItem)).toEqual([1, 2])
  expect(ids[1]).toBe('4-2000000001')
  expect((await sellers[0].listItems()).items.map(({ id }) => id)).toEqual([ids[0], oldItem])
  const buyer = await newBuyer(cluster.report)
  expect((await buyer.shops()).items.map(({ sellerId }) => sellerId).sort()).toEqual([2, 4])
  await expect(buyer.getItem('4-3000000001')).rejects.toMatchObject({ code: 'ITEM_NOT_FOUND' })
  await expect(sellers[0].changeUnits(ids[1] ?? '', 1)).rejects.toMatchObject({ status: 404 })
})

it('a search has the items of all groups in one order, each once, on pages of any size [H3]', async () => {
  const word = uniqueName('w').slice(2, 10)
  const weak = [...(await offer({ name: word })), ...(await offer({ name: word }))]
  const strong = await offer({ name: `${word} zebra` })
  const buyer = await newBuyer(cluster.report)
  const found = async (limit: number) =>
    (await searchAll(buyer, { keywords: [word, 'zebra'], limit })).map(({ id }) => id)
  const all = await found(100)
  expect(all.slice(0, 2).sort()).toEqual(strong.sort())
  expect(all.slice(2).sort()).toEqual(weak.sort())
  for (const limit of [1, 2, 5]) expect(await found(limit)).toEqual(all)
})

it('an order by price, and a listing shown once, hold across groups [H3, Q12, Q14]', async () => {
  const name = uniqueName('w').slice(2, 10)
  for (const [n, amount] of [300, 200, 100, 400].entries()) {
    const variant = { name, handle: name, options: [{ name: 'Size', value: `${n}` }] }
    await sellers[n % 2]?.createItem({ ...lamp, ...variant, price: usd(amount) })
  }
  const buyer = await newBuyer(cluster.report)
  const found = (query: SearchQuery) => searchAll(buyer, { ...query, keywords: [name], limit: 1 })
  const prices = async (query: SearchQuery) => (await found(query)).map(({ price }) => price.amount)
  expect(await prices({ sort: 'priceAsc' })).toEqual([100, 200, 300, 400])
  // Each group has a time of its own. So the dates decide, not the order of these calls.
  const byDate = await found({ sort: 'oldest' })
  const dates = byDate.map(({ createdAt }) => createdAt)
  expect(dates).toEqual(dates.toSorted())
  const ofGroup = (group: number) =>
    byDate.filter(({ id }) => groupOfItem(id) === group).map(({ price }) => price.amount)
  expect([ofGroup(1), ofGroup(2)]).toEqual([
    [300, 100],
    [200, 400],
  ])
  expect(await prices({ sort: 'priceDesc', variants: 'grouped' })).toEqual([400, 300])
})

it('a word that only one group has is not taken for a slip by the other [H3]', async () => {
  await sellers[0].createItem({ ...lamp, name: 'Knife' })
  await sellers[1].createItem({ ...lamp, name: 'Knit Hat' })
  const buyer = await newBuyer(cluster.report)
  const names = async (word: string) =>
    (await searchAll(buyer, { keywords: [word] })).map(({ name }) => name)
  expect(await names('knife')).toEqual(['Knife'])
  expect(await names('knifr')).toEqual(['Knife'])
})

it('one purchase buys in two groups; sales, votes, ratings, pictures and refunds follow [H3, H4]', async () => {
  const ids = await offer()
  const [, far = ''] = ids
  const buyer = await newBuyer(cluster.report)
  const { id, total } = await buyer.buy(await cartOf(buyer, ids), goodCard)
  expect(await unitsOf(buyer, ids)).toEqual([3, 3])
  expect(total.amount).toBe(4 * lamp.price.amount)
  // The list leaves out a group that is late.
  await eventually(async () => {
    expect((await buyer.bestsellers()).map((item) => item.id).sort()).toEqual([...ids].sort())
  })
  const { sellerId } = await buyer.giveFeedback(far, 'up')
  expect(await buyer.sellerRating(sellerId)).toMatchObject({ up: 1, itemsSold: 2 })
  const { picture } = (await sellers[1].setPicture(far, png('far'))).item
  expect((await fetch(`${cluster.report.buyers[0]}${picture}`)).status).toBe(200)
  expect((await command(cluster, 'refund', id, '--restock')).status).toBe(0)
  await eventually(async () => expect(await unitsOf(buyer, ids)).toEqual([5, 5]))
})

it('items clean-pictures reaches all groups, also for a picture that both have [H3]', async () => {
  const [[near = '', far = ''], file] = [await offer(), await photo()]
  await storeAsItIs(cluster.report, (await sellers[0].getItem(near)).item, file)
  const path = await storeAsItIs(cluster.report, (await sellers[1].getItem(far)).item, file)
  expect((await command(cluster, 'items', 'clean-pictures')).stdout).toContain('Replaced 2')
  expect((await sellers[1].getItem(far)).item.pictures).toEqual([cleanPathOf(file)])
  await until(async () => (await fetch(`${cluster.report.buyers[0]}${path}`)).status === 404)
})

it('"out of stock" in one group frees the other, and does not wait for the payment service [H5]', async () => {
  const ids = await offer()
  const buyer = await newBuyer(cluster.report)
  const cart = await cartOf(buyer, ids)
  await sellers[1].changeUnits(ids[1] ?? '', -4)
  cluster.signal('payment', 'SIGSTOP')
  try {
    await expect(buyer.buy(cart, goodCard)).rejects.toMatchObject({ code: 'OUT_OF_STOCK' })
  } finally {
    cluster.signal('payment', 'SIGCONT')
  }
  expect(await unitsOf(buyer, ids)).toEqual([5, 1])
})

it('while a group is silent the other one sells, and the silent one holds nothing afterwards [H5, H6]', async () => {
  const ids = await offer()
  const [near = ''] = ids
  const [buyer, other] = [await newBuyer(cluster.report), await newBuyer(cluster.report)]
  const cart = await cartOf(buyer, ids)
  const late = await newBuyer(cluster.report)
  await late.addToCart(ids[1] ?? '', 1)
  await sellers[0].changeUnits(near, -4)
  const silent = ['products2-0', 'products2-1', 'products2-2']
  for (const name of silent) cluster.signal(name, 'SIGSTOP')
  let refused: Promise<unknown> | undefined
  await withUsualLimit('slowGroup', async () => {
    refused = buyer.buy(cart, goodCard).catch((error) => error)
    await until(async () => (await buyer.listPurchases()).items[0]?.state === 'releasing')
    expect(await other.search()).toMatchObject({ incomplete: true })
    expect((await other.buy(await other.addToCart(near, 1), goodCard)).state).toBe('completed')
    const [status, doctor] = await Promise.all([
      cluster.agoraMeanwhile(['status']),
      cluster.agoraMeanwhile(['doctor']),
    ])
    expect([status.status & 1, doctor.status]).toEqual([1, 1])
    // Once the server knows that the group is silent, it does not lock more carts.
    expect((await late.cart()).problems).toMatchObject([{ code: 'UNREACHABLE' }])
    await expect(buyCart(late)).rejects.toMatchObject({ code: 'PURCHASE_ABANDONED' })
    expect((await late.removeFromCart(ids[1] ?? '')).lines).toEqual([])
  }).finally(() => {
    for (const name of silent) cluster.signal(name, 'SIGCONT')
  })
  expect(await refused).toMatchObject({ code: 'OUT_OF_STOCK' })
  expect(await unitsOf(buyer, ids)).toEqual([0, 5])
})

// test/simulation/marketplace/owners has a fault at every step.
it.each([
  ['confirm', 'products2', goodCard],
  ['release', 'products2', decliningCard],
] as const)(
  'the leader dies before the step %s in %s: all lines or none [H4]',
  async (_step, group, card) => {
    const ids = await offer()
    const buyer = await newBuyer(cluster.report)
    const cart = await cartOf(buyer, ids)
    const leader = await memberWithRole(cluster, 'leader', group)
    cluster.signal('payment', 'SIGSTOP')
    const buying = buyer.buy(cart, card).catch(() => undefined)
    await until(async () => (await buyer.listPurchases()).items[0]?.state === 'reserved')
    cluster.signal(leader, 'SIGKILL')
    cluster.signal('payment', 'SIGCONT')
    await buying
    const [purchase] = (await buyer.listPurchases()).items
    const isBought = card === goodCard
    expect(purchase?.state).toBe(isBought ? 'completed' : 'failed')
    expect(await unitsOf(buyer, ids)).toEqual(isBought ? [3, 3] : [5, 5])
    const payments = (await readLedger(cluster.report)).filter(
      (one) => one.reference === purchase?.id,
    )
    expect(payments).toMatchObject([{ status: isBought ? 'APPROVED' : 'DECLINED' }])
    await untilReady(cluster, leader)
  },
)

it('a store in the second group gets orders, and a cancelled one is refunded [H2]', async () => {
  const [, itemId = ''] = await offer()
  const street = new Street(sellers[1], cluster.report.sellers)
  try {
    const store = await street.open({})
    await sellers[1].setStock(store.id, { itemId, online: 5 })
    await store.link.catchUp()
    const buyer = await newBuyer(cluster.report)
    const { id } = await buyer.buy(await cartOf(buyer, [itemId]), goodCard)
    const [order] = (await sellers[1].listStoreOrders()).items
    const [whole] = (await sellers[1].listOrders({ purchaseId: id })).items
    expect(order).toMatchObject({ id: whole?.id, state: 'offered', storeId: 2_000_000_001 })
    expect(order?.id).toBeGreaterThan(2_000_000_000)
    await sellers[1].endOrder(order?.id ?? 0, 'cancelled')
    await until(async () => (await buyer.getPurchase(id)).refunds[0]?.state === 'completed')
  } finally {
    street.close()
  }
})

it('the feed has a position for each group, and sellers follow their own [H7]', async () => {
  const { PRODUCT_DBS = '', PRODUCT_DBS_2 = '' } = cluster.directory.recordedEnvironment()
  const feed = createProductsFeed({
    groups: [PRODUCT_DBS, PRODUCT_DBS_2].map((list) =>
      list.split(',').flatMap((one) => parseMember(one) ?? []),
    ),
    secret: cluster.directory.readSecret() ?? '',
    logger: silent,
  })
  const { cursor } = await feed.read({ cursor: 'now' }, { atUnixMs: Date.now() + 60_000 })
  const own = await sellers[1].listChanges({ cursor: 'now' })
  expect(cursor.split('~')).toHaveLength(2)
  const ids = await offer()
  const changed: string[] = []
  const options = { cursor, signal: new AbortController().signal, onProblem() {} }
  for await (const { changes } of follow(feed, options)) {
    if (changed.push(...changes.map(({ key }) => key)) >= 2) break
  }
  feed.close()
  expect(changed.sort()).toEqual([...ids].sort())
  expect((await sellers[1].listChanges({ cursor: own.cursor })).items).toMatchObject([
    { key: ids[1] },
  ])
})

it('the portals retrieve, order, change, deliver and cancel the items of all groups [H9]', async () => {
  const business = businessAt(cluster)
  const [near = '', far = ''] = (await offer()).map((id) => `item:${id}`)
  const stock = async () => [...(await business.stock(near)), ...(await business.stock(far))]
  // A portal does not wait long for the second group to hear of a decision.
  const expectStock = (...units: number[]) =>
    eventually(async () => expect(await stock()).toEqual(units))
  const client = await business.newClient()
  expect(await business.create('Order', 'large', lines({ [near]: 1, [far]: 6 }), client)).toBe(422)
  const order = await business.newOrder(client, { [near]: 1, [far]: 2 })
  const other = await business.newOrder(client, { [far]: 1 })
  await expectStock(4, 1, 2, 3)
  expect(await business.remove('Order', other)).toBe(0)
  await expectStock(4, 1, 3, 2)
  expect(await business.update('Order', order, lines({ [far]: 4 }))).toBe(0)

  const silent = ['products2-0', 'products2-1', 'products2-2']
  for (const name of silent) cluster.signal(name, 'SIGSTOP')
  try {
    expect(
      await business.update('Order', order, { state: 'delivered', products: lines({ [far]: 3 }) }),
    ).toBe(0)
    for (const name of ['admin-portal-0', 'order-portal-0']) cluster.signal(name, 'SIGKILL')
  } finally {
    for (const name of silent) cluster.signal(name, 'SIGCONT')
  }
  await expectStock(4, 0, 2, 0)
  const sql = 'SELECT FROM state.order_revisions'
  const unsettled = () => withDatabase(cluster.report.dataDir, 'products-0', (db) => db.query(sql))
  await until(async () => (await unsettled()).rowCount === 0, 'a portal has finished the delivery')
  expect((await sellers[1].listSales()).items[0]).toMatchObject({
    itemId: far.slice(5),
    quantity: 3,
  })
  expect(await command(cluster, 'audit')).toMatchObject({ status: 0 })
})

it('the cluster page watches the second group, and sends it a write', async () => {
  const [url, key] = cluster.report.clusterPage.split('/#key=')
  const headers = { Authorization: `Bearer ${key}`, 'Content-Type': 'application/json' }
  const body = JSON.stringify({ group: 'products2' })
  await eventually(async () => {
    const written = await send({ url: `${url}/v1/writes`, method: 'POST', headers, body })
    expect(JSON.parse(written.text)).toMatchObject({ failure: null })
    const { events } = JSON.parse((await send({ url: `${url}/v1/events`, method: 'GET' })).text)
    const process = expect.stringMatching(/^products2-/)
    expect(events).toContainEqual(
      expect.objectContaining({ kind: 'write', process, command: 'changePrice' }),
    )
  })
})

operatingTests(
  () => cluster,
  () => offer({ quantity: 7 }),
)
