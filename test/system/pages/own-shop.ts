/** The desk's page for the seller's own shop. */
import { randomBytes } from 'node:crypto'
import sharp from 'sharp'
import { expect, it } from 'vitest'
import { newSeller } from '../../e2e/people.ts'
import { logIn, look, press, see, type Visit } from './browser.ts'
import { newUsername } from './shopping.ts'

export function ownShopTests(visit: () => Visit): void {
  it('a seller renames the shop, fills in its page, and gives it a large logo', async () => {
    const { cluster, windows } = visit()
    const username = newUsername()
    const seller = await newSeller(cluster.report, username)
    const desk = await windows.open(`${cluster.report.sellers[0]}/shop`)
    await logIn(desk, username)
    await see(desk, 'Everything on this page is public.')
    const raw = { width: 600, height: 600, channels: 3 } as const
    const buffer = await sharp(randomBytes(600 * 600 * 3), { raw })
      .png()
      .toBuffer()
    await desk
      .getByLabel('Logo file')
      .setInputFiles({ name: 'l.png', mimeType: 'image/png', buffer })
    await see(desk, 'Your logo is saved.')

    await desk.getByLabel('Shop name').fill('Quince & <b>Co</b>')
    await desk.getByLabel('Days to dispatch').fill('0')
    await desk.getByLabel('Public email').fill('quince')
    await press(desk, 'Save')
    await see(desk, 'address without a name')
    await desk.getByLabel('Public email').fill('hello@müller.example')
    await press(desk, 'Save')
    await see(desk, 'Your shop is saved.')
    expect(await desk.getByLabel('Public email').inputValue()).toBe('hello@müller.example')
    await desk.locator('.holder', { hasText: 'Quince & <b>Co</b>' }).waitFor({ state: 'attached' })
    await look(desk, 'desk-shop')

    const { sellerId, ...shop } = await seller.shop()
    expect(shop).toEqual({
      name: 'Quince & <b>Co</b>',
      logo: expect.stringMatching(/^\/logos\//),
      email: 'hello@xn--mller-kva.example',
      dispatchDays: 0,
    })
    const link = await desk.getByRole('link', { name: 'View your shop' }).getAttribute('href')
    expect(link).toBe(`${cluster.report.buyers[0]}/shops/${sellerId}`)
  })
}
