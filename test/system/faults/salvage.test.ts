/**
 * Groups of five halt at a bug. Then three of five disks are lost in each group while people trade.
 * What is left fills a new marketplace.
 */
import { type ChildProcess, spawn } from 'node:child_process'
import { once } from 'node:events'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { createBuyerClient } from '../../../buyer/api.ts'
import { messageOf } from '../../../common/errors.ts'
import { startCluster, type TestCluster } from '../../../lab/torture/cluster/temporary-cluster.ts'
import { audit } from '../../../operations/audit/audit.ts'
import { backup } from '../../../operations/backup/backup.ts'
import { type Cluster, existingCluster } from '../../../operations/cluster/cluster.ts'
import { deleteReplicaData } from '../../../operations/cluster/members/member-process.ts'
import { newWrite, withDeadline } from '../../../operations/cluster/office/calls.ts'
import { planCluster } from '../../../operations/cluster/plan.ts'
import { formatStatus } from '../../../operations/cluster/status/format-status.ts'
import { readStatus } from '../../../operations/cluster/status/status.ts'
import { goodCard, lamp, password, usd } from '../../../operations/demo/people.ts'
import { checkCluster } from '../../../operations/doctor/cluster.ts'
import { readContents } from '../../../operations/restore/restore.ts'
import { salvage, type SalvageReport } from '../../../operations/restore/salvage/salvage.ts'
import type { SettleReport } from '../../../operations/settle/report.ts'
import { connectSteps } from '../../../operations/settle/steps.ts'
import { assetPath } from '../../../platform/assets.ts'
import { folderForAll } from '../../../platform/testing/temporary-folder.ts'
import { eventually, seldom, until } from '../../../platform/until.ts'
import { kill, startAgain } from '../../e2e/outages.ts'
import { newBuyer, newSeller } from '../../e2e/people.ts'
import { contentsOf, halfPurchases } from './backups.ts'
import { haltTests, withPlantedBug } from './halts.ts'
import { arePayoutsLocked } from './restored-payouts.ts'
import { type Baker, openBakery, sameSeller, untilHandedBack } from './restored-pickups.ts'

const folder = folderForAll()
const [earlier, rescue] = [join(folder, 'earlier.gz'), join(folder, 'rescue.gz')]
const lost = ['customers', 'products'].flatMap((group) => [0, 1, 2].map((id) => `${group}-${id}`))
let cluster: TestCluster
let itemId: string
let baker: Baker
let pickupId: number
beforeAll(async () => {
  cluster = await start('5', withPlantedBug)
})
afterAll(() => cluster.remove())

function start(replicas: string, settings = {}): Promise<TestCluster> {
  return startCluster({
    flags: ['--customers', replicas, '--products', replicas, '--sellers', '1', '--buyers', '1'],
    environment: { ARGON2_MEMORY_KIB: '1024', ...settings },
  })
}

async function jsonOf<Report>(...words: string[]): Promise<Report> {
  const run = await cluster.agoraMeanwhile([...words, '--json'])
  expect(run.status, run.stderr).toBe(0)
  return JSON.parse(run.stdout)
}

/** Two buyers go on buying until a call fails. The function that it returns adds a refund. */
async function startTrade({ report }: TestCluster, signal: AbortSignal) {
  const seller = await newSeller(report)
  itemId = (await seller.createItem({ ...lamp, quantity: 1_000 })).item.id
  let [bought, wanted, price] = [0, 0, lamp.price.amount]
  const keepBuying = async (name: string): Promise<void> => {
    const { token } = await newBuyer(report, name)
    const patience = { giveUpAfterMs: 60_000, signal: () => signal }
    const buyer = createBuyerClient({ servers: report.buyers, token, ...patience })
    for (; !signal.aborted; bought += 1) {
      await buyer.buy(await buyer.addToCart(itemId, 2), goodCard)
      // Without a rest, they would take all the processor time.
      if (bought >= wanted) await sleep(1_500)
    }
  }
  const ended = Promise.allSettled(['ada', 'bob'].map(keepBuying))
  await until(() => bought > 0, 'people buy')
  const more = async (): Promise<void> => {
    wanted = bought + 4
    price -= 1
    await seller.changePrice(itemId, usd(price))
    await until(() => bought >= wanted, 'people buy')
    const sale = (await seller.listSales({ limit: 4 })).items.at(-1)
    const { id } = await seller.refund(sale?.id ?? '', { quantity: 1, restock: true })
    await until(async () => (await seller.getRefund(id)).state === 'completed', 'repaid', seldom)
  }
  return { more, ended }
}

