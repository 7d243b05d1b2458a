/** What a till knows of the orders that it delivers: where they go, and who cancels them. */
import { readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import type { RunningStore } from '../../../lab/bench/marketplace/street.ts'
import { pickupCode } from '../../../common/orders/orders.ts'
import { password, usd } from '../../../operations/demo/people.ts'
import { until } from '../../../platform/until.ts'
import { clientFor } from '../../../seller/till/link.ts'
import { dayOf } from '../../../seller/till/takings.ts'
import { expectNoDifferences } from '../audit.ts'
import { command } from '../commands.ts'
import { answer } from './orders.ts'
import { type Town, toAda } from './town.ts'

const nothing = { items: [], notes: [] }

const causesAt = ({ till }: RunningStore): string[] =>
  till.books.facts.notices.map(({ cause }) => cause)

const addressArrives = (store: RunningStore): Promise<unknown> =>
  until(() => store.orders()[0]?.address?.name === toAda.address.name, 'the till has the address')

export function deliveryTests(town: () => Town): void {
  const at = ({ id, folder }: RunningStore, words: string) =>
    command(town().cluster, 'till', `${id}`, '--dir', folder, ...words.split(' '))

  async function addressesFor({ id, key }: RunningStore): Promise<unknown> {
    const servers = town().cluster.report.sellers
    const api = clientFor({ storeId: id, key, servers }, new AbortController().signal)
    return await api.get(`/v1/stores/${id}/addresses`).finally(api.close)
  }

  it('shows its address only at the store that has accepted it, until it leaves [T20, T23]', async () => {
    const { open, order } = await town().newTrade(2)
    const [a, b] = [await open({ online: 1 }), await open({ online: 1 })]
    const { id } = await order(1, toAda)
    await a.link.catchUp()
    expect((await at(a, 'stock')).stderr).toContain(`New order ${id}: 1 × Desk Lamp.`)
    expect(await addressesFor(a)).toEqual(nothing)
    await answer(a, 'accept')
    expect(await addressesFor(a)).toMatchObject({ items: [{ id, ...toAda }] })
    expect(await addressesFor(b)).toEqual(nothing)
    await expect(addressesFor({ ...a, key: b.key })).rejects.toMatchObject({ status: 401 })
    await answer(a, 'refuse')
    await answer(b, 'accept')
    expect(await addressesFor(a)).toEqual(nothing)
    await addressArrives(b)
    await at(b, 'offline')
    expect((await at(b, 'orders')).stdout).toMatch(/Ada Lovelace\n +12 Pearl Street\n.*0100/s)
    expect(JSON.parse((await at(b, 'orders --json')).stdout)).toMatchObject([toAda])
    await at(b, `hand-over ${id}`)
    expect(readdirSync(join(b.folder, 'addresses'))).toEqual([])
    expect(readFileSync(join(b.folder, 'journal'), 'utf8')).not.toContain('Lovelace')
    await at(b, 'online')
    await b.link.catchUp()
    expect(await addressesFor(b)).toEqual(nothing)
  })

  it('is cancelled for its buyer when the till agrees, unless it has handed over [T21]', async () => {
    const { open, order, buyer, refundOf, stock } = await town().newTrade(2)
    const store = await open({ online: 2 })
    const cancelOffline = async (act: () => Promise<unknown>) => {
      const { id } = await order(1, toAda)
      await answer(store, 'accept')
      store.till.switchNetwork({ isOn: false })
      expect((await buyer.cancelOrder(id)).cancellation?.state).toBe('requested')
      await act()
      store.till.switchNetwork({ isOn: true })
      await until(() => store.link.catchUp(), 'the till is online')
      await store.link.catchUp()
      return await buyer.getOrder(id)
    }
    const handed = await cancelOffline(() => answer(store, 'hand-over'))
    expect(handed).toMatchObject({ state: 'shipped', cancellation: { state: 'declined' } })
    const kept = await cancelOffline(async () => {})
    expect(kept).toMatchObject({ state: 'cancelled', cancellation: { state: 'done', by: 'buyer' } })
    expect(await refundOf(kept.purchaseId)).toMatchObject({ total: { amount: 4_490 } })
    expect((await stock())?.shelves).toMatchObject([{ online: 1, promised: 0, corrected: 0 }])
    expect((await at(store, 'stock')).stderr).toContain('put back: 1 × Desk Lamp.')
    await at(store, 'dismiss')
    expect(causesAt(store)).toEqual([])
  })

  it('is cancelled for its seller or the operator only when the till agrees, or by force [T21]', async () => {
    const { open, order, seller, sellerName, buyer, itemId, refundOf } = await town().newTrade(3)
    const store = await open({ online: 3 })
    const [handed, kept, forced] = [
      await order(1, toAda),
      await order(1, toAda),
      await order(1, toAda),
    ]
    await answer(store, 'accept')
    store.till.switchNetwork({ isOn: false })
    store.till.answer('hand-over', { id: handed.id })
    const file = join(store.folder, 'password')
    writeFileSync(file, password)
    const asSeller = (words: string) => command(town().cluster, 'seller', ...words.split(' '))
    await asSeller(`login ${sellerName} --password-file ${file}`)
    const labels = join(store.folder, 'labels.csv')
    await asSeller(`orders download ${labels} --plain`)
    expect(readFileSync(labels, 'utf8')).toMatch(/^Order,Carrier,/)
    expect((await asSeller(`orders cancel ${handed.id} --restock`)).stdout).toContain(
      'when its till agrees',
    )
    const refund = `${kept.id} --open ${itemId}=1 --restock`.split(' ')
    expect((await command(town().cluster, 'refund', ...refund)).stdout).toContain('its till agrees')
    expect((await buyer.getOrder(kept.id)).cancellation).toMatchObject({ by: 'marketplace' })
    expect((await asSeller(`stores cancel ${forced.id}`)).stdout).toContain('with --force')
    await asSeller(`orders cancel ${forced.id} --force`)
    await refundOf(forced.purchaseId)
    expect((await seller.getOrder(kept.id)).state).toBe('open')
    store.till.switchNetwork({ isOn: true })
    await refundOf(kept.purchaseId)
    expect(await seller.getOrder(handed.id)).toMatchObject({
      state: 'shipped',
      refunded: { amount: 0 },
      cancellation: { state: 'declined' },
    })
    expect(causesAt(store).sort()).toEqual(['marketplace', 'seller'])
    await expectNoDifferences(town().cluster)
  })

  it('is offered once more if its buyer cancels only some units [T21]', async () => {
    const { open, order, buyer, itemId } = await town().newTrade(3)
    const store = await open({ online: 3 })
    const { id } = await order(3, toAda)
    await answer(store, 'accept')
    await buyer.cancelOrder(id, { lines: [{ itemId, quantity: 1 }] })
    await until(() => store.orders()[0]?.state === 'offered', 'the rest is offered')
    await answer(store, 'accept', 'hand-over')
    expect((await buyer.getOrder(id)).lines).toMatchObject([{ shipped: 2, cancelled: 1 }])
    expect(store.till.books.facts.notices).toMatchObject([{ cause: 'buyer', isPartial: true }])
  })

  it('tells the cashier what its seller ships or cancels [T23]', async () => {
    const { open, order, seller, itemId } = await town().newTrade(3)
    const store = await open({ online: 2 })
    const { id } = await order(2, toAda)
    await store.link.catchUp()
    await seller.shipOrder(id, { lines: [{ itemId, quantity: 1 }] })
    await answer(store, 'accept')
    await seller.cancelOrder(id)
    await store.link.catchUp()
    expect(causesAt(store)).toEqual(['unaccepted', 'seller'])
  })

  it('goes only to the store at which it is collected, under one number [T22]', async () => {
    const { open, order, seller, placesOf, itemId } = await town().newTrade(6)
    const [, chosen] = [await open({ online: 3 }), await open({ online: 1 })]
    const zones = [{ countries: ['US'], first: usd(500), further: usd(0) }]
    await seller.setShipping({ zones, pickup: [{ storeId: chosen.id }] })
    const { id, purchaseId } = await order(3, { pickup: [chosen.id] })
    expect(await placesOf(purchaseId)).toEqual([`offered ${chosen.id}`, 'warehouse'])
    expect((await seller.listStoreOrders()).items).toMatchObject([{ orderId: id }, { orderId: id }])
    await answer(chosen, 'accept')
    const { stdout } = await at(chosen, 'orders')
    expect(stdout).toContain(`asks for order ${id} with the code ${pickupCode(purchaseId)}.`)
    expect(stdout).toContain('who marks it collected: 2 × Desk Lamp.')
    await seller.shipOrder(id, { lines: [{ itemId, quantity: 1 }] })
    await until(() => chosen.orders()[0]?.fromSeller?.[0]?.quantity === 1, 'the till hears of it')
    expect((await at(chosen, `hand-over ${id}`)).stdout).toMatch(
      /^A part of order .* is handed over.*\n.*who marks it collected: 1 × Desk Lamp/,
    )
    await chosen.link.catchUp()
    expect((await seller.shipOrder(id)).state).toBe('shipped')
  })

  it('shows who collects and what to take, and books that although the order has ended [T25, T26]', async () => {
    const { open, seller, buyer, itemId } = await town().newTrade(2)
    const store = await open({ online: 2 }, { name: 'Main Street' })
    await seller.setShipping({ zones: [], pickup: [{ storeId: store.id, takesPayment: true }] })
    for (const collector of ['Ada', 'Bob']) {
      await buyer.addToCart(itemId, 1)
      const cart = await buyer.setDelivery({ pickup: [store.id] })
      await buyer.buy(cart, 'at pickup', { collector, note: 'Wrapped, please.' })
    }
    await answer(store, 'accept')
    await until(() => store.orders().every(({ note }) => note), 'the till has the notes')
    const [paid = 0, ended = 0] = store.orders().map(({ id }) => id)
    await at(store, 'offline')
    expect((await at(store, 'orders')).stdout).toContain(
      "Collected by: Ada\n  The buyer's note: Wrapped, please.\n  Take 44.90 USD from the buyer.",
    )
    await seller.cancelOrder(ended, { force: true })
    for (const id of [paid, ended]) {
      expect((await at(store, `hand-over ${id}`)).stdout).toContain('44.90 USD is recorded as paid')
    }
    expect(readFileSync(join(store.folder, 'journal'), 'utf8')).not.toContain('Wrapped')
    const day = dayOf(store.till.books.pending.at(-1)?.atMs ?? 0)
    expect((await at(store, `takings ${day}`)).stdout).toMatch(/at pickup +2 +89.80 USD\n/)
    expect((await at(store, 'takings 2027-02-30')).stderr).toContain('Expected a day')
    await at(store, 'online')
    await until(() => store.link.catchUp(), 'the till has reported')
    expect((await seller.getOrder(paid)).atPickup?.paidAt).toEqual(expect.any(String))
    expect((await seller.listReceipts(store.id)).items).toMatchObject([
      { lines: [{ itemId, quantity: 1, price: usd(4_490) }] },
    ])
    await expectNoDifferences(town().cluster)
  })

  it('is found by its number at a store that has a later part of it [T22]', async () => {
    const { open, order, placesOf } = await town().newTrade(3)
    const [first, second] = [await open({ online: 2 }), await open({ online: 1 })]
    const { id, purchaseId } = await order(3, toAda)
    await second.link.catchUp()
    expect((await at(second, `accept ${id}`)).stdout).toContain(`Order ${id} (part `)
    await second.link.catchUp()
    expect(await placesOf(purchaseId)).toEqual([`offered ${first.id}`, `accepted ${second.id}`])
  })
}

/** It stops a process that all other tests need. */
export function customersOutageTest(town: () => Town): void {
  it('a till gets news while the customers group is down, and the address later [T20]', async () => {
    const { open, order, itemId, stock } = await town().newTrade(2)
    const store = await open({ own: 1, online: 1 })
    await order(1, toAda)
    town().cluster.signal('customers-0', 'SIGSTOP')
    try {
      await answer(store, 'accept')
      store.till.sell([{ itemId, quantity: 1 }])
      expect(await store.link.catchUp()).toBe(true)
      expect(store.orders()).toMatchObject([{ state: 'accepted', address: null }])
    } finally {
      town().cluster.signal('customers-0', 'SIGCONT')
    }
    await addressArrives(store)
    expect((await stock())?.shelves).toMatchObject([{ sold: 1 }])
  })
}
