/** The process of a buyer server: `node dist/buyer/server.js --index 0`. */
import process from 'node:process'
import { setTimeout as sleep } from 'node:timers/promises'
import { seededRandom } from '../common/random.ts'
import { openHome } from '../integrations/consortium/http.ts'
import { routesForPartners } from '../integrations/consortium/routes.ts'
import { startMembership } from '../integrations/consortium/membership.ts'
import { startMail } from '../integrations/mail/start.ts'
import { connectToLedger } from '../payment-soap/ledger-client.ts'
import { loadConfigOrExit } from '../platform/config.ts'
import { write } from '../platform/terminal/style.ts'
import { createRequestLog } from '../platform/observability/request-log.ts'
import { readRecipients } from '../roles/server/order-bodies.ts'
import { createShopApp, openShopProcess, serveShop } from '../roles/server/process.ts'
import { buyerConfig, invalidRulesNote, mailServerProblem } from './config.ts'
import { eraseDeletedAccounts } from './deletion/loop.ts'
import { cleanOldPictures } from './pictures/clean.ts'
import { watchAvailability } from '../purchases/payments/availability.ts'
import { hasDied } from '../purchases/request/repeats.ts'
import { createBoughtTogether } from '../purchases/groups/bought-together.ts'
import { createBuy } from '../purchases/request/buy.ts'
import { createCheckout } from '../purchases/request/checkout.ts'
import { connectProviders } from '../purchases/payments/connect.ts'
import { findingsFor } from '../purchases/hosted/findings.ts'
import { modeOfKey } from '../purchases/payments/other-mode.ts'
import { watchStripe } from '../purchases/reconcile/watch.ts'
import { createCancel } from '../purchases/hosted/cancel.ts'
import { createPaymentWatch } from '../purchases/hosted/watch.ts'
import { createOutcomes } from '../purchases/request/outcomes.ts'
import { reservations } from '../purchases/groups/owners.ts'
import type { AddressOf } from '../purchases/groups/postcodes.ts'
import { lineageIn } from '../purchases/payments/lineage.ts'
import { showStripeFailures, watchHosted, watchPayments } from '../purchases/payments/trouble.ts'
import type { Ports, ReportProblem } from '../purchases/ports.ts'
import { startRecovery } from '../purchases/recovery.ts'
import { openRefundOf } from '../purchases/drive-refund.ts'
import { purchaseRecords } from '../purchases/groups/records.ts'
import { ANSWER_WITHIN_MS } from '../purchases/timing.ts'
import { Turns } from '../purchases/request/turns.ts'
import { createScreen, followRules } from './screening/screen.ts'
import { catalogueCache } from './server/browsing/catalogue-api.ts'
import { addBuyerOperations } from './server/operations.ts'
import { withPaymentHints } from './server/payment-hints.ts'
import { sellerNames } from './server/seller-names.ts'
import { withPublicPages } from './server/site/public-pages.ts'

const PAYMENT_TIMEOUT_MS = 4_000
/** How long a stopping server waits for its purchases. Another server takes over the rest. */
const DRAIN_MS = 8_000

const config = loadConfigOrExit(buyerConfig)
const unheard = mailServerProblem(config)
if (unheard !== undefined) {
  write('stderr', `${unheard}\n`)
  process.exit(2)
}
const shop = await openShopProcess('buyer', config.buyerServers, config, connectToLedger(config))
const { name, groups, gate, logger } = shop
const requestLog = createRequestLog(logger)

const readLineage = lineageIn(groups.customers)
const providers = connectProviders(config, {
  timeoutMs: PAYMENT_TIMEOUT_MS,
  findings: findingsFor(groups),
  readLineage,
  expects: async (deadline) =>
    gate.expectationFor({ part: 'ledger', rpc: '', isLocal: false }, deadline),
})
// Otherwise the first purchase would wait for this. After a failover, it is late already.
await providers.prepare()
const onTrouble = (trouble: string, error: unknown): void =>
  logger.error({ err: error }, `${trouble}; no purchase or refund can succeed at this server`)
const watched = watchPayments(providers.payments, onTrouble)
const hosted = providers.hosted && watchHosted(providers.hosted, onTrouble)
const stripeTrouble = showStripeFailures(providers.stripeFailures, shop.metrics)
const clock = {
  nowMs: () => Date.now(),
  steadyMs: () => performance.now(),
  sleep: (durationMs: number) => sleep(durationMs),
}
const screening = rulesOrExit()
const stopping = new AbortController()
const home = openHome(config, logger, gate)
const forPartners = { groups: shop.productGroups, customers: groups.customers }
const consortium = startMembership(home, {
  server: name,
  shop: forPartners,
  openRefund: (refund, deadline) => openRefundOf(refund, ports, deadline),
  signal: stopping.signal,
})
const addressOf: AddressOf = async (id, deadline) =>
  (await readRecipients(groups.customers, [id], deadline)).get(id)
