/** A seller sets shipping terms, and packs, ships and cancels orders at the desk. */
import { readFile } from 'node:fs/promises'
import type { Locator, Page } from 'playwright-core'
import { expect, it } from 'vitest'
import type { Address } from '../../../common/orders/address.ts'
import { goodCard, lamp, usd } from '../../../operations/demo/people.ts'
import { buyCart, newBuyer, newSeller } from '../../e2e/people.ts'
import { follow, logIn, look, press, see, seeLater, sheetsOf, type Visit } from './browser.ts'
import { localTradeTests } from './local-trade.ts'
import { newUsername } from './shopping.ts'

const layla = { name: 'ليلى <b>حداد</b>', line1: '٧ شارع النيل', city: 'القاهرة', country: 'EG' }
const anna = {
  name: 'Anna Roth',
  line1: 'Ring 1',
  city: 'Jena',
  postalCode: '07743',
  country: 'DE',
}

const rowOf = (page: Page, id: number): Locator =>
  page
    .getByRole('row')
    .filter({ has: page.getByRole('link', { name: `Order ${id}`, exact: true }) })

const rowsInView = `[...document.querySelectorAll('tbody tr')]
  .filter((row) => row.getBoundingClientRect().bottom <= innerHeight).length`

const pressIn = (part: Locator, name: string): Promise<void> =>
  part.getByRole('button', { name, exact: true }).click()

