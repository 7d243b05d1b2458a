/** A marketplace goes on with the shops of test/integration/upgrade/store/shops.ts. */
import { beforeAll, expect, it, onTestFinished } from 'vitest'
import type { BuyerClient } from '../../../../buyer/api.ts'
import { goodCard, usd } from '../../../../operations/demo/people.ts'
import { createSellerClient, type SellerClient } from '../../../../seller/api.ts'
import type { TestCluster } from '../../../../lab/torture/cluster/temporary-cluster.ts'
import { newBuyer, png } from '../../../e2e/people.ts'
import { codeOf } from '../../../e2e/rules/asking.ts'
import { oldPeople, oldShopPage } from '../../../integration/upgrade/old-data.ts'

const { password, baker, traveller } = oldPeople

export function storedShopTests(cluster: () => TestCluster): void {
  let buyer: BuyerClient
  beforeAll(async () => {
    buyer = await newBuyer(cluster().report)
  })
  const get = (path: string): Promise<Response> => fetch(`${cluster().report.buyers[0]}${path}`)

  async function logIn(username: string): Promise<SellerClient> {
    const seller = createSellerClient({ servers: cluster().report.sellers, giveUpAfterMs: 60_000 })
    onTestFinished(() => seller.close())
    await seller.login({ username, password })
    return seller
  }

  it('finds a shop by its new name, and serves its page and its logo', async () => {
    const { sellerId, logo = '' } = await (await logIn(baker)).shop()
    const found = await (await get('/v1/shops?keyword=bakery')).json()
    expect(found).toMatchObject({ items: [{ ...oldShopPage, sellerId, logo }] })
    const served = Buffer.from(await (await get(logo)).arrayBuffer())
    expect(served.toString('base64')).toBe(png('bakery', 40))
  })

  it("has the operator's front page", async () => {
    await expect.poll(async () => (await get('/')).text()).toContain('Made on the hill')
  })

  it('sells a draft only once it is published', async () => {
    const seller = await logIn(baker)
    const { items } = await seller.listItems()
    expect(items).toMatchObject([{ name: 'Rye loaf', isDraft: true, taxRate: '7%' }])
    const id = items[0]?.id ?? ''
    expect(await codeOf(buyer.addToCart(id, 1))).toBe('OUT_OF_STOCK')
    await seller.editItem(id, { isDraft: false })
    expect((await buyer.buy(await buyer.addToCart(id, 1), goodCard)).total).toEqual(usd(450))
  })

  it('sells the items of a shop only once its holiday has ended', async () => {
    const seller = await logIn(traveller)
    const id = (await seller.listItems()).items[0]?.id ?? ''
    expect(await buyer.getItem(id)).toMatchObject({ name: 'Sun hat', quantity: 0 })
    await seller.endHoliday()
    expect((await buyer.buy(await buyer.addToCart(id, 1), goodCard)).total).toEqual(usd(1_500))
  })
}
