import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { pick, type Random, seededRandom } from '../../../common/random.ts'
import { Descriptions } from './descriptions.ts'
import { segmentItems } from './postings.ts'
import { type Rank, type Sort, serialOf } from '../ranking.ts'
import { type Query, SearchIndex } from './search-index.ts'
import type { Filters, IndexedItem } from './segment.ts'
import { TermShare } from './term-share.ts'
import { termsAskedFor } from '../terms.ts'

const plain: IndexedItem = {
  serial: 1,
  seller_id: 1,
  name: 'Thing',
  keywords: [],
  details: null,
  listing: null,
  current_category: 0,
  condition: 'new',
  price: 100,
  quantity: 1,
  up: 0,
  down: 0,
}
const firstPage: Query = { filters: {}, sort: 'best', after: undefined, count: 20 }
const described = (description: string) => ({ details: { description } })

/** An index of a few items, and a search in it that returns names. */
function shop(...given: (string | Partial<IndexedItem>)[]) {
  const index = new SearchIndex()
  const items = given.map((one, place) => ({
    ...plain,
    ...(typeof one === 'string' ? { name: one } : one),
    serial: place + 1,
  }))
  for (const item of items) index.add(item)
  const names = (typed: string, query: Partial<Query> = {}) =>
    index
      .find(termsAskedFor([typed]), { ...firstPage, ...query })
      .ranks.map((rank) => items[serialOf(rank) - 1]?.name)
  return { index, names }
}

describe('in a large catalogue that has been edited', () => {
  /** None resembles another. */
  const words = ['red', 'shoe', 'lamp', 'wool']
  const count = Math.round(2.2 * segmentItems)
  const draw = (serial: number, random: Random): IndexedItem => ({
    ...plain,
    serial,
    seller_id: serial % 3,
    keywords: words.filter((_, n) => random.next() < 0.02 * (n + 1)),
    ...described(words.filter(() => random.next() < 0.03).join(', ')),
    // The variants of a listing are in all segments.
    listing: random.next() < 0.5 ? { id: random.integer(1, 2_000) } : null,
    current_category: random.integer(0, 19),
    price: random.integer(1, 100),
    quantity: random.integer(0, 9),
    up: Number(random.next() < 0.01) * random.integer(1, 5),
    down: Number(random.next() < 0.1),
  })
  const random = seededRandom(13)
  const items = Array.from({ length: count }, (_, place) => draw(place + 1, random))
  const index = new SearchIndex()
  for (const item of items) index.add(item)
  for (let edits = 0; edits < 8_000; edits += 1) {
    const edited = draw(random.integer(1, count), random)
    items[edited.serial - 1] = edited
    index.update(edited)
    // So that what a search remembers must be forgotten.
    if (edits % 500 === 0) index.find([pick(words, random)], firstPage)
  }

  const keys: Record<Sort, (item: IndexedItem) => number> = {
    best: ({ up, down }) => up - down,
    newest: () => 0,
    oldest: () => 0,
    priceAsc: ({ price }) => -price,
    priceDesc: ({ price }) => price,
  }

  /** What the rules say, without an index. */
  function expected(terms: string[], rarities: readonly number[], query: Query): number[] {
    const { category, sellerId, maxPrice = 100 } = query.filters
    const worth = ({ keywords, details }: IndexedItem, term: string) =>
      keywords.includes(term) ? 100 : 30 * Number(details?.description?.includes(term))
    const score = (item: IndexedItem) =>
      terms.reduce((sum, term, n) => sum + (rarities[n] ?? 0) * worth(item, term), 0)
    const key = keys[query.sort === 'best' && terms.length === 0 ? 'newest' : query.sort]
    const offered = items
      .filter((item) => item.quantity > 0 && item.price <= maxPrice)
      .filter((item) => item.current_category === (category ?? item.current_category))
      .filter((item) => item.seller_id === (sellerId ?? item.seller_id))
      .map((item) => ({ ...item, score: score(item), key: key(item) }))
      .sort((a, b) => b.score - a.score || b.key - a.key || a.serial - b.serial)
    const least = query.sort === 'best' ? Math.min(1, terms.length) : (offered[0]?.score ?? 0)
    const seen = new Set<number>()
    const newer = query.sort === 'oldest' ? -1 : 1
    return offered
      .filter((item) => item.score >= least)
      .filter(
        ({ listing }) => !query.isGrouped || !listing || seen.size < seen.add(listing.id).size,
      )
      .sort((a, b) => b.score - a.score || b.key - a.key || newer * (b.serial - a.serial))
      .map(({ serial }) => serial)
  }

  const searches: [string[], Filters][] = [
    [[], { category: 2 }],
    [['red'], {}],
    [['red', 'shoe'], { sellerId: 0, maxPrice: 50 }],
    [words, { maxPrice: 10 }],
  ]
  const sorts = Object.keys(keys) as Sort[]
  it.each(sorts.flatMap((sort) => [false, true].map((isGrouped) => ({ sort, isGrouped }))))(
    'the pages for %j are those of sorting all items [Q5, Q7, Q12, Q13, Q14]',
    (order) => {
      for (const [terms, filters] of searches) {
        const query = { ...firstPage, ...order, filters, count: 100 }
        const { weighing } = index.find(terms, query)
        const ranks: Rank[] = []
        for (let asked = 0; asked === ranks.length; asked += query.count) {
          const next = { ...query, weighing, after: ranks.at(-1) }
          ranks.push(...(terms.length > 0 ? index.find(terms, next) : index.list(next)).ranks)
        }
        expect(ranks.length).toBeGreaterThan(0)
        expect(ranks.map(serialOf)).toEqual(expected(terms, weighing.rarities, query))
      }
    },
  )
})

