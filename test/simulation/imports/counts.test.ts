/** Which files are a new count, and which are an old one again. */
import { describe, expect, it } from 'vitest'
import { withEditsSince } from '../../../seller/import/open-units.ts'
import { exported, plan } from '../../../seller/import/plan/testing.ts'
import { workbook } from '../../../seller/import/read/testing.ts'
import { hasOpenDoubts } from '../../../seller/import/run.ts'
import { type Answers, listOf, Shop } from './shop.ts'

const weekly = (price: string, quantity = 11): string =>
  `name,sku,price,quantity\nJam,JAM,${price},${quantity}`

/** The units for sale afterwards, and whether a question is left. */
async function stockAfter(shop: Shop, text: string, answers?: Answers): Promise<[number, boolean]> {
  const { outcome } = await shop.import(text, answers)
  return [shop.forSale, hasOpenDoubts(outcome)]
}

const ship = async (shop: Shop, units: number): Promise<void> => shop.ship(await shop.sell(units))

/** It has imported 11 units, and 8 of them have left. */
async function afterWeek(): Promise<Shop> {
  const shop = await Shop.with(3)
  await shop.import(weekly('4.00'))
  await ship(shop, 8)
  return shop
}

const edited = (shop: Shop, quantity: number): string =>
  exported(shop.catalogue()).replace(/USD,\d+,/, `USD,${quantity},`)

describe('another file with the same quantity [I23]', () => {
  it('lowers the stock at once, and gives that back if it was no new count', async () => {
    const shop = await afterWeek()
    await shop.changeByHand(27)
    expect(await stockAfter(shop, weekly('4.50'))).toEqual([11, false])
    await ship(shop, 1)
    for (const _ of [1, 2]) {
      expect(await stockAfter(shop, weekly('4.50'), { isNewCount: false })).toEqual([29, false])
    }
  })

  it('gives nothing back after a yes, or after a change by hand', async () => {
    const settlings = [
      [(shop: Shop) => shop.import(weekly('4.50'), { isNewCount: true }), 11],
      [(shop: Shop) => shop.changeByHand(19), 30],
    ] as const
    for (const [settle, stock] of settlings) {
      const shop = await afterWeek()
      await shop.changeByHand(27)
      await shop.import(weekly('4.50'))
      await settle(shop)
      expect(await stockAfter(shop, weekly('4.50'), { isNewCount: false })).toEqual([stock, false])
    }
  })

  it('raises the stock only with an answer, and then once', async () => {
    const shop = await afterWeek()
    for (const _ of [1, 2]) expect(await stockAfter(shop, weekly('4.50'))).toEqual([3, true])
    expect(await stockAfter(shop, weekly('4.50'), { isNewCount: true })).toEqual([11, false])
    await ship(shop, 1)
    expect(await stockAfter(shop, weekly('4.50'))).toEqual([10, false])
    expect(await stockAfter(shop, weekly('4.50'), { isNewCount: true })).toEqual([10, false])
  })

  /** 9 are in stock, 3 wait in an order, and another file says 11. */
  async function withLowerRest(): Promise<Shop> {
    const shop = await afterWeek()
    await shop.changeByHand(9)
    await shop.sell(3)
    for (const _ of [1, 2]) expect(await stockAfter(shop, weekly('4.50'))).toEqual([8, true])
    return shop
  }

  it.each([
    [{ subtractsOpenUnits: true }, 8, false],
    [{ isNewCount: true }, 8, true],
    [{ isNewCount: false }, 9, false],
    [{ subtractsOpenUnits: false }, 9, true],
    [{ subtractsOpenUnits: false, isNewCount: false }, 9, false],
    [{ subtractsOpenUnits: false, isNewCount: true }, 11, false],
  ])('is lower without the open orders, and then %j leaves %i', async (answers, ...expected) => {
    const shop = await withLowerRest()
    for (const _ of [1, 2])
      expect(await stockAfter(shop, weekly('4.50'), answers)).toEqual(expected)
  })

  it('that has no open orders in it can still be called new', async () => {
    const shop = await withLowerRest()
    const keeps = { subtractsOpenUnits: false }
    expect(await stockAfter(shop, weekly('4.50'), keeps)).toEqual([9, true])
    const answers = { ...keeps, isNewCount: true }
    expect(await stockAfter(shop, weekly('4.50'), answers)).toEqual([11, false])
  })

  it.each([
    [-8, {}, 0, true],
    [22, {}, 11, false],
    [0, { isNewCount: false }, 9, false],
  ])(
    'after a change of %i, a third file with %j leaves %i',
    async (change, answer, ...expected) => {
      const shop = await withLowerRest()
      if (change < 0) await ship(shop, -change)
      if (change > 0) await shop.changeByHand(change)
      const answers = { subtractsOpenUnits: false, ...answer }
      expect(await stockAfter(shop, weekly('4.60'), answers)).toEqual(expected)
    },
  )

  it('is a difference without an update', async () => {
    const own = (await afterWeek()).catalogue()
    const { differences } = await plan(listOf(11), own, { update: false })
    expect(differences).toMatchObject([{ field: 'quantity', inShop: '3', inFile: '11' }])
  })

  it('is not asked about again once she has called it the old one', async () => {
    const shop = await afterWeek()
    expect(await stockAfter(shop, weekly('4.50'), { isNewCount: false })).toEqual([3, false])
    expect(await stockAfter(shop, weekly('4.50'))).toEqual([3, false])
  })

  it('lowers the stock and says so, unless she calls it the old one', async () => {
    const shop = await afterWeek()
    await shop.changeByHand(27)
    expect(await stockAfter(shop, weekly('4.20'), { isNewCount: false })).toEqual([30, false])
    const { repeats } = await shop.import(weekly('4.50'))
    expect([shop.forSale, repeats]).toMatchObject([11, [{ isTaken: true, isOpen: false }]])
  })

  it('brings no sold unit back through the answer about open orders', async () => {
    const shop = await afterWeek()
    await shop.import(weekly('4.10'), { isNewCount: true })
    await shop.sell(2)
    await shop.import(weekly('4.50'))
    expect(await stockAfter(shop, weekly('4.50'), { subtractsOpenUnits: false })).toEqual([9, true])
  })
})

