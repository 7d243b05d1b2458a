/** The runbook of docs/operating/halts.md, on groups of five whose `apply` has a planted bug. */
import { randomUUID } from 'node:crypto'
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { createBuyerClient } from '../../../buyer/api.ts'
import { existingCluster } from '../../../operations/cluster/cluster.ts'
import { checkCluster } from '../../../operations/doctor/cluster.ts'
import { planCluster } from '../../../operations/cluster/plan.ts'
import { askReplica, readStatus } from '../../../operations/cluster/status/status.ts'
import { messageOf } from '../../../common/errors.ts'
import { createProductsClient } from '../../../db-products/api.ts'
import { goodCard, lamp, password } from '../../../operations/demo/people.ts'
import { backup } from '../../../operations/backup/backup.ts'
import { formatSalvage, type SalvageReport } from '../../../operations/restore/salvage/salvage.ts'
import { silent as logger } from '../../../platform/testing/log.ts'
import { folderForAll } from '../../../platform/testing/temporary-folder.ts'
import { eventually, seldom, until } from '../../../platform/until.ts'
import { nameOf } from '../../../replication/halt/halt.ts'
import { createSellerClient } from '../../../seller/api.ts'
import { differences } from '../../../lab/torture/cluster/databases.ts'
import { nodeOptionsWith } from '../../../lab/torture/cluster/settings.ts'
import type { TestCluster } from '../../../lab/torture/cluster/temporary-cluster.ts'
import { expectNoDifferences } from '../../e2e/audit.ts'
import { command, statusOf } from '../../e2e/commands.ts'
import { kill, startAgain } from '../../e2e/outages.ts'
import { newBuyer, newSeller, uniqueName } from '../../e2e/people.ts'
import { moreWork, startWorkload } from '../../e2e/workload.ts'

export const withPlantedBug = { NODE_OPTIONS: nodeOptionsWith('test/system/faults/plant-bug.mjs') }

const refused = { status: 500, code: 'REQUEST_REFUSED', body: { retryable: false } }
const all = (group: string, ids = [0, 1, 2, 3, 4]): string[] => ids.map((id) => `${group}-${id}`)