const ports: Ports = {
  records: purchaseRecords(groups.customers),
  reservations: reservations(
    shop.productGroups,
    consortium,
    config.currencyDecimals,
    addressOf,
    config.pickupRules,
  ),
  payments: watched.payments,
  hosted: hosted?.payments,
  ...(config.paymentProvider === 'mock' && {
    isPaymentDown: watchAvailability(watched, clock),
  }),
  hasDied: (claimedBy) => hasDied(claimedBy, config.buyerServers),
  screen: createScreen(() => screening.rules, { products: groups.products, clock }),
  async hasHiddenItem({ lines }, deadline) {
    const ids = lines.map(({ itemId }) => itemId)
    const { items } = await groups.products.getItems({ context: {}, ids }, { deadline })
    return items.some(({ isRemoved }) => isRemoved)
  },
  boughtTogether: createBoughtTogether(groups.products),
  tellOperator: (purchaseId, details) =>
    logger.error({ purchaseId }, `${details}. To compare all payments: ./agora audit`),
  clock,
  random: seededRandom(Math.floor(Math.random() * 2 ** 32)),
}
const report: ReportProblem = (purchaseId, error, requestId) => {
  requestLog
    .of(requestId)
    .warn({ err: error, purchaseId }, 'a purchase has stalled; a server will continue it')
}
const { purchasesAtOnce: atOnce, queueMax } = config
const turns = new Turns({ ports, atOnce, queueMax, claimedBy: `${name}/queue`, report })
const checkout = createCheckout({ ports, turns, report, answerWithinMs: ANSWER_WITHIN_MS })
const turn = {
  index: config.buyerServers.indexOf(shop.address),
  count: config.buyerServers.length,
}
const watch = hosted && createPaymentWatch({ ports, turn, claimedBy: `${name}/payments`, report })
const recovery = startRecovery({
  ports,
  turns,
  watch,
  claimedBy: `${name}/recovery`,
  report,
  onFinished: ({ id, state }, requestId) =>
    requestLog.of(requestId).info({ purchaseId: id, state }, 'a stalled purchase was settled'),
  onError: (error) => logger.error({ err: error }, 'stalled purchases cannot be listed'),
})
void eraseDeletedAccounts(shop, turn, stopping.signal)
void cleanOldPictures(shop, turn, stopping.signal)
if (providers.stripe && config.stripe) {
  const onError = (error: unknown): void =>
    logger.warn({ err: error }, 'the books may lack a dispute, a refund or a fee at Stripe')
  const { stripe, capturedAtUnixMs } = providers
  const { signal } = stopping
  const books = { groups, productGroups: shop.productGroups, mode: modeOfKey(config.stripe) }
  void watchStripe({ stripe, ...books, turn, capturedAtUnixMs, signal, onError })
}
const mailer = await startMail(shop, {
  config,
  turn,
  sellerName: sellerNames(groups.customers),
})

const readiness: typeof shop.readiness = async () => {
  const { ready, checks } = await shop.readiness()
  const note = screening.isValid ? {} : { screening: { ready: true, reason: invalidRulesNote } }
  const reason = stripeTrouble() ?? hosted?.trouble() ?? watched.trouble()
  // It stays ready: carts and searches work, and another server may be no better.
  const payment = reason === undefined ? {} : { payment: { ready: true, reason } }
  const unsent = mailer.trouble()
  const mail = unsent === undefined ? {} : { mail: { ready: true, reason: unsent } }
  return { ready, checks: { ...checks, ...note, ...payment, ...mail } }
}
const ofPartners = routesForPartners(consortium.watch, forPartners, config)
const { stripe } = config
const others =
  stripe && watch ? withPaymentHints(ofPartners, { ...stripe, readLineage }, watch) : ofPartners
const buy = createBuy({ customers: groups.customers, checkout, config, serverName: name })
const cache = catalogueCache(shop)
const site = withPublicPages(shop.site, { ...shop, cache })
const app = createShopApp({ ...shop, readiness, others, site }, (api) =>
  addBuyerOperations(api, {
    ...shop,
    config,
    cache,
    buy,
    sendCode: mailer.sendCode,
    cancel: createCancel({ ports, serverName: name, report }),
    awaitOutcome: createOutcomes(ports),
    quoteAt: consortium.quote,
    receiptAt: consortium.receipt,
  }),
)

await serveShop(shop, app, async () => {
  stopping.abort()
  await Promise.all([recovery.stop(), watch?.stop(), mailer.stop(), checkout.drain(DRAIN_MS)])
  providers.close()
  home.close()
})

function rulesOrExit() {
  try {
    return followRules(config.screeningRules, config, logger)
  } catch (error) {
    logger.fatal((error as Error).message)
    process.exit(2)
  }
}
