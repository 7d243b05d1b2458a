/** Buyers' returns, imports, drafts and shop pages that old and new servers work on in turn. */
import { expect, onTestFinished } from 'vitest'
import { createBuyerClient } from '../../../../buyer/api.ts'
import { goodCard, lamp, usd } from '../../../../operations/demo/people.ts'
import { eventually } from '../../../../platform/until.ts'
import { createSellerClient, type SellerClient } from '../../../../seller/api.ts'
import { plan } from '../../../../seller/import/plan/testing.ts'
import { ImportRun, listOwnItems } from '../../../../seller/import/run.ts'
import type { TestCluster } from '../../../../lab/torture/cluster/temporary-cluster.ts'
import { placed } from '../../../e2e/checkout/shopping.ts'
import { command } from '../../../e2e/commands.ts'
import { newBuyer, newSeller } from '../../../e2e/people.ts'

/** It begins while all processes run the release. */
type Trial = {
  /** Call it while only the first server and the first replica of each group are upgraded. */
  expectSideBySide(): Promise<void>
  expectAfterwards(): Promise<void>
}

const giveUpAfterMs = 60_000

/** Gives the seller one client for the upgraded server, and one for the other. */
function atEachServer(
  { report }: TestCluster,
  { token }: SellerClient,
): Record<'newer' | 'older', SellerClient> {
  const at = (servers: readonly string[]): SellerClient => {
    const client = createSellerClient({ servers, token, giveUpAfterMs })
    onTestFinished(() => client.close())
    return client
  }
  return { newer: at(report.sellers.slice(0, 1)), older: at(report.sellers.slice(1)) }
}

export async function beginReturn(cluster: TestCluster): Promise<Trial> {
  const { shop, shopper, id, repaid } = await placed(cluster)
  const orderReturn = { orderId: id, number: 1 }
  await shop.client.shipOrder(id)
  await shopper.client.requestReturn(id, { ...shop.units(1), reason: 'It flickers' })
  const expectRepaid = (amount: number): Promise<void> =>
    eventually(async () => expect(await repaid()).toEqual([amount, amount]))

  return {
    async expectSideBySide(): Promise<void> {
      const { newer, older } = atEachServer(cluster, shop.client)
      const servers = cluster.report.buyers.slice(0, 1)
      const buyer = createBuyerClient({ servers, token: shopper.client.token, giveUpAfterMs })
      onTestFinished(() => buyer.close())
      await older.decideReturn(orderReturn, { state: 'declined' })
      await buyer.changeReturn(orderReturn, { stage: 'appealed', appeal: 'It came like that.' })
      // A request that is repeated at a server of the other version takes effect once.
      for (const server of [newer, older]) {
        await server.refundOrder(id, { amount: usd(300) }, { idempotencyKey: 'for-the-scratch' })
      }
      await expectRepaid(300)
      for (const server of [newer, older]) {
        expect(await server.getOrder(id)).toMatchObject({
          returns: [{ stage: 'appealed', appeal: 'It came like that.' }],
          refundable: { total: usd(3_400) },
        })
      }
    },

    async expectAfterwards(): Promise<void> {
      const { status, stderr } = await command(cluster, 'decide', 'refund-return', String(id), '1')
      expect(status, stderr).toBe(0)
      await expectRepaid(1_300)
      expect(await shop.client.balance()).toMatchObject({ pending: usd(2_400) })
    },
  }
}

export async function beginImport(cluster: TestCluster): Promise<Trial> {
  const seller = await newSeller(cluster.report)
  const { item } = await seller.createItem({ ...lamp, sku: 'L' })
  /** Imports a count, and resolves with the units that are then for sale. */
  const importAt = async (server: SellerClient, count: number): Promise<number> => {
    const planned = await plan(`sku,quantity\nL,${count}`, await listOwnItems(server))
    await new ImportRun(planned.file, planned).send(server)
    return (await server.getItem(item.id)).item.quantity
  }
  expect(await importAt(seller, 10)).toBe(10)
  await seller.changeUnits(item.id, -3)

  return {
    async expectSideBySide(): Promise<void> {
      const { newer, older } = atEachServer(cluster, seller)
      // A repeated file brings no unit back, whichever version has taken it first.
      expect(await importAt(newer, 10)).toBe(7)
      expect(await importAt(newer, 12)).toBe(12)
      await older.changeUnits(item.id, -3)
      expect(await importAt(older, 12)).toBe(9)
    },

    async expectAfterwards(): Promise<void> {
      expect([await importAt(seller, 12), await importAt(seller, 4)]).toEqual([9, 4])
    },
  }
}

export async function beginShop(cluster: TestCluster): Promise<Trial> {
  const seller = await newSeller(cluster.report)
  const draft = { ...lamp, isDraft: true }
  const { item } = await seller.createItem(draft)
  await seller.changeShop({ text: 'Lamps of brass.' })
  const page = { text: 'Lamps of brass.', name: 'Bright Lights', place: 'Leeds' }

  return {
    async expectSideBySide(): Promise<void> {
      const { newer, older } = atEachServer(cluster, seller)
      await newer.createItem(draft)
      await newer.editItems([{ id: item.id, ifPrice: item.price, price: usd(700) }])
      await newer.changeShop({ name: page.name })
      await older.changeShop({ place: page.place })
      for (const server of [newer, older]) {
        expect(await server.shop()).toMatchObject(page)
        const { items } = await server.listItems()
        expect(items).toMatchObject([{ isDraft: true }, { isDraft: true, price: usd(700) }])
      }
    },

    async expectAfterwards(): Promise<void> {
      expect(await seller.shop()).toMatchObject(page)
      const buyer = await newBuyer(cluster.report)
      await expect(buyer.addToCart(item.id, 1)).rejects.toMatchObject({ code: 'OUT_OF_STOCK' })
      await seller.editItem(item.id, { isDraft: false })
      expect((await buyer.buy(await buyer.addToCart(item.id, 1), goodCard)).total).toEqual(usd(700))
    },
  }
}
