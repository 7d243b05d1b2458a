/** What Undo does to the stock. */
import { describe, expect, it } from 'vitest'
import { items } from '../../../db-products/items/tables.ts'
import { usd } from '../../../seller/import/plan/testing.ts'
import { listOf, Shop } from './shop.ts'

const none = { edited: [], unknown: [], short: [] }

/** It had 10 units. `sold`: so many sell between the preview and the count. */
async function afterImport(figure: number, sold: number): Promise<Shop> {
  const shop = await Shop.with(10)
  const preview = await shop.preview(listOf(figure))
  if (sold > 0) await shop.sell(sold)
  await shop.send(preview)
  expect(shop.forSale).toBe(figure - sold)
  return shop
}

it('takes back what the count has added, and only once', async () => {
  const shop = await afterImport(50, 2)
  await shop.sell(3)
  const own = shop.catalogue()
  expect([(await shop.undo()).warnings, shop.forSale]).toEqual([none, 5])
  await shop.undo(own)
  await shop.undo()
  expect(shop.forSale).toBe(5)
})

it('gives back only what a lower count has taken away', async () => {
  const shop = await afterImport(3, 2)
  await shop.undo()
  expect(shop.forSale).toBe(8)
})

it('takes the stock back even if the price is refused', async () => {
  const shop = await Shop.with(10)
  await shop.import('sku,price,quantity\nJAM,5,50')
  const own = shop.catalogue()
  await shop.editItems([{ id: '3-1', price: usd(700) }])
  expect([(await shop.undo(own)).refused, shop.catalogue()]).toMatchObject([
    1,
    [{ price: usd(700), quantity: 10 }],
  ])
})

it('takes back both runs of an import that was repeated with an answer', async () => {
  const shop = await Shop.with(10)
  const text = 'sku,price,quantity\nJAM,5,50'
  await shop.sell(2)
  await shop.import(text)
  await shop.send(await shop.preview(text, { subtractsOpenUnits: false }), { continues: true })
  expect(shop.forSale).toBe(50)
  await shop.undo()
  expect(shop.catalogue()).toMatchObject([{ price: usd(400), quantity: 8, countId: '10' }])
  expect(shop.catalogue()[0]?.imported).toEqual({ quantities: [10], doubts: [] })
})

it('knows its count after the draft that has got it is published', async () => {
  const shop = await Shop.with(10)
  await shop.editItems([{ id: '3-1', isDraft: true, count: { id: '10 price?' } }])
  await shop.import(listOf(50))
  await shop.editItems([{ id: '3-1', isDraft: false }])
  await shop.undo()
  expect(shop.forSale).toBe(10)
})

describe('units that it cannot take yet do not go on sale', () => {
  /** Each takes 30 units out of reach, and returns how they come back. */
  const ways: Record<string, (shop: Shop) => Promise<() => Promise<void>>> = {
    'a purchase fails': async (shop) => shop.fail.bind(shop, await shop.hold(30)),
    'an order is cancelled': async (shop) => shop.cancel.bind(shop, await shop.sell(30)),
    async 'an order for an item that a store has had is cancelled'(shop) {
      await shop.stockStore({ own: 1 })
      await shop.stockStore({ own: 0 })
      return shop.cancel.bind(shop, await shop.sell(30))
    },
    async 'the seller cancels the part of such an order'(shop) {
      await shop.stockStore({ own: 1 })
      await shop.stockStore({ own: 0 })
      return shop.cancelPart.bind(shop, await shop.sell(30))
    },
    async 'a refund that a restore has lost is counted for such an order'(shop) {
      await shop.stockStore({ own: 1 })
      await shop.stockStore({ own: 0 })
      const purchaseId = await shop.hold(30)
      await shop.pay(purchaseId)
      const refund = {
        refundId: 'r',
        purchaseId,
        lines: [{ itemId: { category: 3, serial: 1 }, quantity: 30 }],
      }
      return async () => void (await shop.must({ type: 'countRefund', ...refund, restock: true }))
    },
    async 'a store gives its own units back'(shop) {
      await shop.stockStore({ own: 30 })
      return () => shop.stockStore({ own: 0 })
    },
    async 'a store gives its online units back'(shop) {
      await shop.stockStore({ online: 30 })
      return () => shop.stockStore({ online: 0 })
    },
  }

  it.each(Object.entries(ways))('when %s', async (_, takeUnits) => {
    const shop = await afterImport(50, 0)
    const bringBack = await takeUnits(shop)
    expect((await shop.undo()).warnings).toEqual({ ...none, short: ['Jam'] })
    expect(shop.catalogue()).toMatchObject([{ owed: 20 }])
    await bringBack()
    expect(shop.tables.all(items)).toMatchObject([{ quantity: 10, put_up: 10 }])
  })
})

describe('units that the seller offers after Undo has left some owed go on sale, and stay', () => {
  const ways: Record<string, (shop: Shop, order: number) => Promise<unknown>> = {
    'by hand': (shop) => shop.changeByHand(5),
    'with a change in a count': (shop) =>
      shop.editItems([{ id: '3-1', count: { id: 'delivery', change: 5 } }]),
    'from a return': (shop, order) => shop.takeBack(order, 5),
  }

  describe.each(Object.entries(ways))('%s', (_, offerFive) => {
    it('if the orders have left', async () => {
      const shop = await afterImport(50, 0)
      const order = await shop.sell(30)
      await shop.ship(order)
      await shop.undo()
      await offerFive(shop, order)
      await shop.fail(await shop.hold(5))
      expect(shop.forSale).toBe(5)
    })

    it.each([
      ['fails', 10],
      ['is paid', 5],
    ])('if a purchase holds the owed units, and %s', async (ending, left) => {
      const shop = await afterImport(50, 0)
      const order = await shop.sell(5)
      await shop.ship(order)
      const purchase = await shop.hold(25)
      await shop.undo()
      await offerFive(shop, order)
      expect(shop.forSale).toBe(5)
      await (ending === 'fails' ? shop.fail(purchase) : shop.pay(purchase))
      await shop.fail(await shop.hold(5))
      expect(shop.forSale).toBe(left)
    })
  })
})

it.each([
  { figure: 50, byHand: 6, left: 14, edited: [] },
  { figure: 50, byHand: -3, left: 5, edited: [] },
  { figure: 50, byHand: -40, left: 8, edited: ['Jam'] },
  { figure: 50, byHand: -43, left: 5, edited: ['Jam'] },
  { figure: 3, byHand: -1, left: 7, edited: [] },
  { figure: 3, byHand: 5, left: 8, edited: ['Jam'] },
])('leaves $left of 8 after a count of $figure and $byHand by hand', async (one) => {
  const shop = await afterImport(one.figure, 2)
  await shop.changeByHand(one.byHand)
  const { warnings } = await shop.undo()
  expect([shop.forSale, warnings]).toEqual([one.left, { ...none, edited: one.edited }])
})

it('leaves a later count, and says so', async () => {
  const shop = await afterImport(50, 0)
  await shop.editItems([{ id: '3-1', count: { id: 'Monday', units: 20 } }])
  expect([(await shop.undo()).warnings.edited, shop.forSale]).toEqual([['Jam'], 20])
})

it.each([
  [50, 10],
  [3, 3],
])('adds no unit to a count of %i from before the upgrade, and says so', async (figure, left) => {
  const shop = await Shop.with(10, 23)
  await shop.import(listOf(figure))
  expect(shop.tables.all(items)).toMatchObject([{ counted: null }])
  shop.upgradeTo(24)
  expect([(await shop.undo()).warnings.unknown, shop.forSale]).toEqual([['Jam'], left])
})
