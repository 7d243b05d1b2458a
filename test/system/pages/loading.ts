/** What a browser must fetch before somebody can use a page. The test prints its figures. */
import { expect, it } from 'vitest'
import type { Visit } from './browser.ts'

const transferred = `performance.getEntries().filter(({ name }) => !name.includes('/pictures/'))
  .filter(({ name }) => !name.includes('/v1/events'))
  .reduce((sum, { transferSize = 0 }) => sum + transferSize, 0)`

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
}
