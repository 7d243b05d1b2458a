/**
 * A release before the latest is upgraded by a stop and a start, in the worst state: in each group
 * one member stays down, and another has commands in its log that it has not applied.
 */
import { rmSync, symlinkSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { differences, withDatabase } from '../../../../lab/torture/cluster/databases.ts'
import {
  startCluster,
  type TestCluster,
} from '../../../../lab/torture/cluster/temporary-cluster.ts'
import { existingCluster } from '../../../../operations/cluster/cluster.ts'
import { withParts } from '../../../../operations/cluster/groups/parts.ts'
import { password } from '../../../../operations/demo/people.ts'
import { packageRoot } from '../../../../platform/assets.ts'
import { needs } from '../../../../platform/testing/needs.ts'
import { folderForAll } from '../../../../platform/testing/temporary-folder.ts'
import { eventually } from '../../../../platform/until.ts'
import type { ItemBody } from '../../../../roles/api/bodies.ts'
import { examine } from '../../../../roles/parts/parts.ts'
import { expectNoDifferences } from '../../../e2e/audit.ts'
import { kill, memberWithRole, startAgain } from '../../../e2e/outages.ts'
import { buy, item, type Person, signUp } from '../../../integration/upgrade/store/people.ts'
import { releases } from '../../../releases.ts'
import { beginAmounts } from './amounts.ts'
import { beginCounts } from './counts.ts'
import { loginSettings } from '../installation.ts'
import { expectOneEffect, type Keyed, useEveryKey } from '../older/keys.ts'
import { buildRelease, history, type Release } from '../release.ts'

const groups = ['customers', 'products'] as const
const flags = ['--customers', '3', '--products', '3', '--sellers', '1', '--buyers', '1']
const absent = groups.map((group) => `${group}-0`)
const folder = folderForAll()

/** The replica stores and acknowledges entries, but applies none. `work` must kill it. */
const whileStuck = (cluster: TestCluster, replica: string, work: () => Promise<void>) =>
  withDatabase(cluster.report.dataDir, replica, async (client) => {
    await client.query('BEGIN; LOCK replica.position IN EXCLUSIVE MODE')
    await work()
    // Otherwise PostgreSQL would finish the batch that has been waiting for the lock.
    await client.query('SELECT pg_terminate_backend(pid, 60000) FROM pg_locks WHERE NOT granted')
  })

const purchasesAt = (cluster: TestCluster, replica: string) =>
  withDatabase(cluster.report.dataDir, replica, async (client) => {
    const table = replica.startsWith('customers') ? 'purchases' : 'sales'
    return (await client.query(`SELECT FROM state.${table}`)).rowCount
  })

for (const name of ['0.2.0', '0.3.0', '0.4.0', '0.5.0'] as const) {
  describe(`a marketplace that runs ${name}`, needs(history(releases[name])), () => {
    const installed = join(folder, name)
    let release: Release
    let cluster: TestCluster
    let keyed: Keyed
    let seller: Person
    let buyer: Person
    let itemId = ''
    let expectAmounts: () => Promise<void>
    let expectCounts: () => Promise<void>

    beforeAll(async () => {
      release = buildRelease(releases[name])
      symlinkSync(release.folder, installed)
      cluster = await startCluster({ flags, environment: loginSettings, version: installed })
      keyed = await useEveryKey(cluster.report)
      const login = 'seller login ann --password-file -'.split(' ')
      expect(release.agora(cluster, login, password).status).toBe(0)
      seller = await signUp(cluster, 'seller', 'cleo')
      buyer = await signUp(cluster, 'buyer', 'dora')
      itemId = (await seller.send<ItemBody>('post', '/v1/items', item('Teapot', 5, 2_000))).id
      if (name === '0.4.0') expectAmounts = await beginAmounts(cluster)
      if (name === '0.5.0') expectCounts = await beginCounts(cluster)
    })
    afterAll(async () => {
      await cluster?.remove()
      release?.remove()
    })

    it('is told to stop and start, and a rolling restart touches no process', async () => {
      const pids = () => cluster.processes().map(({ pid }) => pid)
      const before = pids()
      const { status, stderr } = await cluster.agoraMeanwhile(['restart', '--rolling'])
      expect(stderr).toMatch(/Nothing was restarted\.\sStop and start the marketplace.*agora down/)
      expect([status, pids()]).toEqual([1, before])
    })

    it('sells again with a member down, and each member applies the old commands alike', async () => {
      kill(cluster, ...absent)
      await buy(buyer, { [itemId]: 1 })
      const [customers, products] = ['customers-2', await memberWithRole(cluster, 'follower')]
      await whileStuck(cluster, customers, () =>
        whileStuck(cluster, products, async () => {
          await buy(buyer, { [itemId]: 2 })
          kill(cluster, customers, products)
        }),
      )
      const whole = ['customers-1', products === 'products-1' ? 'products-2' : 'products-1']
      for (const [place, stuck] of [customers, products].entries()) {
        const all = await purchasesAt(cluster, whole[place] ?? '')
        expect(await purchasesAt(cluster, stuck), stuck).toBeLessThan(all ?? 0)
      }
      await cluster.stop()

      rmSync(installed)
      symlinkSync(packageRoot, installed)
      for (const stuck of [customers, products]) cluster.directory.release(stuck)
      await cluster.start()
      await buy(buyer, { [itemId]: 3 })
      await startAgain(cluster, ...absent)
      expect(await seller.list('/v1/items')).toMatchObject([{ quantity: 4 }])
      for (const group of groups) expect(await differences(cluster, group)).toEqual([])
      await expectNoDifferences(cluster)
    })

    it('keeps idempotency keys, and logins at the command line', async () => {
      await expectOneEffect(keyed)
      expect(cluster.agora(['seller', 'items']).stdout).toContain('Desk Lamp')
    })

    it('binds its groups and its ledger to each other', () =>
      withParts(existingCluster(cluster.directory.path), (parts) =>
        eventually(async () => {
          const { bindings, misfits } = await examine(parts, { timeoutMs: 10_000 })
          const { marketplace, reached = [] } = bindings.get('customers') ?? {}
          expect(reached.filter(({ progress }) => progress > 0)).toHaveLength(parts.size - 1)
          expect([...bindings.values()].filter((one) => one.marketplace !== marketplace)).toEqual(
            [],
          )
          expect(misfits.size).toBe(0)
        }),
      ))

    if (name === '0.5.0')
      it('goes on from the counts that imports have noted', () => expectCounts())
    if (name === '0.4.0') it('ends earlier claims under the present rules', () => expectAmounts())
  })
}
