/**
 * The shop for those who run no script, such as crawlers and previews of links. Whatever the status
 * of a page is, a browser gets the script with it.
 */
import type { Express, Request, Response } from 'express'
import { AppError } from '../../../common/errors.ts'
import { LruMap } from '../../../common/lru-map.ts'
import type { SitePath } from '../../../common/site-paths.ts'
import { markup, type Markup } from '../../../platform/http/pages/markup.ts'
import { addShortcut, type ReadyAnswer } from '../../../platform/http/shortcut.ts'
import type { Groups } from '../../../roles/server/groups.ts'
import { ageSeconds } from '../../../roles/server/older-data.ts'
import {
  type CurrentSettings,
  type KeptSettings,
  SETTINGS_READ_MS,
} from '../../../roles/server/settings.ts'
import type { Content, PublicPages, Site } from '../../../roles/server/site/site.ts'
import type { AnswerCache } from '../browsing/cache.ts'
import { sharedHeadersOf } from '../browsing/replies.ts'
import { catalogueOf } from './catalogue.ts'
import { itemPage } from './item-page.ts'
import { frame, type View, type Visit } from './layout.ts'
import { allItemsPage, categoryPage, frontPage, legalPage, namedCategories } from './list-pages.ts'
import { ACCEPTED_AGE_MS, isNotFound, Reading, type Source } from './reading.ts'
import { directoryPage, shopPage, shopPath } from './shop-pages.ts'

const SITEMAP_NAMESPACE = 'http://www.sitemaps.org/schemas/sitemap/0.9'
/** No person waits for a sitemap. nginx waits for 7 s. */
const SITEMAP_WAIT_MS = 6_000

type Options = {
  readonly groups: Groups
  readonly cache: AnswerCache
  readonly settings: KeptSettings
  readonly config: { readonly currencyDecimals: number }
}

/** Undefined: only the script can show it. */
type MakeView = (visit: Visit, query: Request['query']) => Promise<View> | undefined

type Made = {
  readonly body: Buffer
  readonly sources: readonly Source[]
  readonly settings: CurrentSettings
}

type Kept = {
  readonly headers: readonly string[]
  readonly body: Buffer
  readonly sources: readonly Source[]
  readonly settingsJson: string
  readonly sizeBytes: number
}

const MAX_BYTES = 16 * 2 ** 20
/** For its headers and its objects. */
const ENTRY_BYTES = 2_500

/**
 * Keeps finished pages for the shortcut (platform/http/shortcut.ts). A page has no age of its own:
 * it is valid while the catalogue's cache and the settings still have what it was made of.
 */
class ReadyPages {
  readonly #pages = new LruMap<string, Kept>(MAX_BYTES, ({ sizeBytes }) => sizeBytes)
  readonly #cache: AnswerCache
  readonly #settings: KeptSettings
  #last: { readonly settings?: CurrentSettings; readonly json: string } = { json: '' }

  constructor(cache: AnswerCache, settings: KeptSettings) {
    this.#cache = cache
    this.#settings = settings
  }

  /** `response` has been sent. */
  keep(response: Response, { body: sent, sources, settings }: Made): void {
    // For `If-None-Match: *`, Express has sent 304 instead, and removed the type and the length.
    if (response.statusCode !== 200 || response.req.headers.origin !== undefined) return
    const key = keyOf(response.req)
    // What was sent may be a part of a larger buffer, which it would keep alive.
    const body = Buffer.alloc(sent.length, sent)
    const texts = sources.reduce((sum, { json }) => sum + json.length, key.length)
    const sizeBytes = ENTRY_BYTES + body.length + 2 * texts
    const headers = [...sharedHeadersOf(response), 'Cache-Control', 'no-cache']
    this.#pages.set(key, {
      headers,
      body,
      sources,
      settingsJson: this.#jsonOf(settings),
      sizeBytes,
    })
  }

  find(request: Request): ReadyAnswer | undefined {
    const { accept = '*/*' } = request.headers
    if (request.url.startsWith('/v1/')) return undefined
    if (accept !== '*/*' && !accept.startsWith('text/html')) return undefined
    const page = this.#pages.get(keyOf(request))
    const settings = this.#settings.peek()
    if (!page || !settings || this.#jsonOf(settings) !== page.settingsJson) return undefined
    let ageMs = 0
    for (const { key, json } of page.sources) {
      const hit = this.#cache.peek(key, ACCEPTED_AGE_MS)
      if (hit === undefined || 'refusal' in hit || hit.json !== json) return undefined
      ageMs = Math.max(ageMs, hit.ageMs)
    }
    const headers = page.headers.concat('Age', String(ageSeconds(ageMs)))
    return { headers, body: page.body, route: '/(cached)' }
  }

  /** Each read of the settings gives a new object, which is mostly equal to the one before. */
  #jsonOf(settings: CurrentSettings): string {
    if (settings !== this.#last.settings) {
      const json = JSON.stringify(settings)
      this.#last = { settings, json: json === this.#last.json ? this.#last.json : json }
    }
    return this.#last.json
  }
}

