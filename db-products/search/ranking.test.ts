/** What the wording of names does to the order, also over several groups. */
import { describe, expect, it } from 'vitest'
import { pick, seededRandom } from '../../common/random.ts'
import { groupWith, merged, namesOf, plain } from './groups.fixture.ts'
import { segmentItems } from './index/postings.ts'
import { compare, type Rank } from './ranking.ts'
import { SearchIndex } from './index/search-index.ts'
import type { IndexedItem } from './index/segment.ts'

describe('the wording of names [Q5]', () => {
  it.each([
    'Laptop',
    'Gaming laptops',
    'Norvik Air 14 Thin and Light Laptop with Backlit Keyboard, 16 GB RAM, 512 GB SSD, Wi-Fi 6, ' +
      'Fingerprint Reader, Full HD Webcam, All-Day Battery, Silver (2026 Model)',
    'Norvik Pro 15.6" Laptop - 8 Cores - 32GB - Graphite',
    'Norvik Go Laptop 14 inch Full HD 8GB RAM 256GB SSD Blue',
    'Norvik Book 13 Laptop Computer',
    'Norvik T14 Laptop Octa Core 16GB RAM 512GB SSD',
    'Laptop Norvik Go 3',
    'Used laptop good condition',
    'Norvik - Go 15.6" Laptop - Black',
    'Norvik X1 (Gen 9) laptop',
    'Norvik laptop + charger',
    'Norvik laptop w/ bag',
  ])('%j comes before its accessories', async (laptop) => {
    const accessories = ['Laptop stand', 'Sleeve for laptop', 'Laptop 15.6 inch sleeve']
    const group = groupWith(laptop, ...accessories)
    for (const typed of ['laptop', 'Laptops', 'labtop']) {
      const [first, ...others] = await namesOf(group, { keywords: [typed] })
      expect([first, others.sort()]).toEqual([laptop, accessories.toSorted()])
    }
  })

  it('hundreds of newer accessories do not hide the thing', async () => {
    const group = groupWith('Laptop', ...Array(300).fill('Laptop stand'))
    expect((await group.search({ keywords: ['laptop'] })).items[0]?.name).toBe('Laptop')
  })

  it.each([
    ['chocolate milk', 'Chocolate milk', 'Milk chocolate'],
    ['milk chocolate', 'Milk chocolate', 'Chocolate milk'],
    ['red shoe', 'Wool red shoes', 'Red wool shoes'],
    ['lamp', 'Brass lamp', 'Old brass desk lamp'],
    ['sleeve for laptop', 'Laptop sleeve', 'Laptop with sleeve'],
  ])('%j puts %j above %j', async (typed, better, worse) => {
    expect(await namesOf(groupWith(better, worse), { keywords: [typed] })).toEqual([better, worse])
  })

  it('the options of a variant do not make its name longer [Q14]', async () => {
    const listing = { id: 1, name: 'Smock', options: [] }
    const names = ['Smock, Extra large', 'Smock, S']
    const group = groupWith(...names.map((name) => ({ name, listing })))
    expect(await namesOf(group, { keywords: ['smock'], grouped: true })).toEqual([names[0]])
  })

  it('what is skipped in a large catalogue could not have been on the page [Q7]', () => {
    const random = seededRandom(1)
    const words = ['red', 'shoe', 'shoes', 'lamp', 'for', 'old', 'big', 'oak', 'tin', '-']
    const name = () => Array.from({ length: random.integer(1, 9) }, () => pick(words, random))
    const [index, count] = [new SearchIndex(), 2 * segmentItems + 500]
    const item = (serial: number): IndexedItem => {
      const own = { serial, current_category: random.integer(0, 9), up: random.integer(0, 1) }
      return { ...plain, ...own, name: serial % 8 === 0 ? name().join(' ') : 'Thing' }
    }
    for (let serial = 1; serial <= count; serial += 1) index.add(item(serial))
    for (let edits = 0; edits < 500; edits += 1) index.update(item(8 * random.integer(1, 4_000)))
    for (const terms of [['shoe'], ['red', 'shoe'], ['shoes', 'oak', 'red', 'lamp']]) {
      for (const filters of [{}, { category: 3 }]) {
        const query = { filters, sort: 'best', after: undefined } as const
        // A page that never fills skips nothing.
        const all = index.find(terms, { ...query, count }).ranks
        const paged: Rank[] = []
        for (let asked = 0; asked === paged.length; asked += 50) {
          paged.push(...index.find(terms, { ...query, after: paged.at(-1), count: 50 }).ranks)
        }
        expect(all.length).toBeGreaterThan(100)
        expect(paged).toEqual(all.toSorted(compare).reverse())
      }
    }
  })
})

describe('pages show each item once, in one order [H3, Q7]', () => {
  const byWording = [
    'Red lamp',
    'Old red lamp',
    'Red old lamp',
    'Lamp shade, red',
    'Oil for red lamp',
  ]
  const keywords = ['red lamp']

  it('whatever the number of groups', async () => {
    const whole = await namesOf(groupWith(...byWording), { keywords })
    expect(whole.slice(0, 2)).toEqual(byWording.slice(0, 2))
    expect(await namesOf(merged(...byWording.map((one) => groupWith(one))), { keywords })).toEqual(
      whole,
    )
  })

  it('if a later page has the words in another order', async () => {
    const group = groupWith(...byWording)
    const swapped = () => ({ keywords: ['lamp', 'red'] })
    expect(await namesOf(group, { keywords }, swapped)).toEqual(await namesOf(group, { keywords }))
  })
})
