/** What sellers do at their desk. */
import type { Page } from 'playwright-core'
import { expect, it } from 'vitest'
import { PICTURE_MAX_BYTES } from '../../../common/pictures.ts'
import { createSellerClient } from '../../../seller/api.ts'
import { createAccount, follow, look, password, press, see, type Visit } from './browser.ts'
import { newUsername, showsPicture } from './shopping.ts'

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

function drop(page: Page, text: string): Promise<unknown> {
  return page.evaluate(`(() => {
    const dataTransfer = new DataTransfer()
    dataTransfer.items.add(new File([${JSON.stringify(text)}], 'spring.csv'))
    document.body.dispatchEvent(new DragEvent('drop', { dataTransfer, bubbles: true, cancelable: true }))
  })()`)
}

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
    await see(desk, 'You have no items yet')
    await look(desk, 'desk-items-empty')
    await press(desk, 'Put up an item')
    await desk.getByLabel('Name').fill('Woven Rug')
    await desk.getByLabel('Price').fill('129.50')
    await desk.getByLabel('Units').fill('4')
    await desk.getByLabel('Category').selectOption('Everyday')
    await desk.getByLabel('Keywords').fill('handwoven')
    const buffer = Buffer.from(await desk.evaluate<string>(photo), 'base64')
    expect(buffer.length).toBeGreaterThan(4 * PICTURE_MAX_BYTES)
    await desk
      .locator('dialog input[type=file]')
      .setInputFiles({ name: 'rug.jpg', mimeType: 'image/jpeg', buffer })
    await press(desk, 'Put it up')
    await see(desk, 'Each one must be 1 to 8 characters')
    await look(desk, 'desk-new-item')
    await desk.getByLabel('Keywords').fill('rug wool')
    await press(desk, 'Put it up')
    await see(desk, 'is put up')

    const shop = await windows.open(cluster.report.buyers[1] ?? '')
    await shop.getByRole('searchbox').pressSequentially('woven')
    await see(shop, /Results for/)
    await follow(shop, 'Woven Rug')
    await see(shop, 'Weaver & Daughter')
    await expect.poll(() => showsPicture(shop)).toBe(true)
    await press(shop, 'Add to cart')
    await createAccount(shop, newUsername())
    await follow(shop, 'Go to cart')
    await follow(shop, 'Check out')
    await press(shop, 'Pay $129.50')
    await press(shop, 'Vote up')
    await shop.getByText('You voted up.').waitFor()
    await shop.reload()
    await see(shop, 'You voted up.')
    await look(shop, 'shop-purchase')
    await follow(shop, 'Woven Rug')
    await see(shop, '100 % positive (1 vote) · 1 unit sold')

    // Nobody has touched the desk since.
    await see(desk, '1 × $129.50')
    await see(desk, '100 %')
    await expect.poll(() => desk.getByLabel('Units of').inputValue()).toBe('3')
    await follow(desk, 'Sales')
    await see(desk, 'Your sales')
    await look(desk, 'desk-sales')
    expect((await client.listItems()).items).toMatchObject([{ feedback: { up: 1 } }])
  })

  it('changes price and units in place, without undoing what happens meanwhile', async () => {
    const { page, client } = await openDesk()
    await drop(page, 'name,category,price,quantity\nOak Stool,3,40,10')
    await press(page, 'Put up 1 item')
    await follow(page, 'See your items')
    const stock = async () => (await client.listItems()).items
    const [price, units] = [page.getByLabel(/Price .* of/), page.getByLabel('Units of')]
    await price.fill('cheap')
    await price.press('Enter')
    await see(page, 'Write the price like 19.99.')
    await look(page, 'desk-items-error')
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
    await press(page, /^Remove .Oak Stool/)
    await press(page, 'Remove it')
    await see(page, 'You have no items yet')
  })

  it('checks a dropped file line by line, and undoes the import, but no earlier one', async () => {
    const { page, client } = await openDesk()
    const names = async () => (await client.listItems()).items.map(({ name }) => name)
    await follow(page, 'Sales')
    await see(page, 'Nothing is sold yet')
    await look(page, 'desk-sales-empty')
    await follow(page, 'Import')
    await see(page, 'Drop a CSV file here')
    await look(page, 'desk-import-empty')
    await drop(page, 'name,category,price,colour\nRake,5,12,green')
    await press(page, 'Ignore the other columns')
    await press(page, 'Put up 1 item')
    await see(page, 'has put up 1 item.')
    const many = Array.from({ length: 600 }, (_, number) => `Seed packet ${number};5;1,50;`)
    const lines = [
      'name;category;price;keywords',
      'Rake;5;12;',
      'Hoe;500;9;',
      'Spade;5;free;',
      'Fork;5;9;gardenfork',
      ...many,
    ]
    await drop(page, lines.join('\r\n'))
    await see(page, '601 lines can be put up. 3 lines will be left out.')
    const wrong = await page.getByRole('row').filter({ hasText: 'Wrong' }).allTextContents()
    expect(wrong).toEqual([
      '3WrongCategory must be an integer from 0 to 99.',
      expect.stringMatching(/^4WrongPrice must be/),
      expect.stringMatching(/^5WrongKeyword "gardenfork" must be/),
    ])
    expect(await names()).toEqual(['Rake'])
    await press(page, 'Put up 601 items')
    await see(page, 'has put up 600 items. 1 line had been imported before.')
    await page.reload()
    await press(page, 'Undo')
    await see(page, 'The import is undone')
    expect(await names()).toEqual(['Rake'])
    await drop(page, lines.slice(0, 8).join('\n'))
    await see(page, '4 lines can be put up.')
    await look(page, 'desk-import')
    await press(page, 'Put up 4 items')
    await see(page, 'has put up 3 items.')
  })

  it('shows a demo seller its items', async () => {
    const { cluster, windows } = visit()
    const page = await windows.open(cluster.report.sellers[1] ?? '')
    await page.getByLabel('Username').fill('northlane')
    await page.getByLabel('Password').fill('a wrong one')
    await press(page, 'Log in')
    await see(page, /wrong/i)
    await look(page, 'desk-login')
    await page.getByLabel('Password').fill('agora-demo-password')
    await press(page, 'Log in')
    await see(page, 'Trail Shoe, red')
    await look(page, 'desk-items')
    await page.goto(`${cluster.report.buyers[0]}/items/2-1`)
    await see(page, 'More like this')
    await look(page, 'shop-item')
  })
}
