/** The way of the money in Chromium: from Stripe's stand-in to the seller's bank. */
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Page } from 'playwright-core'
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest'
import { usd } from '../../../operations/demo/people.ts'
import { needs } from '../../../platform/testing/needs.ts'
import { temporaryFolder } from '../../../platform/testing/temporary-folder.ts'
import { startCluster, type TestCluster } from '../../../lab/torture/cluster/temporary-cluster.ts'
import { offer, outcomeOf } from '../../e2e/checkout/market.ts'
import { kill, startAgain } from '../../e2e/outages.ts'
import { newBuyer, newSeller } from '../../e2e/people.ts'
import { beginUnpaid, payingAt } from '../../e2e/stripe/market.ts'
import { checkoutIdOf, type StandIn, startStandIn } from '../../stripe/stand-in.ts'
import { follow, logIn, look, press, see, sheetsOf, useWindows } from './browser.ts'
import { browser } from './chromium.ts'
import { lostPaymentTests } from './lost-payments.ts'
import {
  confirm,
  downloaded,
  giveBankAccount,
  officeClient,
  openOffice,
  username,
} from './office-steps.ts'
import { giveAddress, newUsername, withCart } from './shopping.ts'
import { troubledRefundTests } from './troubled-refunds.ts'

const hasWayBack = "caches.match('/purchases', { ignoreVary: true }).then(Boolean)"

