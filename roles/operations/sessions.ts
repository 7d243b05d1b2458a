/** The REST operations that change the password, list the sessions of an account, and end them. */
import { z } from 'zod'
import { isGeneratedUsername } from '../../common/office/mail.ts'
import { keyOfSignUp } from '../../db-customers/api.ts'
import { clientAddressOf } from '../../platform/http/rate-limit.ts'
import { listedSession, page, sessionsEnded } from '../api/bodies.ts'
import * as field from '../api/fields.ts'
import { readContact } from '../server/accounts/contact.ts'
import { hashForSignUp } from '../server/accounts/logins.ts'
import {
  type AccountOptions,
  type Call,
  writeWithPassword,
} from '../server/accounts/password-check.ts'
import type { RoleServer } from '../server/add-operations.ts'
import { unkeyedContext } from '../server/groups.ts'
import { bearerToken, tokenHash } from '../server/sessions.ts'
import { listedSessionBody, pageBody } from '../server/wire.ts'
import { writeInSession } from '../server/writes.ts'
import { ACCOUNTS_TAG, operationsOf } from './define.ts'

const define = operationsOf<RoleServer>(ACCOUNTS_TAG)

const passwordRequest = z
  .strictObject({
    currentPassword: field.presentPassword,
    newPassword: field.password.meta({ examples: ['a ladder for seven ducks'] }),
  })
  .refine(({ currentPassword, newPassword }) => currentPassword !== newPassword, {
    path: ['newPassword'],
    error: 'must not be the current password',
  })

export const changePassword = define({
  route: 'POST /v1/me/password',
  summary: 'Change the password. All other sessions end',
  session: true,
  idempotent: true,
  body: passwordRequest,
  replies: { 200: { description: 'The password has changed', schema: sessionsEnded } },
  problems: ['WRONG_PASSWORD'],
  async run(call, options) {
    const { request, body, deadline } = call
    const { ended, replayed } = await writeWithPassword(call, options, {
      password: body.currentPassword,
      step: 'password',
      async write(proof, id, username) {
        const address = clientAddressOf(request)
        const contact = isGeneratedUsername(username)
          ? await readContact(id, options, deadline)
          : undefined
        const email = contact?.signUpEmail
        if (email && proof.checkedHash !== '') await countAsGuess(call, email, options)
        const passwordHash = await (email
          ? hashForSignUp(body.newPassword, { email, address }, options)
          : options.passwords.hash(body.newPassword, address))
        const change = { ...proof, passwordHash }
        return await options.groups.customers.changePassword(change, { deadline })
      },
    })
    return { body: { sessionsEnded: ended }, replayed }
  },
})

/**
 * For an account of 0.5.0 that answers to an address which it has not proven. A login tries the
 * password on the address's other accounts first, and is no failure if it then fits this one. So its
 * holder could guess their passwords without limit, by taking each guess as the own password.
 */
async function countAsGuess(
  { request, deadline }: Call,
  email: string,
  { groups, sessions: { role }, config }: AccountOptions,
): Promise<void> {
  const { failedLoginsPerWindow: limit, windowSeconds } = config.rateLimits
  if (limit === 0) return
  // No reset takes back the failures under this key.
  const guess = { role, usernameKey: keyOfSignUp(email), address: clientAddressOf(request) }
  const failure = { ...guess, context: unkeyedContext(), windowSeconds }
  await groups.customers.recordFailedLogin(failure, { deadline })
}

export const listSessions = define({
  route: 'GET /v1/sessions',
  summary: 'List your sessions, newest first',
  session: true,
  query: z.strictObject(field.page),
  replies: { 200: { description: 'A page of sessions', schema: page(listedSession) } },
  async run({ request, query, deadline }, { groups, sessions }) {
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
})

const anyEnding = { session: true, idempotent: true } as const

export const endOtherSessions = define({
  ...anyEnding,
  route: 'DELETE /v1/sessions/others',
  summary: 'End all your sessions except this one',
  replies: { 200: { description: 'They have ended', schema: sessionsEnded } },
  async run(call, options) {
    const { customers } = options.groups
    const { role } = options.sessions
    const { ended, replayed } = await writeInSession(call, options, 'end', (write) =>
      customers.endOtherSessions({ ...write, role }, { deadline: call.deadline }),
    )
    return { body: { sessionsEnded: ended }, replayed }
  },
})

export const endSession = define({
  ...anyEnding,
  route: 'DELETE /v1/sessions/{id}',
  summary: 'End one of your sessions',
  params: z.strictObject({ id: field.sessionId }),
  replies: { 204: { description: 'The session has ended' } },
  problems: ['SESSION_NOT_FOUND'],
  async run({ request, params, deadline }, options) {
    const { customers } = options.groups
    const { role } = options.sessions
    const { replayed } = await writeInSession({ request, deadline }, options, 'end', (write) =>
      customers.endSessionById({ ...write, role, sessionId: params.id }, { deadline }),
    )
    return { replayed }
  },
})
