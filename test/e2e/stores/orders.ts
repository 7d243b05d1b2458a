/** The way of online orders through the stores. */
import { expect, it } from 'vitest'
import { measureSpread } from '../../../lab/bench/marketplace/tills.ts'
import type { RunningStore } from '../../../lab/bench/marketplace/street.ts'
import type { OrderAction } from '../../../seller/till/till.ts'
import { eventually, seldom, until } from '../../../platform/until.ts'
import type { Town } from './town.ts'

export async function answer({ till, link }: RunningStore, ...actions: readonly OrderAction[]) {
  for (const action of actions) {
    await link.catchUp()
    for (const order of [...till.books.floor.orders.values()]) till.answer(action, order)
  }
  await link.catchUp()
}

export function orderTests(town: () => Town): void {
  it('is split if no store has all of it, and each part is handed over [T7]', async () => {
    const { open, buy, placesOf, stock } = await town().newTrade(6)
    const [a, b] = [await open({ online: 2 }), await open({ online: 3 })]
    const purchase = await buy(6)
    expect(await placesOf(purchase)).toEqual([`offered ${b.id}`, `offered ${a.id}`, 'warehouse'])
    for (const store of [a, b]) await answer(store, 'accept', 'hand-over')
    expect(await placesOf(purchase)).toEqual([
      `delivered ${b.id}`,
      `delivered ${a.id}`,
      'warehouse',
    ])
    const empty = { online: 0, promised: 0 }
    expect(await stock()).toMatchObject({ forSale: 0, warehouse: 0, shelves: [empty, empty] })
  })

  it('keeps its part at a store when a file ships the rest [J19]', async () => {
    const { open, buy, placesOf, seller, itemId } = await town().newTrade(3)
    const store = await open({ online: 2 })
    const purchase = await buy(3)
    const [, row = ''] = (await seller.downloadShipments()).split('\r\n')
    expect(row).toMatch(new RegExp(`,1,1 x ${itemId}$`))
    const file = Buffer.from(`Order,Tracking number\n${Number.parseInt(row, 10)},1Z9`)
    expect(await seller.uploadShipments(file)).toMatchObject([{ outcome: 'shipped' }])
    expect(await seller.uploadShipments(file)).toMatchObject([{ outcome: 'unchanged' }])
    expect(await placesOf(purchase)).toEqual([`offered ${store.id}`, 'delivered'])
  })

  it('goes to each store in turn [T7]', async () => {
    const { street, buyer } = await town().newTrade(0)
    expect(await measureSpread(street, [buyer], { orders: 12, stores: 3 })).toEqual([4, 4, 4])
  })

  it('loses its unit to a sale at the counter, and moves on [T9, T10]', async () => {
    const { open, buy, placesOf, refundOf, stock, itemId } = await town().newTrade(2)
    const [a, b] = [await open({ online: 1 }), await open({ online: 1 })]
    const purchase = await buy(1)
    for (const store of [a, b]) {
      await answer(store, 'accept')
      expect(await placesOf(purchase)).toEqual([`accepted ${store.id}`])
      store.till.sell([{ itemId, quantity: 1 }], { anyway: true })
      await store.link.catchUp()
    }
    expect((await refundOf(purchase))?.reason).toContain('sold at its counter')
    expect(await stock()).toMatchObject({
      forSale: 0,
      short: 0,
      shelves: [{ sold: 1 }, { sold: 1 }],
    })
  })

  it('leaves its store when the seller refunds it, unless that has accepted it [T11]', async () => {
    const { open, buy, placesOf, refundOf, stock, seller } = await town().newTrade(3)
    const store = await open({ online: 3 })
    const purchase = await buy(3)
    const saleId = (await seller.listSales()).items[0]?.id ?? ''
    await seller.refund(saleId, { quantity: 2, restock: true })
    await answer(store, 'accept')
    await expect(seller.refund(saleId, { quantity: 1 })).rejects.toMatchObject({
      code: 'NOT_REFUNDABLE',
      detail: expect.stringContaining('A store has accepted'),
    })
    expect((await refundOf(purchase))?.reason).toBeUndefined()
    expect(await stock()).toMatchObject({ forSale: 2, shelves: [{ online: 2, promised: 1 }] })
    await answer(store, 'hand-over')
    expect(await placesOf(purchase)).toEqual([`delivered ${store.id}`, 'cancelled'])
    expect(await stock()).toMatchObject({ shelves: [{ online: 2, promised: 0, corrected: 0 }] })
  })

  it('stays when the seller refunds what is delivered, and ends when the seller cancels it [T11]', async () => {
    const { open, buy, placesOf, refundOf, stock, seller, buyer } = await town().newTrade(2)
    const [a, b] = [await open({ online: 1 }), await open({ online: 1 })]
    const purchase = await buy(2)
    await answer(a, 'accept', 'hand-over')
    const [sale] = (await seller.listSales()).items
    await seller.refund(sale?.id ?? '', { quantity: 1, restock: true })
    await refundOf(purchase)
    expect(await placesOf(purchase)).toEqual([`delivered ${a.id}`, `offered ${b.id}`])
    await seller.endOrder((await seller.listStoreOrders()).items[0]?.id ?? 0, 'cancelled', {
      restock: true,
    })
    const reasons = async () => (await buyer.getPurchase(purchase)).refunds.map((one) => one.reason)
    await eventually(async () =>
      expect(await reasons()).toEqual([undefined, 'The seller has cancelled this order.']),
    )
    expect(await stock()).toMatchObject({ forSale: 2, warehouse: 1 })
  })

  it('that is accepted stays with a till that sells a unit which the seller has fetched [T10]', async () => {
    const { open, buy, placesOf, seller, itemId } = await town().newTrade(2)
    const store = await open({ online: 2 })
    const purchase = await buy(1)
    await answer(store, 'accept')
    store.till.switchNetwork({ isOn: false })
    await seller.setStock(store.id, { itemId, online: 0 })
    store.till.sell([{ itemId, quantity: 1 }], { anyway: true })
    await answer(store, 'hand-over')
    store.till.switchNetwork({ isOn: true })
    await store.link.catchUp()
    expect(await placesOf(purchase)).toEqual([`delivered ${store.id}`])
  })

  it('of the warehouse is open until it is delivered or refunded [T11]', async () => {
    const { open, buy, placesOf, refundOf, stock, seller } = await town().newTrade(3)
    await open({ own: 1 })
    const [shipped, refunded] = [await buy(1), await buy(1)]
    const { items } = await seller.listStoreOrders({ show: 'open' })
    await seller.endOrder(items[1]?.id ?? 0, 'delivered')
    await seller.refund((await seller.listSales()).items[0]?.id ?? '', { quantity: 1 })
    await refundOf(refunded)
    expect([await placesOf(shipped), await placesOf(refunded)]).toEqual([
      ['delivered'],
      ['cancelled'],
    ])
    expect((await stock())?.forSale).toBe(0)
  })

  it('that is cancelled by force and handed over offline leaves the till its own units [T2]', async () => {
    const { open, buy, refundOf, stock, seller } = await town().newTrade(2)
    const store = await open({ own: 1, online: 1 })
    const purchase = await buy(1)
    await answer(store, 'accept')
    store.till.switchNetwork({ isOn: false })
    await seller.cancelOrder((await seller.listOrders()).items[0]?.id ?? 0, {
      force: true,
      restock: true,
    })
    await refundOf(purchase)
    await answer(store, 'hand-over')
    store.till.switchNetwork({ isOn: true })
    await store.link.catchUp()
    expect(await stock()).toMatchObject({ forSale: 0, shelves: [{ own: 1, corrected: -1 }] })
  })

  it('is not made for a seller without stores [T7]', async () => {
    const { buy, placesOf } = await town().newTrade(1)
    expect(await placesOf(await buy(1))).toEqual([])
  })
}

