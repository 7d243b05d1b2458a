/**
 * The Express application that every HTTP server shares: request ids, limits, body parsing,
 * probes, metrics and error responses.
 */
import express, { type ErrorRequestHandler, type Express, type RequestHandler } from 'express'
import { Histogram } from 'prom-client'
import { AppError } from '../../common/errors.ts'
import type { Metrics } from '../observability/metrics.ts'
import type { RequestLog } from '../observability/request-log.ts'
import { hasTraces } from '../observability/traces.ts'
import { type BodyKind, readBodies } from './body.ts'
import { allowOrigins } from './cors.ts'
import { hasWaited, limitRate, limitWork, workMsOf } from './limits.ts'
import { answerOptions, refuseUnknownRoute } from './methods.ts'
import { type ProbeOptions, serveProbes } from './probes.ts'
import { appErrorFrom, sendProblem, showReasons } from './problem.ts'
import { AddressLimiter, trustProxies } from './rate-limit.ts'
import { assignRequestId, requestIdOf } from './request-id.ts'
import { securityHeaders } from './security-headers.ts'
import { takeShortcut } from './shortcut.ts'
import { traceRequests } from './trace-requests.ts'

export type HttpAppOptions = ProbeOptions & {
  readonly bodyLimitBytes?: number
  /** Other limits, by path. */
  readonly bodyLimitBytesAt?: (path: string) => number | undefined
  /** Which request bodies to accept at a path. The route gets `xml` as text. Default: JSON. */
  readonly bodiesAt?: (path: string) => BodyKind
  /** Pages of these origins may call the server. Default: none. */
  readonly corsOrigins?: readonly string[]
  /** Requests per second from one address. Default: 0, no limit. */
  readonly rateLimitPerAddress?: number
  /** Addresses and networks of reverse proxies, as Express understands them. Default: none. */
  readonly trustedProxies?: readonly string[]
  /**
   * Requests that are worked on at the same time; half as many from one address. More are refused
   * with OVERLOADED. Default: 2,000.
   */
  readonly inFlightMax?: number
  /** No request waits, and none is refused below `inFlightMax`. For work that others have begun. */
  readonly beginsAtOnce?: boolean
  /** Runs before a body is read, and may refuse the request. */
  readonly admit?: RequestHandler
  /** Only those who run the program call this server, so its 5xx answers say what is wrong. */
  readonly isForOperators?: boolean
}

/** In the metrics. Alerts and dashboards count what begins with /v1/. */
const SHORTCUT_ROUTE = '/v1/(cached)'
/** Slower requests are logged. */
const SLOW_MS = 1_000
/** Of a path in the log. Clients can send 16 KiB. */
const PATH_SHOWN_MAX = 200
/** Node knows 34, and each one that the metrics show adds rows for every route and status. */
const usualMethods = new Set(['GET', 'HEAD', 'POST', 'PATCH', 'PUT', 'DELETE', 'OPTIONS'])

/** `addRoutes` adds the server's own routes. */
export function createHttpApp(options: HttpAppOptions, addRoutes: (app: Express) => void): Express {
  const {
    requestLog,
    metrics,
    bodyLimitBytes = 65_536,
    bodiesAt = () => 'json',
    corsOrigins = [],
    inFlightMax = 2_000,
  } = options
  const app = express()
  // Each resource has one path. Otherwise, an idempotency key would have several meanings.
  app.enable('case sensitive routing')
  app.enable('strict routing')
  app.disable('x-powered-by')
  // Routes set an ETag where it has a meaning. Hashing every response would cost time.
  app.disable('etag')
  if (options.trustedProxies?.length) trustProxies(app, options.trustedProxies)
  if (options.isForOperators) showReasons(app)
  const placesMin = options.beginsAtOnce ? inFlightMax : undefined
  const work = limitWork(inFlightMax, requestLog, metrics, placesMin)
  const { rateLimitPerAddress = 0 } = options
  const limiter = rateLimitPerAddress > 0 ? new AddressLimiter(rateLimitPerAddress) : undefined
  const durations = durationsIn(metrics)
  const timeShortcut = (durationMs: number, route = SHORTCUT_ROUTE): void =>
    durations.observe({ method: 'GET', route, status: 200 }, durationMs / 1_000)
  // Traces and the debug log show every request.
  if (!hasTraces() && !requestLog.writes('debug')) app.use(takeShortcut(app, limiter, timeShortcut))
  app.use(work.shed)
  app.use(assignRequestId)
  app.use(measure(requestLog, durations))
  app.use(securityHeaders)
  const limitAddress = limitRate(limiter)
  serveProbes(app, options, limitAddress)
  app.use(answerOptions(corsOrigins.length > 0))
  if (corsOrigins.length > 0) app.use(allowOrigins(corsOrigins))
  app.use(limitAddress)
  if (hasTraces()) app.use(traceRequests)
  if (options.admit) app.use(options.admit)
  app.use((request, response, next) => {
    const { path } = request
    const limitBytes = options.bodyLimitBytesAt?.(path) ?? bodyLimitBytes
    return readBodies(bodiesAt(path), limitBytes)(request, response, next)
  })
  app.use(work.admit)
  addRoutes(app)
  app.use(refuseUnknownRoute)
  app.use(sendError(requestLog))
  return app
}

function sendError(requestLog: RequestLog): ErrorRequestHandler {
  return (error, request, response, _next) => {
    const known = appErrorFrom(error)
    const requestId = requestIdOf(request)
    if (known === undefined) {
      const { method, path } = request
      requestLog.of(requestId).error({ err: error, method, path }, 'a route failed unexpectedly')
    }
    // Part of the response is sent already. Closing the connection shows that it is incomplete.
    if (response.headersSent) response.destroy()
    else sendProblem(response, known ?? new AppError('INTERNAL', { definite: false }), requestId)
  }
}

function durationsIn(metrics: Metrics): Histogram {
  return new Histogram({
    name: 'agora_http_request_duration_seconds',
    help: 'Duration of HTTP requests by method, route and status.',
    labelNames: ['method', 'route', 'status'],
    buckets: [0.002, 0.005, 0.01, 0.02, 0.05, 0.1, 0.2, 0.5, 1, 2, 5, 10],
    registers: [metrics],
  })
}

function measure(requestLog: RequestLog, durations: Histogram): RequestHandler {
  return (request, response, next) => {
    const startedAt = performance.now()
    response.on('close', () => {
      const durationMs = performance.now() - startedAt
      // 499: the client closed the connection before it had the whole response.
      const status = response.writableFinished ? response.statusCode : 499
      const route: string = request.route?.path ?? 'none'
      const method = usualMethods.has(request.method) ? request.method : 'other'
      // Waiting for updates is not slowness.
      if (!hasWaited(response)) durations.observe({ method, route, status }, durationMs / 1_000)
      const { code, reason } = response.locals
      if (reason !== undefined) {
        const about = { requestId: requestIdOf(request), code, reason }
        requestLog.warnings.warn(code, about, 'cannot answer requests')
      }
      // Clients can cause refusals and slow connections as often as they like.
      const workMs = workMsOf(response)
      const isNotable = workMs !== undefined && (status >= 500 || workMs > SLOW_MS)
      const level = isNotable ? 'info' : 'debug'
      if (!requestLog.writes(level)) return
      const path = request.path.slice(0, PATH_SHOWN_MAX)
      const line = { method: request.method, path, status, reason }
      const about = requestLog.of(requestIdOf(request))
      about[level]({ ...line, durationMs: Math.round(durationMs) }, 'request')
    })
    next()
  }
}
