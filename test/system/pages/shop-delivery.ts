/** Addresses, postage and pickup, in the cart and at the checkout. */
import type { Page } from 'playwright-core'
import { expect, it } from 'vitest'
import { usd } from '../../../operations/demo/people.ts'
import { offer } from '../../e2e/checkout/market.ts'
import { buyCart, newBuyer, newSeller } from '../../e2e/people.ts'
import { follow, logIn, look, phone, press, see, type Visit } from './browser.ts'
import { newUsername, withCart } from './shopping.ts'

const zone = (first: number) => ({ countries: ['US'], first: usd(first), further: usd(100) })
const asksForCard = (page: Page): Promise<boolean> => page.getByLabel('Card number').isVisible()

/** As a browser fills a form in: by the tokens, and all at once. */
const autofill = (values: Record<string, string>): string =>
  `for (const [token, value] of Object.entries(${JSON.stringify(values)})) {
    const field = document.querySelector('form [name][autocomplete="shipping ' + token + '"]')
    field.value = value
    field.dispatchEvent(new Event('input', { bubbles: true }))
  }`

export function deliveryTests(visit: () => Visit): void {
  it('takes a foreign address, and names a seller who does not ship there', async () => {
    const { report } = visit().cluster
    const [local, anywhere] = [await newSeller(report), await newSeller(report)]
    const { id: storeId } = await local.openStore({ name: 'Harbour' })
    const pickup = [{ storeId, where: '3 Quay Road, 9 to 5' }]
    await local.setShipping({ zones: [zone(500)], pickup })
    const items = [await offer(local, { name: 'Anvil' }), await offer(anywhere, { name: 'Map' })]
    const { page, buyer } = await withCart(visit(), items)
    await follow(page, 'Check out')
    await page.getByLabel('Full name').waitFor()
    expect(await asksForCard(page)).toBe(false)
    const address = {
      name: 'نور الهدى',
      line1: '<b>١٢ شارع النيل</b>',
      city: 'دبي',
      region: 'دبي',
      country: 'AE',
    }
    const { name, line1, city, region, country } = address
    const filled = {
      name,
      'address-line1': line1,
      'address-level2': city,
      'address-level1': region,
      country,
    }
    await page.evaluate(autofill({ ...filled, 'postal-code': '0'.repeat(21) }))
    await page.reload()
    await press(page, 'Use this address')
    await see(page, 'This must be 0 to 20 characters.')
    expect(await page.locator('[aria-invalid=true]').getAttribute('name')).toBe('postalCode')
    await look(page, 'shop-address')
    await page.getByLabel('Postal code').fill('00123')
    await press(page, 'Use this address')
    await see(page, 'does not ship to United Arab Emirates.')
    expect(await asksForCard(page)).toBe(false)
    await look(page, 'shop-not-shipped-there')
    await press(page, 'Collect at Harbour')
    await see(page, 'Test card')
    await page.getByRole('radio', { name: 'Ship to my address' }).check()
    await page.getByRole('button', { name: 'Remove their item' }).waitFor()
    await page.getByRole('radio', { name: /Collect at Harbour/ }).check()
    await see(page, 'Test card')
    // Otherwise the parcel would go to the old address, while the form shows a new one.
    await press(page, 'New address')
    await expect.poll(() => asksForCard(page)).toBe(false)
    await press(page, 'Back')
    await press(page, /^Pay/)
    await see(page, /Pickup at .Harbour., .3 Quay Road/)
    await see(page, /Pickup code \w{4}/)
    await see(page, line1)
    expect((await local.listOrders()).items).toMatchObject([{ delivery: 'pickup', address: null }])
    const [order] = (await anywhere.listOrders()).items
    expect(order?.address).toEqual({ ...address, postalCode: '00123' })

    await follow(page, 'View all orders')
    await follow(page, 'Your addresses')
    await press(page, /^Delete .نور/)
    await press(page, 'Delete address')
    await see(page, 'still needs this address')
    await anywhere.shipOrder(order?.id ?? 0)
    await press(page, 'Delete address')
    await see(page, 'No saved addresses')
    expect(await buyer.addresses()).toEqual([])
  })

  it('asks for what the country needs, and believes a buyer who insists [J6]', async () => {
    const seller = await newSeller(visit().cluster.report)
    const { page } = await withCart(visit(), [await offer(seller, { name: 'Atlas' })])
    await page.setViewportSize(phone)
    await follow(page, 'Check out')
    const needed = () =>
      page
        .locator('.field:has([name=region]:required, [name=postalCode]:required) label')
        .allTextContents()
    await page.getByLabel('Country').selectOption('JP')
    await expect.poll(needed).toEqual(['Prefecture', 'Postal code'])
    await page.getByLabel('Country').selectOption('GB')
    await expect.poll(needed).toEqual(['Postcode'])
    expect(await page.locator('[name=region]').count()).toBe(0)
    await look(page, 'shop-address-britain')
    await page.evaluate(
      autofill({
        name: 'Ada',
        'address-line1': '12 Main Street',
        'address-level2': 'Boulder',
        country: 'US',
      }),
    )
    await expect.poll(needed).toEqual(['State', 'ZIP code'])
    await press(page, 'Use this address')
    expect(await page.locator(':focus:invalid').getAttribute('name')).toBe('region')
    await page.evaluate(autofill({ 'address-level1': 'CO', 'postal-code': '8030' }))
    await press(page, 'Use this address')
    await see(page, 'ZIP codes there look like 95014.')
    expect(await asksForCard(page)).toBe(false)
    await look(page, 'shop-address-doubted')
    await press(page, 'Use this address anyway')
    await press(page, /^Pay/)
    await see(page, 'Order confirmed')
    const [order] = (await seller.listOrders()).items
    expect(order?.address).toMatchObject({ region: 'CO', postalCode: '8030' })
  })

  it('has a remembered address completed before the payment [J6]', async () => {
    const seller = await newSeller(visit().cluster.report)
    const { page, buyer } = await withCart(visit(), [await offer(seller, { name: 'Globe' })])
    const address = { name: 'Ada Lovelace', line1: '12 Main Street', city: 'Banff', country: 'CA' }
    await buyer.setDelivery({ address: { ...address, city: 'Cork', country: 'IE' } })
    await buyer.setDelivery({ address })
    await page.setViewportSize(phone)
    await page.reload()
    await follow(page, 'Check out')
    await see(page, 'Please complete this address. Missing: Province and Postal code.')
    await look(page, 'shop-address-incomplete')
    await press(page, 'Back')
    await page.getByRole('radio', { name: /Banff.*Missing/, checked: true }).waitFor()
    expect(await asksForCard(page)).toBe(false)
    await look(page, 'shop-addresses-incomplete')
    await page.getByRole('radio', { name: /Cork/ }).click()
    await see(page, 'Test card')
    await page.getByRole('radio', { name: /Banff/ }).click()
    await page.getByRole('textbox', { name: 'Province' }).fill('AB')
    await page.getByLabel('Postal code').fill('T1L 1A1')
    await press(page, 'Use this address')
    await press(page, /^Pay/)
    await see(page, 'Order confirmed')
    const [order] = (await seller.listOrders()).items
    expect(order?.address).toEqual({ ...address, region: 'AB', postalCode: 'T1L 1A1' })
  })

  it('shows a returning buyer the postage, and never charges more than the button says', async () => {
    const { cluster, windows } = visit()
    const [seller, abroad] = [await newSeller(cluster.report), await newSeller(cluster.report)]
    await seller.setShipping({ zones: [{ ...zone(500), freeFrom: usd(5_000) }] })
    await abroad.setShipping({ zones: [{ ...zone(0), countries: ['FR'] }] })
    const { id } = await offer(seller, { name: 'Mug', price: usd(1_000) })
    const page = await windows.open(`${cluster.report.buyers[0]}/items/${id}`)
    await see(
      page,
      'Shipping to United States: $5.00, plus $1.00 for each additional item; free shipping over',
    )
    const username = newUsername()
    const buyer = await newBuyer(cluster.report, username)
    await buyer.addToCart(id, 2)
    await buyer.addToCart((await offer(abroad, { name: 'Beret' })).id, 1)
    const address = { name: 'Ada Lovelace', line1: '12 Main Street', city: 'Boulder' }
    for (const country of ['FR', 'US'])
      await buyer.setDelivery({
        address: { ...address, region: 'CO', postalCode: '80302', country },
      })
    await buyer.saveCart()
    await follow(page, 'Cart')
    await logIn(page, username)
    await see(page, 'Free shipping over $50.00: add $30.00 from this shop.')
    await look(page, 'shop-cart-postage')
    await press(page, 'Remove their item')
    await see(page, 'Total (2 items)')
    await follow(page, 'Check out')
    await see(page, 'Pay $26.00')
    await seller.setShipping({ zones: [zone(700)] })
    await page.setViewportSize(phone)
    await press(page, 'Pay $26.00')
    await see(page, 'A seller has just raised the shipping cost.')
    const note = page.getByText('The shipping cost has gone up from $6.00 to $8.00.')
    await expect.poll(async () => (await note.boundingBox())?.y).toBeGreaterThan(0)
    await press(page, 'Accept the new shipping cost')
    const pay = page.getByRole('button', { name: 'Pay $28.00', disabled: false })
    await page.getByText('You were not charged.').waitFor({ state: 'detached' })

    // Another tab has the same session. The click that returns from it also loads the cart anew.
    await pay.hover()
    await page.mouse.down()
    buyer.token = await page.evaluate<string>("JSON.parse(localStorage['agora buyer']).token")
    await buyer.addToCart(id, 1)
    await page.evaluate("dispatchEvent(new Event('focus'))")
    await page.getByRole('button', { name: 'Pay $39.00' }).hover()
    await page.mouse.up()
    await see(page, 'Your cart has changed')
    await seller.setShipping({ zones: [zone(200)] })
    await page.reload()
    await see(page, 'The shipping cost has gone down from $9.00 to $4.00.')
    await press(page, 'Pay $34.00')
    await see(page, 'Order confirmed')
    expect((await seller.listOrders()).items).toMatchObject([{ total: usd(3_400) }])
  })

  it('warns a buyer who has bought without an address, as programs may', async () => {
    const seller = await newSeller(visit().cluster.report)
    const { page, buyer } = await withCart(visit(), [await offer(seller, { name: 'Sundial' })])
    await buyCart(buyer)
    await follow(page, 'Orders')
    await see(page, 'You have given no address, so the seller may cancel it.')
  })
}
