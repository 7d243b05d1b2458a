/** Changes the password, lists the sessions of an account, and ends them. */
import { z } from 'zod'
import type { Api } from '../../../platform/http/api.ts'
import { clientAddressOf } from '../../../platform/http/rate-limit.ts'
import { listedSession, page, sessionsEnded } from '../../api/bodies.ts'
import * as field from '../../api/fields.ts'
import { bearerToken, tokenHash } from '../sessions.ts'
import { listedSessionBody, pageBody } from '../wire.ts'
import { writeInSession } from '../writes.ts'
import { type AccountOptions, writeWithPassword } from './password-check.ts'

export const tag = 'Accounts and sessions'

const passwordRequest = z
  .strictObject({
    currentPassword: field.presentPassword,
    newPassword: field.password.meta({ examples: ['a ladder for seven ducks'] }),
  })
  .refine(({ currentPassword, newPassword }) => currentPassword !== newPassword, {
    path: ['newPassword'],
    error: 'must not be the current password',
  })

export function addSessionOperations(api: Api, options: AccountOptions): void {
  addChangePassword(api, options)
  addListSessions(api, options)
  addEndSessions(api, options)
}

function addChangePassword(api: Api, options: AccountOptions): void {
  const { groups, passwords } = options
  api.operation(
    {
      method: 'post',
      path: '/v1/me/password',
      id: 'changePassword',
      summary: 'Change the password. All other sessions end',
      tag,
      session: true,
      idempotent: true,
      body: passwordRequest,
      replies: { 200: { description: 'The password has changed', schema: sessionsEnded } },
      problems: ['WRONG_PASSWORD'],
    },
    async (call) => {
      const { request, body, deadline } = call
      const { ended, replayed } = await writeWithPassword(call, options, {
        password: body.currentPassword,
        step: 'password',
        async write(proof) {
          const passwordHash = await passwords.hash(body.newPassword, clientAddressOf(request))
          return await groups.customers.changePassword({ ...proof, passwordHash }, { deadline })
        },
      })
      return { body: { sessionsEnded: ended }, replayed }
    },
  )
}

function addListSessions(api: Api, { groups, sessions }: AccountOptions): void {
  api.operation(
    {
      method: 'get',
      path: '/v1/sessions',
      id: 'listSessions',
      summary: 'List your sessions, newest first',
      tag,
      session: true,
      query: z.strictObject(field.page),
      replies: { 200: { description: 'A page of sessions', schema: page(listedSession) } },
    },
    async ({ request, query, deadline }) => {
      const { cursor = '', limit } = query
      const mine = tokenHash(bearerToken(request))
      const found = await sessions.checkAndRead(request, deadline, (accountId) =>
        groups.customers.listSessions(
          { context: {}, role: sessions.role, accountId, tokenHash: mine, cursor, limit },
          { deadline },
        ),
      )
      return { body: pageBody(request, found.sessions.map(listedSessionBody), found.nextCursor) }
    },
  )
}

function addEndSessions(api: Api, options: AccountOptions): void {
  const { customers } = options.groups
  const { role } = options.sessions
  const shared = { method: 'delete', tag, session: true, idempotent: true } as const
  api.operation(
    {
      ...shared,
      path: '/v1/sessions/others',
      id: 'endOtherSessions',
      summary: 'End all your sessions except this one',
      replies: { 200: { description: 'They have ended', schema: sessionsEnded } },
    },
    async ({ request, deadline }) => {
      const { ended, replayed } = await writeInSession(
        { request, deadline },
        options,
        'end',
        (write) => customers.endOtherSessions({ ...write, role }, { deadline }),
      )
      return { body: { sessionsEnded: ended }, replayed }
    },
  )
  api.operation(
    {
      ...shared,
      path: '/v1/sessions/{id}',
      id: 'endSession',
      summary: 'End one of your sessions',
      params: z.strictObject({ id: field.sessionId }),
      replies: { 204: { description: 'The session has ended' } },
      problems: ['SESSION_NOT_FOUND'],
    },
    async ({ request, params, deadline }) => {
      const { replayed } = await writeInSession({ request, deadline }, options, 'end', (write) =>
        customers.endSessionById({ ...write, role, sessionId: params.id }, { deadline }),
      )
      return { replayed }
    },
  )
}
