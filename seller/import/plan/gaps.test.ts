import { describe, expect, it } from 'vitest'
import { gapsOf } from '../summary.ts'
import { own, plan } from './testing.ts'

const market = { currency: 'USD', currencyDecimals: 2, categoryNames: { 0: 'Other' } }
const menu = `Name,Price,Stock,Category
Espresso,2.50,in stock,Hot drinks
Mint Tea,2.00,in stock,hot drinks
Basil Pot,4.00,3,Herbs
Ladle,9.00,sold out,Kitchen
Gift Tin,5.00,in stock,`

describe('what a file leaves open', () => {
  it('is counted, and said in a sentence each', async () => {
    const { added, gaps, outcome } = await plan(menu)
    expect(added.map((item) => [item.category, item.quantity])).toEqual([
      [0, 1],
      [0, 1],
      [0, 3],
      [3, 0],
      [0, 1],
    ])
    expect(gaps).toEqual({
      categories: [
        { name: 'Hot drinks', items: 2 },
        { name: 'Herbs', items: 1 },
      ],
      uncategorised: 4,
      uncounted: 3,
    })
    expect(gapsOf(outcome, { ...market, update: false })).toEqual({
      category: expect.stringMatching(/^4 new items .* Other\.$/),
      quantity: expect.stringMatching(/^3 new items have no count/),
    })
  })

  it('is filled by one answer for each category, and one quantity', async () => {
    const answers = { categories: { 'HOT DRINKS': 3, Herbs: 5, Kitchen: 5 }, defaultQuantity: 80 }
    const { added, gaps, notes, outcome } = await plan(menu, [], answers)
    expect(added.map((item) => [item.category, item.quantity])).toEqual([
      [3, 80],
      [3, 80],
      [5, 3],
      [3, 0],
      [0, 80],
    ])
    expect(gaps).toMatchObject({ categories: [{ category: 3 }, { category: 5 }], uncategorised: 1 })
    expect(gapsOf(outcome, { ...market, update: false, ...answers, defaultCategory: 3 })).toEqual(
      {},
    )
    const said = notes.filter(({ line }) => line === 2).map(({ message }) => message)
    expect(said.sort()).toEqual([
      'category taken as Kitchen, except for items that you have sorted already',
      'no quantity: new items get 80 units',
    ])
  })

  it('names the right answer for long categories that begin alike', async () => {
    const path = 'Workshop supplies > Fasteners and fixings > Stainless steel range > '
    const text = `name,price,category\nBolt,1,${path}Bolts\nNut,1,${path}Nuts`
    const { notes } = await plan(text, [], { categories: { [`${path}Bolts`]: 3 } })
    expect(notes.filter(({ field }) => field === 'category')).toMatchObject([
      { line: 2, message: expect.stringContaining('taken as Kitchen') },
      { line: 3, message: expect.stringContaining('unknown category') },
    ])
  })

  it('knows its items again whatever the answers are', async () => {
    const handlesWith = async (categories: Record<string, number>) =>
      (await plan(menu, [], { categories })).added.map(({ handle }) => handle)
    expect(await handlesWith({ Herbs: 5 })).toEqual(await handlesWith({}))
  })

  it('sorts an item that is in Other, but not one that the seller has sorted', async () => {
    const items = [own(1, 'Mocha', { sku: 'M', category: 0 }), own(2, 'Chai', { sku: 'C' })]
    const text = 'name,sku,price,category\nMocha,M,12,Drinks\nChai,C,12,Drinks'
    const { changes, gaps } = await plan(text, items, { categories: { Drinks: 5 } })
    expect(changes).toEqual([{ id: '3-1', category: 5 }])
    expect(gaps.categories).toEqual([{ name: 'Drinks', items: 1, category: 5 }])
  })

  it('never refills an item that the seller has', async () => {
    const items = [own(1, 'Mocha', { sku: 'M', quantity: 0, warehouse: 0 })]
    const { changes, gaps } = await plan('name,sku,price\nMocha,M,12', items, {
      defaultQuantity: 9,
    })
    expect([changes, gaps.uncounted]).toEqual([[], 0])
  })

  it('stocks a draft whose doubtful count is ignored, or says that it stays one', async () => {
    const imported = { quantities: [10], doubts: ['quantity' as const] }
    const items = [own(1, 'Mocha', { sku: 'M', isDraft: true, imported })]
    const text = 'name,sku,price\nMocha,M,12'
    const unanswered = await plan(text, items, { publish: true })
    expect([unanswered.changes, unanswered.notes.filter(({ kind }) => kind === 'decide')]).toEqual([
      [],
      [expect.objectContaining({ message: expect.stringContaining('still a draft') })],
    ])
    const { changes } = await plan(text, items, { publish: true, defaultQuantity: 4 })
    expect(changes).toMatchObject([{ isDraft: false, count: { change: -6 } }])
  })

  it('asks once for a category that stands among other facets', async () => {
    const text = `name,slug,description,assets,facets,optionGroups,optionValues,sku,price,stockOnHand
Racer,racer,,,category:Sports|category:Shoes|brand:Acme,,,R,80,3
Walker,walker,,,category:Sports|category:Shoes|color:red,,,W,60,3`
    expect((await plan(text)).gaps.categories).toEqual([{ name: 'Sports > Shoes', items: 2 }])
  })

  it('gives no units where a column may hold the count', async () => {
    const text = 'name,price,quantity,Current Stock\nMocha,12,,0'
    const { added, gaps } = await plan(text, [], { defaultQuantity: 9 })
    expect([added, gaps.uncounted]).toMatchObject([[{ quantity: 0, isDraft: true }], 0])
  })

  it('stocks what another shop does not count, and the next file does not empty it', async () => {
    const text = `Handle,Title,Option1 Name,Option1 Value,Variant Price,Variant Inventory Tracker,Variant Inventory Qty
print,Print,Title,Default Title,12.00,,0
vase,Vase,Title,Default Title,12.00,shopify,0`
    const first = await plan(text, [], { defaultQuantity: 40 })
    expect(first.added.map(({ quantity }) => quantity)).toEqual([40, 0])
    expect(first.notes.filter(({ kind }) => kind === 'decide')).toEqual([])
    const { imported } = first.added[0] ?? {}
    const print = own(1, 'Print', { handle: 'print', quantity: 38, warehouse: 38, imported })
    expect((await plan(text, [print], { defaultQuantity: 40 })).changes).toEqual([])
  })

  it('takes any text as the name of a category', async () => {
    const text = 'name,price,category\nA,1,constructor\nB,1,__proto__'
    const categories = Object.fromEntries([['__proto__', 5]])
    expect((await plan(text, [], { categories })).added).toMatchObject([
      { category: 0 },
      { category: 5 },
    ])
  })
})
