/** Everyday typing errors, in one products group and in several. */
import { describe, expect, it } from 'vitest'
import type { SearchRequest } from '../gen/index.ts'
import type { ProductGroup } from '../route.ts'
import { mergedSearch } from './merge.ts'
import { type Rank, serialOf } from './ranking.ts'
import { SearchIndex } from './index/search-index.ts'
import { termsAskedFor } from './terms.ts'
import { weighingFromText } from './weighing.ts'

const plain = {
  seller_id: 1,
  keywords: [],
  details: null,
  listing: null,
  current_category: 0,
  condition: 'new',
  price: 100,
  quantity: 1,
  up: 0,
  down: 0,
} as const
const firstPage = { filters: {}, sort: 'best', after: undefined, count: 20 } as const

function indexOf(names: readonly string[]): SearchIndex {
  const index = new SearchIndex()
  for (const [place, name] of names.entries()) index.add({ ...plain, name, serial: place + 1 })
  return index
}

const names = [
  ...['Laptop', 'Laptops', 'Lab', 'Label', 'Last', 'Tablet', 'Table', 'Sweater', 'Weather'],
  ...['Shoe', 'Shears', 'Candle', 'Can', 'Canvas', 'Sofa', 'Soft', 'Beanie', 'Beeswax', 'Bicycle'],
  ...['Compass', 'Compact', 'Knife', 'Knit', 'Nike', 'Monitors', 'Smartphone', 'Photo', 'Tea Pot'],
  ...['Boots', 'Book', 'Like', 'Headphones', 'Head', 'Keyboard', 'Key', 'Кроссовки'],
]
const index = indexOf(names)
const found = (typed: string, within = index) =>
  within.find(termsAskedFor([typed]), firstPage).ranks.map((rank) => names[serialOf(rank) - 1])

it.each([
  ['labtop', 'Laptop', 'Laptops'],
  ['labtops', 'Laptops', 'Laptop'],
  ['tablit', 'Tablet'],
  ['sweather', 'Sweater'],
  ['sheos', 'Shoe'],
  ['candel', 'Candle'],
  ['soffa', 'Sofa'],
  ['beenie', 'Beanie'],
  ['compas', 'Compass'],
  ['moniter', 'Monitors'],
  ['keybaord', 'Keyboard'],
  ['bycicle', 'Bicycle'],
  ['красовки', 'Кроссовки'],
  ['nife', 'Knife', 'Nike'],
  ['lapt', 'Laptops', 'Laptop', 'Last'],
  ['headph', 'Headphones'],
  ['phone', 'Smartphone', 'Headphones'],
  ['boot', 'Boots'],
  ['teapot', 'Tea Pot'],
  ['bike'],
])('%s finds what was meant, and no fragment beside it [Q4]', (typed, ...meant) => {
  const results = found(typed)
  expect([results[0], results.toSorted()]).toEqual([meant[0], meant.toSorted()])
})

it.each(['labtop', 'lapton', 'laptpo', 'lapptop', 'latop'])(
  '%s finds a word that only a description has, and no fragments [Q4]',
  (typed) => {
    const described = indexOf(['Lab', 'Label'])
    const details = { description: 'Holds a laptop.' }
    described.add({ ...plain, name: 'Backpack', details, serial: 3 })
    expect(described.find([typed], firstPage).ranks.map(serialOf)).toEqual([3])
  },
)

it('a word that an edit has removed hides nothing [Q4]', () => {
  const edited = indexOf(names.slice(0, 4))
  for (const serial of [1, 2]) edited.update({ ...plain, serial, name: '' })
  expect(found('labtop', edited)).toEqual(['Label', 'Lab'])
})

describe('with several groups', () => {
  /** Answers as calls.ts does, without a database. */
  function groupWith(...own: string[]): ProductGroup {
    const index = indexOf(own)
    const search = async ({ keywords = [], cursor, limit = 0, ...shared }: SearchRequest) => {
      const { ranks, counts } = index.find(termsAskedFor(keywords), {
        ...firstPage,
        after: cursor ? (JSON.parse(cursor) as Rank) : undefined,
        weighing: weighingFromText.optional().parse(shared.weighing),
        knownElsewhere: shared.speltRight ?? 0,
      })
      const page = ranks.slice(0, limit)
      return {
        items: page.map((rank) => ({ name: own[serialOf(rank) - 1], createdAtMs: 0 })),
        ranks: page.map((rank) => ({ score: rank[0], votes: 0, cursor: JSON.stringify(rank) })),
        nextCursor: ranks.length > limit ? JSON.stringify(page.at(-1)) : '',
        knownTerms: counts.known,
        counts,
      }
    }
    return { search } as unknown as ProductGroup
  }

  async function allPages(typed: string, groups: ProductGroup[]): Promise<string[]> {
    const deadline = { atUnixMs: Date.now() + 60_000 }
    const all: string[] = []
    let cursor = ''
    do {
      const page = await mergedSearch(groups, { keywords: [typed], cursor, limit: 1 }, deadline)
      all.push(...page.items.map(({ name }) => name))
      cursor = page.nextCursor
    } while (cursor !== '')
    return all
  }

  it('a near word in one hides the fragments in another, on every page [Q4]', async () => {
    const fragments = groupWith('Lab', 'Label', 'Red pen', 'Red ink')
    const groups = [fragments, groupWith('Red laptop', 'Laptops')]
    expect(await allPages('labtop', groups)).toEqual(['Red laptop', 'Laptops'])
    const withRed = ['Red laptop', 'Laptops', 'Red ink', 'Red pen']
    expect(await allPages('red labtop', groups)).toEqual(withRed)
    expect(await allPages('labtop', [fragments, groupWith('Mug')])).toEqual(['Label', 'Lab'])
  })
})
