/** What buyers do in the shop. The first test finds it empty, and adds the demo items. */
import { expect, it } from 'vitest'
import { createBuyerClient } from '../../../buyer/api.ts'
import { usd } from '../../../operations/demo/people.ts'
import { codeSentTo, type Mailbox } from '../../e2e/mail/mailbox.ts'
import { newBuyer, newSeller } from '../../e2e/people.ts'
import { putUp } from '../../e2e/rules/asking.ts'
import {
  createAccount,
  emailOf,
  follow,
  logIn,
  look,
  password,
  phone,
  press,
  see,
  type Visit,
} from './browser.ts'
import {
  atCheckout,
  checkOut,
  giveAddress,
  newUsername,
  payDespite,
  reloadUntil,
  showsPicture,
} from './shopping.ts'

export function shopTests(visit: () => Visit, mailbox: () => Mailbox): void {
  it('says so when it is empty, and has pictures after ./agora seed', async () => {
    const { cluster, windows } = visit()
    const page = await windows.open(cluster.report.buyers[0] ?? '')
    await see(page, 'Nothing is for sale yet')
    await look(page, 'shop-front-empty')
    expect((await cluster.agoraMeanwhile(['seed'])).status).toBe(0)
    const categories = page.locator('.categories a')
    await reloadUntil(page, async () => (await categories.count()) === 7 && showsPicture(page))
    expect(await page.locator('.tiles .drawn').count()).toBe(0)
    expect(await categories.allTextContents()).not.toContain('Other')
  })

  it('sells to a stranger with a phone, who finds a shop by its name and signs up last', async () => {
    const page = await visit().windows.open(visit().cluster.report.buyers[0] ?? '')
    const lookOnPhone = (name: string) => look(page, name).then(() => page.setViewportSize(phone))
    await page.setViewportSize(phone)
    await page.getByRole('searchbox').fill('second attic')
    await follow(page, 'The Second Attic')
    await page.waitForURL('**/shops/*')
    await follow(page, 'Record Player')
    await press(page, 'Add to cart')
    await see(page, 'You have 1 in your cart')
    await page.goto(`${visit().cluster.report.buyers[0]}/items/2-1`)
    await press(page, 'Add to cart')
    await follow(page, 'Go to cart')
    await page
      .getByRole('group', { name: /Trail Shoe/ })
      .getByLabel('Increase quantity')
      .click()
    await see(page, 'Subtotal (3 items)')
    await see(page, 'Shipping is calculated at checkout.')
    await expect
      .poll(() => page.locator('.sender').allTextContents())
      .toEqual(['Sold by The Second Attic', 'Sold by North Lane Outfitters'])
    await lookOnPhone('shop-guest-cart')
    await follow(page, 'Check out')
    await see(page, 'We will send you a code.')
    await lookOnPhone('shop-guest-checkout')
    const username = newUsername()
    await createAccount(page, username)
    await giveAddress(page)
    await see(page, 'Total (3 items)')
    await press(page, /^Pay \$/)
    await see(page, 'Order confirmed')
    const buyer = createBuyerClient({ servers: visit().cluster.report.buyers })
    await buyer.login({ username, password })
    const lines = (await buyer.listOrders()).items.flatMap((order) => order.lines)
    expect(lines.map(({ name, quantity }) => `${quantity} ${name.split(',')[0]}`).sort()).toEqual([
      '1 Record Player',
      '2 Trail Shoe',
    ])
  })

  it('searches as one types and filters, without an account [V1]', async () => {
    const { cluster, windows } = visit()
    const page = await windows.open(cluster.report.buyers[0] ?? '')
    const names = () => page.locator('.tiles .name').allTextContents()
    await page.getByRole('searchbox').pressSequentially('kettl')
    await expect.poll(names).toContain('Copper Kettle')
    const kettle = page.locator('.tiles li', { hasText: 'Copper Kettle' })
    expect(await kettle.locator('.price').textContent()).toBe('from $89.50')
    await page.getByLabel('Price from').fill('90')
    await expect.poll(() => kettle.locator('.price').textContent()).toBe('$96.66')
    await page.getByLabel('Price up to').fill('99')
    await expect.poll(names).toEqual(['Copper Kettle'])
    await page.getByRole('searchbox').fill('copper')
    await page.getByLabel('Category').selectOption('Books')
    await page.getByLabel('Price from').fill('a lot')
    await see(page, 'No results')
    await look(page, 'shop-search-empty')
    await follow(page, 'Show all items')
    await press(page, 'Show more')
    await expect
      .poll(
        async () =>
          new Set(await page.locator('.tiles a').evaluateAll((links) => links.map(String))).size,
      )
      .toBe(48)
    await page.getByRole('searchbox').fill('travel')
    await expect.poll(names).toContain('Night Trains')
    await look(page, 'shop-search')
    await page.goto(`${cluster.report.buyers[0]}/items/2-999999`)
    await see(page, 'Page not found')
    await look(page, 'shop-not-found')
    await page.goto(`${cluster.report.buyers[0]}/items/%E0`)
    await see(page, 'Page not found')
  })

  it('sells to someone who has only a keyboard', async () => {
    const { cluster, windows } = visit()
    const page = await windows.open(cluster.report.buyers[0] ?? '')
    const { keyboard } = page
    const focused =
      '(({ ariaLabel, labels, textContent }) => ariaLabel ?? labels?.[0]?.textContent ?? textContent)(document.activeElement)'
    const tabTo = async (name: string, key = 'Tab') => {
      await page
        .getByText(name)
        .or(page.getByLabel(name))
        .filter({ visible: true })
        .first()
        .waitFor()
      for (let left = 100; (await page.evaluate(focused)) !== name; left -= 1) {
        expect(left, `the keyboard reaches ${name}`).toBeGreaterThan(0)
        await keyboard.press(key)
      }
    }
    const use = (name: string, key?: string) => tabTo(name, key).then(() => keyboard.press('Enter'))
    await tabTo('Search')
    await keyboard.type('trail shoe')
    await see(page, /Results for “.trail shoe/)
    await use('Trail Shoe')
    // It chooses nothing for the buyer, but leads to the picker.
    await use('Add to cart')
    await see(page, /First choose: .Colour/)
    await keyboard.press('ArrowRight')
    await page.waitForURL('**/items/2-2')
    await keyboard.press('ArrowLeft')
    await page.waitForURL('**/items/2-1')
    await expect.poll(() => page.title()).toBe('Trail Shoe, red · Agora')
    await use('Add to cart')
    for (const name of ['Go to cart', 'Check out']) await use(name)
    await tabTo('Email')
    const email = emailOf(newUsername())
    await keyboard.type(`${email}\n`)
    await expect.poll(() => page.evaluate('document.activeElement.name')).toBe('code')
    await keyboard.type(`${await codeSentTo(mailbox(), email)}\n`)
    const street = { 'Full name': 'Ada', Country: 'Canada', 'Street address': '12 Main Street' }
    const place = { City: 'Banff', Province: 'AB', 'Postal code': 'T1L 1A1' }
    for (const [label, text] of Object.entries({ ...street, ...place })) {
      await tabTo(label)
      await keyboard.type(text)
    }
    for (const name of ['Use this address', 'Pay $95.90']) await use(name)
    await see(page, 'Order confirmed')
  })

  it('explains what has changed about a cart, and a card that is declined', async () => {
    const { cluster, windows } = visit()
    const seller = await newSeller(cluster.report)
    const offers = [
      { name: 'مصباح طاولة نحاسي (كبير) 40', keywords: ['lamp'], category: 6 },
      {
        name: 'Donaudampfschifffahrtsgesellschaftskapitänsmützenaufbewahrungsschachtel'.padEnd(
          200,
          'n',
        ),
        keywords: ['hat'],
        category: 2,
      },
      { name: 'כיסא עץ אלון', keywords: ['chair'], category: 42 },
      { name: 'Tent for two', keywords: [], category: 5 },
    ]
    const ids: string[] = []
    for (const offer of offers)
      ids.push((await putUp(seller, { ...offer, price: usd(1_000), quantity: 3 })).id)
    const [risen = '', short = '', gone = '', fallen = ''] = ids
    const page = await windows.open(`${cluster.report.buyers[0]}/cart`)
    await createAccount(page, newUsername())
    await see(page, 'Your cart is empty')
    await look(page, 'shop-cart-empty')
    await follow(page, 'Orders')
    await see(page, 'No orders yet')
    await look(page, 'shop-purchases-empty')
    for (const id of ids) {
      await page.goto(`${cluster.report.buyers[0]}/items/${id}`)
      await press(page, 'Increase quantity')
      await press(page, 'Add to cart')
      await see(page, 'You have 2 in your cart')
      if (id === short) await look(page, 'shop-item-long-name')
    }
    await follow(page, 'Agora')
    await reloadUntil(page, () => page.getByText('Best sellers').isVisible())
    await look(page, 'shop-front')
    await seller.changePrice(risen, usd(1_200))
    await seller.changeUnits(short, -2)
    await seller.removeItems([gone])
    await seller.changePrice(fallen, usd(800))
    await follow(page, 'Cart')
    await see(page, 'The price has gone up from $10.00 to $12.00.')
    await see(page, 'The price has gone down from $10.00 to $8.00.')
    await look(page, 'shop-cart-problems')
    for (const way of ['Accept the new price', 'Change to 1', 'Remove']) await press(page, way)
    await checkOut(page)
    await page.getByLabel('Test card').selectOption('4000 0000 0000 9995')
    await press(page, 'Pay $50.00')
    await see(page, 'You were not charged.')
    await look(page, 'shop-checkout-declined')
    await page.getByLabel('Test card').selectOption({ index: 0 })
    await press(page, 'Pay $50.00')
    await see(page, 'Order confirmed')
    await follow(page, 'View all orders')
    await see(page, 'Failed')
    await look(page, 'shop-purchases')
  })

  it('keeps the cart when the session ends, and goes on after a login', async () => {
    const { cluster } = visit()
    const username = newUsername()
    const page = await atCheckout(visit(), '2-2', username)
    await look(page, 'shop-checkout')
    const elsewhere = createBuyerClient({ servers: cluster.report.buyers })
    await elsewhere.login({ username, password })
    await payDespite(page, () => elsewhere.endOtherSessions())
    await see(page, 'Your session has ended')
    await look(page, 'shop-login')
    await logIn(page, username)
    await see(page, 'Order confirmed')
    expect((await elsewhere.listOrders()).items).toMatchObject([{ address: { city: 'Boulder' } }])
  })

  it('does not pay for somebody else who logs in at the checkout', async () => {
    const { report } = visit().cluster
    const [first, second] = [newUsername(), newUsername()]
    const other = await newBuyer(report, second)
    await other.addToCart('2-2', 1)
    await other.saveCart()
    const page = await atCheckout(visit(), '2-2', first)
    const elsewhere = createBuyerClient({ servers: report.buyers })
    await elsewhere.login({ username: first, password })
    await payDespite(page, () => elsewhere.endOtherSessions())
    await see(page, 'Your session has ended')
    const sent: string[] = []
    page.on('request', (request) => sent.push(`${request.method()} ${request.url()}`))
    await logIn(page, second)
    await giveAddress(page)
    await page.getByRole('button', { name: /^Pay \$/ }).waitFor()
    expect(sent.filter((request) => /^POST .*purchases$/.test(request))).toEqual([])
    expect((await other.listPurchases()).items).toEqual([])
  })

  it('sells the last unit once, when it is bought in two windows at once [P2, P9]', async () => {
    const seller = await newSeller(visit().cluster.report)
    const { id } = await putUp(seller, { name: 'The last lamp', quantity: 1 })
    const pages = [await atCheckout(visit(), id), await atCheckout(visit(), id)]
    await Promise.all(pages.map((page) => press(page, /^Pay/)))
    const outcomes = pages.map((page) =>
      page.getByText(/Order confirmed|You were not charged/).textContent(),
    )
    expect((await Promise.all(outcomes)).sort()).toEqual([
      'Order confirmed',
      'The last lamp has sold out. You were not charged.',
    ])
    expect((await seller.listSales()).items).toHaveLength(1)
  })
}
