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
    /"name" is missing.*"title".*"supplier"/,
  )
  const skippable = expect.objectContaining({ hasOtherColumns: true })
  expect(() => read('name,category,price,supplier')).toThrow(skippable)
  const text = '"Size, text";name;category;price\n"Tall,\nand blue";Lamp;1;5'
  expect(readItems(text, { currency: 'EUR', skipOtherColumns: true })).toMatchObject({
    lines: [{ line: 2, item: { name: 'Lamp', category: 1 } }],
    problems: [],
  })
})

it('a line keeps its SKU when it is moved, gets another price, or its keywords are reordered', () => {
  const skus = (...lines: string[]) =>
    read('name,category,price,keywords', ...lines).lines.map(({ item }) => item.sku)
  expect(skus('Cup,1,1,', 'Mug,1,3,Tea blue')[1]).toBe(skus('Mug,1,2,blue tea')[0])
})

it('refuses a second line for the same item, which the next import could not tell apart', () => {
  const { problems } = read('name,category,price,sku', 'Mug,1,9,', 'Mug,1,2,', 'Mug,1,2,M2')
  expect(problems).toEqual([{ line: 3, message: expect.stringContaining('same item as line 2') }])
})

it('does not take the cents for the quantity', () => {
  const head = 'name,category,price,quantity,condition'
  const { lines, problems } = read(head, 'A,2,19,90', 'B,2,19,90,,', 'C,2,19,90,', 'D,2,19.90,5')
  expect([lines, problems].map((all) => all.map(({ line }) => line))).toEqual([
    [4, 5],
    [2, 3],
  ])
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
