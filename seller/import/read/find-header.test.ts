import { describe, expect, it } from 'vitest'
import { type Column, MissingColumns, type ReadOptions } from './catalogue.ts'
import { doubted, lines, notes, offers, problems, read, workbook } from './testing.ts'

const fingerprint = expect.any(String)

type Content = Parameters<typeof read>[0]
type Answers = NonNullable<ReadOptions['map']>

async function refusalOf(content: Content, map?: Answers): Promise<MissingColumns> {
  const error: unknown = await read(content, { map }).catch((thrown) => thrown)
  if (error instanceof MissingColumns) return error
  return expect.unreachable('The file is not refused.')
}

const namesOf = ({ columns }: { readonly columns: readonly Column[] }): string[] =>
  columns.map(({ name }) => name)

const languages = {
  Finnish: ['Nimike', 'Hinta, kpl', 'Saldo', 'Ryhmä', 'Hylly', 'Uutuus'],
  Polish: ['Nazwa', 'Cena', 'Ilość', 'Dział', 'Półka', 'Nowość'],
  Turkish: ['ÜRÜN ADI', 'FİYAT', 'Adet', 'Bölüm', 'Raf', 'Yeni'],
  Japanese: ['商品名', '価格', '在庫数', '分類', '棚', '新着'],
  Greek: ['Όνομα', 'Τιμή', 'Απόθεμα', 'Κατηγορία', 'Ράφι', 'Νέο'],
}
const formats = {
  CSV: (rows: string[][]) => lines(...rows.map((row) => row.map((cell) => `"${cell}"`).join(','))),
  'CSV with semicolons': (rows: string[][]) => lines(...rows.map((row) => row.join(';'))),
  xlsx: (rows: string[][]) => workbook({ A: rows }),
}

describe.each(Object.entries(languages))('headers in %s', (_, names) => {
  const [name = '', price = '', quantity = '', category = '', ...others] = names
  const titles = [['Aalto, Oy'], ['Aalto', 'Turku', 'Talvi', '2031']]
  const rows = [
    ['Kulho', '7,50', '4', 'A', '12', '1'],
    ['Muki', '3,20', '0', 'B', '7', '0'],
  ]

  it.each(Object.entries(formats))('are mapped one by one in %s', async (_, write) => {
    const content = write([...titles, names, ...rows])
    expect(namesOf(await refusalOf(content))).toEqual(names)
    expect(namesOf(await refusalOf(content, { [name]: 'name' }))).toEqual(names)
    const first: Answers = { [name]: 'name', [price]: 'price' }
    expect(doubted(await read(content, { map: first }))).toEqual(['quantity', 'quantity'])
    const answers: Answers = { ...first, [quantity]: 'quantity', [category]: 'category' }
    const file = await read(content, { map: answers })
    expect(offers(file)).toEqual([
      ['Kulho', 750, 4],
      ['Muki', 320, 0],
    ])
    expect([namesOf(file), doubted(file), file.questions]).toEqual([names, ['', ''], []])
    expect(notes(file, 'ignored column')).toEqual(others)
  })

  it.each([
    [{ [price]: 'price' }, { price: 320 }],
    [{ [quantity]: 'quantity' }, { quantity: 0 }],
  ] as [Answers, object][])('give a list of updates with %o', async (answer, update) => {
    const content = formats.CSV([...titles, names, ...rows])
    const file = await read(content, { map: { [name]: 'sku', ...answer } })
    expect(file.updates[1]).toMatchObject({ line: 5, fingerprint, sku: 'Muki', ...update })
    expect(notes(file, 'ignored column')).toHaveLength(4)
  })
})

describe('the columns of a refusal', () => {
  const map: Answers = { Nimike: 'name', Hinta: 'price' }

  it('are those of the file that is read, although a late row fills another', async () => {
    const rows = Array.from({ length: 40 }, (_, at) => [`Muki ${at % 4}`, 'x', 3])
    const bytes = workbook({ A: [['Nimike', undefined, 'Hinta'], ...rows, ['Vati', 'x', 4, 'y']] })
    const [refusal, file] = [await refusalOf(bytes), await read(bytes, { map })]
    expect(namesOf(refusal)).toEqual(['Nimike', 'column 2', 'Hinta'])
    expect(namesOf(file)).toEqual(namesOf(refusal))
    expect(refusal.columns[0]?.samples).toEqual(['Muki 0', 'Muki 1', 'Muki 2'])
    expect(file.columns[2]?.samples).toEqual(['3', '4'])
    expect(notes(file, 'ignored column')).toEqual(['column 2', 'column 4'])
  })

  it('are numbered in a file without a header, whose first row is an item, too', async () => {
    const text = lines('Muki,3,12', 'Vati,8,4')
    expect(namesOf(await refusalOf(text))).toEqual(['column 1', 'column 2', 'column 3'])
    const all: Answers = { 'column 1': 'name', 'column 2': 'price', 'column 3': 'quantity' }
    expect(offers(await read(text, { map: all }))).toEqual([
      ['Muki', 300, 12],
      ['Vati', 800, 4],
    ])
  })

  it('include each that could be the price, however far right it is', async () => {
    const others = Array.from({ length: 20 }, (_, at) => `Tieto ${at}`)
    const text = lines(`Name,SKU,Qty,${others},Hinta`, `Vati,V,2,${others.map(() => 'x')},8.40`)
    expect(namesOf(await refusalOf(text))).toContain('Hinta')
    expect(offers(await read(text, { map: { Hinta: 'price' } }))).toEqual([['Vati', 840, 2]])
  })
})

describe('a list with a column of text', () => {
  it.each(['Remark', 'Description', 'Category'])('updates prices beside %s', async (column) => {
    const file = await read(lines(`SKU,Price,${column}`, 'V-1,8.40,until June'))
    expect([file.items, file.updates]).toEqual([
      [],
      [{ line: 2, fingerprint, sku: 'V-1', price: 840 }],
    ])
    expect(notes(file, 'ignored column')).toEqual([column])
  })

  it('is not advised to take it for the name', async () => {
    const withCodes = await refusalOf(lines('SKU,Hinta,Remark', 'V-1,8.40,until June'))
    expect(withCodes.missing).toEqual(['price'])
  })

  it("is no list if its ids are another system's", async () => {
    expect((await refusalOf(lines('ID,Nimike,Price', '12,Vati,8'))).missing).toEqual(['name'])
  })
})

it('a count of stock with costs is a list once its names are ignored', async () => {
  const text = lines('SKU,Item,Qty,Cost', 'V-1,Dish,4,2.10')
  expect((await refusalOf(text)).missing).toEqual(['price'])
  const { updates } = await read(text, { map: { Item: null } })
  expect(updates).toEqual([{ line: 2, fingerprint, sku: 'V-1', quantity: 4 }])
})

it('leaves out rows with nothing in a column that is read, but no others', async () => {
  const file = await read(lines('Item,Price,Extras', 'Toast,4,Butter', ',,Honey', ',2,Ham'))
  expect(offers(file)).toEqual([['Toast', 400, undefined]])
  expect(problems(file)).toEqual(['4: has no name'])
  expect(file.notes).toContainEqual(
    expect.objectContaining({ kind: 'left out', line: 3, value: 'Honey' }),
  )
  const unsplit = await read(lines('Bin,Item,Price', 'A,Toast,4', 'B;Bun;2', '"Ask, if unsure"'))
  expect(problems(unsplit)).toEqual([expect.stringMatching(/^3: has all its values in one cell/)])
})
