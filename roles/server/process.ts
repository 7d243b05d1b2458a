/** What the servers for sellers and for buyers have in common: how they start, serve and stop. */
import process from 'node:process'
import { parseArgs } from 'node:util'
import type { Express } from 'express'
import { formatHostPort, type HostPort } from '../../common/host-port.ts'
import type { PaymentMode } from '../../common/payment-state.ts'
import { PICTURE_MAX_BYTES } from '../../common/pictures.ts'
import { createCustomersClient } from '../../db-customers/api.ts'
import { connectToProductGroups, type FeedClient } from '../../db-products/api.ts'
import { readCredentials } from '../../platform/config.ts'
import { type Api, createApi } from '../../platform/http/api.ts'
import { createHttpApp, type HttpAppOptions } from '../../platform/http/app.ts'
import { limitKeysPerDay } from '../../platform/http/idempotency.ts'
import { listenHttp } from '../../platform/http/listen.ts'
import type { ReadinessReport } from '../../platform/http/probes.ts'
import { isTrustedProxy } from '../../platform/http/rate-limit.ts'
import { nextProcess, reportLoaded } from '../../platform/next-process.ts'
import { watchCertificates } from '../../platform/observability/certificates.ts'
import { createLogger, type Logger } from '../../platform/observability/log.ts'
import { createMetrics, type Metrics } from '../../platform/observability/metrics.ts'
import { createRequestLog } from '../../platform/observability/request-log.ts'
import { startTraces } from '../../platform/observability/traces.ts'
import { reasonsKeyOf } from '../../platform/secrets/cluster-secret.ts'
import { collectGarbageWhenQuiet } from '../../platform/idle-garbage.ts'
import { onShutdown } from '../../platform/shutdown.ts'
import { batchLimits } from '../api/batch-limits.ts'
import { type Part, type Parts, partsOf } from '../parts/parts.ts'
import { PartsWatch } from '../parts/watch.ts'
import type { ShopConfig } from '../config.ts'
import { createPasswords, type Passwords } from './accounts/passwords.ts'
import type { Groups, ProductGroup } from './groups.ts'
import { askPaymentMode } from './payment-mode.ts'
import { type GroupReads, groupReads, groupsReadiness } from './readiness.ts'
import { createSessions, type Sessions } from './sessions.ts'
import { createSettings, type KeptSettings } from './settings.ts'
import type { FindViewer } from './site/pictures.ts'
import { createSite, type Site, type SiteConfig } from './site/site.ts'
import { requireStoredDecimals } from './stored-decimals.ts'

/** How long a stopping server waits for its requests. A purchase takes up to 10 s. */
const GRACE_MS = 12_000
/** How long to wait for the port of the process before. */
const PORT_WAIT_MS = 5_000
/**
 * The longest valid request has some 3 KB. Checking all characters of an invalid one takes time, and
 * anybody can send it.
 */
const BODY_MAX_BYTES = 8_192
/** Enough for as many reports as a till may send at once. */
const REPORTS_MAX_BYTES = 262_144

const SHIPMENTS_FILE_PATH = '/v1/shipments/file'

const isPicturePath = (path: string): boolean =>
  /^\/v1\/(items\/[^/]+\/pictures?|shop\/logo)$/.test(path)
const isReportsPath = (path: string): boolean => /^\/v1\/stores\/\d+\/reports$/.test(path)
/** One item, or a batch. A client that escapes all characters needs 12 bytes for some. */
const isItemsPath = (path: string): boolean => /^\/v1\/items(\/[^/]+)?$/.test(path)

/** Sellers send larger ones. Base64 makes a picture a third longer. */
const sellersBodies = {
  bodiesAt(path: string) {
    if (path === SHIPMENTS_FILE_PATH) return 'table'
    return isPicturePath(path) ? 'picture' : 'json'
  },
  bodyLimitBytesAt(path: string) {
    if (isPicturePath(path)) return 1.5 * PICTURE_MAX_BYTES
    if (path === SHIPMENTS_FILE_PATH) return 2 ** 20
    if (path === '/v1/shipments') return batchLimits.bytes
    if (isItemsPath(path) || path === '/v1/shipping' || path === '/v1/shop')
      return batchLimits.bytes
    return isReportsPath(path) ? REPORTS_MAX_BYTES : undefined
  },
} as const

