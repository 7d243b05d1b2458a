/** A marketplace goes on with the groups that test/integration/upgrade/store/members.ts has changed. */
import { expect, it, onTestFinished } from 'vitest'
import { existingCluster } from '../../../../operations/cluster/cluster.ts'
import {
  connectToCustomers,
  connectToProducts,
} from '../../../../operations/cluster/groups/connections.ts'
import { firstPort } from '../../../../platform/testing/ports.ts'
import { eventually } from '../../../../platform/until.ts'
import { differences } from '../../../../lab/torture/cluster/databases.ts'
import type { TestCluster } from '../../../../lab/torture/cluster/temporary-cluster.ts'
import { command } from '../../../e2e/commands.ts'
import { groups } from '../../../integration/upgrade/old-data.ts'

/** Adding a member has taken two epochs, and each of the three removals one. */
const storedEpoch = 5

export function storedMemberTests(cluster: () => TestCluster): void {
  async function expectMembers(ids: readonly number[], epochMin: number): Promise<void> {
    const known = existingCluster(cluster().directory.path)
    const [customers, products] = [connectToCustomers(known), connectToProducts(known)]
    for (const { close } of [customers, products]) onTestFinished(close)
    const expected = { writable: true, changing: false, members: ids.map((id) => ({ id })) }
    await eventually(async () => {
      const [sequencer, raft] = [await customers.look(), await products.look()]
      expect([sequencer, raft]).toMatchObject([expected, expected])
      // There is one more epoch if the member has another port than when its data was stored.
      expect([epochMin, epochMin + 1]).toContain(sequencer.epoch)
    })
  }

  it('remembers the changes, and starts no member that was removed', async () => {
    await expectMembers([0], storedEpoch)
    const names = cluster()
      .processes()
      .map(({ name }) => name)
    const replicas = names.filter((name) => groups.some((group) => name.startsWith(group)))
    expect(replicas.sort()).toEqual(['customers-0', 'products-0'])
  })

  it('adds a member to each group, which gets the same rows', async () => {
    for (const [place, group] of groups.entries()) {
      const member = `4-127.0.0.1:${firstPort + 500 + 5 * place}`
      const { status, stderr } = await command(cluster(), 'members', group, 'add', member)
      expect(status, stderr).toBe(0)
    }
    await expectMembers([0, 4], storedEpoch + 2)
    for (const group of groups) expect(await differences(cluster(), group)).toEqual([])
  })
}
