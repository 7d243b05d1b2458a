/** What is typed stays, password managers can fill it in, and the header fits a narrow phone. */
import { join } from 'node:path'
import type { Locator, Page } from 'playwright-core'
import { expect, it } from 'vitest'
import { offer } from '../../e2e/checkout/market.ts'
import { newBuyer, newSeller } from '../../e2e/people.ts'
import { follow, logIn, look, press, see, type Visit } from './browser.ts'
import { openOffice, username as operator } from './office-steps.ts'
import { checkOut, giveAddress, newUsername, withCart } from './shopping.ts'

const narrowest = { width: 320, height: 640 }

/** As some password managers do it: without keys, and without the event `input`. */
const fillIn = (field: Locator, text: string): Promise<void> =>
  field.evaluate((element, value) => {
    const input = element as unknown as EventTarget & { value: string }
    input.value = value
    input.dispatchEvent(new Event('change', { bubbles: true }))
  }, text)

/** Things that overlap in height are in one row. */
const headerRows = `[...document.querySelectorAll('.site-header :is(a, input, .account button)')]
  .map((one) => one.getBoundingClientRect())
  .filter(({ height }) => height > 0)
  .sort((a, b) => a.top - b.top)
  .filter(({ top }, at, all) => at === 0 || top >= all[at - 1].bottom - 1).length`

async function expectTwoRows(page: Page, name: string): Promise<void> {
  await page.setViewportSize(narrowest)
  const folder = process.env.SCREENSHOTS
  if (folder) await page.screenshot({ path: join(folder, `${name}-320.png`) })
  expect.soft(await page.evaluate(headerRows), name).toBeLessThanOrEqual(2)
  expect.soft(await page.evaluate('document.documentElement.scrollWidth'), name).toBe(320)
}

/** The name that a password manager finds before the first password field of the dialog. */
const usernameIn = (page: Page): Promise<string> =>
  page.locator('dialog [autocomplete=username]:has(+ .field [type=password])').inputValue()

async function addAndCheckOut(page: Page, itemId: string): Promise<void> {
  await page.goto(new URL(`/items/${itemId}`, page.url()).href)
  await press(page, 'Add to cart')
  await follow(page, 'Go to cart')
  await follow(page, 'Check out')
}

