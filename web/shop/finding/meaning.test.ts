import { expect, it } from 'vitest'
import { meaningOf } from './meaning.ts'

const categories = ['Books', 'Clothing', 'Home & Garden', 'Céramique', 'Accessories'].map(
  (name, category) => ({ name, filter: { category } }),
)

function meaning(typed: string, { items = [] as string[], shops = [] as string[] } = {}) {
  const found = meaningOf(typed, {
    categories,
    shops: shops.map((name, seller) => ({ name, filter: { seller } })),
    items: items.map((name) => ({ name, keywords: [] })),
  })
  const { name, isFirst } = found.meant ?? {}
  return { links: found.categories.map((one) => one.name), name, isFirst }
}

it.each([
  ['clothing', 'Clothing'],
  ['CLOTH', 'Clothing'],
  ['clothes', 'Clothing'],
  ['clohting', 'Clothing'],
  ['book', 'Books'],
  ['bokk', 'Books'],
  ['home and garden', 'Home & Garden'],
  ['garden', 'Home & Garden'],
  ['ceramique', 'Céramique'],
  ['accessory', 'Accessories'],
  ['acessorries', 'Accessories'],
])('%s means the category %s', (typed, name) => {
  expect(meaning(typed, { items: ['Mug'] })).toEqual({ links: [name], name, isFirst: true })
})

it.each(['bo', 'cooks', 'garden chair', 'the', '?!'])('%s means no category', (typed) => {
  expect(meaning(typed)).toEqual({ links: [] })
})

it.each([
  ['oel', 'Öl'],
  ['øl', 'Oel'],
  ['fuss', 'Fuß'],
  ['lodz', 'Łódź'],
])('%s is the whole name of the shop %s', (typed, name) => {
  const found = { items: [`${typed}ware`], shops: [name] }
  expect(meaning(typed, found)).toMatchObject({ name, isFirst: true })
})

it('a word that items have is no misspelt category', () => {
  expect(meaning('boots', { items: ['Hiking boot'] })).toEqual({ links: [] })
})

it('a shop comes before items that have only a part of its name', () => {
  const found = { items: ['Old map'], shops: ['Old Town Bakery Supplies', 'Old Town Bakery'] }
  expect(meaning('old town bakery', found)).toMatchObject({ name: found.shops[1], isFirst: true })
})

it('a shop that is named after an item does not take over the search for it', () => {
  const items = ['Laptop']
  expect(meaning('laptop', { items, shops: ['Laptops'] }).isFirst).toBe(false)
  expect(meaning('laptop', { items, shops: ['Laptop Land'] }).name).toBeUndefined()
})
