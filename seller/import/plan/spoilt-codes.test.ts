import { describe, expect, it } from 'vitest'
import type { CatalogueItem as OwnItem } from '../../api.ts'
import { lines, read, usualOptions, workbook } from '../read/testing.ts'
import { planImport } from './plan.ts'
import { apron, exported, own, plan, usd } from './testing.ts'

const nothing = { added: [], changes: [], problems: [] }
const refused = (...numbers: number[]) => ({
  ...nothing,
  problems: numbers.map((line) => ({ line, message: expect.stringContaining('as text') })),
})
const priced = (...all: [serial: number, amount: number, rest?: object][]) =>
  all.map(([serial, amount, rest]) => ({ id: `3-${serial}`, price: usd(amount), ...rest }))
const table = (...rows: string[]): string => lines('name,sku,price', ...rows)
const list = (...rows: string[]): string => lines('sku,price', ...rows)

/** The file changes these items in this way, and does nothing else. */
async function expectChanges(text: string, items: OwnItem[], changes: object[]): Promise<void> {
  const planned = await plan(text, items)
  expect([planned.changes, planned.added, planned.problems]).toEqual([changes, [], []])
}

/** The items of a shop that has imported only this file. */
async function shopOf(text: string): Promise<OwnItem[]> {
  const { added, problems } = await plan(text)
  expect(problems).toEqual([])
  return added.map(({ name, sku, handle, price }, at) =>
    own(at + 1, name, { price, ...(sku && { sku }), ...(handle && { handle }) }),
  )
}

describe.each([
  ['00520', '520'],
  ['520', '520.0'],
  ['00520', "'00520"],
  ['3-4', '4-Mar'],
])('the SKU %s, which a spreadsheet makes %s,', (whole, seen) => {
  const vase = own(1, 'Vase', { sku: whole })

  it.each([table(`Vase,${seen},13`), list(`${seen},13`)])('finds its item', async (text) => {
    await expectChanges(text, [vase], priced([1, 1_300]))
    const { notes } = await plan(text, [vase])
    expect(notes).toContainEqual(expect.objectContaining({ value: `${seen} means ${whole}` }))
  })

  it.each([table(`Vase,${whole},13`), list(`${whole},13`)])(
    'finds the item that has got the spoilt one first',
    (text) => expectChanges(text, [{ ...vase, sku: seen }], priced([1, 1_300])),
  )
})

describe('520 beside 00520', () => {
  const [vase, bowl] = [own(1, 'Vase', { sku: '00520' }), own(2, 'Bowl', { sku: '520' })]

  it('is refused under another name', async () => {
    expect(await plan(table('Bowl,520,13'), [vase])).toMatchObject(refused(2))
  })

  it('does not take the item with this very SKU if it fits two others', async () => {
    const items = [vase, bowl, own(3, 'Vase', { sku: '0520' })]
    expect(await plan(table('Vase,520,13'), items)).toMatchObject(refused(2))
  })

  it('is added if another row has the whole SKU', async () => {
    const { added, changes } = await plan(table('Vase,520,13', 'Vase,00520,12'), [vase])
    expect([added, changes]).toMatchObject([[{ sku: '520' }], []])
    expect((await plan(list('520,13', '00520,12'), [vase])).changes).toEqual([])
  })

  it('is not added if other rows show that the file has lost its zeros', async () => {
    const items = [vase, own(2, 'Cup', { sku: '00521' })]
    expect(await plan(table('Tall vase,520,13', 'Cup,521,12'), items)).toMatchObject(refused(2))
  })

  it('means the item that the row names, in a shop that has both', async () => {
    const both = [vase, bowl]
    expect(await plan(table('Dish,520,12'), both)).toMatchObject(refused(2))
    expect(await plan(list('520,13'), both)).toMatchObject(refused(2))
    await expectChanges(list('00520,13'), both, priced([1, 1_300]))
    await expectChanges(table('Vase,520,13'), both, priced([1, 1_300]))
    await expectChanges(table('Vase,520,13', 'Bowl,520,14'), both, priced([1, 1_300], [2, 1_400]))
    await expectChanges(table('Bowl,520,14', 'Vase,520,13'), both, priced([2, 1_400], [1, 1_300]))
    expect((await plan('sku,name,quantity\n520,Vase,4', both)).knownIds).toEqual(['3-1'])
  })

  it('changes nothing where it could mean two items, or a list names another', async () => {
    const twins = [vase, own(2, 'Vase', { sku: '0520' })]
    expect(await plan(table('Vase,520,13'), twins)).toMatchObject(refused(2))
    expect(await plan(list('520,13'), twins)).toMatchObject(refused(2))
    expect(await plan('sku,name,quantity\n520,Bowl,4', [vase])).toMatchObject(refused(2))
  })
})