export function unansweredOrderTests(town: () => Town): void {
  it('does not go to a store that is offline, but waits for it if nobody else has the units [T7]', async () => {
    const { open, buy, placesOf, seller } = await town().newTrade(2)
    const [away, there] = [await open({ online: 1 }), await open({ online: 1 })]
    away.till.switchNetwork({ isOn: false })
    await until(
      async () => (await seller.listStores())[0]?.isOnline === false,
      'it is offline',
      seldom,
    )
    await there.link.catchUp()
    const [first, second] = [await buy(1), await buy(1)]
    expect([await placesOf(first), await placesOf(second)]).toEqual([
      [`offered ${there.id}`],
      ['waiting'],
    ])
    away.till.switchNetwork({ isOn: true })
    await until(() => away.till.books.floor.orders.size === 1, 'the till has the order')
  })

  it('goes on after a refusal and after a time-out, and is then refunded [T8, T9]', async () => {
    const { open, buy, seller, refundOf, stock } = await town().newTrade(2)
    const [a, b] = [
      await open({ online: 1 }),
      await open({ online: 1 }, { answerWithinSeconds: 10 }),
    ]
    const purchase = await buy(1)
    await answer(a, 'refuse')
    const reason = 'No store that has these units has answered in time.'
    expect(await refundOf(purchase)).toMatchObject({ reason, total: { amount: 4_490 } })
    expect((await seller.listStoreOrders()).items).toMatchObject([{ passedBy: [a.id, b.id] }])
    expect(await stock()).toMatchObject({ forSale: 2, shelves: [{ online: 1 }, { online: 1 }] })
  })
}
