/**
 * The process of a portal: `node dist/partners/server.js --kind admin --index 0`. Every portal
 * takes every call. Admin portals also pass the feed on.
 */
import { setMaxListeners } from 'node:events'
import process from 'node:process'
import { setTimeout as sleep } from 'node:timers/promises'
import { parseArgs, promisify } from 'node:util'
import { logVerbosity, Server, ServerCredentials, setLogVerbosity } from '@grpc/grpc-js'
import { AppError, messageOf } from '../common/errors.ts'
import { formatHostPort } from '../common/host-port.ts'
import { createCustomersClient, createCustomersFeed } from '../db-customers/api.ts'
import {
  createPortalsGroupClient,
  createProductsClient,
  createProductsFeed,
  eachGroup,
  PortalOrders,
} from '../db-products/api.ts'
import { loadConfigOrExit, readCredentials } from '../platform/config.ts'
import { createHttpApp } from '../platform/http/app.ts'
import { listenHttp } from '../platform/http/listen.ts'
import { failedCheck } from '../platform/http/probes.ts'
import { watchCertificates } from '../platform/observability/certificates.ts'
import { createLogger, type Logger } from '../platform/observability/log.ts'
import { createMetrics } from '../platform/observability/metrics.ts'
import { createRequestLog } from '../platform/observability/request-log.ts'
import { Warnings } from '../platform/observability/warnings.ts'
import { addReflection } from '../platform/rpc/reflection.ts'
import { reasonsKeyOf } from '../platform/secrets/cluster-secret.ts'
import { collectGarbageWhenQuiet } from '../platform/idle-garbage.ts'
import { onShutdown } from '../platform/shutdown.ts'
import { type Parts, partsOf } from '../roles/parts/parts.ts'
import { PartsWatch } from '../roles/parts/watch.ts'
import { createSettings } from '../roles/server/settings.ts'
import { requireStoredDecimals } from '../roles/server/stored-decimals.ts'
import { admitting } from './access.ts'
import { Calls } from './calls.ts'
import { portalsConfig, portalName, portsOf } from './config.ts'
import { startBroker } from './feed/broker.ts'
import { type Outlets, startOutlets } from './feed/outlets.ts'
import { watchHandlers } from './feed/watch.ts'
import { adminHandlers, orderHandlers } from './portals.ts'
import * as protos from './protos.ts'

/** How long a portal that stops waits for its calls. */
const GRACE_MS = 8_000

const recoverEveryMs = 2_000
const recoveryTimeoutMs = 5_000

const withDeadline = () => ({ deadline: { atUnixMs: Date.now() + recoveryTimeoutMs } })

const config = loadConfigOrExit(portalsConfig)
const { kind, name, address } = whichPortal()
const { host } = address
const ports = portsOf(address)
const tls = readCredentials(config.tls)
const logger = createLogger({ name, level: config.logLevel })
for (const warning of config.warnings) logger.warn(warning)
const requestLog = createRequestLog(logger)
const metrics = createMetrics({ process: name })
const certificates = watchCertificates(metrics, { tls: config.tls })
const stopping = new AbortController()
setMaxListeners(0, stopping.signal)

const ungated = { secret: config.clusterSecret, dataDir: config.dataDir, logger }
await requireStoredDecimals(config, { groups: config.productGroups, ...ungated })
const gate = new PartsWatch({ parts: connectToParts, records: 'nothing', logger })
const shared = { ...ungated, gate }
const customers = createCustomersClient({ members: config.customerDbs, ...shared })
const group = createPortalsGroupClient({ members: config.productDbs, ...shared })
const others = eachGroup({ groups: config.productGroups, ...shared })
  .slice(1)
  .map(createPortalsGroupClient)
const groups = [group, ...others]
const orders = new PortalOrders(groups)
const feeds = {
  currencyDecimals: config.currencyDecimals,
  customers: createCustomersFeed({ members: config.customerDbs, ...shared }),
  products: createProductsFeed({ groups: config.productGroups, ...shared }),
}
const admit = admitting(config, 'portalKeys')

let outlets: Outlets | undefined

