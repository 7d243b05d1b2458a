/** Shoppers find shops and categories, and read their pages. */
import type { Page } from 'playwright-core'
import { expect, it } from 'vitest'
import { offer } from '../../e2e/checkout/market.ts'
import { newSeller } from '../../e2e/people.ts'
import { follow, look, phone, press, see, type Visit } from './browser.ts'

const usd = (amount: number) => ({ amount, currency: 'USD' })
const namesOn = (page: Page) => () => page.locator('.tiles .name').allTextContents()

export function storefrontTests(visit: () => Visit): void {
  const openShop = (path: string) => visit().windows.open(visit().cluster.report.buyers[0] + path)

  it('a stranger finds a shop by its name, reads its terms, and searches in it', async () => {
    const seller = await newSeller(visit().cluster.report)
    const { sellerId } = await seller.changeShop({
      name: 'Harbour Street Pottery',
      text: 'Thrown by hand.\nFired with <b>wood</b>.',
      place: 'Whitby, Yorkshire',
      hours: 'Tuesday to Saturday, 10 to 17',
      email: 'hello@pottery.example',
      phone: '+44 (0)1947 555 014',
      dispatchDays: 2,
      returnPolicy: 'Unused pieces, within 30 days.',
    })
    await offer(seller, { name: 'Stoneware Vase', keywords: [], price: usd(1_800) })
    await offer(seller, { name: 'Glazed Tureen', keywords: [], price: usd(6_400) })
    const page = await openShop('/')
    await page.setViewportSize(phone)
    await page.getByRole('searchbox').fill('harbour street potery')
    await page.getByRole('region', { name: /^Items from .Harbour/ }).waitFor()
    expect((await namesOn(page)()).slice(0, 2)).toEqual(['Glazed Tureen', 'Stoneware Vase'])
    await look(page, 'shop-search-shop')

    await follow(page, 'Harbour Street Pottery')
    await page.waitForURL(`**/shops/${sellerId}`)
    for (const text of ['<b>wood</b>', '10 to 17', 'No ratings yet · 0 sold', 'within 30 days'])
      await see(page, text)
    const linkOf = (name: string) => page.getByRole('link', { name }).getAttribute('href')
    expect(await linkOf('Contact shop')).toBe('mailto:hello@pottery.example')
    expect(await linkOf('1947')).toBe('tel:+441947555014')
    await page.getByLabel('Sort by').selectOption('Lowest price first')
    await expect.poll(namesOn(page)).toEqual(['Stoneware Vase', 'Glazed Tureen'])
    await look(page, 'shop-page')
    await page.getByLabel('Search this shop').fill('tureem')
    await expect.poll(namesOn(page)).toEqual(['Glazed Tureen'])

    await follow(page, 'Glazed Tureen')
    await page.getByRole('heading', { name: 'Glazed Tureen' }).waitFor()
    await see(page, 'Ships within 2 business days.')
    await see(page, 'Returns: Unused pieces')
    expect(await linkOf('Visit shop')).toBe(`/shops/${sellerId}`)

    await page.getByRole('banner').getByRole('link', { name: 'Shops' }).click()
    await see(page, 'Paper Boat Books')
    await look(page, 'shop-directory')
    await page.getByLabel('Find a shop by name').fill('harb')
    const shops = () => page.locator('.shop-cards strong').allTextContents()
    await expect.poll(shops).toEqual(['Harbour Street Pottery'])
  })

  it('a shop with only a name has a page, with its holiday; an unknown one has none', async () => {
    const seller = await newSeller(visit().cluster.report)
    const { sellerId, name } = await seller.shop()
    await seller.startHoliday('Back in May.')
    const page = await openShop(`/shops/${sellerId}`)
    await page.getByRole('heading', { name }).waitFor()
    await see(page, 'Back in May.')
    await see(page, 'No items for sale right now')
    await look(page, 'shop-page-bare')
    await page.goto(new URL('/shops/999999', page.url()).href)
    await see(page, 'There is no shop at this address')
  })

  it('a search for a category shows its items, and leads to its page', async () => {
    const page = await openShop('/search?q=clohting')
    await page.getByRole('region', { name: /^Items in .Clothing/ }).waitFor()
    await expect.poll(namesOn(page)).toContain('Trail Shoe')
    await page.setViewportSize(phone)
    // Two rows.
    expect((await page.getByRole('banner').boundingBox())?.height).toBeLessThan(140)
    await follow(page, 'Clothing')
    await page.waitForURL('**/categories/2')
    await press(page, 'Filter and sort')
    await page.getByLabel('Category').selectOption('Books')
    await page.waitForURL('**/categories/1')
    await expect.poll(namesOn(page)).toContain('Night Trains')
  })

  it('tiles get their shops’ names with one request, and do not move or wait for them', async () => {
    const page = await openShop('/cart')
    const asked: string[] = []
    let isHeld = true
    await page.route('**/v1/shops?*', async (route) => {
      if (route.request().url().includes('id=')) asked.push(route.request().url())
      await expect.poll(() => isHeld).toBe(false)
      await route.fallback()
    })
    await page.getByRole('searchbox').fill('umbrella')
    await expect.poll(() => asked.length).toBe(1)
    const prices = page.locator('.tiles .price').last()
    const before = await prices.boundingBox()
    isHeld = false
    const shops = () => page.locator('.tiles .sold-by').allTextContents()
    await expect.poll(shops).toContain('Sparkbay Electronics')
    expect([await prices.boundingBox(), asked.length]).toEqual([before, 1])
  })
}
