/** Changes the password, lists the sessions of an account, and ends them. */
import { isGeneratedUsername } from '../../../common/office/mail.ts'
import { keyOfSignUp } from '../../../db-customers/api.ts'
import type { Api } from '../../../platform/http/api.ts'
import { clientAddressOf } from '../../../platform/http/rate-limit.ts'
import * as operations from '../../operations/accounts.ts'
import { unkeyedContext } from '../groups.ts'
import { bearerToken, tokenHash } from '../sessions.ts'
import { listedSessionBody, pageBody } from '../wire.ts'
import { writeInSession } from '../writes.ts'
import { readContact } from './email-operations.ts'
import { hashForSignUp } from './logins.ts'
import { type AccountOptions, type Call, writeWithPassword } from './password-check.ts'

export function addSessionOperations(api: Api, options: AccountOptions): void {
  addChangePassword(api, options)
  addListSessions(api, options)
  addEndSessions(api, options)
}

function addChangePassword(api: Api, options: AccountOptions): void {
  const { groups, passwords } = options
  api.operation(operations.changePassword, async (call) => {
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
          : passwords.hash(body.newPassword, address))
        return await groups.customers.changePassword({ ...proof, passwordHash }, { deadline })
      },
    })
    return { body: { sessionsEnded: ended }, replayed }
  })
}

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

function addListSessions(api: Api, { groups, sessions }: AccountOptions): void {
  api.operation(operations.listSessions, async ({ request, query, deadline }) => {
    const { cursor = '', limit } = query
    const mine = tokenHash(bearerToken(request))
    const found = await sessions.checkAndRead(request, deadline, (accountId) =>
      groups.customers.listSessions(
        { context: {}, role: sessions.role, accountId, tokenHash: mine, cursor, limit },
        { deadline },
      ),
    )
    return { body: pageBody(request, found.sessions.map(listedSessionBody), found.nextCursor) }
  })
}

function addEndSessions(api: Api, options: AccountOptions): void {
  const { customers } = options.groups
  const { role } = options.sessions
  api.operation(operations.endOtherSessions, async ({ request, deadline }) => {
    const { ended, replayed } = await writeInSession(
      { request, deadline },
      options,
      'end',
      (write) => customers.endOtherSessions({ ...write, role }, { deadline }),
    )
    return { body: { sessionsEnded: ended }, replayed }
  })
  api.operation(operations.endSession, async ({ request, params, deadline }) => {
    const { replayed } = await writeInSession({ request, deadline }, options, 'end', (write) =>
      customers.endSessionById({ ...write, role, sessionId: params.id }, { deadline }),
    )
    return { replayed }
  })
}
