/**
 * Serves the office. It keeps no state, so any number can run. It may share its process with
 * `./agora up`, so it connects only when it is used, and never ends the process.
 */
import { isIPv6 } from 'node:net'
import { setTimeout as sleep } from 'node:timers/promises'
import type { Express, Request } from 'express'
import { unlessOutage } from '../../common/deadline.ts'
import { AppError, messageOf } from '../../common/errors.ts'
import { formatHostPort, type HostPort, isLoopback } from '../../common/host-port.ts'
import { settingLimits } from '../../common/office/settings.ts'
import { readCredentials } from '../../platform/config.ts'
import { createApi } from '../../platform/http/api.ts'
import { createHttpApp, type HttpAppOptions } from '../../platform/http/app.ts'
import { hostReached } from '../../platform/http/listen-address.ts'
import { type ListenAddress, listenHttp } from '../../platform/http/listen.ts'
import { type Page, servePages } from '../../platform/http/pages/pages.ts'
import type { Logger } from '../../platform/observability/log.ts'
import { createMetrics } from '../../platform/observability/metrics.ts'
import { createRequestLog } from '../../platform/observability/request-log.ts'
import { askPaymentMode } from '../../roles/server/payment-mode.ts'
import { groupsReadiness } from '../../roles/server/readiness.ts'
import { createSettings, type Settings } from '../../roles/server/settings.ts'
import { serveLogo } from '../../roles/server/site/logo.ts'
import { type FindViewer, servePictures } from '../../roles/server/site/pictures.ts'
import { originAt, originLists, othersThan } from '../../roles/server/site/site.ts'
import type { OfficeSettings } from '../api/marketplace-bodies.ts'
import { BANK_FILE_MAX_BYTES } from '../api/money/words.ts'
import type { OfficeConfig } from '../config.ts'
import { changeFrontPage, setLogo } from '../work/front-page.ts'
import { setLegalPage } from '../work/legal-pages.ts'
import { enterBankFile } from '../work/money/lock.ts'
import { commandLineCall, type Office, type OfficeCall, openOffice } from '../work/office.ts'
import { syncSetupRule } from '../work/setup-rule.ts'
import { syncStandings } from '../work/standing.ts'
import { checkSession, gate } from './gate.ts'
import { addLogin } from './operators.ts'
import { createPasswordCheck } from './password-check.ts'
import { type HasRealMoney, watchRealMoney } from './real-money.ts'
import { addRoutes } from './routes.ts'
import type { OwnPlace } from './visit.ts'

const READ_TIMEOUT_MS = 2_000

type OfficeOptions = OwnPlace & {
  readonly config: OfficeConfig
  readonly logger: Logger
  /** One of `config.officeServers`, or else one on loopback. Port 0: any. */
  readonly address: ListenAddress
  /** For an address on loopback that the certificate need not name. */
  readonly withoutTls?: boolean
  /** How long to wait if the port is in use. Default: 0. */
  readonly portWaitMs?: number
  /** The address of the cluster page, with its key. Only operators who are logged in get it. */
  readonly clusterPage?: () => string | undefined
}

export type ServedOffice = {
  readonly url: string
  readonly app: Express
  /** For the caller to show. */
  readonly warnings: readonly string[]
  /** Waits up to `graceMs` for open requests. Default: 2 s. */
  close(graceMs?: number): Promise<void>
}

/** Rejects, naming the address, if it cannot listen there. */
export async function serveOffice(options: OfficeOptions): Promise<ServedOffice> {
  const { config, logger, address, portWaitMs = 0 } = options
  const tls = options.withoutTls ? undefined : config.tls
  const office = openOffice(config, logger)
  const app = createOfficeApp(office, options)
  const server = await listenHttp(app, {
    ...address,
    tls: readCredentials(tls),
    portWaitMs,
    connections: { ...config.connections, isProxy: () => false },
    logger,
  })
  // From now on its clients follow the changes of the groups, even if nobody uses the office.
  void [office.customers, office.productGroups]
  const stopping = new AbortController()
  for (const sync of [syncStandings, syncSetupRule]) void keepSyncing(sync, office, stopping.signal)
  const isExposed = tls === undefined && !isLoopback(address.host)
  const warning =
    `Connections to the office at ${formatHostPort(address)} are not encrypted: others on the ` +
    "network can read operators' passwords. Set TLS_CA, TLS_CERT and TLS_KEY."
  return {
    url: server.url,
    app,
    warnings: isExposed ? [warning] : [],
    async close(graceMs) {
      stopping.abort()
      await server.close(graceMs)
      office.close()
    },
  }
}

