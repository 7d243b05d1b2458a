import { beforeAll, expect, it } from 'vitest'
import { seededRandom } from '../../common/random.ts'
import { type Rank, SearchIndex } from './search-index.ts'
import { type Filters, type IndexedItem, segmentItems } from './segment.ts'
import { Vocabulary } from './vocabulary.ts'

/** None resembles another. */
const words = ['red', 'shoe', 'lamp', 'wool']
const random = seededRandom(13)
const items = Array.from(
  { length: 2.5 * segmentItems },
  (_, place): IndexedItem => ({
    serial: place + 1,
    seller_id: 1,
    name: place === 5 ? 'Unicorn thing' : 'Thing',
    keywords: place === 5 ? [] : words.filter(() => random.next() < 0.1),
    category: random.integer(0, 3),
    condition: 'new',
    price: random.integer(1, 100),
    quantity: place % 10,
    up: Number(random.next() < 0.001) * random.integer(1, 5),
    down: Number(random.next() < 0.1),
  }),
)
const index = new SearchIndex()
const hasty = new SearchIndex({ placesMax: 1 })
beforeAll(() => {
  for (const one of [index, hasty]) for (const item of items) one.add(item)
})

const serialsOf = (ranks: readonly Rank[]) => ranks.map(([, , serial]) => serial)
const firstPage = { filters: {}, after: undefined, count: 20 }

it.each<[string[], Filters]>([
  [['red'], {}],
  [['red', 'shoe'], { category: 2 }],
  [words, { maxPrice: 30 }],
])('the pages for %j %j are those of sorting all items [Q5, Q7]', (terms, filters) => {
  const matches = ({ keywords }: IndexedItem) =>
    keywords.filter((one) => terms.includes(one)).length
  const expected = items
    .filter((item) => matches(item) > 0 && item.quantity > 0)
    .filter(
      ({ category, price }) =>
        category === (filters.category ?? category) && price <= (filters.maxPrice ?? price),
    )
    .sort((a, b) => matches(b) - matches(a) || b.up - b.down - a.up + a.down || b.serial - a.serial)
  const ranks: Rank[] = []
  for (let asked = 0; asked === ranks.length; asked += 100) {
    ranks.push(...index.best(terms, { filters, after: ranks.at(-1), count: 100 }).ranks)
  }
  expect(serialsOf(ranks)).toEqual(expected.map(({ serial }) => serial))
})

it('a new item does not change the next page [Q7]', () => {
  const small = new SearchIndex()
  for (const item of items.slice(0, 99)) small.add(item)
  const next = { ...firstPage, after: small.best(['thing'], firstPage).ranks.at(-1) }
  const before = small.best(['thing'], next)
  for (const item of items.slice(99, 1_100)) small.add(item)
  expect(small.best(['thing'], next)).toEqual(before)
})

it('items with very many different words are found and updated in short segments', () => {
  const wordy = new SearchIndex()
  const wordsOf = (serial: number) =>
    Array.from({ length: 200 }, (_, n) => String(serial * 1_000 + n))
  const all = items
    .slice(0, 250)
    .map((item) => ({ ...item, keywords: wordsOf(item.serial), quantity: 0 }))
  for (const item of all) wordy.add(item)
  for (const item of all.slice(-1)) wordy.update({ ...item, quantity: 1 })
  expect(serialsOf(wordy.best(['250007'], firstPage).ranks)).toEqual([250])
})

it('the newest items go on in the next segment', () => {
  const { ranks } = index.newest({ filters: {}, after: [0, 0, segmentItems + 2], count: 2 })
  expect(serialsOf(ranks)).toEqual([segmentItems + 1, segmentItems])
})

it('a search that reaches its limit says so, and has looked at the rare word first [Q9]', () => {
  const { ranks, isPartial } = hasty.best(['unicorn', 'thing'], { ...firstPage, count: 100 })
  expect([isPartial, ranks.length, serialsOf(ranks)[0]]).toEqual([true, 100, 6])
  expect(index.best(['unicorn', 'thing'], firstPage).isPartial).toBe(false)
})

it('a flood of words that begin like a usual one hides neither its plural nor frequent forms [Q4]', () => {
  const vocabulary = new Vocabulary()
  const flood = Array.from({ length: 5_000 }, (_, n) => `quiltz${n}`)
  for (const word of [...flood, 'quilts', 'quilted', 'quilted']) vocabulary.add(word, 1)
  const similar = vocabulary.similarTo('quilt').map(({ word }) => word)
  expect([similar.length, ...similar.slice(0, 2)]).toEqual([20, 'quilts', 'quilted'])
})

it('a seller who invents words leaves room for those of others [Q4]', () => {
  const vocabulary = new Vocabulary()
  for (let number = 0; number < 500_000; number += 1) vocabulary.add(`z${number}`, 1)
  vocabulary.add('microwave', 2)
  expect(vocabulary.similarTo('microwvae')).toMatchObject([{ word: 'microwave' }])
})

it.each([
  ['flies', 'fly'],
  ['wives', 'wife'],
])('%s finds %s, although few letters are the same [Q4]', (plural, singular) => {
  const vocabulary = new Vocabulary()
  vocabulary.add(singular, 1)
  expect(vocabulary.similarTo(plural)).toMatchObject([{ word: singular }])
})

it('finds a part of a word', () => {
  const vocabulary = new Vocabulary()
  vocabulary.add('smartphone', 1)
  expect(vocabulary.similarTo('phone')).toEqual([{ word: 'smartphone', similarity: 67 }])
})

it.each([
  ['lmap', 'lamp'],
  ['sheo', 'shoe'],
  ['trial', 'trail'],
  ['tepot', 'teapot'],
  ['laamp', 'lamp'],
])('%s, a small slip, stands first for %s [Q4]', (typed, meant) => {
  const vocabulary = new Vocabulary()
  for (const word of ['shelf', 'tripod', 'lamp', 'shoe', 'trail', 'teapot']) vocabulary.add(word, 1)
  expect(vocabulary.similarTo(typed)[0]?.word).toBe(meant)
})
