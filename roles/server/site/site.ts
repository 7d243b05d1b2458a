/** What a server has for browsers: the shop or the seller's desk, and the pictures of items. */
import type { Express, Request } from 'express'
import { formatHostPort, type HostPort } from '../../../common/host-port.ts'
import { DEFAULT_SHOP_NAME } from '../../../common/office/settings.ts'
import { servePages } from '../../../platform/http/pages/pages.ts'
import type { ShopConfig } from '../../config.ts'
import type { Products } from '../groups.ts'
import { itemHead, itemPagePath } from './item-head.ts'
import { servePictures } from './pictures.ts'
import type { SiteSettings } from '../../api/site-settings.ts'

export type SiteConfig = Pick<SiteSettings, 'itemLimits' | 'marketplaceName'>

export type Site = {
  /** A page of one of these may call any server of the role. */
  readonly origins: readonly string[]
  serve(app: Express): void
}

export function createSite(
  role: 'seller' | 'buyer',
  servers: readonly HostPort[],
  { config, products }: { readonly config: ShopConfig & SiteConfig; readonly products: Products },
): Site {
  const { currency, currencyDecimals, categoryNames, itemLimits, marketplaceName, tls } = config
  const scheme = tls === undefined ? 'http' : 'https'
  const own = servers.map((address) => new URL(`${scheme}://${formatHostPort(address)}`).origin)
  const byName = own.map((origin) => origin.replace('//127.0.0.1:', '//localhost:'))
  const addressLists = [config.siteUrls[role], own, byName]
  const pageFor = (request: Request) => {
    const otherServers = othersThan(request.get('Host') ?? '', addressLists)
    const settings: SiteSettings = {
      otherServers,
      brand: { name: DEFAULT_SHOP_NAME, pages: [] },
      currency,
      currencyDecimals,
      categoryNames,
      itemLimits,
      marketplaceName,
    }
    return { settings, otherOrigins: otherServers }
  }
  const shopPageFor = async (request: Request) => ({
    ...pageFor(request),
    ...(await itemHead(
      request,
      originOf(request, addressLists.flat()),
      products,
      currencyDecimals,
    )),
  })
  return {
    origins: addressLists.flat(),
    serve(app) {
      servePictures(app, products)
      if (role === 'buyer') servePages(app, 'shop', shopPageFor, itemPagePath)
      else servePages(app, 'desk', pageFor)
    },
  }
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
