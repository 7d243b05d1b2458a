import { expect, expectTypeOf, it } from 'vitest'
import type { Deadline } from '../../common/deadline.ts'
import { itemId } from '../../common/ids.ts'
import { slotStart } from '../../common/product-groups.ts'
import type { ProductGroup, Routes } from '../route.ts'
import { type Products, routeProducts } from './router.ts'

const options = { deadline: { atUnixMs: Infinity } as Deadline }
const itemOf = (group: number): string => itemId(3, slotStart(group) + 1)

/** The numbers of the groups that get a call. There are three, and the second is every home. */
async function askedBy(call: (products: Products) => Promise<unknown>): Promise<number[]> {
  const asked: number[] = []
  const groups = [1, 2, 3].map((number) => {
    const answer = async () => {
      asked.push(number)
      return { items: [] }
    }
    return new Proxy({}, { get: () => answer }) as ProductGroup
  })
  await call(routeProducts(groups, async () => 2))
  return asked
}

it('a call takes its declared route', async () => {
  const request = { sellerId: 1, itemId: itemOf(3), storeId: 1, ids: [itemOf(1), itemOf(3)] }
  expect(await askedBy((all) => all.setStock(request, options))).toEqual([2])
  expect(await askedBy((all) => all.changePrice(request, options))).toEqual([3])
  expect(await askedBy((all) => all.getTillNews(request, options))).toEqual([1])
  expect(await askedBy((all) => all.getItems(request, options))).toEqual([1, 3])
})

it('an id that names no group goes to the first one', async () => {
  expect(await askedBy((all) => all.getVote({ itemId: itemOf(4) }, options))).toEqual([1])
})

it('a route needs its field in the request, and a chosen group has none', () => {
  expectTypeOf<Extract<Routes['vote']['route'], string>>().toEqualTypeOf<'item' | 'chosen'>()
  expectTypeOf<Products>().not.toHaveProperty('reserve')
})
