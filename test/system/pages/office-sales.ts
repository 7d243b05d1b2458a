/** What an operator does in the office about purchases and orders. */
import { expect, it } from 'vitest'
import { goodCard, usd } from '../../../operations/demo/people.ts'
import { begin, cardNumber, offer, outcomeOf } from '../../e2e/checkout/market.ts'
import { buyCart, newBuyer, newSeller } from '../../e2e/people.ts'
import { follow, look, press, see, type Visit } from './browser.ts'
import { confirm, dollars, loseAnswer, officeClient, openOffice, search } from './office-steps.ts'
import { newUsername } from './shopping.ts'

const address = { name: 'Ada Lovelace', line1: '12 Main Street', city: 'Boulder', country: 'US' }

export function salesTests(visit: () => Visit): void {
  it('finds an order, and refunds its purchase in two parts [X7]', async () => {
    const { report } = visit().cluster
    const name = newUsername()
    const [seller, buyer] = [await newSeller(report), await newBuyer(report, name)]
    await seller.setShipping({ zones: [{ countries: ['*'], first: usd(500), further: usd(0) }] })
    const jug = await offer(seller, { name: 'Stoneware Jug', price: usd(2_000) })
    const cup = await offer(seller, { name: 'Stoneware Cup', price: usd(800) })
    await buyer.addToCart(jug.id, 3)
    await buyer.addToCart(cup.id, 1)
    await buyer.setDelivery({ address })
    const purchase = await buyCart(buyer)
    const orderId = (await seller.listOrders()).items[0]?.id ?? 0
    await seller.shipOrder(orderId, { carrier: 'USPS', trackingNumber: '9400 1000' })

    const page = await openOffice(visit(), '/sales')
    await see(page, `Order ${orderId}:`)
    await look(page, 'office-orders')
    await search(page, 'LOVEL')
    await see(page, 'Found by')
    await look(page, 'office-found-by-name')
    await search(page, '9400-1000')
    await see(page, `Order ${orderId}:`)
    await look(page, 'office-found-by-tracking')
    await search(page, String(orderId))
    await see(page, 'Results for')
    await follow(page, `Order ${orderId}:`)
    await see(page, '12 Main Street')
    await page.locator('a[href^="https://tools.usps.com/"]', { hasText: '9400 1000' }).waitFor()
    await look(page, 'office-order')
    await follow(page, 'Receipt')
    await page
      .getByRole('article', { name: /^Receipt/ })
      .getByText('$73.00')
      .waitFor()
    await look(page, 'office-receipt')
    await follow(page, 'Back to order')
    await follow(page, 'View payment and refunds')
    await press(page, 'Refund')
    await see(page, 'Refund $73.00')
    await press(page, 'Partial refund')
    const jugs = page.getByLabel(/Quantity of .Stoneware Jug/)
    await jugs.fill('4')
    await see(page, 'Enter a number from 0 to 3.')
    await jugs.fill('1')
    await page.getByLabel('$5.00 for shipping').check()
    await page.getByLabel('Restock items').check()
    await look(page, 'office-refund')
    await confirm(page, 'Refund $25.00')
    await see(page, 'Partially refunded')
    await see(page, 'back on sale')
    await look(page, 'office-purchase')
    await expect.poll(() => buyer.getItem(jug.id)).toMatchObject({ quantity: 3 })

    await press(page, 'Refund')
    await confirm(page, 'Refund $48.00')
    await page.getByRole('button', { name: 'Refund', exact: true }).waitFor({ state: 'detached' })
    expect((await buyer.getPurchase(purchase.id)).refunds).toMatchObject([
      { total: usd(2_500), postage: usd(500), restock: true },
      { total: usd(4_800), restock: false },
    ])
    await follow(page, name)
    await see(page, 'Refund: view purchase')
    await look(page, 'office-buyer')
    await search(page, 'stoneware')
    await see(page, 'Stoneware Cup')
    await look(page, 'office-search')
  })

  it('refunds once when the answer is lost, and shows postage that must follow [X7]', async () => {
    const { report } = visit().cluster
    const [seller, buyer] = [await newSeller(report), await newBuyer(report)]
    await seller.setShipping({ zones: [{ countries: ['*'], first: usd(500), further: usd(0) }] })
    await buyer.addToCart((await offer(seller, { price: usd(1_000) })).id, 3)
    await buyer.setDelivery({ address })
    const { id } = await buyCart(buyer)
    const page = await openOffice(visit(), `/purchases/${id}`)
    await loseAnswer(page, '**/refunds')
    await press(page, 'Refund')
    await page.getByLabel(/Quantity of/).fill('1')
    await page.getByLabel('for shipping').uncheck()
    await press(page, 'Back on sale')
    await press(page, 'Refund $10.00')
    await see(page, 'has had no answer yet')
    await press(page, 'Cancel')
    await press(page, 'Refund')
    await confirm(page, 'Try again')
    expect((await buyer.getPurchase(id)).refunds).toMatchObject([{ total: usd(1_000) }])

    await see(page, '1 refunded')
    await press(page, 'Refund')
    await press(page, 'Partial refund')
    await page.getByLabel(/Quantity of/).fill('2')
    await see(page, 'as nothing will be shipped')
    await press(page, 'Out of stock')
    await confirm(page, 'Refund $25.00')
    await see(page, /\$25.00 (went back|is still under way)/)
    await expect.poll(() => page.getByText('Refund sent').count()).toBe(2)
  })

  it('declines a return for good, and refunds an amount and an open unit at the order [J14, J15]', async () => {
    const { report } = visit().cluster
    const [seller, buyer] = [await newSeller(report), await newBuyer(report)]
    await seller.setShipping({ zones: [{ countries: ['*'], first: usd(500), further: usd(100) }] })
    const { id: itemId } = await offer(seller, { price: usd(1_000) })
    await buyer.addToCart(itemId, 2)
    await buyer.setDelivery({ address })
    await buyCart(buyer)
    const id = (await seller.listOrders()).items[0]?.id ?? 0
    await seller.shipOrder(id, { lines: [{ itemId, quantity: 1 }] })
    await buyer.requestReturn(id, { reason: 'It has a scratch.' })
    const page = await openOffice(visit(), `/orders/${id}`)
    await press(page, 'Decline the return')
    await confirm(page, 'Decline it for good')
    await see(page, 'Return declined by the marketplace')

    await press(page, 'Refund')
    await page.getByRole('group', { name: 'Unshipped items' }).getByRole('textbox').fill('1')
    await page.getByLabel('An amount').fill('3')
    await page.getByLabel('Reason').fill('For the scratch.')
    await press(page, 'Out of stock')
    await look(page, 'office-order-refund')
    await confirm(page, 'Refund $14.00')
    await see(page, 'For the scratch.')
    await expect.poll(() => buyer.getOrder(id)).toMatchObject({ refunded: usd(1_400) })

    await (await officeClient(visit())).call('POST /v1/orders/{id}/refunds', id, { amount: 200 })
    await press(page, 'Refund')
    await page.getByLabel('An amount').fill('2')
    await page.getByRole('dialog').getByRole('button', { name: 'Refund $2.00' }).click()
    await see(page, `The same refund of order ${id} was made 1 minute ago`)
    await look(page, 'office-refund-repeated')
    await page.getByLabel('Refund this a second time').check()
    await confirm(page, 'Refund $2.00')
    await expect.poll(() => buyer.getOrder(id)).toMatchObject({ refunded: usd(1_800) })
  })

  it('decides reviews, with the facts that the rules have seen [G4, G5]', async () => {
    const { report } = visit().cluster
    const item = await offer(await newSeller(report), { name: 'Brass Sextant', quantity: 20 })
    const buyer = await newBuyer(report)
    const buyWith = (card: number) =>
      begin(buyer, item.id, 1, { ...goodCard, number: cardNumber(card) })
    // The usual rules send the eleventh card of an account to review.
    for (let card = 1; card <= 10; card += 1) await outcomeOf(buyer, await buyWith(card))
    const bad = await buyWith(11)
    const page = await openOffice(visit())
    await see(page, '1 purchase to review')
    await look(page, 'office-overview')
    await follow(page, '1 purchase to review')
    await see(page, 'If nobody decides, it is declined')
    await look(page, 'office-reviews')
    await follow(page, 'Brass Sextant')
    await see(page, 'it began 11 purchases with 11 cards')
    await page.getByText('The facts that rules can ask about').click()
    await see(page, 'account.declinedCards')
    await look(page, 'office-review')
    await press(page, 'Decline')
    await page.getByLabel('Note').fill('The bank has called.')
    await confirm(page, 'Decline')
    await see(page, /^Declined$/)
    await see(page, 'The bank has called.')
    expect(await outcomeOf(buyer, bad)).toMatchObject({ failure: { code: 'PURCHASE_REFUSED' } })

    const good = await buyer.startPurchase(await buyer.cart(), goodCard)
    // Until its units are reserved, it has no name to be found by.
    await expect.poll(() => buyer.getPurchase(good.id)).toMatchObject({ state: 'review' })
    await (await officeClient(visit())).call('POST /v1/items/{id}/hide', item.id, {
      reason: 'It is plastic.',
    })
    await search(page, good.id)
    await see(page, 'Results for')
    await see(page, 'Brass Sextant is hidden: It is plastic.')
    await look(page, 'office-review-found')
    await follow(page, 'Brass Sextant')
    await press(page, 'Approve')
    await look(page, 'office-review-hidden')
    await confirm(page, 'Approve anyway')
    await page.getByRole('button', { name: 'Refund' }).waitFor()
    expect(await outcomeOf(buyer, good)).toMatchObject({ state: 'completed' })
  })

  it("shows the sales by the days of the browser's time zone, also as a table", async () => {
    const { report } = visit().cluster
    const buyer = await newBuyer(report)
    await outcomeOf(buyer, await begin(buyer, (await offer(await newSeller(report))).id))
    const page = await openOffice(visit())
    // It is a day ahead of UTC for 14 hours a day.
    const timeZone = 'Pacific/Kiritimati'
    const devTools = await page.context().newCDPSession(page)
    await devTools.send('Emulation.setTimezoneOverride', { timezoneId: timeZone })
    await page.reload()
    await see(page, timeZone)
    await press(page, '365 days')
    await page.getByText('The days as a table').click()
    const { days } = await (await officeClient(visit())).call('GET /v1/overview', {
      days: 7,
      timeZone,
    })
    const { date = '', amount } = days.findLast(({ purchases }) => purchases > 0) ?? {}
    const day = new Date(date).toLocaleDateString('en-US', { dateStyle: 'medium', timeZone: 'UTC' })
    await page.getByRole('row', { name: `${day} ${dollars(amount?.amount ?? 0)}` }).waitFor()
    await look(page, 'office-overview-year')
  })
}
