/** Paying at pickup on a phone: beside the card, and in a marketplace that takes no cards. */
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Page } from 'playwright-core'
import { expect, it } from 'vitest'
import { usd } from '../../../operations/demo/people.ts'
import { offer } from '../../e2e/checkout/market.ts'
import type { Mailbox } from '../../e2e/mail/mailbox.ts'
import { confirm as confirmAddress } from '../../e2e/mail/people.ts'
import { codesOf } from '../../e2e/office/authenticator.ts'
import { newSeller } from '../../e2e/people.ts'
import { emailOf, follow, logIn, look, password, phone, press, see, type Visit } from './browser.ts'
import { confirm, dollars, officeClient } from './office-steps.ts'
import { enterWithCode, newUsername, withCart } from './shopping.ts'

async function lookOnPhone(page: Page, name: string): Promise<void> {
  await look(page, `pickup-${name}`)
  await page.setViewportSize(phone)
}

export function payAtPickupTests(visit: () => Visit, mailbox: () => Mailbox): void {
  /** With SCREENSHOTS, it saves the mail beside the pictures. */
  async function mailTo(address: string, subject: string): Promise<string> {
    const mail = await mailbox().waitFor(address, subject)
    const folder = process.env.SCREENSHOTS
    if (folder) writeFileSync(join(folder, `pickup ${subject}.txt`), mail.text)
    return mail.text.replace(/\s+/g, ' ')
  }

  async function onPhone(url: string, username?: string): Promise<Page> {
    const page = await visit().windows.open(url)
    await page.setViewportSize(phone)
    if (username) await logIn(page, username)
    return page
  }

  it('is offered beside the card, and what is cancelled first is never paid [J30, J31]', async () => {
    const { report } = visit().cluster
    const name = newUsername()
    const seller = await newSeller(report, name)
    await seller.setShipping({ zones: [], pickup: [{ address: '9 Quay Road' }] })
    const jam = await offer(seller, { name: 'Plum jam', price: usd(350) })
    const { page: shop } = await withCart(visit(), [jam, jam])
    await follow(shop, 'Check out')
    await see(shop, 'Test card')
    expect(await shop.getByLabel('Pay at pickup').count()).toBe(0)

    const desk = await onPhone(`${report.sellers[0]}/shipping`, name)
    await desk.getByLabel('Buyers can pay me here').check()
    await lookOnPhone(desk, 'terms')
    await press(desk, 'Save')
    await see(desk, 'Saved.')

    await shop.reload()
    await shop.getByLabel('Who collects it?').fill('Zoë Lind')
    await shop.getByLabel('Pay at pickup').check()
    await lookOnPhone(shop, 'choice')
    await press(shop, 'Order now, and pay $7.00 at pickup')
    await press(shop, 'Cancel items')
    await shop.getByRole('dialog').getByRole('button', { name: 'Decrease quantity' }).click()
    await confirm(shop, 'Cancel 1 item')
    await shop.locator('.postage', { hasText: 'To pay at pickup' }).getByText('$3.50').waitFor()
    await lookOnPhone(shop, 'cancelled')
    expect(await shop.innerText('main')).not.toMatch(/refund|went back|Receipt/i)

    const [{ id = 0 } = {}] = (await seller.listOrders()).items
    await seller.shipOrder(id, {})
    expect(await seller.receipt(id)).toMatchObject({ total: usd(350), creditNotes: [] })
  })

  // The marketplace is live from here on, so it must be the last.
  it('a stranger orders a loaf, and the baker later settles her commission [J30, J32, J33, J34]', async () => {
    const { cluster } = visit()
    const [baker, operator, email] = [newUsername(), newUsername(), emailOf(newUsername())]
    await (await officeClient(visit())).call('POST /v1/operators', { username: operator, password })
    const office = await onPhone(`${cluster.report.office}/settings?show=operators`, operator)
    await press(office, 'Turn on two-step authentication')
    const { first } = codesOf((await office.locator('dialog code').innerText()).replaceAll(' ', ''))
    await office.getByLabel('Current password').fill(password)
    await office.getByLabel('One-time code', { exact: true }).fill(first)
    await confirm(office, 'Turn on')
    await office.goto('about:blank')
    await cluster.stop()
    await cluster.start({ PUBLIC: 'yes', PAYMENT_PROVIDER: 'pickup', COMMISSION_PERCENT: '10' })
    const { buyers, sellers } = cluster.report
    const { debts: earlierDebts } = await (await officeClient(visit())).call('GET /v1/sums')

    const seller = await newSeller(cluster.report, baker)
    await confirmAddress(seller, emailOf(baker), mailbox().waitFor)
    await seller.changeShop({ name: 'Mill Lane Bakery' })
    await seller.setLegalDetails({
      name: 'Mill Lane Ltd',
      addressLines: ['3 Mill Lane'],
      taxPercent: 7,
    })
    const loaf = await offer(seller, { name: 'Rye loaf', price: usd(400) })
    const desk = await onPhone(sellers[0] ?? '', baker)
    await follow(desk, 'Set up pickup')
    await desk.getByLabel('Address').fill('3 Mill Lane')
    await desk.getByLabel('Hours').fill('7 to 12')
    await lookOnPhone(desk, 'place')
    await press(desk, 'Save')
    await see(desk, 'Saved.')

    const shop = await onPhone(`${buyers[0]}/items/${loaf.id}`)
    await see(shop, /^Pickup only, at .*You can pay there\./)
    await lookOnPhone(shop, 'item')
    await press(shop, 'Add to cart')
    await follow(shop, 'Go to cart')
    await follow(shop, 'Check out')
    await enterWithCode(shop, mailbox(), email)
    await shop.getByLabel('Who collects it?').fill('Zoë Lind')
    await lookOnPhone(shop, 'checkout')
    expect(await shop.innerText('main')).not.toMatch(/card/i)
    await press(shop, 'Order now, and pay $4.00 at pickup')
    await see(shop, /^Pickup code/)
    await lookOnPhone(shop, 'order')
    expect(await mailTo(email, 'Order confirmed')).toContain('You pay 4.00 USD when you collect')
    expect(await mailTo(emailOf(baker), 'New order')).toContain('pays you at the pickup')
    expect(await seller.balance()).toMatchObject({ goods: usd(0) })

    await follow(desk, /^Orders/)
    await press(desk, 'Ready')
    await confirm(desk, 'Mark as ready')
    expect(await mailTo(email, 'Ready for pickup')).toContain('You pay 4.00 USD there')
    await lookOnPhone(desk, 'desk')
    await press(desk, 'Hand over')
    await see(desk, 'Take $4.00 from the buyer')
    await lookOnPhone(desk, 'hand-over')
    await confirm(desk, 'Mark as paid and collected')
    expect(await mailTo(email, 'Your order was collected')).toContain('paid the shop 4.00 USD')
    await shop.reload()
    await see(shop, 'Paid at pickup')

    const [{ id = 0 } = {}] = (await seller.listOrders()).items
    await office.goto(`${cluster.report.office}/orders/${id}`)
    await press(office, /^Refund/)
    await office.getByRole('dialog').getByLabel('An amount').fill('1')
    await lookOnPhone(office, 'refund')
    await confirm(office, 'Refund $1.00')
    await mailTo(email, 'Refund of 1.00 USD to be handed back')
    await shop.reload()
    await see(shop, 'The shop owes you $1.00')
    await lookOnPhone(shop, 'owed')
    await desk.goto(`${sellers[0]}/orders/${id}`)
    await lookOnPhone(desk, 'owing')
    await press(desk, 'Mark as handed back')
    await confirm(desk, 'Record as handed back: $1.00')
    expect(await mailTo(email, 'Your refund of 1.00 USD')).toContain('the shop has handed')
    await follow(shop, /Receipt/)
    await see(shop, 'Credit note')
    await lookOnPhone(shop, 'receipt')

    await office.goto(`${cluster.report.office}/payouts`)
    await press(office, 'Name your bank account')
    await office.getByLabel('Account holder').fill('Riverside Market')
    await office.getByLabel('IBAN').fill('DE89 3704 0044 0532 0130 00')
    await confirm(office, 'Save')
    const debts = dollars(earlierDebts.amount + 30)
    await office.getByRole('region', { name: 'Owed to you' }).getByText(debts).waitFor()
    await lookOnPhone(office, 'debts')
    await follow(desk, 'Finances')
    await see(desk, /You owe the marketplace \$0\.30\. Pay it to Riverside Market \(DE89/)
    await lookOnPhone(desk, 'debt')
    await office.goto(`${cluster.report.office}/sellers/${(await seller.me()).id}?show=money`)
    await press(office, 'Record a payment')
    await office.getByLabel('Reference').fill('Transfer 7')
    await lookOnPhone(office, 'payment')
    await confirm(office, 'Record $0.30')
    await desk.reload()
    await see(desk, 'You owe the marketplace nothing.')
    await lookOnPhone(desk, 'settled')
    const settled = { atPickup: usd(300), paidIn: usd(30), available: usd(0), pending: usd(0) }
    expect(await seller.balance()).toMatchObject(settled)
  })
}
