/**
 * The payment service over HTTP: SOAP and its WSDL at the path of PAYMENT_URL, the ledger, and
 * probes.
 */
import { readFileSync } from 'node:fs'
import { setTimeout as sleep } from 'node:timers/promises'
import type { ErrorRequestHandler, Express, RequestHandler, Response } from 'express'
import type { ProbeOptions } from '../platform/http/probes.ts'
import type { Logger } from 'pino'
import { AppError } from '../common/errors.ts'
import { assetPath } from '../platform/assets.ts'
import { equalSecrets } from '../platform/secrets/cluster-key.ts'
import { createHttpApp } from '../platform/http/app.ts'
import { requestIdOf } from '../platform/http/request-id.ts'
import type { Metrics } from '../platform/observability/metrics.ts'
import { createRequestLog, type RequestLog } from '../platform/observability/request-log.ts'
import { believedCut } from '../platform/rpc/cut-number.ts'
import { bindingRoutes, requireExpected } from './binding.ts'
import { changesRoutes, LedgerCut } from './changes.ts'
import { API_KEY_HEADER, CUT_HEADER } from './client.ts'
import { answerXml, escapeXml, faultOf, faultXml } from './envelope.ts'
import { ledgerPath } from './ledger-client.ts'
import { addToLedger, serveLedger } from './ledger-copy.ts'
import { ledgerPages } from './ledger-pages.ts'
import { perform } from './operations.ts'
import type { Payments } from './payments.ts'
import { readRequest } from './read-request.ts'

export type PaymentAppOptions = {
  readonly payments: Payments
  /** As clients reach the service. The WSDL shows it, and its path is where SOAP is served. */
  readonly url: string
  /** Callers send it in the header X-Api-Key. */
  readonly apiKey: string
  readonly logger: Logger
  readonly metrics: Metrics
} & Pick<ProbeOptions, 'certificates'>

/** Shorter than `./agora status` waits. */
const diskTimeoutMs = 1_000
/** For the payments of a backup. Each refund takes some 100 bytes. */
const ledgerBodyMaxBytes = 4 * 2 ** 20
const hangs = { ready: false, detail: 'its disk has not answered for 1 s' }

export function createPaymentApp(options: PaymentAppOptions): Express {
  const { payments, url, apiKey, logger, ...probes } = options
  const requestLog = createRequestLog(logger)
  // The service has read its ledger before it listens. Later, the disk may hang.
  const readiness = async () => {
    const written = payments.flushed().then(() => ({ ready: true }))
    const ledger = await Promise.race([written, sleep(diskTimeoutMs, hangs, { ref: false })])
    return { ready: ledger.ready, checks: { ledger } }
  }
  const bodiesAt = (path: string) => (`${path}/`.startsWith(`${ledgerPath}/`) ? 'json' : 'xml')
  const bodyLimitBytesAt = (path: string) => (path === ledgerPath ? ledgerBodyMaxBytes : undefined)
  const http = { ...probes, requestLog, bodiesAt, bodyLimitBytesAt, readiness, beginsAtOnce: true }
  return createHttpApp(http, (app) => {
    const { pathname } = new URL(url)
    const needsKey = requireKey(apiKey)
    const cut = new LedgerCut(payments)
    // The WSDL is open: it contains no secret, and clients read it first.
    app
      .route(pathname)
      .get(serveWsdl(url))
      .post(needsKey, requireExpected(payments), serveSoap(payments, cut))
    app.use(pathname, answerFault(requestLog))
    app.route(ledgerPath).get(needsKey, serveLedger(payments)).post(needsKey, addToLedger(payments))
    app.use(
      ledgerPath,
      needsKey,
      ledgerPages(payments),
      bindingRoutes(payments),
      changesRoutes(payments, cut),
    )
  })
}

function requireKey(apiKey: string): RequestHandler {
  return (request, _response, next) => {
    if (!equalSecrets(request.get(API_KEY_HEADER) ?? '', apiKey)) {
      throw new AppError('FORBIDDEN', { message: `The header ${API_KEY_HEADER} needs a valid key` })
    }
    next()
  }
}

function serveWsdl(url: string): RequestHandler {
  const wsdl = readFileSync(assetPath('payment-soap/payment.wsdl'), 'utf8').replace(
    /(<soap:address location=")[^"]*"/,
    (_, before) => `${before}${escapeXml(url)}"`,
  )
  return (request, response) => {
    if (!Object.keys(request.query).some((key) => key.toLowerCase() === 'wsdl')) {
      response.setHeader('Allow', 'OPTIONS, POST')
      const message = `Send SOAP requests by POST. The WSDL is at ${request.baseUrl}${request.path}?wsdl`
      throw new AppError('METHOD_NOT_ALLOWED', { message })
    }
    sendXml(response, 200, wsdl)
  }
}

function serveSoap(payments: Payments, cut: LedgerCut): RequestHandler {
  return async (request, response) => {
    const xml = typeof request.body === 'string' ? request.body : ''
    const message = readRequest(xml, request.get('SOAPAction'))
    cut.hearOf(believedCut(Number(request.get(CUT_HEADER)), cut.number))
    const answer = await perform(payments, message)
    if (cut.number > 0) response.setHeader(CUT_HEADER, cut.number)
    sendXml(response, 200, answerXml(message.operation, answer))
  }
}

function answerFault(requestLog: RequestLog): ErrorRequestHandler {
  return (error, request, response, next) => {
    // GET is not SOAP. If part of the answer is sent, the last error handler closes the connection.
    if (request.method !== 'POST' || response.headersSent) return next(error)
    const fault = faultOf(error)
    if (fault.code === 'Server' && !(error instanceof AppError)) {
      requestLog.of(requestIdOf(request)).error({ err: error }, 'an operation failed')
    }
    sendXml(response, fault.httpStatus ?? 500, faultXml(fault))
  }
}

function sendXml(response: Response, status: number, xml: string): void {
  response.setHeader('Cache-Control', 'no-store')
  response.status(status).type('text/xml; charset=utf-8').send(xml)
}