it('beyond their share, the items of one seller get only their first terms [Q3]', () => {
  const index = new SearchIndex({ namesShare: new TermShare(200) })
  const name = Array.from({ length: 150 }, (_, n) => String.fromCodePoint(0x4e00 + n)).join(' ')
  for (const [n, seller_id] of [1, 1, 1, 2].entries()) {
    index.add({ ...plain, serial: n + 1, name, seller_id })
  }
  const having = (term = '') => index.find([term], firstPage).ranks.map(serialOf)
  expect([having(name.at(0)), having(name.at(-1))]).toEqual([
    [4, 3, 2, 1],
    [4, 2, 1],
  ])
})

it('new keywords leave the terms of a description alone, and an item counts once for a word', () => {
  const lamps = Array.from({ length: 200 }, () => described('A brass lamp'))
  const { index } = shop(...lamps)
  const counts = () => index.find(['brass', 'lamp'], firstPage).counts.withTerm
  expect(counts()).toEqual([200, 200])
  const take = vi.spyOn(Descriptions.prototype, 'take')
  onTestFinished(() => take.mockRestore())
  index.update({ ...plain, ...lamps[0], keywords: ['brass'] })
  expect(take).not.toHaveBeenCalled()
  expect(counts()).toEqual([200, 200])
  index.update({ ...plain, keywords: ['brass'] })
  expect(counts()).toEqual([200, 199])
})

