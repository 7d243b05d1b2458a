/** Hidden goods, as buyers, their seller and businesses meet them. */
import { connectAsync } from 'mqtt'
import { expect, it, onTestFinished } from 'vitest'
import { MARKED_AT_ONCE } from '../../../db-products/items/marking.ts'
import { lamp } from '../../../operations/demo/people.ts'
import { until } from '../../../platform/until.ts'
import type { TestCluster } from '../../../lab/torture/cluster/temporary-cluster.ts'
import { operatorOf } from '../owners/operator.ts'
import { buyCart, newBuyer, newSeller, uniqueName } from '../people.ts'
import { keys, lines, businessAt } from './portal.ts'

export function hidingRules(cluster: () => TestCluster): void {
  it('a hidden item is found and bought by nobody, but open orders go on [X3]', async () => {
    const { report } = cluster()
    const [operator, business] = [operatorOf(cluster()), businessAt(cluster())]
    const [seller, buyer] = [await newSeller(report), await newBuyer(report)]
    const name = uniqueName('x').slice(2)
    const { id } = (await seller.createItem({ ...lamp, name })).item
    const [productId, client] = [`item:${id}`, await business.newClient()]
    const order = await business.newOrder(client, { [productId]: 2 })
    await buyer.addToCart(id, 1)
    await buyCart(buyer)
    await buyer.addToCart(id, 1)
    const heard = await listenTo(report.brokers[0], productId)
    const isFound = async (): Promise<boolean[]> => {
      const lists = [
        await buyer.search({ keywords: [name] }),
        await operator.products.listBestsellers({ limit: 100 }, operator.withDeadline()),
      ]
      const inLists = lists.map(({ items }) => items.some((item) => item.id === id))
      return [...inLists, (await business.retrieve('Product', productId)) !== null]
    }

    await operator.hide(id, 'A fake')
    expect(await isFound()).toEqual([false, false, false])
    await expect(buyer.getItem(id)).rejects.toMatchObject({ code: 'ITEM_NOT_FOUND' })
    await expect(buyCart(buyer)).rejects.toMatchObject({ code: 'OUT_OF_STOCK' })
    expect((await buyer.cart()).lines).toMatchObject([{ itemId: id, available: 0 }])
    expect(
      (await operator.products.getItems({ ids: [id] }, operator.withDeadline())).items,
    ).toMatchObject([{ isRemoved: true, keywords: [] }])
    const put = (units: number) => lines({ [productId]: units })
    expect(await business.create('Order', uniqueName('o'), put(1), client)).toBe(404)
    expect(await business.update('Order', order, put(3), client)).toBe(404)
    expect(await business.update('Order', order, put(1), client)).toBe(0)
    expect(await business.update('Order', order, { state: 'delivered' }, client)).toBe(0)
    await until(() => heard.includes('DELETE'), 'subscribers drop it')
    await seller.changeUnits(id, 1)
    const hidden = { by: 'item', reason: 'A fake' }
    expect((await seller.listCatalogue()).items).toMatchObject([{ id, quantity: 4, hidden }])

    await operator.unhide(id)
    expect(await isFound()).toEqual([true, true, true])
    expect(await buyCart(buyer)).toMatchObject({ state: 'completed' })
    await until(() => heard.at(-1) === 'UPDATE', 'subscribers get it again')
    expect(heard.filter((op) => op === 'DELETE')).toHaveLength(1)
  })

  it('a business finds and orders no draft, and nothing during a holiday [I26, I27]', async () => {
    const business = businessAt(cluster())
    const seller = await newSeller(cluster().report)
    const { id } = (await seller.createItem({ ...lamp, isDraft: true })).item
    const [productId, client] = [`item:${id}`, await business.newClient()]
    const tryIt = async () => [
      (await business.retrieve('Product', productId)) !== null,
      await business.create('Order', uniqueName('o'), lines({ [productId]: 1 }), client),
    ]
    expect(await tryIt()).toEqual([false, 404])

    await seller.editItem(id, { isDraft: false })
    const heard = await listenTo(cluster().report.brokers[0], productId)
    expect(await tryIt()).toEqual([true, 0])
    await seller.startHoliday('')
    expect(await tryIt()).toEqual([false, 404])
    await until(() => heard.includes('DELETE'), 'subscribers drop it')
  })

  it('all items of a suspended seller are gone at once, however many they are [X4]', async () => {
    const { products, withDeadline, write, setStanding } = operatorOf(cluster())
    const { report } = cluster()
    const [seller, buyer] = [await newSeller(report), await newBuyer(report)]
    const { sellerId } = (await seller.createItem(lamp)).item
    const items = Array(MARKED_AT_ONCE + 10).fill({ ...lamp, condition: 'NEW' })
    const { ids } = await products.createItems(
      { context: write(), sellerId, items },
      withDeadline(),
    )
    const id = ids.at(-1) ?? ''
    await buyer.addToCart(id, 1)
    const heard = await listenTo(report.brokers[0], `item:${id}`)

    await setStanding(sellerId, { isSuspended: true, revision: 1 })
    expect(await products.search({ sellerId }, withDeadline())).toMatchObject({
      items: [],
      nextCursor: '',
    })
    await expect(buyCart(buyer)).rejects.toMatchObject({ code: 'OUT_OF_STOCK' })
    expect((await seller.listItems()).items[0]).toMatchObject({ id, hidden: { by: 'seller' } })
    await until(() => heard.includes('DELETE'), 'the last item is marked')

    await setStanding(sellerId, { isSuspended: false, revision: 2 })
    expect(await buyCart(buyer)).toMatchObject({ state: 'completed' })
  })
}

/** What happens to a product from now on, such as `DELETE`. */
async function listenTo(broker: string | undefined, productId: string): Promise<string[]> {
  const client = await connectAsync(`mqtt://${broker}`, {
    username: 'any',
    password: keys.business,
  })
  onTestFinished(() => client.endAsync(true))
  const heard: string[] = []
  client.on('message', (_, payload) => {
    const { op, key } = JSON.parse(payload.toString())
    if (key === productId) heard.push(op)
  })
  await client.subscribeAsync('products')
  await until(() => heard.length > 0, 'the present state has arrived')
  return heard
}
