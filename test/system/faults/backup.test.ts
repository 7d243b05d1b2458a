/** A backup of a busy marketplace fills a larger one. salvage.test.ts backs up five replicas. */
import { statSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { createBuyerClient } from '../../../buyer/api.ts'
import { existingCluster } from '../../../operations/cluster/cluster.ts'
import { whoNeedsSecret } from '../../../operations/cluster/secrets/keep.ts'
import { readStatus } from '../../../operations/cluster/status/status.ts'
import { PICTURE_MAX_BYTES } from '../../../common/pictures.ts'
import { settle } from '../../../operations/settle/settle.ts'
import { until } from '../../../platform/until.ts'
import { createSellerClient } from '../../../seller/api.ts'
import { folderForAll } from '../../../platform/testing/temporary-folder.ts'
import { type BackupContents, contentsOf, halfPurchases, openPurchases } from './backups.ts'
import { type Bucket, bucketTests, restoredBucketTests } from './bucket.ts'
import { begin, cardNumber, offer } from '../../e2e/checkout/market.ts'
import { expectLockedPayouts, type PaidSeller, payOut } from './restored-payouts.ts'
import { addPickups, expectPickupsGoOn, type Pickups } from './restored-pickups.ts'
import { type OpenStore, openStore } from './restored-store.ts'
import { startCluster, type TestCluster } from '../../../lab/torture/cluster/temporary-cluster.ts'
import { differences } from '../../../lab/torture/cluster/databases.ts'
import { goodCard, lamp, password, usd } from '../../../operations/demo/people.ts'
import { kill, startAgain } from '../../e2e/outages.ts'
import { command } from '../../e2e/commands.ts'
import { png, newBuyer, newSeller, uniqueName } from '../../e2e/people.ts'
import { startWorkload } from '../../e2e/workload.ts'

const folder = folderForAll()
const clusters: TestCluster[] = []
afterAll(async () => {
  for (const cluster of clusters) await cluster.remove()
})

const patience = { timeout: 30_000, interval: 200 }
const terms = { COMMISSION_PERCENT: '10', PAYOUT_HOLD_DAYS: '0' }

async function start(replicas: string, settings: object = {}): Promise<TestCluster> {
  const cluster = await startCluster({
    flags: ['--customers', replicas, '--products', replicas, '--sellers', '1', '--buyers', '1'],
    // Otherwise, sessions may end between the backup and the comparison.
    environment: {
      SESSION_IDLE_SECONDS: '86400',
      ARGON2_MEMORY_KIB: '1024',
      ...terms,
      ...settings,
    },
  })
  clusters.push(cluster)
  return cluster
}

/** Stops a cluster, and deletes its data. */
async function end(cluster: TestCluster): Promise<void> {
  clusters.splice(clusters.indexOf(cluster), 1)
  await cluster.remove()
}

let made = 0
async function backUp(cluster: TestCluster): Promise<{ path: string; contents: BackupContents }> {
  made += 1
  const path = join(folder, `${made}.gz`)
  const run = await cluster.agoraMeanwhile(['backup', path, '--copied-elsewhere'])
  // It is quiet, because this is not a terminal.
  expect(run).toEqual({ status: 0, stdout: '', stderr: '' })
  return { path, contents: await contentsOf(path) }
}

/** When each customers replica says that the last backup was made. */
async function lastBackups({ directory }: TestCluster): Promise<unknown[]> {
  const replicas = await readStatus(existingCluster(directory.path), 'customers')
  return replicas.map(({ replication }) => replication?.backup?.lastAtMs)
}

/** Without what a restore adds, drops or advances, and what soon expires. */
const lasting = ({ rows, payments }: BackupContents) => {
  const passing =
    /\.(results|attempts|counters|binding|mails|mailed_before|picture_generation|clock|group_\w+)$/
  const advanced = {
    version: null,
    position: null,
    setback: null,
    due_at_ms: null,
    is_restored: null,
  }
  const kept = Object.entries(rows)
    .filter(([name]) => !passing.test(name))
    .map(([name, all]) => [name, all.map((row) => ({ ...row, ...advanced }))])
  return { ...Object.fromEntries(kept), payments }
}

/**
 * Leaves a purchase behind whose units are reserved, and whose only server died while it waited for
 * the payment. Meanwhile a backup fails, because it needs the payment service, too.
 */
async function interruptPurchase(cluster: TestCluster, username: string): Promise<void> {
  const { report } = cluster
  const { item } = await (await newSeller(report)).createItem(lamp)
  const buyer = await newBuyer(report, username)
  const cart = await buyer.addToCart(item.id, 1)
  cluster.signal('payment', 'SIGSTOP')
  const given = new AbortController()
  const { buyers: servers } = report
  const client = createBuyerClient({ servers, token: buyer.token, signal: () => given.signal })
  const buying = client.startPurchase(cart, goodCard).catch(() => undefined)
  const stateOf = async () => (await buyer.listPurchases()).items[0]?.state
  await until(async () => (await stateOf()) === 'reserved', 'the purchase waits for payment')
  kill(cluster, 'buyer-0')
  given.abort()
  await buying
  const failed = cluster.agora(['backup', join(folder, 'failed.gz')])
  expect([failed.status, failed.stderr]).toEqual([7, expect.stringContaining('payment service')])
  cluster.signal('payment', 'SIGCONT')
}

/** Its row is the largest that a restore must send. */
async function addLargestPicture({ report }: TestCluster): Promise<void> {
  const seller = await newSeller(report)
  await seller.setPicture((await seller.createItem(lamp)).item.id, png('red', PICTURE_MAX_BYTES))
}

/** A payment in two steps, with a refund. The usual rules review an account's eleventh card. */
async function addReviewAndRefund(cluster: TestCluster): Promise<void> {
  const item = await offer(await newSeller(cluster.report), { quantity: 20 })
  const buyer = await newBuyer(cluster.report)
  for (let n = 0; n < 10; n += 1) {
    await begin(buyer, item.id, 1, { ...goodCard, number: cardNumber(n) })
  }
  const { id } = await begin(buyer, item.id)
  expect((await command(cluster, 'screening', 'approve', id)).status).toBe(0)
  await until(async () => (await buyer.getPurchase(id)).state === 'completed', 'it is completed')
  expect((await command(cluster, 'refund', id)).status).toBe(0)
  await until(async () => (await buyer.getPurchase(id)).refunds[0]?.state === 'completed')
}

const address = { name: 'Ada', line1: '12 Main Street', city: 'Boulder', country: 'US' }
const zones = [{ countries: ['US'], first: usd(500), further: usd(0) }]

/** An open order with an address and postage. Resolves with the session of its seller. */
async function addOrder({ report }: TestCluster): Promise<string | undefined> {
  const [seller, buyer] = [await newSeller(report), await newBuyer(report)]
  await seller.setShipping({ zones })
  await buyer.addToCart((await seller.createItem(lamp)).item.id, 1)
  await buyer.buy(await buyer.setDelivery({ address }), goodCard)
  return seller.token
}

/** No buyer server runs, so its refund stays due. */
async function cancelRestoredOrder(cluster: TestCluster, token: string | undefined): Promise<void> {
  const seller = createSellerClient({ servers: cluster.report.sellers, token })
  const { items } = await seller.listOrders()
  expect(items).toMatchObject([{ state: 'open', isRestored: true, address, postage: usd(500) }])
  expect((await seller.shipping()).zones).toEqual(zones)
  await seller.cancelOrder(items[0]?.id ?? 0, { restock: true })
  await until(() => cluster.agora(['status']).stdout.includes('1 being refunded'), 'it is shown')
}

describe('a backup of a busy marketplace', () => {
  const username = uniqueName('b')
  let path: string
  let contents: BackupContents
  let store: OpenStore
  let paid: PaidSeller
  let pickups: Pickups
  let sellersToken: string | undefined
  let cluster: TestCluster
  const bucket: Bucket = {}

  beforeAll(async () => {
    cluster = await start('1')
  })
  afterAll(() => bucket.weed?.stop())

  bucketTests(() => cluster, bucket, folder)

  it('has no purchase that is half there', async () => {
    const workload = await startWorkload(cluster.report, { sellers: 1, buyers: 4, restMs: 100 })
    await until(() => workload.acknowledged >= 100, 'people trade')
    await addLargestPicture(cluster)
    await expect.poll(() => lastBackups(cluster), patience).toEqual([null])
    const busy = await backUp(cluster)
    await workload.stop()
    await expect.poll(() => lastBackups(cluster), patience).toEqual([expect.any(Number)])
    const recorded = await lastBackups(cluster)
    expect(workload.failures).toEqual([])
    expect(halfPurchases(busy.contents)).toEqual([])

    await addReviewAndRefund(cluster)
    sellersToken = await addOrder(cluster)
    paid = await payOut(cluster)
    pickups = await addPickups(cluster)
    store = await openStore(cluster, folder)
    await interruptPurchase(cluster, username)
    // The one that has failed does not count.
    await expect.poll(() => lastBackups(cluster), patience).toEqual(recorded)
    const latest = await backUp(cluster)
    await store.goOn()
    expect(openPurchases(latest.contents)).toBe(1)
    expect(halfPurchases(latest.contents)).toEqual([])
    // What copies would be like that are made one after the other.
    for (const [first, second] of [
      [busy, latest],
      [latest, busy],
    ] as const) {
      const customers = { 'customers.purchases': first.contents.rows['customers.purchases'] ?? [] }
      const mixed = { ...second.contents, rows: { ...second.contents.rows, ...customers } }
      expect(halfPurchases(mixed)).not.toEqual([])
    }
    expect(statSync(latest.path).mode & 0o777).toBe(0o600)
    const again = cluster.agora(['backup', latest.path])
    expect([again.status, again.stderr]).toEqual([2, expect.stringContaining('exists already')])
    const onto = cluster.agora(['restore', latest.path])
    expect([onto.status, onto.stderr]).toEqual([2, expect.stringContaining('has data already')])
    ;({ path, contents } = latest)
    expect(whoNeedsSecret(cluster.directory)).toContain('a restore')
    await end(cluster)
  })

  it('fills a marketplace with another secret [J32, M13, M18]', async () => {
    cluster = await start('3', bucket.weed?.settings)
    const empty = existingCluster(cluster.directory.path)
    await expect(settle(empty, { json: false })).rejects.toThrow('customers group has no data')
    // This must leave it empty.
    await backUp(cluster)
    // It would finish the purchase that was under way.
    kill(cluster, 'buyer-0')
    const kept = cluster.agora(['restore', '--keep-payments', path])
    expect([kept.status, kept.stderr]).toEqual([2, expect.stringContaining('lacks payments')])
    const stderr = expect.stringContaining('Partners refuse it')
    const run = cluster.agora(['restore', path])
    expect(run).toEqual({ status: 0, stdout: '', stderr })
    bucket.restoreSaid = run.stderr
    const restored = await backUp(cluster)
    expect(lasting(restored.contents)).toEqual(lasting(contents))
    // No mail is due, and the purchase that was under way will get none.
    const counts = ['products.mails', 'customers.mails', 'customers.mailed_before'].map(
      (name) => restored.contents.rows[name]?.length ?? 0,
    )
    expect(counts).toEqual([0, 0, 1])
    for (const group of ['customers', 'products'] as const) {
      expect(await differences(cluster, group)).toEqual([])
    }
    const again = cluster.agora(['restore', path])
    expect([again.status, again.stderr]).toEqual([
      2,
      expect.stringContaining('restored here already'),
    ])

    await cancelRestoredOrder(cluster, sellersToken)
    await startAgain(cluster, 'buyer-0')
    const buyer = createBuyerClient({ servers: cluster.report.buyers, giveUpAfterMs: 60_000 })
    await buyer.login({ username, password })
    const stateOf = async () => (await buyer.listPurchases()).items[0]?.state
    await until(async () => /completed|failed/.test((await stateOf()) ?? ''), 'it is settled')
    const settled = await backUp(cluster)
    expect([openPurchases(settled.contents), halfPurchases(settled.contents)]).toEqual([0, []])
    const found = await buyer.search({ keywords: ['lamp'] })
    expect(found.items.length).toBeGreaterThan(0)
    await store.meet(cluster)
    expect((await buyer.search({ keywords: ['laptop'] })).items).toHaveLength(1)
    await expectPickupsGoOn(cluster, pickups)
    await expectLockedPayouts(cluster, paid)
    expect((await command(cluster, 'audit')).status).toBe(0)
  })

  restoredBucketTests(() => cluster, bucket)
})
