/** The settings and the mail in the office. */
import { expect, it, onTestFinished } from 'vitest'
import { settingLimits } from '../../../common/office/settings.ts'
import { goodCard, lamp, signUp } from '../../../operations/demo/people.ts'
import { unknownUser } from '../../../integrations/mail/testing/mail-server.ts'
import { createSellerClient } from '../../../seller/api.ts'
import type { Mailbox } from '../../e2e/mail/mailbox.ts'
import { newBuyer } from '../../e2e/people.ts'
import { follow, logIn, look, password, press, see, type Visit } from './browser.ts'
import { confirm, officeClient, openOffice } from './office-steps.ts'
import { newUsername } from './shopping.ts'

/** A disc on a transparent ground. Its noise makes it hard to compress. */
const largeLogo = `(() => {
  const canvas = Object.assign(document.createElement('canvas'), { width: 1000, height: 1000 })
  const context = canvas.getContext('2d')
  context.arc(500, 500, 480, 0, 7)
  context.clip()
  for (let y = 0; y < 1000; y += 3) for (let x = 0; x < 1000; x += 3) {
    context.fillStyle = 'hsl(' + (280 + x / 12) + ' 60% ' + (20 + 40 * Math.random()) + '%)'
    context.fillRect(x, y, 3, 3)
  }
  return canvas.toDataURL().split(',')[1]
})()`

const terms = `# Returns
You can return what you have bought within 30 days.

- Keep the receipt.
- <b>Nothing</b> here is HTML.`

