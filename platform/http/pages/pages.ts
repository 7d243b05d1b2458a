/** Serves one of the sites that the build has made from web/: its HTML, scripts and styles. */
import { readdirSync, readFileSync } from 'node:fs'
import { extname } from 'node:path'
import { gzipSync } from 'node:zlib'
import type { Express, Request } from 'express'
import { AppError } from '../../../common/errors.ts'
import { type FoundPage, findPage, type SiteName } from '../../../common/site-paths.ts'
import { assetPath } from '../../assets.ts'
import type { Logger } from '../../observability/log.ts'
import { createMetrics } from '../../observability/metrics.ts'
import { createRequestLog } from '../../observability/request-log.ts'
import { equalSecrets } from '../../secrets/cluster-key.ts'
import { createHttpApp } from '../app.ts'
import { declareMethods } from '../methods.ts'
import { type Head, withHead } from './head.ts'
import { jsonScript, type Markup, markup } from './markup.ts'

export const cachedForEver = 'public, max-age=31536000, immutable'

/** The licences of the packages in the scripts. */
const noticesFile = 'third-party-notices.txt'

export type Page = {
  /** The script finds them in the element `settings`. */
  readonly settings: object
  /** Where the page may send requests and get pictures, besides its own origin. */
  readonly otherOrigins: readonly string[]
  /** Default: that of the site. */
  readonly head?: Head
  /** For those who run no script. Default: a note that the page needs one. */
  readonly body?: Markup
  /** Default: 200, or 404 at a path that the site does not have. */
  readonly status?: number
  /** Gets the bytes of the response, when that has all its headers. */
  readonly onSent?: (bytes: Buffer) => void
}

/** `found` is undefined at a path that the site does not have. */
type PageFor = (request: Request, found: FoundPage | undefined) => Page | Promise<Page>

type Asset = { readonly bytes: Buffer; gzipped?: Buffer }
type Build = {
  readonly html: string
  readonly notices: Buffer
  readonly assets: ReadonlyMap<string, Asset>
}

/**
 * Call this after all other routes. A browser gets the HTML at any path that is left, and the
 * script decides what it shows there. At `publicPaths`, so do crawlers, which ask for no type. A
 * site without such paths asks them to stay away.
 */
export function servePages(
  app: Express,
  site: SiteName,
  pageFor: PageFor,
  publicPaths: readonly string[] = [],
): void {
  // Read at once and kept: HTML and scripts must fit together, even if a new build replaces them.
  let kept: Build | undefined
  const build = (): Build => {
    kept ??= readBuild(site)
    return kept
  }
  app.get('/assets/:name', (request, response, next) => {
    const asset = build().assets.get(request.params.name)
    if (asset === undefined) return next()
    // The name has a hash of the content.
    response.set('Cache-Control', cachedForEver).vary('Accept-Encoding').type(extname(request.path))
    // The shop has a service worker for pages outside this folder.
    response.set('Service-Worker-Allowed', '/')
    if (site === 'desk' && request.params.name.startsWith('download-worker-')) {
      response.set('Content-Security-Policy', downloadPolicy)
    }
    if (!request.acceptsEncodings('gzip')) return void response.send(asset.bytes)
    asset.gzipped ??= gzipSync(asset.bytes)
    response.set('Content-Encoding', 'gzip').send(asset.gzipped)
  })
  app.get(`/${noticesFile}`, (_request, response) => {
    response.set('Cache-Control', 'no-cache').type('text').send(build().notices)
  })
  if (publicPaths.length === 0) {
    app.get('/robots.txt', (_request, response) => {
      response.set('Cache-Control', 'no-cache').type('text').send('User-agent: *\nDisallow: /\n')
    })
  }
  const isPublic = (found: FoundPage | undefined): boolean =>
    publicPaths.includes(found?.path ?? '')
  declareMethods(app, (request) => {
    const found = findPage(site, request.path)
    return found && wantsPage(request, isPublic(found)) ? ['GET'] : []
  })
  app.use(async (request, response, next) => {
    if (!['GET', 'HEAD'].includes(request.method)) return next()
    const found = findPage(site, request.path)
    if (!wantsPage(request, isPublic(found))) return next()
    const page = await pageFor(request, found)
    const { otherOrigins, head, status = found ? 200 : 404 } = page
    response.set({ 'Cache-Control': 'no-cache', 'Content-Security-Policy': policy(otherOrigins) })
    // During an outage, that would take a page out of the index.
    if (head?.canonical === undefined && status < 500) response.set('X-Robots-Tag', 'noindex')
    const html = Buffer.from(htmlOf(build().html, page))
    const isPacked = request.acceptsEncodings('gzip') !== false
    if (isPacked) response.set('Content-Encoding', 'gzip')
    const bytes = isPacked ? gzipSync(html) : html
    response.status(status).vary('Accept-Encoding').type('html').send(bytes)
    page.onSent?.(bytes)
  })
}

