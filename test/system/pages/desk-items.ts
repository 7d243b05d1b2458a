/** The desk's table, with 500 items. They are drafts, so the shop of the other tests lacks them. */
import type { Page, Route } from 'playwright-core'
import { expect, it } from 'vitest'
import { allPages } from '../../../common/pages.ts'
import { usd } from '../../../operations/demo/people.ts'
import type { ItemBody } from '../../../roles/api/bodies.ts'
import { newSeller } from '../../e2e/people.ts'
import { follow, logIn, look, press, see, type Visit } from './browser.ts'
import { newUsername } from './shopping.ts'

const things = ['Beeswax Candle', 'Linen Napkin', 'Oak Spoon', 'Stoneware Bowl', 'Wool Sock']

/** Each thing has a category of its own, from 1 to 5. */
const catalogue = Array.from({ length: 500 }, (_, number) => ({
  name: `${things[number % 5]} No. ${number}`,
  category: 1 + (number % 5),
  keywords: [],
  condition: 'new' as const,
  price: usd(1_000 + 20 * number),
  quantity: number % 7,
  sku: `HOME-${number}`,
  isDraft: true,
}))

const rowsInView = `[...document.querySelectorAll('table.compact tbody tr')]
  .filter((row) => row.getBoundingClientRect().bottom <= innerHeight).length`

const names = async (page: Page): Promise<string[]> =>
  (await page.locator('.item-name a').allTextContents()).map((name) => name.trim())

const firstName = async (page: Page) => (await names(page))[0]

export function deskItemTests(visit: () => Visit): void {
  it('finds one of 500 items, keeps its place, and changes many at once', async () => {
    const { cluster, windows } = visit()
    const username = newUsername()
    const client = await newSeller(cluster.report, username)
    await client.createItems(catalogue)
    const stored = async (category: number) => {
      const first = await client.listItems({ category, sort: 'oldest', limit: 100 })
      return await allPages<ItemBody>(first, client.nextPage)
    }
    const page = await windows.open(cluster.report.sellers[0] ?? '')
    await logIn(page, username)

    // Two actions find an item by its SKU.
    await follow(page, 'Products')
    await page.getByRole('searchbox').fill('home-0')
    await expect.poll(() => names(page)).toEqual(['Beeswax Candle No. 0'])
    await look(page, 'desk-items-found')

    // Six actions raise 100 prices.
    await follow(page, 'Products')
    await page.getByLabel('Filter by category').selectOption('2')
    await press(page, 'Select all')
    await press(page, 'Change prices')
    await page.getByLabel('Change by (%)').fill('5')
    await see(page, '$114.66')
    await look(page, 'desk-items-prices')
    await press(page, 'Apply to 100 products')
    await see(page, 'Changed the price of 100 products.')
    const amounts = async (category: number) =>
      (await stored(category)).map(({ price }) => price.amount)
    const raised = (category: number) =>
      catalogue.flatMap((item) => (item.category === category ? (item.price.amount / 20) * 21 : []))
    expect(await amounts(2)).toEqual(raised(2))

    // The answer is lost, and one price has changed since the preview.
    await page.getByLabel('Filter by category').selectOption('3')
    await page.getByLabel('Select this page').check()
    await press(page, 'Select all that match')
    await press(page, 'Change prices')
    await page.getByLabel('Change by (%)').fill('+5 %')
    await client.changePrice((await stored(3))[0]?.id ?? '', usd(777))
    const loseAnswer = async (route: Route) =>
      route.fulfill({ response: await route.fetch(), status: 500, json: { code: 'INTERNAL' } })
    await page.route('**/v1/items/edits', loseAnswer)
    await press(page, 'Apply to 100 products')
    await see(page, 'No product will be changed twice.')
    await page.unrouteAll()
    await press(page, 'Try again')
    await see(page, 'Oak Spoon No. 2: Its price has changed meanwhile.')
    await see(page, '99 of 100 products changed.')
    await press(page, 'Done')
    expect(await amounts(3)).toEqual(raised(3).with(0, 777))

    // An unticked row leaves the other pages selected.
    await page.getByLabel('Filter by category').selectOption('2')
    await press(page, 'Select all')
    await page.getByRole('checkbox').nth(1).uncheck()
    await see(page, 'All products that match, except 1')
    await press(page, 'Change prices')
    await page.getByLabel('Change by (%)').fill('5')
    await see(page, 'Apply to 99 products')
    await press(page, 'Close')
    await page.getByLabel('Filter by category').selectOption('3')
    await expect.poll(() => firstName(page)).toMatch(/^Oak Spoon/)

    // Twelve rows fit, and Back returns to the same row of the same page.
    await page.setViewportSize({ width: 1366, height: 768 })
    await press(page, 'Product')
    await expect.poll(() => firstName(page)).toBe('Oak Spoon No. 2')
    await page.evaluate('scrollTo(0, 0)')
    expect(await page.evaluate(rowsInView)).toBeGreaterThanOrEqual(12)
    await press(page, 'Next')
    await follow(page, 'Oak Spoon No. 492')
    await see(page, 'Description')
    await page.goBack()
    await expect.poll(() => firstName(page)).toBe('Oak Spoon No. 252')
    expect(await page.evaluate(rowsInView)).toBeGreaterThanOrEqual(49)
    await follow(page, 'Oak Spoon No. 492')
    await follow(page, 'Back to products')
    await expect.poll(() => firstName(page)).toBe('Oak Spoon No. 252')

    const spoon = async () => (await client.listItems({ search: 'HOME-492' })).items[0]
    const apply = async (done: string) => {
      await press(page, 'Apply to 1 product')
      await see(page, done)
    }
    const select = async (action: string) => {
      await page.getByLabel(/^Select .Oak Spoon No. 492/).check()
      await press(page, action)
    }
    await select('Publish')
    await apply('Published 1 product.')
    expect(await spoon()).not.toHaveProperty('isDraft')
    await select('Unpublish')
    await apply('Unpublished 1 product.')
    await select('Change category')
    await page.getByLabel('New category').selectOption('4')
    await apply('Moved 1 product.')
    expect(await spoon()).toMatchObject({ isDraft: true, category: 4 })
  })
}
