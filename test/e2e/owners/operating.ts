/** What an operator does with several products groups. */
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { groupOfItem } from '../../../common/product-groups.ts'
import { startCluster, type TestCluster } from '../../../lab/torture/cluster/temporary-cluster.ts'
import { goodCard } from '../../../operations/demo/people.ts'
import { newBuyer } from '../people.ts'
import { eventually, until } from '../../../platform/until.ts'

const environment = { ARGON2_MEMORY_KIB: '1024' }

/** They stop the cluster. `offer` puts seven units up in each group. */
export function operatingTests(running: () => TestCluster, offer: () => Promise<string[]>): void {
  it('a replica of the second group is wiped and replaced [H1]', async () => {
    const cluster = running()
    const wiped = await cluster.agoraMeanwhile(['wipe', 'products2-1'])
    expect(wiped.stderr).toContain('./agora members products2 replace 1')
    expect((await cluster.agoraMeanwhile(['members', 'products2', 'replace', '1'])).status).toBe(0)
    const members = () => cluster.agoraMeanwhile(['members', 'products2', '--json'])
    await until(
      async () => JSON.parse((await members()).stdout).leader !== undefined,
      'it has a leader',
    )
  })

  it('a backup has all groups, and no start may leave one out [H1]', async () => {
    const cluster = running()
    const ids = await offer()
    expect(ids.map(groupOfItem).sort()).toEqual([1, 2])
    const file = join(cluster.report.dataDir, 'backup.gz')
    expect(await cluster.agoraMeanwhile(['backup', file])).toMatchObject({ status: 0 })
    await cluster.stop()
    expect(cluster.agora(['up', '--product-groups', '1']).stderr).toContain('not taken away')
    const small = ['--customers', '1', '--products', '1', '--sellers', '1', '--buyers', '1']
    const restored = await startCluster({
      flags: small,
      environment: { ...environment, PRODUCT_GROUPS: '3' },
    })
    try {
      expect(await restored.agoraMeanwhile(['restore', file])).toMatchObject({ status: 0 })
      const buyer = await newBuyer(restored.report)
      // A search leaves out a group that is slow, or has not built its index yet.
      await eventually(async () => {
        const { items, incomplete } = await buyer.search({ limit: 100 })
        expect(incomplete).toBeUndefined()
        expect(items.map(({ id }) => id)).toEqual(expect.arrayContaining(ids))
      })
      for (const id of ids) await buyer.addToCart(id, 2)
      await buyer.buy(await buyer.cart(), goodCard)
      for (const id of ids) expect((await buyer.getItem(id)).quantity).toBe(5)
    } finally {
      await restored.remove()
    }
  })
}
