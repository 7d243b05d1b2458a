/** Rules of a seller's list of items, and of changing many prices (docs/reference/rules.md). */
import { expect, it } from 'vitest'
import { AMOUNT_MAX } from '../../../common/money.ts'
import { allPages } from '../../../common/pages.ts'
import { usd } from '../../../operations/demo/people.ts'
import type { ItemBody } from '../../../roles/api/bodies.ts'
import type { ItemsQuery } from '../../../seller/api/items.ts'
import type { TestCluster } from '../../../lab/torture/cluster/temporary-cluster.ts'
import { buyCart, newBuyer, newSeller } from '../people.ts'
import { putUp } from './asking.ts'

export function itemListRules(cluster: () => TestCluster): void {
  const report = () => cluster().report

  it('sellers can search, filter and sort their items, as they are now [I5]', async () => {
    const [seller, other] = [await newSeller(report()), await newSeller(report())]
    const names = async (query: ItemsQuery) => {
      const first = await seller.listItems({ ...query, limit: 2 })
      return (await allPages<ItemBody>(first, seller.nextPage)).map(({ name }) => name)
    }
    expect(await names({ search: 'jug' })).toEqual([])
    await putUp(other, { name: 'Other Jug' })
    const jug = await putUp(seller, { name: 'Milk Jug', price: usd(300), quantity: 1, sku: 'J-1' })
    const mug = await putUp(seller, { name: 'Mug', price: usd(100), category: 0, barcode: '4006' })
    await putUp(seller, { name: 'Jügendstil Vase', price: usd(200), isDraft: true })
    expect(await names({ search: 'JUG' })).toEqual(['Jügendstil Vase', 'Milk Jug'])
    expect(await names({ search: 'j-1' })).toEqual(['Milk Jug'])
    expect(await names({ search: '4006', category: 0 })).toEqual(['Mug'])
    expect(await names({ sort: 'priceDesc' })).toEqual(['Milk Jug', 'Jügendstil Vase', 'Mug'])
    expect(await names({ availability: 'onSale' })).toEqual(['Mug', 'Milk Jug'])

    const buyer = await newBuyer(report())
    await buyer.addToCart(jug.id, 1)
    await buyCart(buyer)
    expect(await names({ availability: 'soldOut', sort: 'stockAsc' })).toEqual(['Milk Jug'])
    await seller.editItem(mug.id, { name: 'Cup', isDraft: true })
    expect(await names({ availability: 'draft', sort: 'nameAsc' })).toEqual([
      'Cup',
      'Jügendstil Vase',
    ])
    await seller.removeItems([jug.id])
    expect(await names({ search: 'jug' })).toEqual(['Jügendstil Vase'])
  })

  it('a count with a change has its effect once, and takes no more than there is [I20]', async () => {
    const seller = await newSeller(report())
    const { id } = await putUp(seller, { quantity: 10 })
    const unitsAfter = async (countId: string, change: number) => {
      await seller.editItems([{ id, count: { id: countId, change } }])
      return (await seller.getItem(id)).item.quantity
    }
    expect([await unitsAfter('a', 5), await unitsAfter('a', 5)]).toEqual([15, 15])
    expect(await unitsAfter('b', -20)).toBe(0)
  })

  it('a percentage is applied once, and only to the price that the seller has seen [I3]', async () => {
    const seller = await newSeller(report())
    const seen = []
    for (const amount of [1_999, 500, AMOUNT_MAX])
      seen.push(await putUp(seller, { price: usd(amount) }))
    const [first = '', second = ''] = seen.map(({ id }) => id)
    await seller.changePrice(second, usd(700))
    const edits = [
      ...seen.map(({ id, price }) => ({ id, ifPrice: price, pricePercent: 5 })),
      { id: first, pricePercent: 5 },
      { id: first, ifPrice: usd(2_099), pricePercent: -100 },
      { id: first, ifPrice: usd(2_099), pricePercent: 5, price: usd(1) },
      { id: first, ifPrice: usd(1), name: 'Renamed' },
    ]
    // Each call has another key.
    for (const _ of ['first', 'repeat']) {
      const results = await seller.editItems(edits)
      expect(
        results.map((one) => (one.status === 'edited' ? 'edited' : one.errors[0]?.path)),
      ).toEqual([
        ...['edited', 'ifPrice', 'pricePercent'],
        ...['ifPrice', 'pricePercent', 'pricePercent', 'ifPrice'],
      ])
      const { items } = await seller.listItems({ sort: 'oldest' })
      expect(items.map(({ price }) => price.amount)).toEqual([2_099, 700, AMOUNT_MAX])
    }
  })
}
