/** The shop browses without a token, through caches. Buyers must not notice either. */
import type { APIResponse, Page, Request } from 'playwright-core'
import { describe, expect, it } from 'vitest'
import { offer } from '../../e2e/checkout/market.ts'
import { newSeller } from '../../e2e/people.ts'
import { createAccount, follow, press, see, type Visit } from './browser.ts'
import { checkOutAsNew, newUsername } from './shopping.ts'
import { slowBrowsingTests } from './slow-browsing.ts'

const maxStaleOf = (request: Request): number =>
  Number(/^max-stale=(\d+)$/.exec(request.headers()['cache-control'] ?? '')?.[1] ?? -1)

/** The worst that a CDN may do: it gives an answer again for as long as requests accept its age. */
async function putCacheBefore(page: Page): Promise<void> {
  const kept = new Map<string, { readonly response: APIResponse; readonly atMs: number }>()
  await page.context().route('**/v1/**', async (route) => {
    const [url, maxStale] = [route.request().url(), maxStaleOf(route.request())]
    if (maxStale < 0) return await route.fallback()
    const atMs = Date.now()
    const earlier = kept.get(url)
    const isAccepted = earlier !== undefined && atMs - earlier.atMs <= maxStale * 1_000
    const answer = isAccepted ? earlier : { response: await route.fetch(), atMs }
    kept.set(url, answer)
    await route.fulfill({ response: answer.response })
  })
}

export function browsingTests(visit: () => Visit): void {
  const openShop = (path: string) => visit().windows.open(visit().cluster.report.buyers[0] + path)

  it('shows a buyer’s own purchase and vote at once, also in another tab', async () => {
    const seller = await newSeller(visit().cluster.report)
    const { id } = await offer(seller, { name: 'Pewter Jug', quantity: 3 })
    const page = await openShop('/cart')
    await putCacheBefore(page)
    await page.getByRole('searchbox').fill('pewter')
    await see(page, '3 left')
    await follow(page, 'Pewter Jug')
    await see(page, 'No ratings yet · 0 sold')
    const [other] = await Promise.all([page.waitForEvent('popup'), page.evaluate('void open()')])
    const showInOther = (path: string) => other.goto(new URL(path, page.url()).href)
    await press(page, 'Add to cart')
    await follow(page, 'Go to cart')
    await checkOutAsNew(page)
    await press(page, /^Pay/)
    await see(page, 'Order confirmed')
    await showInOther('/search?q=pewter')
    await see(other, '2 left')
    await press(page, 'Thumbs up')
    await see(page, 'You gave it a thumbs up.')
    await follow(page, 'Pewter Jug')
    await showInOther(`/items/${id}`)
    for (const one of [page, other]) {
      await see(one, 'Only 2 left')
      await see(one, '100 % positive (1 rating) · 1 sold')
    }
    await page.context().unrouteAll({ behavior: 'ignoreErrors' })
  })

  it('keeps the session of a buyer who browses, and not that of a tab that is only open', async () => {
    const page = await openShop('/cart')
    await page.clock.install()
    await createAccount(page, newUsername())
    await see(page, 'Your cart is empty')
    const sent: Request[] = []
    page.on('request', (request) => request.url().includes('/v1/') && sent.push(request))
    const withToken = () => sent.filter((request) => 'authorization' in request.headers())
    const beganAtMs = Date.now()
    for (const name of ['Copper Kettle', 'Trail Shoe', 'Night Trains']) {
      await page.getByRole('searchbox').fill(name)
      await page.locator('.tiles').getByRole('link', { name }).first().click()
      await see(page, 'Visit shop')
    }
    const told = page.waitForResponse('**/v1/me')
    await page.getByRole('searchbox').fill('compass')
    await see(page, 'Brass Compass')
    await page.clock.fastForward(30_000)
    expect((await told).status()).toBe(200)
    const paths = withToken().map((request) => new URL(request.url()).pathname)
    expect(new Set(paths)).toEqual(new Set(['/v1/me']))
    expect(paths.length).toBeLessThanOrEqual(2 + (Date.now() - beganAtMs) / 30_000)
    const ofItems = sent.filter((request) => request.url().includes('/v1/items'))
    expect(new Set(ofItems.map(maxStaleOf))).toEqual(new Set([86_400]))

    // A request of the test's own comes after all that the timers have sent.
    const wait = (time: string) =>
      page.clock.fastForward(time).then(() => page.evaluate("fetch('/livez').then(() => 0)"))
    await wait('00:30')
    sent.length = 0
    await wait('10:00')
    expect(withToken()).toEqual([])
  })

  describe('on a slow line', () => slowBrowsingTests(visit))

  it('shows no note while a call is slow, but no server knows of an outage', async () => {
    const page = await openShop('/')
    await see(page, 'New arrivals')
    const asked = () => page.waitForResponse('**/v1/outages')
    await page.route('**/v1/items?*', async (route) => {
      await asked().then(asked)
      await route.fallback()
    })
    await page.getByRole('searchbox').fill('typewriter')
    await page
      .getByRole('status')
      .getByText(/items? shown/)
      .waitFor({ state: 'attached' })
    expect(await page.locator('.pause').textContent()).toBe('')
  })

  it('pauses nothing if only its own server is cut off, and leaves that server', async () => {
    const [cutOff, other] = visit().cluster.report.buyers
    const { id } = await offer(await newSeller(visit().cluster.report), { name: 'Tin Whistle' })
    const page = await openShop(`/items/${id}`)
    await page.route(`${cutOff}/v1/outages`, (route) =>
      route.fulfill({ json: { groups: ['products'] } }),
    )
    await page.route(`${cutOff}/v1/items?*`, (route) => {
      if (maxStaleOf(route.request()) >= 0) return route.fallback()
      return route.fulfill({ status: 503, json: { code: 'UNAVAILABLE', outage: true } })
    })
    await Promise.all([page.waitForResponse(`${other}/v1/items?limit=1`), page.reload()])
    await see(page, 'Visit shop')
    expect(await page.locator('.pause').textContent()).toBe('')
    expect(await page.getByRole('button', { name: 'Add to cart' }).isEnabled()).toBe(true)
  })
}
