/** A seller and a buyer who want to use orders while their marketplace is upgraded. */
import { expect } from 'vitest'
import { createBuyerClient } from '../../../../buyer/api.ts'
import type { ReadyReport } from '../../../../operations/cluster/start/up.ts'
import { goodCard, lamp, usd } from '../../../../operations/demo/people.ts'
import { eventually, seldom, until } from '../../../../platform/until.ts'
import type { TestCluster } from '../../../../lab/torture/cluster/temporary-cluster.ts'
import { offer, paymentOf } from '../../../e2e/checkout/market.ts'
import { inUs as address, placed, termsOf } from '../../../e2e/checkout/shopping.ts'
import { newBuyer, newSeller } from '../../../e2e/people.ts'

/**
 * Call it under a release that has orders: three units at 10.00, with 7.00 of postage. If the order is
 * placed under 0.4.0 or later, cancelling a unit lowers its postage.
 */
export async function placeOrder(
  cluster: TestCluster,
  { lowersPostage }: { readonly lowersPostage: boolean },
) {
  const postage = lowersPostage ? 100 : 0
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
      await expectRepaid(1_000 + postage)
    },

    async expectReturn(): Promise<void> {
      await shop.client.decideReturn({ orderId: id, number: 1 }, { state: 'refunded' })
      await expectRepaid(2_000 + postage)
      expect(await shop.client.balance()).toMatchObject({ pending: usd(1_700 - postage) })
    },
  }
}

/**
 * Call it under a release that has orders. From then on a refund is always under way: in turn that of
 * a sale and that of a cancellation.
 */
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

/** Call it under 0.2.0. The buyer uses buyer-0, which must be upgraded first. */
export async function beginOrderTrial(report: ReadyReport) {
  const [first = '', second = ''] = report.buyers
  const seller = await newSeller(report)
  const buyer = await newBuyer({ ...report, buyers: [first] })
  const putUp = async () => (await seller.createItem({ ...lamp, price: usd(1_000) })).item.id
  const [itemId, inStore] = [await putUp(), await putUp()]
  await seller.setStock((await seller.openStore({ name: 'Quay' })).id, { itemId: inStore, own: 1 })
  const earlier = await buyer.buy(await buyer.addToCart(inStore, 2), goodCard)
  const at = (server: string, giveUpAfterMs: number) =>
    createBuyerClient({ servers: [server], token: buyer.token, giveUpAfterMs })

  return {
    /** While a replica runs the release. */
    async expectSaleWithoutOrder(): Promise<void> {
      await buyer.addToCart(itemId, 1)
      await expect(at(first, 1_000).setDelivery({ address })).rejects.toMatchObject({
        code: expect.stringMatching(/UNAVAILABLE|DEADLINE_EXCEEDED/),
      })
      const cart = await buyer.cart()
      expect(cart).toMatchObject({ delivery: null, problems: [] })
      expect((await buyer.buy(cart, goodCard)).total).toEqual(usd(1_000))
    },

    /** While all replicas are upgraded, but not buyer-1. */
    async expectOlderServerToGiveUp(): Promise<void> {
      await buyer.addToCart(itemId, 1)
      const cart = await buyer.setDelivery({ address })
      await expect(at(second, 60_000).buy(cart, goodCard)).rejects.toMatchObject({
        code: 'PURCHASE_ABANDONED',
        detail: expect.stringContaining('nothing was charged'),
      })
    },

    async expectOnlyNewSalesAsOrders(): Promise<void> {
      expect([(await seller.listOrders()).items, (await buyer.listOrders()).items]).toEqual([
        [],
        [],
      ])
      await seller.setShipping(termsOf(500, 100))
      const cart = await buyer.acceptPrices(await buyer.cart())
      const { id: purchaseId } = await buyer.buy(cart, goodCard)
      expect((await seller.listOrders()).items).toMatchObject([
        { purchaseId, state: 'open', address, total: usd(1_500) },
      ])
      expect(await seller.balance()).toMatchObject({ pending: usd(1_500), available: usd(0) })
    },

    async expectEarlierStoreOrderToBeRefunded(): Promise<void> {
      const { items } = await seller.listStoreOrders({ show: 'open' })
      expect(items).toMatchObject([{ purchaseId: earlier.id }])
      await seller.endOrder(items[0]?.id ?? 0, 'cancelled')
      await eventually(async () => {
        const { refunds } = await buyer.getPurchase(earlier.id)
        expect(refunds).toMatchObject([{ state: 'completed', total: usd(2_000) }])
      })
      expect(await seller.balance()).toMatchObject({
        pending: usd(1_500),
        earlierRefunds: usd(-2_000),
      })
    },
  }
}