describe('in a browser, with Stripe', needs(browser), () => {
  let cluster: TestCluster
  let stripe: StandIn
  const windows = useWindows()
  const visit = () => ({ cluster, windows })

  const shape = ['--customers', '1', '--products', '1', '--sellers', '1', '--buyers', '2']
  const environment = () => ({
    ...payingAt(stripe),
    SESSION_IDLE_SECONDS: '86400',
    ARGON2_MEMORY_KIB: '1024',
    COMMISSION_PERCENT: '10',
    PAYOUT_HOLD_DAYS: '0',
  })

  // No webhook is ever sent, so the servers must ask.
  beforeAll(async () => {
    stripe = await startStandIn()
    cluster = await startCluster({ flags: shape, environment: environment() })
  })
  afterAll(async () => {
    await cluster?.remove()
    await stripe?.close()
  })

  /** From the cart to the stand-in's page. */
  async function goToPay(page: Page): Promise<void> {
    await follow(page, 'Check out')
    await giveAddress(page)
    // Without its copy of the page, the shop could not come back to a dead server.
    await expect.poll(() => page.evaluate(hasWayBack)).toBe(true)
    await press(page, /^Pay .* with Stripe$/)
    await see(page, "This is Agora's stand-in")
  }

  const booksOf = (purchaseId: string | undefined) =>
    stripe.account.books().filter(({ reference }) => reference === purchaseId)

  it('a buyer pays while the server is killed, and the seller is paid out [M7, M11, M17, Y13]', async () => {
    const sellerName = newUsername()
    const seller = await newSeller(cluster.report, sellerName)
    await giveBankAccount(seller)
    const addressLines = ['4 Kiln Yard', 'Stoke ST4 1AA']
    await seller.setLegalDetails({ name: 'Lovelace Pottery Ltd', addressLines, taxPercent: 20 })
    await seller.setShipping({ zones: [{ countries: ['*'], first: usd(500), further: usd(0) }] })
    const mug = await offer(seller, { name: 'Blue Mug', price: usd(333) })
    const { page: shop, buyer } = await withCart(visit(), [mug, mug, mug])
    const opening = shop.waitForResponse((response) => response.status() === 202)
    await goToPay(shop)

    // It is the server of the page, too, unless that was slow to answer.
    const opener = `buyer-${cluster.report.buyers.indexOf(new URL((await opening).url()).origin)}`
    kill(cluster, opener)
    onTestFinished(() => startAgain(cluster, opener))
    await see(shop, 'Pay 14.99 USD')
    await press(shop, 'Pay')
    await see(shop, 'Order confirmed')
    const purchases = (await buyer.listPurchases()).items
    expect(purchases).toMatchObject([{ state: 'completed', total: usd(1_499) }])
    const orders = (await seller.listOrders()).items
    expect(orders).toMatchObject([{ purchaseId: purchases[0]?.id, lines: [{ quantity: 3 }] }])

    const desk = await windows.open(cluster.report.sellers[0] ?? '')
    await logIn(desk, sellerName)
    const inPlace = (name: string, amount: string) =>
      desk.locator('.balance > div', { hasText: name }).getByText(amount).waitFor()
    await follow(desk, 'Finances')
    await inPlace('Pending', '$13.99')
    await follow(desk, /^Orders/)
    await press(desk, 'Ship')
    await confirm(desk, 'Mark as shipped')
    await expect.poll(() => seller.balance()).toMatchObject({ available: usd(1_399) })
    await follow(desk, 'Finances')
    await inPlace('Available', '$13.99')

    const office = await openOffice(visit(), '/payouts')
    await office.getByRole('region', { name: 'Earned so far' }).getByText('$1.00').waitFor()
    await press(office, 'Pay sellers')
    await confirm(office, 'Create payouts of $13.99')
    await press(office, 'Download bank file')
    const file = await downloaded(office, () => confirm(office, 'Download bank file'))
    expect(file.text).toContain(',DE89370400440532013000,COBADEFFXXX,13.99,USD')
    await office.getByRole('button', { name: /^Download again/ }).waitFor()
    await press(office, 'Mark all as paid')
    await office.getByLabel('Bank reference').fill('Transfer 41')
    await confirm(office, 'Mark $13.99 as paid')
    await desk.reload()
    await inPlace('Paid out', '$13.99')
    await see(desk, 'Transfer 41')

    await follow(shop, /Receipt/)
    await see(shop, 'Lovelace Pottery Ltd')
    await shop.emulateMedia({ media: 'print' })
    const printed = (await shop.locator('body').innerText()).replace(/\s+/g, ' ')
    expect(printed).toMatch(
      /^Lovelace Pottery Ltd 4 Kiln Yard Stoke ST4 1AA Receipt Number \d+-0*1 /,
    )
    expect(printed).toContain('Blue Mug 3 $3.33 $9.99')
    expect(printed).toContain('Shipping $5.00 Total $14.99 Includes tax at 20 % $2.50')
    expect(printed).not.toMatch(/Print|Log out/)
    expect(await sheetsOf(shop, 'A4')).toBe(1)

    expect(stripe.account.books()).toMatchObject([
      { reference: purchases[0]?.id, status: 'captured', captured: 1_499, captures: 1 },
    ])
    expect((await seller.listOrders()).items).toHaveLength(1)
  })

  it('a buyer goes back from the payment page, and cancels [Y12, Y14]', async () => {
    const vase = await offer(await newSeller(cluster.report), { name: 'Tall Vase', quantity: 1 })
    const { page, buyer } = await withCart(visit(), [vase])
    await goToPay(page)
    const paymentPage = page.url()
    await page.goBack()
    await see(page, 'Your order is not paid yet')
    await follow(page, 'View all orders')
    await see(page, 'Waiting for payment')
    await look(page, 'shop-orders-unpaid')
    await follow(page, 'Pay or cancel')
    await follow(page, /^Pay \$/)
    await press(page, 'Decline the card')
    await see(page, 'Your card was declined.')
    await follow(page, 'Go back')
    await see(page, 'left to pay')
    await look(page, 'shop-unpaid')
    expect((await buyer.getItem(vase.id)).quantity).toBe(0)

    const office = await openOffice(visit())
    await follow(office, '1 purchase')
    await follow(office, 'Tall Vase')
    await see(office, 'Awaiting payment')
    await look(office, 'office-unpaid')

    await press(page, 'Cancel order')
    await see(page, 'Your order is cancelled')
    await look(page, 'shop-cancelled')
    await see(office, /^Cancelled$/)
    // The pages say so before the units are back, and the payment page is closed.
    const latest = async () => (await buyer.listPurchases()).items[0]
    await expect.poll(latest).toMatchObject({ state: 'failed' })
    expect((await buyer.getItem(vase.id)).quantity).toBe(1)
    const purchase = await latest()
    expect(booksOf(purchase?.id)).toMatchObject([{ status: 'expired', captures: 0 }])
    await follow(page, 'Back to your cart')
    await page.getByRole('link', { name: 'Check out' }).waitFor()
    await page.goto(paymentPage)
    await see(page, 'This checkout has expired')
  })

  it('a buyer comes too late, and then pays although the login has ended [Y14]', async () => {
    const bowl = await offer(await newSeller(cluster.report), { name: 'Wide Bowl', quantity: 1 })
    const { page, buyer } = await withCart(visit(), [bowl])
    await goToPay(page)
    stripe.account.age(25 * 3_600_000, checkoutIdOf(page.url()))
    await press(page, 'Pay')
    await follow(page, 'Go back')
    await see(page, 'The time to pay has run out')
    await look(page, 'shop-expired')

    await follow(page, 'Back to your cart')
    await follow(page, 'Check out')
    await press(page, /^Pay .* with Stripe$/)
    await see(page, "This is Agora's stand-in")
    await buyer.endOtherSessions()
    await press(page, 'Pay')
    await see(page, 'you need not pay again')
    await look(page, 'shop-paid-logged-out')
    await logIn(page, (await buyer.me()).username)
    await see(page, 'Order confirmed')
    const purchases = (await buyer.listPurchases()).items
    expect(purchases.flatMap(({ id }) => booksOf(id))).toMatchObject([
      { captures: 1 },
      { captures: 0 },
    ])
  })

  it('the office shows a dispute and troubled refunds, and what to do about them [J16, Y18]', async () => {
    const seller = await newSeller(cluster.report)
    const item = await offer(seller, { price: usd(4_200) })
    const [buyer, client] = [await newBuyer(cluster.report), await officeClient(visit())]
    async function buy() {
      await buyer.addToCart(item.id, 1)
      const purchase = await beginUnpaid(buyer)
      stripe.account.pay(purchase.checkoutId)
      expect(await outcomeOf(buyer, purchase)).toMatchObject({ state: 'completed' })
      return purchase
    }
    const [disputed, refunded] = [await buy(), await buy()]
    const orderId = (await seller.listOrders({ purchaseId: disputed.id })).items[0]?.id ?? 0
    await seller.shipOrder(orderId)
    const dispute = stripe.account.dispute(disputed.checkoutId)
    stripe.account.holdRefunds(refunded.checkoutId)
    await client.call('POST /v1/purchases/{id}/refunds', refunded.id, {})
    await expect.poll(() => booksOf(refunded.id)[0]?.refunds).toHaveLength(1)

    const page = await openOffice(visit(), '/sales?show=problems')
    const rowOf = (kind: string) =>
      page.getByRole('listitem').filter({ has: page.getByText(kind, { exact: true }) })
    await rowOf('Refund pending').waitFor()
    await rowOf('Dispute').getByText('Answer by').waitFor()
    await follow(page, 'Overview')
    await see(page, '2 problems at Stripe')
    await look(page, 'office-overview-stripe')
    stripe.account.endRefund(booksOf(refunded.id)[0]?.refunds[0]?.id ?? '', 'failed')
    const foreign = await buy()
    stripe.account.refundInDashboard(foreign.checkoutId, 700)
    await follow(page, 'problems at Stripe')
    await rowOf('Refund made at Stripe').getByText('$7.00').waitFor()
    await look(page, 'office-problems')

    await rowOf('Refund failed').getByRole('button', { name: 'Pay it again' }).click()
    await confirm(page, 'Pay $42.00 again')
    await expect.poll(() => booksOf(refunded.id)).toMatchObject([{ refunded: 4_200 }])
    await rowOf('Refund made at Stripe').getByRole('button', { name: 'Dismiss' }).click()
    await confirm(page, 'Dismiss')
    await rowOf('Refund made at Stripe').waitFor({ state: 'detached' })
    await rowOf('Dispute').getByRole('link', { name: 'View purchase' }).click()
    await page.getByRole('region', { name: 'At Stripe' }).getByText('Answer by').waitFor()
    expect(page.url()).toContain(disputed.id)
    await look(page, 'office-purchase-disputed')

    stripe.account.closeDispute(dispute, 'lost')
    await follow(page, 'Overview')
    await follow(page, '2 lost disputes to decide')
    await follow(page, `Order ${orderId}:`)
    await press(page, 'Charge the seller')
    await look(page, 'office-dispute-lost')
    await confirm(page, 'Charge the seller')
    await page.getByText('A dispute is lost').waitFor({ state: 'detached' })
    await expect.poll(() => seller.getOrder(orderId)).toMatchObject({ refunded: usd(4_200) })

    const held = (await seller.listOrders({ purchaseId: foreign.id })).items[0]?.id ?? 0
    await page.goto(`${cluster.report.office}/orders/${held}`)
    await see(page, 'A refund was made at Stripe, and $7.00 of it is yet to be covered.')
    await look(page, 'office-refund-at-stripe')
    await press(page, 'The marketplace covers it')
    await confirm(page, 'The marketplace covers it')
    await page.getByText('A refund was made at Stripe').waitFor({ state: 'detached' })
    await follow(page, 'Payouts')
    await see(page, 'Stripe’s fees')
    await look(page, 'office-fees')
  })

  describe('lost payments', () => lostPaymentTests(visit, () => stripe))
  describe('troubled refunds', () => troubledRefundTests(visit, () => stripe))

  // It replaces the cluster, so it must be the last.
  it('after a restore, the operator enters the lost payouts, and unlocks [M13]', async () => {
    const client = await officeClient(visit())
    async function owe(amount: number): Promise<number> {
      const seller = await newSeller(cluster.report)
      await giveBankAccount(seller)
      const { id } = await seller.me()
      await client.call('POST /v1/balances/{id}/adjustments', id, {
        amount,
        reason: 'Sales of the summer fair',
      })
      return id
    }
    await owe(1_000)
    const { run: inDoubt } = await client.call('POST /v1/payout-runs', {})
    const [inFile, byHand] = [await owe(3_000), await owe(2_000)]
    const backup = join(temporaryFolder(), 'backup.gz')
    expect(await cluster.agoraMeanwhile(['backup', backup])).toMatchObject({ status: 0 })
    const { run: lost } = await client.call('POST /v1/payout-runs', { minimum: 3_000 })
    const { name, text, amount } = await client.call('POST /v1/payout-runs/{id}/file', lost.id)
    const secret = cluster.directory.secret()
    await cluster.remove()
    cluster = await startCluster({
      flags: shape.with(-1, '1'),
      environment: environment(),
      prepare: async (path) => writeFileSync(join(path, 'cluster-secret'), secret, { mode: 0o600 }),
    })
    expect(await cluster.agoraMeanwhile(['restore', backup, '--yes'])).toMatchObject({ status: 0 })

    const page = await windows.open(cluster.report.office)
    await logIn(page, username)
    await follow(page, 'Payouts are locked')
    await see(page, 'Settle the runs that were open')
    expect(await page.getByRole('button', { name: 'Pay sellers' }).count()).toBe(0)
    await press(page, 'Enter a file')
    const stranger = `${lost.id}-999,Nobody,1234,,5.00,USD\r\n`
    const buffer = Buffer.from(text + stranger)
    await page
      .getByLabel('File', { exact: true })
      .setInputFiles({ name, mimeType: 'text/csv', buffer })
    await page.getByLabel('Total in USD').fill(((amount.amount + 500) / 100).toFixed(2))
    await page.getByLabel('Bank reference').fill('Transfer 42')
    await look(page, 'office-enter-file')
    await confirm(page, 'Enter its payouts')
    await see(page, 'There is no seller 999.')
    await see(page, /Ignored columns: “.holder.”/)
    await look(page, 'office-locked')
    await press(page, 'Enter one payout')
    await page.getByLabel('Payout ID').fill('nonsense')
    await page.getByLabel('Amount in USD').fill('20')
    await page.getByLabel('Bank reference').fill('Transfer 43')
    await press(page, 'Book $20.00 as paid')
    await see(page, 'This must be a payout')
    await page.getByLabel('Payout ID').fill(`r7k2m9xq4t-${byHand}`)
    await confirm(page, 'Book $20.00 as paid')

    await follow(page, `Run ${inDoubt.id}`)
    await see(page, 'This run is from before a restore.')
    await look(page, 'office-run-in-doubt')
    await press(page, /^Cancel: /)
    await page.getByLabel('Reason').fill('It was never sent.')
    await page.getByLabel('The bank has not got it').check()
    await confirm(page, 'Cancel the payout')
    await follow(page, 'See what to do')
    await press(page, 'Unlock payouts')
    await page.getByLabel('I have entered all payouts').check()
    await confirm(page, 'Unlock payouts')
    await press(page, 'Pay sellers')
    await see(page, 'Create payouts of $10.00')
    await page.goto(`${cluster.report.office}/payouts/${lost.id}-${inFile}`)
    await see(page, 'reference Transfer 42')
  })
})
