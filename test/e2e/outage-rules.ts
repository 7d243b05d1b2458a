/** What buyers and sellers get while the products group, of five replicas, has no majority. */
import { randomUUID } from 'node:crypto'
import { expect, it } from 'vitest'
import { createBuyerClient } from '../../buyer/api.ts'
import { PAUSED } from '../../common/errors.ts'
import { goodCard, lamp } from '../../operations/demo/people.ts'
import { eventually } from '../../platform/until.ts'
import { createSellerClient } from '../../seller/api.ts'
import type { TestCluster } from '../../lab/torture/cluster/temporary-cluster.ts'
import { newBuyer, newSeller } from './people.ts'

const majority = ['products-0', 'products-1', 'products-2']
const paused = { status: 503, detail: PAUSED, retryAfterSeconds: 1, body: { outage: true } }

export function outageRules(cluster: () => TestCluster): void {
  it('without a majority, requests are refused and lock nothing, until it is back [L10, L11, L13]', async () => {
    const { report } = cluster()
    const [patientSeller, patientBuyer] = [await newSeller(report), await newBuyer(report)]
    const { item } = await patientSeller.createItem({ ...lamp, quantity: 5 })
    const [earlier, later] = [{ idempotencyKey: randomUUID() }, { idempotencyKey: randomUUID() }]
    const other = await newBuyer(report)
    const bought = await other.addToCart(item.id, 1)
    const first = await other.buy(bought, goodCard, earlier)
    const cart = await patientBuyer.addToCart(item.id, 1)
    // These have no time limit of their own, so they give up.
    const [shop, desk] = [report.buyers.slice(0, 1), report.sellers.slice(0, 1)]
    const buyer = createBuyerClient({ servers: shop, token: patientBuyer.token })
    const seller = createSellerClient({ servers: desk, token: patientSeller.token })
    const expectOutages = (groups: readonly string[]) =>
      eventually(async () => {
        expect(await Promise.all([buyer.outages(), seller.outages()])).toEqual([groups, groups])
      })
    const statusOf = async (path: string) => (await fetch(shop[0] + path)).status

    for (const name of majority) cluster().signal(name, 'SIGSTOP')
    try {
      await expectOutages(['products'])
      await Promise.all([
        expect(seller.changeUnits(item.id, 100)).rejects.toMatchObject(paused),
        expect(buyer.getItem(item.id)).rejects.toMatchObject(paused),
        expect(buyer.buy(cart, goodCard, later)).rejects.toMatchObject(paused),
      ])
      expect((await buyer.listPurchases()).items).toEqual([])
      const repeater = createBuyerClient({ servers: shop, token: other.token })
      expect(await repeater.buy(bought, goodCard, earlier)).toMatchObject({ id: first.id })
      await eventually(async () => {
        expect([await statusOf('/readyz'), await statusOf('/readyz?for=browsing')]).toEqual([
          503, 200,
        ])
      })
      expect(await statusOf('/readyz?for=browse')).toBe(400)
    } finally {
      for (const name of majority) cluster().signal(name, 'SIGCONT')
    }

    await expectOutages([])
    expect(await patientBuyer.buy(cart, goodCard, later)).toMatchObject({ state: 'completed' })
    expect((await patientBuyer.getItem(item.id)).quantity).toBe(3)
  })
}
