/** The account page, and the links that a real mail server has received. */
import { readFile } from 'node:fs/promises'
import type { Page } from 'playwright-core'
import { expect, it } from 'vitest'
import { createBuyerClient } from '../../../buyer/api.ts'
import { until } from '../../../platform/until.ts'
import { offer } from '../../e2e/checkout/market.ts'
import { linkIn, type Mailbox } from '../../e2e/mail/mailbox.ts'
import { newBuyer, newSeller } from '../../e2e/people.ts'
import {
  createAccount,
  emailOf,
  follow,
  logIn,
  look,
  password,
  press,
  see,
  submitLogin,
  type Visit,
} from './browser.ts'
import { checkOut, newUsername, withCart } from './shopping.ts'

/** In the dialog that is open. */
async function confirmWith(page: Page, given: string, button: string): Promise<void> {
  await page.getByLabel('Current password').fill(given)
  await press(page, button)
}

async function askForLink(page: Page, email: string): Promise<void> {
  await page.getByLabel('Username or email').fill(email)
  await press(page, 'Send me a link')
  await see(page, 'an email is on its way')
}

async function deleteAccount(page: Page): Promise<void> {
  await page.getByLabel('this cannot be undone').check()
  await confirmWith(page, password, 'Delete my account')
}

/** 401 once the client's login has ended. */
const statusOf = (client: { me(): Promise<unknown> }): Promise<number> =>
  client.me().then(
    () => 200,
    (error) => error.status,
  )