it('a new quantity counts at once, and an earlier file is asked about [I23]', async () => {
  const shop = await afterWeek()
  expect(await stockAfter(shop, weekly('4.00', 12))).toEqual([12, false])
  await ship(shop, 5)
  expect(await stockAfter(shop, weekly('4.00'))).toEqual([7, true])
})

it.each([
  weekly('4.00'),
  `\ufeff${weekly('4.00').replaceAll('\n', '\r\n')}\r\n`,
  'name;sku;price;quantity\n\n"Jam";JAM;4,0;11',
])('the same list is named, and counts only if she says so: %j', async (text) => {
  const shop = await afterWeek()
  const { changes, repeats } = await shop.import(text)
  expect([changes, repeats]).toMatchObject([[], [{ isSameFile: true, isOpen: false }]])
  expect(await stockAfter(shop, text, { countsAgain: true })).toEqual([11, false])
})

it('a file that the stock agreed with is the same file later on', async () => {
  const shop = await Shop.with(11)
  await shop.import(weekly('4.00'))
  await ship(shop, 1)
  expect(await stockAfter(shop, weekly('4.00'), { isNewCount: true })).toEqual([10, false])
})

it('after the count of a program, a file raises the stock only with an answer', async () => {
  const shop = await Shop.with(3)
  await shop.editItems([{ id: '3-1', count: { id: 'Monday', units: 5 } }])
  expect(await stockAfter(shop, listOf(9))).toEqual([5, true])
  expect(await stockAfter(shop, listOf(4))).toEqual([4, false])
})

