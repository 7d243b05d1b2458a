/** The audit of the stored data of version 9, as if one of its purchases had been paid at Stripe. */
import { afterAll, beforeAll, beforeEach, expect, it, onTestFinished } from 'vitest'
import { usd } from '../../../operations/demo/people.ts'
import { AuditedStripe } from '../../../operations/audit/stripe.ts'
import type { Payments } from '../../../payment-soap/payments.ts'
import type { StripeOptions } from '../../../integrations/stripe/api.ts'
import { createStripeClient } from '../../../integrations/stripe/client.ts'
import { openStripeRecords } from '../../../integrations/stripe/records.ts'
import { folderForAll } from '../../../platform/testing/temporary-folder.ts'
import { stateVersion } from '../../../replication/state-machine/versions.ts'
import { settingsOf, StripeAccount } from '../../stripe/account.ts'
import { emptiedDatabase, scratchPostgres } from '../postgres/postgres-fixture.ts'
import { withOrder } from './order-plants.ts'
import { named } from './plants.ts'
import { auditOf, type Databases, loadLedger, loadMarket } from './stored-market.ts'

const { fromStore: id } = named
const total = 10_400
const [postgres, folder] = [scratchPostgres(), folderForAll()]
let databases: Databases
let payments: Payments
let account: StripeAccount
let options: StripeOptions
let requests: string[]
let checkoutId: string

beforeAll(async () => {
  databases = {
    customers: await emptiedDatabase(postgres(), 'customers'),
    products: await emptiedDatabase(postgres(), 'products'),
  }
  await loadMarket(databases, 9)
  payments = await loadLedger(9, folder)
})
afterAll(() => Promise.all([databases.customers.end(), databases.products.end(), payments.close()]))

beforeEach(async () => {
  account = new StripeAccount({ nowUnixMs: Date.now, seed: 1 })
  requests = []
  options = {
    ...settingsOf({ currency: 'USD', currencyDecimals: 2 }),
    timeoutMs: 60_000,
    sleep: async () => undefined,
    transport: (request, limits) => {
      requests.push(request.path.split('?')[0] ?? '')
      return account.transport(request, limits)
    },
  }
  checkoutId = await checkout(id, 'captured')
  await record(checkoutId)
})

async function checkout(reference: string, until: 'open' | 'paid' | 'captured', cents = total) {
  const [stripe, amount, url] = [createStripeClient(options), usd(cents), 'https://shop.example/']
  const page = { description: 'Lamp', successUrl: url, cancelUrl: url, limitSeconds: 1_800 }
  const { checkoutId } = await stripe.openCheckout({ reference, amount, ...page })
  if (until !== 'open') account.pay(checkoutId)
  if (until === 'captured') await stripe.capturePayment({ reference, checkoutId, amount })
  return checkoutId
}

async function record(checkoutId: string): Promise<void> {
  const sql = 'UPDATE state.purchases SET checkout = $1 WHERE id = $2'
  await databases.customers.query(sql, [{ provider: 'stripe', id: checkoutId }, id])
}

async function audit() {
  const stripe = new AuditedStripe(openStripeRecords(options))
  const findings = await auditOf(databases, payments, stripe)
  findings.add(await stripe.problems())
  const { differences, covered, terms } = findings
  return { ids: [...differences.keys()].sort(), differences, covered, terms, stripe }
}

it('reads a hundred checkouts with one request, and waits when Stripe says so [E1]', async () => {
  for (let count = 0; count < 120; count += 1) {
    const reference = `given-up-${count}`
    const checkoutId = await checkout(reference, 'open')
    await createStripeClient(options).voidPayment({ reference, checkoutId })
  }
  requests = []
  account.failNext('rate-limit')
  const { ids, covered, terms } = await audit()
  expect([ids, covered.purchases, terms.charged]).toEqual([[], 4, 20_040])
  expect(requests).toEqual([
    ...Array(3).fill('/v1/checkout/sessions'),
    '/v1/refunds',
    '/v1/disputes',
  ])
})

