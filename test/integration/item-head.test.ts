/** The head of an item's page, as a program without a browser gets it. */
import { get } from 'node:http'
import { text } from 'node:stream/consumers'
import { expect, it, onTestFinished, vi } from 'vitest'
import { AppError } from '../../common/errors.ts'
import { loadConfig } from '../../platform/config.ts'
import { listenHttp } from '../../platform/http/listen.ts'
import { createMetrics } from '../../platform/observability/metrics.ts'
import { silent } from '../../platform/testing/log.ts'
import { shopConfig } from '../../roles/config.ts'
import type { Products } from '../../roles/server/groups.ts'
import { createShopApp } from '../../roles/server/process.ts'
import { createSettings } from '../../roles/server/settings.ts'
import { fakeGroups, goneGroups, item } from '../../roles/testing/fake-groups.ts'
import { createSite } from '../../roles/server/site/site.ts'

const hash = 'ab'.repeat(32)
const usualTitle = '<title>Agora</title>'

const having =
  (fields: Parameters<typeof item>[0]): Products['getItems'] =>
  async ({ ids }) => ({
    items: ids?.includes('3-1') ? [item(fields)] : [],
    nextCursor: '',
    counts: [],
  })

/** Resolves with a way to get a path, with no other headers than the given ones. */
async function shopWith(getItems: Products['getItems']) {
  const config = loadConfig(shopConfig, { CLUSTER_SECRET: 's'.repeat(43) })
  const { products } = fakeGroups({}, { getItems })
  const { customers } = goneGroups()
  const settings = createSettings(customers, config)
  const options = {
    role: 'buyer',
    logger: silent,
    metrics: createMetrics({ process: 'test', defaults: false }),
    readiness: async () => ({ ready: true, checks: {} }),
    config,
    site: createSite('buyer', [], { config, customers, products, settings }),
  } as const
  const app = createShopApp(options, () => undefined)
  const server = await listenHttp(app, { host: '127.0.0.1', port: 0 })
  onTestFinished(() => server.close(0))
  return (path: string, headers = {}) =>
    new Promise<{ status: number | undefined; html: string }>((resolve, reject) => {
      get(server.url + path, { headers }, async (response) =>
        resolve({ status: response.statusCode, html: await text(response) }),
      ).on('error', reject)
    })
}

it.each([{}, { accept: '*/*' }, { accept: 'text/html' }])(
  'has the title, description and picture of the item, for %j [V4]',
  async (accept) => {
    const details = { description: 'Light.\n\nWaterproof.' }
    const open = await shopWith(having({ details, pictures: [hash] }))
    const { status, html } = await open('/items/3-1', { ...accept, host: 'shop.example' })
    expect(status).toBe(200)
    expect(html.match(/<title>.*|<meta (name="description"|property)[^>]*>/g)).toEqual([
      '<meta name="description" content="Light. Waterproof.">',
      '<meta property="og:type" content="website">',
      '<meta property="og:site_name" content="Agora">',
      '<meta property="og:title" content="Red shoe">',
      '<meta property="og:description" content="Light. Waterproof.">',
      `<meta property="og:image" content="http://shop.example/pictures/${hash}">`,
      '<title>Red shoe · Agora</title>',
    ])
  },
)

it('keeps the text of sellers as text [V4]', async () => {
  const open = await shopWith(having({ name: '</title>"$&$`' }))
  const { html } = await open('/items/3-1')
  const escaped = '&#60;/title&#62;&#34;$&#38;$`'
  expect(html).toContain(`<title>${escaped} · Agora</title>`)
  expect(html).toContain(`name="description" content="${escaped}, new, for 19.99 USD."`)
})

it('shortens a long description after a whole word', async () => {
  const open = await shopWith(having({ details: { description: 'sturdy '.repeat(99).trim() } }))
  expect((await open('/items/3-1')).html).toContain(`content="${'sturdy '.repeat(28).trim()}…"`)
})

it.each(['3-2', 'shoe', '%E0'])('is the usual one, with 404, for the item %s', async (id) => {
  const open = await shopWith(having({}))
  const page = await open(`/items/${id}`)
  expect(page).toEqual({ status: 404, html: expect.stringContaining(usualTitle) })
})

it('is the usual one if the products group does not answer within a second', async () => {
  const getItems = vi.fn<Products['getItems']>().mockRejectedValue(new AppError('UNAVAILABLE'))
  const page = await (await shopWith(getItems))('/items/3-1')
  expect(page).toEqual({ status: 200, html: expect.stringContaining(usualTitle) })
  expect(getItems.mock.calls[0]?.[1].deadline.atUnixMs).toBeLessThanOrEqual(Date.now() + 1_000)
})

it('is not for a program that asks for JSON at the wrong path', async () => {
  const open = await shopWith(having({}))
  const page = await open('/items/3-1', { accept: 'application/json, */*' })
  expect(page).toEqual({ status: 404, html: expect.stringContaining('ROUTE_NOT_FOUND') })
})
