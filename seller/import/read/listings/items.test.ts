import { expect, it } from 'vitest'
import { lines, notes, offers, problems, read } from '../testing.ts'

const names = async (...args: Parameters<typeof read>) =>
  offers(await read(...args)).map((offer) => (offer as [string])[0])

it('rows with one name and different sizes are a listing', async () => {
  const file = await read(
    lines('name,size,colour,price', 'Wool Hat,S,Red,5', 'Scarf,,Blue,9', 'Wool Hat,L,Red,6'),
  )
  expect(file.items).toMatchObject([
    { line: 2, handle: 'wool-hat', options: [{ name: 'Size', value: 'S' }] },
    { line: 4, handle: 'wool-hat', options: [{ name: 'Size', value: 'L' }] },
    { line: 3, handle: undefined, options: [] },
  ])
  expect(notes(file, 'changed')).toEqual(
    [2, 3].map((line) => `${line}: attributes that tell no variants apart are dropped`),
  )
})

it('a parent without a price is no item', async () => {
  const file = await read(
    lines('sku,parent sku,name,size,price', 'H,,Hat,,', 'H-S,H,,S,5', 'H-L,H,,L,6'),
  )
  expect([offers(file), problems(file)]).toEqual([
    [
      ['Hat, S', 500, undefined],
      ['Hat, L', 600, undefined],
    ],
    [],
  ])
  expect(file.items[0]?.handle).toBe('H')
})

it('joins the options after the second if there are more than three', async () => {
  const { items } = await read(
    lines(
      'name,price,size,color,material,style',
      'Hat,5,S,Red,Wool,Flat',
      'Hat,5,L,Blue,Felt,Tall',
    ),
  )
  expect(items[1]?.options[2]).toEqual({ name: 'Material / Style', value: 'Felt / Tall' })
})

it('keeps values apart that are the same when they are cut', async () => {
  const long = 'Hand-dyed in a deep and very even shade of'
  expect(await names(lines('name,price,color', `Hat,5,${long} red`, `Hat,5,${long} blue`))).toEqual(
    ['Hat, Hand-dyed in a deep and very even shade', 'Hat, Hand-dyed in a deep and very even (2)'],
  )
})

it('fits the name and the options into the limit together', async () => {
  const name = 'Knitted hat with a very large bobble'
  const limits = { itemNameMax: 32, keywordsMax: 5, keywordLengthMax: 8 }
  const text = lines(
    'name,price,size,color',
    `${name},5,S,Red`,
    `${name},5,Extra large,Midnight blue`,
  )
  expect(await names(text, { limits })).toEqual([
    'Knitted hat with, S / Red',
    'Knitted hat with, Extra / Midni',
  ])
})

it('tells variants apart whose options do not', async () => {
  expect(await names(lines('handle,name,price,sku', 'h,Hat,5,A', 'h,Hat,5,B'))).toEqual([
    'Hat, A',
    'Hat, B',
  ])
  const file = await read(
    lines('name,price,size,sku', 'Hat,5,S,A', 'Hat,5,S,B', 'Hat,5,L,', 'Hat,5,L,'),
  )
  expect(file.items.map(({ options }) => options[0]?.value)).toEqual(['S', 'S (2)', 'L'])
  expect(problems(file)).toEqual(['5: is the same variant as line 4'])
})

it('splits a listing that has too many variants', async () => {
  const rows = Array.from({ length: 101 }, (_, size) => `Ring,5,${size}`)
  const { items } = await read(lines('name,price,size', ...rows))
  expect(items.slice(99).map(({ handle }) => handle)).toEqual(['ring', 'ring-2'])
})
