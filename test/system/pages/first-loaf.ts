/** A stranger's first purchase, on a phone and a slow line: from the search to the counter. */
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Page } from 'playwright-core'
import { expect, it } from 'vitest'
import { lamp, usd } from '../../../operations/demo/people.ts'
import type { Mailbox } from '../../e2e/mail/mailbox.ts'
import { newSeller } from '../../e2e/people.ts'
import { emailOf, follow, logIn, look, phone, press, see, type Visit } from './browser.ts'
import { askForCode, enterWithCode, newUsername } from './shopping.ts'
import { slowDown } from './slow-line.ts'

async function lookOnPhone(page: Page, name: string): Promise<void> {
  await look(page, `loaf-${name}`)
  await page.setViewportSize(phone)
}

export function firstLoafTests(visit: () => Visit, mailbox: () => Mailbox): void {
  /** With SCREENSHOTS, it saves the mail beside the pictures. */
  async function mailTo(address: string, subject: string) {
    const mail = await mailbox().waitFor(address, subject)
    const folder = process.env.SCREENSHOTS
    if (folder) writeFileSync(join(folder, `loaf ${subject}.html`), mail.html)
    return mail
  }

  it('she buys it with a code, finds it on another device, and collects it by name [A18, J20, J23]', async () => {
    const { cluster, windows } = visit()
    const [baker, email, kind] = [newUsername(), emailOf(newUsername()), newUsername()]
    const seller = await newSeller(cluster.report, baker)
    await seller.changeShop({ name: 'Mill Lane Bakery', email: 'hello@bakery.example' })
    await seller.setShipping({ zones: [], pickup: [{ address: '3 Mill Lane', hours: '7 to 12' }] })
    await seller.createItem({ ...lamp, name: `Rye loaf ${kind}`, price: usd(400) })

    const shop = await windows.open('about:blank')
    await shop.setViewportSize(phone)
    const line = await slowDown(shop)
    await shop.goto(cluster.report.buyers[0] ?? '')
    await shop.getByRole('searchbox').fill(kind)
    await shop.getByRole('searchbox').press('Enter')
    await follow(shop, `Rye loaf ${kind}`)
    await see(shop, /^Pickup only/)
    await lookOnPhone(shop, 'item')
    await press(shop, 'Add to cart')
    await follow(shop, 'Go to cart')
    await follow(shop, 'Check out')
    await see(shop, 'We will send you a code.')
    await lookOnPhone(shop, 'address')
    await askForCode(shop, email)
    await lookOnPhone(shop, 'code')
    const { subject } = await mailTo(email, 'is your code')
    await shop.getByLabel('6-digit code').fill(subject.slice(0, 6))
    await press(shop, 'Continue')
    await shop.getByLabel('Who collects it?').fill('Zoë Lind')
    await expect.poll(() => shop.getByLabel('Email for questions').inputValue()).toBe(email)
    await lookOnPhone(shop, 'checkout')
    await press(shop, 'Pay $4.00')
    await see(shop, /^Pickup code/)
    await lookOnPhone(shop, 'order')
    expect((await mailTo(email, 'Order confirmed')).text).toMatch(/3 Mill Lane.*pickup code/s)

    const elsewhere = await windows.open('about:blank')
    await elsewhere.setViewportSize(phone)
    const otherLine = await slowDown(elsewhere)
    await elsewhere.goto(cluster.report.buyers[1] ?? '')
    await follow(elsewhere, 'Orders')
    await enterWithCode(elsewhere, mailbox(), email)
    await see(elsewhere, /^Pickup code/)
    await see(elsewhere, `Rye loaf ${kind}`)
    await lookOnPhone(elsewhere, 'back-in')

    const desk = await windows.open(cluster.report.sellers[0] ?? '')
    await desk.setViewportSize(phone)
    await logIn(desk, baker)
    const bakersLine = await slowDown(desk)
    await press(desk, 'Ready')
    await press(desk, 'Mark as ready')
    await desk.getByRole('dialog').waitFor({ state: 'detached' })
    await mailTo(email, 'Ready for pickup')
    await desk.getByLabel('Search orders').fill('bo')
    await see(desk, 'No orders found')
    await desk.getByLabel('Search orders').fill('zoe')
    await see(desk, 'Zoë Lind')
    await lookOnPhone(desk, 'desk')
    await press(desk, 'Hand over')
    await lookOnPhone(desk, 'hand-over')
    await press(desk, 'Mark as collected')
    await expect
      .poll(async () => (await seller.listOrders()).items)
      .toMatchObject([{ state: 'shipped', collector: 'Zoë Lind', buyerEmail: email }])
    expect([...line.aborted, ...otherLine.aborted, ...bakersLine.aborted]).toEqual([])
  })
}
