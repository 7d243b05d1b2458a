import { describe, expect, it } from 'vitest'
import { detailsOf, problemsToShow } from '../summary.ts'
import { apron, exported, own, plan, usd } from './testing.ts'

describe('a line means', () => {
  it('the item with its SKU before that with its handle and options', async () => {
    const items = [apron(1, 'S'), apron(2, 'M', { sku: 'A' }), apron(3, 'L')]
    const { knownIds } = await plan(
      'handle,name,size,sku,price\napron,Apron,S,A,12\napron,,L,,12',
      items,
    )
    expect(knownIds).toEqual(['3-2', '3-3'])
  })

  it('the item to which data version 9 gave an SKU, whatever it is called now', async () => {
    const items = [own(1, 'Tray of oak', { sku: 'ztUMjdqj10CnafBj' })]
    const text = 'name,category,price,keywords\nOak Tray,3,30,"Wood, oak tray"'
    expect(await plan(text, items)).toMatchObject({ knownIds: ['3-1'], added: [] })
  })

  it('the item that it has put up, whatever that is called now', async () => {
    const text = 'name,price\nOak Tray,12'
    const handle = (await plan(text)).added[0]?.handle ?? ''
    expect(handle).toMatch(/^oak-tray-/)
    expect((await plan(text, [own(1, 'Tray', { handle })])).knownIds).toEqual(['3-1'])
  })

  it('the item of the same name, unless that has another condition', async () => {
    const items = [own(1, 'Mug'), own(2, 'Tray'), own(3, 'Lamp', { condition: 'used' })]
    const text = 'name,price,keywords,condition\nMug,12,,used\nTray,12,oak,new\nLamp,12,,'
    expect(await plan(text, items)).toMatchObject({
      added: [{ name: 'Mug' }],
      changes: [{ id: '3-2', keywords: ['oak'] }],
      knownIds: ['3-2', '3-3'],
      notes: expect.arrayContaining([
        expect.objectContaining({ kind: 'kept', value: 'Mug (3-1)' }),
      ]),
    })
  })

  it('no item if it could mean two, and is named', async () => {
    const items = [own(1, 'Mug', { keywords: ['red'] }), own(2, 'Mug', { keywords: ['blue'] })]
    const problems = [{ line: 2, message: expect.stringContaining('3-1, 3-2') }]
    expect(await plan('name,price\nMug,9', items)).toMatchObject({ added: [], edits: [], problems })
  })

  it('an item of its own beside lines with another condition, category or keyword', async () => {
    const text = 'name,category,price,keywords,condition\nA,3,1,,\nA,5,1,,\nA,3,1,x,\nA,3,1,,used'
    const { added } = await plan(text)
    expect(new Set(added.map(({ handle }) => handle)).size).toBe(4)
    const items = added.map(({ options: _, isDraft: __, keywords, ...item }, at) =>
      own(at + 1, 'A', { ...item, keywords: [...keywords] }),
    )
    expect(await plan(text, items.toReversed())).toMatchObject({ added: [], edits: [] })
  })

  it('not the item that has its id in another marketplace', async () => {
    const elsewhere = own(1, 'Mug', { createdAt: '2025-01-01T00:00:00.000Z' })
    const { added, edits } = await plan(exported([elsewhere]), [own(1, 'Tray')])
    expect([added.length, edits]).toEqual([1, []])
  })
})

describe('an item that the seller has', () => {
  const mug = own(1, 'Mug', { sku: 'M', category: 5, condition: 'used', description: 'Blue.' })

  it('changes only in what the file gives, and only with update', async () => {
    const text = 'name,price,sku,description\nMug,15,M,'
    const differences = [{ line: 2, field: 'price', inShop: '12.00 USD', inFile: '15.00 USD' }]
    expect(await plan(text, [mug], { update: false })).toMatchObject({ edits: [], differences })
    const { changes, notes } = await plan(text, [mug], { defaultCategory: 3 })
    expect([changes, notes]).toEqual([[{ id: '3-1', price: usd(1_500) }], []])
  })

  it('gets what its listing shares once, also from the line of a new variant', async () => {
    const text =
      'handle,name,option1 name,option1 value,price,description\napron,Apron,Size,XL,12,Cotton.'
    const { edits, added } = await plan(text, [apron(1, 'S'), apron(2, 'M')])
    expect(edits).toEqual([{ line: 2, reach: 2, edit: { id: '3-1', description: 'Cotton.' } }])
    expect(added).toHaveLength(1)
  })

  it('stays in its listing when a price list knows nothing of options', async () => {
    const { changes } = await plan('sku,name,price\nA,Apron small,9', [apron(1, 'S', { sku: 'A' })])
    expect(changes).toEqual([{ id: '3-1', price: usd(900) }])
  })

  it('gets no variant with other options', async () => {
    const { problems } = await plan(
      'handle,name,option1 name,option1 value,price\napron,Apron,Colour,Red,12',
      [apron(1, 'S')],
    )
    expect(problems).toEqual([{ line: 2, message: 'options must be those of the listing: Size' }])
  })
})

