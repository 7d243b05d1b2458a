import { expect, it } from 'vitest'
import { slotStart } from '../../common/product-groups.ts'
import { SearchIndex } from '../search/index/search-index.ts'
import { rangesIn } from './sitemap.ts'

/** The seller of an item has its serial as id. */
function indexOf(group: number, quantities: Record<number, number>): SearchIndex {
  const index = new SearchIndex({ slotStart: slotStart(group) })
  const thing = { name: 'Thing', keywords: [], details: null, listing: null, up: 0, down: 0 }
  for (const [place, quantity] of Object.entries(quantities)) {
    const serial = slotStart(group) + Number(place)
    const offer = { current_category: 0, condition: 'new', price: 1, quantity } as const
    index.add({ ...thing, ...offer, serial, seller_id: serial })
  }
  return index
}

it('a range is listed once, and only if it has an item on sale', () => {
  const index = indexOf(1, { 1: 1, 5000: 1, 5001: 0, 10001: 1, 20000: 1, 20001: 1, 1000000: 1 })
  expect(rangesIn(index, {})).toEqual([0, 2, 3, 4, 199])
  expect(rangesIn(index, { withoutSellers: new Set([1, 10001]) })).toEqual([0, 3, 4, 199])
  expect(rangesIn(indexOf(1, {}), {})).toEqual([])
})

it('each group has ranges of its own, also after the gap of a restore', () => {
  expect(rangesIn(indexOf(2, { 1: 1, 100000001: 1 }), {})).toEqual([400_000, 420_000])
})
