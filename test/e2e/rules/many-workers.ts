/** A seller's program that sends small writes from many workers, and repeats none. */
import { expect, it } from 'vitest'
import { lamp } from '../../../operations/demo/people.ts'
import { withDatabase } from '../../../lab/torture/cluster/databases.ts'
import type { TestCluster } from '../../../lab/torture/cluster/temporary-cluster.ts'
import { newSeller, uniqueName } from '../people.ts'

/** `xmin` is the transaction that has written a row. */
const renamedSql = `SELECT count(*)::integer AS items, count(DISTINCT xmin::text)::integer AS batches
  FROM state.items WHERE name = $1`

export function manyWorkersRules(cluster: () => TestCluster): void {
  it('50 workers rename 100 small items side by side, and none is refused', async () => {
    const { report } = cluster()
    const seller = await newSeller(report)
    const created = await seller.createItems(Array.from({ length: 100 }, () => lamp))
    const ids = created.flatMap((one) => (one.status === 'created' ? one.id : []))
    const name = uniqueName('renamed')
    const statuses: number[] = []
    const work = async () => {
      for (let id = ids.pop(); id !== undefined; id = ids.pop()) {
        const answer = await fetch(`${report.sellers[0]}/v1/items/${id}`, {
          method: 'PATCH',
          headers: { authorization: `Bearer ${seller.token}`, 'content-type': 'application/json' },
          body: JSON.stringify({ name }),
        })
        await answer.arrayBuffer()
        statuses.push(answer.status)
      }
    }
    await Promise.all(Array.from({ length: 50 }, work))
    expect(statuses).toEqual(Array(100).fill(200))

    // A replica at which they took turns would have applied each in a batch of its own.
    const replicas = cluster()
      .processes()
      .filter((one) => one.name.startsWith('products-'))
    for (const replica of replicas) {
      await withDatabase(report.dataDir, replica.name, async (connection) => {
        const renamed = async () => (await connection.query(renamedSql, [name])).rows[0]
        await expect.poll(renamed).toMatchObject({ items: 100 })
        expect((await renamed()).batches).toBeLessThan(100)
      })
    }
  })
}
