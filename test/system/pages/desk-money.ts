/** A seller's money at the desk, and the receipts that sellers and buyers print. */
import { readFile } from 'node:fs/promises'
import type { Page } from 'playwright-core'
import { expect, it } from 'vitest'
import { lamp, usd } from '../../../operations/demo/people.ts'
import { buyCart, newBuyer, newSeller } from '../../e2e/people.ts'
import {
  follow,
  logIn,
  look,
  password,
  press,
  see,
  seeLater,
  sheetsOf,
  type Visit,
} from './browser.ts'
import { officeClient } from './office-steps.ts'
import { newUsername } from './shopping.ts'

const address = { name: 'Anna Roth', line1: 'Ring 1', city: 'Jena', country: 'DE' }
const legal = {
  name: 'Mugs <b>&</b> More Ltd',
  addressLines: ['12 Main Street', 'London N1 9GU'],
  taxId: 'GB123456789',
  taxPercent: 8.875,
}

const textOf = (page: Page, selector: string) => async () =>
  (await page.locator(selector).first().innerText()).replace(/\s+/g, ' ')

/** The closing row of a month that has not ended has the time of the download. */
const withoutClosingTime = (statement: string): string =>
  statement.replace(/^[\d: -]+(?=,closing,)/m, '')

export function deskMoneyTests(visit: () => Visit): void {
  /** A mug costs $3.33, and an order $5 of postage. */
  async function openDesk() {
    const { cluster, windows } = visit()
    const [sellerName, buyerName] = [newUsername(), newUsername()]
    const seller = await newSeller(cluster.report, sellerName)
    const buyer = await newBuyer(cluster.report, buyerName)
    const putUp = async (name: string) =>
      (await seller.createItem({ ...lamp, name, price: usd(333), quantity: 20 })).item.id
    await seller.setShipping({ zones: [{ countries: ['*'], first: usd(500), further: usd(0) }] })
    async function order(itemIds: readonly string[], units: number): Promise<number> {
      for (const id of itemIds) await buyer.addToCart(id, units)
      await buyer.setDelivery({ address })
      const { id: purchaseId } = await buyCart(buyer)
      return (await seller.listOrders({ purchaseId })).items[0]?.id ?? 0
    }
    const page = await windows.open(cluster.report.sellers[0] ?? '')
    await page.clock.install()
    await page.reload()
    await logIn(page, sellerName)
    return { page, seller, buyerName, putUp, order }
  }

  it('a seller gives its details, sells, and follows the money to the bank [M7, M12, M15]', async () => {
    const { page, seller, putUp, order } = await openDesk()
    const office = await officeClient(visit())
    await follow(page, 'Finances')
    await see(page, 'Each sale, refund and payout shows up here.')
    await look(page, 'desk-money-empty')
    await follow(page, 'Orders')
    await follow(page, 'Enter legal details')
    await page.getByLabel('You sell as').selectOption('true')
    await page.getByLabel('Legal name').fill(legal.name)
    await page.getByLabel('Address', { exact: true }).fill(' 12 Main Street\n\nLondon N1 9GU\n')
    await page.getByLabel('Tax ID').fill(legal.taxId)
    await page.getByLabel('Tax rate').fill('120')
    await press(page, 'Save legal details')
    await see(page, 'Enter it like 20 or 8.875')
    await page.getByLabel('Tax rate').fill('8,875 %')
    await press(page, 'Save legal details')
    await see(page, 'The legal details are saved.')
    expect(await seller.legalDetails()).toEqual({ ...legal, isTrader: true })

    await press(page, 'Enter a bank account')
    await page.getByLabel('Account holder').fill('Ada Lovelace')
    await page.getByLabel('IBAN').fill('de89 3704 0044 0532 0130 00')
    await page.getByLabel('Current password').fill('a wrong one')
    await press(page, 'Save bank account')
    await see(page, 'This is not your password.')
    await look(page, 'desk-bank-account')
    await page.getByLabel('Current password').fill(password)
    await press(page, 'Save bank account')
    await see(page, 'DE89 3704 0044 0532 0130 00')

    await office.call('PUT /v1/balances/{id}/commission', (await seller.me()).id, { percent: 10 })
    await follow(page, 'Back to finances')
    const mug = await putUp('Mug')
    const [shipped, open] = [await order([mug], 3), await order([mug], 1)]
    await seeLater(page, '$9.99 for items + $5.00 shipping − $1.00 commission')
    await seller.shipOrder(shipped)
    await seeLater(page, 'pending → available')
    await expect.poll(textOf(page, '.balance')).toMatch(/Pending \$8.00 .* Available \$13.99 /)

    await office.call('POST /v1/payout-runs', {})
    await seeLater(page, 'available → in transit')
    const [payout] = (await seller.listPayouts()).items
    await office.call('POST /v1/payouts/{id}/bounced', payout?.id ?? '', {
      reason: 'The account is <closed>.',
    })
    await seeLater(page, 'A payout was returned.')
    await page.getByRole('region', { name: 'Payouts' }).getByText('is <closed>.').waitFor()
    await look(page, 'desk-money')
    const month = (await seller.listLedger()).items[0]?.at.slice(0, 7) ?? ''
    await page.getByLabel('Month', { exact: true }).selectOption(month)
    const download = page.waitForEvent('download')
    await press(page, 'Download statement')
    const saved = await readFile(await (await download).path(), 'utf8')
    expect(withoutClosingTime(saved)).toBe(withoutClosingTime(await seller.statement(month)))

    await follow(page, 'Sales')
    await see(page, 'with its SKU, price and tax')
    await look(page, 'desk-yearly-sales')
    const yearly = page.waitForEvent('download')
    await press(page, 'Download yearly sales')
    const lines = await readFile(await (await yearly).path(), 'utf8')
    expect(lines).toMatch(/,item,,Mug,3,USD,3\.33,9\.99,8\.875,0\.81,1\.00,.*,closing,/s)
    await follow(page, 'Finances')

    await follow(page, `Order ${open}`)
    await follow(page, 'Back to orders')
    await see(page, '$13.99 available, $8.00 pending')
    await follow(page, 'Enter your bank account')
    await see(page, 'Check this account with your bank')
    await look(page, 'desk-money-details')
    await press(page, 'Re-enter bank account')
    await page.getByLabel('Current password').fill(password)
    await press(page, 'Save bank account')
    await page.getByRole('button', { name: 'Change bank account' }).waitFor()
    expect(await seller.balance()).toMatchObject({ payoutObstacle: null })

    await follow(page, 'Your account')
    // These move the button when they arrive.
    await see(page, 'You have not added an email address.')
    await see(page, 'This browser')
    await press(page, 'Delete account')
    await page.getByLabel('this cannot be undone').check()
    await page.getByLabel('Current password').fill(password)
    await press(page, 'Delete my account')
    await page
      .getByRole('alert')
      .getByText(/balance/)
      .waitFor()
    await look(page, 'desk-delete-with-balance')
    await follow(page, 'View your balance')
    await see(page, 'Recent transactions')
  })

  it('seller and buyer print a receipt, and each credit note on its own sheet [M17]', async () => {
    const { page: desk, seller, buyerName, putUp, order } = await openDesk()
    const names = Array.from({ length: 30 }, (_, n) => `Mug ${n}`)
    const [mug = '', ...others] = await Promise.all(names.map(putUp))
    const early = await order([mug], 1)
    await follow(desk, `Order ${early}`)
    await follow(desk, 'Receipt')
    await see(desk, 'the seller had given no legal details')
    expect(await textOf(desk, '.receipt-sums')()).toBe('Subtotal $3.33 Shipping $5.00 Total $8.33')
    await look(desk, 'desk-receipt-without-details')
    expect([await sheetsOf(desk, 'A4'), await sheetsOf(desk, 'Letter')]).toEqual([1, 1])

    await seller.setLegalDetails(legal)
    const id = await order([mug, ...others], 3)
    await seller.cancelOrder(id, { reason: 'It broke.', lines: [{ itemId: mug, quantity: 1 }] })
    await expect.poll(async () => (await seller.receipt(id)).creditNotes).toHaveLength(1)
    const shop = await visit().windows.open(`${visit().cluster.report.buyers[0]}/orders`)
    await logIn(shop, buyerName)
    await shop
      .getByRole('region', { name: `Order ${id}` })
      .getByText('Receipt')
      .click()
    await see(shop, legal.name)
    await see(shop, 'Total refunded')
    expect(await textOf(shop, '.receipt-sums')()).toBe(
      'Subtotal $299.70 Shipping $5.00 Total $304.70 Includes tax at 8.875 % $24.84 Without tax $279.86',
    )
    await look(shop, 'shop-receipt')
    await shop.emulateMedia({ media: 'print', colorScheme: 'dark' })
    expect([await sheetsOf(shop, 'A4'), await sheetsOf(shop, 'Letter')]).toEqual([3, 3])
    expect(await shop.locator('body').innerText()).not.toMatch(/Cart|Print|Back to/)
    const colours = `[getComputedStyle(document.body).backgroundColor,
      getComputedStyle(document.querySelector('td')).color]`
    expect(await shop.evaluate(colours)).toEqual(['rgb(255, 255, 255)', 'rgb(0, 0, 0)'])
    await shop.emulateMedia({ media: null })

    await seller.editItem(mug, { taxRate: '0' })
    const mixed = await order([mug, ...others.slice(0, 1)], 1)
    await desk.goto(new URL(`/orders/${mixed}/receipt`, desk.url()).href)
    await see(desk, 'Tax rate')
    expect(await textOf(desk, '.receipt-taxes tbody')()).toBe(
      '0 % $5.83 $0.00 $5.83 8.875 % $5.35 $0.48 $5.83',
    )
    expect(await textOf(desk, '.receipt')()).toContain(
      `(UTC) Order ${mixed} Sold to ${address.name}`,
    )
    await look(desk, 'desk-receipt-two-rates')

    const answers = [
      { status: 409, json: { code: 'PARTNER_UNAVAILABLE', detail: 'sud cannot be reached.' } },
      { status: 404, json: { code: 'RECEIPT_NOT_FOUND', detail: 'sud has no receipt.' } },
    ]
    await shop.route('**/v1/orders/*/receipt', (route) => route.fulfill(answers.shift()))
    await shop.reload()
    await see(shop, /sud cannot be reached/)
    await look(shop, 'shop-receipt-partner-away')
    await press(shop, 'Try again')
    await see(shop, 'This order has no receipt')
    await look(shop, 'shop-receipt-none')
  })
}