export function settingsTests(visit: () => Visit, mailbox: () => Mailbox): void {
  it('changes the name, colour, logo and categories, and the shop follows [X8]', async () => {
    const office = await officeClient(visit())
    const shop = await newBuyer(visit().cluster.report)
    onTestFinished(async () => {
      await office.call('DELETE /v1/settings/logo')
      await office.call('PATCH /v1/settings', { name: '', colour: '', categories: [] })
      for (const server of [...visit().cluster.report.buyers, ...visit().cluster.report.sellers]) {
        await expect.poll(async () => (await fetch(server)).text()).not.toContain('Plum Market')
      }
    })
    const page = await openOffice(visit(), '/settings')
    await page.getByLabel('Name', { exact: true }).fill('Plum Market')
    await page.getByLabel('Colour', { exact: true }).fill('plum')
    await press(page, 'Save')
    await see(page, 'This must be a colour such as')
    await page.getByLabel('Pick it').fill('#7a2e8e')
    await press(page, 'Save')
    await expect.poll(() => page.title()).toBe('Settings · Plum Market')

    const logo = page.getByLabel('File of the logo')
    await logo.setInputFiles({ name: 'logo.png', mimeType: 'image/png', buffer: Buffer.from('no') })
    await see(page, 'This file is not a picture')
    const buffer = Buffer.from(await page.evaluate<string>(largeLogo), 'base64')
    expect(buffer.length).toBeGreaterThan(settingLimits.logoBytes)
    await logo.setInputFiles({ name: 'logo.png', mimeType: 'image/png', buffer })
    await page.locator('header .brand img').waitFor()
    await look(page, 'office-settings')
    await expect
      .poll(() => shop.marketplace())
      .toMatchObject({ name: 'Plum Market', colour: '#7a2e8e', logo: expect.any(String) })

    await follow(page, 'Categories')
    await page.getByLabel('Category 1', { exact: true }).fill('Jams')
    await press(page, 'Remove category 2')
    await press(page, 'Add a category')
    await page.getByRole('textbox').last().fill('Saplings')
    await look(page, 'office-categories')
    await press(page, 'Save')
    await see(page, 'The categories are saved.')
    const { categories } = await office.call('GET /v1/settings')
    expect(categories).toContainEqual({ id: 1, name: 'Jams' })
    expect(categories.map(({ id }) => id)).not.toContain(2)
    expect(categories.at(-1)?.name).toBe('Saplings')
  })

  it('writes the front page, which invites sellers until that is turned off [X8]', async () => {
    const { cluster, windows } = visit()
    const office = await officeClient(visit())
    onTestFinished(async () => {
      await office.call('PATCH /v1/settings/front', {
        headline: '',
        text: '',
        picture: '',
        sellWithUs: true,
      })
    })
    const shop = await windows.open(cluster.report.buyers[0] ?? '')
    const invitation = shop.getByRole('link', { name: 'Sell with us' })
    expect(await invitation.getAttribute('href')).toBe(cluster.report.sellers[0])

    const page = await openOffice(visit(), '/settings')
    await follow(page, 'Front page')
    const buffer = Buffer.from(await page.evaluate<string>(largeLogo), 'base64')
    const file = { name: 'market.png', mimeType: 'image/png', buffer }
    await page.getByLabel('File of the picture').setInputFiles(file)
    await see(page, 'The picture is saved.')
    await page.getByLabel('Headline').fill('Made in <b>Riverside</b>')
    await page.getByLabel('Text', { exact: true }).fill('Forty shops, one checkout.')
    await page.getByLabel('Sell with us').uncheck()
    await press(page, 'Save')
    await see(page, 'The front page is saved.')
    await look(page, 'office-front-page')

    await expect
      .poll(async () => (await fetch(shop.url())).text())
      .toContain('Forty shops, one checkout.')
    await shop.reload()
    await shop.locator('.welcome img').waitFor()
    expect(await shop.locator('.welcome h1').textContent()).toBe('Made in <b>Riverside</b>')
    expect(await invitation.count()).toBe(0)
    await look(shop, 'shop-front-welcome')
  })

  it('requires shipping terms and legal details, and the desk says what is missing [X6]', async () => {
    const { cluster, windows } = visit()
    const username = newUsername()
    const seller = createSellerClient({ servers: cluster.report.sellers })
    await signUp(seller, username)
    const { item } = await seller.createItem(lamp)
    const buyer = await newBuyer(cluster.report)
    await buyer.buy(await buyer.addToCart(item.id, 1), goodCard)
    const desk = await windows.open(`${cluster.report.sellers[0]}/`)
    await logIn(desk, username)
    const steps = () =>
      desk.getByRole('region', { name: 'Finish your setup' }).getByRole('link').allTextContents()
    await expect
      .poll(steps)
      .toEqual(['Set shipping rates', 'Enter legal details', 'Enter a bank account'])
    await look(desk, 'desk-remaining-steps')

    const office = await officeClient(visit())
    onTestFinished(
      async () => void (await office.call('PATCH /v1/settings', { sellersNeedSetup: false })),
    )
    const page = await openOffice(visit(), '/settings')
    await press(page, 'Require them')
    await see(page, 'Sellers now need shipping rates and legal details.')
    await look(page, 'office-setup')
    await follow(desk, 'Set shipping rates')
    await press(desk, 'Save rates')
    await see(desk, 'Your shipping rates are saved.')
    await desk.goto(new URL('/items/new', desk.url()).href)
    await see(desk, 'Your products are not for sale until you have legal details.')
    await desk.getByRole('button', { name: 'Publish', disabled: true }).waitFor()
    await look(desk, 'desk-new-held-back')
  })

  it('writes a legal page with a preview, changes it and removes it [X8]', async () => {
    const shop = await newBuyer(visit().cluster.report)
    const page = await openOffice(visit(), '/settings?show=legal')
    await see(page, 'There are no legal pages yet')
    await press(page, 'Add page')
    await page.getByLabel('Title').fill('Conditions générales')
    await page.getByLabel('Text').fill(terms)
    const preview = page.getByRole('region', { name: 'Preview' })
    await preview.getByRole('heading', { name: 'Returns' }).waitFor()
    await preview.getByText('<b>Nothing</b> here is HTML.').waitFor()
    await look(page, 'office-legal-editor')
    // The browser asks first, and Playwright says no.
    await follow(page, 'Overview')
    await press(page, 'Publish')
    // The list replaces the empty state, and with it the button.
    await page.getByRole('region', { name: 'Legal pages' }).waitFor()
    await press(page, 'Add page')
    await page.getByLabel('Address').fill('conditions-generales')
    await see(page, 'Another page has this address.')
    await press(page, 'Cancel')
    await look(page, 'office-legal-pages')

    await press(page, /^Edit /)
    await expect.poll(() => page.getByLabel('Text').inputValue()).toBe(terms)
    await page.getByLabel('Text').fill('All sales are final.')
    await press(page, 'Publish')
    await expect
      .poll(() => shop.legalPage('conditions-generales').catch(() => undefined))
      .toMatchObject({ text: 'All sales are final.' })
    await press(page, /^Remove /)
    await confirm(page, 'Remove it')
    await see(page, 'There are no legal pages yet')
  })

  it('shows a stuck mail, resends one of the outbox, and recovers an account [Z3, Z4, A16]', async () => {
    const { report } = visit().cluster
    const [stuck, refused] = [`${newUsername()}@full.example`, `${newUsername()}@gone.example`]
    const codes = { [stuck]: 452, [refused]: unknownUser }
    const { answer } = mailbox()
    mailbox().answer = (step, to) => (step === 'recipient' ? codes[to] : undefined)
    onTestFinished(() => {
      mailbox().answer = answer
    })
    const buyer = await newBuyer(report)
    await buyer.setEmail({ email: refused, password })
    await (await newBuyer(report)).setEmail({ email: stuck, password })
    const page = await openOffice(visit(), '/mail?show=due')
    await see(page, /^Stuck$/)
    await see(page, /452/)
    await look(page, 'office-mail-due')

    const office = await officeClient(visit())
    await expect
      .poll(async () => (await office.call('GET /v1/outbox')).items[0]?.mail?.to)
      .toBe(refused)
    await follow(page, 'Outbox')
    await page.getByText(`To ${refused}`).click()
    await see(page, /It could not be sent. .*550/)
    await look(page, 'office-outbox')
    const link = page
      .locator('.letter')
      .getByRole('link', { name: /#token=/ })
      .first()
    const href = (await link.getAttribute('href')) ?? ''
    mailbox().answer = answer
    await press(page, 'Send again')
    await mailbox().waitFor(refused, 'Confirm')
    await see(page, 'The outbox is empty')
    const shop = await visit().windows.open(href)
    await logIn(shop, (await buyer.me()).username)
    await press(shop, 'Confirm my address')
    await see(shop, 'Your address is confirmed.')
    expect(await buyer.email()).toMatchObject({ address: refused })

    await buyer.removeEmail({ password })
    await page.goto(new URL(`/buyers/${(await buyer.me()).id}`, page.url()).href)
    await press(page, 'Recover')
    await page.getByLabel('The owner’s address').fill(refused)
    await look(page, 'office-recover')
    await confirm(page, 'Recover')
    await mailbox().waitFor(refused, 'Reset your password')
  })
}
