/** What sellers do at their desk. */
import { expect, it } from 'vitest'
import { PICTURE_MAX_BYTES } from '../../../common/pictures.ts'
import { createSellerClient } from '../../../seller/api.ts'
import { createAccount, follow, look, password, press, see, type Visit } from './browser.ts'
import { checkOutAsNew, newUsername, thumbnailShown } from './shopping.ts'

/** As large as the photo of a phone. Its noise makes it hard to compress. */
const photo = `(() => {
  const canvas = Object.assign(document.createElement('canvas'), { width: 2400, height: 1800 })
  const context = canvas.getContext('2d')
  for (let y = 0; y < 1800; y += 6) for (let x = 0; x < 2400; x += 6) {
    context.fillStyle = 'hsl(' + (x + y) / 24 + ' 60% ' + (20 + 60 * Math.random()) + '%)'
    context.fillRect(x, y, 6, 6)
  }
  return canvas.toDataURL('image/jpeg', 0.95).split(',')[1]
})()`

export function deskTests(visit: () => Visit): void {
  async function openDesk(name = '') {
    const { cluster, windows } = visit()
    const username = newUsername()
    const page = await windows.open(cluster.report.sellers[0] ?? '')
    await createAccount(page, username, name)
    const client = createSellerClient({ servers: cluster.report.sellers })
    await client.login({ username, password })
    return { page, client }
  }

  it('a seller puts up an item with a picture; a buyer finds it, buys it and votes', async () => {
    const { cluster, windows } = visit()
    const { page: desk, client } = await openDesk('Weaver & Daughter')
    await see(desk, 'You have no products yet')
    await see(desk, 'Until then, you ship anywhere for free.')
    await look(desk, 'desk-first-steps')
    await follow(desk, 'Add product')
    await desk.getByLabel('Name').fill('Woven Rug')
    await desk.getByLabel('Price').fill('129.50')
    await desk.getByLabel('Quantity').fill('4')
    await desk.getByLabel('Category').selectOption('Everyday')
    await desk.getByLabel('Keywords').fill('handwoven'.repeat(5))
    const buffer = Buffer.from(await desk.evaluate<string>(photo), 'base64')
    expect(buffer.length).toBeGreaterThan(4 * PICTURE_MAX_BYTES)
    await desk
      .getByLabel('Add pictures')
      .setInputFiles({ name: 'rug.jpg', mimeType: 'image/jpeg', buffer })
    await press(desk, 'Publish')
    await see(desk, 'Each one must be 1 to 40 characters')
    await look(desk, 'desk-new-item')
    await desk.getByLabel('Keywords').fill('rug, pure wool')
    await press(desk, 'Publish')
    await see(desk, 'is added')

    const shop = await windows.open(cluster.report.buyers[1] ?? '')
    await shop.getByRole('searchbox').pressSequentially('woven')
    await see(shop, /Results for/)
    await expect.poll(() => thumbnailShown(shop, 'Woven Rug')).toBe('?w200')
    await follow(shop, 'Woven Rug')
    await see(shop, 'Weaver & Daughter')
    await expect.poll(() => thumbnailShown(shop)).toBe('?w800')
    await press(shop, 'Add to cart')
    await follow(shop, 'Go to cart')
    await checkOutAsNew(shop)
    await press(shop, 'Pay $129.50')
    await press(shop, 'Thumbs up')
    await shop.getByText('You gave it a thumbs up.').waitFor()
    await shop.reload()
    await see(shop, 'You gave it a thumbs up.')
    await look(shop, 'shop-purchase')
    await follow(shop, 'Woven Rug')
    await see(shop, '100 % positive (1 rating) · 1 sold')

    // Nobody has touched the desk since.
    await see(desk, '1 × $129.50')
    await see(desk, '100 %')
    await expect.poll(() => desk.getByLabel('Quantity of').inputValue()).toBe('3')
    await follow(desk, 'Sales')
    await see(desk, 'Your sales')
    await look(desk, 'desk-sales')
    expect((await client.listItems()).items).toMatchObject([{ feedback: { up: 1 } }])
  })

  it('changes price and units in place, without undoing what happens meanwhile', async () => {
    const { page, client } = await openDesk()
    const stool = { name: 'Oak Stool', category: 3, keywords: [], condition: 'new' } as const
    await client.createItem({ ...stool, price: { amount: 4_000, currency: 'USD' }, quantity: 10 })
    await follow(page, 'Products')
    const stock = async () => (await client.listItems()).items
    const [price, units] = [page.getByLabel(/Price .* of/), page.getByLabel('Quantity of')]
    await price.fill('cheap')
    await price.press('Enter')
    await see(page, 'Enter the price like 19.99.')
    await price.fill('1.299')
    await look(page, 'desk-items-error')
    await press(page, '$1,299.00')
    await expect.poll(stock).toMatchObject([{ price: { amount: 129_900 } }])
    await see(page, 'Saved.')
    await price.fill('35,50')
    await price.press('Enter')
    await expect.poll(stock).toMatchObject([{ price: { amount: 3_550 } }])
    await units.fill('15')
    await client.changeUnits((await stock())[0]?.id ?? '', -2)
    await units.blur()
    await expect.poll(stock).toMatchObject([{ quantity: 13 }])
    await expect.poll(() => units.inputValue()).toBe('13')
    await units.fill('0')
    await client.changeUnits((await stock())[0]?.id ?? '', -1)
    await units.press('Enter')
    await expect.poll(stock).toMatchObject([{ quantity: 0 }])
    await press(page, /^Delete .Oak Stool/)
    await press(page, 'Delete product')
    await see(page, 'You have no products yet')
  })

  it('shows a demo seller its items', async () => {
    const { cluster, windows } = visit()
    const page = await windows.open(`${cluster.report.sellers[1]}/items`)
    await page.getByLabel('Username').fill('northlane')
    await page.getByLabel('Password').fill('a wrong one')
    await press(page, 'Log in')
    await see(page, /wrong/i)
    await look(page, 'desk-login')
    await page.getByLabel('Password').fill('agora-demo-password')
    await press(page, 'Log in')
    await see(page, /SKU [A-Z]+-/)
    await look(page, 'desk-items')
    await page.goto(`${cluster.report.buyers[0]}/items/2-1`)
    await see(page, 'More like this')
    await look(page, 'shop-item')
  })
}
