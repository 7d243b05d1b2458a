/** Businesses order while a portal and the leader die. `npm run drill:feed` kills much more. */
import { expect, it } from 'vitest'
import { until } from '../../../platform/until.ts'
import type { TestCluster } from '../../../lab/torture/cluster/temporary-cluster.ts'
import { kill, memberWithRole, startAgain } from '../outages.ts'
import { uniqueName } from '../people.ts'
import { clientOf, keys, lines, businessAt } from './portal.ts'

const putUp = 100_000
const unitsEach = 2

export function crashRules(cluster: () => TestCluster): void {
  it('each acknowledged order is there once, and the units add up [O11]', async () => {
    const business = businessAt(cluster())
    const [CID, product] = [await business.newClient(), await business.newProduct(putUp)]
    const { orderPortals } = cluster().report
    const portals = clientOf(orderPortals, keys.business)
    const acknowledged: { OID: string; state: string }[] = []
    let isOver = false
    const keepOrdering = async (state: string): Promise<void> => {
      const data = JSON.stringify({ products: lines({ [product]: unitsEach }), state })
      while (!isOver) {
        const OID = uniqueName('o')
        await portals.call('CreateOrder', { OID, CID, data })
        acknowledged.push({ OID, state })
      }
    }
    const moreOrders = (): Promise<void> => {
      const before = acknowledged.length
      return until(() => acknowledged.length > before + 10, 'the orders go on')
    }
    const portal = `order-portal-${orderPortals.indexOf(portals.portal)}`
    const victims = [portal, await memberWithRole(cluster(), 'leader')]
    const killBoth = async (): Promise<void> => {
      for (const name of victims) {
        await moreOrders()
        kill(cluster(), name)
      }
      await moreOrders()
    }
    const killing = killBoth().finally(() => {
      isOver = true
    })
    await Promise.all([killing, ...['open', 'open', 'delivered'].map(keepOrdering)])
    await startAgain(cluster(), ...victims)

    const listed = await portals.ordersOf(CID)
    expect(listed.map(({ OID }) => OID)).toEqual(acknowledged.map(({ OID }) => OID).sort())
    const open = acknowledged.filter(({ state }) => state === 'open')
    expect(await business.stock(product)).toEqual([
      putUp - unitsEach * acknowledged.length,
      unitsEach * open.length,
    ])
  })
}
