/** Refunds that Stripe declines, and those that a dispute has paid before it is won after all. */
import { expect, it, onTestFinished } from 'vitest'
import { usd } from '../../../operations/demo/people.ts'
import { offer, outcomeOf } from '../../e2e/checkout/market.ts'
import { newSeller } from '../../e2e/people.ts'
import { beginUnpaid } from '../../e2e/stripe/market.ts'
import { ApiError, invalid } from '../../stripe/objects.ts'
import type { StandIn } from '../../stripe/stand-in.ts'
import { follow, logIn, look, press, see, seeLater, sheetsOf, type Visit } from './browser.ts'
import { confirm, officeClient, openOffice } from './office-steps.ts'
import { newUsername, withCart } from './shopping.ts'

const declined = invalid('This payment cannot be refunded.')
const busy = new ApiError(429, {
  type: 'rate_limit_error',
  code: 'rate_limit',
  message: 'Too fast.',
})
const reason = 'Stripe has declined it.'

export function troubledRefundTests(visit: () => Visit, stripe: () => StandIn): void {
  /** A vase for $42 is paid and shipped. The desk and the shop show its order. */
  async function sell() {
    const { cluster, windows } = visit()
    const username = newUsername()
    const seller = await newSeller(cluster.report, username)
    await seller.setLegalDetails({ name: 'Kiln Ltd', addressLines: ['Stoke'], taxPercent: 20 })
    const vase = await offer(seller, { name: 'Tall Vase', price: usd(4_200) })
    const { page: shop, buyer } = await withCart(visit(), [vase])
    const purchase = await beginUnpaid(buyer)
    stripe().account.pay(purchase.checkoutId)
    expect(await outcomeOf(buyer, purchase)).toMatchObject({ state: 'completed' })
    const id = (await seller.listOrders()).items[0]?.id ?? 0
    await seller.shipOrder(id)
    const desk = await windows.open(`${cluster.report.sellers[0]}/orders/${id}`)
    await desk.clock.install()
    await logIn(desk, username)
    await shop.clock.install()
    await shop.goto(`${cluster.report.buyers[0]}/purchases/${purchase.id}`)
    return { id, purchase, seller, desk, shop }
  }

  /** Until the result is called. */
  function refuseRefunds(error: ApiError): () => void {
    const end = stripe().account.refuse('POST /v1/refunds', error)
    onTestFinished(end)
    return end
  }

  it('a refund fails, and each retry tells its true outcome [R6]', async () => {
    const { id, desk, shop } = await sell()
    const messages = desk.getByRole('region', { name: 'Messages' })
    const endDeclining = refuseRefunds(declined)
    await press(desk, 'Partial refund')
    await desk.getByLabel('An amount').fill('10')
    expect(await desk.getByLabel('For', { exact: true }).count()).toBe(0)
    await confirm(desk, 'Refund $10.00')
    await messages.getByText(`has failed, and $10.00 is still owed. ${reason}`).waitFor()
    await see(desk, 'The buyer is owed $10.00.')
    await look(desk, 'failed-desk')
    await seeLater(shop, `you are still owed $10.00. ${reason}`)
    await look(shop, 'failed-shop')

    const office = await openOffice(visit(), `/orders/${id}`)
    await press(office, 'Try again')
    await confirm(office, 'Try again')
    await see(office, `has failed, and $10.00 is still owed. ${reason}`)
    await expect.poll(() => office.getByText('Refund of $10.00 failed').count()).toBe(2)
    expect(await office.locator('.notice.good').count()).toBe(0)
    await look(office, 'failed-office')

    endDeclining()
    await press(desk, 'Try again')
    await confirm(desk, 'Refund $10.00')
    await see(desk, `$10.00 for order ${id} went back to the buyer.`)
    await seeLater(shop, '$10.00 went back to your card')
    await shop.getByText('you are still owed').waitFor({ state: 'detached' })

    const endWaiting = refuseRefunds(busy)
    await press(desk, 'Partial refund')
    await desk.getByLabel('An amount').fill('2')
    await confirm(desk, 'Refund $2.00')
    await seeLater(desk, 'is still under way')
    await see(desk, 'A refund of $2.00 is under way.')
    await look(desk, 'under-way-desk')
    endWaiting()
    await seeLater(desk, '$12.00')
  })

  it('a refund that comes back from the card is shown until the operator has paid it [R6]', async () => {
    const { id, purchase, seller, shop } = await sell()
    await seller.refundOrder(id, { amount: usd(900) })
    await expect.poll(() => seller.getOrder(id)).toMatchObject({ refunded: usd(900) })
    const { account } = stripe()
    account.endRefund(account.payment(purchase.checkoutId).refunds[0]?.id ?? '', 'failed')
    await expect.poll(() => seller.getOrder(id)).toMatchObject({ bounced: usd(900) })
    await seeLater(shop, 'you are still owed $9.00')
    await see(shop, 'Refund pending')
    await seeLater(shop, '$9.00 was sent to your card')
    expect(await shop.innerText('main')).not.toContain('went back')
    const endDeclining = refuseRefunds(declined)
    await seller.refundOrder(id, { amount: usd(100) })
    await seeLater(shop, 'you are still owed $1.00')
    await see(shop, 'you are still owed $9.00')
    await look(shop, 'bounced-shop')
    endDeclining()
    await seller.repeatRefunds(id)
    await expect.poll(() => seller.getOrder(id)).toMatchObject({ refunded: usd(100) })

    const office = await openOffice(visit(), `/orders/${id}`)
    await see(office, 'has come back from the buyer’s card')
    await office.getByRole('link', { name: 'View payment problems' }).click()
    const problem = office.getByRole('listitem').filter({ hasText: '$9.00' })
    await problem.getByRole('button', { name: 'Dismiss' }).click()
    await office.getByLabel('Reference').fill('Transfer 143')
    await look(office, 'bounced-office')
    await confirm(office, 'Dismiss')
    await seeLater(shop, /Reference: .Transfer 143/)
  })

  it('the operator records a failed refund with a reference, and is warned of a dispute [R6]', async () => {
    const { id, purchase, seller, desk, shop } = await sell()
    refuseRefunds(declined)
    stripe().account.dispute(purchase.checkoutId)
    await seller.refundOrder(id, { amount: usd(1_000) })
    const troubled = { owed: usd(1_000), disputes: [{ state: 'open' }] }
    await expect.poll(() => seller.getOrder(id)).toMatchObject(troubled)

    const office = await openOffice(visit(), `/orders/${id}`)
    const link = office.getByRole('link', { name: 'View payment problems' })
    expect(await link.getAttribute('href')).toBe('/sales?show=problems')
    await press(office, 'Record as paid')
    await see(office, 'the bank pays the buyer a second time')
    expect(await office.locator('dialog input:invalid').count()).toBe(1)
    await office.getByLabel('Reference').fill('Transfer 142')
    await look(office, 'failed-office-record')
    await confirm(office, 'Record as paid')
    await see(office, `$10.00 for order ${id} is recorded as paid.`)
    await see(office, /Reference: .Transfer 142/)
    for (const page of [desk, shop]) await seeLater(page, /Reference: .Transfer 142/)
    await seeLater(shop, '$10.00 went back to you,')
    await look(shop, 'recorded-shop')
  })

  it('a lost dispute is won after all, and all pages take its refund back [R10]', async () => {
    const { id, purchase, seller, desk, shop } = await sell()
    const order = () => seller.getOrder(id)
    const dispute = stripe().account.dispute(purchase.checkoutId)
    stripe().account.closeDispute(dispute, 'lost')
    await expect.poll(order).toMatchObject({ disputes: [{ state: 'lost' }] })
    await seller.refundOrder(id, { amount: usd(600) })
    await (await officeClient(visit())).call('POST /v1/orders/{id}/dispute', id, {
      borneBy: 'seller',
    })
    await expect.poll(order).toMatchObject({ refunded: usd(4_200) })
    stripe().account.closeDispute(dispute, 'won')
    await expect.poll(order).toMatchObject({ disputes: [{ state: 'won' }], refunded: usd(600) })

    await seeLater(shop, 'Your bank has taken back $42.00')
    await see(shop, '$36.00 went back to you, for a payment dispute.')
    await seeLater(shop, 'Partially refunded')
    await seeLater(shop, '$6.00 went back to your card')
    expect(await shop.innerText('main')).toMatch(/taken back \$42.00.*back to your card/s)
    await look(shop, 'late-win-shop')
    await follow(shop, 'Receipt')
    await see(shop, 'That leaves $6.00 refunded.')
    const reversal = shop.getByRole('article', { name: /^Credit note reversal/ })
    expect(await reversal.innerText()).toMatch(
      /Total reversed\s+\$42.00\s+Includes tax at 20\s%\s+\$7.00/,
    )
    await look(shop, 'late-win-receipt')
    expect(await sheetsOf(shop, 'A4')).toBe(await shop.getByRole('article').count())

    const office = await openOffice(visit(), `/purchases/${purchase.id}`)
    await see(office, '-$42.00')
    await office.getByRole('region', { name: 'Payment' }).getByText('$6.00').waitFor()
    await look(office, 'late-win-office')

    await follow(desk, 'Finances')
    await desk
      .getByRole('listitem')
      .filter({ hasText: 'Refund reversed' })
      .getByText('+$37.80')
      .waitFor()
    await look(desk, 'late-win-ledger')
  })

  it('the operator says which order a refund in the Dashboard was for [Y26]', async () => {
    const { report } = visit().cluster
    const [meant, other] = [await newSeller(report), await newSeller(report)]
    const items = [
      await offer(meant, { price: usd(4_000) }),
      await offer(other, { price: usd(1_000) }),
    ]
    const { buyer } = await withCart(visit(), items)
    const purchase = await beginUnpaid(buyer)
    stripe().account.pay(purchase.checkoutId)
    expect(await outcomeOf(buyer, purchase)).toMatchObject({ state: 'completed' })
    const [id = 0, otherId = 0] = await Promise.all(
      [meant, other].map(async (seller) => (await seller.listOrders()).items[0]?.id),
    )
    stripe().account.refundInDashboard(purchase.checkoutId, 500)
    await meant.refundOrder(id, { amount: usd(500) })
    await expect.poll(() => meant.getOrder(id)).toMatchObject({ owed: usd(100) })

    const office = await openOffice(visit(), `/orders/${otherId}`)
    await see(office, 'So far, $1.00 of it is counted here.')
    await look(office, 'dashboard-guess')
    await press(office, 'It was for another order')
    await confirm(office, 'It was for another order')
    await see(office, 'This order is no longer held.')

    await office.goto(`${report.office}/orders/${id}`)
    await press(office, 'Record as paid')
    await office.getByLabel('Reference').fill('In the Dashboard')
    await confirm(office, 'Record as paid')
    await press(office, 'Charge the seller')
    await confirm(office, 'Charge the seller')
    await expect
      .poll(() => meant.getOrder(id))
      .toMatchObject({ refunded: usd(500), disputes: [{ state: 'settled' }] })
  })
}