/** Markdown, for the first page of the documentation. */
const description = `What operators see and do. Each action is recorded.

- Log in, and send the token as \`Authorization: Bearer …\`. Nothing else works without it.
- A write that is repeated with the same \`Idempotency-Key\`, at any office, has no second effect.
- Lists come in pages: follow \`next\` until it is null.
- Amounts of money are integers in the smallest unit of the currency. The header
  \`Currency-Decimals\` says how many of their digits are decimals.
- Errors are problem documents (RFC 9457). Programs should act on their \`code\`.`

const PAGES_PATH = setLegalPage.path.replace('{slug}', '')

/** Base64 makes a file a third longer. A client that escapes all but ASCII triples a page. */
function bodyLimitBytesAt(path: string): number | undefined {
  if (path === setLogo.path || path === changeFrontPage.path) return 2 * settingLimits.logoBytes
  if (path === enterBankFile.path) return 1.5 * BANK_FILE_MAX_BYTES
  return path.startsWith(PAGES_PATH) ? 4 * settingLimits.pageBytes : undefined
}

function createOfficeApp(office: Office, options: OfficeOptions): Express {
  const { config, logger, address, clusterPage = () => undefined } = options
  const http: HttpAppOptions = {
    requestLog: createRequestLog(logger),
    metrics: createMetrics({ process: 'office', defaults: false }),
    readiness: async () =>
      groupsReadiness(office.customers, office.productGroups, config).readiness(),
    rateLimitPerAddress: config.rateLimits.perAddressPerSecond,
    // The shop's proxy is often on loopback, where any local user could then pretend to be anybody.
    trustedProxies: [],
    corsOrigins: officeOrigins(config).flat(),
    bodiesAt: (path) => (path === setLogo.path ? 'picture' : 'json'),
    bodyLimitBytesAt,
    isForOperators: true,
    admit: gate(office),
  }
  const settings = createSettings(
    // A function, so that the client is made only when somebody asks.
    { getSettings: (...call) => office.customers.getSettings(...call) },
    { ...config, paymentMode: () => askPaymentMode(config) },
  )
  const hasRealMoney = watchRealMoney(config, settings)
  return createHttpApp(http, (app) => {
    app.use((_request, response, next) => {
      response.setHeader('Currency-Decimals', config.currencyDecimals)
      next()
    })
    const api = createApi(app, { title: 'Agora for operators', version: '1', description })
    const checkPassword = createPasswordCheck(office)
    addLogin(api, office, checkPassword)
    addRoutes(api, office, {
      ...options,
      checkPassword,
      hasRealMoney,
      clusterPage({ host }) {
        // The cluster page listens at the same further address.
        const reached = hostReached(address.alsoAt, host) ?? '127.0.0.1'
        return clusterPage()?.replace(
          '//127.0.0.1:',
          `//${isIPv6(reached) ? `[${reached}]` : reached}:`,
        )
      },
    })
    api.serveDocs()
    serveSite(app, office, { settings, hasRealMoney })
  })
}

/** After the start, and while a sync fails for some. */
const SOON_MS = 5_000
const RARELY_MS = 30_000

/** Tells the products groups what an office has left unsynced. It never rejects. */
async function keepSyncing(
  sync: (call: OfficeCall) => Promise<number>,
  office: Office,
  signal: AbortSignal,
): Promise<void> {
  for (let pauseMs = SOON_MS; !signal.aborted;) {
    try {
      await sleep(pauseMs, undefined, { signal, ref: false })
      pauseMs = (await sync(commandLineCall(office))) > 0 ? SOON_MS : RARELY_MS
    } catch (error) {
      // The customers group is down or too old, which others report.
      office.logger.debug({ reason: messageOf(error) }, 'cannot look for what is unsynced')
      pauseMs = RARELY_MS
    }
  }
}

/** A page of one office may call any other. */
function officeOrigins(config: OfficeConfig): string[][] {
  return originLists(config, config.officeServers)
}

type Known = { readonly settings: Settings; readonly hasRealMoney: HasRealMoney }

/** Serves what the office has for browsers: its page, and the pictures that the shop shows, too. */
function serveSite(app: Express, office: Office, known: Known): void {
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
