/** A marketplace is restored from a backup, while Stripe remembers what has happened since. */
import { join } from 'node:path'
import { afterAll, expect, it } from 'vitest'
import { type BuyerClient, createBuyerClient } from '../../../buyer/api.ts'
import type { LostPaymentBody } from '../../../office/api/money/lost-payments.ts'
import { lamp, usd } from '../../../operations/demo/people.ts'
import type { AuditReport } from '../../../operations/audit/audit.ts'
import type { SettleReport } from '../../../operations/settle/report.ts'
import { createStripeClient } from '../../../integrations/stripe/client.ts'
import { folderForAll } from '../../../platform/testing/temporary-folder.ts'
import { until } from '../../../platform/until.ts'
import { startCluster, type TestCluster } from '../../../lab/torture/cluster/temporary-cluster.ts'
import { newBuyer, newSeller } from '../../e2e/people.ts'
import { beginUnpaid, payingAt } from '../../e2e/stripe/market.ts'
import { settingsOf } from '../../stripe/account.ts'
import { startStandIn } from '../../stripe/stand-in.ts'

const file = join(folderForAll(), 'backup.gz')
const stripe = await startStandIn()
const { account } = stripe
let cluster: TestCluster
let original: TestCluster | undefined
afterAll(async () => {
  for (const one of [cluster, original]) await one?.remove()
  await stripe.close()
})

function start(): Promise<TestCluster> {
  return startCluster({
    flags: ['--customers', '1', '--products', '1', '--sellers', '1', '--buyers', '1'],
    environment: {
      ...payingAt(stripe),
      ARGON2_MEMORY_KIB: '1024',
      SESSION_IDLE_SECONDS: '86400',
      PAYMENT_LIMIT_SECONDS: '3600',
    },
  })
}

type Begun = { readonly id: string; readonly checkoutId: string; readonly buyer: BuyerClient }

const givenOut = new Set<string>()

async function begin(itemId: string): Promise<Begun> {
  const buyer = await newBuyer(cluster.report)
  await buyer.addToCart(itemId, 2)
  const { id, checkoutId } = await beginUnpaid(buyer)
  givenOut.add(checkoutId)
  // A page that has opened too late for its server would be one more thing to settle.
  for (const one of account.books()) {
    if (!givenOut.has(one.checkoutId)) account.age(25 * 3_600_000, one.checkoutId)
  }
  return { id, checkoutId, buyer }
}

async function pay(begun: Begun): Promise<Begun> {
  account.pay(begun.checkoutId)
  await stripe.deliver(account.takeWebhooks(), `${cluster.report.buyers[0]}/webhooks/stripe`)
  await until(async () => (await begun.buyer.getPurchase(begun.id)).state === 'completed', 'sold')
  return begun
}

const atStripe = ({ checkoutId }: Pick<Begun, 'checkoutId'>) =>
  account.books().find((one) => one.checkoutId === checkoutId)

async function run<Report>(status: number, ...words: string[]): Promise<Report> {
  const { stdout, ...ended } = await cluster.agoraMeanwhile([...words, '--json'])
  expect(ended.status, ended.stderr + stdout).toBe(status)
  return JSON.parse(stdout)
}

/** As if its buyer had repeated the request in the lost time, and paid again. */
async function payTwice({ id: reference }: Begun): Promise<Pick<Begun, 'checkoutId'>> {
  const settings = settingsOf({ currency: 'USD', currencyDecimals: 2 })
  const client = createStripeClient({
    ...settings,
    transport: account.transport,
    timeoutMs: 60_000,
  })
  const [amount, url] = [usd(2_000), 'https://shop.example/']
  const page = { description: 'Lamp', successUrl: url, cancelUrl: url, limitSeconds: 1_800 }
  const { checkoutId } = await client.openCheckout({ reference, amount, ...page })
  account.pay(checkoutId)
  await client.capturePayment({ reference, checkoutId, amount })
  return { checkoutId }
}

