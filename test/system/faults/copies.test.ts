/** Other marketplaces and copies get the settings of one that takes payments at Stripe. */
import { cpSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, afterEach, beforeAll, expect, it } from 'vitest'
import { lamp, usd } from '../../../operations/demo/people.ts'
import { folderForAll } from '../../../platform/testing/temporary-folder.ts'
import { until } from '../../../platform/until.ts'
import { startCluster, type TestCluster } from '../../../lab/torture/cluster/temporary-cluster.ts'
import { newBuyer, newSeller } from '../../e2e/people.ts'
import { beginUnpaid, payingAt, type Unpaid } from '../../e2e/stripe/market.ts'
import { startStandIn } from '../../stripe/stand-in.ts'

const file = join(folderForAll(), 'backup.gz')
const stripe = await startStandIn()
const { account } = stripe
let original: TestCluster
let other: TestCluster | undefined
let paid: Unpaid
let held: Unpaid

function start(prepare?: (dataDir: string) => Promise<void>): Promise<TestCluster> {
  return startCluster({
    flags: ['--customers', '3', '--products', '3', '--sellers', '1', '--buyers', '1'],
    environment: { ...payingAt(stripe), ARGON2_MEMORY_KIB: '1024', PAYMENT_LIMIT_SECONDS: '3600' },
    ...(prepare && { prepare }),
  })
}

/** Resolves with all that it has printed. */
async function run(cluster: TestCluster, status: number, ...words: string[]): Promise<string> {
  const { stdout, stderr, ...ended } = await cluster.agoraMeanwhile(words)
  expect(ended.status, stderr + stdout).toBe(status)
  return stdout + stderr
}

/** Starts a copy of the original's directory, after this command. */
function startCopy(...words: string[]): Promise<TestCluster> {
  return start(async (dataDir) => {
    cpSync(original.directory.path, dataDir, { recursive: true })
    if (words.length > 0) await run(original, 0, ...words, '--data-dir', dataDir)
  })
}

const atStripe = ({ checkoutId }: Unpaid) =>
  account.books().find((one) => one.checkoutId === checkoutId)

function expectUntouched(): void {
  expect([paid, held].map(atStripe)).toMatchObject([
    { captures: 1, refunded: 0 },
    { status: 'authorized' },
  ])
}

beforeAll(async () => {
  original = await start()
  const seller = await newSeller(original.report)
  const { item } = await seller.createItem({ ...lamp, price: usd(1_000), quantity: 20 })
  const buyer = await newBuyer(original.report)
  await buyer.addToCart(item.id, 1)
  paid = await beginUnpaid(buyer)
  account.pay(paid.checkoutId)
  await stripe.deliver(account.takeWebhooks(), `${original.report.buyers[0]}/webhooks/stripe`)
  await until(async () => (await buyer.getPurchase(paid.id)).state === 'completed', 'sold')
  await run(original, 0, 'backup', file)
  await buyer.addToCart(item.id, 1)
  held = await beginUnpaid(buyer)
  await original.stop()
  account.pay(held.checkoutId)
}, 600_000)

afterEach(async () => {
  await other?.remove()
})

afterAll(async () => {
  await original?.remove()
  await stripe.close()
})

it('a new marketplace with the same settings leaves the payments alone [Y20]', async () => {
  other = await start()
  // Without a confirmation, a restore does not take them over either.
  expect(await run(other, 2, 'restore', file)).toContain('Add --yes')
  await newSeller(other.report)
  await stripe.deliver(account.takeWebhooks(), `${other.report.buyers[0]}/webhooks/stripe`)
  await run(other, 0, 'settle')
  await run(other, 0, 'audit')
  expectUntouched()
})

it('a rehearsal of a plain file leaves them alone [Y22]', async () => {
  const dataDir = `${original.directory.path}-rehearsal`
  const { stdout, stderr } = await original.agoraMeanwhile(['restore', file, '--rehearse'])
  await run(original, 0, 'down', '--purge', '--data-dir', dataDir)
  rmSync(dataDir, { recursive: true, force: true })
  expect(stdout + stderr).toContain('The rehearsal has ended')
  expectUntouched()
})

it('a copied directory starts only once the operator has said what it is [Y22]', async () => {
  await expect(startCopy()).rejects.toThrow(`is a copy of ${original.directory.path}`)
  other = await startCopy('rehearse')
  expect(other.said()).not.toContain('Stripe')
  expect(other.directory.readSecret()).not.toBe(original.directory.readSecret())
  expect(await run(other, 0, 'find', paid.id)).toContain(paid.id)
  expectUntouched()
})

it('a moved directory goes on as it was, and the old one is then the copy [Y22]', async () => {
  const moved = await startCopy('confirm-move')
  other = original
  original = moved
  expect(await run(moved, 0, 'payouts', 'lock')).toContain('not locked')
  await until(() => atStripe(held)?.captures === 1, 'the held payment is captured')
  await moved.stop()
  await expect(other.start()).rejects.toThrow('is a copy of')
  expect(await run(other, 2, 'confirm-move')).toContain('has run since')
})

it('a copy that replaces lost data has its payouts locked [M13]', async () => {
  let settling: Promise<void> | undefined
  other = await start(async (dataDir) => {
    cpSync(original.directory.path, dataDir, { recursive: true })
    await run(original, 0, 'after-restore', '--yes', '--data-dir', dataDir)
    // The servers wait for this.
    const settle = () => original.agoraMeanwhile(['settle', '--data-dir', dataDir])
    settling = until(async () => (await settle()).status === 0, 'it is settled')
  })
  await settling
  expect(await run(other, 0, 'payouts', 'lock')).toContain('Payouts are locked')
  await other.stop()
  await other.start()
  await run(other, 0, 'refund', paid.id)
  await until(() => atStripe(paid)?.refunded === 1_000, 'it is refunded')
})
