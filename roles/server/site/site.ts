/**
 * What a server has for browsers: the shop or the seller's desk, pictures and the logo. The HTML
 * names the other servers. From then on a page is a client like the command line, with the same
 * code.
 */
import type { Express, Request } from 'express'
import { formatHostPort, type HostPort, isLoopback } from '../../../common/host-port.ts'
import type { FoundPage } from '../../../common/site-paths.ts'
import type { ListenAddress } from '../../../platform/http/listen.ts'
import { hostReached, hostsOf } from '../../../platform/http/listen-address.ts'
import type { Head } from '../../../platform/http/pages/head.ts'
import { type Page, servePages } from '../../../platform/http/pages/pages.ts'
import type { ShopConfig } from '../../config.ts'
import type { Groups } from '../groups.ts'
import type { CurrentSettings, KeptSettings } from '../settings.ts'
import { serveLogo } from './logo.ts'
import { type FindViewer, servePictures } from './pictures.ts'
import type { SiteSettings } from '../../api/site-settings.ts'

export type SiteConfig = Pick<SiteSettings, 'itemLimits' | 'marketplaceName'> & {
  readonly mail?: { readonly smtp: object | undefined }
  readonly sellerServers?: readonly HostPort[]
  readonly buyerServers?: readonly HostPort[]
}

export type Site = {
  /** A page of one of these may call any server of the role. */
  readonly origins: readonly string[]
  /** For absolute addresses: the first public one, or else that by which the client has come. */
  originOf(request: Request): string
  serve(app: Express, publicPages?: PublicPages): void
}

/** What is left out is as on any page of the site. */
export type Content = Pick<Page, 'head' | 'body' | 'status' | 'onSent'>

/** The pages that crawlers may read. */
export type PublicPages = {
  readonly paths: readonly string[]
  /** It is asked at any path. `found` is undefined at one that the site does not have. */
  contentFor(
    request: Request,
    found: FoundPage | undefined,
    settings: CurrentSettings,
  ): Promise<Content>
}

type SiteOptions = Groups & {
  readonly config: ShopConfig & SiteConfig
  readonly settings: KeptSettings
  /** Without it, the site has only the pictures that the public may see. */
  readonly findViewer?: FindViewer | undefined
}

export function createSite(
  role: 'seller' | 'buyer',
  servers: readonly HostPort[],
  { config, customers, products, settings, findViewer }: SiteOptions,
): Site {
  const { currency, currencyDecimals, itemLimits, marketplaceName } = config
  const addressLists = [config.siteUrls[role], ...originLists(config, servers)]
  const origins = addressLists.flat()
  const pageOf = (request: Request, current: CurrentSettings, content: Content): Page => {
    const { categoryNames, front, ...brand } = current
    const otherServers = othersThan(request.get('Host') ?? '', addressLists)
    const fields: SiteSettings = {
      otherServers,
      brand,
      currency,
      currencyDecimals,
      categoryNames,
      itemLimits,
      marketplaceName,
      productGroupCount: config.productGroups.length,
      ...(role === 'buyer' && { front, sendsCodes: config.mail?.smtp !== undefined }),
      deskUrl: siteUrlFor('seller', request.get('Host') ?? '', servers, config),
      shopUrl: siteUrlFor('buyer', request.get('Host') ?? '', servers, config),
    }
    const head = { ...(content.head ?? usualHead(role, brand.name)), siteName: brand.name }
    return { ...content, head, settings: fields, otherOrigins: otherServers }
  }
  const privateContent: PublicPages['contentFor'] = async (_request, found, { pages }) => {
    const isMissing = found?.path === '/legal/:id' && !pages.some(({ slug }) => slug === found.id)
    return isMissing && settings.areKnown() ? { status: 404 } : {}
  }
  return {
    origins,
    originOf: (request) => config.siteUrls[role][0] ?? originOf(request, origins),
    serve(app, { paths, contentFor } = { paths: [], contentFor: privateContent }) {
      servePictures(app, products, findViewer)
      serveLogo(app, customers, findViewer)
      const pageFor = async (request: Request, found: FoundPage | undefined): Promise<Page> => {
        const current = await settings.current()
        return pageOf(request, current, await contentFor(request, found, current))
      }
      servePages(app, role === 'buyer' ? 'shop' : 'desk', pageFor, paths)
    },
  }
}

export function originAt({ tls }: Pick<ShopConfig, 'tls'>, address: HostPort): string {
  return new URL(`${tls === undefined ? 'http' : 'https'}://${formatHostPort(address)}`).origin
}

/** Those of the servers: a list for each spelling, and for each host of LISTEN_ADDRESS. */
export function originLists(
  config: Pick<ShopConfig, 'tls'>,
  servers: readonly ListenAddress[],
): string[][] {
  const own = servers.map((address) => originAt(config, address))
  // Servers at other hosts are on other machines.
  const local = servers.filter(({ host }) => isLoopback(host))
  const further = hostsOf(local[0]?.alsoAt).map((host) =>
    local.map(({ port }) => originAt(config, { host, port })),
  )
  return [own, own.map((origin) => origin.replace('//127.0.0.1:', '//localhost:')), ...further]
}

/** The address of a server is of use only to a browser that has come by that of a server. */
function siteUrlFor(
  role: 'seller' | 'buyer',
  host: string,
  servers: readonly HostPort[],
  config: ShopConfig & SiteConfig,
): string | undefined {
  const [first] = config[`${role}Servers`] ?? []
  const published = config.siteUrls[role][0]
  if (published !== undefined || first === undefined) return published
  const reached = isLoopback(first.host) ? hostReached(config.listenAddress, host) : undefined
  const isDirect = originLists(config, servers)
    .flat()
    .some((origin) => new URL(origin).host === host.toLowerCase())
  return isDirect ? originAt(config, { ...first, host: reached ?? first.host }) : undefined
}

function usualHead(role: 'seller' | 'buyer', name: string): Head {
  return role === 'buyer'
    ? { description: `Find and buy what the sellers on ${name} offer.` }
    : { title: "Seller's desk", description: `Your orders, items and sales on ${name}.` }
}

/** By which the client has come. A known one has the right scheme even behind a proxy. */
function originOf({ protocol, host = '' }: Request, known: readonly string[]): string {
  const named = known.find((origin) => new URL(origin).host === host.toLowerCase())
  const given = `${protocol}://${host}`
  return named ?? (URL.canParse(given) ? new URL(given).origin : (known[0] ?? ''))
}

/**
 * The other servers in the list that has this host. A browser that has come by another name is
 * behind a proxy. Then the proxy chooses a server, and the inner addresses are of no use.
 */
export function othersThan(host: string, lists: readonly (readonly string[])[]): string[] {
  const isOwn = (origin: string): boolean => new URL(origin).host === host.toLowerCase()
  return lists.find((list) => list.some(isOwn))?.filter((origin) => !isOwn(origin)) ?? []
}