/** What the operations of both roles work with. */
export type RoleOptions<Config extends ShopConfig = ShopConfig> = {
  readonly groups: Groups
  readonly sessions: Sessions
  readonly passwords: Passwords
  readonly settings: KeptSettings
  readonly config: Config
}

export type ShopProcess = ShopAppOptions &
  Omit<RoleOptions, 'config'> & {
    /** `seller-0` */
    readonly name: string
    readonly address: HostPort
    readonly config: ShopConfig
    readonly site: Site
    /** Each of the groups that `groups.products` stands for. */
    readonly productGroups: readonly ProductGroup[]
    /** Of the products groups. It connects when it is first read. */
    readonly feed: FeedClient
    readonly gate: PartsWatch
    closeGroups(): void
  }

export type ShopAppConfig = Pick<
  ShopConfig,
  'rateLimits' | 'requestsMax' | 'trustedProxies' | 'corsOrigins' | 'currencyDecimals'
>

type ShopAppOptions = {
  readonly role: 'seller' | 'buyer'
  readonly logger: Logger
  readonly metrics: Metrics
  readonly readiness: () => Promise<ReadinessReport>
  readonly canBrowse?: () => Promise<boolean>
  readonly groupReads?: GroupReads
  readonly reasonsKey?: () => string
  readonly certificates?: HttpAppOptions['certificates']
  readonly config: ShopAppConfig
  readonly site?: Site
  /** For routes that are not part of the API. */
  readonly others?: Pick<HttpAppOptions, 'bodiesAt' | 'bodyLimitBytesAt'> & {
    serve(app: Express): void
  }
}

/** `--index` says which of `servers` this process is. If it is not valid, exits with code 2. */
export async function openShopProcess(
  role: 'seller' | 'buyer',
  servers: readonly HostPort[],
  config: ShopConfig & SiteConfig & { readonly paymentMode?: PaymentMode | undefined },
  ledger?: Part,
): Promise<ShopProcess> {
  const index = serverIndex(role, servers.length)
  const name = `${role}-${index}`
  const logger = createLogger({ name, level: config.logLevel })
  for (const warning of config.warnings) logger.warn(warning)
  await startTraces({ name, logger })
  const ungated = { secret: config.clusterSecret, dataDir: config.dataDir, logger }
  await requireStoredDecimals(config, { groups: config.productGroups, ...ungated })
  const parts = (): Parts => partsOf(customers, productGroups, ledger)
  const gate = new PartsWatch({ parts, records: role === 'buyer' ? 'progress' : 'joins', logger })
  const shared = { ...ungated, gate }
  const customers = createCustomersClient({ members: config.customerDbs, ...shared })
  const connected = connectToProductGroups({ groups: config.productGroups, ...shared })
  const { all: products, each: productGroups, feed } = connected
  const asks = role === 'seller' && config.isPublic
  const paymentMode = asks ? () => askPaymentMode(config) : config.paymentMode
  const settings = createSettings(customers, { ...config, paymentMode })
  const metrics = createMetrics({ process: name })
  const sessions = createSessions(customers, role === 'seller' ? 'SELLER' : 'BUYER')
  const findSeller: FindViewer = async (request, deadline) =>
    (await sessions.check(request, deadline)).account.id
  const findViewer = role === 'seller' ? findSeller : undefined
  return {
    role,
    name,
    address: servers[index] as HostPort,
    config,
    logger,
    metrics,
    certificates: watchCertificates(metrics, { tls: config.tls }),
    groups: { customers, products },
    sessions,
    passwords: await createPasswords(config.argon2),
    settings,
    productGroups,
    feed,
    gate,
    site: createSite(role, servers, { config, customers, products, settings, findViewer }),
    ...groupsReadiness(customers, productGroups, config),
    groupReads: groupReads(customers, productGroups),
    reasonsKey: () => reasonsKeyOf(config.clusterSecret),
    closeGroups() {
      customers.close()
      connected.close()
    },
  }
}