describe('a bug in apply', () => haltTests(() => cluster))

it('the survivors of three lost disks in each group can be salvaged', async () => {
  const whole = existingCluster(cluster.directory.path)
  const stop = new AbortController()
  const trade = await startTrade(cluster, stop.signal)
  baker = await openBakery(cluster)
  pickupId = await baker.order()
  await Promise.all([backup(whole, earlier), trade.more()])
  const busy = await contentsOf(earlier)
  expect(busy.payments).not.toEqual([])
  expect(halfPurchases(busy)).toEqual([])
  kill(cluster, 'customers-3', 'products-4')
  await trade.more()
  kill(cluster, 'products-3')
  // The customers group keeps the refund and the second purchase. The products group loses it all.
  await baker.seller.shipOrder(pickupId)
  await baker.seller.refundOrder(pickupId, { amount: usd(300) })
  await untilHandedBack(baker.seller, pickupId, 300)
  await baker.order()
  await trade.more()
  // Otherwise the latest purchases would be in its log only.
  const positions = async () =>
    (await readStatus(whole, 'customers')).map((one) => one.replication?.appliedIndex ?? 0)
  let reached = 0
  await eventually(async () => {
    // A member that does not answer in time has no position.
    const told = (await positions()).filter((position) => position > 0)
    expect(told).toHaveLength(4)
    reached = Math.max(...told)
  })
  await until(async () => ((await positions())[4] ?? 0) >= reached, 'it has applied them', seldom)
  kill(cluster, 'customers-4')
  await trade.more()
  kill(cluster, ...lost, 'buyer-0', 'seller-0')
  stop.abort()
  await trade.ended
  await cluster.stop()
  for (const name of lost) await deleteReplicaData(whole, name)

  // One machine of each group is back with an empty disk.
  const back = [0, 3, 4].flatMap((id) => [`customers-${id}`, `products-${id}`])
  for (const name of back) cluster.directory.release(name)
  const up = await upWithoutMajority()
  try {
    const allAnswer = async () =>
      (await readStatus(whole)).filter((one) => one.replication).length === back.length
    await until(allAnswer, 'the replicas answer', seldom)
    await expectPointers(whole)
    await expectSalvage(whole)
  } finally {
    if (up.kill()) await once(up, 'exit')
  }
})

/** Resolves when `up` has stopped waiting. If no survivor answers by then, it ends and gets longer. */
async function upWithoutMajority(): Promise<ChildProcess> {
  for (let seconds = 12; ; seconds *= 3) {
    const words = ['up', '--data-dir', cluster.directory.path, '--ready-timeout', String(seconds)]
    const up = spawn(process.execPath, [assetPath('dist/launcher/main.js'), ...words])
    let said = ''
    up.stderr.setEncoding('utf8').on('data', (text: string) => {
      said += text
    })
    const goesOn = (): boolean => /backup --salvage.*go on running/s.test(said)
    await until(() => goesOn() || up.exitCode !== null, 'up has waited', seldom)
    if (goesOn()) return up
    expect(seconds, said).toBeLessThan(100)
  }
}

async function expectPointers(whole: Cluster): Promise<void> {
  const advice = './agora backup --salvage FILE'
  // A look in which no survivor answers in time gives no advice.
  const advises = (look: () => Promise<string>): Promise<void> =>
    eventually(async () => expect(await look()).toContain(advice))
  const replace = ['members', 'products', 'replace', '0']
  const lookInTurn = async (): Promise<void> => {
    await advises(async () => formatStatus(await readStatus(whole)))
    await advises(async () => JSON.stringify(await checkCluster(whole, planCluster(whole.config))))
    expect(await backup(whole, rescue).catch(messageOf)).toContain(advice)
  }
  await Promise.all([
    advises(async () => (await cluster.agoraMeanwhile(replace)).stderr),
    lookInTurn(),
  ])
}

