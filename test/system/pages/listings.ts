/** Listings and the texts of items: at the desk, in the shop, and in the head of a page. */
import type { Page, Route } from 'playwright-core'
import { expect, it } from 'vitest'
import { createSellerClient, type ItemRequest } from '../../../seller/api.ts'
import { lamp, usd } from '../../../operations/demo/people.ts'
import { command } from '../../e2e/commands.ts'
import { newSeller } from '../../e2e/people.ts'
import { putUp } from '../../e2e/rules/asking.ts'
import { createAccount, follow, logIn, look, password, press, see, type Visit } from './browser.ts'
import { checkOut, newUsername } from './shopping.ts'

/** Of one colour, so that the order of several can be told. */
async function pictureFile(page: Page, colour: string) {
  const base64 = await page.evaluate<string>(`(() => {
    const canvas = Object.assign(document.createElement('canvas'), { width: 80, height: 80 })
    Object.assign(canvas.getContext('2d'), { fillStyle: '${colour}' }).fillRect(0, 0, 80, 80)
    return canvas.toDataURL().split(',')[1]
  })()`)
  return { name: `${colour}.png`, mimeType: 'image/png', buffer: Buffer.from(base64, 'base64') }
}

async function addPictures(page: Page, colours: readonly string[], count: number): Promise<void> {
  const files = await Promise.all(colours.map((colour) => pictureFile(page, colour)))
  await page.getByLabel('Add pictures').setInputFiles(files)
  await page.getByAltText(`picture ${count}`).waitFor()
}

const fill = (page: Page, label: string | RegExp, text: string): Promise<void> =>
  page.getByLabel(label, { exact: true }).last().fill(text)

const pick = (page: Page, value: string): Promise<void> =>
  page.getByRole('radio', { name: new RegExp(`^${value}( |$)`) }).check()

const apron = (size: string, colour: string, more: Partial<ItemRequest> = {}): ItemRequest => ({
  ...lamp,
  name: 'Baker’s Apron',
  handle: 'apron',
  options: [
    { name: 'Size', value: size },
    { name: 'Colour', value: colour },
  ],
  ...more,
})

