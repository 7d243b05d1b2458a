/** Pickups that wait for their buyers, end without them, or get a new place. */
import { expect, it } from 'vitest'
import { NOTICES_MAX } from '../../../common/orders/pickups.ts'
import { DAY_MS, HOUR_MS } from '../../../common/time.ts'
import { PLACES_AT_ONCE } from '../../../db-products/fulfilment/pickup-places.ts'
import { type Group, HOLD_MS } from './group.ts'

const [sellerId, buyerId, storeId] = [7, 4, 1]
const keyHash = 'a'.repeat(64)
const [loaf, jam] = ['3-1', '3-2']
const refused = { code: 'ILLEGAL_TRANSITION' }

/** Nine loaves at 4.00, which are perishable, and nine jars at 6.00. `inStore`: so many of each. */
export async function openBakery(group: Group, inStore?: number) {
  const { apply, calls, client } = group
  const rows = async (sql: string) => (await client.query(sql)).rows
  const item = { type: 'createItem', sellerId, category: 3, keywords: [], condition: 'new' }
  const details = { exemption: 'perishable' }
  await apply({ ...item, name: 'Loaf', price: 400, quantity: 9, details })
  await apply({ ...item, name: 'Jam', price: 600, quantity: 9 })
  const references = [1, 2].map((serial) => ({ category: 3, serial }))
  const offer = (place: object) =>
    apply({ type: 'setShipping', sellerId, zones: [], pickup: [{ where: '7 to 12', ...place }] })
  let [reports, purchases] = [0, 0]

  /** The till reports on each part that it has, or only says that it is there. */
  async function report(kind?: string): Promise<void> {
    const parts = await rows(`SELECT id::int, offer::int, lines FROM state.store_orders
      WHERE state IN ('offered', 'accepted')`)
    const made = (kind ? parts : []).map(({ id, offer, lines }) => {
      reports += 1
      const handed = lines.map(({ category, serial, quantity }: Record<string, number>) => {
        return { itemId: { category, serial }, quantity, price: 0 }
      })
      const about = { kind, order: { id, offer }, lines: kind === 'hand-over' ? handed : [] }
      return { number: reports, id: `r${reports}`, atMs: group.nowMs(), position: 0, ...about }
    })
    await apply({ type: 'takeReports', storeId, keyHash, reports: made })
  }

  if (inStore === undefined) await offer({ address: 'Mill Lane' })
  else {
    const limits = { answerWithinSeconds: 45, waitSeconds: 0 }
    await apply({ type: 'openStore', sellerId, name: 'Corner', keyHash, ...limits })
    for (const itemId of references) {
      await apply({ type: 'setStock', sellerId, storeId, itemId, online: inStore })
    }
    await offer({ storeId })
    await report()
  }

  /** Two loaves and two jars. */
  async function reserve(more: object = {}): Promise<string> {
    purchases += 1
    const lines = references.map((item) => ({ item, quantity: 2, ceiling: 600 }))
    const delivery = { addressId: '', country: '', pickup: [storeId], postage: [], ...more }
    const purchaseId = `p${purchases}`
    await apply({ type: 'reserve', purchaseId, buyerId, currency: 'USD', lines, delivery })
    return purchaseId
  }
  const own = { orderId: 1, sellerId }
  const order = async () => (await calls.getOrder(own)).order
  return {
    ...{ own, order, offer, report, reserve, rows },
    buy: async (more?: object) => calls.confirm({ purchaseId: await reserve(more) }),
    stage: async () => (await order())?.pickupWait?.stage,
    late: async () => (await calls.countWaitingOrders({})).late,
    async mails(): Promise<string[]> {
      const sql = `SELECT concat_ws(' ', role, cause ->> 'kind', nullif(cause ->> 'text', '')) AS mail
        FROM state.mails WHERE cause ->> 'kind' <> 'order' ORDER BY id`
      return (await rows(sql)).map(({ mail }) => mail)
    },
    forSale: async () =>
      (await rows('SELECT quantity::int FROM state.items ORDER BY serial')).map(
        (one) => one.quantity,
      ),
    shelves: () => rows('SELECT online::int, promised::int FROM state.shelves ORDER BY serial'),
    due: async () => (await calls.listOrdersToRefund({ limit: 9 })).refunds,
  }
}

