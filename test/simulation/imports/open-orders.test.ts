/** Counts that include the units of open orders. */
import { describe, expect, it } from 'vitest'
import { exported } from '../../../seller/import/plan/testing.ts'
import { hasOpenDoubts } from '../../../seller/import/run.ts'
import { listOf, Shop } from './shop.ts'

const [subtracts, keeps] = [{ subtractsOpenUnits: true }, { subtractsOpenUnits: false }]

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
    it('puts the lower count on sale, until an answer gives the unit back once', async () => {
      const { shop, order } = await withOpenOrder()
      const text = fileOf(shop, 4)
      const needed = { line: 2, id: '3-1', name: 'Jam', inFile: 4, needed: 1 }
      for (const _ of [1, 2]) {
        const { outcome } = await shop.import(text)
        expect(outcome.needed).toEqual([{ ...needed, isSubtracted: true, isOpen: true }])
        expect([hasOpenDoubts(outcome), shop.forSale]).toEqual([true, 3])
      }
      await shop.sell(2)
      await shop.ship(order)
      for (const answers of [keeps, keeps, {}]) {
        const { outcome } = await shop.import(text, answers)
        expect([hasOpenDoubts(outcome), shop.forSale]).toEqual([false, 2])
      }
      for (const answers of [subtracts, subtracts, {}]) {
        const { outcome } = await shop.import(text, answers)
        expect([hasOpenDoubts(outcome), shop.forSale]).toEqual([false, 1])
      }
    })

    it('leaves a unit sold that sells between the preview and the click', async () => {
      const { shop } = await withOpenOrder()
      const text = fileOf(shop, 4)
      const preview = await shop.preview(text, subtracts)
      await shop.sell(1)
      await shop.send(preview)
      await shop.import(text)
      expect(shop.forSale).toBe(2)
    })
  })

  it('a figure that equals the stock may include the needed unit, too', async () => {
    const { shop } = await withOpenOrder()
    const { differences } = await shop.import(listOf(3))
    expect([differences, shop.forSale]).toMatchObject([[{ inShop: '3', inFile: '2' }], 2])
  })

  it('nothing is subtracted from an export, or from the quantity that it was put up with', async () => {
    const { shop } = await withOpenOrder()
    for (const text of [exported(shop.catalogue()), listOf(5)]) {
      await shop.import(text, subtracts)
      expect(shop.forSale).toBe(3)
    }
  })

  it('an answer does not give back a unit that she has put back by hand', async () => {
    const { shop } = await withOpenOrder()
    await shop.import(listOf(4))
    await shop.changeByHand(1)
    await shop.import(listOf(4), keeps)
    expect(shop.forSale).toBe(4)
  })

  it('a figure below what is needed leaves none for sale, and says so', async () => {
    const { shop } = await withOpenOrder()
    await shop.sell(2)
    const { notes } = await shop.import(listOf(1), subtracts)
    expect(shop.forSale).toBe(0)
    expect(notes.find(({ kind }) => kind === 'decide')?.message).toMatch(/need more units/)
  })

  it('a purchase that fails brings no subtracted unit back', async () => {
    const { shop } = await withOpenOrder()
    await shop.import(listOf(4), keeps)
    const purchase = await shop.hold(4)
    await shop.import(listOf(4), subtracts)
    await shop.fail(purchase)
    expect(shop.forSale).toBe(3)
  })
})

it('subtracts the needed unit from an item that owes some, and Undo gives it back', async () => {
  const shop = await Shop.with(5)
  await shop.sell(1)
  await shop.import(listOf(3), keeps)
  await shop.import(listOf(9), keeps)
  const order = await shop.sell(8)
  await shop.undo()
  await shop.import(listOf(3), subtracts)
  expect(shop.catalogue()).toMatchObject([{ quantity: 0, owed: 6 }])
  await shop.undo()
  await shop.cancel(order)
  expect(shop.forSale).toBe(3)
})

it.each([
  [2, 0, '000'],
  [2, 30, '0030'],
  [17, 30, '30(17)'],
])(
  'subtracts %i units from a count of %i that 0.5.0 has noted as %s',
  async (needed, units, id) => {
    const shop = await Shop.with(40)
    await shop.ship(await shop.sell(needed))
    await shop.editItems([{ id: '3-1', count: { id, units } }])
    expect(hasOpenDoubts((await shop.import(listOf(units), subtracts)).outcome)).toBe(true)
    for (const _ of [1, 2]) await shop.import(listOf(units), { ...subtracts, isNewCount: false })
    expect(shop.forSale).toBe(Math.max(0, units - needed))
  },
)

it('a refill to the count that 0.5.0 has noted with open orders is asked about', async () => {
  const shop = await Shop.with(40)
  await shop.editItems([{ id: '3-1', count: { id: '0010', units: 10 } }])
  await shop.ship(await shop.sell(10))
  const { outcome, changes } = await shop.import(listOf(10), subtracts)
  expect([hasOpenDoubts(outcome), changes]).toEqual([true, []])
  await shop.import(listOf(10), { ...subtracts, isNewCount: true })
  expect(shop.catalogue()).toMatchObject([{ quantity: 10, owed: 0 }])
})

it.each([
  [{ isNewCount: false, ...keeps }, 9],
  [{ isNewCount: true, ...keeps }, 10],
  [{ isNewCount: true, ...subtracts }, 7],
])('after a run with both questions open, %j leaves %i units', async (answers, left) => {
  const shop = await Shop.with(6)
  await shop.sell(2)
  await shop.import(listOf(10), keeps)
  await shop.sell(1)
  const { outcome } = await shop.import(listOf(10, 2))
  expect([hasOpenDoubts(outcome), outcome.needed]).toMatchObject([true, [{ isSubtracted: true }]])
  await shop.import(listOf(10, 2), answers)
  expect(shop.forSale).toBe(left)
})