describe('an export [I24]', () => {
  it('counts only if it was edited, and then once', async () => {
    const shop = await afterWeek()
    const [unchanged, text] = [exported(shop.catalogue()), edited(shop, 11)]
    expect(await stockAfter(shop, text)).toEqual([11, false])
    await ship(shop, 2)
    for (const again of [text, unchanged]) expect(await stockAfter(shop, again)).toEqual([9, false])
    expect(await stockAfter(shop, text.replace('Jam', 'Plum jam'))).toEqual([9, true])
    expect(await stockAfter(shop, edited(shop, 11))).toEqual([11, false])
  })

  it('that is older than an imported one is asked about', async () => {
    const shop = await afterWeek()
    const older = edited(shop, 20)
    await shop.changeByHand(1)
    await shop.import(edited(shop, 15))
    expect(await stockAfter(shop, older)).toEqual([15, true])
  })

  it('does not count a second time with the importer of 0.5.0', async () => {
    const shop = await afterWeek()
    await shop.import(edited(shop, 20))
    await ship(shop, 5)
    await shop.editItems([{ id: '3-1', count: { id: 'v2>20', units: 20 } }])
    expect(shop.forSale).toBe(15)
  })
})

describe('during the preview', () => {
  it('another import makes the count fail, so the two do not add up', async () => {
    const shop = await Shop.with(10)
    const { changes } = await shop.preview(listOf(15))
    await shop.import(listOf(20))
    expect([await shop.editItems(changes), shop.forSale]).toMatchObject([
      [{ status: 'invalid' }],
      20,
    ])
  })

  it.each([
    ['a sale stays sold', (shop: Shop) => shop.sell(2), 13],
    ['the same refill by hand is not added twice', (shop: Shop) => shop.changeByHand(5), 15],
  ])('%s', async (_, meanwhile, left) => {
    const shop = await Shop.with(10)
    const seen = { own: shop.catalogue() }
    await meanwhile(shop)
    const { own } = withEditsSince(seen, { own: shop.catalogue() })
    await shop.editItems((await plan(listOf(15), [...own])).changes)
    expect(shop.forSale).toBe(left)
  })
})

describe('what makes another file [I23]', () => {
  const fresh = { isNewCount: true }

  it.each([
    ['Selling Price', 'price', 7],
    ['Shelf', null, 7],
    ['Shelf', 'quantity', 20],
  ] as const)('the answer that %s is %s leaves %i units', async (column, field, left) => {
    const shop = await Shop.with(4)
    const text = 'SKU,Name,Retail Price,Selling Price,Stock,Shelf\nJAM,Jam,5,4.5,10,20'
    await shop.import(text, fresh)
    await ship(shop, 3)
    await shop.import(text, { ...fresh, map: { [column]: field } })
    expect(shop.forSale).toBe(left)
  })

  it('a sheet is the same alone, among others, and as text', async () => {
    const shop = await Shop.with(4)
    const head = ['sku', 'quantity']
    const book = workbook({ Pots: [head, ['POT', 5]], Jams: [head, ['JAM', 10]] })
    await shop.import(book, { ...fresh, sheets: ['Jams'] })
    await ship(shop, 3)
    await shop.import(book, { ...fresh, sheets: 'all' })
    await shop.import('sku,quantity,\nJAM,10,', fresh)
    expect(shop.forSale).toBe(7)
  })

  it.each([
    ['a title', (day: number) => `Stock count of ${day} January\n${weekly('4.00')}`],
    ['an ignored cell', (day: number) => `sku,quantity,day\nA,1,a\nB,1,b\nC,1,c\nJAM,11,${day}`],
  ])('a new date in %s makes one', async (_, listOn) => {
    const shop = await Shop.with(4)
    await shop.import(listOn(3), fresh)
    await ship(shop, 11)
    await shop.import(listOn(10), fresh)
    expect(shop.forSale).toBe(11)
  })
})