export function accountTests(visit: () => Visit, mailbox: () => Mailbox): void {
  const openShop = (path: string) => visit().windows.open(visit().cluster.report.buyers[0] + path)
  const openDesk = (path: string) => visit().windows.open(visit().cluster.report.sellers[0] + path)

  it('a late answer to a logout does not end the next login', async () => {
    const username = newUsername()
    await newSeller(visit().cluster.report, username)
    const desk = await openDesk('/')
    await logIn(desk, username)
    // So the logout never gives up.
    await desk.clock.setFixedTime(Date.now())
    let isHeld = true
    await desk.route('**/v1/sessions/current', async (route) => {
      const response = await route.fetch()
      await until(() => !isHeld, 'the seller has logged in again')
      await route.fulfill({ response })
    })
    await press(desk, 'Log out')
    // The desk's next look at its orders brings the form.
    await see(desk, 'Sign up')
    expect(await desk.getByText('Your session has ended').count()).toBe(0)
    await logIn(desk, username)
    const loggingOut = desk.locator('.account .spinner')
    await loggingOut.waitFor()
    isHeld = false
    await loggingOut.waitFor({ state: 'detached' })
    await follow(desk, 'Stores')
    await see(desk, 'You have no stores')
    await desk.unrouteAll({ behavior: 'ignoreErrors' })
  })

  it('a buyer confirms an address, and resets the password by a mail [A10, A11]', async () => {
    const username = newUsername()
    const address = emailOf(username)
    const page = await openShop('/account')
    await look(page, 'account-login')
    await createAccount(page, username)
    await press(page, 'Add an address')
    await page.getByLabel('Email address', { exact: true }).fill(address)
    await confirmWith(page, password, 'Send the link')
    await see(page, 'Not confirmed yet')
    await look(page, 'account-pending')

    const confirmation = linkIn(await mailbox().waitFor(address, /Confirm/))
    const stranger = await visit().windows.open(confirmation)
    await see(stranger, 'log in to it. If not, close this page.')
    await look(stranger, 'account-confirming')
    await logIn(stranger, username)
    await see(stranger, 'confirm it. If not, close this page.')
    // So far, the page has done no more than the scanner of a mail provider would make it do.
    await page.reload()
    await see(page, 'Not confirmed yet')
    await press(stranger, 'Confirm my address')
    await see(stranger, 'Your address is confirmed.')
    expect(stranger.url()).toMatch(/\/account\/confirm$/)
    await stranger.goto(confirmation)
    await press(stranger, 'Confirm my address')
    await see(stranger, 'This link is used or has expired')
    await page.reload()
    await see(page, /^Confirmed$/)

    await follow(stranger, 'Go to your account')
    await press(stranger, 'Log out')
    await press(stranger, 'Log in with a password')
    await press(stranger, 'Forgot your password?')
    await look(stranger, 'account-forgotten')
    await askForLink(stranger, address)
    const reset = linkIn(await mailbox().waitFor(address, /Reset/))
    await stranger.goto(reset)
    await stranger.getByLabel('New password').fill('short')
    expect(stranger.url()).toMatch(/\/account\/reset$/)
    await press(stranger, 'Set the password')
    await see(stranger, /must be .*8/)
    await look(stranger, 'account-reset')
    const newPassword = 'a much better one'
    await stranger.getByLabel('New password').fill(newPassword)
    await press(stranger, 'Set the password')
    await see(stranger, 'you are logged out on all devices')

    await page.reload()
    await see(page, 'Your session has ended.')
    await stranger.goto(reset)
    await stranger.getByLabel('New password').fill('that of a thief')
    await press(stranger, 'Set the password')
    await see(stranger, 'This link is used or has expired')
    await look(stranger, 'account-link-used')
    await submitLogin(page, address)
    await see(page, 'Wrong username or password.')
    await logIn(page, address, newPassword)
  })

  it('keeps a new seller whose address could not be set', async () => {
    const page = await openDesk('/account')
    const json = { code: 'RATE_LIMITED', detail: 'Too many mails have been asked for' }
    const headers = { 'Retry-After': '3600' }
    await page.route('**/v1/me/email', (route) =>
      route.request().method() === 'PUT'
        ? route.fulfill({ status: 429, headers, json })
        : route.continue(),
    )
    await press(page, 'Sign up')
    await page.getByLabel('Email').fill('ada@example.com')
    await createAccount(page, newUsername())
    await see(page, 'Your account was created, but without your email address. Too many mails')
    await see(page, 'You have not added an email address.')
  })

  it('a seller adds an address, changes the password, and removes the address', async () => {
    const username = newUsername()
    const address = `${username}@example.com`
    const other = await newSeller(visit().cluster.report, username)
    const page = await openDesk('/')
    await logIn(page, username)
    await follow(page, 'Add an email address')
    await press(page, 'Add an address')
    await page.getByLabel('Email address', { exact: true }).fill(address)
    await confirmWith(page, 'a wrong one', 'Send the link')
    await see(page, 'This is not your password.')
    await look(page, 'account-add-address')
    await confirmWith(page, password, 'Send the link')
    await mailbox().waitFor(address, /Confirm/)
    await press(page, 'Resend link')
    await confirmWith(page, password, 'Send the link')
    await page.goto(linkIn(await mailbox().waitFor(address, /Confirm/)))
    await press(page, 'Confirm my address')
    await follow(page, 'Go to your account')
    await see(page, /^Confirmed$/)
    await look(page, 'account-desk')

    await press(page, 'Change password')
    await page.getByLabel('New password').fill('a much better one')
    await confirmWith(page, password, 'Save password')
    await see(page, 'Your password is changed.')
    expect(await statusOf(other)).toBe(401)
    await press(page, 'Remove')
    await confirmWith(page, 'a much better one', 'Remove address')
    await see(page, 'You have not added an email address.')
  })

  it('keeps a buyer logged in unless told otherwise, and ends other logins [S12]', async () => {
    const { report } = visit().cluster
    const username = newUsername()
    const first = await newBuyer(report, username)
    const second = createBuyerClient({ servers: report.buyers })
    await second.login({ username, password })
    const page = await openShop('/account')
    const idleSecondsOfLogin = async (): Promise<number> => {
      const answer = page.waitForResponse(
        (one) =>
          one.ok() && one.request().method() === 'POST' && one.url().endsWith('/v1/sessions'),
      )
      await logIn(page, username)
      return (await (await answer).json()).idleTimeoutSeconds
    }
    expect(await idleSecondsOfLogin()).toBe(30 * 86_400)
    await press(page, 'Log out')
    await press(page, 'Log in with a password')
    await page.getByLabel('Keep me logged in').uncheck()
    expect(await idleSecondsOfLogin()).toBe(300)

    await see(page, 'This browser')
    await press(page, /^Log out .Agora client/)
    await see(page, 'That device is logged out.')
    const statuses = async () => (await Promise.all([first, second].map(statusOf))).sort()
    expect(await statuses()).toEqual([200, 401])
    await press(page, 'Log out all other devices')
    await see(page, 'You are logged out on all other devices.')
    expect(await statuses()).toEqual([401, 401])
  })

  it('a buyer downloads the data, and the deletion waits for an order [A13, A14]', async () => {
    const seller = await newSeller(visit().cluster.report)
    const { page, buyer } = await withCart(visit(), [await offer(seller)])
    await checkOut(page)
    await press(page, /^Pay/)
    await see(page, 'Order confirmed')
    await see(page, 'to get shipping updates')
    await follow(page, 'Your account')
    await see(page, '12 Main Street')
    await look(page, 'account-shop')
    const download = page.waitForEvent('download')
    await press(page, 'Download my data')
    const text = await readFile(await (await download).path(), 'utf8')
    expect(JSON.parse(text).account).toMatchObject({ id: (await buyer.me()).id })
    expect(text).toContain('12 Main Street')

    await press(page, 'Delete account')
    await look(page, 'account-delete')
    await deleteAccount(page)
    await see(page, 'Your account is being deleted.')
    await see(page, 'To be shipped or cancelled')
    await look(page, 'account-waiting')
    await follow(page, /^Order \d+/)
    await see(page, 'Not shipped yet')
    await see(page, 'See what is still open.')
  })

  it('says goodbye to an account that has nothing open [A14]', async () => {
    const username = newUsername()
    const other = await newSeller(visit().cluster.report, username)
    const page = await openDesk('/account')
    await logIn(page, username)
    // These move the button when they arrive.
    await see(page, 'You have not added an email address.')
    await see(page, 'This browser')
    await press(page, 'Delete account')
    await deleteAccount(page)
    await see(page, 'Your account is being erased now')
    await look(page, 'account-goodbye')
    await expect.poll(() => statusOf(other), { interval: 500 }).toBe(401)
  })
}
