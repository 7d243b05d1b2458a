/** The rules of docs/reference/rules.md about the stock that an import and its Undo leave. */
import { expect, it } from 'vitest'
import { lamp } from '../../operations/demo/people.ts'
import { until } from '../../platform/until.ts'
import type { CatalogueItem as OwnItem } from '../../seller/api.ts'
import { listOpenUnits } from '../../seller/import/open-units.ts'
import { plan } from '../../seller/import/plan/testing.ts'
import { ImportRun, listOwnItems } from '../../seller/import/run.ts'
import { reversalsOf, undoEdits } from '../../seller/import/undo.ts'
import type { TestCluster } from '../../lab/torture/cluster/temporary-cluster.ts'
import { buyCart, newBuyer, newSeller } from './people.ts'

export function importedStockTests(cluster: () => TestCluster): void {
  async function shopWith(quantity: number) {
    const { report } = cluster()
    const [seller, buyer] = await Promise.all([newSeller(report), newBuyer(report)])
    const { item } = await seller.createItem({ ...lamp, sku: 'LAMP', quantity })
    const stock = async (): Promise<OwnItem | undefined> => (await listOwnItems(seller))[0]
    return {
      seller,
      stock,
      itemId: item.id,
      /** Returns the id of the order. */
      async sell(units: number): Promise<number> {
        await buyer.addToCart(item.id, units)
        const { id: purchaseId } = await buyCart(buyer)
        const ordersOf = async () => (await seller.listOrders({ purchaseId })).items
        await until(async () => (await ordersOf()).length === 1, 'the order')
        return (await ordersOf())[0]?.id ?? 0
      },
      async preview(figure: number, subtractsOpenUnits?: boolean) {
        const own = await listOwnItems(seller)
        const options = { openUnits: await listOpenUnits(seller), subtractsOpenUnits }
        const planned = await plan(`SKU,On hand\nLAMP,${figure}`, own, options)
        const reversals = reversalsOf(planned, own)
        return {
          needed: planned.needed,
          send: () => new ImportRun(planned.file, planned).send(seller),
          undo: async () => undoEdits(seller, reversals, await listOwnItems(seller)),
        }
      },
    }
  }

  it('Undo takes back what a count has added, also if units sell during the preview [I23]', async () => {
    const { sell, preview, stock } = await shopWith(10)
    const { send, undo } = await preview(50)
    await sell(2)
    await send()
    await sell(3)
    expect(await stock()).toMatchObject({ quantity: 45, lastCount: { added: 40 } })
    await undo()
    await undo()
    expect(await stock()).toMatchObject({ quantity: 5 })
  })

  it('a cancellation after Undo brings no imported unit back [I23]', async () => {
    const { seller, sell, preview, stock } = await shopWith(1)
    const { send, undo } = await preview(6)
    await send()
    const order = await sell(3)
    await undo()
    expect(await stock()).toMatchObject({ quantity: 0, owed: 2 })
    await seller.cancelOrder(order, { restock: true })
    expect(await stock()).toMatchObject({ quantity: 1, owed: 0 })
  })

  it('subtracts the units of open orders until she answers, and gives them back once [I23]', async () => {
    const { seller, itemId, sell, preview, stock } = await shopWith(5)
    const order = await sell(2)
    await seller.shipOrder(order, { lines: [{ itemId, quantity: 1 }] })
    const first = await preview(4)
    await first.send()
    expect([first.needed, await stock()]).toMatchObject([[{ needed: 1 }], { quantity: 3 }])
    await (await preview(4, false)).send()
    await seller.shipOrder(order)
    for (const subtracts of [false, undefined]) await (await preview(4, subtracts)).send()
    expect(await stock()).toMatchObject({ quantity: 4 })
  })
}
