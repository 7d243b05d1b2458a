/**
 * Upgrades every process of a marketplace from the release of data version 9, one by one, while
 * people trade. Then the programs of that release, and a partner that still runs it, go on with it.
 */
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { readContents } from '../../../launcher/backup/restore.ts'
import { stateVersion } from '../../../replication/state-machine/versions.ts'
import { firstPort } from '../../ports.ts'
import { until } from '../../until.ts'
import { startCluster, type TestCluster } from '../../e2e/cluster.ts'
import { differences } from '../../e2e/databases.ts'
import { commandLineTests } from './older/command-lines.ts'
import { copiesMax, partnerTests } from './older/partner.ts'
import { lamp, newBuyer, newSeller } from '../../e2e/people.ts'
import { asPartnerOf, buildRelease, hasCommit, type Release, shell } from './release.ts'
import { startWorkload } from '../../e2e/workload.ts'

const oldRelease = '56a6afd'
const isThere = hasCommit(oldRelease)
if (!isThere) {
  console.error(`
  THE UPGRADE IS NOT TESTED: this clone does not have the release ${oldRelease}.
  To get it: git fetch --unshallow. Until then, this version is restarted instead.
`)
}

const secret = 'a secret for tests, and for nothing else'
const sud = { name: 'sud', secret, basePort: firstPort }
const nord = { name: 'nord', secret: `${secret} in nord`, basePort: firstPort + 250 }

/** The installation that is upgraded. */
let folder: string
let release: Release
let cluster: TestCluster
let partner: TestCluster

async function startPartner(): Promise<TestCluster> {
  const options = asPartnerOf(nord, sud)
  return await startCluster({
    ...options,
    flags: ['--customers', '1', '--products', '1', '--sellers', '1', '--buyers', '1'],
    environment: { ...options.environment, PARTNER_ITEMS_MAX: String(copiesMax) },
    version: release.folder,
  })
}

beforeAll(async () => {
  folder = mkdtempSync(join(tmpdir(), 'agora-upgraded-'))
  const flags = ['--customers', '3', '--products', '3', '--sellers', '2', '--buyers', '2']
  if (!isThere) {
    cluster = await startCluster({ flags })
    return
  }
  release = buildRelease(oldRelease)
  shell('cp -a "$1/." "$2"', release.folder, folder)
  cluster = await startCluster({ ...asPartnerOf(sud, nord), flags, version: folder })
  partner = await startPartner()
})
afterAll(async () => {
  await cluster?.remove()
  await partner?.remove()
  release?.remove()
  rmSync(folder, { recursive: true, force: true })
})

/** As `git pull` and a build would do it. */
function bringThisVersion(): void {
  const files = 'git ls-files -zco --exclude-standard'
  shell(`${files} | tar -c --null --ignore-failed-read -T - dist | tar -x -C "$1"`, folder)
}

async function backUp(name: string): Promise<unknown> {
  const path = join(folder, name)
  expect(await cluster.agoraMeanwhile(['backup', path])).toMatchObject({ status: 0, stderr: '' })
  return (await readContents(path)).header.stateVersions
}

it.runIf(isThere)('a backup by the new program has the version of the old replicas', async () => {
  expect(await backUp('before.gz')).toEqual({ customers: 9, products: 9 })
})

it('an upgrade by a rolling restart fails no call and loses nothing [L5]', async () => {
  const workload = await startWorkload(cluster.report, { sellers: 1, buyers: 2 })
  await until(() => workload.acknowledged > 20, 'the clients work')
  const before = cluster.processes().map(({ pid }) => pid)
  bringThisVersion()
  const restart = ['restart', '--rolling', '--timeout', '600']
  const { status, stderr } = await cluster.agoraMeanwhile(restart)
  expect(stderr).toContain('payment is running again')
  expect(status).toBe(0)
  const now = cluster.processes().map(({ pid }) => pid)
  expect(now).toHaveLength(11)
  expect(now.filter((pid) => before.includes(pid))).toEqual([])
  await workload.stop()
  expect(workload.failures).toEqual([])
  expect(await workload.audit()).toEqual([])
})

it('afterwards, what is new works, and all replicas have the same rows', async () => {
  const [seller, buyer] = [await newSeller(cluster.report), await newBuyer(cluster.report)]
  const described = { ...lamp, name: 'Reading Lamp', description: 'Brass.\n\nWith a long arm.' }
  // The client repeats it while the group does not know yet that all its members are upgraded.
  const { item } = await seller.createItem(described)
  expect(await buyer.getItem(item.id)).toMatchObject(described)
  expect(await differences(cluster, 'customers')).toEqual([])
  expect(await differences(cluster, 'products')).toEqual([])
  expect(await backUp('after.gz')).toEqual({ customers: stateVersion, products: stateVersion })
})

describe.runIf(isThere)('a partner that still runs the release', () => {
  partnerTests(() => ({ cluster, partner, release }))
})

describe.runIf(isThere)('the command lines of the release', () => {
  commandLineTests(() => ({ cluster, release }))
})
