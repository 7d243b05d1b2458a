/** A store that goes on after a backup, and then meets the restored marketplace. */
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect } from 'vitest'
import { lamp, password } from '../../../operations/demo/people.ts'
import { until } from '../../../platform/until.ts'
import { createSellerClient } from '../../../seller/api.ts'
import type { TestCluster } from '../../../lab/torture/cluster/temporary-cluster.ts'
import { begin } from '../../e2e/checkout/market.ts'
import { command } from '../../e2e/commands.ts'
import { newBuyer, newSeller, uniqueName } from '../../e2e/people.ts'

export type OpenStore = {
  /** Hands the order over, and sells pens, which are put up only now. */
  goOn(): Promise<void>
  /** Puts up a laptop, and lets the till report. */
  meet(restored: TestCluster): Promise<void>
}

/** With an order that is offered to it. The till's journal is in `folder`. */
export async function openStore(cluster: TestCluster, folder: string): Promise<OpenStore> {
  const username = uniqueName('s')
  const seller = await newSeller(cluster.report, username)
  const { id, key } = await seller.openStore({ name: 'Corner' })
  const till = async (at: TestCluster, words: string) => {
    const run = await command(
      at,
      'till',
      `${id}`,
      '--dir',
      join(folder, 'till'),
      ...words.split(' '),
    )
    expect(run).toMatchObject({ status: 0 })
    return run
  }
  /** A till tries once, soon gives up on a slow server, and counts being offline as no failure. */
  const getInTouch = (at: TestCluster): Promise<void> =>
    until(async () => JSON.parse((await till(at, 'online --json')).stdout).isOnline, 'it is online')
  const { item } = await seller.createItem({ ...lamp, quantity: 5 })
  await seller.setStock(id, { itemId: item.id, online: 5 })
  writeFileSync(join(folder, 'key'), key)
  await till(cluster, `connect --key-file ${join(folder, 'key')}`)
  await getInTouch(cluster)
  await begin(await newBuyer(cluster.report), item.id)
  const orderId = (await seller.listStoreOrders()).items[0]?.id
  const given: string[] = []

  return {
    async goOn() {
      for (const action of ['accept', 'hand-over']) {
        await getInTouch(cluster)
        await till(cluster, `${action} ${orderId}`)
      }
      const { item: pen } = await seller.createItem({ ...lamp, name: 'Pen', quantity: 5 })
      given.push(pen.id)
      await seller.setStock(id, { itemId: pen.id, own: 5 })
      await getInTouch(cluster)
      for (const words of ['offline', `sell ${pen.id} 3`]) await till(cluster, words)
    },

    async meet(restored) {
      const again = createSellerClient({ servers: restored.report.sellers, giveUpAfterMs: 60_000 })
      await again.login({ username, password })
      const { item: laptop } = await again.createItem({ ...lamp, name: 'Laptop', quantity: 6 })
      expect(given).not.toContain(laptop.id)
      given.push(laptop.id)
      await again.setStock(id, { itemId: laptop.id, own: 5 })
      const orders = async () => (await again.listStoreOrders()).items
      expect(await orders()).toMatchObject([{ state: 'offered', isRestored: true }])

      await getInTouch(restored)
      expect(await orders()).toMatchObject([{ state: 'delivered', storeId: id }])
      const [receipt, ...others] = (await again.listReceipts(id)).items
      expect(others).toEqual([])
      expect(receipt?.lines).toMatchObject([{ itemId: given[0], quantity: 3, isUnbooked: true }])
      const stock = (await again.listStock()).items.flatMap(({ shelves }) => shelves)
      expect(stock).toMatchObject([
        { own: 5, sold: 0 },
        { online: 4, promised: 0 },
      ])
    },
  }
}
