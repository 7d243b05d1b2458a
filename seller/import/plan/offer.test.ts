import { describe, expect, it } from 'vitest'
import type { CatalogueItem as OwnItem } from '../../api.ts'
import { countDiffering, decisionsOf, recognised } from '../summary.ts'
import { exported, own, plan, usd } from './testing.ts'

const twoPrices = 'name,sku,Unit Price,Selling Price,quantity\nMug,M,15,19,20'
const answer = { map: { 'Unit Price': 'price' } } as const
const changing = (change: number) => expect.objectContaining({ change })
const mug = own(1, 'Mug', { sku: 'M' })

/** The items that an import of this file makes. */
async function imported(text: string): Promise<OwnItem[]> {
  const { added } = await plan(text)
  return added.map(({ keywords: _, options, quantity, ...item }, at) =>
    own(at + 1, item.name, {
      ...(item as Partial<OwnItem>),
      ...(options && { options: [...options], listing: { id: '1', name: item.name } }),
      quantity,
      warehouse: quantity,
    }),
  )
}

describe('a doubt', () => {
  it('makes a new item a draft, and the summary asks', async () => {
    const { added, outcome } = await plan(twoPrices)
    expect([added[0]?.isDraft, outcome.drafts]).toEqual([true, 1])
    expect(decisionsOf(outcome)).toMatchObject([
      {
        text: expect.stringMatching(/^1 item is a draft/),
        entries: ['Mug (line 2)'],
        question: { columns: ['Selling Price', 'Unit Price'] },
      },
    ])
  })

  it('leaves an item that the seller has on sale, with its own value', async () => {
    const { changes, outcome } = await plan(twoPrices, [mug])
    expect(changes).toEqual([{ id: '3-1', count: changing(10) }])
    expect(decisionsOf(outcome)[0]?.text).toMatch(/^1 item keeps its price/)
    const twoStocks = 'name,sku,price,Stock Leeds,Stock York\nMug,M,15,2,3'
    expect((await plan(twoStocks, [mug])).changes).toEqual([{ id: '3-1', price: usd(1_500) }])
  })

  it.each([
    ['Status', 'Reorder', { price: usd(1_500) }],
    ['Visible at fairs', 'no', { price: usd(1_500) }],
    ['Unit', 'kg', { count: expect.anything() }],
  ])("from %s holds back updates under Agora's own headers, too", async (column, cell, change) => {
    const text = `name,price,quantity,sku,${column}\nMug,15,40,M,${cell}`
    const { changes, doubts } = await plan(text, [mug])
    expect([changes, doubts.length]).toEqual([[{ id: '3-1', ...change }], 1])
    const items = await imported(text)
    expect(items[0]?.isDraft).toBe(true)
    expect((await plan(text, items, { publish: true })).changes).toEqual([])
  })

  it('about an empty quantity beside another count gives a new item no default', async () => {
    const { added } = await plan('name,price,quantity,Stock\nMug,12,,0')
    expect(added).toMatchObject([{ isDraft: true, quantity: 0 }])
  })

  it.each([4, 3])('about two counts of one item, 3 and %i, takes neither', async (other) => {
    const { changes, problems } = await plan(`sku,location,qty\nM,Quay,3\nM,Hill,${other}`, [mug])
    expect([changes, problems]).toMatchObject([[], [{ line: 2 }, { line: 3 }]])
  })

  it('does not overwrite the prices that the seller has given to packs', async () => {
    const packs = `TITLE,PRICE,CURRENCY_CODE,QUANTITY,MATERIALS,VARIATION 1 NAME,VARIATION 1 VALUES
Soap,5.00,USD,12,oil,Pack,"1 bar,6 bars"`
    const drafts = await imported(packs)
    expect(drafts.map(({ isDraft }) => isDraft)).toEqual([true, true])
    expect((await plan(packs, drafts, { publish: true })).changes).toEqual([])
    const priced = drafts.map(({ isDraft: _, ...item }) => ({ ...item, price: usd(2_600) }))
    expect(await plan(packs, priced)).toMatchObject({ added: [], changes: [] })
  })
})

it('stock that is not counted is to decide until the seller has entered some', async () => {
  const text = `Handle,Title,Variant SKU,Variant Inventory Tracker,Variant Inventory Qty,Variant Price
map,Map,MP,,0,12.00
pen,Pen,PN,shopify,3,2.00`
  const items = await imported(text)
  expect(decisionsOf((await plan(text, items)).outcome)).toMatchObject([
    { entries: ['Map (line 2)'] },
  ])
  const { changes, outcome } = await plan(
    text,
    items.map((item) => ({ ...item, warehouse: 5 })),
  )
  expect([changes, decisionsOf(outcome)]).toEqual([[], []])
})