describe('rows whose SKUs were all rounded to one', () => {
  const names = ['Vase', 'Bowl', 'Cup']
  const rows = (skuOf: (at: number) => string) =>
    names.map((name, at) => `${name},${skuOf(at)},${13 + at}`)
  const wholeSku = (at: number): string => `590123412345600${at}1`

  it('are refused with an exponent, and found by name once the column is ignored', async () => {
    const shop = await shopOf(table(...rows(wholeSku)))
    const text = table(...rows(() => '5.90123E+16'))
    for (const items of [[], shop]) expect(await plan(text, items)).toMatchObject(refused(2, 3, 4))
    expect(await plan(list('5.90123E+16,16'), shop)).toMatchObject(refused(2))
    const { knownIds, added } = await plan(text, shop, { map: { sku: null } })
    expect([knownIds.length, added]).toEqual([3, []])
  })

  it('need their names, if the code ends in zeros', async () => {
    const sku = '59012341234560000'
    const shop = await shopOf(table(...rows(wholeSku)))
    await expectChanges(table(`Cup,${sku},16`, `Vase,${sku},13`), shop, priced([3, 1_600]))
    expect(await plan(table(`Urn,${sku},13`), shop)).toMatchObject(refused(2))
    expect(await plan(list(`${sku},16`), shop.slice(0, 1))).toMatchObject(refused(2))
  })

  it('do not change the one item that has kept the rounded SKU', async () => {
    const shop = await shopOf(table(...rows(() => '59012341234560000')))
    const text = table(...rows(() => '59012341234560000').toReversed())
    expect(await plan(text, shop)).toMatchObject(refused(2))
  })

  it('each find their item among thousands', async () => {
    const items = Array.from({ length: 3_000 }, (_, at) =>
      own(at + 1, `Bolt ${at}`, { sku: String(5_901_230_000_001 + at) }),
    )
    await expectChanges(table(...items.map(({ name }) => `${name},5901230000000,12`)), items, [])
  })
})

describe('a barcode', () => {
  const tea = own(1, 'Tea', { sku: 'T', barcode: '012345678905' })

  it.each(['12345678905', '1.23457E+10'])('is not replaced by %s', async (seen) => {
    await expectChanges(`name,sku,barcode,price\nTea,T,${seen},13`, [tea], priced([1, 1_300]))
    await expectChanges(exported([tea]).replace("'012345678905", seen), [tea], [])
  })

  it('finds its item in a list, unless it has lost digits', async () => {
    await expectChanges('barcode,price\n12345678905,13', [tea], priced([1, 1_300]))
    expect(await plan('barcode,price\n1.23457E+10,13', [tea])).toMatchObject(refused(2))
  })

  it('is replaced by another one, and by the whole one', async () => {
    const text = 'name,sku,barcode,price\nTea,T,012345678905,12'
    for (const barcode of ['12345678905', '099']) {
      await expectChanges(text, [{ ...tea, barcode }], [{ id: '3-1', barcode: tea.barcode }])
    }
  })
})

describe('options, handles and names', () => {
  const shopify = (...rows: string[]) =>
    lines('Handle,Title,Option1 Name,Option1 Value,Variant Price', ...rows)
  const sizes = [apron(1, '1/2'), apron(2, '10-12'), apron(3, '1.50'), apron(4, '007')]
  const numbered = [apron(1, 'S', { handle: '0088' }), apron(2, 'M', { handle: '0088' })]

  it('are refused if only a spoilt value could find the variant', async () => {
    const rows = ['2-Jan', '12-Oct', '1.5', '7'].map((size) => `apron,Apron,Size,${size},13`)
    expect(await plan(shopify(...rows), sizes)).toMatchObject(refused(2, 3, 4, 5))
    const spoilt = [apron(1, '12-Oct')]
    expect(await plan(shopify('apron,Apron,Size,10-12,12'), spoilt)).toMatchObject(refused(2))
  })

  it('keep the value of a variant that its SKU finds', async () => {
    const text = 'name,size,sku,price\nApron,12-Oct,A,13\nApron,S,B,12'
    const shop = [apron(1, '10-12', { sku: 'A' }), apron(2, 'S', { sku: 'B' })]
    await expectChanges(text, shop, priced([1, 1_300]))
  })

  it('refuse a value that fits two variants, and add one beside its whole twin', async () => {
    const twins = [apron(1, '1/2'), apron(2, '1-2')]
    expect(await plan(shopify('apron,Apron,Size,2-Jan,13'), twins)).toMatchObject(refused(2))
    const { added } = await plan(shopify('apron,Apron,Size,7,13', 'apron,,,007,12'), sizes)
    expect(added).toMatchObject([{ options: [{ value: '7' }] }])
  })

  it('with a spoilt handle find a variant by its name, and add none', async () => {
    const text = shopify('88,Apron,Size,S,13', '88,,,L,12')
    expect(await plan(text, numbered)).toMatchObject({ ...refused(3), changes: priced([1, 1_300]) })
    expect(await plan(shopify('88,Cap,Size,S,13'), numbered)).toMatchObject(refused(2))
  })

  it('keep the handle of a variant that its SKU finds, and do not split its listing', async () => {
    const text = 'handle,name,size,sku,price\n88,Apron,S,A,13\n88,Apron,L,C,12'
    const shop = [apron(1, 'S', { handle: '0088', sku: 'A' })]
    const { changes, added, problems } = await plan(text, shop)
    expect([changes, added, problems]).toEqual([priced([1, 1_300]), [], refused(3).problems])
  })

  it('do not merge two listings whose handles have become one', async () => {
    const cap = apron(3, 'L', {
      handle: '88',
      name: 'Cap, L',
      listing: { id: '2', name: 'Cap' },
      sku: 'C',
    })
    const text = 'handle,name,size,sku,price\n88,Apron,S,,13\n88,Cap,L,C,14'
    expect(await plan(text, [...numbered, cap])).toMatchObject({
      ...refused(3),
      changes: priced([1, 1_300]),
    })
  })

  it('keep what a listing shares if a new variant comes first', async () => {
    const text = 'handle,name,size,description,price\napron,Apron,L,#NAME?,12\napron,,S,,12'
    const { changes, added } = await plan(text, [apron(1, 'S', { description: '- Linen' })])
    expect([changes, added]).toMatchObject([[], [{ description: '- Linen' }]])
  })

  it('do not merge products whose handles were rounded to one', async () => {
    const [first, second] = ['7.1E+12,Apron,Size,S,12', '7.1E+12,Cap,Size,M,12']
    expect(await plan(shopify(first, second))).toMatchObject(refused(2, 3))
    const shop = [apron(1, 'M', { handle: '7.1E+12' })]
    expect(await plan(shopify(second), shop)).toMatchObject(refused(2))
  })

  it('keep a text that was taken for a formula', async () => {
    const item = own(1, '+One Tote', { sku: 'T', description: '- Linen' })
    await expectChanges(
      'name,sku,description,price\n#NAME?,T,#NAME?,13',
      [item],
      priced([1, 1_300]),
    )
  })

  it('are refused if only a spoilt name could find the item', async () => {
    const shop = await shopOf('name,price\n007,12\n11/22/63,12')
    expect(await plan('name,price\n7,13\n11/22/1963,14', shop)).toMatchObject(refused(2, 3))
    expect((await plan('name,price\n7,13\n007,12', shop)).added).toMatchObject([{ name: '7' }])
    const listed = [apron(1, 'S', { handle: '1-50', listing: { id: '1', name: '1.50' } })]
    const { problems, changes } = await plan('name,size,price\n1.5,S,13\n1.5,M,12', listed)
    expect([changes, problems]).toEqual([[], refused(2).problems])
  })
})

