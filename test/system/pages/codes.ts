/** What happens around the code at the checkout: mistakes, a mail server that is down, older accounts. */
import { expect, it, onTestFinished } from 'vitest'
import { createBuyerClient } from '../../../buyer/api.ts'
import { goodCard } from '../../../operations/demo/people.ts'
import { signUpUnproven } from '../../e2e/account/accounts-of-old.ts'
import { inUs, newShop } from '../../e2e/checkout/shopping.ts'
import { codeSentTo, linkIn, type Mailbox } from '../../e2e/mail/mailbox.ts'
import { emailOf, follow, logIn, look, password, press, see, type Visit } from './browser.ts'
import { askForCode, enterWithCode, giveAddress, newUsername } from './shopping.ts'

export function codeTests(visit: () => Visit, mailbox: () => Mailbox): void {
  const openShop = (path: string) => visit().windows.open(visit().cluster.report.buyers[0] + path)

  async function atCheckoutAsGuest() {
    const page = await openShop(`/items/${(await newShop(visit().cluster)).itemId}`)
    await press(page, 'Add to cart')
    await follow(page, 'Go to cart')
    await follow(page, 'Check out')
    return page
  }

  it('a typo, a reload and a wrong code lose nothing [A18, A21]', async () => {
    const [page, name] = [await atCheckoutAsGuest(), newUsername()]
    await askForCode(page, `${name}@müler.example`)
    await press(page, 'Change the address')
    expect(await page.getByLabel('Email', { exact: true }).inputValue()).toContain('@müler')
    const email = emailOf(name)
    await askForCode(page, email)
    const code = await codeSentTo(mailbox(), email)
    await page.reload()
    await page.getByLabel('6-digit code').fill(code === '000000' ? '000001' : '000000')
    await press(page, 'Continue')
    await see(page, 'You can try 2 more times.')
    await look(page, 'code-wrong')
    await press(page, 'Send it again')
    expect(await codeSentTo(mailbox(), email)).toBe(code)
    await page.getByLabel('6-digit code').fill(code)
    await press(page, 'Continue')
    await see(page, 'Total (1 item)')
  })

  it('the shop offers a username while the mail server is down [A22]', async () => {
    const [page, username] = [await atCheckoutAsGuest(), newUsername()]
    mailbox().answer = (_, to) => (to === emailOf(username) ? 451 : undefined)
    const mend = (): void => {
      mailbox().answer = () => undefined
    }
    onTestFinished(mend)
    await page.getByLabel('Email', { exact: true }).fill(emailOf(username))
    await press(page, 'Email me a code')
    await see(page, 'No email can be sent at the moment. You can go on with a username')
    expect(await page.getByLabel('Email', { exact: true }).inputValue()).toBe(emailOf(username))
    await look(page, 'code-no-mail')
    await page.getByLabel('Username').fill(username)
    await page.getByLabel('Password').fill(password)
    await press(page, 'Create account')
    await giveAddress(page)
    await press(page, /^Pay \$/)
    await see(page, 'Order confirmed')

    mend()
    const later = await openShop('/orders')
    await enterWithCode(later, mailbox(), emailOf(username))
    await see(later, 'Are orders missing?')
    await later.goto(page.url())
    await see(later, 'Page not found')
    await see(later, 'Are orders missing?')
  })

  it('an account without a password sets one with a code [A9]', async () => {
    const [page, email] = [await openShop('/account'), emailOf(newUsername())]
    await enterWithCode(page, mailbox(), email)
    await press(page, 'Set a password')
    await press(page, 'Email me a code')
    await page.getByLabel('6-digit code').fill(await codeSentTo(mailbox(), email))
    await page.getByLabel('New password').fill(password)
    await look(page, 'code-set-password')
    await press(page, 'Save password')
    await see(page, 'Your password is set.')
    await press(page, 'Log out')
    await logIn(page, email)
  })

  it('an unproven account is offered the code [A19]', async () => {
    const [page, email] = [await openShop('/account'), emailOf(newUsername())]
    await signUpUnproven(visit().cluster, email)
    await logIn(page, email)
    await see(page, 'Confirm it, or change it if it is mistyped.')
    await look(page, 'code-unproven')
    await press(page, 'Confirm with a code')
    await press(page, 'Email me a code')
    await page.getByLabel('6-digit code').fill(await codeSentTo(mailbox(), email))
    await press(page, 'Confirm my address')
    await see(page, /^Confirmed$/)
  })

  it('a code points to the orders of an unproven account, and her card resets it [A20]', async () => {
    const { cluster } = visit()
    const [page, email] = [await openShop('/orders'), emailOf(newUsername())]
    await signUpUnproven(cluster, email)
    const buyer = createBuyerClient({ servers: cluster.report.buyers })
    await buyer.login({ username: email, password })
    await buyer.addToCart((await newShop(cluster)).itemId, 1)
    await buyer.buy(await buyer.setDelivery({ address: inUs }), goodCard)
    await mailbox().waitFor(email, 'News')
    await enterWithCode(page, mailbox(), email)
    await see(page, 'Are orders missing? Another account has ordered with')
    await look(page, 'code-other-orders')
    await press(page, 'Log out')
    await buyer.askForPasswordReset({ usernameOrEmail: email })
    const mails = [await mailbox().waitFor(email, 'Reset'), await mailbox().waitFor(email, 'Reset')]
    await page.goto(linkIn(mails.find(({ text }) => text.includes('four digits')) ?? { text: '' }))
    await page.getByLabel('New password').fill('a new password')
    await press(page, 'Set the password')
    await page.getByLabel('Last four digits').fill('1111')
    await press(page, 'Set the password')
    await see(page, 'No order of this account was paid with a card that ends in these digits.')
    await look(page, 'code-card-digits')
    await page.getByLabel('Last four digits').fill('4242')
    await press(page, 'Set the password')
    await follow(page, 'Log in with the new password')
    await logIn(page, email, 'a new password')
    await see(page, '12 Main Street')
  })
}
