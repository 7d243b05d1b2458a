/** The tests of a marketplace that goes on with the data, or the backup, of an older version. */
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { type BuyerClient, createBuyerClient } from '../../../buyer/api.ts'
import type { PageBody } from '../../../roles/api/bodies.ts'
import type { OrderBody } from '../../../roles/api/orders.ts'
import { createSellerClient, type SellerClient } from '../../../seller/api.ts'
import { createApiClient } from '../../../roles/api/http-client.ts'
import {
  oldAnswers,
  oldFile,
  oldPeople,
  oldTillOrders,
} from '../../integration/upgrade/old-data.ts'
import { eventually, until } from '../../../platform/until.ts'
import type { TestCluster } from '../../../lab/torture/cluster/temporary-cluster.ts'
import { goodCard, usd } from '../../../operations/demo/people.ts'
import { readLedger } from '../../e2e/payment-ledger.ts'
import { png } from '../../e2e/people.ts'
import { arePayoutsLocked } from '../faults/restored-payouts.ts'
import { storedReturnTests } from './older/stored-returns.ts'
import { storedLocalTradeTests } from './older/stored-local-trade.ts'
import { storedMemberTests } from './older/stored-members.ts'
import { storedOrderTests } from './older/stored-orders.ts'
import { storedShopTests } from './older/stored-shops.ts'
import { storedTraderTests } from './older/stored-trader.ts'
import { copyInto, startForOldBackup, startWithOldData } from './stored-cluster.ts'

/** Given to the restore, so that the clock of this machine does not matter. */
const gap = 1_000_000

/** What a restore changes in the entries of a list, by its path. */
const changedByRestore: Record<string, (entry: { version: number }) => object> = {
  // The stored orders are open, so a restore holds them up, and says so.
  '/v1/store-orders': () => ({
    reason: expect.stringContaining('restored from a backup'),
    isRestored: true,
  }),
  '/v1/catalogue': ({ version }) => ({ version: version + gap }),
}

function asRestored(path: string, body: unknown): unknown {
  if (/^\/v1\/orders\/\d+$/.test(path)) {
    // A restored pickup may have been collected, so it no longer waits for its buyer.
    const { pickupWait: _, ...order } = body as OrderBody
    return order
  }
  const change = changedByRestore[path]
  if (change === undefined) return body
  const page = body as PageBody<{ version: number }>
  return { ...page, items: page.items.map((entry) => ({ ...entry, ...change(entry) })) }
}

