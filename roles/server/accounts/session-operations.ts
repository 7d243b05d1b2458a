/** Changes the password, lists the sessions of an account, and ends them. */
import { z } from 'zod'
import { AppError } from '../../../common/errors.ts'
import type { Api } from '../../../platform/http/api.ts'
import { clientAddressOf } from '../../../platform/http/rate-limit.ts'
import { listedSession, page, sessionsEnded } from '../../api/bodies.ts'
import * as field from '../../api/fields.ts'
import { writeOnce } from '../groups.ts'
import type { RoleOptions } from '../process.ts'
import { bearerToken, tokenHash } from '../sessions.ts'
import { listedSessionBody, pageBody } from '../wire.ts'
import { keyOf, writeInSession } from '../writes.ts'
import type { PasswordCheck } from './password-check.ts'

export const tag = 'Accounts and sessions'

type SessionOptions = RoleOptions & { readonly checkPassword: PasswordCheck }

const passwordRequest = z
  .strictObject({
    currentPassword: field.presentPassword,
    newPassword: field.password.meta({ examples: ['a ladder for seven ducks'] }),
  })
  .refine(({ currentPassword, newPassword }) => currentPassword !== newPassword, {
    path: ['newPassword'],
    error: 'must not be the current password',
  })

export function addSessionOperations(api: Api, options: SessionOptions): void {
  addChangePassword(api, options)
  addListSessions(api, options)
  addEndSessions(api, options)
}

function addChangePassword(api: Api, options: SessionOptions): void {
  const { groups, sessions, passwords, checkPassword } = options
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
    async ({ request, response, body, deadline }) => {
      const { account, tokenHash: ownHash } = await sessions.check(request, deadline)
      const idempotency = keyOf(request, account.id, options)
      const checked = await checkPassword(
        { request, response, deadline },
        {
          username: account.username,
          password: body.currentPassword,
          requestId: idempotency.requestIdFor('password'),
        },
      )
      if (checked === undefined) throw new AppError('WRONG_PASSWORD')
      const { checkedHash } = checked
      const passwordHash = await passwords.hash(body.newPassword, clientAddressOf(request))
      const { ended, replayed } = await writeOnce(idempotency, 'password', (context) =>
        groups.customers.changePassword(
          { context, role: sessions.role, tokenHash: ownHash, checkedHash, passwordHash },
          { deadline },
        ),
      )
      return { body: { sessionsEnded: ended }, replayed }
    },
  )
}

function addListSessions(api: Api, { groups, sessions }: SessionOptions): void {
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

function addEndSessions(api: Api, options: SessionOptions): void {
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