describe('an export that has lost its apostrophes', () => {
  const items = [
    own(13, 'Vase', { keywords: ['007'], description: '1.10' }),
    own(0, 'Bowl', { id: '12-3' }),
    apron(4, '08', { sku: '0042' }),
  ]

  it('changes only what was edited', async () => {
    const text = exported(items)
      .replace("'3-13", '13-Mar')
      .replace("'12-3", '3-Dec')
      .replace("'3-4", '04.03.2027')
      .replace(/'0*([\d.]*[1-9])0*,/g, '$1,')
      .replace('12.00', '13.00')
      .replace(',Size,8,', ',Size,08,')
    expect(text).not.toContain("'")
    await expectChanges(text, items, priced([13, 1_300]))
  })

  it('is refused where nothing but a date tells the item', async () => {
    const text = exported(items.slice(0, 1)).replace("'3-13", '13-Mar').replace('Vase', 'Urn')
    expect(await plan(text, items)).toMatchObject(refused(2))
    const twins = [...items, own(0, 'Jug', { id: '13-3' })]
    expect(await plan('id,price\n13-Mar,13\n3-4,12', twins)).toMatchObject(refused(2))
    await expectChanges('id,price\n4-Mar,13\n3-13,12', items, priced([4, 1_300]))
  })
})

it('the number cells of a workbook find their items, with and without a format', async () => {
  const skus = ['00520', '00521', '73001234567890168', '1.50']
  const items = skus.map((sku, at) => own(at + 1, `Pot ${at}`, { sku }))
  const cells = [520, [521, 'zeros'], Number(skus[2]), [1.5, 'zeros']] as const
  const rows = cells.map((cell, at) => [`Pot ${at}`, cell, 12])
  const file = await read(workbook({ Items: [['name', 'sku', 'price'], ...rows] }))
  const { newItems, edits, knownIds } = planImport(file, items, { ...usualOptions, update: true })
  expect([newItems, edits, knownIds.length]).toEqual([[], [], 4])
})

it('a scale that a workbook has taken for a time doubles no variant', async () => {
  const items = [apron(1, '1:43'), apron(2, '1:18')]
  const rows = [103, 78].map(
    (minutes) => ['apron', 'Apron', [minutes / 1_440, 'zeros'], 12] as const,
  )
  const asTime = (xml: string): string => xml.replace('formatCode="00000"', 'formatCode="hh:mm:ss"')
  const file = await read(
    workbook({ Items: [['handle', 'name', 'size', 'price'], ...rows] }, {}, asTime),
  )
  const { newItems, edits, problems } = planImport(file, items, { ...usualOptions, update: true })
  expect([newItems, edits, problems]).toEqual([[], [], refused(2, 3).problems])
})
