/** A cart before an account, and how it joins the buyer's. */
import type { Page } from 'playwright-core'
import { expect, it } from 'vitest'
import { usd } from '../../../operations/demo/people.ts'
import { until } from '../../../platform/until.ts'
import { newBuyer, newSeller } from '../../e2e/people.ts'
import { putUp } from '../../e2e/rules/asking.ts'
import { follow, look, press, see, submitLogin, type Visit } from './browser.ts'
import { checkOutAsNew, newUsername, reloadUntil } from './shopping.ts'

export function guestCartTests(visit: () => Visit): void {
  const at = (path: string): string => visit().cluster.report.buyers[0] + path

  async function add(page: Page, id: string, quantity: number): Promise<void> {
    await page.goto(at(`/items/${id}`))
    for (let more = 1; more < quantity; more += 1) await press(page, 'Increase quantity')
    await press(page, 'Add to cart')
    await see(page, `You have ${quantity} in your cart`)
  }

  it('joins a saved cart once, although two tabs log in and an answer is lost', async () => {
    const { report } = visit().cluster
    const seller = await newSeller(report)
    const offer = async (name: string) =>
      (await putUp(seller, { name, price: usd(1_000), quantity: 9 })).id
    const [cup, plate, spoon] = [await offer('Cup'), await offer('Plate'), await offer('Spoon')]
    const username = newUsername()
    const buyer = await newBuyer(report, username)
    await buyer.addToCart(cup, 1)
    await buyer.saveCart()

    const page = await visit().windows.open(at('/cart'))
    await page.evaluate(`localStorage.setItem('agora guest cart', '[{"itemId":')`)
    const [other] = await Promise.all([page.waitForEvent('popup'), page.evaluate('void open()')])
    other.setDefaultTimeout(120_000)
    await other.goto(at('/cart'))
    await see(other, 'Your cart is empty')
    await add(page, cup, 1)
    await add(page, plate, 3)
    await add(page, spoon, 1)
    await other.getByRole('group', { name: /Cup/ }).getByLabel('Increase quantity').click()
    await see(page, /^6$/)
    await seller.changePrice(cup, usd(1_200))
    await seller.changeUnits(plate, -7)
    await seller.removeItems([spoon])
    // The cache renews each item by itself.
    const changes = ['This has sold out', 'Only 2 left, and you have 3 in your cart.', '$64.00']
    await reloadUntil(other, async () => {
      const text = await other.getByRole('main').innerText()
      return changes.every((change) => text.includes(change))
    })
    await look(other, 'shop-guest-cart-problems')

    // Both logins succeed before either tab hears of one. The first addition gets no answer.
    let [sessions, additions] = [0, 0]
    await page.context().route('**/v1/sessions', async (route) => {
      const response = await route.fetch()
      sessions += 1
      await until(() => sessions === 2)
      await route.fulfill({ response })
    })
    await page.context().route('**/v1/cart/items', async (route) => {
      await route.fetch()
      additions += 1
    })
    for (const tab of [page, other]) {
      await tab.goto(at('/checkout'))
      await submitLogin(tab, username)
    }
    await until(() => additions > 0)
    await page.context().unrouteAll({ behavior: 'ignoreErrors' })
    await Promise.all([page.reload(), other.reload()])
    for (const tab of [page, other]) {
      await see(tab, 'Total (5 items)')
      await see(tab, /Plate.: only 2 left, so 2 of your 3 could be added/)
      await see(tab, /Spoon. was not added to your cart/)
    }
    await look(page, 'shop-checkout-not-joined')
    const { lines } = await buyer.mergeCart()
    expect(lines.map(({ name, quantity }) => `${quantity} ${name}`)).toEqual(['3 Cup', '2 Plate'])

    await press(page, 'Log out')
    await follow(other, 'Cart')
    await see(other, 'Log in to see your saved cart')
    expect(await other.getByText(/Cup|Plate|Spoon/).count()).toBe(0)
  })

  it('sells to a browser that stores nothing', async () => {
    const page = await visit().windows.open(at('/cart'))
    await page.addInitScript(`for (const name of ['localStorage', 'indexedDB'])
      Object.defineProperty(window, name, { get() { throw new DOMException('', 'SecurityError') } })`)
    await add(page, '2-2', 2)
    await follow(page, 'Go to cart')
    await see(page, 'Your browser does not let us save this cart')
    await checkOutAsNew(page)
    await see(page, 'Total (2 items)')
  })
}
