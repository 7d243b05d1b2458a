/**
 * The shop for those who run no script, such as crawlers and previews of links. Whatever the status
 * of a page is, a browser gets the script with it.
 */
import type { Request } from 'express'
import { AppError } from '../../../common/errors.ts'
import type { SitePath } from '../../../common/site-paths.ts'
import { markup } from '../../../platform/http/pages/markup.ts'
import { addShortcut } from '../../../platform/http/shortcut.ts'
import type { Groups } from '../../../roles/server/groups.ts'
import { ageSeconds } from '../../../roles/server/older-data.ts'
import type { CurrentSettings, KeptSettings } from '../../../roles/server/settings.ts'
import type { Content, PublicPages, Site } from '../../../roles/server/site/site.ts'
import type { AnswerCache } from '../browsing/cache.ts'
import { catalogueOf } from './catalogue.ts'
import { itemPage } from './item-page.ts'
import { frame, type View, type Visit } from './layout.ts'
import { allItemsPage, categoryPage, frontPage, legalPage } from './list-pages.ts'
import { isNotFound, Reading } from './reading.ts'
import { ReadyPages } from './ready-pages.ts'
import { directoryPage, shopPage } from './shop-pages.ts'
import { serveSitemaps } from './sitemap.ts'

type Options = {
  readonly groups: Groups
  readonly cache: AnswerCache
  readonly settings: KeptSettings
  readonly config: { readonly currencyDecimals: number }
}

/** Undefined: only the script can show it. */
type MakeView = (visit: Visit, query: Request['query']) => Promise<View> | undefined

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