export function listingTests(visit: () => Visit): void {
  async function openDesk(path: string) {
    const { cluster, windows } = visit()
    const username = newUsername()
    const client = createSellerClient({ servers: cluster.report.sellers })
    await client.createAccount({ username, password })
    await client.login({ username, password })
    const page = await windows.open(cluster.report.sellers[0] + path)
    await logIn(page, username)
    return { page, client }
  }
  const openShop = (path: string) => visit().windows.open(visit().cluster.report.buyers[0] + path)

  it('one form puts up all variants or none, and none twice after a lost answer', async () => {
    const { page, client } = await openDesk('/items/new')
    const other = await putUp(client, { sku: 'TAKEN' })
    const categories = () => page.getByLabel('Category').locator('option').allTextContents()
    await expect.poll(async () => (await categories()).slice(-2)).toEqual(['Everyday', 'Other'])
    await fill(page, 'Name', 'Fisherman’s Smock')
    await fill(page, 'Description', 'Heavy cotton.\n\nTwo pockets.')
    await page.getByLabel('Category').selectOption('Clothing')
    await fill(page, 'Keywords', 'work wear, smock')
    await addPictures(page, ['navy', 'tan'], 2)
    await fill(page, 'Price (USD)', '59')
    await fill(page, 'Quantity', '4')
    await fill(page, 'Tax rate', '20')
    const options = Object.entries({ Size: 'S, M', Colour: 'Navy, Sand' })
    for (const [place, [name, values]] of options.entries()) {
      await press(page, 'Add an option')
      await fill(page, `Option ${place + 1}`, name)
      await fill(page, `Values of option ${place + 1}`, values)
    }
    await page.getByRole('checkbox', { name: 'S / Sand' }).uncheck()
    await fill(page, /^Price .* of .M \/ Navy/, '€64,5')
    await see(page, 'This is in EUR. Write the amount in USD.')
    await fill(page, /^Price .* of .M \/ Navy/, '$64,5')
    await fill(page, /^Quantity of .M \/ Navy/, '7')
    await fill(page, /^Tax rate of .S \/ Navy/, '0')
    await fill(page, /^Barcode of .M \/ Navy/, '4006381333931')
    await fill(page, /^SKU of .M \/ Sand/, 'TAKEN')
    await press(page, 'Publish')
    await see(page, `Product ${other.id} has this SKU.`)
    await look(page, 'desk-new-listing')
    expect((await client.listItems()).items).toHaveLength(1)
    await fill(page, /^SKU of .M \/ Sand/, 'SMOCK-M-SAND')
    // The variants and the first picture arrive. The page does not retry an internal error.
    const loseAnswer = async (route: Route) =>
      route.fulfill({ response: await route.fetch(), status: 500, json: { code: 'INTERNAL' } })
    await page.route('**/v1/items/*/pictures', loseAnswer)
    await press(page, 'Publish')
    await see(page, 'It is safe to try again')
    await page.unrouteAll()
    await press(page, 'Try again')
    await see(page, 'SKU SMOCK-M-SAND')
    await look(page, 'desk-items-listing')
    const shared = {
      description: 'Heavy cotton.\n\nTwo pockets.',
      keywords: ['work wear', 'smock'],
      pictures: [expect.any(String), expect.any(String)],
    }
    expect((await client.listCatalogue()).items.slice(1)).toMatchObject([
      {
        ...shared,
        name: 'Fisherman’s Smock, S / Navy',
        price: usd(5_900),
        quantity: 4,
        taxRate: '0%',
      },
      { ...shared, price: usd(6_450), quantity: 7, barcode: '4006381333931', taxRate: '20%' },
      { ...shared, name: 'Fisherman’s Smock, M / Sand', sku: 'SMOCK-M-SAND' },
    ])
  })

  it('the edit page sends what has changed, overwrites nothing, and adds a variant', async () => {
    const { page, client } = await openDesk('/items')
    const { id } = await putUp(client, { name: 'Wool Scraf', category: 42, sku: 'SCARF' })
    const stored = async () => (await client.getItem(id)).item
    const saved = async () => {
      await press(page, 'Save')
      await page.getByRole('button', { name: 'Save', disabled: true }).waitFor()
      await page.locator('.spinner').waitFor({ state: 'detached' })
    }
    await follow(page, /^Edit .Wool Scraf/)
    await fill(page, 'Name', 'Wool Scarf')
    await client.changePrice(id, usd(2_500))
    await press(page, 'Save')
    await see(page, 'This product has changed since you opened it: Price (USD).')
    expect(await stored()).toMatchObject({ name: 'Wool Scraf' })
    const sent = page.waitForRequest((request) => request.method() === 'PATCH')
    await saved()
    expect((await sent).postDataJSON()).toEqual({ name: 'Wool Scarf' })
    expect(await stored()).toMatchObject({ name: 'Wool Scarf', category: 42, price: usd(2_500) })

    await page.getByLabel('Category').selectOption('Clothing')
    await page.getByLabel('Condition').selectOption('Used')
    await fill(page, 'Quantity', '9')
    await addPictures(page, ['red', 'green', 'blue'], 3)
    await saved()
    const { pictures: [red, , blue] = [], ...edited } = await stored()
    expect(edited).toMatchObject({ id, category: 2, condition: 'used', quantity: 9 })
    await press(page, 'Remove picture 2')
    await addPictures(page, ['gold'], 3)
    await press(page, 'Move picture 3 forward')
    await saved()
    expect((await stored()).pictures).toEqual([red, expect.any(String), blue])

    await press(page, 'Add a variant')
    await fill(page, 'They differ in', 'Length')
    await fill(page, 'This product is', 'Short')
    await fill(page, 'The new one is', 'Long')
    await fill(page, 'Price (USD)', '30')
    await look(page, 'desk-new-variant')
    await press(page, 'Publish')
    await see(page, 'Shared by all 2 variants')
    await look(page, 'desk-edit')
    expect(await stored()).toMatchObject({
      name: 'Wool Scarf, Short',
      variants: [{ id }, { options: [{ name: 'Length', value: 'Long' }], price: usd(3_000) }],
    })
  })

  it('a draft asks about its price, is published, and is taken off sale again', async () => {
    const { page, client } = await openDesk('/items/new')
    await see(page, 'you ship anywhere for free and your receipts have no legal details')
    await fill(page, 'Name', 'Walnut Desk')
    await page.getByLabel('Category').selectOption('Other')
    await fill(page, 'Price (USD)', '1,299')
    await press(page, 'Save as draft')
    await see(page, 'Please correct the marked fields.')
    await see(page, '$1.30 (rounded)')
    await look(page, 'desk-new-ambiguous')
    await press(page, '$1,299.00')
    await press(page, 'Save as draft')
    await see(page, 'is saved as a draft')
    const [first] = (await client.listCatalogue()).items
    expect(first).toMatchObject({ isDraft: true, price: usd(129_900) })

    const id = first?.id ?? ''
    const stored = async () => (await client.getItem(id)).item
    const status = () => page.locator('.item-status').allTextContents()
    await page.goto(new URL(`/items/${id}`, page.url()).href)
    await fill(page, 'Price (USD)', '1.199,50')
    await page.getByLabel('Price (USD)').press('Enter')
    await see(page, 'Your changes are saved.')
    expect(await stored()).toMatchObject({ isDraft: true, price: usd(119_950) })
    await fill(page, 'Quantity', '2')
    await press(page, 'Publish')
    await expect.poll(status).toEqual(['Active'])
    expect(await stored()).toMatchObject({ quantity: 2 })

    await press(page, 'Add a variant')
    await fill(page, 'They differ in', 'Width')
    await fill(page, 'This product is', 'Narrow')
    await fill(page, 'The new one is', 'Wide')
    await press(page, 'Save as draft')
    await expect.poll(status).toEqual(['Active', 'Active', 'Draft'])
    await look(page, 'desk-edit-drafts')
    await press(page, 'Unpublish')
    await expect.poll(status).toEqual(['Draft', 'Draft', 'Draft'])

    const hiding = await command(visit().cluster, 'items', 'hide', id, '--reason', 'It is veneer.')
    expect(hiding.status).toBe(0)
    await page.reload()
    await page.getByRole('button', { name: 'Publish', exact: true, disabled: true }).waitFor()
    await press(page, 'Publish all')
    await expect.poll(status).toEqual(['HiddenDraft', 'HiddenDraft', 'Active'])
  })

  it('a buyer picks a variant, accepts its new name and price, and buys it', async () => {
    const seller = await newSeller(visit().cluster.report)
    const { sellerId } = await putUp(seller, { name: 'Oven Cloth', price: usd(900) })
    await putUp(seller, apron('S', 'Navy', { price: usd(2_000), description: 'One.\n\nTwo.' }))
    await putUp(seller, apron('S', 'Sand', { quantity: 0 }))
    const { id } = await putUp(seller, apron('M', 'Navy', { price: usd(2_400), quantity: 2 }))
    const page = await openShop(`/search?seller=${sellerId}`)
    const prices = () => page.locator('.tiles .price').allTextContents()
    await expect.poll(prices).toEqual(['from $20.00', '$9.00'])
    await page.getByLabel('Sort by').selectOption('Lowest price first')
    await expect.poll(prices).toEqual(['$9.00', 'from $20.00'])
    await look(page, 'shop-seller')
    await follow(page, 'Baker’s Apron')
    await press(page, 'Add to cart')
    await see(page, /First choose: .Size. and .Colour/)
    expect(await page.locator('.prose p').allTextContents()).toEqual(['One.', 'Two.'])
    await pick(page, 'Sand')
    const values = () => page.locator('.value').allTextContents()
    await expect.poll(values).toEqual(['S Sold out', 'M Unavailable', 'Navy', 'Sand Sold out'])
    await pick(page, 'M')
    await see(page, 'This combination is unavailable.')
    await look(page, 'shop-item-missing')
    await pick(page, 'Navy')
    await page.waitForURL(`**/items/${id}`)
    await see(page, 'Only 2 left')
    expect(await page.locator('.offer .price').textContent()).toBe('$24.00')
    await press(page, 'Log in')
    await createAccount(page, newUsername())
    await press(page, 'Add to cart')
    await see(page, /You have 1 in your cart: .M \/ Navy/)

    await seller.editItem(id, { name: 'Cook’s Apron', price: usd(2_600) })
    await follow(page, 'Go to cart')
    await see(page, 'Baker’s Apron, M / Navy is now called Cook’s Apron, M / Navy.')
    await see(page, 'The price has gone up from $24.00 to $26.00.')
    expect(await page.getByRole('link', { name: 'Check out' }).count()).toBe(0)
    await look(page, 'shop-cart-renamed')
    await press(page, 'Accept all 2 changes')
    await checkOut(page)
    await press(page, 'Pay $26.00')
    await see(page, 'Order confirmed')
    expect((await seller.listSales()).items).toMatchObject([{ itemId: id, quantity: 1 }])
  })

  it('what a seller writes stays text, in the body and in the head [V4]', async () => {
    const hostile = `</title><img src=x>"'$&$'`
    const name = `${hostile} ${'W'.repeat(100)}`
    const description = `${hostile}<script>alert(1)</script>\n\nمصباح طاولة نحاسي. ${'W'.repeat(300)}`
    const keywords = Array.from({ length: 20 }, (_, n) => `${hostile} phrase ${n} of 20`.slice(-40))
    const { page: desk, client } = await openDesk('/items')
    const options = [{ name: hostile, value: hostile }]
    const item = await putUp(client, { name, description, keywords, handle: 'h', options })
    await putUp(client, { handle: 'h', options: [{ name: hostile, value: 'W'.repeat(40) }] })
    const file = await pictureFile(desk, 'teal')
    const { picture } = (await client.addPicture(item.id, file.buffer.toString('base64'))).item
    await see(desk, 'W'.repeat(100))
    await look(desk, 'desk-items-hostile')
    await follow(desk, name)
    await see(desk, 'Shared by all 2 variants')
    await look(desk, 'desk-edit-hostile')

    const page = await openShop(`/items/${item.id}`)
    const texts = (selector: string) => page.locator(selector).allTextContents()
    await expect.poll(() => texts('h1')).toEqual([name])
    expect(await texts('.prose p')).toEqual(description.split('\n\n'))
    expect(await texts('.keyword')).toEqual(item.keywords)
    expect(await texts('legend, .value:has(:checked)')).toEqual([hostile, hostile])
    const meta = (what: string) => page.locator(`[property="og:${what}"]`).getAttribute('content')
    expect(await meta('title')).toBe(item.name)
    expect(await meta('description')).toContain(`${hostile}<script>alert(1)</script> مصباح`)
    expect(await meta('image')).toBe(`${visit().cluster.report.buyers[0]}${picture}`)
    for (const shown of [page, desk]) expect(await shown.locator('[src=x]').count()).toBe(0)
    await look(page, 'shop-item-hostile')
  })
}
