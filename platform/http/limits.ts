/** Refuses requests that are too many: per second from one address, and at the same time. */
import process from 'node:process'
import type { Request, RequestHandler, Response } from 'express'
import { Counter } from 'prom-client'
import { AppError } from '../../common/errors.ts'
import type { Metrics } from '../observability/metrics.ts'
import type { RequestLog } from '../observability/request-log.ts'
import { Admission, type Entrant } from './admission/admission.ts'
import { problemFromError, sendProblem } from './problem.ts'
import { type AddressLimiter, addRateLimit, BURST_SECONDS, clientAddressOf } from './rate-limit.ts'
import { chooseRequestId, REQUEST_ID_HEADER, requestIdOf } from './request-id.ts'

export function limitRate(limiter: AddressLimiter | undefined): RequestHandler {
  return (request, response, next) => {
    if (limiter !== undefined) takeToken(limiter, request, response)
    next()
  }
}

function takeToken(limiter: AddressLimiter, request: Request, response: Response): void {
  const address = clientAddressOf(request)
  const { waitMs, remaining, fullInMs } = limiter.take(address, performance.now())
  addRateLimit(response, {
    policy: 'address',
    limit: limiter.capacity,
    windowSeconds: BURST_SECONDS,
    remaining,
    resetSeconds: (waitMs > 0 ? waitMs : fullInMs) / 1_000,
  })
  if (waitMs === 0) return
  const message = 'Too many requests from this address'
  throw new AppError('RATE_LIMITED', { message, details: { retryAfterMs: waitMs } })
}

export type WorkLimit = {
  /** Comes first, and refuses cheaply most of what `admit` would refuse while the server sheds. */
  readonly shed: RequestHandler
  /**
   * Comes after the body. A request counts from then until its answer is complete: clients that send
   * or read slowly must not keep others out. Their connections are limited instead.
   */
  readonly admit: RequestHandler
}

/** All refusals share it. Making an error costs more than sending it. */
const overloaded = new AppError('OVERLOADED')
const overloadedProblem = problemFromError(
  overloaded,
  { detail: overloaded.message, mayTakeEffect: false, awaitsUpgrade: false },
  '',
)
const probePaths: ReadonlySet<string> = new Set(['/livez', '/readyz', '/metrics'])

/** Lets requests begin as admission.ts decides. `max`: those that wait or are worked on. */
export function limitWork(
  max: number,
  requestLog: RequestLog,
  metrics: Metrics,
  placesMin?: number,
): WorkLimit {
  const admission = new Admission(max, placesMin)
  const refusals = new Counter({
    name: 'agora_http_requests_shed_total',
    help: 'Requests that were refused before they began, because the server had too many.',
    registers: [metrics],
  })
  const noteRefusal = (requestId: string, address: string): void => {
    refusals.inc()
    const about = { requestId, address, working: admission.size }
    requestLog.warnings.warn('requests', about, 'refuses requests: too many at the same time')
  }
  return {
    shed(request, response, next) {
      if (!admission.isShedding || !isPlainRead(request)) return next()
      const address = clientAddressOf(request)
      if (!admission.shed(address)) return next()
      const requestId = chooseRequestId(request)
      noteRefusal(requestId, address)
      sendOverloaded(response, requestId, admission.nextRetryAfterSeconds())
    },
    admit(request, response, next) {
      // Its client has left while the body was unpacked. No event would tell `admission` of that.
      if (response.closed) return
      const address = clientAddressOf(request)
      const refuse = (): void => {
        noteRefusal(requestIdOf(request), address)
        response.setHeader('Retry-After', admission.nextRetryAfterSeconds())
        sendProblem(response, overloaded, requestIdOf(request))
      }
      enter(admission, { address, begin: next, refuse }, response)
    },
  }
}

/** Its refusal needs nothing that other middleware adds, such as the headers for CORS. */
function isPlainRead({ method, headers, path }: Request): boolean {
  return method === 'GET' && headers.origin === undefined && !probePaths.has(path)
}

/** What sendProblem() would send. In an overload, each refusal takes time from those who are served. */
function sendOverloaded(response: Response, requestId: string, afterSeconds: number): void {
  const json = JSON.stringify({ ...overloadedProblem, requestId })
  response.writeHead(overloadedProblem.status, {
    'Content-Type': 'application/problem+json; charset=utf-8',
    'Content-Length': Buffer.byteLength(json),
    'Cache-Control': 'no-store',
    'Retry-After': afterSeconds,
    [REQUEST_ID_HEADER]: requestId,
  })
  response.end(json)
}

/** Keeps `admission` informed of what becomes of the request. */
function enter(admission: Admission, given: Entrant, response: Response): void {
  const arrivedAtMs = performance.now()
  let startedAtMs: number | undefined
  const begin = (): void => {
    startedAtMs = performance.now()
    response.locals[DELAY_MS] = Math.floor(startedAtMs - arrivedAtMs)
    // Not in the middle of the answer that has freed the place.
    process.nextTick(given.begin)
  }
  const entrant = { ...given, begin }
  const noteWork = (): void => {
    if (startedAtMs !== undefined) response.locals[WORK_MS] ??= performance.now() - startedAtMs
  }
  const finish = (): void => {
    noteWork()
    admission.finish(entrant)
  }
  response.once('prefinish', finish)
  response.once(WAITING, finish)
  response.once('close', () => {
    noteWork()
    admission.abandon(entrant)
  })
  admission.enter(entrant)
}

const DELAY_MS = 'delayMs'
const WORK_MS = 'workMs'
const WAITING = 'waiting'

/** From now on this request only waits for updates. The caller must bound how many do. */
export function beginWaiting(response: Response): void {
  response.locals[WAITING] = true
  response.emit(WAITING)
}

export function hasWaited(response: Response): boolean {
  return response.locals[WAITING] === true
}

/** How long a request has waited to begin. Its client and any proxy count that time, too. */
export function delayMsOf(response: Response): number {
  return response.locals[DELAY_MS] ?? 0
}

/** How long the server worked on a request. Undefined if it was refused before. */
export function workMsOf(response: Response): number | undefined {
  return response.locals[WORK_MS]
}
