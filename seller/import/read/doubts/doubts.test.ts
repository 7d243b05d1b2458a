import { describe, expect, it } from 'vitest'
import { doubted, lines, notes, offers, read, workbook } from '../testing.ts'

describe('the price', () => {
  const priced = (columns: string, cells: string, options = {}) =>
    read(lines(`Name,${columns}`, `Bowl,${cells}`), options)

  it.each([
    ['Price,Cost,Wholesale price,Purchase price,Shipping price', '9,2,3,4,5'],
    ['Price,Sale price', '9,7'],
    ['Price (net),Price (gross)', '7,9'],
    ['Price,Net price', '9,7'],
    ['Price (per kg),Price (each)', '90,9'],
    ['Price,Price per kg,Weight (kg)', '9,90,12.50'],
    ['Price,Qty,Stock value', '9,3,27.00'],
    ['Price,Selling price', '9,$9.00'],
    ['Price,Price (EUR)', '9,8'],
    ['Price,Selling price', ',9'],
    ['Unit price,Retail price', '0.00,9'],
    ['Preis netto,Preis brutto,Einkaufspreis', '7,9,2'],
  ])('is sure among %s', async (columns, cells) => {
    const file = await priced(columns, cells)
    expect([file.items[0]?.price, doubted(file), file.questions]).toEqual([900, [''], []])
  })

  it.each([
    ['Unit price,Retail price', '4,9', ['Retail price', 'Unit price']],
    ['Unit price,Sells for,Qty', '4,9,3', ['Unit price', 'Sells for']],
    ['Price,Web price', '9,12', ['Price', 'Web price']],
    ['Price,Myyntihinta', '4.00,9.50', ['Price', 'Myyntihinta']],
    ['Price,Sale price', '9,20', ['Sale price', 'Price']],
    ['Price,Price incl. VAT', '9,11', ['Price incl. VAT', 'Price']],
    ['Price [Quay],Price [Hill]', '9,8', ['Price [Quay]', 'Price [Hill]']],
    ['Price,Unit price,Qty', '9,3,3', ['Price', 'Unit price']],
    ['Prix,Prix de vente', '9,20', ['Prix de vente', 'Prix']],
    ['Price (per kg)', '9', ['Price (per kg)']],
    ['Price (net)', '9', ['Price (net)']],
    ['Price (old)', '9', ['Price (old)']],
  ])('is asked for among %s, until a column is chosen', async (columns, cells, offered) => {
    const file = await priced(columns, cells)
    expect(doubted(file)).toEqual(['price'])
    expect(file.questions).toMatchObject([{ field: 'price', columns: offered }])
    for (const column of offered) {
      const answered = await priced(columns, cells, { map: { [column]: 'price' } })
      expect([doubted(answered), answered.questions]).toEqual([[''], []])
    }
  })

  it('is in doubt only in rows that are for sale and have two prices', async () => {
    const head = 'Name,Price,Shop price,Status'
    expect(doubted(await read(lines(head, 'A,5,5,', 'B,5,6,', 'C,5,,')))).toEqual(['', 'price', ''])
    expect((await read(lines(head, 'A,5,5,', 'B,5,6,draft'))).questions).toEqual([])
  })

  it.each([
    ['VAT', '19.00', '7.00', ''],
    ['Weight', '350.00', '420.50', ''],
    ['Moms', '25.00', '25.00', ''],
    ['Hinta', '25.00', '30.00', 'price'],
    ['Web price', '25.00', '25.00', 'price'],
  ])('beside %s with %s and %s has the doubts "%s"', async (column, one, other, doubts) => {
    const text = lines(`Name,Price,Stock,${column}`, `Mug,12.00,3,${one}`, `Jug,15.00,4,${other}`)
    expect(doubted(await read(text))).toEqual([doubts, doubts])
  })

  it('is never a cost', async () => {
    await expect(priced('Price (cost),Notes', '2,5')).rejects.toMatchObject({ missing: ['price'] })
    await expect(priced('Price,Cost price', ',2')).rejects.toMatchObject({ missing: ['price'] })
  })

  it('of a weight is in doubt', async () => {
    expect(doubted(await read('name,unit price,unit\nTea,65,kg\nTin,4,each'))).toEqual([
      'price',
      '',
    ])
    expect(doubted(await read('name,price,sold by weight\nTea,65,Y\nTin,4,N'))).toEqual([
      'price',
      '',
    ])
  })
})

