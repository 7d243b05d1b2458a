/** Creates accounts, and logs sellers and buyers in and out. */
import type { Request, Response } from 'express'
import { assert } from '../../../common/assert.ts'
import type { Deadline } from '../../../common/deadline.ts'
import { AppError } from '../../../common/errors.ts'
import { usernameKey } from '../../../common/unicode.ts'
import type { Api } from '../../../platform/http/api.ts'
import { clientAddressOf } from '../../../platform/http/rate-limit.ts'
import type { AccountRequest } from '../../api/account-client.ts'
import * as operations from '../../operations/accounts.ts'
import {
  AttemptCounter,
  type Attempts,
  afterAttempt,
  limitIn,
  showLimit,
  tooMany,
} from '../attempt-limits.ts'
import { unkeyedContext, writeOnce } from '../groups.ts'
import type { RoleOptions } from '../process.ts'
import { bearerToken, tokenHash } from '../sessions.ts'
import { keyOf } from '../writes.ts'
import { type AccountView, beginSession } from './begin-session.ts'
import { addDeletion } from './deletion.ts'
import { refuseDemoPassword } from './demo-password.ts'
import { addEmailOperations } from './email-operations.ts'
import { addLinkOperations } from './link-operations.ts'
import { type AccountOptions, createPasswordCheck } from './password-check.ts'
import { addSessionOperations } from './session-operations.ts'

/** Other operations that need the password must use the check that it returns. */
export function addAccountOperations(
  api: Api,
  options: RoleOptions,
  view: AccountView,
): Pick<AccountOptions, 'checkPassword'> {
  const {
    groups: { customers },
    sessions,
  } = options
  const checkPassword = createPasswordCheck(options)
  const { accountsPerWindow, windowSeconds } = options.config.rateLimits
  // Twice as many as accounts, so that there is room for taken names and repeated requests.
  const attempts = new AttemptCounter(2 * accountsPerWindow, windowSeconds, tooManyAccounts)
  api.operation(
    operations.createAccount(view.schema),
    async ({ request, response, body: wanted, deadline }) => {
      attempts.count(request)
      refuseDemoPassword(wanted.password, request.ip ?? '', options.config)
      const reply = await createAccount(request, response, wanted, deadline, options)
      assert(reply.account !== null, 'the group returns the new account')
      return { status: 201, body: view.body(reply.account), replayed: reply.replayed }
    },
  )
  api.operation(
    operations.logIn(view.schema),
    async ({ request, response, body: wanted, deadline }) => {
      const checked = await checkPassword({ request, response, deadline }, wanted)
      if (checked === undefined) throw new AppError('BAD_CREDENTIALS')
      const login = { ...checked, stayLoggedIn: wanted.stayLoggedIn }
      return { status: 201, body: await beginSession({ request, deadline }, login, options, view) }
    },
  )
  api.operation(operations.logOut, async ({ request, deadline }) => {
    const ended = { role: sessions.role, tokenHash: tokenHash(bearerToken(request)) }
    // Anybody can invent a token. Only a session that exists is worth an ordered write.
    await customers.checkSession({ ...ended, context: {} }, { deadline })
    await customers.endSession({ ...ended, context: unkeyedContext() }, { deadline })
    return {}
  })
  api.operation(operations.showMe(view.schema), async ({ request, deadline }) => {
    const { account } = await sessions.check(request, deadline)
    return { body: view.body(account) }
  })
  addSessionOperations(api, { ...options, checkPassword })
  addEmailOperations(api, { ...options, checkPassword })
  addLinkOperations(api, { ...options, checkPassword })
  addDeletion(api, { ...options, checkPassword })
  return { checkPassword }
}

const tooManyAccounts = 'Too many attempts to create accounts from this address'

/** Looks first. Only for a name that is free does it hash the password and order a write. */
async function createAccount(
  request: Request,
  response: Response,
  { username, password, name = username }: AccountRequest,
  deadline: Deadline,
  options: RoleOptions,
) {
  const { groups, sessions, passwords, config } = options
  const { customers } = groups
  const { role } = sessions
  const key = usernameKey(username)
  const idempotency = keyOf(request, key, options)
  const { accountsPerWindow: limit, windowSeconds } = config.rateLimits
  const address = clientAddressOf(request)
  const requestId = idempotency.requestIdFor('create')
  const fields = { context: {}, role, usernameKey: key, address, limit, requestId }
  const known = await customers.getCreationLimit(fields, { deadline })
  const show = (state: Attempts) =>
    showLimit(response, 'accounts', { ...state, limit, windowSeconds })
  // A repeat gets the stored answer, even if the limit has been reached since.
  if (known.retryAfterMs > 0 && !known.answered) {
    show(known)
    throw tooMany('Too many accounts have been created from this address', known.retryAfterMs)
  }
  if (known.taken && !known.answered) {
    show(known)
    throw new AppError('USERNAME_TAKEN', {
      message: `The username ${username} is taken; choose another one`,
    })
  }
  // Names stay taken, so a repeat stores no hash. The group returns the first answer.
  const passwordHash = known.answered ? 'repeated' : await passwords.hash(password, address)
  const wanted = { role, username, usernameKey: key, name, passwordHash, address }
  try {
    const reply = await writeOnce(idempotency, 'create', (context) =>
      customers.createAccount({ ...wanted, context, limit, windowSeconds }, { deadline }),
    )
    show(reply.replayed ? known : afterAttempt(known))
    return reply
  } catch (error) {
    // Others may have created accounts in the meantime, so the group decides.
    show(error instanceof AppError && error.code === 'RATE_LIMITED' ? limitIn(error) : known)
    throw error
  }
}
