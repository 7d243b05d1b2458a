/**
 * The id of each HTTP request: the client's, if it is safe in a log line, or a new one. Routes
 * pass it on with the deadline.
 */
import type { IncomingMessage } from 'node:http'
import type { RequestHandler } from 'express'
import { assert } from '../../common/assert.ts'
import { newRequestId } from '../observability/request-log.ts'

export const REQUEST_ID_HEADER = 'X-Request-Id'

const ids = new WeakMap<IncomingMessage, string>()

export const assignRequestId: RequestHandler = (request, response, next) => {
  const given = request.get(REQUEST_ID_HEADER)
  const id = given !== undefined && /^[\w.~-]{1,64}$/.test(given) ? given : newRequestId()
  ids.set(request, id)
  response.setHeader(REQUEST_ID_HEADER, id)
  next()
}

export function requestIdOf(request: IncomingMessage): string {
  const id = ids.get(request)
  assert(id !== undefined, 'every request has an id')
  return id
}
