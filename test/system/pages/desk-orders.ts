/** A seller sets shipping terms, and packs, ships and cancels orders at the desk. */
import type { Locator, Page } from 'playwright-core'
import { expect, it } from 'vitest'
import type { Address } from '../../../common/orders/address.ts'
import { lamp, usd } from '../../../demo/people.ts'
import { buyCart, newBuyer, newSeller } from '../../e2e/people.ts'
import { follow, logIn, look, press, see, seeLater, sheetsOf, type Visit } from './browser.ts'
import { newUsername } from './shopping.ts'

const layla = { name: 'ليلى <b>حداد</b>', line1: '٧ شارع النيل', city: 'القاهرة', country: 'EG' }
const anna = {
  name: 'Anna Roth',
  line1: 'Ring 1',
  city: 'Jena',
  postalCode: '07743',
  country: 'DE',
}

const cardOf = (page: Page, id: number): Locator =>
  page.getByRole('article', { name: `Order ${id}`, exact: true })

const pressIn = (part: Locator, name: string): Promise<void> =>
  part.getByRole('button', { name, exact: true }).click()

export function deskOrderTests(visit: () => Visit): void {
  /** A smock costs $20, a beret $8. The postage is $5, and $1 for each further unit. */
  async function openDesk() {
    const { cluster, windows } = visit()
    const username = newUsername()
    const seller = await newSeller(cluster.report, username)
    const buyer = await newBuyer(cluster.report)
    const putUp = async (name: string, amount: number) => {
      const item = { ...lamp, name, sku: `${name}-1`, price: usd(amount), quantity: 20 }
      return (await seller.createItem(item)).item.id
    }
    const [smock, beret] = [await putUp('Smock', 2_000), await putUp('Beret', 800)]
    await seller.setShipping({ zones: [{ countries: ['*'], first: usd(500), further: usd(100) }] })
    async function order(address?: Address): Promise<number> {
      await buyer.addToCart(smock, 2)
      await buyer.addToCart(beret, 1)
      await (address ? buyer.setDelivery({ address }) : buyer.clearDelivery())
      const { id: purchaseId } = await buyCart(buyer)
      return (await seller.listOrders({ purchaseId })).items[0]?.id ?? 0
    }
    const page = await windows.open(cluster.report.sellers[0] ?? '')
    await page.clock.install()
    await page.reload()
    await logIn(page, username)
    return { page, seller, buyer, smock, order }
  }

  it('new orders appear, are printed, and are shipped as the seller saw them [J9, J11]', async () => {
    const { page, seller, buyer, smock, order } = await openDesk()
    await see(page, 'No orders yet')
    const [first, second] = [await order(layla), await order(anna)]
    await page.getByRole('link', { name: 'Orders 2' }).waitFor()
    await see(page, layla.name)
    await see(page, '07743 Jena')
    await see(page, /SKU .Smock-1/)
    await look(page, 'desk-orders')

    await follow(page, 'All packing slips')
    await see(page, '2 packing slips')
    expect([await sheetsOf(page, 'A4'), await sheetsOf(page, 'Letter')]).toEqual([2, 2])
    await page.emulateMedia({ media: 'print' })
    expect(await page.locator('body').innerText()).not.toMatch(/Items|Print|return address/)
    await page.emulateMedia({ media: null })
    await follow(page, 'Back to your orders')

    // The answer is lost, and the page repeats the request.
    await page.route('**/shipments', (route) => route.fetch().then(() => route.abort()), {
      times: 1,
    })
    await pressIn(cardOf(page, first), 'Ship')
    await page.keyboard.type('00340434')
    await page.getByLabel(/Units of .Smock/).fill('3')
    await see(page, 'Write a number from 0 to 2.')
    await page.getByLabel(/Units of .Smock/).fill('1')
    await page.getByLabel('Carrier').fill('DHL')
    await look(page, 'desk-ship')
    await press(page, 'Mark as shipped')
    await see(page, '1 of 2 shipped')
    expect(await seller.getOrder(first)).toMatchObject({
      lines: [{ shipped: 1 }, { shipped: 1 }],
      shipments: [{ carrier: 'DHL', trackingNumber: '00340434' }],
    })

    await pressIn(cardOf(page, second), 'Ship')
    expect(await page.getByLabel('Carrier').inputValue()).toBe('DHL')
    await buyer.cancelOrder(second, { lines: [{ itemId: smock, quantity: 1 }] })
    await press(page, 'Mark as shipped')
    await see(page, /has changed meanwhile. The buyer has cancelled 1 × .Smock/)
    await buyer.cancelOrder(second)
    await press(page, 'Mark as shipped')
    await press(page, 'Back to the orders')
    await see(page, `The buyer has cancelled order ${second}. Do not ship it.`)
    await cardOf(page, second).waitFor({ state: 'detached' })
    expect((await seller.getOrder(second)).shipments).toEqual([])

    await follow(page, `Order ${first}`)
    await follow(page, 'Slip of parcel 1')
    await see(page, /Follows later\s*1 × .Smock/)
    await look(page, 'desk-slip')
  })

  it('says what a cancellation refunds, and answers returns [J5, J8, J10, J12]', async () => {
    const { page, seller, buyer, smock, order } = await openDesk()
    const [bare, unwanted, sent] = [await order(), await order(anna), await order(anna)]
    await see(page, 'You may cancel this order.')
    // The warning comes even if the first look at the cancelled order fails.
    const limited = { status: 429, json: { code: 'RATE_LIMITED' } }
    await page.route(`**/v1/orders/${bare}`, (route) => route.fulfill(limited), { times: 1 })
    await buyer.cancelOrder(bare)
    await seeLater(page, `The buyer has cancelled order ${bare}. Do not ship it.`)

    await pressIn(cardOf(page, unwanted), 'Cancel')
    await page.getByLabel(/Units of .Smock/).fill('0')
    await see(page, 'The buyer gets $9.00 back, including $1.00 of postage.')
    await page.getByLabel(/Units of .Smock/).fill('2')
    await see(page, 'The buyer gets $55.00 back, including $7.00 of postage.')
    await page.getByLabel('Reason').fill('Moths.')
    await press(page, 'Cancel and refund $55.00')
    await cardOf(page, unwanted).waitFor({ state: 'detached' })
    expect(await buyer.getOrder(unwanted)).toMatchObject({
      state: 'cancelled',
      cancellation: { by: 'seller', reason: 'Moths.' },
    })

    await seller.shipOrder(sent)
    await buyer.requestReturn(sent, {
      reason: 'Too small.',
      lines: [{ itemId: smock, quantity: 1 }],
    })
    await seeLater(page, 'Too small.')
    await press(page, 'Decline')
    await press(page, 'Decline the return')
    await see(page, 'Nothing to ship')
    await buyer.requestReturn(sent, { reason: 'It itches.' })
    await seeLater(page, 'It itches.')
    await press(page, 'Refund')
    expect(await page.getByLabel('Put the units back on sale').isChecked()).toBe(false)
    await press(page, 'Refund $48.00')
    await see(page, 'Nothing to ship')
    expect((await buyer.getItem(smock)).quantity).toBe(18)

    await press(page, 'Cancelled')
    await see(page, `Order ${unwanted}`)
    await buyer.eraseAddress((await buyer.addresses())[0]?.id ?? '')
    await follow(page, 'Sales')
    await follow(page, 'Its order')
    await see(page, 'The address has been erased.')
    await see(page, 'Return declined')
    await see(page, 'Return refunded')
    await look(page, 'desk-order')
  })

  it('a seller chooses countries by name, offers pickup, and says when one is ready [J2]', async () => {
    const { page, seller, buyer, smock } = await openDesk()
    const { id: storeId } = await seller.openStore({ name: 'Harbour' })
    await follow(page, 'Shipping')
    await press(page, 'Add a zone')
    await press(page, 'Add the EU')
    await page.getByLabel('Find a country').fill('aland')
    await page.getByLabel('Åland Islands').check()
    await press(page, 'Done')
    const zone = page.getByRole('region', { name: 'Zone 2' })
    await zone.getByLabel('First unit').fill('4.905')
    await page.getByLabel('Harbour').check()
    await page.getByLabel(/Address and hours/).fill('Pier 3')
    await press(page, 'Save the terms')
    await see(page, 'What does 4.905 mean?')
    await see(page, 'European Union and Åland Islands')
    await look(page, 'desk-shipping')
    await zone.getByLabel('First unit').fill('4,90')
    await zone.getByLabel('Free from').fill('60')
    await press(page, 'Save the terms')
    await see(page, 'Your shipping terms are saved.')
    const { zones, pickup } = await seller.shipping()
    expect(zones).toMatchObject([
      { countries: ['*'], first: usd(500), further: usd(100) },
      { first: usd(490), further: usd(0), freeFrom: usd(6_000) },
    ])
    expect(zones[1]?.countries).toHaveLength(28)
    expect(pickup).toMatchObject([{ storeId, where: 'Pier 3' }])

    await buyer.addToCart(smock, 1)
    await buyer.setDelivery({ pickup: [storeId] })
    await buyCart(buyer)
    await follow(page, 'Orders')
    await seeLater(page, /^Ready$/)
    await press(page, 'Ready')
    await press(page, 'Mark as ready')
    await see(page, /The buyer is told to collect 1 × .Smock. at .?Harbour.?\. Press/)
    expect((await buyer.listOrders()).items).toMatchObject([{ readyAt: expect.any(String) }])
  })
}
