/** A marketplace goes on with what test/integration/upgrade/store/local-trade.ts has left open. */
import { expect, it, onTestFinished } from 'vitest'
import { createBuyerClient } from '../../../../buyer/api.ts'
import type { TestCluster } from '../../../../lab/torture/cluster/temporary-cluster.ts'
import { usd } from '../../../../operations/demo/people.ts'
import { eventually } from '../../../../platform/until.ts'
import { createSellerClient } from '../../../../seller/api.ts'
import { paymentOf } from '../../../e2e/checkout/market.ts'
import { oldPeople } from '../../../integration/upgrade/old-data.ts'

const { password, grocer, neighbour } = oldPeople

export function storedLocalTradeTests(cluster: () => TestCluster): void {
  it('repays a pickup whose cancellation was requested, and the item keeps what it owes', async () => {
    const { sellers, buyers } = cluster().report
    const seller = createSellerClient({ servers: sellers, giveUpAfterMs: 60_000 })
    const buyer = createBuyerClient({ servers: buyers, giveUpAfterMs: 60_000 })
    for (const client of [seller, buyer]) onTestFinished(() => client.close())
    await seller.login({ username: grocer, password })
    await buyer.login({ username: neighbour, password })
    const [pickup, shipped] = (await buyer.listOrders()).items
    expect(shipped).toMatchObject({ postage: usd(100), refunded: usd(250) })
    expect(pickup).toMatchObject({ collector: 'Bo Lind', note: 'In a bag, please.' })

    await seller.cancelOrder(pickup?.id ?? 0)
    await eventually(async () => {
      expect(await paymentOf(cluster(), pickup?.purchaseId ?? '')).toMatchObject({
        refunded: 1_600,
      })
    })
    // Two jars come back, and one of them was owed.
    expect((await seller.listItems()).items).toMatchObject([{ name: 'Honey', quantity: 1 }])
  })
}