async function expectSalvage(whole: Cluster): Promise<void> {
  const { groups } = await jsonOf<SalvageReport>('backup', '--salvage', rescue)
  expect(groups).toMatchObject([
    { source: 'customers-4', empty: ['customers-0'], silent: ['customers-1', 'customers-2'] },
    { source: 'products-3', empty: ['products-0'], takesWrites: false },
  ])
  const { salvaged } = (await readContents(rescue)).header
  expect(salvaged).toEqual({ customers: groups[0]?.asOf, products: groups[1]?.asOf })

  kill(cluster, 'products-3', 'products-4', 'payment')
  const filled = join(folder, 'filled.gz')
  const withoutEarlier = salvage(whole, filled, { fillFrom: undefined, json: false })
  await expect(withoutEarlier).rejects.toThrow(/No member of the products group .* --fill-from/)
  expect(await jsonOf('backup', '--salvage', filled, '--fill-from', earlier)).toMatchObject({
    groups: [{ source: 'customers-4' }, { source: earlier, position: null }],
    payments: { answers: false },
  })
  const itemsIn = async (path: string) => (await readContents(path)).totals['products.items']
  expect(await itemsIn(filled)).toBeGreaterThan(0)
  expect(await itemsIn(filled)).toBe(await itemsIn(earlier))
}

/** What a products group has if it is further than the customers group. Resolves with the id. */
async function offerWithoutAccount(): Promise<string> {
  const steps = connectSteps(existingCluster(cluster.directory.path))
  const lost = { sellerId: 77, name: 'Lost lamp', category: 1, price: usd(5), quantity: 3 }
  const request = { ...lost, context: newWrite(), condition: 'NEW' } as const
  const reply = await steps.products[0]?.createItem(request, withDeadline()).finally(steps.close)
  return reply?.item?.id ?? ''
}

/** Neither is money of the marketplace. Recording the hand-over again brings the refund along. */
async function expectPickupsToPay(): Promise<void> {
  const seller = sameSeller(cluster, baker.seller)
  const unpaid = { total: usd(3_000), atPickup: { paidAt: null } }
  expect((await seller.listOrders()).items).toMatchObject([unpaid, unpaid])
  await seller.shipOrder(pickupId)
  expect(await seller.receipt(pickupId)).toMatchObject({ creditNotes: [{ total: usd(300) }] })
  const { available, pending } = await seller.balance()
  expect([available.amount <= 0, pending]).toEqual([true, usd(0)])
}

it('the restore settles or names every difference, and the marketplace sells again', async () => {
  const disagreements = halfPurchases(await contentsOf(rescue)).join('\n')
  expect(disagreements).toContain('is completed, its units are none, its payment is APPROVED')
  expect(disagreements).toContain('is missing, its units are none, its payment is APPROVED')
  await cluster.remove()
  cluster = await start('1')
  kill(cluster, 'buyer-0')

  const { settled, named } = await jsonOf<SettleReport>('restore', rescue)
  expect(await arePayoutsLocked(cluster)).toBe(true)
  const steps = settled.flatMap((one) => one.steps).join('\n')
  expect(steps).toContain(`booked the sale of 2 × ${itemId}`)
  expect(steps).toContain('booked refund')
  const charge = named.find(
    ({ differences }) => differences[0]?.kind === 'payment-without-purchase',
  )
  expect(charge).toMatchObject({
    amount: { currency: 'USD' },
    cardLast4: goodCard.number.slice(-4),
    advice: [expect.stringContaining(`./agora refund ${charge?.subject}`)],
  })
  // As after an interruption, but without a terminal and without --json.
  const orphan = await offerWithoutAccount()
  const again = await cluster.agoraMeanwhile(['restore', rescue])
  expect(again.stdout).toContain(`0 settled, ${named.length} left to you.`)
  expect(again.stdout).toContain(`seller 77: 3 × ${orphan} (Lost lamp) removed`)

  await startAgain(cluster, 'buyer-0')
  const buyer = createBuyerClient({ servers: cluster.report.buyers })
  await buyer.login({ username: 'ada', password })
  await buyer.clearCart()
  expect((await buyer.buy(await buyer.addToCart(itemId, 1), goodCard)).state).toBe('completed')
  await expectPickupsToPay()
  const refunded = await cluster.agoraMeanwhile(['refund', charge?.subject ?? ''])
  expect([refunded.status, refunded.stdout]).toEqual([0, expect.stringContaining(' back')])
  const twice = await cluster.agoraMeanwhile(['refund', charge?.subject ?? ''])
  expect(twice.stderr).toContain('refunded already')
  const { differences } = await audit(existingCluster(cluster.directory.path))
  const left = named.filter((one) => one !== charge).flatMap((one) => one.differences)
  expect(differences.map(({ id }) => id).sort()).toEqual(left.map(({ id }) => id).sort())
})
