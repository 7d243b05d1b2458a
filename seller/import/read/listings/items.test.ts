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

it('rows of one name are a listing, whatever blank stands in it', async () => {
  const text = lines('name,size,price', 'Wool\u00a0Hat,S,5', 'Wool  Hat,L,6')
  expect(await names(text)).toEqual(['Wool Hat, S', 'Wool Hat, L'])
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

it('refuses variants with more than three options', async () => {
  const file = await read(
    lines(
      'name,price,size,color,material,style',
      'Hat,5,S,Red,Wool,Flat',
      'Hat,5,L,Blue,Felt,Tall',
    ),
  )
  expect(problems(file)).toEqual(
    [2, 3].map((line) => `${line}: has more than 3 options. Ignore a column of them`),
  )
})

it('refuses a value that is the same as another once it is cut', async () => {
  const long = 'Hand-dyed in a deep and very even shade of'
  const file = await read(lines('name,price,color', `Hat,5,${long} red`, `Hat,6,${long} blue`))
  expect(offers(file)).toEqual([['Hat, Hand-dyed in a deep and very even shade', 500, undefined]])
  expect(problems(file)).toEqual(['3: is the same variant as line 2'])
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

it('tells variants without options apart, and refuses those with the same', async () => {
  expect(await names(lines('handle,name,price,sku', 'h,Hat,5,A', 'h,Hat,5,B'))).toEqual([
    'Hat, A',
    'Hat, B',
  ])
  const file = await read(
    lines('name,price,size,sku', 'Hat,5,S,A', 'Hat,5,S,B', 'Hat,5,L,', 'Hat,5,L,'),
  )
  expect(file.items.map(({ options }) => options[0]?.value)).toEqual(['S', 'L'])
  expect(problems(file)).toEqual([
    '3: is the same variant as line 2',
    '5: is the same variant as line 4',
  ])
})

it('splits a listing that has too many variants', async () => {
  const rows = Array.from({ length: 101 }, (_, size) => `Ring,5,${size}`)
  const { items } = await read(lines('name,price,size', ...rows))
  expect(items.slice(99).map(({ handle }) => handle)).toEqual(['ring', 'ring-2'])
})
