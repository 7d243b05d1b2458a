/** The shop with the goods of partners, and the office's pages about them, in a real browser. */
import { afterAll, beforeAll, describe, it, vi } from 'vitest'
import { monthOf } from '../../../common/trades.ts'
import type { Statement } from '../../../consortium/views.ts'
import { createAccount, follow, logIn, look, press, see, useWindows } from './browser.ts'
import { browser } from './chromium.ts'
import { confirm, ensureOperator, openOffice, username } from './office-steps.ts'
import { checkOut } from './shopping.ts'
import { needs } from '../../../platform/testing/needs.ts'
import { uniqueName } from '../../e2e/people.ts'
import { startThree, type Three, whileDown } from '../../e2e/owners/three.ts'

describe('in a browser', needs(browser), () => {
  let three: Three
  const windows = useWindows()
  beforeAll(async () => {
    three = await startThree()
  })
  afterAll(() => three?.remove())

  const firstMonth = monthOf(Date.now())

  /** The month in which both lists have the first test's purchase. It may have ended since. */
  async function monthOfPurchase(): Promise<string | undefined> {
    for (const month of new Set([firstMonth, monthOf(Date.now())])) {
      const words = ['statement', 'nord', '--month', month]
      const { ours, theirs } = await three.sud.json<Statement>(...words)
      if (ours.buying.purchases > 0 && theirs?.buying.purchases === 1) return month
    }
    return undefined
  }

  it('the shop says whose goods they are, from the search to the receipt [U1]', async () => {
    const { sud, nord } = three
    await sud.find(await nord.offer({ name: 'Birch Stool' }))
    const page = await windows.open(`${sud.report.buyers[0]}/cart`)
    await createAccount(page, uniqueName('b'))
    await page.goto(`${sud.report.buyers[0]}/search?q=birch`)
    await see(page, 'Sold by nord')
    await follow(page, 'Birch Stool')
    await see(page, 'A partner marketplace')
    await look(page, 'partner-item')
    await press(page, 'Add to cart')
    await follow(page, 'Go to cart')
    await see(page, 'sold by nord')
    await checkOut(page)
    await press(page, /^Pay /)
    await see(page, 'Paid')
    await see(page, 'sold by nord')
  })

  it('the operator sees partners come and go, pays a statement, and revokes [M16, U2, U11]', async () => {
    const { sud, est } = three
    const copy = await sud.find(await est.offer({ name: 'Amber Bowl' }))
    ensureOperator(sud.report)
    const page = await windows.open(sud.report.partnersPage ?? '')
    await see(page, 'Log in to run the marketplace.')
    await logIn(page, username)
    await see(page, 'Partners of sud')
    const month = await vi.waitUntil(monthOfPurchase, { interval: 250, timeout: 120_000 })
    await follow(page, 'Statement')
    await page.getByLabel('Month').fill(month)
    await see(page, /By our list, we owe nord/)
    await see(page, 'Both lists agree')
    await press(page, 'Record a payment')
    await page.getByLabel('Reference of the bank').fill('Transfer 88')
    await look(page, 'statement-payment')
    await confirm(page, /^Record \d/)
    await see(page, 'Paid to nord')
    await see(page, 'Nothing is left.')
    await look(page, 'statement')
    await follow(page, 'Partners')
    // On a busy machine, nord may be out of reach for a moment, too.
    const card = page.getByRole('region', { name: 'est' })
    await whileDown(est, async () => {
      await card.getByText('Not reachable', { exact: true }).waitFor()
      await look(page, 'partners')
      const shop = await windows.open(`${sud.report.buyers[0]}/items/${copy.id}`)
      await see(shop, 'est cannot be reached right now')
      await card.getByRole('button', { name: 'Revoke' }).click()
      await press(page, 'Free its units')
      await see(page, 'est held no units')
    })
    await card.getByText('Reachable', { exact: true }).waitFor()
  })

  it('the operator removes a partner, adds it again, and changes its limit [U12]', async () => {
    const { sud, est } = three
    const page = await openOffice({ cluster: sud, windows }, '/partners')
    const card = page.getByRole('region', { name: 'est' })
    await card.getByRole('button', { name: 'Remove' }).click()
    await press(page, 'End the trade')
    await see(page, 'est is no longer a partner')
    await press(page, 'Add a partner')
    await page.getByLabel('Their line').fill('est')
    await press(page, /^Add$/)
    await see(page, 'a part is missing')
    await look(page, 'add-partner')
    await page.getByLabel('Their line').fill((await est.partners('key')).stdout)
    await press(page, /^Add$/)
    await card.getByRole('button', { name: 'Change' }).click()
    await page.getByLabel('Units that it may hold').fill('7')
    await press(page, 'Save')
    await see(page, '0 of 7')
  })
})