export function storedDataTests(way: 'data' | 'backup', version: number): void {
  const hasOrders = version >= 14
  let cluster: TestCluster
  let seller: SellerClient
  let buyer: BuyerClient
  beforeAll(async () => {
    cluster = await (way === 'data' ? startWithOldData(version) : startForOldBackup())
    if (way === 'backup') {
      const run = cluster.agora(['restore', '--gap', `${gap}`, oldFile(version, 'backup.gz')])
      expect(run).toEqual({ status: 0, stdout: '', stderr: '' })
    }
    seller = createSellerClient({ servers: cluster.report.sellers, giveUpAfterMs: 60_000 })
    buyer = createBuyerClient({ servers: cluster.report.buyers, giveUpAfterMs: 60_000 })
    await seller.login({ username: oldPeople.seller, password: oldPeople.password })
    await buyer.login({ username: oldPeople.buyer, password: oldPeople.password })
  })
  afterAll(() => cluster?.remove())

  // First, because results are kept only for some minutes after such a long outage.
  it('gives a repeated request its first answer, and shows what that version has shown', async () => {
    const tokens: Record<string, string> = {}
    for (const { role, username = oldPeople[role], request, body } of oldAnswers(version)) {
      const api = createApiClient({ servers: cluster.report[`${role}s`], giveUpAfterMs: 60_000 })
      const login = { path: '/v1/sessions', body: { username, password: oldPeople.password } }
      tokens[username] ??= (await api.call<{ token: string }>({ method: 'post', ...login })).token
      api.token = tokens[username]
      const answer = await api.request(request).finally(api.close)
      const isReplayed = request.method !== 'get'
      const expected = { body: way === 'backup' ? asRestored(request.path, body) : body }
      expect(answer, `${request.method} ${request.path}`).toMatchObject({ ...expected, isReplayed })
    }
  })

  it('has payouts locked only if it was restored [M13]', async () => {
    expect(await arePayoutsLocked(cluster)).toBe(way === 'backup')
  })

  if (hasOrders)
    describe('with orders', () => storedOrderTests(() => cluster, version, way === 'backup'))

  it('has orders only if that version had them [J1]', async () => {
    expect((await seller.listSales()).items).not.toEqual([])
    for (const client of [seller, buyer])
      expect((await client.listOrders()).items.length > 0).toBe(hasOrders)
  })

  it('shows the seller each SKU, and knows which ones are in use', async () => {
    const { items } = await seller.listItems()
    expect(Object.fromEntries(items.map(({ name, sku }) => [name, sku]))).toMatchObject({
      'Red shoe': undefined,
      'Mug "Tab\\le"': 'MUG 1',
      'New lamp': 'LAMP',
      'Blue kettle': 'KET-1',
    })
    expect(await buyer.getItem('5-8')).not.toHaveProperty('sku')
    const vase = {
      name: 'Vase',
      category: 3,
      condition: 'new',
      price: usd(9),
      quantity: 1,
    } as const
    const again = ['LAMP', 'VASE'].map((sku) => ({ ...vase, keywords: [], sku }))
    expect(await seller.createItems(again)).toMatchObject([
      { status: 'existing', id: '4-7' },
      { status: 'created' },
    ])
  })

  it('keeps a picture that two items share until neither has it', async () => {
    const { picture, pictures } = (await seller.getItem('2-1')).item
    expect(pictures).toEqual([picture])
    await seller.setPicture('5-3', undefined)
    const answer = await fetch(`${cluster.report.buyers[0]}${picture}`)
    expect(Buffer.from(await answer.arrayBuffer()).toString('base64')).toBe(png('shared', 40))
  })

  it('has the saved cart, which is bought once its new price is accepted', async () => {
    const cart = await buyer.cart()
    expect(cart.lines.map(({ itemId, quantity }) => `${quantity} of ${itemId}`).sort()).toEqual([
      '1 of 7-2',
      '2 of 5-3',
    ])
    expect(cart.problems).toMatchObject([{ itemId: '7-2', code: 'PRICE_ROSE' }])
    expect((await buyer.buy(await buyer.acceptPrices(cart), goodCard)).total).toEqual(usd(2_590))
  })

  it('has the payments, so that a purchase of that time can be refunded', async () => {
    const payments = async () =>
      (await readLedger(cluster.report)).map((one) => [one.status, one.amount, one.refunded ?? 0])
    const sale = (await seller.listSales()).items.find(({ refunded }) => refunded === 1)
    const { id } = await seller.refund(sale?.id ?? '', { quantity: 1 })
    await until(async () => (await seller.getRefund(id)).state === 'completed', 'it is refunded')
    expect((await payments()).slice(0, 4)).toEqual([
      ['APPROVED', 3_690, 0],
      ['APPROVED', 5_950, 5_000],
      ['DECLINED', 1_200, 0],
      ['APPROVED', 10_400, 0],
    ])
  })

  it('counts the offline sales in the journal of its till once', async () => {
    const folder = join(cluster.report.dataDir, 'till')
    const till = (words: string, input = '') =>
      cluster.agora(['till', '1', '--dir', folder, ...words.split(' ')], { input })
    let key = readFileSync(oldFile(version, 'till-key'), 'utf8')
    const orders = join(cluster.report.dataDir, 'orders.csv')
    writeFileSync(orders, oldTillOrders)
    // The second time, the till has not heard that its reports have arrived.
    for (let time = 0; time < 2; time += 1) {
      copyInto(folder, oldFile(version, 'till-journal'), 'journal')
      // A key belongs to one till, and each copy of a journal is another till. Before version 31,
      // the store knows none yet, so the first copy gets the key.
      if (time > 0 || version >= 31) {
        expect(till('connect --key-file -', key).stderr).toContain('Another till uses this key')
        key = (await seller.replaceStoreKey(1)).key
      }
      // The servers have other ports now.
      expect(till('connect --key-file -', key).status).toBe(0)
      expect(till('online').status).toBe(0)
      // The journal knows this order's number, so nothing is sold again.
      if (version >= 24) expect(till(`sell --file ${orders}`).status).toBe(0)
      const [stock] = (await seller.listStock()).items
      expect(stock?.shelves).toMatchObject([{ own: 2, online: 2, promised: 2, sold: 4 }])
    }
    expect(till(`hand-over ${(await seller.listStoreOrders()).items[0]?.id}`).status).toBe(0)
    // The till waits only a moment for the answer to its report.
    await eventually(async () => {
      expect((await seller.listStoreOrders()).items).toMatchObject([{ state: 'delivered' }])
    })
  })

  it('lets the seller edit an item of that time', async () => {
    const edit = { name: 'Crimson shoe', description: 'Waterproof leather.' }
    await seller.editItem('2-1', edit)
    expect(await buyer.getItem('2-1')).toMatchObject({ ...edit, feedback: { up: 1, down: 0 } })
    expect((await buyer.search({ keywords: ['crimson'] })).items).toMatchObject([{ id: '2-1' }])
  })

  if (version < 20) return
  describe('with claims', () => storedReturnTests(() => cluster))
  describe('with shops', () => storedShopTests(() => cluster))
  if (version >= 24) describe('with local trade', () => storedLocalTradeTests(() => cluster))
  if (version >= 31) describe('with a trader', () => storedTraderTests(() => cluster))
  // A backup has no members.
  if (way === 'data') describe('with changed members', () => storedMemberTests(() => cluster))
}
