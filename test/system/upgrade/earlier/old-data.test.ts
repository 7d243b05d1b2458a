/** A marketplace goes on with the data, and with the backups, from before the latest release. */
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { createBuyerClient } from '../../../../buyer/api.ts'
import { goodCard } from '../../../../operations/demo/people.ts'
import type { TestCluster } from '../../../../lab/torture/cluster/temporary-cluster.ts'
import { oldPeople } from '../../../integration/upgrade/old-data.ts'
import { startWithOldData } from '../stored-cluster.ts'
import { storedDataTests } from '../stored-data.ts'

describe('the data of version 1', () => {
  let cluster: TestCluster
  beforeAll(async () => {
    cluster = await startWithOldData(1)
  })
  afterAll(() => cluster?.remove())

  it('lets a buyer log in, find earlier purchases, and buy again', async () => {
    const buyer = createBuyerClient({ servers: cluster.report.buyers })
    await buyer.login({ username: oldPeople.buyer, password: oldPeople.password })
    const { items: purchases } = await buyer.listPurchases()
    expect(purchases.map(({ state }) => state)).toEqual(['failed', 'completed'])
    const { items } = await buyer.search({ keywords: ['shoe'] })
    expect(items.map(({ name, quantity }) => [name, quantity])).toEqual([['Red shoe', 3]])
    // The saved cart has the phone case of the declined purchase.
    expect((await buyer.cart()).lines.map(({ name }) => name)).toEqual(['华为手机壳'])
    const cart = await buyer.addToCart(items[0]?.id ?? '', 1)
    const { id: purchaseId } = await buyer.buy(cart, goodCard)
    expect((await buyer.listOrders()).items).toMatchObject([{ purchaseId, state: 'open' }])
    expect((await buyer.me()).itemsPurchased).toBe(5)
  })
})

// These are the data versions of 0.2.0 to 0.5.0.
for (const version of [9, 14, 20, 24]) {
  describe.each(['data', 'backup'] as const)(`the %s of version ${version}`, (way) =>
    storedDataTests(way, version),
  )
}