it.each([
  ['Name,Price,Unit', 'Cheese,24,kg', 'price'],
  ['Name,Price,Unit', 'Rice,3,per 100 g', 'price'],
  ['name,price,quantity,unit', 'Rice,3,5,kg', 'price'],
  ['name,price,quantity,status', 'Jug,19,2,Coming soon', 'quantity'],
  ['Name,Price,Unit', 'Tea,6,100 g', ''],
  ['Name,Price,Stock,Status', 'Jug,19,2,Coming soon', 'quantity'],
  ['Name,Price,Availability', 'Jug,19,Ask us', 'quantity'],
])('under %s, the row %s has the doubts "%s"', async (head, row, doubts) => {
  const file = await read(lines(head, row))
  expect(doubted(file)).toEqual([doubts])
  const map = Object.fromEntries(
    file.questions.flatMap((one) => one.ignorable.map((name) => [name, null])),
  )
  expect(doubted(await read(lines(head, row), { map }))).toEqual([''])
})

describe('the stock', () => {
  const stocked = (columns: string, ...rows: string[]) =>
    lines(`Name,Price,${columns}`, ...rows.map((cells, at) => `Bowl ${at},7,${cells}`))

  it.each([
    ['Current Stock', '4', '0'],
    ['Lagerbestand', '4', '0'],
    ['Quantity,On hand', ',4', ',0'],
    ['Stock,Min stock,Reorder qty,Qty sold', '4,1,2,3', '0,1,2,3'],
    ['Stock (old),Stock', '4,4', '0,0'],
    ['Qty,In stock', '4,yes', '0,no'],
    ['Qty,Sold out', '4,no', '2,yes'],
  ])('is sure among %s', async (columns, ...rows) => {
    const file = await read(stocked(columns, ...rows))
    expect(file.items.map(({ quantity }) => quantity)).toEqual([4, 0])
    expect(doubted(file)).toEqual(['', ''])
  })

  it.each([
    ['Shelf stock', ['4', '0'], ['Shelf stock']],
    ['No. in stock', ['4', '0'], ['No. in stock']],
    ['Units left', ['4', '0'], ['Units left']],
    ['Quantity (sold)', ['4', '0'], ['Quantity (sold)']],
    ['Stock (min)', ['4', '0'], ['Stock (min)']],
    ['Stock (incoming)', ['4', '0'], ['Stock (incoming)']],
    ['Quantity (per box)', ['4', '0'], ['Quantity (per box)']],
    ['Stock (USD)', ['4', '0'], ['Stock (USD)']],
    ['Varasto,Paino', ['4,250', '0,80'], ['Varasto', 'Paino']],
    ['On hand,Available', ['4,1', '0,1'], ['On hand', 'Available']],
    ['Quantity,Closing balance', [',4', ',0'], ['Closing balance']],
    ['Quantity,Stock', ['4,9', '0,9'], ['Quantity', 'Stock']],
    ['Stock [Quay],Stock [Hill]', ['4,1', '0,2'], ['Stock [Quay]', 'Stock [Hill]']],
  ])('is asked for among %s, until a column is chosen', async (columns, rows, offered) => {
    const file = await read(stocked(columns, ...rows))
    expect(doubted(file)).toEqual(['quantity', 'quantity'])
    expect(file.questions).toMatchObject([{ field: 'quantity', columns: offered }])
    const chosen = await read(stocked(columns, ...rows), {
      map: { [offered[0] ?? '']: 'quantity' },
    })
    expect([chosen.items.map(({ quantity }) => quantity), doubted(chosen)]).toEqual([
      [4, 0],
      ['', ''],
    ])
    const map = Object.fromEntries(offered.map((name) => [name, null]))
    expect(doubted(await read(stocked(columns, ...rows), { map }))).toEqual(['', ''])
  })

  it('is not looked for in codes, amounts and the numbers of the rows', async () => {
    const rows = ['1,700123,2.10', '2,700124,3', '3,700125,4']
    expect(doubted(await read(stocked('Nro,Erä,Osto', ...rows)))).toEqual(['', '', ''])
  })

  it('that is not counted, or may be oversold, is named where nobody can buy the item', async () => {
    const file = await read(
      lines(
        'Handle,Title,Variant Price,Variant Inventory Qty,Variant Inventory Tracker,Variant Inventory Policy',
        'map,Map,5,0,,deny',
        'jam,Jam,5,-2,shopify,continue',
        'cup,Cup,5,0,shopify,deny',
        'peg,Peg,5,3,,continue',
      ),
    )
    expect(notes(file, 'decide')).toEqual([
      expect.stringMatching(/^2: the file does not count its stock.*nobody can buy it/),
      expect.stringMatching(/^3: the file lets it sell beyond its stock.*nobody can buy it/),
    ])
  })
})

