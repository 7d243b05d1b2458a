/**
 * The Express application that every HTTP server shares: request ids, limits, body parsing,
 * probes, metrics and error responses.
 */
import express, {
  type ErrorRequestHandler,
  type Express,
  type Request,
  type RequestHandler,
} from 'express'
import helmet from 'helmet'
import { Histogram } from 'prom-client'
import { AppError } from '../../common/errors.ts'
import type { Metrics } from '../observability/metrics.ts'
import type { RequestLog } from '../observability/request-log.ts'
import { hasTraces } from '../observability/traces.ts'
import { type BodyKind, readBodies } from './body.ts'
import { allowOrigins } from './cors.ts'
import { hasWaited, limitRate, limitWork, workMsOf } from './limits.ts'
import { type ProbeOptions, serveProbes } from './probes.ts'
import { appErrorFrom, publicMessage, sendProblem } from './problem.ts'
import { trustProxies } from './rate-limit.ts'
import { assignRequestId, requestIdOf } from './request-id.ts'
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
}

/** Slower requests are logged. */
const SLOW_MS = 1_000
/** Of a path in the log. Clients can send 16 KiB. */
const PATH_SHOWN_MAX = 200
/** Node knows 34, and each one that the metrics show adds rows for every route and status. */
const usualMethods = new Set(['GET', 'HEAD', 'POST', 'PATCH', 'PUT', 'DELETE', 'OPTIONS'])

/**
 * The server serves JSON, so browsers need not run, load or frame anything. /docs sets its own
 * policy. helmet's defaults would also upgrade links to https, which the server may not speak.
 */
const securityOptions = {
  contentSecurityPolicy: {
    useDefaults: false,
    directives: {
      defaultSrc: ["'none'"],
      baseUri: ["'none'"],
      formAction: ["'none'"],
      frameAncestors: ["'none'"],
    },
  },
}
const overHttps = helmet(securityOptions)
/** Strict-Transport-Security would make browsers use https for other servers of this host, too. */
const overHttp = helmet({ ...securityOptions, strictTransportSecurity: false })
const securityHeaders: RequestHandler = (request, response, next) =>
  (request.secure ? overHttps : overHttp)(request, response, next)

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
  app.use(assignRequestId)
  app.use(measure(requestLog, metrics))
  app.use(securityHeaders)
  const limitAddress = limitRate(options.rateLimitPerAddress ?? 0)
  serveProbes(app, options, limitAddress)
  if (corsOrigins.length > 0) app.use(allowOrigins(corsOrigins))
  app.use(limitAddress)
  if (hasTraces()) app.use(traceRequests)
  app.use((request, response, next) => {
    const { path } = request
    const limitBytes = options.bodyLimitBytesAt?.(path) ?? bodyLimitBytes
    return readBodies(bodiesAt(path), limitBytes)(request, response, next)
  })
  app.use(limitWork(inFlightMax, requestLog))
  addRoutes(app)
  app.use((request) => refuseUnknownRoute(app, request))
  app.use(sendError(requestLog))
  return app
}

function refuseUnknownRoute(app: Express, request: Request): never {
  const { path, method, res: response } = request
  const allowed = methodsAt(app, path).join(', ')
  if (allowed === '') {
    const usual = path
      .toLowerCase()
      .replace(/\/+/g, '/')
      .replace(/(?<=.)\/$/, '')
    const hint = methodsAt(app, usual).length > 0 ? `. Do you mean ${usual}?` : ''
    throw new AppError('ROUTE_NOT_FOUND', { message: `There is nothing at ${path}${hint}` })
  }
  response?.setHeader('Allow', allowed)
  const message = `${path} accepts ${allowed}, not ${method}`
  throw new AppError('METHOD_NOT_ALLOWED', { message })
}

function sendError(requestLog: RequestLog): ErrorRequestHandler {
  return (error, request, response, _next) => {
    const known = appErrorFrom(error)
    const requestId = requestIdOf(request)
    if (known !== undefined && publicMessage(known) !== known.message) {
      response.locals.reason = known.message
    }
    if (known === undefined) {
      const { method, path } = request
      requestLog.of(requestId).error({ err: error, method, path }, 'a route failed unexpectedly')
    }
    // Part of the response is sent already. Closing the connection shows that it is incomplete.
    if (response.headersSent) response.destroy()
    else sendProblem(response, known ?? new AppError('INTERNAL', { definite: false }), requestId)
  }
}

function measure(requestLog: RequestLog, metrics: Metrics): RequestHandler {
  const durations = new Histogram({
    name: 'agora_http_request_duration_seconds',
    help: 'Duration of HTTP requests by method, route and status.',
    labelNames: ['method', 'route', 'status'],
    buckets: [0.002, 0.005, 0.01, 0.02, 0.05, 0.1, 0.2, 0.5, 1, 2, 5, 10],
    registers: [metrics],
  })
  return (request, response, next) => {
    const startedAt = performance.now()
    response.on('close', () => {
      const durationMs = performance.now() - startedAt
      // 499: the client closed the connection before it had the whole response.
      const status = response.writableFinished ? response.statusCode : 499
      const route: string = request.route?.path ?? 'none'
      const method = usualMethods.has(request.method) ? request.method : 'other'
      // Waiting for news is not slowness.
      if (!hasWaited(response)) durations.observe({ method, route, status }, durationMs / 1_000)
      // Clients can cause refusals and slow connections as often as they like.
      const workMs = workMsOf(response)
      const isNews = workMs !== undefined && (status >= 500 || workMs > SLOW_MS)
      const level = isNews ? 'info' : 'debug'
      if (!requestLog.writes(level)) return
      const path = request.path.slice(0, PATH_SHOWN_MAX)
      const { reason } = response.locals
      const line = { method: request.method, path, status, reason }
      const about = requestLog.of(requestIdOf(request))
      about[level]({ ...line, durationMs: Math.round(durationMs) }, 'request')
    })
    next()
  }
}

type RouterLayer = {
  readonly route?: { readonly methods: Readonly<Record<string, boolean>> }
  match(path: string): boolean
}

/** The methods that routes accept at `path`. */
function methodsAt(app: Express, path: string): string[] {
  const methods = new Set<string>()
  for (const layer of app.router.stack as unknown as RouterLayer[]) {
    if (layer.route === undefined || !layer.match(path)) continue
    for (const method of Object.keys(layer.route.methods)) methods.add(method.toUpperCase())
  }
  if (methods.has('GET')) methods.add('HEAD')
  return [...methods].sort()
}
