/** Rules of orders, sellers and listings in a search (docs/reference/rules.md), through a cluster. */
import { expect, it } from 'vitest'
import type { SearchQuery } from '../../../buyer/api.ts'
import type { ItemBody } from '../../../roles/api/bodies.ts'
import type { TestCluster } from '../../../lab/torture/cluster/temporary-cluster.ts'
import { usd } from '../../../operations/demo/people.ts'
import { allPages } from '../../../common/pages.ts'
import { newBuyer, newSeller } from '../people.ts'
import { putUp } from './asking.ts'

export function findingRules(cluster: () => TestCluster): void {
  /** A new seller, and a search that is narrowed to that seller once there is an item. */
  async function shelf() {
    const [seller, buyer] = [await newSeller(cluster().report), await newBuyer(cluster().report)]
    const sellerId = (await putUp(seller, { quantity: 0 })).sellerId
    const search = (query: SearchQuery) => buyer.search({ seller: sellerId, ...query })
    const names = async (query: SearchQuery) =>
      (await allPages<ItemBody>(await search({ ...query, limit: 2 }), buyer.nextPage)).map(
        ({ name }) => name,
      )
    return { seller, search, names }
  }

  it('descriptions, phrases, signs and units are found, and a name counts most [Q3, Q5]', async () => {
    const { seller, names } = await shelf()
    await putUp(seller, { name: 'Quince Jam', keywords: ['gift for a cook', '?!'] })
    await putUp(seller, { name: 'Basket', keywords: [], description: 'Holds quince and pears.' })
    await putUp(seller, { name: 'Drive 1TB', keywords: [] })
    expect(await names({ keywords: ['quince'] })).toEqual(['Quince Jam', 'Basket'])
    for (const keyword of ['gift for a cook', '?!']) {
      expect(await names({ keywords: [keyword] })).toEqual(['Quince Jam'])
    }
    expect(await names({ keywords: ['1 tb'] })).toEqual(['Drive 1TB'])
  })

  it('the goods of one seller come by price or by date, on pages [Q12, Q13]', async () => {
    const [{ seller, names }, other] = [await shelf(), await shelf()]
    await putUp(other.seller, { name: 'Oak Stool', price: usd(100) })
    const prices = { 'Oak Stool': 3_000, 'Oak Tray': 1_000, 'Low Oak Stool': 2_000 }
    for (const [name, price] of Object.entries(prices)) {
      await putUp(seller, { name, price: usd(price) })
    }
    const [stool, tray, low] = Object.keys(prices)
    expect(await names({ sort: 'priceAsc' })).toEqual([tray, low, stool])
    expect(await names({ sort: 'priceDesc' })).toEqual([stool, low, tray])
    expect(await names({ sort: 'oldest' })).toEqual([stool, tray, low])
    expect(await names({ sort: 'newest' })).toEqual([low, tray, stool])
    expect(await names({ sort: 'priceAsc', keywords: ['oak stool'] })).toEqual([low, stool])
  })

  it('a listing is there once if that is asked for, with what it offers [Q14]', async () => {
    const { seller, search, names } = await shelf()
    const sizes = { S: [1_000, 0], M: [2_000, 1], L: [3_000, 1], XL: [4_000, 1] } as const
    for (const [value, [price, quantity]] of Object.entries(sizes)) {
      const options = [{ name: 'Size', value }]
      await putUp(seller, { name: 'Smock', handle: 'smock', options, price: usd(price), quantity })
    }
    expect(await names({})).toEqual(['Smock, XL', 'Smock, L', 'Smock, M'])
    expect(await names({ variants: 'grouped', sort: 'priceDesc' })).toEqual(['Smock, XL'])
    expect((await search({ variants: 'grouped', maxPrice: 3_000 })).items).toMatchObject([
      { offered: { variants: 2, minPrice: usd(2_000), maxPrice: usd(3_000) } },
    ])
  })
}
