import { expect, it } from 'vitest'
import { readItems } from './csv.ts'

const read = (...lines: string[]) => readItems(lines.join('\n'), { currency: 'EUR' })

it('reads what spreadsheets write: semicolons, decimal commas, quotes, empty rows', () => {
  const { lines, problems } = read(
    'Price;Name;Category',
    '19,99;"Mug; blue";3',
    ';;',
    '5;Screen 27";4',
  )
  expect(problems).toEqual([])
  expect(lines).toMatchObject([
    {
      line: 2,
      item: { name: 'Mug; blue', price: { amount: 1999 }, quantity: 1, condition: 'new' },
    },
    { line: 4, item: { name: 'Screen 27"', category: 4 } },
  ])
})

it('names each line that it cannot use', () => {
  const { problems } = read('name,category,price,sku', 'a,1,1,A', 'b,1,1,A', 'c,1,x,C', 'd,e,1,1,D')
  expect(problems.map(({ line }) => line)).toEqual([3, 4, 5])
})

it('refuses columns that are missing or misspelt', () => {
  expect(() => read('name,category')).toThrow('"price" is missing')
  expect(() => read('name,category,price,quantiy')).toThrow('"quantiy" is not one of them')
})

it('names all wrong columns at once, and skips others on request', () => {
  expect(() => read('title,category,price,supplier')).toThrow(
    /"name" is missing.*"title".*"supplier".*--skip-other-columns/,
  )
  const text = 'name,supplier,category,price\nLamp,Acme,1,5'
  expect(readItems(text, { currency: 'EUR', skipOtherColumns: true })).toMatchObject({
    lines: [{ item: { name: 'Lamp', category: 1 } }],
    problems: [],
  })
})

it('a line keeps its SKU when others are mended, and equal lines get different ones', () => {
  const skus = (...lines: string[]) =>
    read('name,category,price', ...lines).lines.map(({ item }) => item.sku)
  const mended = skus('Cup,1,1', 'Mug,1,2', 'Mug,1,2')
  expect(skus('Mug,1,x', 'Mug,1,2')).toEqual([mended[2]])
  expect(new Set(mended).size).toBe(3)
})

it('does not take a part of a price for the price, nor several lines for one', () => {
  const { lines, problems } = read(
    'name,category,price,',
    'Lamp,1,19,99',
    '"Big,1,5',
    'Screen 27",1,9',
  )
  expect([lines, problems.map(({ line }) => line)]).toEqual([[], [2, 3]])
})

it('reads the habits of Excel', () => {
  const { lines } = read('sep=;', 'name;category;price', '"Big" lamp;1;19,9')
  expect(lines).toMatchObject([{ line: 3, item: { name: '"Big" lamp', price: { amount: 1990 } } }])
})
