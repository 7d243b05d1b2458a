import { parse } from 'csv-parse/sync'
import { expect, it } from 'vitest'
import { forEachDetail } from '../../common/item-details.ts'
import { type ExportedItem, exportHeader, exportRows } from './export-file.ts'
import { read, usualOptions } from './read/testing.ts'

const plain: ExportedItem = {
  name: 'Bowl',
  options: [],
  sku: '',
  category: 3,
  keywords: [],
  condition: 'used',
  price: 1250,
  quantity: 0,
  details: forEachDetail(() => ''),
  pictures: [],
  isDraft: false,
  exported: '=a,b "c"',
}
const variant = {
  name: 'Hat',
  handle: '-hat',
  pictures: ['https://x.example/w_1,h_2/a', 'b c.jpg'],
}
const awkward = [
  '=1+1',
  '+49',
  '-5 %',
  '@home',
  "'quoted",
  "''",
  '"Big" ',
  'a;=1',
  '1/2',
  'TRUE',
  'Total',
  'N/A',
  '="x"',
  'A &amp; B',
  '👩‍💻',
].map((text) => text.trim())

const items: readonly ExportedItem[] = [
  ...awkward.map((text) => ({
    name: text,
    keywords: [text],
    details: forEachDetail((_, { form }) => (form ? '' : text)),
  })),
  { keywords: ['gift for her'], sku: '007', category: 42, isDraft: true },
  {
    keywords: ['red, or blue', 'a\\', '\\,', 'x;y|z', 'Red', 'red'],
    sku: ' 1.5E+10 ',
    category: 0,
  },
  {
    details: { ...plain.details, description: '- One <b>bold</b>\n\n"Two", 3,4\n=5' },
    price: 1299000,
  },
  {
    ...variant,
    options: [
      { name: 'Title', value: 'Default Title' },
      { name: '=x', value: '08' },
    ],
  },
  {
    ...variant,
    options: [
      { name: 'Title', value: 'Any' },
      { name: '=x', value: '-1' },
    ],
  },
  { details: { ...plain.details, taxRate: '0.25%', content: '6 x 0.33 l', exemption: 'sealed' } },
  { name: 'Only size', handle: 'only', options: [{ name: 'Size', value: 'M' }] },
  {},
  {},
].map((item, at) => ({ ...plain, id: `3-${at + 1}`, ...item }))

const fileOf = (options = usualOptions): string =>
  exportHeader() + exportRows(items.slice(0, 5), options) + exportRows(items.slice(5), options)

it('new columns follow those of earlier releases, which keep their places', () => {
  expect(exportHeader()).toMatch(
    /,keywords,description,barcode,pictures,exported,taxRate,status,content,manufacturer,warnings,exemption\r\n$/,
  )
})

it.each([
  ['USD', 2],
  ['JPY', 0],
  ['KWD', 3],
  ['HUF', 2],
  ['HUF', 0],
])(
  'an export in %s with %i decimals is read back unchanged, with no note',
  async (currency, currencyDecimals) => {
    const options = { ...usualOptions, currency, currencyDecimals }
    const file = await read(fileOf(options), options)
    expect([file.layout, file.problems, file.notes]).toEqual(['Agora', [], []])
    expect(file.items.map(({ line: _, fingerprint: __, ...item }) => item)).toEqual(items)
  },
)

it('no cell is a formula, and no text is a number or a date', () => {
  expect(fileOf()).toMatch(/^\ufeffid,handle,name,/)
  const rows: Record<string, string>[] = parse(fileOf(), { bom: true, columns: true })
  expect(rows.flatMap(Object.values).filter((cell) => /^[=+\-@]/.test(cell))).toEqual([])
  expect(rows[awkward.length]).toMatchObject({
    id: "'3-16",
    sku: "'007",
    category: '42',
    price: '12.50',
  })
  expect(rows[0]).toMatchObject({ name: "'=1+1", category: 'Kitchen' })
})

it('a category whose name could mean another one is written as its number', async () => {
  for (const categoryNames of [{ 1: 'kitchen', 3: 'Kitchen' }, { 3: '42' }, { 3: 'Category 5' }]) {
    const file = await read(fileOf({ ...usualOptions, categoryNames }), { categoryNames })
    expect(file.items[0]?.category).toBe(3)
  }
})

it('an id counts only in an export, and only once', async () => {
  expect((await read('id,name,price,exported\n3-1,Bowl,5,x')).items[0]).toMatchObject({
    id: undefined,
    exported: undefined,
  })
  const { problems } = await read(fileOf() + exportRows(items.slice(0, 1), usualOptions))
  expect(problems).toMatchObject([{ message: expect.stringContaining('same item as line 2') }])
})
