/** Browsing on a slow line, and going back to a list. */
import type { Page } from 'playwright-core'
import { beforeAll, expect, it } from 'vitest'
import { offer } from '../../e2e/checkout/market.ts'
import { newSeller } from '../../e2e/people.ts'
import { phone, press, see, type Visit } from './browser.ts'
import { slowDown } from './slow-line.ts'

const tiles = (page: Page) => page.locator('main .tiles > li > a')

/** Opens the last item of the list. Returns a check that its tile is where it was. */
async function openLast(page: Page): Promise<() => Promise<void>> {
  const count = await tiles(page).count()
  const tile = tiles(page).nth(count - 1)
  const topOf = async () => Math.round((await tile.boundingBox())?.y ?? Number.NaN)
  await tile.scrollIntoViewIfNeeded()
  const top = await topOf()
  expect(await page.evaluate<number>('scrollY')).toBeGreaterThan(phone.height)
  await tile.click()
  await see(page, 'Visit shop')
  expect(await page.evaluate<number>('scrollY')).toBe(0)
  return async () => {
    await expect.poll(() => tiles(page).count()).toBe(count)
    await expect.poll(async () => Math.abs((await topOf()) - top)).toBeLessThan(3)
  }
}

export function slowBrowsingTests(visit: () => Visit): void {
  let shopPath = ''
  // More than a page shows.
  beforeAll(async () => {
    const seller = await newSeller(visit().cluster.report)
    const offers = Array.from({ length: 30 }, (_, number) =>
      offer(seller, { name: `Almanac ${1900 + number}`, category: 1 }),
    )
    const items = await Promise.all(offers)
    shopPath = `/shops/${items[0]?.sellerId}`
    return () => seller.removeItems(items.map(({ id }) => id))
  })

  async function openList(path: string): Promise<Page> {
    const page = await visit().windows.open(visit().cluster.report.buyers[0] + path)
    await page.setViewportSize(phone)
    await tiles(page).first().waitFor()
    await page.waitForLoadState('networkidle')
    return page
  }

  async function showMore(page: Page): Promise<void> {
    const count = await tiles(page).count()
    await press(page, 'Show more')
    await tiles(page).nth(count).waitFor()
  }

  it('gives up no call, and keeps its server, when the line becomes slow [L14]', async () => {
    const page = await openList('/')
    const line = await slowDown(page)
    const servers = new Set<string>()
    page.on('request', (request) => {
      if (request.url().includes('/v1/items')) servers.add(new URL(request.url()).origin)
    })
    await page.getByRole('searchbox').fill('compass')
    await see(page, 'Brass Compass')
    expect(line.aborted).toEqual([])
    expect([...servers]).toEqual([visit().cluster.report.buyers[0]])
  })

  it.each([
    ['the front page', '/', false],
    ['a search', '/search?q=almanac', true],
    ['a category', '/categories/1', true],
  ])('goes back to the place in %s without waiting for a server', async (_, path, isPaged) => {
    const page = await openList(path)
    if (isPaged) await showMore(page)
    const expectPlace = await openLast(page)
    await page.route('**/v1/**', () => undefined)
    await page.goBack()
    await expectPlace()
  })

  it('goes back to the place in a shop’s items, even after a reload', async () => {
    const page = await openList(shopPath)
    await showMore(page)
    const expectPlace = await openLast(page)
    await page.reload()
    await page.goBack()
    await expectPlace()
  })

  it('keeps the place while the list is brought up to date, and begins anew at a link', async () => {
    const page = await openList('/categories/1')
    await showMore(page)
    const expectPlace = await openLast(page)
    await Promise.all([page.waitForResponse(/\/v1\/items\?.*cursor=/), page.goBack()])
    await expectPlace()
    await page.goForward()
    await page.locator('.offer a[href="/categories/1"]').click()
    await expect.poll(() => tiles(page).count()).toBe(24)
    expect(await page.evaluate<number>('scrollY')).toBe(0)
  })
}