it('settles or names all that Stripe has done since the backup [Y21, Y23, Y24]', async () => {
  cluster = await start()
  const seller = await newSeller(cluster.report)
  const { id: itemId } = (await seller.createItem({ ...lamp, price: usd(1_000), quantity: 20 }))
    .item
  const refunded = await pay(await begin(itemId))
  const [paidSince, waiting] = [await begin(itemId), await begin(itemId)]
  expect((await run<AuditReport>(0, 'audit')).money).toMatchObject({ charged: 2_000 })
  expect((await cluster.agoraMeanwhile(['backup', file])).status).toBe(0)

  await pay(paidSince)
  await run(0, 'refund', refunded.id)
  await until(() => atStripe(refunded)?.refunded === 2_000, 'it is refunded')
  const [lost, kept] = [await pay(await begin(itemId)), await pay(await begin(itemId))]
  const [lostOpen, lostHeld] = [await begin(itemId), await begin(itemId)]
  original = cluster
  await original.stop()
  account.pay(lostHeld.checkoutId)
  const second = await payTwice(paidSince)

  cluster = await start()
  const early = await cluster.agoraMeanwhile(['restore', file])
  expect([early.status, early.stderr]).toEqual([2, expect.stringContaining('Add --yes')])
  const restored = await cluster.agoraMeanwhile(['restore', file, '--yes', '--json'])
  expect(restored.stderr).toContain('Payouts are locked')
  const { settled, named }: SettleReport = JSON.parse(restored.stdout)
  expect(Object.fromEntries(settled.map((one) => [one.purchaseId, one.steps]))).toEqual({
    [refunded.id]: [expect.stringContaining('booked refund')],
    [paidSince.id]: [`booked the sale of 2 × ${itemId}`, 'completed the purchase'],
    [lostHeld.id]: ['voided the authorization'],
    [lostOpen.id]: ['closed its payment page'],
    [lost.id]: [`took 2 × ${itemId} off sale`],
    [kept.id]: [`took 2 × ${itemId} off sale`],
  })
  expect(Object.fromEntries(named.map((one) => [one.subject, one]))).toMatchObject({
    [lost.id]: { amount: usd(2_000), cardLast4: '4242' },
    [paidSince.id]: { advice: [expect.stringContaining(`--void ${second.checkoutId}`)] },
  })
  const listed = async () => (await run<{ items: LostPaymentBody[] }>(0, 'lost-payments')).items
  expect(Object.fromEntries((await listed()).map((one) => [one.id, one]))).toEqual({
    [lost.id]: expect.objectContaining({ amount: usd(2_000) }),
    [kept.id]: expect.objectContaining({
      lines: [expect.objectContaining({ itemId, quantity: 2 })],
    }),
    [second.checkoutId]: expect.objectContaining({ kind: 'second_payment' }),
  })

  await run(0, 'lost-payments', 'keep', kept.id)
  await run(0, 'refund', lost.id)
  const own = await cluster.agoraMeanwhile(['settle', '--void', paidSince.checkoutId])
  expect([own.status, own.stderr]).toEqual([2, expect.stringContaining('nothing was changed')])
  await run(0, 'settle', '--void', second.checkoutId)
  expect(await listed()).toEqual([])
  const again = ({ buyer: { token } }: Begun) =>
    createBuyerClient({ servers: cluster.report.buyers, token, giveUpAfterMs: 60_000 })
  await pay({ ...waiting, buyer: again(waiting) })
  expect((await again(paidSince).getPurchase(paidSince.id)).card).toMatchObject({ last4: '4242' })
  expect(
    [refunded, paidSince, waiting, lost, second, lostOpen, lostHeld].map(atStripe),
  ).toMatchObject([
    { captures: 1, refunded: 2_000 },
    { captures: 1, refunded: 0 },
    { captures: 1, refunded: 0 },
    { captures: 1, refunded: 2_000 },
    { captures: 1, refunded: 2_000 },
    { status: 'expired' },
    { status: 'canceled' },
  ])
  const { money } = await run<AuditReport>(0, 'audit')
  expect(money).toMatchObject({ charged: 10_000, refunded: 4_000, balances: 6_000, underWay: 0 })

  await cluster.stop()
  await original.start()
  const returned = await original.agoraMeanwhile(['settle'])
  expect([returned.status, returned.stderr]).toEqual([7, expect.stringContaining('has taken over')])
  await original.agoraMeanwhile(['refund', paidSince.id])
  await until(async () => {
    const { stdout, stderr } = await (original as TestCluster).agoraMeanwhile(['status'])
    return (stdout + stderr).includes('has taken over')
  }, 'the original says that it is replaced')
  expect(atStripe(paidSince)).toMatchObject({ refunded: 0 })
  await original.stop()
  await cluster.start()

  await stripe.close()
  const [audited, settling] = await Promise.all([
    run<AuditReport>(7, 'audit'),
    cluster.agoraMeanwhile(['settle']),
  ])
  expect(audited).toMatchObject({ isComplete: false, differences: [], covered: { items: 1 } })
  expect([settling.status, settling.stderr]).toEqual([7, expect.stringContaining('Stripe')])
})