it('compares a purchase with the provider that has taken its payment [E1]', async () => {
  await createStripeClient(options).voidPayment({ reference: id, checkoutId })
  await record(await checkout(id, 'captured', total - 1))
  expect([...(await audit()).differences.values()].map(({ sentence }) => sentence)).toEqual([
    `Purchase ${id} has a total of 104.00 USD, but Stripe has charged 103.99 USD.`,
  ])
  account = new StripeAccount({ nowUnixMs: Date.now, seed: 2 })
  expect((await audit()).ids).toEqual([`payment-state ${id}`])
})

it('finds the payments that no purchase has, but not the pages that nobody has paid [E1]', async () => {
  for (const until of ['open', 'paid', 'captured'] as const) await checkout(`lost-${until}`, until)
  await checkout(id, 'open')
  const [second, withCard] = [await checkout(id, 'captured'), await checkout(named.mixed, 'paid')]
  expect((await audit()).ids).toEqual([
    'payment-without-purchase lost-captured',
    'payment-without-purchase lost-paid',
    `stripe-checkout ${id} ${second}`,
    `stripe-checkout ${named.mixed} ${withCard}`,
  ])
})

it('names refunds made at Stripe and disputes, until they are dismissed [E7]', async () => {
  const [refund, dispute] = [
    account.refundInDashboard(checkoutId, 100),
    account.dispute(checkoutId),
  ]
  expect((await audit()).ids).toEqual([
    `stripe-dispute ${id} ${dispute}`,
    `stripe-refund-foreign ${id} ${refund}`,
  ])
  for (const one of [refund, dispute]) await openStripeRecords(options).dismiss(one)
  expect((await audit()).ids).toEqual([])
  account.closeDispute(dispute, 'lost')
  expect((await audit()).ids).toEqual([`stripe-dispute ${id} ${dispute}`])
})

it('names an order that counts on the money of a dispute that is won after all [E8]', async () => {
  const dispute = account.dispute(checkoutId)
  const disputes = JSON.stringify([{ id: dispute, state: 'lost', amount: total, setOff: 100 }])
  const planted = {
    customers: withOrder.customers,
    products: `${withOrder.products}; UPDATE seller_orders SET disputes = '${disputes}';
      UPDATE group_version SET version = ${stateVersion}`,
  }
  for (const group of ['customers', 'products'] as const) {
    await databases[group].query(`BEGIN; SET LOCAL search_path = state; ${planted[group]}`)
    onTestFinished(async () => void (await databases[group].query('ROLLBACK')))
  }
  account.closeDispute(dispute, 'lost')
  expect((await audit()).ids).toEqual([`stripe-dispute ${id} ${dispute}`])
  account.closeDispute(dispute, 'won')
  expect((await audit()).ids).toEqual([`order-unpaid ${id} 1 ${dispute}`])
})

it('names a refund that is pending, and then has failed [E7]', async () => {
  const lost = await checkout('lost', 'captured')
  account.holdRefunds(lost)
  const all = { reference: 'all', paymentReference: 'lost', checkoutId: lost, amount: usd(total) }
  await createStripeClient(options).refundPayment(all)
  const { ids, differences } = await audit()
  const [{ part: refund = '' } = {}] = differences.values()
  expect(ids).toEqual([`stripe-refund-pending lost ${refund}`])
  account.endRefund(refund, 'failed')
  expect((await audit()).ids).toEqual([`stripe-refund-failed lost ${refund}`])
})

it('checks all else if Stripe does not answer, or there is no key [E1]', async () => {
  options = { ...options, transport: () => Promise.reject(new Error('no connection')) }
  const { ids, covered, stripe } = await audit()
  expect([ids, stripe.failure?.code]).toEqual([[], 'PAYMENT_UNAVAILABLE'])
  expect(covered).toMatchObject({ purchases: 3, unread: 1, items: 15 })
  const withoutKey = await auditOf(databases, payments)
  expect([withoutKey.differences.size, withoutKey.covered.unread]).toEqual([0, 1])
})