export const atPickup = { isOnlyWay: true, unitsPerBuyer: 9, unitsPerItem: 9 }
const overdue = ['buyer ready', 'buyer pickup reminded', 'seller pickup overdue']

export function pickupTests(open: (options?: object) => Promise<Group>): void {
  async function withOverdue(inStore?: number, delivery?: object) {
    const group = await open()
    const bakery = await openBakery(group, inStore)
    await bakery.buy(delivery)
    if (inStore) await bakery.report('accept')
    if (inStore !== 2) await group.calls.markReady(bakery.own)
    await group.jump(8 * DAY_MS)
    expect(await bakery.stage()).toBe('overdue')
    return { ...group, ...bakery }
  }

  it.each([
    ['test', { isTest: true }],
    ['live', { toPay: { amount: 2_000, currency: 'USD' } }],
  ] as const)(
    'the till of a public marketplace hears of a %s order: %j [T26]',
    async (mode, told) => {
      const group = await open({ isPublic: true })
      const { reserve } = await openBakery(group, 2)
      await group.calls.confirm({ purchaseId: await reserve({ atPickup }), mode })
      const { json } = await group.calls.getTillNews({ storeId, keyHash, epoch: 0, position: 0 })
      const [{ isTest, toPay }] = JSON.parse(json).orders
      expect({ isTest, toPay }).toEqual(told)
    },
  )

  it('the buyer is reminded, and only then can the seller end it [J50, J51]', async () => {
    const group = await open()
    const { own, buy, stage, late, mails, order } = await openBakery(group)
    await buy()
    await expect(group.calls.endPickup(own)).rejects.toMatchObject(refused)
    await group.jump(8 * DAY_MS)
    expect([await stage(), await late()]).toEqual([undefined, 1])
    await group.calls.markReady(own)
    const untilMs = group.nowMs() + 7 * DAY_MS
    expect([(await order())?.pickupWait, await late()]).toEqual([{ stage: 'ready', untilMs }, 0])
    await group.jump(3 * DAY_MS - HOUR_MS)
    expect(await stage()).toBe('ready')
    await group.pass(HOUR_MS, HOUR_MS / 2)
    await group.jump(4 * DAY_MS - HOUR_MS)
    expect((await order())?.pickupWait).toEqual({ stage: 'reminded', untilMs })
    await expect(group.calls.endPickup(own)).rejects.toMatchObject(refused)
    await group.jump(30 * DAY_MS)
    expect((await order())?.pickupWait).toEqual({ stage: 'overdue', untilMs })
    expect([await mails(), await late()]).toEqual([['seller reminder', ...overdue], 0])
    const ofAnother = group.calls.endPickup({ ...own, sellerId: 8 })
    await expect(ofAnother).rejects.toMatchObject({ code: 'ORDER_NOT_FOUND' })
  })

  it('a request that waits for a dead till makes its order late, and reminds the seller [J50, T21]', async () => {
    const group = await open()
    const { buy, report, late, mails } = await openBakery(group, 2)
    await buy()
    await report('accept')
    await group.calls.cancelOrder({ orderId: 1, buyerId, lines: [], reason: '' })
    await group.jump(8 * DAY_MS)
    expect([await late(), await mails()]).toEqual([1, ['buyer ready', 'seller reminder']])
  })

  it.each([
    { role: 'seller', id: sellerId },
    { role: 'buyer', id: buyerId },
  ])('a $role cannot leave while a refund is to be handed back [A15, J33]', async (account) => {
    const group = await open()
    const { own, buy } = await openBakery(group)
    const openOrders = async () => (await group.calls.getOpenBusiness({ account })).orderIds
    await buy({ atPickup })
    await group.calls.shipOrder({ ...own, lines: [], carrier: '', trackingNumber: '' })
    expect(await openOrders()).toEqual([])
    const nothing = { shipped: [], open: [], postage: 0, restock: false, remark: '' }
    await group.calls.refundOrder({ orderId: 1, ...nothing, amount: 100 })
    expect(await openOrders()).toEqual([1])
  })

  it('an end refunds and restocks all but what is perishable, which can be claimed [J51]', async () => {
    const { calls, apply, own, due, forSale, mails, totals, pass } = await withOverdue()
    expect((await calls.endPickup(own)).order).toMatchObject({
      state: 'shipped',
      cancellation: { state: 'done', by: 'seller', isUncollected: true },
      shipments: [{ lines: [{ itemId: loaf, quantity: 2 }], isUncollected: true }],
    })
    await expect(calls.endPickup(own)).rejects.toMatchObject(refused)
    expect(await due()).toMatchObject([{ lines: [{ itemId: jam, quantity: 2 }] }])
    expect([await forSale(), await mails()]).toEqual([
      [7, 9],
      [...overdue, 'buyer pickup ended'],
    ])
    await pass(HOLD_MS)
    expect(await totals()).toMatchObject({ available: 720 })
    await apply({ type: 'requestReturn', orderId: 1, buyerId, lines: [], reason: 'It was shut.' })
    expect(await totals()).toMatchObject({ available: 0 })
  })

  it('an order that is not paid is only cancelled, and gets no receipt [J51]', async () => {
    const { calls, own, forSale, entries } = await withOverdue(undefined, { atPickup })
    const { order } = await calls.endPickup(own)
    expect(order).toMatchObject({ state: 'cancelled', shipments: [], atPickup: { paidAtMs: 0 } })
    expect([await forSale(), await entries()]).toEqual([[7, 9], []])
  })

  it('what a store has ends when its till gives it up [J50, J51]', async () => {
    const { calls, own, due, report, order, mails, forSale, shelves } = await withOverdue(2)
    const asked = { state: 'requested', by: 'seller', isUncollected: true }
    expect((await calls.endPickup(own)).order).toMatchObject({ cancellation: asked })
    expect([await due(), await mails()]).toEqual([[], overdue])
    await report('give-up')
    expect(await order()).toMatchObject({
      state: 'shipped',
      parts: [],
      shipments: [{ lines: [{ itemId: loaf, quantity: 2 }], isUncollected: true }],
    })
    expect(await due()).toMatchObject([{ lines: [{ itemId: jam, quantity: 2 }] }])
    expect([await forSale(), await mails()]).toEqual([
      [7, 9],
      [...overdue, 'buyer pickup ended'],
    ])
    expect(await shelves()).toEqual([0, 2].map((online) => ({ online, promised: 0 })))
  })

  it('what an offline till has handed over is not refunded, but the rest is [J51]', async () => {
    const { calls, own, due, report, order, forSale } = await withOverdue(1)
    await calls.endPickup(own)
    await report('hand-over')
    const { state, shipments = [] } = (await order()) ?? {}
    expect([state, shipments.map((one) => one.isUncollected)]).toEqual([
      'shipped',
      [true, undefined],
    ])
    expect(await due()).toMatchObject([{ lines: [{ itemId: jam, quantity: 1 }] }])
    expect(await forSale()).toEqual([7, 8])
  })

  it('the wait starts over when a store gives its part back [J50]', async () => {
    const { calls, own, report, stage, late, order } = await withOverdue(1)
    await report('refuse')
    expect([await stage(), await late(), (await order())?.readyAtMs]).toEqual([undefined, 1, 0])
    await calls.markReady(own)
    expect(await stage()).toBe('ready')
  })

  it('a request to cancel must be answered first, and the office sees it [J17, J51]', async () => {
    const group = await open()
    const { own, buy, offer, stage, late } = await openBakery(group)
    await offer({ storeId, cancelsByRequest: true })
    await buy()
    await group.calls.markReady(own)
    await group.apply({ type: 'cancelOrder', orderId: 1, buyerId, lines: [], reason: '' })
    await group.jump(16 * DAY_MS)
    expect([await stage(), await late()]).toEqual(['ready', 1])
    await expect(group.calls.endPickup(own)).rejects.toMatchObject(refused)
    await group.calls.declineCancellation({ ...own, reason: '' })
    await group.jump(DAY_MS)
    expect([await stage(), await late()]).toEqual(['reminded', 0])
  })

  it('an order from a backup may have been collected, so it does not wait [J50]', async () => {
    const { calls, own, restore, stage, late } = await withOverdue()
    await restore()
    expect([await stage(), await late()]).toEqual([undefined, 1])
    await expect(calls.endPickup(own)).rejects.toMatchObject(refused)
  })

  it('a pickup from before the upgrade gets its whole wait afterwards [J50]', async () => {
    const group = await open({ version: 24 })
    const { own, buy, offer, stage, rows, order } = await openBakery(group)
    await buy()
    await group.calls.markReady(own)
    await offer({ storeId, where: '8 to 11' })
    await group.jump(16 * DAY_MS)
    expect(await rows('SELECT pickup_wait FROM state.seller_orders')).toEqual([
      { pickup_wait: null },
    ])
    expect((await order())?.pickup).toMatchObject({ where: '7 to 12' })
    await group.upgrade()
    await group.jump(2 * DAY_MS)
    expect(await stage()).toBe('ready')
  })

  it('new hours reach an open order, and give its buyer four more days [J52]', async () => {
    const { calls, own, offer, pass, order, mails, nowMs } = await withOverdue()
    await offer({ storeId, address: 'High Street', where: '8 to 11', cancelsByRequest: true })
    await pass(5_000)
    const { pickup, pickupWait } = (await order()) ?? {}
    expect(pickup).toEqual({ storeId, name: 'High Street', where: '8 to 11' })
    expect(pickupWait).toEqual({ stage: 'reminded', untilMs: nowMs() + 4 * DAY_MS })
    expect(await mails()).toEqual([...overdue, 'buyer pickup changed'])
    await expect(calls.endPickup(own)).rejects.toMatchObject(refused)
  })

  it('a buyer gets only so many mails about changes, and none about other terms [J52]', async () => {
    const group = await open()
    const { buy, offer, mails, order } = await openBakery(group)
    await buy()
    await offer({ storeId, cancelsByRequest: true })
    await group.pass(5_000)
    expect(await mails()).toEqual([])
    for (let hour = 0; hour <= NOTICES_MAX; hour += 1) {
      await offer({ storeId, where: `From ${hour}` })
      await group.pass(5_000)
    }
    expect(await mails()).toHaveLength(NOTICES_MAX)
    expect((await order())?.pickup?.where).toBe(`From ${NOTICES_MAX}`)
  })

  it("a store's new name reaches all open orders, also one that was being paid [J52]", async () => {
    const group = await open()
    const { buy, reserve, rows } = await openBakery(group, 0)
    await buy()
    const count = 2 * PLACES_AT_ONCE + 1
    await rows(`INSERT INTO state.seller_orders
      SELECT (jsonb_populate_record(one, jsonb_build_object('id', 100 + n, 'state', state))).*
      FROM state.seller_orders AS one, generate_series(1, ${count}) AS n;
      UPDATE state.seller_orders SET state = 'shipped' WHERE id = 101`)
    const purchaseId = await reserve()
    await group.apply({ type: 'changeStore', sellerId, storeId, name: 'Market Hall' })
    await group.pass(15_000)
    await group.calls.confirm({ purchaseId })
    const namesSql = `SELECT pickup ->> 'name' AS name, count(*)::int FROM state.seller_orders
      GROUP BY 1 ORDER BY 1`
    expect(await rows(namesSql)).toEqual([
      { name: 'Corner', count: 1 },
      { name: 'Market Hall', count: count + 1 },
    ])
    expect(await rows("SELECT FROM state.counters WHERE name ~ 'changed places'")).toEqual([])
  })
}
