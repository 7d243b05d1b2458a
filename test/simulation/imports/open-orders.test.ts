/** Counts that include the units of open orders. */
import { describe, expect, it } from 'vitest'
import { exported } from '../../../seller/import/plan/testing.ts'
import { listOf, Shop } from './shop.ts'

const files: Record<string, (shop: Shop, quantity: number) => string> = {
  list: (_, quantity) => `SKU,On hand\nJAM,${quantity}`,
  catalogue: (_, quantity) => `name,sku,price,quantity\nJam,JAM,4,${quantity}`,
  'edited export': (shop, quantity) =>
    exported(shop.catalogue()).replace(/(?<=4\.00,(?:[^,]*,)*?)3(?=,)/, String(quantity)),
}

describe('with an open order', () => {
  /** Of 5 units, 2 are sold and 1 has left. */
  async function withOpenOrder(): Promise<{ shop: Shop; order: number }> {
    const shop = await Shop.with(5)
    await shop.ship(await shop.sell(1))
    return { shop, order: await shop.sell(1) }
  }

  describe.each(Object.entries(files))('a %s with 4 units', (_, fileOf) => {
    it('is taken with a warning, and a repeat can subtract the needed unit once', async () => {
      const { shop, order } = await withOpenOrder()
      const text = fileOf(shop, 4)
      const needed = { line: 2, id: '3-1', name: 'Jam', inFile: 4, needed: 1 }
      const { needed: told } = await shop.import(text)
      expect([told, shop.forSale]).toEqual([[{ ...needed, isSubtracted: false }], 4])
      await shop.sell(2)
      await shop.ship(order)
      const { needed: subtracted } = await shop.import(text, true)
      expect([subtracted, shop.forSale]).toEqual([[{ ...needed, isSubtracted: true }], 1])
      for (const subtracts of [true, false, true]) {
        expect(await shop.import(text, subtracts)).toMatchObject({ changes: [], needed: [] })
      }
    })

    it('leaves a unit sold that sells between the preview and the click', async () => {
      const { shop } = await withOpenOrder()
      const text = fileOf(shop, 4)
      const preview = await shop.preview(text, true)
      await shop.sell(1)
      await shop.send(preview)
      await shop.import(text)
      expect(shop.forSale).toBe(2)
    })
  })

  it('a figure that equals the stock may include the needed unit, too', async () => {
    const { shop } = await withOpenOrder()
    expect((await shop.import(listOf(3))).needed).toHaveLength(1)
    const { differences } = await shop.import(listOf(3), true)
    expect([differences, shop.forSale]).toMatchObject([[{ inShop: '3', inFile: '2' }], 2])
  })

  it('nothing is subtracted from an export, or from the file that has put the item up', async () => {
    const { shop } = await withOpenOrder()
    for (const text of [exported(shop.catalogue()), listOf(5)]) {
      expect(await shop.import(text, true)).toMatchObject({ changes: [], needed: [] })
    }
  })

  it('a figure below what is needed leaves none for sale, and says so', async () => {
    const { shop } = await withOpenOrder()
    await shop.sell(2)
    const { notes } = await shop.import(listOf(1), true)
    expect(shop.forSale).toBe(0)
    expect(notes.find(({ kind }) => kind === 'decide')?.message).toMatch(/need more units/)
  })

  it('a purchase that fails brings no subtracted unit back', async () => {
    const { shop } = await withOpenOrder()
    await shop.import(listOf(4))
    const purchase = await shop.hold(4)
    await shop.import(listOf(4), true)
    await shop.fail(purchase)
    expect(shop.forSale).toBe(3)
  })
})

it('subtracts the needed unit from an item that owes some, and Undo gives it back', async () => {
  const shop = await Shop.with(5)
  await shop.sell(1)
  await shop.import(listOf(3))
  await shop.import(listOf(9))
  const order = await shop.sell(8)
  await shop.undo()
  await shop.import(listOf(3), true)
  expect(shop.catalogue()).toMatchObject([{ quantity: 0, owed: 6 }])
  await shop.undo()
  await shop.cancel(order)
  expect(shop.forSale).toBe(3)
})

it.each([
  [2, 0, '000'],
  [2, 30, '0030'],
  [17, 30, '30(17)'],
])('remembers %i needed units of a count of %i as %s', async (needed, counted, countId) => {
  const shop = await Shop.with(40)
  await shop.sell(needed)
  await shop.import(listOf(counted))
  expect(shop.catalogue()).toMatchObject([{ countId, quantity: counted }])
  await shop.import(listOf(counted), true)
  expect(shop.forSale).toBe(Math.max(0, counted - needed))
})