function serverIndex(role: string, count: number): number {
  try {
    const { values } = parseArgs({ options: { index: { type: 'string', default: '0' } } })
    const index = Number(values.index)
    if (Number.isInteger(index) && index >= 0 && index < count) return index
    throw new RangeError(`--index must be 0 to ${count - 1} (${role.toUpperCase()}_SERVERS)`)
  } catch (error) {
    process.stderr.write(`${error instanceof Error ? error.message : String(error)}\n`)
    process.exit(2)
  }
}

/** Markdown, for the first page of the documentation. */
const description = `A marketplace that keeps selling when machines die.

- Send your session token as \`Authorization: Bearer …\`.
- Every write except login and logout accepts an \`Idempotency-Key\`. A repeat with the same key, at any
  server, has no second effect and gets the first response.
- Lists come in pages: follow \`next\` until it is null.
- Amounts of money are integers in the smallest unit of the currency. The header \`Currency-Decimals\`
  says how many of their digits are decimals. Do not ask your runtime: it may say something else.
- Errors are problem documents (RFC 9457). Programs should act on their \`code\`.
- Bodies are JSON of at most 8 KiB, or 128 KiB for items, unless an operation says otherwise.
  Unknown fields are refused. A field that is null counts as left out.`

/** The HTTP application of a server, with the documentation of its operations. */
export function createShopApp(options: ShopAppOptions, addOperations: (api: Api) => void) {
  const { role, logger, metrics, readiness, canBrowse, reasonsKey, config, site, others } = options
  const http = {
    requestLog: createRequestLog(logger),
    metrics,
    readiness,
    ...(canBrowse && { canBrowse }),
    ...(reasonsKey && { reasonsKey }),
    ...(options.certificates && { certificates: options.certificates }),
    rateLimitPerAddress: config.rateLimits.perAddressPerSecond,
    trustedProxies: config.trustedProxies,
    inFlightMax: config.requestsMax,
    corsOrigins: [...config.corsOrigins, ...(site?.origins ?? [])],
    bodyLimitBytes: BODY_MAX_BYTES,
    ...(role === 'seller' && sellersBodies),
    ...others,
  }
  return createHttpApp(http, (app) => {
    limitKeysPerDay(app, config.rateLimits.keysPerDay)
    app.use((_request, response, next) => {
      response.setHeader('Currency-Decimals', config.currencyDecimals)
      next()
    })
    const api = createApi(app, {
      title: `Agora for ${role}s`,
      version: '1',
      description,
    })
    addOperations(api)
    api.serveDocs()
    others?.serve(app)
    site?.serve(app)
  })
}

/**
 * Serves until SIGTERM, and then until the next process can take the address. Finishes its
 * requests, calls `stop`, and closes the clients of the groups. Exits with code 1 when the address
 * is in use.
 */
export async function serveShop(
  shop: ShopProcess,
  app: ReturnType<typeof createShopApp>,
  stop: () => Promise<void> = () => Promise.resolve(),
): Promise<void> {
  const { address, config, logger } = shop
  try {
    reportLoaded()
    const server = await listenHttp(app, {
      ...address,
      tls: readCredentials(config.tls),
      portWaitMs: PORT_WAIT_MS,
      connections: { ...config.connections, isProxy: (from) => isTrustedProxy(app, from) },
      logger,
    })
    logger.info({ url: server.url }, 'serving')
    const stopAll = async (): Promise<void> => {
      server.endOpenRequests()
      await nextProcess()
      await server.close(GRACE_MS)
      await stop()
      await shop.gate.close()
      shop.closeGroups()
    }
    collectGarbageWhenQuiet()
    onShutdown(stopAll, logger, { timeoutMs: 3 * GRACE_MS })
  } catch (error) {
    logger.fatal({ err: error, address: formatHostPort(address) }, 'cannot serve')
    process.exit(1)
  }
}