describe('ranks', () => {
  const shirts = Array.from({ length: 12 }, (_, n) => (n % 2 ? 'Long coat' : 'Summer dress'))
  const shirt = "Men's long-sleeve dress shirt"

  it('a rare word counts more than two common ones [Q5]', () => {
    const { names } = shop('Prom gown', 'Prom dress', ...shirts, shirt)
    expect(names('long prom dress').slice(0, 3)).toEqual(['Prom dress', 'Prom gown', shirt])
  })

  it('the sizes of one dress do not make its words common [Q5]', () => {
    const sizes = Array(40).fill({ name: 'Prom gown', listing: { id: 1 } })
    const { names } = shop(...sizes, 'Prom dress', ...shirts, shirt)
    const found = names('long prom dress', { isGrouped: true })
    expect(found.slice(0, 3)).toEqual(['Prom dress', 'Prom gown', shirt])
  })

  it('a name counts more than a description, even in the plural [Q3, Q5]', () => {
    const { names } = shop(
      'Boot',
      'Boots',
      { name: 'Wax', ...described('For any boot.') },
      { name: 'Brush', ...described('Cleans “Boots”!') },
      { name: 'Pencil', ...described('For booting computers.') },
    )
    expect(names('boot')).toEqual(['Boot', 'Boots', 'Wax', 'Brush'])
  })

  it.each([
    'Wool',
    'WOOL!)',
    'wool\nfelt',
    '(wool)',
    'wöol',
    'felt/wool',
    '3 wool',
    'wool™',
    'A.\n\nwool',
  ])('a description with %j has the word, once [Q3]', (text) => {
    const { names } = shop({ name: 'Hat', ...described(`Made ${text}, ${text}`) }, 'Cap')
    expect([names('wool'), names('made')]).toEqual([['Hat'], ['Hat']])
  })

  it('a word that only a description has is no typing error [Q4]', () => {
    const { names } = shop('Liner', { name: 'Shirt', ...described('Pure linen') })
    expect([names('linen'), names('linrr')]).toEqual([['Shirt'], ['Liner']])
  })

  it.each(['1 tb', '1TB'])('%s finds both spellings, and they come first [Q3]', (typed) => {
    const disk = { name: 'Disk', ...described('It holds 1 TB.') }
    const { names } = shop('SSD 1TB', 'SSD 1 TB', disk, 'SSD 2TB, pack of 1')
    expect(names(typed).slice(0, 2)).toEqual(['SSD 1 TB', 'SSD 1TB'])
    expect(names(typed)).toContain('Disk')
  })

  it('an order by price has only the best matches that pass the filters [Q12]', () => {
    const { names } = shop(
      { name: 'Red pencil', price: 1 },
      { name: 'Red polish', price: 2, ...described('For shoes') },
      { name: 'Red shoelace', price: 3 },
      { name: 'Red shoe', price: 90 },
      { name: 'Red shoes', price: 50 },
    )
    expect(names('red shoe', { sort: 'priceAsc' })).toEqual(['Red shoes', 'Red shoe'])
    const cheap = { sort: 'priceAsc', filters: { maxPrice: 2 } } as const
    expect(names('red shoe', cheap)).toEqual(['Red polish'])
  })

  it.each<Sort>(['best', 'priceAsc'])('new items do not change the next page: %s [Q7]', (sort) => {
    const { index } = shop(...Array(30).fill('Red lamp'), ...Array(30).fill('Red shoe'))
    const terms = ['lamps', 'red', 'sheo']
    const { ranks, weighing } = index.find(terms, { ...firstPage, sort })
    const next = { ...firstPage, sort, weighing, after: ranks.at(-1) }
    const before = index.find(terms, next).ranks
    for (let serial = 61; serial < 500; serial += 1) {
      index.add({ ...plain, serial, name: 'Lamps sheo', quantity: 0 })
    }
    expect(before.length).toBeGreaterThan(0)
    expect(index.find(terms, next).ranks).toEqual(before)
  })
})

it('a listing says what its variants for sale cost, within the filters [Q14]', () => {
  const variants = [10, 20, 30, 40].map((price) => ({ price, listing: { id: 7 } }))
  const { index } = shop(...variants, { ...variants[0], price: 25, quantity: 0 }, 'Other')
  const offered = index.variants.offered(7, { minPrice: 15 })
  expect(offered).toEqual({ variants: 3, minPrice: 20, maxPrice: 40 })
})

it('a search that reaches its limit says so, and has looked at the rare word first [Q9]', () => {
  const hasty = new SearchIndex({ placesMax: 1 })
  for (let serial = 1; serial <= segmentItems + 200; serial += 1) {
    hasty.add({ ...plain, serial, name: serial === 6 ? 'Unicorn' : 'Thing' })
  }
  const { ranks, isPartial } = hasty.find(['thing', 'unicorn'], { ...firstPage, count: 100 })
  expect([isPartial, ranks.length, ranks.map(serialOf)[0]]).toEqual([true, 100, 6])
})

it('a seller who renames everything again and again still has typing errors forgiven [Q4]', () => {
  const random = seededRandom(1)
  const invented = () => Array.from({ length: 8 }, () => pick([...'bcdfghjklm'], random)).join('')
  const { index } = shop(...Array(50).fill('Thing'))
  for (let edits = 0; edits < 3_000; edits += 1) {
    index.update({
      ...plain,
      serial: 1 + (edits % 50),
      keywords: Array.from({ length: 20 }, invented),
    })
  }
  index.update({ ...plain, serial: 9, name: 'Microwave' })
  expect(index.find(['microwvae'], firstPage).ranks.map(serialOf)).toEqual([9])
})