export function deskOrderTests(visit: () => Visit): void {
  localTradeTests(visit)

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
    await rowOf(page, second).waitFor()

    await page.getByLabel('Select this page').check()
    await press(page, 'Print packing slips')
    await see(page, '2 packing slips')
    await see(page, '07743 Jena')
    expect([await sheetsOf(page, 'A4'), await sheetsOf(page, 'Letter')]).toEqual([2, 2])
    await page.emulateMedia({ media: 'print' })
    expect(await page.locator('body').innerText()).not.toMatch(/Products|Print|return address/)
    await page.emulateMedia({ media: null })
    await follow(page, 'Back to orders')
    await see(page, '2 orders selected')
    await press(page, 'Clear the selection')

    // The answer is lost, and the page repeats the request.
    await page.route('**/shipments', (route) => route.fetch().then(() => route.abort()), {
      times: 1,
    })
    await pressIn(rowOf(page, first), 'Ship')
    await page.keyboard.type('00340434')
    await page.getByLabel(/Quantity of .Smock/).fill('3')
    await see(page, 'Enter a number from 0 to 2.')
    await page.getByLabel(/Quantity of .Smock/).fill('1')
    await page.getByLabel('Carrier').fill('DHL')
    await look(page, 'desk-ship')
    await press(page, 'Mark as shipped')
    await see(page, 'Partly shipped')
    expect(await seller.getOrder(first)).toMatchObject({
      lines: [{ shipped: 1 }, { shipped: 1 }],
      shipments: [{ carrier: 'DHL', trackingNumber: '00340434' }],
    })

    await pressIn(rowOf(page, second), 'Ship')
    expect(await page.getByLabel('Carrier').inputValue()).toBe('DHL')
    await page.getByLabel('Tracking number').fill('0034 0434')
    await press(page, 'Mark as shipped')
    await see(page, `Order ${first} has the same tracking number, but another recipient.`)
    await buyer.cancelOrder(second, { lines: [{ itemId: smock, quantity: 1 }] })
    await press(page, 'Mark as shipped')
    await see(page, /has changed meanwhile. The buyer has cancelled 1 × .Smock/)
    await buyer.cancelOrder(second)
    await press(page, 'Mark as shipped')
    await press(page, 'Back to orders')
    await see(page, `The buyer has cancelled order ${second}. Do not ship it.`)
    await rowOf(page, second).waitFor({ state: 'detached' })
    expect((await seller.getOrder(second)).shipments).toEqual([])

    await follow(page, `Order ${first}`)
    await see(page, /SKU .Smock-1/)
    await follow(page, 'Packing slip for parcel 1')
    await see(page, /Follows later\s*1 × .Smock/)
    await look(page, 'desk-slip')
  })

  it('forty orders are shipped with their tracking numbers in five actions [J19]', async () => {
    const { cluster, windows } = visit()
    const username = newUsername()
    const seller = await newSeller(cluster.report, username)
    const { item } = await seller.createItem({ ...lamp, quantity: 40 })
    const buy = async (address: Address, orders: number): Promise<void> => {
      const buyer = await newBuyer(cluster.report)
      for (let count = 0; count < orders; count += 1) {
        await buyer.addToCart(item.id, 1)
        await buyer.buy(await buyer.setDelivery({ address }), goodCard)
      }
    }
    const named = (n: number): Address => ({ ...anna, name: `Anna Roth ${n}` })
    await Promise.all([layla, ...[1, 2, 3].map(named)].map((address) => buy(address, 10)))
    const page = await windows.open(cluster.report.sellers[0] ?? '')
    await logIn(page, username)
    await expect.poll(() => page.locator('tbody tr').count()).toBe(40)
    await page.getByRole('link', { name: /legal details/i }).waitFor()
    await look(page, 'desk-orders')
    await page.setViewportSize({ width: 1366, height: 768 })
    expect(await page.evaluate(rowsInView)).toBeGreaterThanOrEqual(12)

    const download = page.waitForEvent('download')
    await press(page, 'Download orders')
    await look(page, 'desk-orders-download')
    await press(page, 'For a label program')
    const text = await readFile(await (await download).path(), 'utf8')
    const buffer = Buffer.from(text.replace(/^(\d+),,/gm, '$1,DHL,00340434161094$1'))
    await press(page, 'Upload tracking')
    await page.getByLabel('Choose a file').setInputFiles({ name: 'a.csv', mimeType: '', buffer })
    await see(page, '40 orders to ship.')
    await look(page, 'desk-tracking-file')
    await press(page, /^Ship 40 orders and notify/)
    await see(page, 'Nothing to ship')
    const { items } = await seller.listOrders({ limit: 100 })
    expect(items.map(({ shipments }) => shipments)).toMatchObject(
      items.map(({ id }) => [{ carrier: 'DHL', trackingNumber: `00340434161094${id}` }]),
    )

    const id = items[7]?.id ?? 0
    await page.getByLabel('Search orders').fill(`#${id}`)
    await expect.poll(() => page.locator('tbody tr').count()).toBe(1)
    await follow(page, `Order ${id}`)
    await see(page, 'Packing slip for parcel 1')
    await page.goBack()
    await rowOf(page, id).waitFor()
    expect(await page.getByLabel('Search orders').inputValue()).toBe(`#${id}`)
  })

  it('shows what a spreadsheet has done to tracking numbers before it ships [J19]', async () => {
    const { page, seller, order } = await openDesk()
    const [sent, long, late] = [await order(anna), await order(anna), await order(anna)]
    await seller.shipOrder(sent, { carrier: 'DPD', trackingNumber: '05204816325511' })
    const lines = [
      'Order,Carrier,Tracking number,Label status,Weight',
      `${sent},DPD,5204816325511,printed,1.2`,
      `${long},Canada Post,4005204816325510,printed,0.4`,
      `${late},DPD,ships 9 Feb,,`,
    ]
    const buffer = Buffer.from(lines.join('\n'))
    await press(page, 'Upload tracking')
    await page.getByLabel('Choose a file').setInputFiles({ name: 'a.csv', mimeType: '', buffer })
    await see(
      page,
      '1 order cannot be shipped, 1 order to ship, 1 order shipped already. 2 warnings.',
    )
    await see(page, /Ignored columns: “.Label status.” and “.Weight.”/)
    await see(page, 'digits after the 15th')
    await look(page, 'desk-tracking-spoilt')
    await press(page, /^Ship 1 order and notify/)
    await see(page, '1 order not shipped, 1 order shipped')
    expect((await seller.getOrder(sent)).shipments).toMatchObject([
      { trackingNumber: '05204816325511' },
    ])
    expect((await seller.getOrder(late)).shipments).toEqual([])
  })

  it('ships the selected orders in one dialog, and names those that fail [J19]', async () => {
    const { page, seller, buyer, order } = await openDesk()
    const ids = [await order(layla), await order(anna), await order(anna)] as const
    const numberOf = (id: number) => page.getByLabel(`Tracking number of order ${id}`)
    await rowOf(page, ids[2]).waitFor()
    await page.getByLabel('Select this page').check()
    await press(page, 'Print packing slips')
    await follow(page, 'Back to orders')
    await press(page, 'Mark as shipped')
    await numberOf(ids[0]).pressSequentially('1Z1\n')
    await page.keyboard.type('1Z1')
    await press(page, 'Mark 3 orders as shipped')
    await see(page, `Order ${ids[0]} has the same tracking number`)
    await look(page, 'desk-ship-many')
    await buyer.cancelOrder(ids[2])
    await press(page, 'Mark 3 orders as shipped')
    await see(page, '1 order not shipped, 2 orders shipped.')
    await see(page, 'It was cancelled. Do not ship it.')
    expect((await seller.listOrders({ state: 'shipped' })).items).toMatchObject(
      [ids[1], ids[0]].map((id) => ({ id, shipments: [{ trackingNumber: '1Z1' }] })),
    )
  })

  it('says what a cancellation refunds, and answers returns [J5, J8, J10, J12]', async () => {
    const { page, seller, buyer, smock, order } = await openDesk()
    const [bare, unwanted, sent] = [await order(), await order(anna), await order(anna)]
    await see(page, 'No address')
    // The warning comes even if the first look at the cancelled order fails.
    const limited = { status: 429, json: { code: 'RATE_LIMITED' } }
    await page.route(/orders\?id=/, (route) => route.fulfill(limited), { times: 1 })
    await buyer.cancelOrder(bare)
    await seeLater(page, `The buyer has cancelled order ${bare}. Do not ship it.`)

    await pressIn(rowOf(page, unwanted), 'Cancel')
    await page.getByLabel(/Quantity of .Smock/).fill('0')
    await see(page, 'The buyer gets $9.00 back, including $1.00 for shipping.')
    await page.getByLabel(/Quantity of .Smock/).fill('2')
    await see(page, 'The buyer gets $55.00 back, including $7.00 for shipping.')
    await page.getByLabel('Reason').fill('Moths.')
    expect(await page.getByRole('button', { name: /^Cancel and refund/ }).isDisabled()).toBe(true)
    await look(page, 'desk-cancel-question')
    await press(page, 'Back on sale')
    await press(page, 'Cancel and refund $55.00')
    await rowOf(page, unwanted).waitFor({ state: 'detached' })
    expect(await buyer.getOrder(unwanted)).toMatchObject({
      state: 'cancelled',
      cancellation: { by: 'seller', reason: 'Moths.' },
    })

    await seller.shipOrder(sent)
    await buyer.requestReturn(sent, {
      reason: 'Too small.',
      lines: [{ itemId: smock, quantity: 1 }],
    })
    await seeLater(page, 'Returns (1)')
    await press(page, 'Returns (1)')
    await see(page, 'Too small.')
    await press(page, 'Decline')
    await press(page, 'Decline the return')
    await see(page, 'No open returns')
    await buyer.requestReturn(sent, { reason: 'It itches.' })
    await seeLater(page, 'It itches.')
    await press(page, 'Refund')
    expect(await page.getByLabel('Restock items').isChecked()).toBe(false)
    await press(page, 'Refund $48.00')
    await see(page, 'No open returns')
    expect((await buyer.getItem(smock)).quantity).toBe(18)

    await press(page, 'Cancelled')
    await see(page, `Order ${unwanted}`)
    await buyer.eraseAddress((await buyer.addresses())[0]?.id ?? '')
    await follow(page, 'Sales')
    await follow(page, 'View order')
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
    await zone.getByLabel('First item').fill('4.905')
    await page.getByLabel('Harbour').check()
    await page.getByLabel(/Address and hours/).fill('Pier 3')
    await press(page, 'Save rates')
    await see(page, 'What does 4.905 mean?')
    await see(page, 'European Union and Åland Islands')
    await look(page, 'desk-shipping')
    await zone.getByLabel('First item').fill('4,90')
    await zone.getByLabel('Free shipping over').fill('60')
    await press(page, 'Save rates')
    await see(page, 'Your shipping rates are saved.')
    const { zones, pickup } = await seller.shipping()
    expect(zones).toMatchObject([
      { countries: ['*'], first: usd(500), further: usd(100) },
      { first: usd(490), further: usd(0), freeFrom: usd(6_000) },
    ])
    expect(zones[1]?.countries).toHaveLength(28)
    expect(pickup).toMatchObject([{ storeId, where: 'Pier 3' }])

    await page.getByLabel('Pickup only').check()
    await press(page, /^Save$/)
    await see(page, 'Delete 2 shipping zones?')
    await look(page, 'desk-shipping-delete')
    await press(page, 'Do not save')
    expect((await seller.shipping()).zones).toEqual(zones)
    await press(page, /^Save$/)
    await press(page, 'Delete and save')
    await see(page, 'You offer pickup only.')
    expect((await seller.shipping()).zones).toEqual([])
    await seller.setShipping({ zones, pickup: [{ storeId, where: 'Pier 3' }] })

    await buyer.addToCart(smock, 1)
    await buyer.setDelivery({ pickup: [storeId] })
    await buyCart(buyer)
    await follow(page, 'Orders')
    await press(page, 'Pickups')
    await seeLater(page, /^Ready$/)
    await press(page, 'Ready')
    await press(page, 'Mark as ready')
    await see(page, 'Ready for pickup')
    await follow(page, /^Order \d/)
    await see(page, /The buyer is told to collect 1 × .Smock. at .?Harbour.?\. Press/)
    expect((await buyer.listOrders()).items).toMatchObject([{ readyAt: expect.any(String) }])
  })
}
