/** Servers die, and answers get lost. People at the pages do not notice. */
import type { Page } from 'playwright-core'
import { expect, it } from 'vitest'
import { goodCard } from '../../../operations/demo/people.ts'
import { newBuyer, newSeller } from '../../e2e/people.ts'
import { putUp } from '../../e2e/rules/asking.ts'
import { createAccount, follow, look, press, see, seeLater, type Visit } from './browser.ts'
import { atCheckout, newUsername, showsPicture } from './shopping.ts'

export function failoverTests(visit: () => Visit): void {
  async function without(
    name: string,
    how: 'kill' | 'pause',
    work: () => Promise<void>,
  ): Promise<void> {
    const { cluster } = visit()
    expect((await cluster.agoraMeanwhile([how, name])).status).toBe(0)
    try {
      await work()
    } finally {
      await cluster.agoraMeanwhile([how === 'kill' ? 'restart' : 'resume', name])
    }
  }

  it('the buyer server that has served the page is killed between two clicks', async () => {
    const page = await atCheckout(visit(), '2-3')
    await without('buyer-0', 'kill', async () => {
      await press(page, /^Pay/)
      await see(page, 'Order confirmed')
      // Its picture is not in the cache of the browser.
      await page.getByRole('searchbox').fill('typewriter')
      await follow(page, 'Typewriter, good')
      await see(page, 'The Second Attic')
      await expect.poll(() => showsPicture(page)).toBe(true)
      expect(await page.getByRole('alert').count()).toBe(0)
    })
  })

  it('a server that hangs is given up, also by a page that was opened as localhost', async () => {
    const { cluster, windows } = visit()
    const page = await windows.open(
      cluster.report.buyers[1]?.replace('127.0.0.1', 'localhost') ?? '',
    )
    await see(page, 'New arrivals')
    await without('buyer-1', 'pause', async () => {
      await page.getByRole('searchbox').fill('compass')
      await follow(page, 'Brass Compass, good')
      await see(page, 'The Second Attic')
      await expect.poll(() => showsPicture(page)).toBe(true)
    })
  })

  /** The servers get these requests, but the page gets no answer while `isLost` says so. */
  async function loseAnswers(
    page: Page,
    isLost: (sent: number) => boolean,
    path = '/v1/purchases',
  ) {
    const sent: { readonly url: string; readonly key: string | undefined }[] = []
    await page.route(`**${path}`, async (route) => {
      sent.push({ url: route.request().url(), key: route.request().headers()['idempotency-key'] })
      const response = await route.fetch()
      await (isLost(sent.length) ? route.abort() : route.fulfill({ response }))
    })
    return sent
  }

  it('a purchase whose answer is lost is repeated elsewhere under the same key [P4]', async () => {
    const seller = await newSeller(visit().cluster.report)
    const page = await atCheckout(visit(), (await putUp(seller)).id)
    const sent = await loseAnswers(page, (count) => count === 1)
    await press(page, /^Pay/)
    await see(page, 'Order confirmed')
    expect(new Set(sent.map(({ url }) => url)).size).toBeGreaterThan(1)
    expect(new Set(sent.map(({ key }) => key)).size).toBe(1)
    expect((await seller.listSales()).items).toHaveLength(1)
  })

  it('if no server answers, the page says so, and trying again buys once', async () => {
    const { cluster, windows } = visit()
    const seller = await newSeller(cluster.report)
    const page = await atCheckout(visit(), (await putUp(seller)).id)
    const [browsing, adding] = [
      await windows.open(cluster.report.buyers[0] ?? ''),
      await atCheckout(visit(), '2-1'),
    ]
    // A page repeats a request for 20 s.
    for (const one of [page, browsing, adding]) await one.clock.install()
    await browsing.route('**/v1/**', (route) => route.abort())
    await follow(browsing, 'Books')
    await follow(adding, 'Trail Shoe, red')
    let isLost = true
    const sent = await loseAnswers(page, () => isLost)
    await loseAnswers(adding, () => isLost, '/v1/cart/items')
    await press(adding, 'Add to cart')
    await press(page, /^Pay/)
    await seeLater(adding, 'The marketplace is not responding')
    await seeLater(page, 'we do not know yet')
    await look(page, 'shop-checkout-no-answer')
    await seeLater(browsing, 'The marketplace is not responding')
    await look(browsing, 'shop-search-error')
    isLost = false
    const repeated = adding.waitForResponse('**/v1/cart/items')
    await press(adding, 'Add to cart')
    expect((await (await repeated).json()).lines).toMatchObject([{ quantity: 2 }])
    await press(page, 'Try again')
    await see(page, 'Order confirmed')
    expect(new Set(sent.map(({ key }) => key)).size).toBe(1)
    expect((await seller.listSales()).items).toHaveLength(1)
  })

  it('the desk goes on showing sales when its server is killed', async () => {
    const { cluster, windows } = visit()
    const page = await windows.open(cluster.report.sellers[0] ?? '')
    // These pages are not part of the first load.
    const later = page.waitForEvent('requestfinished', (one) => /later-pages.*js$/.test(one.url()))
    await createAccount(page, newUsername())
    await later
    await without('seller-0', 'kill', async () => {
      await follow(page, 'Add product')
      await page.getByLabel('Name').fill('Zither')
      await page.getByLabel('Price').fill('77')
      await page.getByLabel('Category').selectOption('Vintage')
      await press(page, 'Publish')
      await see(page, 'is added')
      const buyer = await newBuyer(cluster.report)
      const [item] = (await buyer.search({ keywords: ['zither'] })).items
      await buyer.buy(await buyer.addToCart(item?.id ?? '', 1), goodCard)
      await see(page, '1 × $77.00')
      await follow(page, 'Finances')
      await see(page, 'Sale: 1 × Zither')
    })
  })
}
