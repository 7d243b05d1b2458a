import { expect, it } from 'vitest'
import { notes, offers, problems, read, workbook } from './testing.ts'

const sheets = {
  Cover: [['Aalto, Turku']],
  Pots: [
    ['Name', 'Price', 'Stock'],
    ['Bowl', 7, 4],
  ],
  Tools: [
    ['Qty', 'Product', 'Price'],
    [2, 'Rake', 12],
    [1, 'Hoe', 'ask'],
  ],
  Muut: [
    ['Tuote', 'Hinta'],
    ['Vati', 9],
  ],
}
const book = workbook(sheets)
const [bowl, rake] = [
  ['Bowl', 700, 4],
  ['Rake', 1_200, 2],
]

it('asks which sheets to read, also about one whose columns are unknown', async () => {
  await expect(read(book)).rejects.toMatchObject({ sheets: ['Pots', 'Tools', 'Muut'] })
  const { Cover, Pots, Muut } = sheets
  await expect(read(workbook({ Pots, Muut }))).rejects.toMatchObject({ sheets: ['Pots', 'Muut'] })
  expect(offers(await read(workbook({ Cover, Pots })))).toEqual([bowl])
})

it('reads one or some, each by its own header, and names the others', async () => {
  expect(offers(await read(book, { sheets: ['tools'] }))).toEqual([rake])
  const file = await read(book, { sheets: ['Tools', 'Pots'] })
  expect(offers(file)).toEqual([bowl, rake])
  expect(problems(file)).toEqual([expect.stringMatching(/^1003: price must be/)])
  expect(notes(file, 'file')).toContain('line 1001 is row 1 of the sheet "Tools"')
  expect(file.notes).toContainEqual(expect.objectContaining({ kind: 'file', value: 'Muut' }))
  await expect(read(book, { sheets: ['Pots', 'Pans'] })).rejects.toThrow('no sheet "Pans"')
})

it('reads all, and a sheet without its columns is a problem until they are chosen', async () => {
  const file = await read(book, { sheets: 'all' })
  expect(offers(file)).toEqual([bowl, rake])
  expect(problems(file).at(-1)).toMatch(/^2001: the sheet "Muut" is left out.*"Tuote", "Hinta"/)
  const mapped = await read(book, { sheets: 'all', map: { Tuote: 'name', Hinta: 'price' } })
  expect(offers(mapped)).toEqual([bowl, rake, ['Vati', 900, undefined]])
})

it.each([
  ['name', ['Bowl', '', 5], ['Bowl', '', 7]],
  ['SKU', ['Bowl', 'B', 5], ['Dish', 'B', 7]],
])('takes no price for an item that two sheets have, by its %s', async (_, one, other) => {
  const head = ['name', 'sku', 'price']
  const bytes = workbook({ Trade: [head, one], Retail: [head, other, ['Jar', 'J', 3]] })
  const file = await read(bytes, { sheets: 'all' })
  expect(offers(file)).toEqual([['Jar', 300, undefined]])
  expect(file.problems.map(({ line }) => line)).toEqual([2, 1002])
})

it('reads a sheet whose stock is only in words', async () => {
  const Gone = [
    ['sku', 'quantity'],
    ['P', 'sold out'],
  ]
  const bytes = workbook({ Pots: sheets.Pots, Gone })
  await expect(read(bytes)).rejects.toMatchObject({ sheets: ['Pots', 'Gone'] })
  expect((await read(bytes, { sheets: 'all' })).updates).toMatchObject([{ sku: 'P', quantity: 0 }])
})
