/** The process of the payment service. */
import process from 'node:process'
import { NewerData } from '../common/newer-data.ts'
import { loadConfigOrExit } from '../platform/config.ts'
import { type HttpServer, listenHttp } from '../platform/http/listen.ts'
import { watchCertificates } from '../platform/observability/certificates.ts'
import { createLogger } from '../platform/observability/log.ts'
import { createMetrics } from '../platform/observability/metrics.ts'
import { withoutCredentials } from '../platform/secrets/hide.ts'
import { collectGarbageWhenQuiet } from '../platform/idle-garbage.ts'
import { onShutdown } from '../platform/shutdown.ts'
import { RefusedFile } from '../platform/text-file.ts'
import { createPaymentApp } from './app.ts'
import { ledgerFileIn, paymentAddress, paymentConfig, paymentTls } from './config.ts'
import { Payments } from './payments.ts'

/** How long to wait for requests at the end. The slow test card takes 3 s. */
const GRACE_MS = 4_000

const config = loadConfigOrExit(paymentConfig)
const logger = createLogger({ name: 'payment', level: config.logLevel })
for (const warning of config.warnings) logger.warn(warning)

let server: HttpServer | undefined
let payments: Payments | undefined
collectGarbageWhenQuiet()
onShutdown(async () => {
  await server?.close(GRACE_MS)
  await payments?.close()
}, logger)

payments = await Payments.open({
  path: ledgerFileIn(config.dataDir),
  currency: config.currency,
  approvalRate: config.payment.approvalRate,
  seed: config.payment.seed,
  nowUnixMs: Date.now,
  failed: (error) => {
    logger.fatal({ err: error }, 'the ledger cannot be written: stopping')
    process.exit(1)
  },
}).catch((error: unknown) => {
  if (!(error instanceof NewerData || error instanceof RefusedFile)) throw error
  logger.fatal(error.message)
  process.exit(1)
})
// Everybody can read it in the WSDL.
const url = withoutCredentials(config.paymentUrl)
const metrics = createMetrics({ process: 'payment' })
const { clusterSecret } = config.payment
const credentials = paymentTls(config.paymentUrl, config.tls, clusterSecret)?.credentials
const ownFiles = credentials && clusterSecret === '' ? config.tls : undefined
const app = createPaymentApp({
  payments,
  url,
  apiKey: config.payment.apiKey,
  logger,
  metrics,
  certificates: watchCertificates(metrics, { tls: ownFiles }),
})
server = await listenHttp(app, {
  ...paymentAddress(config.paymentUrl),
  tls: credentials,
  // Buyer servers may share their address with somebody who floods the service.
  connections: { perAddressMax: 0 },
  logger,
})
logger.info({ url }, 'ready')