try {
  const stops = [await serveCalls()]
  if (others.length > 0) void recoverOrders(orders, { logger, signal: stopping.signal })
  if (kind === 'admin') {
    const parts = { group, feeds, logger }
    stops.push(await startBroker({ host, port: ports.mqtt }, { ...parts, admit, tls }))
    outlets = startOutlets({ ...parts, config, metrics, holder: name })
    stops.push(outlets.stop)
  }
  const reasonsKey = (): string => reasonsKeyOf(config.clusterSecret)
  const app = createHttpApp({ requestLog, metrics, readiness, reasonsKey, certificates }, () => {})
  const http = await listenHttp(app, { host, port: ports.http, tls, logger })
  logger.info({ address: formatHostPort(address) }, 'serving')
  collectGarbageWhenQuiet()
  onShutdown(async () => {
    stopping.abort()
    await Promise.all([http.close(), ...stops.map((stop) => stop())])
  }, logger)
} catch (error) {
  logger.fatal({ err: error, address: formatHostPort(address) }, 'cannot serve')
  process.exit(1)
}

function connectToParts(): Parts {
  const products = eachGroup({ groups: config.productGroups, ...ungated })
  return partsOf(customers, products.map(createProductsClient))
}

/** If the arguments name no portal of the configuration, exits with code 2. */
function whichPortal() {
  const options = { kind: { type: 'string' }, index: { type: 'string' } } as const
  const { values } = parseArgs({ options, strict: false })
  const kind = (['admin', 'order'] as const).find((one) => one === values.kind)
  const index = Number(values.index ?? 0)
  const address = kind && config.portals[kind][index]
  if (kind && address) return { kind, name: portalName(kind, index), address }
  process.stderr.write('Expected --kind admin or order, and the --index of one of its addresses\n')
  process.exit(2)
}

/** Resolves with how to stop it. */
async function serveCalls(): Promise<() => Promise<void>> {
  // grpc-js would write lines to stderr that are not JSON.
  setLogVerbosity(logVerbosity.NONE)
  const server = new Server({
    'grpc.max_receive_message_length': 128 * 1_024,
    'grpc.max_concurrent_streams': 200,
    // A reader whose machine has died must not keep its stream for ever.
    'grpc.keepalive_time_ms': 60_000,
  })
  const calls = new Calls(requestLog, metrics, stopping.signal, config.currencyDecimals)
  const { currency, currencyDecimals } = config
  const settings = createSettings(customers, config)
  const portal = { group, groups, orders, calls, admit, currency, currencyDecimals, settings }
  for (const one of protos.underAllPaths(protos.adminPortal())) {
    server.addService(one, adminHandlers(portal))
  }
  for (const one of protos.underAllPaths(protos.orderPortal())) {
    server.addService(one, orderHandlers(portal))
  }
  const watch = { feeds, calls, admit: admitting(config, 'feedKeys') }
  server.addService(protos.feedService(), watchHandlers(watch))
  addReflection(server, [protos.portalsProto, protos.watchProto])
  const credentials = tls
    ? ServerCredentials.createSsl(null, [
        { private_key: Buffer.from(tls.key), cert_chain: Buffer.from(tls.certificate) },
      ])
    : ServerCredentials.createInsecure()
  await promisify(server.bindAsync.bind(server))(formatHostPort(address), credentials)
  return () =>
    new Promise((resolve) => {
      server.tryShutdown(() => resolve())
      setTimeout(resolve, GRACE_MS)
    })
}

/** A portal is ready when the first products group answers a linearizable read. */
async function readiness() {
  try {
    await group.getBookmarks({}, { deadline: { atUnixMs: Date.now() + 1_500 } })
    // A receiver that is down is no reason to keep businesses away from this portal.
    const feed = { ready: true, detail: '', reason: outlets?.describe().join('; ') ?? '' }
    return { ready: true, checks: { products: { ready: true }, feed } }
  } catch (error) {
    if (!(error instanceof AppError)) throw error
    return { ready: false, checks: { products: failedCheck(error) } }
  }
}

/**
 * Finishes the orders across products groups that a portal has left half done. All portals do. Runs
 * until `signal` is aborted, and never rejects.
 */
async function recoverOrders(
  orders: PortalOrders,
  { logger, signal }: { readonly logger: Logger; readonly signal: AbortSignal },
): Promise<void> {
  const warnings = new Warnings(logger)
  while (!signal.aborted) {
    const errors = await orders.finishDue(withDeadline).catch((error: unknown) => [error])
    for (const reason of errors.map(messageOf)) {
      warnings.warn(reason, { reason }, 'cannot tell all products groups about an order')
    }
    await sleep(recoverEveryMs, undefined, { signal }).catch(() => undefined)
  }
}