/** They leave products with a corrected build. */
export function haltTests(cluster: () => TestCluster): void {
  const folder = folderForAll()
  const whole = () => existingCluster(cluster().directory.path)
  const planOf = (name: string) => planCluster(whole().config).find((one) => one.name === name)
  const logOf = (name: string): string => readFileSync(cluster().directory.logPath(name), 'utf8')
  /** For their next start. */
  const correct = (...names: string[]): void => {
    for (const name of names) writeFileSync(join(cluster().directory.path, `corrected-${name}`), '')
  }

  /** Resolves with the position at which they have all halted. */
  async function halted(names: readonly string[], type: string): Promise<string> {
    let position = ''
    await eventually(async () => {
      const group = names[0]?.startsWith('products') ? 'products' : 'customers'
      const status = (await readStatus(whole(), group)).filter(({ name }) => names.includes(name))
      const halts = status.map(({ replication }) => replication?.halt)
      expect(halts).toMatchObject(names.map(() => ({ type, error: 'a planted bug' })))
      const { index = 0 } = halts[0] ?? {}
      expect(status.map((one) => one.replication?.appliedIndex)).toEqual(names.map(() => index - 1))
      position = halts[0] ? nameOf(halts[0]) : ''
    })
    return position
  }

  async function refuse(group: string, position: string): Promise<void> {
    const run = await command(cluster(), 'refuse', group, position, '--yes')
    expect(run.status, run.stderr).toBe(0)
    expect(run.stderr).toContain(`No answer from ${group}-4`)
    expect(run.stderr).toContain('may be lost')
    expect(run.stderr).toContain(`${group} takes writes again`)
    const again = await command(cluster(), 'refuse', group, position)
    expect(again).toMatchObject({ status: 0, stderr: expect.stringContaining('refused already') })
  }

  async function expectAllWell(): Promise<void> {
    for (const group of ['customers', 'products'])
      expect(await differences(cluster(), group)).toEqual([])
    await expectNoDifferences(cluster())
  }

  function registration() {
    const account = { username: uniqueName('b'), password, name: 'Poison createAccount' }
    const client = createBuyerClient({ servers: cluster().report.buyers, giveUpAfterMs: 180_000 })
    return client.createAccount(account)
  }

  it('both groups halt at a bug under trade, stay open for browsing, and go on after a refusal', async () => {
    const { report } = cluster()
    const { token } = await newSeller(report)
    const seller = createSellerClient({ servers: report.sellers, token, giveUpAfterMs: 180_000 })
    const { item } = await seller.createItem({ ...lamp, name: 'Harmless lantern' })
    const workload = await startWorkload(report, { sellers: 1, buyers: 2, restMs: 400 })
    try {
      await moreWork(workload, 12)
      kill(cluster(), 'customers-4', 'products-4')
      const poison = { ...lamp, name: 'Poison createItem' }
      const key = { idempotencyKey: randomUUID() }
      const created = seller.createItem(poison, key).catch((error: unknown) => error)
      const inProducts = await halted(all('products', [0, 1, 2, 3]), 'createItem')
      const registered = registration().catch((error: unknown) => error)
      const inCustomers = await halted(all('customers', [0, 1, 2, 3]), 'createAccount')

      cluster().signal('products-1', 'SIGKILL')
      cluster().signal('customers-1', 'SIGKILL')
      await expectBrowsing(item.id)
      expect(await halted(['products-1'], 'createItem')).toBe(inProducts)
      expect(await halted(['customers-1'], 'createAccount')).toBe(inCustomers)
      await expectOlderReadAt('products-1', item.id)
      await expectPointers(inProducts)
      await expectSalvage(inProducts)

      const unasked = await command(cluster(), 'refuse', 'products', inProducts).catch(messageOf)
      expect(unasked).toContain('add --yes')
      await Promise.all([refuse('products', inProducts), refuse('customers', inCustomers)])
      expect([await created, await registered]).toMatchObject([refused, refused])
      await expect(seller.createItem(poison, key)).rejects.toMatchObject(refused)
      expect((await seller.listItems()).items).toMatchObject([{ id: item.id }])
      await moreWork(workload, 12)

      // Nothing but what they learn from the others keeps these two from applying the entries.
      correct('customers-4', 'products-4')
      await startAgain(cluster(), 'customers-4', 'products-4')
    } finally {
      await workload.stop()
    }
    await expectAllWell()
  }, 600_000)

  async function expectBrowsing(itemId: string): Promise<void> {
    const visitor = createBuyerClient({ servers: cluster().report.buyers, giveUpAfterMs: 60_000 })
    const older = { maxStaleSeconds: 3_600 }
    expect(await visitor.getItem(itemId, older)).toMatchObject({ name: 'Harmless lantern' })
    const { items } = await visitor.search({ keywords: ['lantern'] }, older)
    expect(items).toMatchObject([{ id: itemId }])
    await eventually(async () => expect(await visitor.outages()).toEqual(['customers', 'products']))
  }

  async function expectOlderReadAt(name: string, itemId: string): Promise<void> {
    const plan = planOf(name)
    const client = createProductsClient({
      members: plan ? [plan] : [],
      secret: whole().config.clusterSecret,
      logger,
    })
    const readAt = (maxAgeMs: number, waitMs: number) => {
      const older = { maxAgeMs, onAge: () => undefined, onMissing: () => undefined }
      const deadline = { atUnixMs: Date.now() + waitMs, older }
      return client.getItems({ context: {}, ids: [itemId] }, { deadline })
    }
    try {
      expect((await readAt(3_600_000, 60_000)).items).toMatchObject([{ id: itemId }])
      await expect(readAt(100, 300)).rejects.toThrow()
    } finally {
      client.close()
    }
  }

  async function expectPointers(position: string): Promise<void> {
    const found = `halted at position ${position} (createItem): a planted bug`
    const advice = `./agora refuse products ${position}`
    const names = (look: () => Promise<string>): Promise<void> =>
      eventually(async () => {
        const text = await look()
        expect(text).toContain(found)
        expect(text).toContain(advice)
      })
    await names(async () => logOf('products-0'))
    await names(() => statusOf(cluster()))
    await names(async () => JSON.stringify(await checkCluster(whole(), [])))
    const { metrics } = await askReplica(planOf('products-0') as never, {
      metrics: true,
      timeoutMs: 60_000,
    })
    expect(metrics).toContain(`agora_replica_halted{position="${position}",command="createItem"`)
  }

  async function expectSalvage(position: string): Promise<void> {
    const path = join(folder, 'halted.gz')
    const problem = await backup(whole(), path).catch(messageOf)
    expect(problem).toMatch(/halted at position.*before that entry: \.\/agora backup --salvage/s)
    const run = await cluster().agoraMeanwhile(['backup', '--salvage', path, '--json'])
    expect(run.status, run.stderr).toBe(0)
    const report: SalvageReport = JSON.parse(run.stdout)
    expect(report.groups[1]).toMatchObject({ position: Number(position) - 1, haltedAt: position })
    expect(formatSalvage(report, '')).toContain('You need no restore')
  }

  it('a member that has applied the entry prevents its refusal, or is rebuilt if it was away', async () => {
    // customers-4 has the corrected build. Its answer may be that of either history.
    const registered = registration().catch(() => undefined)
    const position = await halted(all('customers', [0, 1, 2, 3]), 'createAccount')
    await eventually(async () => {
      expect(await statusOf(cluster())).toContain('customers-4 has passed this entry')
    })
    expect(await command(cluster(), 'refuse', 'customers', position)).toMatchObject({
      status: 1,
      stderr: expect.stringContaining('customers-4 has passed this entry'),
    })
    kill(cluster(), 'customers-4')
    await refuse('customers', position)
    await registered

    const linesBefore = logOf('customers-4').length
    cluster().directory.release('customers-4')
    const update = (): string => logOf('customers-4').slice(linesBefore)
    await until(() => update().includes('which its group has refused'), 'it stops', seldom)
    expect(update()).toContain('./agora wipe customers-4')
    expect(update()).not.toContain('this replica is serving')
    const wiped = await command(cluster(), 'wipe', 'customers-4')
    expect(wiped.status, wiped.stderr).toBe(0)
    await expectAllWell()
  }, 600_000)

  it('a sale that is paid cannot be refused, and a corrected build completes it', async () => {
    const { report } = cluster()
    kill(cluster(), 'products-4')
    const { item } = await (await newSeller(report)).createItem({ ...lamp, name: 'Poison confirm' })
    const buyer = await newBuyer(report)
    const buying = buyer.buy(await buyer.addToCart(item.id, 1), goodCard).catch(() => undefined)
    const position = await halted(all('products', [0, 1, 2, 3]), 'confirm')
    expect(await command(cluster(), 'refuse', 'products', position, '--yes')).toMatchObject({
      status: 1,
      stderr: expect.stringContaining('This confirm cannot be refused'),
    })

    correct(...all('products'))
    await startAgain(cluster(), 'products-4')
    const run = await command(cluster(), 'restart', '--rolling', 'products', '--timeout', '180')
    expect(run.status, run.stderr).toBe(0)
    await buying
    await eventually(async () => {
      expect((await buyer.listPurchases()).items).toMatchObject([{ state: 'completed' }])
    })
    await expectAllWell()
  }, 600_000)
}
