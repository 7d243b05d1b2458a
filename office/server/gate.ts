/** The one place that checks an operator's session, for every path of the API but the login. */
import type { Request, RequestHandler } from 'express'
import { assert } from '../../common/assert.ts'
import { unlessOutage, unlessUpgrading } from '../../common/deadline.ts'
import { requestIdOf } from '../../platform/http/request-id.ts'
import { bearerToken, tokenHash } from '../../roles/server/sessions.ts'
import type { Office } from '../work/office.ts'
import { operatorIn } from '../work/operators.ts'
import { login } from './operators.ts'
import type { Session } from './visit.ts'

const TIMEOUT_MS = 6_000

const sessions = new WeakMap<Request, Session>()

/** It comes before the routes, so a stranger learns nothing from them, not even which exist. */
export function gate(office: Office): RequestHandler {
  return async (request, _response, next) => {
    const { method, path } = request
    if (!path.startsWith('/v1/') || (method === 'POST' && path === login.path)) return next()
    sessions.set(request, await checkSession(office, request))
    next()
  }
}

/** UNAUTHENTICATED, SESSION_EXPIRED */
export async function checkSession(office: Office, request: Request): Promise<Session> {
  const hash = tokenHash(bearerToken(request))
  const deadline = { atUnixMs: Date.now() + TIMEOUT_MS, requestId: requestIdOf(request) }
  const reply = await office.customers.checkOperatorSession(
    { context: {}, tokenHash: hash, asksForCodes: true },
    { deadline: unlessOutage(unlessUpgrading(deadline)) },
  )
  return { operator: operatorIn(reply), tokenHash: hash }
}

export function operatorSessionOf(request: Request): Session {
  const session = sessions.get(request)
  assert(session !== undefined, 'the gate has checked the session')
  return session
}