describe("Agora's own headers", () => {
  it.each([
    ['name,price,quantity,sku,Stock,Retail Price', 'Jug,9,0,J,7,15', ''],
    ['Stock,Web price,quantity,price,name', '7,15,0,9,Jug', ''],
    ['Title,sku,price,quantity,Shelf stock,Sale price', 'Jug,J,9,0,7,15', ''],
    ['name,price,Qty,Stock,Retail Price', 'Jug,9,0,7,15', 'quantity'],
    ['name,Price,quantity,Stock,Retail Price', 'Jug,9,0,7,5', 'price'],
    ['title,price,quantity,stock', 'Jug,9,0,7', 'quantity'],
  ])('under %s, the row %s has the doubts "%s"', async (head, row, doubts) => {
    const file = await read(lines(head, row))
    expect([offers(file), doubted(file)]).toEqual([[['Jug', 900, 0]], [doubts]])
  })

  it('let no other column fill a gap in the prices', async () => {
    const rows = ['Jug,9,2,15', 'Scarf,,0,20']
    const catalogue = await read(lines('name,price,quantity,Retail Price', ...rows))
    expect(offers(catalogue)).toEqual([['Jug', 900, 2]])
    expect(catalogue.problems).toMatchObject([{ line: 3, message: 'has no price' }])
    const { updates } = await read(lines('sku,price,quantity,Retail Price', ...rows))
    expect(updates?.[1]).toMatchObject({ price: undefined, quantity: 0, doubts: undefined })
  })

  it.each([
    ['sku,quantity,Stock', 'J,0,7', { quantity: 0 }],
    ['barcode,price,Retail Price', '4006381333931,9,15', { price: 900 }],
    ['sku,price,quantity,Retail Price', 'J,,0,15', { price: undefined, quantity: 0 }],
    ['id,price,quantity,Stock,Retail Price', '3-1,9,0,7,15', { price: 900, quantity: 0 }],
  ])('decide in the list %s', async (head, row, update) => {
    const { updates } = await read(lines(head, row))
    expect(updates).toMatchObject([{ ...update, doubts: undefined }])
  })
})

describe('a workbook', () => {
  const list = (price: number) => [
    ['name', 'price'],
    ['Bowl', price],
    ['Jar', 3],
  ]
  const hiding = (tag: string, how: string) => (xml: string) => xml.replace(tag, `${tag} ${how}`)

  it.each(['hidden', 'veryHidden'])('has its %s sheet read only on request', async (state) => {
    const hide = hiding('name="Old"', `state="${state}"`)
    const bytes = workbook({ Old: list(5), New: list(7) }, {}, hide)
    const file = await read(bytes)
    expect([file.items[0]?.price, doubted(file)]).toEqual([700, ['', '']])
    expect((await read(bytes, { sheets: ['Old'] })).items[0]?.price).toBe(500)
    const alone = workbook({ Old: list(5), Notes: [['Call', 'Ann']] }, {}, hide)
    await expect(read(alone)).rejects.toThrow('rows in hidden sheets: "Old"')
  })

  it.each(['hidden="1"', 'hidden="true"', 'ht="0"'])('names a row with %s', async (how) => {
    const file = await read(workbook({ A: list(5) }, {}, hiding('<row r="2"', how)))
    expect(offers(file)).toEqual([['Jar', 300, undefined]])
    expect(file.notes).toContainEqual(
      expect.objectContaining({ kind: 'decide', line: 2, value: 'Bowl' }),
    )
  })

  it('asks about a hidden column of prices', async () => {
    const columns = '<cols><col min="2" max="2" hidden="1"/></cols><sheetData>'
    const bytes = workbook({ A: list(5) }, {}, (xml) => xml.replace('<sheetData>', columns))
    expect((await read(bytes)).questions).toMatchObject([{ field: 'price', columns: ['price'] }])
    expect(doubted(await read(bytes, { map: { price: 'price' } }))).toEqual(['', ''])
  })
})