describe('a table with sizes and no SKUs', () => {
  const aprons = [apron(1, 'S'), apron(2, 'L')]

  it('does not double a listing of which it has only one size', async () => {
    const planned = await plan('name,price,size\nApron,28,L', aprons)
    expect(planned).toMatchObject({ added: [], changes: [], problems: [{ line: 2 }] })
  })

  it('takes no option from a variant that its SKU finds', async () => {
    const options = (value: string) => [
      { name: 'Size', value },
      { name: 'Colour', value: 'Red' },
    ]
    const red = ['S', 'L'].map((size, at) =>
      apron(at + 1, size, { sku: size, options: options(size) }),
    )
    const text = 'name,sku,price,size,colour\nApron,S,28,S,Red\nApron,L,12,L,Red'
    expect((await plan(text, red)).changes).toEqual([{ id: '3-1', price: usd(2_800) }])
  })

  it('may give a listing a second colour', async () => {
    const text = 'name,price,size,colour\nApron,12,S,Red\nApron,12,L,Red\nApron,12,S,Blue'
    const colour = (value: string) => ({ options: [{ name: 'Size' }, { name: 'Colour', value }] })
    expect(await plan(text, aprons)).toMatchObject({
      problems: [],
      changes: [
        { id: '3-1', ...colour('Red') },
        { id: '3-2', ...colour('Red') },
      ],
      added: [colour('Blue')],
    })
  })
})

it('a row that was copied in an export does not change its original', async () => {
  const mug = own(1, 'Big Mug', { handle: 'big-mug-1' })
  const text = exported([mug])
  const copy = text
    .split('\n')[1]
    ?.replace(/^[^,]*/, '')
    .replace(/v1 .*/, '')
    .replace('Big Mug', 'Big Bowl')
  const problems = [{ line: 3, message: expect.stringContaining('empty its handle') }]
  expect(await plan(text + copy, [mug])).toMatchObject({ edits: [], added: [], problems })
  const { added } = await plan(text + copy?.replace('big-mug-1', ''), [mug])
  expect(added).toMatchObject([{ name: 'Big Bowl' }])
})

it('an export differs from its items in nothing', async () => {
  const items = [
    apron(1, 'S', { sku: '007', barcode: '4006381333931' }),
    own(2, '=1+1', { keywords: ['a, b', 'c d'], description: '<b>One</b>\n\n"Two"', category: 77 }),
    apron(3, 'M', { condition: 'used', warehouse: 0 }),
    own(4, 'Twin', { isDraft: true }),
    own(5, 'Twin'),
    own(6, 'Cap', { handle: 'cap' }),
    apron(7, 'Slim', { options: [{ name: 'Fit', value: 'Slim' }] }),
  ]
  const nothing = { added: [], edits: [], differences: [], problems: [] }
  expect(await plan(exported(items), items)).toMatchObject(nothing)
  expect((await plan(exported(items))).added).toHaveLength(items.length)
})

it('the summary names each default, and cuts short what is alike', async () => {
  const rows = Array.from({ length: 100 }, (_, at) => `Bolt ${at},1,,Kind ${at}\nNut,x${at},,`)
  const text = ['name,price,quantity,category', ...rows].join('\n')
  const { outcome, added } = await plan(text, [], { defaultCategory: 5 })
  expect(added[0]).toMatchObject({ category: 5, quantity: 1, condition: 'new' })
  expect(detailsOf(outcome).find(({ title }) => title === 'Defaults')?.findings).toMatchObject([
    { text: 'no condition in the file: new items have the condition "new"' },
    { text: expect.stringMatching(/^no quantity: new items get 1 unit \(lines 2, 4, .* 92 more/) },
    { text: 'unknown category: new items go to Garden', more: 90 },
  ])
  expect([outcome.invalid, problemsToShow(outcome.problems).length]).toEqual([100, 10])
})
