/**
 * The shop's robots.txt (RFC 9309) and its sitemaps (sitemaps.org). Each range of items has one, with
 * the shops that sell them: at most 10,000 addresses, of the 50,000 that are allowed.
 */
import type { Express, Request, Response } from 'express'
import { AppError } from '../../../common/errors.ts'
import { type Markup, markup } from '../../../platform/http/pages/markup.ts'
import type { Groups } from '../../../roles/server/groups.ts'
import { type KeptSettings, SETTINGS_READ_MS } from '../../../roles/server/settings.ts'
import type { AnswerCache } from '../browsing/cache.ts'
import { catalogueOf } from './catalogue.ts'
import { namedCategories } from './list-pages.ts'
import { Reading } from './reading.ts'
import { shopPath } from './shop-pages.ts'

type Options = {
  readonly groups: Groups
  readonly cache: AnswerCache
  readonly settings: KeptSettings
  originOf(request: Request): string
}

const NAMESPACE = 'http://www.sitemaps.org/schemas/sitemap/0.9'
/** No person waits for a sitemap. nginx waits for 7 s. */
const WAIT_MS = 6_000

export function serveSitemaps(app: Express, { groups, cache, settings, originOf }: Options): void {
  const catalogueFor = (request: Request) =>
    catalogueOf(groups, new Reading(cache, request, WAIT_MS))
  const entries = (tag: 'sitemap' | 'url', request: Request, paths: readonly string[]) => {
    const origin = originOf(request)
    return paths.map((path) => markup`<${tag}><loc>${origin}${path}</loc></${tag}>`)
  }
  const urlSet = (request: Request, paths: readonly string[]): Markup =>
    markup`<urlset xmlns="${NAMESPACE}">${entries('url', request, paths)}</urlset>`

  // It forbids nothing: a crawler must fetch a page to see its noindex, and /v1/ to run the script.
  app.get('/robots.txt', (request, response) => {
    const text = `User-agent: *\nAllow: /\n\nSitemap: ${originOf(request)}/sitemap.xml\n`
    response.set('Cache-Control', 'no-cache').type('text').send(text)
  })
  // A sitemap may name only addresses in its own folder, so all stand at the top.
  app.get('/sitemap.xml', async (request, response) => {
    const ranges = await catalogueFor(request).ranges()
    const paths = ['/sitemap-pages.xml', ...ranges.map((range) => `/sitemap-items-${range}.xml`)]
    const sitemaps = entries('sitemap', request, paths)
    sendXml(response, markup`<sitemapindex xmlns="${NAMESPACE}">${sitemaps}</sitemapindex>`)
  })
  app.get('/sitemap-pages.xml', async (request, response) => {
    const current = await settings.current(SETTINGS_READ_MS)
    if (!settings.areKnown()) throw new AppError('UNAVAILABLE')
    const categories = namedCategories(current).map((category) => `/categories/${category}`)
    const legal = current.pages.map(({ slug }) => `/legal/${slug}`)
    sendXml(response, urlSet(request, ['/', '/shops', ...categories, ...legal]))
  })
  app.get('/sitemap-items-:range.xml', async (request, response, next) => {
    const { range } = request.params
    if (!/^(0|[1-9]\d{0,11})$/.test(range)) return next()
    const { itemIds, sellerIds } = await catalogueFor(request).range(Number(range))
    const shops = sellerIds.map((sellerId) => shopPath({ sellerId }))
    sendXml(response, urlSet(request, [...shops, ...itemIds.map((id) => `/items/${id}`)]))
  })
}

function sendXml(response: Response, root: Markup): void {
  response.set('Cache-Control', 'no-cache').type('xml')
  response.send(`<?xml version="1.0" encoding="UTF-8"?>\n${root.source}\n`)
}