/** A style sheet hides the body while a script is on its way, and web/kit/frame.tsx removes it. */
function htmlOf(ofSite: string, { settings, head, body }: Page): string {
  const element = jsonScript(markup`id="settings" type="application/json"`, settings).source
  return (head === undefined ? ofSite : withHead(ofSite, head))
    .replace('</head>', (end) => element + end)
    .replace(/<noscript>.*<\/noscript>/, (note) =>
      body === undefined ? note : markup`<div class="scriptless">${body}</div>`.source,
    )
}

/** For a process that serves a page besides its real work. Such a server is always ready. */
export function createPageApp(
  name: string,
  logger: Logger,
  addRoutes: (app: Express) => void,
): Express {
  const options = {
    requestLog: createRequestLog(logger),
    metrics: createMetrics({ process: name, defaults: false }),
    readiness: async () => ({ ready: true, checks: {} }),
    isForOperators: true,
  }
  return createHttpApp(options, addRoutes)
}

/** For a page that gets a key with its address (web/kit/settings.ts). Throws FORBIDDEN. */
export function requireKey(request: Request, key: string, message: string): void {
  if (equalSecrets(request.get('Authorization') ?? '', `Bearer ${key}`)) return
  throw new AppError('FORBIDDEN', { message })
}

function readBuild(site: SiteName): Build {
  const read = (path: string): Buffer => readFileSync(assetPath(`dist/web/${path}`))
  const names = readdirSync(assetPath('dist/web/assets'))
  return {
    html: read(`${site}/index.html`).toString(),
    notices: read(noticesFile),
    assets: new Map(names.map((name) => [name, { bytes: read(`assets/${name}`) }])),
  }
}

/** Programs that get a path wrong must be told so. */
function wantsPage(request: Request, isPublic: boolean): boolean {
  const { path } = request
  if (/^\/+(v1|assets)\b/i.test(path)) return false
  if (isPublic && request.accepts('html', 'json') === 'html') return true
  return path === '/' || request.get('Accept')?.startsWith('text/html') === true
}

/**
 * A worker follows the policy of its own script. So the desk's import can download the pictures that
 * a file names, while no page can reach a stranger.
 */
const downloadPolicy = "default-src 'none'; connect-src http: https:; frame-ancestors 'none'"

/** Nothing inline, and nothing from strangers. */
function policy(otherOrigins: readonly string[]): string {
  // A policy cannot name an IPv6 address. The nearest is any host with this port.
  const sources = otherOrigins.map((origin) => origin.replace(/\[.*\]/, '*'))
  const servers = ["'self'", ...sources].join(' ')
  return [
    "default-src 'none'",
    "script-src 'self'",
    "style-src 'self'",
    `img-src ${servers} blob:`,
    `connect-src ${servers}`,
    "base-uri 'none'",
    "form-action 'none'",
    "frame-ancestors 'none'",
  ].join('; ')
}
