/** A seller and a buyer who want to use orders while their marketplace is upgraded. */
import { expect } from 'vitest'
import { goodCard, usd } from '../../../../operations/demo/people.ts'
import { eventually, seldom, until } from '../../../../platform/until.ts'
import type { TestCluster } from '../../../../lab/torture/cluster/temporary-cluster.ts'
import { offer, paymentOf } from '../../../e2e/checkout/market.ts'
import { placed } from '../../../e2e/checkout/shopping.ts'
import { newBuyer, newSeller } from '../../../e2e/people.ts'

/** Three units at 10.00, with 7.00 of shipping. Cancelling a unit takes 1.00 off the shipping. */
export async function placeOrder(cluster: TestCluster) {
  const { shop, shopper, repaid } = await placed(cluster)
  const id = (await shop.orders())[0]?.id ?? 0
  const expectRepaid = (amount: number) =>
    eventually(async () => expect(await repaid()).toEqual([amount, amount]))

  return {
    /** While both groups have old and new replicas. */
    async expectShipmentAndCancellation(): Promise<void> {
      await shop.client.shipOrder(id, shop.units(2))
      await shopper.client.cancelOrder(id)
      await shopper.client.requestReturn(id, { ...shop.units(1), reason: 'It flickers' })
      await expectRepaid(1_100)
    },

    async expectReturn(): Promise<void> {
      await shop.client.decideReturn({ orderId: id, number: 1 }, { state: 'refunded' })
      await expectRepaid(2_100)
      expect(await shop.client.balance()).toMatchObject({ pending: usd(1_600) })
    },
  }
}

/** From now on a refund is always under way: in turn that of a sale and that of a cancellation. */
export async function keepRefunding(cluster: TestCluster) {
  const [seller, buyer] = [await newSeller(cluster.report), await newBuyer(cluster.report)]
  const { id: itemId } = await offer(seller, { price: usd(100), quantity: 99 })
  const { id: purchaseId } = await buyer.buy(await buyer.addToCart(itemId, 99), goodCard)
  const orderId = (await seller.listOrders()).items[0]?.id ?? 0
  const saleId = (await seller.listSales()).items[0]?.id ?? ''
  const lines = [{ itemId, quantity: 1 }]
  await seller.shipOrder(orderId, { lines: [{ itemId, quantity: 60 }] })
  const ofSale = () => seller.refund(saleId, { quantity: 1 })
  const ways = [ofSale, () => buyer.cancelOrder(orderId, { lines })]
  let [made, goesOn] = [0, true]
  const isPaid = async () => (await buyer.getOrder(orderId)).refunded.amount >= 100 * made
  const expectEachOnce = () =>
    eventually(async () => {
      const { refunded, lines } = await buyer.getOrder(orderId)
      const repaid = (await paymentOf(cluster, purchaseId))?.refunded
      const ended = (lines[0]?.cancelled ?? 0) + (lines[0]?.returned ?? 0)
      expect([refunded.amount, repaid, 100 * ended]).toEqual(Array(3).fill(100 * made))
    })
  const refunding = (async () => {
    while (goesOn && made < 78) {
      await ways[made % 2]?.()
      made += 1
      await until(isPaid, 'the refund is paid', seldom)
      await expectEachOnce()
    }
  })()
  refunding.catch(() => undefined)
  return async function expectRefundsEndedOnce(): Promise<void> {
    goesOn = false
    await refunding
    expect(made).toBeGreaterThan(2)
  }
}
