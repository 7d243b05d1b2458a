/** The office: logging in, and its operators. It also lists the other tests of the office. */
import { describe, expect, it } from 'vitest'
import type { Mailbox } from '../../e2e/mail/mailbox.ts'
import { codesOf } from '../../e2e/office/authenticator.ts'
import { follow, logIn, look, password, press, see, type Visit } from './browser.ts'
import { lookAlikeTests } from './office-look-alikes.ts'
import { moderationTests } from './office-moderation.ts'
import { payoutTests } from './office-payouts.ts'
import { salesTests } from './office-sales.ts'
import { settingsTests } from './office-settings.ts'
import { confirm, ensureOperator, officeClient, openOffice, username } from './office-steps.ts'
import { newUsername } from './shopping.ts'

export function officeTests(visit: () => Visit, mailbox: () => Mailbox): void {
  // It must be the first that makes an operator.
  it('says how to make the first operator, who then logs in and out [X1]', async () => {
    const { cluster, windows } = visit()
    const page = await windows.open(`${cluster.report.office}/record`)
    // An office whose first read is slow serves the usual login.
    const advice = page.getByText('./agora operators add')
    await expect.poll(async () => (await page.reload()) && advice.isVisible()).toBe(true)
    await look(page, 'office-first-login')
    ensureOperator(cluster.report)
    await page.getByLabel('Username').fill(username)
    await page.getByLabel('Password').fill('a wrong one')
    await press(page, 'Log in')
    await see(page, /wrong username or password/i)
    await logIn(page, username)
    await see(page, `Add operator: ${username}`)
    await see(page, 'on the command line')

    await follow(page, 'Overview')
    const hrefOf = (name: string) =>
      page.getByRole('link', { name, exact: true }).getAttribute('href')
    expect(await hrefOf('Shop')).toBe(cluster.report.buyers[0])
    expect(await hrefOf('Desk')).toBe(cluster.report.sellers[0])
    expect(await hrefOf('Cluster')).toBe(cluster.report.clusterPage)
    await press(page, 'Log out')
    await see(page, 'Log in to run the marketplace.')
    expect((await page.goto(`${cluster.report.office}/nonsense`))?.status()).toBe(404)
    await page.goto(`${cluster.report.office}/orders/nonsense`)
    await logIn(page, username)
    await see(page, 'Page not found')
  })

  it('asks for the login when the session has ended, and goes on with what was typed', async () => {
    const [second, third] = [newUsername(), newUsername()]
    const first = await openOffice(visit(), '/settings?show=operators')
    await press(first, 'Add an operator')
    await first.getByLabel('Username').fill(second)
    await first.getByLabel('First password').fill('short')
    await press(first, 'Add')
    await see(first, /^This must/)
    await look(first, 'office-add-operator')
    await first.getByLabel('First password').fill(password)
    await confirm(first, 'Add')

    const { cluster, windows } = visit()
    const openAsSecond = async () => {
      const page = await windows.open(`${cluster.report.office}/settings?show=operators`)
      await logIn(page, second)
      return page
    }
    const [page, elsewhere] = [await openAsSecond(), await openAsSecond()]
    await press(page, 'Add an operator')
    await page.getByLabel('Username').fill(third)
    await page.getByLabel('First password').fill(password)
    await press(elsewhere, 'Change your password')
    await elsewhere.getByLabel('Current password').fill(password)
    await elsewhere.getByLabel('New password').fill('another good password')
    await confirm(elsewhere, 'Save password')

    // Unless the page has noticed already, and asks.
    await page.evaluate("document.querySelector('main dialog form').requestSubmit()")
    const login = page.getByRole('dialog', { name: 'Log in to continue' })
    await login.getByLabel('Password').fill('another good password')
    await look(page, 'office-session-ended')
    await login.getByLabel('Password').press('Enter')
    await see(page, /is an operator\./)

    await first.reload()
    await see(first, third)
    await look(first, 'office-operators')
    for (const name of [second, third]) {
      await press(first, new RegExp(`^Remove .${name}`))
      await confirm(first, 'Remove')
    }
    const { items } = await (await officeClient(visit())).call('GET /v1/operators')
    expect(items).toMatchObject([{ username }])
  })

  it('turns one-time codes on, asks for one at the login, and turns them off [X1]', async () => {
    const { cluster, windows } = visit()
    const [client, name] = [await officeClient(visit()), newUsername()]
    await client.call('POST /v1/operators', { username: name, password })
    const page = await windows.open(`${cluster.report.office}/settings?show=operators`)
    await logIn(page, name)
    const code = page.getByLabel('One-time code', { exact: true })
    const prove = async (totpCode: string) => {
      await page.getByLabel('Current password').fill(password)
      await code.fill(totpCode)
    }
    const shownCodes = async () => {
      await press(page, 'Turn on two-step authentication')
      return codesOf((await page.locator('dialog code').innerText()).replaceAll(' ', ''))
    }

    const former = await shownCodes()
    await expect
      .poll(() => page.evaluate("document.querySelector('dialog img').naturalWidth"))
      .toBeGreaterThan(0)
    await prove(former.first)
    await look(page, 'office-totp-on')
    await confirm(page, 'Turn on')
    await press(page, 'Turn off two-step authentication')
    await prove(former.next)
    await confirm(page, 'Turn off')

    const { first, next } = await shownCodes()
    await prove(first)
    await confirm(page, 'Turn on')
    await press(page, 'Log out')
    await page.getByLabel('Username').fill(name)
    await page.getByLabel('Password').fill(password)
    await press(page, 'Log in')
    await page.locator('[name=code]:focus').fill(first)
    await press(page, 'Log in')
    await see(page, 'This code is wrong, or was used already.')
    await look(page, 'office-totp-login')
    await code.fill(`${next.slice(0, 3)} ${next.slice(3)}`)
    await press(page, 'Log in')
    await see(page, 'Turn off two-step authentication')
    await look(page, 'office-totp-operators')
    for (const opener of ['Change your password', 'Add an operator']) {
      await press(page, opener)
      await code.waitFor()
      await press(page, 'Cancel')
    }
    await client.call('DELETE /v1/operators/{username}', name)
  })

  describe('moderation', () => moderationTests(visit))
  describe('names', () => lookAlikeTests(visit))
  describe('sales', () => salesTests(visit))
  describe('payouts', () => payoutTests(visit))
  describe('settings and mail', () => settingsTests(visit, mailbox))
}
