/** A marketplace that runs a release from a folder of its own, and is upgraded there. */
import { join } from 'node:path'
import { expect } from 'vitest'
import { lamp, password } from '../../../operations/demo/people.ts'
import { describeVersion } from '../../../launcher/version.ts'
import { readContents } from '../../../operations/restore/restore.ts'
import { stateVersion } from '../../../replication/state-machine/versions.ts'
import { differences } from '../../../lab/torture/cluster/databases.ts'
import {
  type ClusterOptions,
  startCluster,
} from '../../../lab/torture/cluster/temporary-cluster.ts'
import { newBuyer, newSeller, uniqueName } from '../../e2e/people.ts'
import { moreWork, startWorkload } from '../../e2e/workload.ts'
import { expectOneEffect, useEveryKey } from './older/keys.ts'
import { buildRelease, shell } from './release.ts'

const flags = ['--customers', '3', '--products', '3', '--sellers', '2', '--buyers', '2']

/** With these settings, logins are cheap and last for all tests of a file. */
export const loginSettings = { SESSION_IDLE_SECONDS: '86400', ARGON2_MEMORY_KIB: '1024' } as const

export type Installation = Awaited<ReturnType<typeof install>>

/** As `git pull` and a build would do it. */
function bringThisVersion(folder: string): void {
  const files = 'git ls-files -zco --exclude-standard'
  shell(
    `${files} | tar -c --null --ignore-failed-read --exclude dist/.compiled -T - dist | tar -x -C "$1"`,
    folder,
  )
}

export async function install(commit: string, options: ClusterOptions) {
  const [release, installed] = [buildRelease(commit), buildRelease(commit)]
  const cluster = await startCluster({ ...options, flags, version: installed.folder })
  const pids = () => cluster.processes().map(({ pid }) => pid)

  async function expectBackupOfVersion(version: number): Promise<void> {
    const path = join(installed.folder, `${uniqueName('backup')}.gz`)
    expect(await cluster.agoraMeanwhile(['backup', path])).toMatchObject({ status: 0, stderr: '' })
    const { stateVersions } = (await readContents(path)).header
    expect(stateVersions).toEqual({ customers: version, products: version })
  }

  return {
    cluster,
    /** Its programs, which stay as they are. */
    release,
    expectBackupOfVersion,
    bringThisVersion: (): void => bringThisVersion(installed.folder),

    async restart(...only: readonly string[]): Promise<void> {
      const words = ['restart', '--rolling', '--timeout', '600', ...only]
      const { status, stderr } = await cluster.agoraMeanwhile(words)
      expect(status, stderr).toBe(0)
    },

    /** `restartAll` runs while people trade. No call may fail, and keys and logins must last. */
    async expectUpgrade(restartAll: () => Promise<void>): Promise<void> {
      const keyed = await useEveryKey(cluster.report)
      const login = 'seller login ann --profile before --password-file -'.split(' ')
      expect(release.agora(cluster, login, password).status).toBe(0)
      const before = pids()
      bringThisVersion(installed.folder)
      // The data version may be that of the release, so it cannot show that the program has changed.
      const [program] = describeVersion().split(',')
      expect(installed.agora(cluster, ['--version']).stdout).toContain(program)
      const workload = await startWorkload(cluster.report, { sellers: 1, buyers: 2, restMs: 500 })
      await moreWork(workload).then(restartAll).finally(workload.stop)
      expect(pids().filter((pid) => !before.includes(pid))).toHaveLength(11)
      expect(workload.failures).toEqual([])
      expect(await workload.audit()).toEqual([])
      await expectOneEffect(keyed)
      expect(cluster.agora(['seller', 'items', '--profile', 'before']).stdout).toContain(
        'Desk Lamp',
      )
    },

    async expectThisVersion(): Promise<void> {
      const [seller, buyer] = [await newSeller(cluster.report), await newBuyer(cluster.report)]
      const described = { ...lamp, name: 'Reading Lamp', description: 'Brass.\n\nWith a long arm.' }
      // The client repeats it while the group does not know yet that all its members are upgraded.
      const { item } = await seller.createItem(described)
      expect(await buyer.getItem(item.id)).toMatchObject(described)
      expect(await differences(cluster, 'customers')).toEqual([])
      expect(await differences(cluster, 'products')).toEqual([])
      await expectBackupOfVersion(stateVersion)
    },

    async remove(): Promise<void> {
      await cluster.remove()
      for (const one of [release, installed]) one.remove()
    },
  }
}