/**
 * The HTML names the other servers, and perhaps its own address, by the name that the client has
 * used. So whoever makes up a name gets a page that nobody else gets.
 */
function keyOf({ protocol, headers, url }: Request): string {
  const { host, 'x-forwarded-host': forwarded, 'accept-encoding': encodings } = headers
  return `${protocol}\n${host}\n${forwarded}\n${encodings}\n${url}`
}

const views: { readonly [Path in SitePath]?: MakeView } = {
  '/': frontPage,
  '/categories/:id': categoryPage,
  '/shops': directoryPage,
  '/shops/:id': shopPage,
  '/items/:id': (visit, query) => itemPage(visit, 'choose' in query),
  '/legal/:id': legalPage,
  '/search': (visit, query) =>
    Object.keys(query).every((name) => name === 'cursor') ? allItemsPage(visit) : undefined,
}

const RETRY_AFTER_SECONDS = 30

export function withPublicPages(site: Site, options: Options): Site {
  const ready = new ReadyPages(options.cache, options.settings)
  return {
    ...site,
    serve(app) {
      addShortcut(app, (request) => ready.find(request))
      serveSitemaps(app, { ...options, originOf: site.originOf })
      site.serve(app, { paths: Object.keys(views), contentFor: contents(site, ready, options) })
    },
  }
}

function contents(site: Site, ready: ReadyPages, options: Options): PublicPages['contentFor'] {
  const { groups, cache, config } = options
  return async (request, found, settings) => {
    if (found === undefined) return notice(404, settings)
    const { query, res: response } = request
    const reading = new Reading(cache, request)
    const visit: Visit = {
      catalogue: catalogueOf(groups, reading),
      settings,
      currencyDecimals: config.currencyDecimals,
      origin: site.originOf(request),
      id: found.id,
      cursor: typeof query.cursor === 'string' ? query.cursor : '',
    }
    let view: View | undefined
    try {
      view = await views[found.path]?.(visit, query)
    } catch (error) {
      if (!(error instanceof AppError)) throw error
      // A page may have concluded that from the default settings.
      const isInDoubt = found.path === '/categories/:id' && !options.settings.areKnown()
      if (isNotFound(error) && !isInDoubt) return notice(404, settings)
      response?.setHeader('Retry-After', RETRY_AFTER_SECONDS)
      return notice(503, settings)
    }
    if (view === undefined || response === undefined) return {}
    const content = { head: view.head, body: frame(settings, view.main) }
    response.setHeader('Age', ageSeconds(reading.ageMs))
    if (reading.isIncomplete) {
      response.setHeader('Retry-After', RETRY_AFTER_SECONDS)
      return { ...content, status: 503 }
    }
    if (reading.hasGaps) return content
    const { sources } = reading
    return { ...content, onSent: (body) => ready.keep(response, { body, sources, settings }) }
  }
}

const notices = {
  404: ['Page not found', 'Check the address, or go to the front page.'],
  503: ['Back soon', 'Part of the marketplace is down. Try again in a moment.'],
} as const

function notice(status: keyof typeof notices, settings: CurrentSettings): Content {
  const [title, text] = notices[status]
  return { status, body: frame(settings, markup`<h1>${title}</h1><p>${text}</p>`) }
}

type SitemapOptions = {
  readonly groups: Groups
  readonly cache: AnswerCache
  readonly settings: KeptSettings
  originOf(request: Request): string
}

/**
 * The shop's robots.txt (RFC 9309) and its sitemaps (sitemaps.org). Each range of items has one,
 * with the shops that sell them: at most 10,000 addresses, of the 50,000 that are allowed.
 */
function serveSitemaps(app: Express, { groups, cache, settings, originOf }: SitemapOptions): void {
  const catalogueFor = (request: Request) =>
    catalogueOf(groups, new Reading(cache, request, SITEMAP_WAIT_MS))
  const entries = (tag: 'sitemap' | 'url', request: Request, paths: readonly string[]) => {
    const origin = originOf(request)
    return paths.map((path) => markup`<${tag}><loc>${origin}${path}</loc></${tag}>`)
  }
  const urlSet = (request: Request, paths: readonly string[]): Markup =>
    markup`<urlset xmlns="${SITEMAP_NAMESPACE}">${entries('url', request, paths)}</urlset>`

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
    sendXml(response, markup`<sitemapindex xmlns="${SITEMAP_NAMESPACE}">${sitemaps}</sitemapindex>`)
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
