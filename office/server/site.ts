/** What the office has for browsers: its page, and the pictures that the shop shows, too. */
import type { Express, Request } from 'express'
import { unlessOutage } from '../../common/deadline.ts'
import { AppError } from '../../common/errors.ts'
import { type HostPort, isLoopback } from '../../common/host-port.ts'
import { hostReached } from '../../platform/http/listen-address.ts'
import { type Page, servePages } from '../../platform/http/pages/pages.ts'
import type { Settings } from '../../roles/server/settings.ts'
import { serveLogo } from '../../roles/server/site/logo.ts'
import { type FindViewer, servePictures } from '../../roles/server/site/pictures.ts'
import { originAt, originLists, othersThan } from '../../roles/server/site/site.ts'
import type { OfficeSettings } from '../api/marketplace-bodies.ts'
import type { OfficeConfig } from '../config.ts'
import type { Office } from '../work/office.ts'
import { checkSession } from './gate.ts'
import type { HasRealMoney } from './real-money.ts'

const READ_TIMEOUT_MS = 2_000

/** A page of one office may call any other. */
export function officeOrigins(config: OfficeConfig): string[][] {
  return originLists(config, config.officeServers)
}

type Known = { readonly settings: Settings; readonly hasRealMoney: HasRealMoney }

export function serveSite(app: Express, office: Office, known: Known): void {
  const { config } = office
  const { currency, currencyDecimals } = config
  const findViewer: FindViewer = async (request) => {
    await checkSession(office, request)
    return 'operator'
  }
  // Functions, so that the clients are made only when somebody asks.
  servePictures(app, { getPicture: (...call) => office.products.getPicture(...call) }, findViewer)
  serveLogo(app, { getLogo: (...call) => office.customers.getLogo(...call) }, findViewer)
  servePages(app, 'office', async (request): Promise<Page> => {
    const [{ categoryNames, front: _, ...brand }, hasOperators, hasRealMoney] = await Promise.all([
      known.settings.current(READ_TIMEOUT_MS),
      mayHaveOperators(office),
      known.hasRealMoney(),
    ])
    const otherServers = othersThan(request.get('Host') ?? '', officeOrigins(config))
    const settings: OfficeSettings = {
      currency,
      currencyDecimals,
      categoryNames,
      brand,
      otherServers,
      hasOperators,
      shopUrl: config.siteUrls.buyer[0] ?? siteAt(config, config.buyerServers, request),
      deskUrl: config.siteUrls.seller[0] ?? siteAt(config, config.sellerServers, request),
      paymentProvider: config.paymentProvider,
      hasRealMoney,
    }
    return { settings, otherOrigins: otherServers }
  })
}

/** True if the group does not answer: the login then says what is wrong. */
async function mayHaveOperators(office: Office): Promise<boolean> {
  const deadline = unlessOutage({ atUnixMs: Date.now() + READ_TIMEOUT_MS })
  try {
    const { operators } = await office.customers.listOperators({ context: {} }, { deadline })
    return operators.length > 0
  } catch (error) {
    if (error instanceof AppError) return true
    throw error
  }
}

/** Null if this browser is on another machine, and cannot reach the servers. */
function siteAt(config: OfficeConfig, [first]: readonly HostPort[], request: Request) {
  const given = `http://${request.host}`
  if (first === undefined || !URL.canParse(given)) return null
  const reached = hostReached(config.listenAddress, request.host)
  if (reached !== undefined) return originAt(config, { ...first, host: reached })
  const host = new URL(given).hostname.replace(/^\[|\]$/g, '')
  const listensEverywhere = first.host === '0.0.0.0' || first.host === '::'
  if (listensEverywhere) return originAt(config, { host, port: first.port })
  return isLoopback(first.host) && !isLoopback(host) ? null : originAt(config, first)
}