it('names an item that is archived in the file, and on sale here', async () => {
  const text = 'name,sku,price,status\nMug,M,12,archived\nJug,J,9,draft'
  const { changes, outcome } = await plan(text, [mug])
  expect([changes, decisionsOf(outcome)]).toMatchObject([[], [{ entries: ['Mug (line 2)'] }]])
  expect(decisionsOf((await plan(text, [{ ...mug, isDraft: true }])).outcome)).toEqual([])
})

describe('a draft', () => {
  it('of an import goes on sale with the answer, but only when told to', async () => {
    const drafts = await imported(twoPrices)
    const count = expect.not.objectContaining({ change: expect.anything() })
    const untold = await plan(twoPrices, drafts, answer)
    expect([untold.changes, untold.outcome.cleared]).toEqual([
      [{ id: '3-1', price: usd(1_500) }],
      1,
    ])
    expect((await plan(twoPrices, drafts, { ...answer, publish: true })).changes).toEqual([
      { id: '3-1', price: usd(1_500), isDraft: false, count },
    ])
  })

  it('waits for a file that gives the value that was in doubt', async () => {
    const { changes } = await plan('sku,quantity\nM,5', await imported(twoPrices), {
      publish: true,
    })
    expect(changes).toEqual([{ id: '3-1', count: changing(-15) }])
    expect(changes[0]?.count?.imported?.doubts).toEqual(['price'])
  })

  it('that the seller has made is not published by a file of elsewhere', async () => {
    const options = { ...answer, publish: true }
    const { changes } = await plan(twoPrices, [{ ...mug, isDraft: true }], options)
    expect(changes).toEqual([{ id: '3-1', price: usd(1_500), count: changing(10) }])
  })

  it('stays one in an export, unless its status is edited there', async () => {
    const draft: OwnItem = { ...mug, isDraft: true, version: 2 }
    const text = exported([draft])
    expect((await plan(text)).added).toMatchObject([{ isDraft: true }])
    expect((await plan(text, [draft], { publish: true })).changes).toEqual([])
    const edited = await plan(text.replace(',draft', ',active'), [draft])
    expect(edited.changes).toEqual([{ id: '3-1', isDraft: false }])
    expect((await plan(text, [mug])).changes).toEqual([])
    const withdrawn = await plan(exported([mug]).replace(',active', ',draft'), [mug])
    expect(withdrawn.changes).toEqual([{ id: '3-1', isDraft: true }])
    const older = await plan(exported([mug]), [draft])
    expect(older).toMatchObject({ changes: [], notes: [{ kind: 'decide' }] })
  })
})

describe('a list without names', () => {
  it('changes only the stock of the items that a Square file has put up', async () => {
    const items =
      await imported(`Token,Item Name,Variation Name,SKU,Price,Option Name 1,Option Value 1,Enabled Mill,Current Quantity Mill,New Quantity Mill
A,Smock,Short,S-1,40.00,Length,Short,Y,8,
B,Smock,Long,S-2,44.00,Length,Long,Y,2,
C,Peg,Regular,P,1.00,,,Y,50,`)
    const list = 'sku,quantity\nS-1,9\nP,0'
    const { changes, added, outcome } = await plan(list, items)
    expect([added, recognised(outcome)]).toEqual([[], 'List of prices or stock for 2 items'])
    expect(changes).toEqual([
      { id: '3-1', count: changing(1) },
      { id: '3-3', count: changing(-50) },
    ])
    const unasked = await plan(list, items, { update: false })
    expect([unasked.changes, countDiffering(unasked.outcome)]).toEqual([[], 2])
  })

  it('brings no sold unit back, and says so', async () => {
    const { changes, repeats } = await plan('sku,quantity\nM,10', [{ ...mug, warehouse: 7 }])
    expect([changes, repeats]).toMatchObject([[], [{ isOpen: true }]])
  })

  it('names the rows that mean no item, several, or the same one', async () => {
    const barcode = '4006381333931'
    const items = [
      { ...mug, barcode: '96385074' },
      own(2, 'Jug', { barcode }),
      own(3, 'Cup', { barcode }),
    ]
    const rows = ['X,,1', `,${barcode},2`, 'Y,96385074,3']
    const { changes, problems } = await plan(['sku,barcode,price', ...rows].join('\n'), items)
    expect([changes, problems.map(({ message }) => message)]).toEqual([
      [],
      [
        'you have no item with the SKU "X"',
        `2 of your items have the barcode "${barcode}". Use SKUs`,
        'you have no item with the SKU "Y"',
      ],
    ])
    const twice = await plan('sku,barcode,price\nM,,4\n,96385074,5', items)
    expect(twice).toMatchObject({ changes: [], problems: [{ line: 2 }, { line: 3 }] })
  })
})
