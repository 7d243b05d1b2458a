/** Hidden goods in a consortium, and the office's lists over two products groups. */
import { expect, it } from 'vitest'
import { groupOfItem } from '../../../common/product-groups.ts'
import type { ItemBody } from '../../../roles/api/bodies.ts'
import { eventually, until } from '../../../platform/until.ts'
import { crawl, inSitemaps, openPage } from '../crawler.ts'
import { buyCart, newBuyer } from '../people.ts'
import { operatorOf } from './operator.ts'
import type { Marketplace, Three } from './three.ts'

const isFound = async ({ visitor }: Marketplace, { name }: ItemBody): Promise<boolean> =>
  (await visitor.search({ keywords: [name] })).items.some((item) => item.name === name)

export function hidingTests(three: () => Three): void {
  it("a partner's buyers cannot buy what its owner or their own operator hides [X3, X4]", async () => {
    const { sud, nord } = three()
    const [owner, ours] = [operatorOf(nord), operatorOf(sud)]
    const item = await nord.offer({}, 1)
    const copy = await sud.find(item)
    const buyer = await newBuyer(sud.report)
    await buyer.addToCart(copy.id, 1)
    const expectRefusal = () =>
      expect(buyCart(buyer)).rejects.toMatchObject({ code: 'OUT_OF_STOCK' })

    await owner.setStanding(item.sellerId, { isSuspended: true, revision: 1 })
    // Whether or not the copy has followed by now.
    await expectRefusal()
    await until(async () => !(await isFound(sud, item)), 'the copy is withdrawn')
    await owner.setStanding(item.sellerId, { isSuspended: false, revision: 2 })
    await sud.find(item)

    await ours.hide(copy.id, 'Not allowed here')
    expect(await isFound(sud, item)).toBe(false)
    await nord.sellers[1].changeUnits(item.id, 2)
    const managed = () => ours.products.getManagedItem({ itemId: copy.id }, ours.withDeadline())
    await until(async () => (await managed()).item?.quantity === 7, 'the edit has arrived')
    expect(await isFound(sud, item)).toBe(false)
    await expectRefusal()
    await ours.unhide(copy.id)
    await sud.find(item)
    expect(await buyCart(buyer)).toMatchObject({ state: 'completed' })
  })

  it("a partner's buyers buy no draft, and nothing during a holiday [I26, I27]", async () => {
    const { sud, nord } = three()
    const seller = nord.sellers[1]
    const draft = await nord.offer({ isDraft: true }, 1)
    const item = await nord.offer({}, 1)
    const copy = await sud.find(item)
    expect(await isFound(sud, draft)).toBe(false)
    const buyer = await newBuyer(sud.report)
    await buyer.addToCart(copy.id, 1)
    const ways = [
      [
        () => seller.editItem(item.id, { isDraft: true }),
        () => seller.editItem(item.id, { isDraft: false }),
      ],
      [() => seller.startHoliday(''), () => seller.endHoliday()],
    ] as const
    for (const [stop, resume] of ways) {
      await stop()
      // Whether or not the copy has followed by now.
      await expect(buyCart(buyer)).rejects.toMatchObject({ code: 'OUT_OF_STOCK' })
      await until(async () => !(await isFound(sud, item)), 'the copy is withdrawn')
      await resume()
      await sud.find(item)
    }
    expect(await buyCart(buyer)).toMatchObject({ state: 'completed' })
  })

  it('the office finds the items and the orders of all groups, page by page [X3]', async () => {
    const { est } = three()
    const { products, withDeadline, hide } = operatorOf(est)
    const variant = (value: string) => ({ handle: 'cap', options: [{ name: 'Size', value }] })
    const small = await est.offer(variant('S'))
    const [large, other] = [await est.offer(variant('L')), await est.offer({}, 1)]
    expect(groupOfItem(small.id)).not.toBe(groupOfItem(other.id))
    const buyer = await newBuyer(est.report)
    for (const { id } of [small, other]) await buyer.addToCart(id, 1)
    const { id: purchaseId } = await buyCart(buyer)
    for (const { id } of [small, other]) await hide(id, 'A fake')

    const { item } = await products.getManagedItem({ itemId: large.id }, withDeadline())
    expect(item?.variants.map(({ hidden }) => hidden?.reason)).toEqual(['A fake', undefined])
    expect((await buyer.getItem(large.id)).variants).toMatchObject([{ id: large.id }])
    const pagesOf = async (filters: object): Promise<string[][]> => {
      const pages: string[][] = []
      let cursor = ''
      do {
        const page = await products.listManagedItems(
          { ...filters, cursor, limit: 1 },
          withDeadline(),
        )
        pages.push(page.items.map(({ id }) => id))
        cursor = page.nextCursor
      } while (cursor !== '')
      return pages
    }
    expect((await pagesOf({ onlyHidden: true })).sort()).toEqual([[small.id], [other.id]].sort())
    expect((await pagesOf({ sellerId: small.sellerId })).slice(0, 2)).toEqual([
      [large.id],
      [small.id],
    ])

    const { orders } = await products.listManagedOrders({ purchaseId }, withDeadline())
    const [{ id: orderId = 0, buyerId = 0, sellerId = 0 } = {}] = orders
    expect(orders).toHaveLength(2)
    expect((await products.listManagedOrders({ buyerId }, withDeadline())).orders).toEqual(orders)
    expect((await products.listManagedOrders({ sellerId }, withDeadline())).orders[0]).toEqual(
      orders[0],
    )
    expect((await products.listManagedOrders({}, withDeadline())).orders).toEqual(
      expect.arrayContaining(orders),
    )
    expect((await products.getManagedOrder({ orderId }, withDeadline())).order).toEqual(orders[0])
  })

  it('a crawler finds the items of partners and of all groups, but no hidden copy [V8]', async () => {
    const { est, nord } = three()
    const own = [await est.offer(), await est.offer({}, 1)]
    const [shown, hidden] = [await est.find(await nord.offer()), await est.find(await nord.offer())]
    await operatorOf(est).hide(hidden.id, 'Not allowed here')
    const shop = est.report.buyers[0] ?? ''
    expect(new Set(own.map(({ id }) => groupOfItem(id))).size).toBe(2)
    await eventually(async () => {
      for (const found of [(await crawl(shop)).paths, await inSitemaps(shop)]) {
        for (const { id } of [...own, shown]) expect(found).toContain(`/items/${id}`)
        expect(found).not.toContain(`/items/${hidden.id}`)
      }
      const { offers } = (await openPage(shop, `/items/${shown.id}`)).linkedData
      expect(offers.seller).toEqual({ '@type': 'Organization', name: shown.soldBy })
    })
  })
}
