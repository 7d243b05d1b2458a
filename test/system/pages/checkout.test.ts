/** Delivery, orders, refunds, reviews and the queue in Chromium. Its server has one turn. */
import type { Page } from 'playwright-core'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { until } from '../../../platform/until.ts'
import { begin, type Market, offer, openMarket, rule } from '../../e2e/checkout/market.ts'
import { holdTurn, oneTurn } from '../../e2e/checkout/turn.ts'
import { usd } from '../../../operations/demo/people.ts'
import { command } from '../../e2e/commands.ts'
import { buyCart, newBuyer, newSeller } from '../../e2e/people.ts'
import { needs } from '../../../platform/testing/needs.ts'
import { follow, logIn, look, press, see, useWindows } from './browser.ts'
import { browser } from './chromium.ts'
import { formTests } from './forms.ts'
import { deliveryTests } from './shop-delivery.ts'
import { orderTests } from './shop-orders.ts'
import { atCheckout, newUsername } from './shopping.ts'

const totalOn = (page: Page) => page.getByText(/^Total \(/).textContent()

describe('in a browser', needs(browser), () => {
  let cluster: Market
  const windows = useWindows()
  const visit = () => ({ cluster, windows })

  beforeAll(async () => {
    const flags = ['--customers', '1', '--products', '1', '--sellers', '1', '--buyers', '1']
    cluster = await openMarket(flags, oneTurn)
  })
  afterAll(() => cluster?.remove())

  describe('delivery', () => deliveryTests(visit))
  describe('forms', () => formTests(visit))
  describe('orders', () => orderTests(visit))

  it('an item, the cart and a purchase show what was bought together [B1]', async () => {
    const seller = await newSeller(cluster.report)
    const [tent, mat] = [
      await offer(seller, { name: 'Tent' }),
      await offer(seller, { name: 'Mat' }),
    ]
    const camper = await newBuyer(cluster.report)
    for (const { id } of [tent, mat]) await camper.addToCart(id, 1)
    await buyCart(camper)
    const page = await atCheckout(visit(), tent.id)
    const shelf = page.getByRole('region', { name: 'Frequently bought together' })
    await follow(page, 'Edit cart')
    await shelf.getByText('Mat').waitFor()
    await look(page, 'shop-cart-together')
    await follow(page, 'Check out')
    await press(page, /^Pay/)
    await see(page, 'Order confirmed')
    await look(page, 'shop-thanks-together')
    await shelf.getByText('Mat').click()
    await shelf.getByText('Tent').waitFor()
    await look(page, 'shop-item-together')
  })

  it('a seller refunds at the desk, and the buyer sees it [R4]', async () => {
    const [sellerName, buyerName] = [newUsername(), newUsername()]
    const seller = await newSeller(cluster.report, sellerName)
    const item = await offer(seller, { name: 'Teapot', price: usd(2_500) })
    const buyer = await newBuyer(cluster.report, buyerName)
    await buyer.addToCart(item.id, 3)
    await buyCart(buyer)
    const desk = await windows.open(`${cluster.report.sellers[0]}/sales`)
    await logIn(desk, sellerName)
    await press(desk, /^Refund .Teapot/)
    await desk.getByLabel('Quantity', { exact: true }).fill('4')
    await see(desk, 'Enter a number from 1 to 3.')
    await desk.getByLabel('Quantity', { exact: true }).fill('2')
    await press(desk, 'Back on sale')
    await look(desk, 'desk-refund')
    await press(desk, 'Refund $50.00')
    await see(desk, '2 refunded')
    await desk.getByRole('dialog').waitFor({ state: 'detached' })
    await look(desk, 'desk-refunded')
    await expect.poll(() => buyer.getItem(item.id)).toMatchObject({ quantity: 4 })

    const shop = await windows.open(`${cluster.report.buyers[0]}/purchases`)
    await logIn(shop, buyerName)
    await see(shop, 'Partially refunded')
    await see(shop, /\$50.00 went back to your card, for 2 × .Teapot/)
    await look(shop, 'shop-refunded')
  })

  it('a buyer sees the place in the queue, and then the purchase [W3]', async () => {
    const item = await offer(await newSeller(cluster.report), { name: 'Concert ticket' })
    const page = await atCheckout(visit(), item.id)
    const release = await holdTurn(cluster, item.id)
    const earlier = await newBuyer(cluster.report)
    const { id } = await begin(earlier, item.id)
    await until(async () => (await earlier.getPurchase(id)).state === 'queued', 'another one waits')
    await press(page, /^Pay/)
    await see(page, 'Your place is 2.')
    await look(page, 'shop-queue')
    release()
    await see(page, 'Order confirmed')
  })

  it('a buyer sees that a purchase is being checked, and what became of it [G4, G6]', async () => {
    await cluster.useRules(rule('true', 'review'))
    const item = await offer(await newSeller(cluster.report), { name: 'Gold watch' })
    const endings = {
      approve: 'Order confirmed',
      refuse: 'we cannot accept this purchase. You were not',
    }
    for (const [decision, ending] of Object.entries(endings)) {
      const page = await atCheckout(visit(), item.id)
      await press(page, /^Pay/)
      await see(page, 'We are reviewing your order')
      if (decision === 'approve') await look(page, 'shop-review')
      await command(cluster, 'screening', decision, page.url().split('/').at(-1) ?? '')
      await see(page, ending)
      if (decision === 'refuse') await look(page, 'shop-refused')
    }
  })

  it('two devices share a cart, and do not pay for it twice [C15, P19]', async () => {
    await cluster.useRules(rule('true', 'review'))
    const seller = await newSeller(cluster.report)
    const [watch, strap] = [
      await offer(seller, { name: 'Watch' }),
      await offer(seller, { name: 'Strap' }),
    ]
    const username = newUsername()
    const phone = await atCheckout(visit(), watch.id, username)
    const laptop = await windows.open(`${cluster.report.buyers[0]}/cart`)
    await logIn(laptop, username)
    await see(laptop, 'Total (1 item)')
    await phone.goto(`${cluster.report.buyers[0]}/items/${strap.id}`)
    // The merge after the change fails. A save instead would wipe what other devices have added.
    const writes: string[] = []
    await phone.route(/\/v1\/cart\/\w+$/, (route) => {
      const isRefused = writes.at(-1) === 'items'
      writes.push(route.request().url().split('/').at(-1) ?? '')
      const refusal = { status: 409, json: { code: 'QUANTITY_LIMIT' } }
      return isRefused ? route.fulfill(refusal) : route.fallback()
    })
    await press(phone, 'Add to cart')
    await follow(phone, 'Go to cart')
    await see(phone, 'Total (2 items)')
    await expect.poll(() => writes.length).toBeGreaterThan(3)
    expect(writes.slice(0, 4)).toEqual(['merge', 'items', 'merge', 'merge'])
    await press(laptop, /^Remove .Watch/)
    await laptop.getByRole('button', { name: /^Remove .Strap/ }).waitFor()
    await expect.poll(async () => (await phone.reload()) && totalOn(phone)).toBe('Total (1 item)')
    await follow(laptop, 'Check out')
    await see(laptop, 'Test card')
    await follow(phone, 'Check out')
    await press(phone, /^Pay/)
    await see(phone, 'We are reviewing your order')
    const address = phone.url()

    await press(phone, 'Log out')
    await logIn(phone, username)
    await follow(phone, 'Cart')
    await see(phone, /Strap. is already being bought/)
    expect(await phone.getByRole('link', { name: 'Check out' }).count()).toBe(0)
    await look(phone, 'shop-cart-being-bought')
    await press(phone, 'Buy it again')
    await follow(phone, 'Check out')
    await press(phone, /^Pay/)
    await see(phone, 'We are reviewing your order')
    expect(phone.url()).not.toBe(address)

    // This page has shown the cart since before the first purchase.
    await command(cluster, 'screening', 'approve', address.split('/').at(-1) ?? '')
    await until(async () => (await seller.listSales()).items.length === 1, 'it is sold')
    await command(cluster, 'screening', 'refuse', phone.url().split('/').at(-1) ?? '')
    await see(phone, 'Failed')
    await press(laptop, /^Pay/)
    await see(laptop, 'This was already bought')
    await laptop.waitForURL(address)
    expect((await seller.listSales()).items).toHaveLength(1)
  })
})
