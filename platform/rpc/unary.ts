/**
 * Turns an async function into a unary gRPC method. It converts deadlines, request ids and errors,
 * so that a service handles only requests, replies and AppErrors.
 */
import type { handleUnaryCall, Metadata } from '@grpc/grpc-js'
import type { OlderData, RequestDeadline } from '../../common/deadline.ts'
import { AppError, type ErrorCode } from '../../common/errors.ts'
import { isRequestId } from '../../common/ids.ts'
import { newRequestId, type RequestLog } from '../observability/request-log.ts'
import { startSpan } from '../observability/traces.ts'
import type { Role } from '../secrets/cluster-secret.ts'
import { callerOf } from './authorization.ts'
import { statusOf } from './errors.ts'

export const REQUEST_ID_HEADER = 'x-request-id'

/** For callers that set no deadline. */
const DEFAULT_TIMEOUT_MS = 10_000

export type UnaryCall = {
  /** The caller's deadline. It has a new request id if the caller sent none. */
  readonly deadline: RequestDeadline
  /** The role in its certificate. */
  caller(): Role | undefined
  /** The caller accepts older data. A read that uses some must tell its age. */
  readonly older?: Pick<OlderData, 'maxAgeMs' | 'onAge'> | undefined
}

export type Answered<Reply> =
  { readonly ok: true; readonly reply: Reply } | { readonly ok: false; readonly error: AppError }

export type UnaryMethod<Request, Reply> = handleUnaryCall<Request, Reply> & {
  /** For calls that arrive over a shared stream. Never rejects. `path` is for the log. */
  readonly answer: (request: Request, call: UnaryCall, path: string) => Promise<Answered<Reply>>
}

/** Whether unary() made this method. */
export function isUnary(method: unknown): method is UnaryMethod<unknown, unknown> {
  return typeof method === 'function' && 'answer' in method
}

/**
 * An AppError that `work` throws becomes the gRPC status that common/errors.ts lists for its code.
 * Any other exception is a bug: it is logged, and the caller gets an indefinite INTERNAL.
 */
export function unary<Request, Reply>(
  work: (request: Request, call: UnaryCall) => Promise<Reply>,
  { requestLog }: { readonly requestLog: RequestLog },
): UnaryMethod<Request, Reply> {
  const answer: UnaryMethod<Request, Reply>['answer'] = async (request, call, path) => {
    const { requestId } = call.deadline
    const startedAtMs = performance.now()
    const span = startSpan({ name: shortName(path), kind: 'server' }, call.deadline)
    const ended = (code?: ErrorCode): void => {
      span.end({ code })
      if (!requestLog.writes('debug')) return
      const durationMs = Math.round(performance.now() - startedAtMs)
      requestLog.of(requestId).debug({ method: path, code: code ?? 'OK', durationMs }, 'call')
    }
    try {
      const reply = await work(request, { ...call, deadline: span.deadline })
      ended()
      return { ok: true, reply }
    } catch (thrown) {
      const isBug = !(thrown instanceof AppError)
      const error = isBug ? new AppError('INTERNAL', { definite: false }) : thrown
      if (isBug) {
        const line = { err: thrown, method: path }
        requestLog.of(requestId).error(line, 'a bug: a call failed unexpectedly')
      }
      ended(error.code)
      return { ok: false, error }
    }
  }
  const method: handleUnaryCall<Request, Reply> = (call, callback) => {
    const given = Number(call.getDeadline())
    const atUnixMs = Number.isFinite(given) ? given : Date.now() + DEFAULT_TIMEOUT_MS
    const deadline = { atUnixMs, requestId: requestIdIn(call.metadata) }
    const caller = (): Role | undefined => callerOf(call)
    void answer(call.request, { deadline, caller }, call.getPath()).then((answered) => {
      if (answered.ok) callback(null, answered.reply)
      else callback(statusOf(answered.error))
    })
  }
  return Object.assign(method, { answer })
}

/** For traces: `Products/Reserve`. */
export function shortName(path: string): string {
  return path.slice(path.lastIndexOf('.') + 1)
}

export function requestIdIn(metadata: Metadata): string {
  return toRequestId(metadata.get(REQUEST_ID_HEADER)[0])
}

/** The given id if it is safe in a log line, otherwise a new one. */
export function toRequestId(given: unknown): string {
  return typeof given === 'string' && isRequestId(given) ? given : newRequestId()
}
