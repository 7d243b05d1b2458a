/** What a buyer sees of orders, and does with them. Nobody reloads a page. */
import type { Page } from 'playwright-core'
import { expect, it } from 'vitest'
import { usd } from '../../../operations/demo/people.ts'
import { offer } from '../../e2e/checkout/market.ts'
import { newSeller } from '../../e2e/people.ts'
import { follow, logIn, look, phone, press, see, seeLater, type Visit } from './browser.ts'
import { confirm } from './office-steps.ts'
import { checkOut, newUsername, withCart } from './shopping.ts'

const terms = { zones: [{ countries: ['US'], first: usd(500), further: usd(100) }] }

export function orderTests(visit: () => Visit): void {
  it('on a phone: one of two sellers ships, the other cancels, and the buyer sees both', async () => {
    const { cluster, windows } = visit()
    const names = [newUsername(), newUsername()] as const
    const [tailor, potter] = [
      await newSeller(cluster.report, names[0]),
      await newSeller(cluster.report, names[1]),
    ]
    for (const seller of [tailor, potter]) await seller.setShipping(terms)
    const shirt = await offer(tailor, { name: 'Linen Shirt', price: usd(3_000) })
    const vase = await offer(potter, { name: 'Blue Vase', price: usd(2_000) })
    const { page } = await withCart(visit(), [shirt, vase])
    await page.setViewportSize(phone)
    await page.clock.install()
    await checkOut(page)
    await press(page, 'Pay $60.00')
    await see(page, 'Not shipped yet')

    const trackingNumber = '9400 1000 0000 0000 0000 00'
    const desk = await windows.open(cluster.report.sellers[0] ?? '')
    await desk.setViewportSize(phone)
    await logIn(desk, names[0])
    await press(desk, 'Ship')
    await desk.getByLabel('Carrier').fill('USPS')
    await desk.getByLabel('Tracking number').fill(trackingNumber)
    await press(desk, 'Mark as shipped')
    await see(desk, 'is shipped.')
    const carrierUrl = 'https://tools.usps.com/go/TrackConfirmAction?tLabels=9400100000000000000000'
    const linkOn = (site: Page) =>
      site.getByRole('link', { name: trackingNumber }).getAttribute('href')
    await desk.goto(
      `${cluster.report.sellers[0]}/orders/${(await tailor.listOrders()).items[0]?.id}`,
    )
    expect(await linkOn(desk)).toBe(carrierUrl)
    await look(desk, 'desk-tracking-link')
    await desk.goto(cluster.report.sellers[0] ?? '')
    await press(desk, 'Log out')
    await logIn(desk, names[1])
    await press(desk, 'Cancel')
    await desk.getByLabel('Reason').fill('It <i>broke</i>.')
    await press(desk, 'Out of stock')
    await press(desk, 'Cancel and refund $25.00')

    await seeLater(page, /\$25.00 went back to your card, for 1 × .Blue Vase. and shipping/)
    const orderOf = (name: string) =>
      page.getByRole('region', { name: /^Order/ }).filter({ hasText: name })
    await orderOf(names[0])
      .getByText(/Shipped with .USPS/)
      .waitFor()
    await orderOf(names[1]).getByText('Cancelled by the seller').waitFor()
    await orderOf(names[1]).getByText('It <i>broke</i>.').waitFor()
    expect(await linkOn(page)).toBe(carrierUrl)
    await look(page, 'shop-orders')
    await page.context().grantPermissions(['clipboard-read', 'clipboard-write'])
    await press(page, 'Copy the tracking number')
    await see(page, 'The tracking number is copied.')
    expect(await page.evaluate('navigator.clipboard.readText()')).toBe(trackingNumber)
  })

  it('a buyer cancels some units, asks to return another, reads the answer, and withdraws', async () => {
    const seller = await newSeller(visit().cluster.report)
    const [cup, jug] = [await offer(seller, { name: 'Cup' }), await offer(seller, { name: 'Jug' })]
    const { page, buyer } = await withCart(visit(), [cup, cup, cup, jug])
    await page.clock.install()
    await checkOut(page)
    await press(page, /^Pay/)
    await follow(page, 'View all orders')
    await see(page, 'Your addresses')
    await press(page, 'Cancel items')
    for (const name of [/Cup/, /Jug/]) {
      await page
        .getByRole('group', { name })
        .getByRole('button', { name: 'Decrease quantity' })
        .click()
    }
    await look(page, 'shop-cancel')
    await press(page, 'Cancel 2 items')
    await see(page, 'Cancelled by you')
    const { id: orderId = 0, lines } = (await seller.listOrders()).items[0] ?? {}
    expect(lines).toMatchObject([{ cancelled: 2 }, { cancelled: 0 }])
    await seller.shipOrder(orderId, { lines: [{ itemId: jug.id, quantity: 1 }] })
    await seeLater(page, 'Partly shipped')
    await press(page, 'Return items')
    await page.getByLabel('Reason').fill('It leaks.')
    await press(page, 'Request return 1 item')
    await see(page, 'The seller has yet to answer')
    const answer = 'That is its spout.'
    const { returns } = await seller.decideReturn(
      { orderId, number: 1 },
      { state: 'declined', answer },
    )
    expect(returns).toMatchObject([{ reason: 'It leaks.', lines: [{ itemId: jug.id }] }])
    await seeLater(page, answer)
    await see(page, 'Return declined')

    await buyer.requestReturn(orderId, { reason: 'It is too small.' })
    await seller.decideReturn({ orderId, number: 2 }, { state: 'accepted', answer: 'To Pier 3.' })
    await seeLater(page, 'To Pier 3.')
    await look(page, 'shop-return-accepted')
    await press(page, 'Withdraw the return')
    await confirm(page, 'Withdraw the return')
    await see(page, 'Return withdrawn')
    expect((await seller.getOrder(orderId)).returns[1]).toMatchObject({ stage: 'withdrawn' })
  })
}
