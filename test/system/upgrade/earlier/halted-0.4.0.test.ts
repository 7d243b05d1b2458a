/**
 * 0.4.0 lets its operator remove the healthy members while one has halted alone. Then only they had
 * applied an acknowledged write, and this version must say so before it refuses the entry.
 */
import { rmSync, symlinkSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { createBuyerClient } from '../../../../buyer/api.ts'
import { existingCluster } from '../../../../operations/cluster/cluster.ts'
import { readStatus } from '../../../../operations/cluster/status/status.ts'
import { lamp, password } from '../../../../operations/demo/people.ts'
import { packageRoot } from '../../../../platform/assets.ts'
import { needs } from '../../../../platform/testing/needs.ts'
import { folderForAll } from '../../../../platform/testing/temporary-folder.ts'
import { eventually } from '../../../../platform/until.ts'
import { nameOf } from '../../../../replication/halt/halt.ts'
import {
  startCluster,
  type TestCluster,
} from '../../../../lab/torture/cluster/temporary-cluster.ts'
import { newSeller } from '../../../e2e/people.ts'
import { releases } from '../../../releases.ts'
import { withPlantedBug } from '../../faults/halts.ts'
import { buildRelease, history, type Release } from '../release.ts'

const groups = ['customers', 'products']
const installed = join(folderForAll(), 'agora')
let release: Release
let cluster: TestCluster

async function haltOf(group: string): Promise<string> {
  let position = ''
  await eventually(async () => {
    const status = await readStatus(existingCluster(cluster.directory.path))
    const halt = status.find(({ name }) => name === `${group}-0`)?.replication?.halt
    expect(halt).toMatchObject({ error: 'a planted bug' })
    position = halt ? nameOf(halt) : ''
  })
  return position
}

const hasHistory = needs(history(releases['0.4.0']))

describe('after 0.4.0 has removed the members that applied an entry', hasHistory, () => {
  beforeAll(async () => {
    release = buildRelease(releases['0.4.0'])
    symlinkSync(release.folder, installed)
    cluster = await startCluster({
      flags: ['--customers', '3', '--products', '3', '--sellers', '1', '--buyers', '1'],
      environment: { ARGON2_MEMORY_KIB: '1024', ...withPlantedBug },
      version: installed,
    })
    for (const name of groups.flatMap((group) => [`${group}-1`, `${group}-2`])) {
      writeFileSync(join(cluster.directory.path, `spared-${name}`), '')
    }
    const seller = await newSeller(cluster.report)
    await seller.createItem({ ...lamp, name: 'Poison createItem' })
    const buyer = createBuyerClient({ servers: cluster.report.buyers, giveUpAfterMs: 180_000 })
    await buyer.createAccount({ username: 'ada', password, name: 'Poison createAccount' })
    for (const group of groups) {
      await haltOf(group)
      for (const id of ['2', '1']) {
        await eventually(async () => {
          const run = release.agora(cluster, ['members', group, 'remove', id])
          expect(run.status, run.stderr).toBe(0)
        })
      }
    }
  })
  afterAll(async () => {
    await cluster?.remove()
    release?.remove()
  })

  it('refuse names the removed members once the replicas run this version', async () => {
    await cluster.stop()
    rmSync(installed)
    symlinkSync(packageRoot, installed)
    // It is not ready while a group has halted.
    const started = cluster.start()
    for (const group of groups) {
      const words = ['refuse', group, await haltOf(group)]
      const run = await cluster.agoraMeanwhile([...words, '--yes'])
      expect(run.status, run.stderr).toBe(2)
      expect(run.stderr).toContain(`since this entry was ordered: ${group}-1, ${group}-2.`)
      const accepted = await cluster.agoraMeanwhile([...words, '--accept-loss'])
      expect(accepted.status, accepted.stderr).toBe(0)
      expect(accepted.stderr).toContain(`${group} takes writes again`)
    }
    await started
  }, 600_000)
})
