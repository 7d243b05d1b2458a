/** Errors as REST clients see them: problem documents (RFC 9457). */
import type { Application, Response } from 'express'
import {
  AppError,
  AWAITS_UPGRADE,
  type ErrorCode,
  errorTable,
  type FieldProblem,
  isOutage,
  isRetryable,
  MAY_TAKE_EFFECT,
  PAUSED,
} from '../../common/errors.ts'
import { isLenient } from './lenient.ts'

/** The fields of a problem that depend on who asks, and how. api-responses.ts describes them. */
type Explanation = {
  readonly detail: string
  readonly mayTakeEffect: boolean
  readonly awaitsUpgrade: boolean
}

export type Problem = Explanation & {
  /** One for each code: `urn:agora:problem:out-of-stock`. */
  readonly type: string
  readonly title: string
  readonly status: number
  readonly code: ErrorCode
  /** Also in the X-Request-Id header and in the servers' logs. */
  readonly requestId: string
  /** One for each invalid field of the request. */
  readonly errors?: readonly FieldProblem[]
  /** Whether the same request, with the same Idempotency-Key, may succeed later. */
  readonly retryable: boolean
  /** The details of the error: `purchaseId`. */
  readonly [extension: string]: unknown
}

export function problemFromError(
  error: AppError,
  explanation: Explanation,
  requestId: string,
): Problem {
  const { http: status, title } = errorTable[error.code]
  // A header says whether this is a repeat; the body is the same.
  const { replayed: _, waitsForTurn: _own, ...rest } = error.details
  const { pictureStore: _inDetail, storeTimedOut: _forRetries, ...details } = rest
  return {
    ...details,
    type: `urn:agora:problem:${error.code.toLowerCase().replaceAll('_', '-')}`,
    title,
    status,
    ...explanation,
    code: error.code,
    requestId,
    ...(error.fields.length > 0 ? { errors: error.fields } : {}),
    retryable: isRetryable(error),
  }
}

const NO_PICTURES = 'The storage for pictures is not available at the moment. Try again later.'

/**
 * For strangers. The message of a 5xx error is for operators: it may name members, addresses,
 * commands, and the errors of other programs. So none is passed on.
 */
export function publicMessage({ code, message, definite, details }: AppError): string {
  const { title, http } = errorTable[code]
  if (http < 500) return message
  if (code === 'INTERNAL') {
    return `${title}. The server logs have the details under this request id.`
  }
  if (details.awaitsUpgrade === true) return AWAITS_UPGRADE
  if (details.pictureStore === true)
    return definite ? NO_PICTURES : `${NO_PICTURES} ${MAY_TAKE_EFFECT}`
  if (details.outage === true) return definite ? PAUSED : `${PAUSED} ${MAY_TAKE_EFFECT}`
  return definite ? title : `${title}. ${MAY_TAKE_EFFECT}`
}

const reasonsSetting = 'shows reasons'

/** Lets the callers of this application read whole messages. */
export function showReasons(app: Application): void {
  app.enable(reasonsSetting)
}

/** What the caller is told. What it is not told goes into the log when the response ends. */
export function explanationFor(response: Response, error: AppError): Explanation {
  const { code, message } = error
  response.locals.code = code
  const isRead = ['GET', 'HEAD'].includes(response.req.method)
  const mayTakeEffect = !error.definite && !isRead
  const awaitsUpgrade = error.details.awaitsUpgrade === true
  if (code !== 'INTERNAL' && response.app.enabled(reasonsSetting)) {
    // The office's client gives up at an upgrade, so the request must have had no effect.
    const isRefused = error.definite && awaitsUpgrade
    const detail = isRefused ? `${AWAITS_UPGRADE}. ${message}` : message
    return { detail, mayTakeEffect, awaitsUpgrade: isRefused }
  }
  const detail = isRead && isOutage(error) ? PAUSED : publicMessage(error)
  if (message !== detail && message !== errorTable[code].title) response.locals.reason = message
  return { detail, mayTakeEffect, awaitsUpgrade }
}

/** Sends the problem, with the headers that belong to its status. */
export function sendProblem(response: Response, error: AppError, requestId: string): void {
  const problem = problemFromError(error, explanationFor(response, error), requestId)
  if (problem.status === 401) response.setHeader('WWW-Authenticate', 'Bearer')
  if (error.details.replayed === true) response.setHeader('Idempotent-Replayed', 'true')
  if ((problem.status === 429 || problem.status === 503) && !response.hasHeader('Retry-After')) {
    response.setHeader('Retry-After', String(retryAfterSeconds(error)))
  }
  response.setHeader('Cache-Control', 'no-store')
  const { code, detail: message } = problem
  const body = isLenient(response.req) ? { ...problem, error: { code, message } } : problem
  response.status(problem.status).type('application/problem+json').send(JSON.stringify(body))
}

function retryAfterSeconds(error: AppError): number {
  const afterMs = error.details.retryAfterMs
  return typeof afterMs === 'number' ? Math.max(1, Math.ceil(afterMs / 1_000)) : 1
}

/** The AppError for an error of a route or of Express. Undefined: it is a bug. */
export function appErrorFrom(error: unknown): AppError | undefined {
  if (error instanceof AppError) return error
  if (error instanceof URIError) {
    const message = 'The path is not valid: %XX must be the bytes of UTF-8'
    return new AppError('INVALID_ARGUMENT', { message, cause: error })
  }
  return undefined
}
