/** What a browser must fetch before somebody can use a page. The test prints its figures. */
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { phone, type Visit } from './browser.ts'

const transferred = `performance.getEntries().filter(({ name }) => !name.includes('/pictures/'))
  .filter(({ name }) => !name.includes('/v1/events'))
  .reduce((sum, { transferSize = 0 }) => sum + transferSize, 0)`

const scriptBytes = `performance.getEntriesByType('resource').filter(({ name }) => name.endsWith('.js'))
  .reduce((sum, { encodedBodySize }) => sum + encodedBodySize, 0)`

/** By the clock of the page, from the beginning of its navigation. */
const whenThere = (selector: string): string => `new Promise((resolve) => {
  const check = () => document.querySelector('${selector}') ? resolve(performance.now()) : setTimeout(check, 5)
  check()
})`

export function loadingTests(visit: () => Visit): void {
  it.each([
    ['shop', '.tiles a'],
    ['desk', 'form input'],
    ['office', 'form input'],
    ['cluster page', '.member'],
  ])('of the %s takes less than 150 KB', async (site, usable) => {
    const { report } = visit().cluster
    const url =
      { shop: report.buyers[0], desk: report.sellers[0], office: report.office }[site] ??
      report.clusterPage
    const page = await visit().windows.open(url)
    const usableAfterMs = await page.evaluate<number>(whenThere(usable))
    const sizeBytes = await page.evaluate<number>(transferred)
    // The time depends on the machine, so it is not checked.
    console.log(
      `The ${site}: ${Math.round(sizeBytes / 1_000)} KB, usable after ${Math.round(usableAfterMs)} ms`,
    )
    expect(sizeBytes).toBeGreaterThan(20_000)
    expect(sizeBytes).toBeLessThan(150_000)
  })

  it('of the front page has at most 130 kB of script, which replaces the HTML', async () => {
    const page = await visit().windows.open(visit().cluster.report.buyers[0] ?? '')
    await page.locator('.tiles a').first().waitFor()
    // Also what it loads later by itself.
    await page.waitForLoadState('networkidle')
    const sizeBytes = await page.evaluate<number>(scriptBytes)
    console.log(`The front page's script: ${(sizeBytes / 1_000).toFixed(1)} kB`)
    expect(sizeBytes).toBeGreaterThan(20_000)
    expect(sizeBytes).toBeLessThanOrEqual(130_000)
    expect(await page.locator('h1, main, .site-header, .scriptless').count()).toBe(3)
    await page.locator('.tiles a').first().click()
    await expect.poll(() => page.locator('link[rel=canonical]').count()).toBe(0)
  })

  it('of the shop needs no script to show items, shops and categories [V8]', async () => {
    const shop = visit().cluster.report.buyers[0] ?? ''
    const browser = (await visit().windows.open('about:blank')).context().browser()
    const page = await browser?.newPage({ javaScriptEnabled: false })
    if (page === undefined) throw new Error('The browser has ended.')
    await page.goto(shop)
    const steps = [
      ['item', '.tiles a'],
      ['category', '.offer a[href^="/categories/"]'],
      ['directory', 'header a[href="/shops"]'],
      ['shop', '.cards a'],
      ['front', '.brand'],
    ] as const
    for (const [name, link] of steps) {
      await page.locator(link).first().click()
      await page.waitForLoadState()
      expect(await page.locator('.scriptless h1').isVisible(), name).toBe(true)
      for (const size of [{ width: 1366, height: 768 }, phone]) {
        await page.setViewportSize(size)
        expect(await page.evaluate('document.documentElement.scrollWidth'), name).toBe(size.width)
        const folder = process.env.SCREENSHOTS
        if (folder)
          await page.screenshot({ path: join(folder, `scriptless-${name}-${size.width}.png`) })
      }
    }
  })
}