export function formTests(visit: () => Visit): void {
  it('the checkout keeps what was typed until it is bought, but stores no card', async () => {
    const seller = await newSeller(visit().cluster.report)
    const item = await offer(seller, { name: 'Kettle' })
    const { page } = await withCart(visit(), [item])
    // The account has an address, with which the field for the shops begins.
    const own = { address: 'ada@example.com', pending: null }
    await page.route('**/v1/**/email', (route) => route.fulfill({ json: own }))
    await checkOut(page)
    const [email, note] = [page.getByLabel('Email for questions'), page.getByLabel('Note (opt')]
    const card = page.getByLabel('Card number')
    const typed = () => Promise.all([email, note, card].map((field) => field.inputValue()))
    await expect.poll(() => email.inputValue()).toBe(own.address)
    await email.fill('')
    await fillIn(note, 'Ring twice.')
    await fillIn(card, '5555 5555 5555 4444')
    const wanted = ['', 'Ring twice.', '5555 5555 5555 4444']

    await press(page, /^Edit .Ada/)
    await page.getByLabel('Street address').fill('14 Main Street')
    await press(page, 'Use this address')
    expect(await typed()).toEqual(wanted)
    await follow(page, 'Edit cart')
    await press(page, 'Increase quantity')
    await see(page, 'Total (2 items)')
    await follow(page, 'Check out')
    expect(await typed()).toEqual(wanted)
    const storage = 'JSON.stringify([{ ...sessionStorage }, { ...localStorage }])'
    expect(await page.evaluate(storage)).not.toContain('5555 4444')
    // Nor does a payment that is declined end them, even if she then begins her cart anew.
    await page.getByLabel('Test card').selectOption('4000 0000 0000 9995')
    await press(page, /^Pay/)
    await see(page, 'You were not charged.')
    await follow(page, 'Edit cart')
    await press(page, /^Remove/)
    await see(page, 'Your cart is empty')
    await addAndCheckOut(page, item.id)
    await page.reload()
    await press(page, /^Pay/)
    await see(page, 'Order confirmed')
    const [order] = (await seller.listOrders()).items
    expect(order).toMatchObject({ note: 'Ring twice.', address: { line1: '14 Main Street' } })
    expect(order).not.toHaveProperty('buyerEmail')

    await addAndCheckOut(page, item.id)
    expect((await typed()).slice(0, 2)).toEqual(['', ''])
  })

  it('the pencil edits an address, and an earlier order keeps its own [J6]', async () => {
    const seller = await newSeller(visit().cluster.report)
    const item = await offer(seller, { name: 'Doormat' })
    const { page, buyer } = await withCart(visit(), [item])
    async function edit(street: string): Promise<void> {
      await press(page, /^Edit .Ada/)
      await page.getByLabel('Street address').fill(street)
      // It is still an edit afterwards.
      await page.reload()
      await press(page, 'Use this address')
      await page.getByRole('radio', { name: street, checked: true }).waitFor()
      expect(await page.getByRole('radio').count()).toBe(1)
    }
    await follow(page, 'Check out')
    await giveAddress(page)
    await edit('21 Main Street')
    expect(await buyer.addresses()).toMatchObject([{ address: { line1: '21 Main Street' } }])
    await press(page, /^Pay/)
    await see(page, 'Order confirmed')

    await addAndCheckOut(page, item.id)
    await edit('7 Elm Street')
    await page.getByLabel('Email for questions').fill('anna@müller.de')
    await expectTwoRows(page, 'shop-checkout')
    await press(page, /^Pay/)
    await see(page, 'Order confirmed')
    const orders = (await seller.listOrders()).items.toSorted((a, b) => a.id - b.id)
    expect(orders).toMatchObject([
      { address: { line1: '21 Main Street' } },
      { address: { line1: '7 Elm Street' }, buyerEmail: 'anna@xn--mller-kva.de' },
    ])
    await page.goto(`${visit().cluster.report.buyers[0]}/addresses`)
    await see(page, 'Only earlier orders have it.')
    await look(page, 'shop-address-replaced')
  })

  it('at 320 px, the header of each site has two rows', async () => {
    const { cluster, windows } = visit()
    const [sellerName, buyerName] = [newUsername(), newUsername()]
    const { id } = await offer(await newSeller(cluster.report, sellerName), { name: 'Spoon' })
    await newBuyer(cluster.report, buyerName)
    const shop = await windows.open(`${cluster.report.buyers[0]}/items/${id}`)
    await press(shop, 'Add to cart')
    await shop.locator('.site-header .count').waitFor()
    await expectTwoRows(shop, 'shop-guest')
    await press(shop, 'Log in')
    await logIn(shop, buyerName)
    await shop.locator('.site-header .count').waitFor()
    await expectTwoRows(shop, 'shop-buyer')
    const desk = await windows.open(`${cluster.report.sellers[0]}/`)
    await logIn(desk, sellerName)
    await expectTwoRows(desk, 'desk')
    await follow(desk, 'Import')
    await desk.waitForURL('**/import')
    await expectTwoRows(await openOffice(visit()), 'office')
  })

  it('a password manager learns whose password a dialog asks for', async () => {
    const { cluster, windows } = visit()
    const name = newUsername()
    await newSeller(cluster.report, name)
    const desk = await windows.open(`${cluster.report.sellers[0]}/account`)
    await logIn(desk, name)
    await press(desk, 'Change password')
    await expect.poll(() => usernameIn(desk)).toBe(name)
    const office = await openOffice(visit(), '/settings?show=operators')
    for (const opener of ['Change your password', 'Turn on two-step authentication']) {
      await press(office, opener)
      expect(await usernameIn(office)).toBe(operator)
      await press(office, 'Cancel')
    }
  })
}
