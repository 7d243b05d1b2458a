/**
 * Upgrades every process of a marketplace from the latest release, one by one, while people trade.
 * Then the programs of that release, and a partner that still runs it, go on with it.
 */
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { readContents } from '../../../operator/backup/restore.ts'
import { stateVersion } from '../../../replication/state-machine/versions.ts'
import { needs } from '../../../platform/testing/needs.ts'
import { firstPort } from '../../../platform/testing/ports.ts'
import { until } from '../../../platform/until.ts'
import { startCluster, type TestCluster } from '../../../torture/cluster/temporary-cluster.ts'
import { differences } from '../../../torture/cluster/databases.ts'
import { commandLineTests } from './older/command-lines.ts'
import { expectOneEffect, type Keyed, useEveryKey } from './older/keys.ts'
import { beginOrderTrial, type OrderTrial } from './older/orders.ts'
import { copiesMax, partnerTests } from './older/partner.ts'
import { lamp, password } from '../../../demo/people.ts'
import { newBuyer, newSeller } from '../../e2e/people.ts'
import { asPartnerOf, buildRelease, history, type Release, shell } from './release.ts'
import { startWorkload } from '../../e2e/workload.ts'

const oldRelease = '56a6afd'

const secret = 'a secret for tests, and for nothing else'
const sud = { name: 'sud', secret, basePort: firstPort }
const nord = { name: 'nord', secret: `${secret} in nord`, basePort: firstPort + 250 }

/** The installation that is upgraded. */
let installed: Release
let release: Release
let cluster: TestCluster
let partner: TestCluster
let keyed: Keyed
let trial: OrderTrial

async function startPartner(): Promise<TestCluster> {
  const options = asPartnerOf(nord, sud)
  return await startCluster({
    ...options,
    flags: ['--customers', '1', '--products', '1', '--sellers', '1', '--buyers', '1'],
    environment: { ...options.environment, PARTNER_ITEMS_MAX: String(copiesMax) },
    version: release.folder,
  })
}

/** As `git pull` and a build would do it. */
function bringThisVersion(): void {
  const files = 'git ls-files -zco --exclude-standard'
  shell(
    `${files} | tar -c --null --ignore-failed-read --exclude dist/.compiled -T - dist | tar -x -C "$1"`,
    installed.folder,
  )
}

/** Resolves with what the command has said. */
async function restart(...only: readonly string[]): Promise<string> {
  const words = ['restart', '--rolling', '--timeout', '600', ...only]
  const { status, stderr } = await cluster.agoraMeanwhile(words)
  expect(status, stderr).toBe(0)
  return stderr
}

async function backUp(name: string): Promise<unknown> {
  const path = join(installed.folder, name)
  expect(await cluster.agoraMeanwhile(['backup', path])).toMatchObject({ status: 0, stderr: '' })
  return (await readContents(path)).header.stateVersions
}

describe('a marketplace that runs the latest release', needs(history(oldRelease)), () => {
  beforeAll(async () => {
    release = buildRelease(oldRelease)
    installed = buildRelease(oldRelease)
    const flags = ['--customers', '3', '--products', '3', '--sellers', '2', '--buyers', '2']
    cluster = await startCluster({ ...asPartnerOf(sud, nord), flags, version: installed.folder })
    partner = await startPartner()
  })
  afterAll(async () => {
    await cluster?.remove()
    await partner?.remove()
    release?.remove()
    installed?.remove()
  })

  it('a backup by the new program has the version of the old replicas', async () => {
    expect(await backUp('before.gz')).toEqual({ customers: 9, products: 9 })
  })

  it('an upgrade by a rolling restart fails no call and loses nothing', async () => {
    keyed = await useEveryKey(cluster.report)
    const login = 'seller login ann --profile before --password-file -'.split(' ')
    expect(release.agora(cluster, login, password).status).toBe(0)
    trial = await beginOrderTrial(cluster.report)
    const workload = await startWorkload(cluster.report, { sellers: 1, buyers: 2, restMs: 250 })
    await until(() => workload.acknowledged > 20, 'the clients work')
    const before = cluster.processes().map(({ pid }) => pid)
    bringThisVersion()
    // Out of turn, as after a crash: a process returns with the new version.
    await restart('buyer-0')
    await trial.expectSaleWithoutOrder()
    for (const only of ['customers', 'products-0', 'products-1']) await restart(only)
    await trial.expectSaleWithoutOrder()
    await restart('products-2')
    await trial.expectOlderServerToGiveUp()
    expect(await restart()).toContain('payment is running again')
    const now = cluster.processes().map(({ pid }) => pid)
    expect(now).toHaveLength(11)
    expect(now.filter((pid) => before.includes(pid))).toEqual([])
    await workload.stop()
    expect(workload.failures).toEqual([])
    expect(await workload.audit()).toEqual([])
  })

  it('afterwards, keys give their first answers, and the command line is logged in', async () => {
    await expectOneEffect(keyed)
    expect(cluster.agora(['seller', 'items', '--profile', 'before']).stdout).toContain('Desk Lamp')
  })

  it('afterwards, only new sales are orders, and earlier ones can be cancelled [J1, M9]', async () => {
    await trial.expectOnlyNewSalesAsOrders()
    await trial.expectEarlierStoreOrderToBeRefunded()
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

  describe('a partner that still runs the release', () => {
    partnerTests(() => ({ cluster, partner, release }))
  })

  describe('the command lines of the release', () => {
    commandLineTests(() => ({ cluster, release }))
  })
})
