/** Records each request as a span, to which all the work for it belongs. */
import type { RequestHandler, Response } from 'express'
import { continuesProxies, startTrace } from '../observability/traces.ts'
import { isTrustedProxy } from './rate-limit.ts'
import { requestIdOf } from './request-id.ts'

export const traceRequests: RequestHandler = (request, response, next) => {
  const { app, method, socket } = request
  // Others could choose which requests are recorded.
  const isTrusted = continuesProxies() && isTrustedProxy(app, socket.remoteAddress ?? '')
  const attributes = { 'http.request.method': method, 'agora.request_id': requestIdOf(request) }
  const start = { name: method, kind: 'server', attributes } as const
  const span = startTrace(start, isTrusted ? request.get('traceparent') : undefined)
  response.locals.traceparent = span.traceparent
  response.on('close', () => {
    // The path would tell who has looked at what.
    const route: string = request.route?.path ?? 'none'
    const status = response.writableFinished ? response.statusCode : 499
    span.end({
      name: `${method} ${route}`,
      code: response.locals.code,
      attributes: { 'http.route': route, 'http.response.status_code': status },
    })
  })
  next()
}

/** For the deadline of the request. Undefined: it is not recorded. */
export function traceparentOf(response: Response): string | undefined {
  return response.locals.traceparent
}
