/** The REST operations that create accounts, and log sellers and buyers in and out. */
import type { Request, Response } from 'express'
import { z } from 'zod'
import { assert } from '../../common/assert.ts'
import type { Deadline } from '../../common/deadline.ts'
import { AppError } from '../../common/errors.ts'
import { EMAIL_LENGTH_MAX, isEmail } from '../../common/office/mail.ts'
import { usernameKey, withPlainSpaces } from '../../common/unicode.ts'
import { clientAddressOf } from '../../platform/http/rate-limit.ts'
import { session } from '../api/bodies.ts'
import { tidyEmail } from '../api/email-address.ts'
import * as field from '../api/fields.ts'
import { beginSession } from '../server/accounts/begin-session.ts'
import { refuseDemoPassword } from '../server/accounts/demo-password.ts'
import type { RoleServer } from '../server/add-operations.ts'
import {
  afterAttempt,
  AttemptCounter,
  type Attempts,
  limitIn,
  showLimit,
  tooMany,
} from '../server/attempt-limits.ts'
import { unkeyedContext, writeOnce } from '../server/groups.ts'
import type { RoleOptions } from '../server/process.ts'
import { bearerToken, tokenHash } from '../server/sessions.ts'
import { keyOf } from '../server/writes.ts'
import { ACCOUNTS_TAG, operationsOf } from './define.ts'

const define = operationsOf<RoleServer>(ACCOUNTS_TAG)

const accountRequest = z.strictObject({
  username: field.username,
  password: field.password,
  name: field.name.meta({ description: 'Default: the username.' }).optional(),
})

export type AccountRequest = z.input<typeof accountRequest>

const tooManyAccounts = 'Too many attempts to create accounts from this address'

export const createAccount = define.perServer(({ view, config }) => {
  const { accountsPerWindow, windowSeconds } = config.rateLimits
  // Twice as many as accounts, so that there is room for taken names and repeated requests.
  const attempts = new AttemptCounter(2 * accountsPerWindow, windowSeconds, tooManyAccounts)
  return define({
    route: 'POST /v1/accounts',
    summary: 'Create an account with a username',
    idempotent: true,
    body: accountRequest,
    replies: { 201: { description: 'The account', schema: view.schema } },
    problems: ['USERNAME_TAKEN', 'IDEMPOTENCY_MISMATCH'],
    async run({ request, response, body: wanted, deadline }, options) {
      attempts.count(request)
      refuseDemoPassword(wanted.password, request.ip ?? '', config)
      const reply = await signUp(request, response, wanted, deadline, options)
      assert(reply.account !== null, 'the group returns the new account')
      return { status: 201, body: view.body(reply.account), replayed: reply.replayed }
    },
  })
})

/** Looks first. Only for a name that is free does it hash the password and order a write. */
async function signUp(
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

export const stayLoggedIn = z
  .boolean({ error: 'must be true or false' })
  .meta({ description: 'The session ends after 30 idle days, and not after minutes.' })
  .optional()

/**
 * Less strict than for a new account: a password that is too short is wrong, not invalid, and old
 * usernames may contain what new ones may not.
 */
const loginRequest = z.strictObject({
  username: z
    .string({ error: 'must be a string' })
    .overwrite(withPlainSpaces)
    .refine((text) => field.mayBeUsername(text) || isEmail(tidyEmail(text)), {
      error: 'must be a username or an email address',
    })
    // Invisible characters do not count.
    .refine((text) => usernameKey(text) !== '', { error: 'must not be empty' })
    .meta({
      description:
        'Or a confirmed email address. If several accounts answer to it, the password decides.',
      minLength: 1,
      maxLength: EMAIL_LENGTH_MAX,
      examples: ['ada'],
    }),
  password: field.presentPassword,
  stayLoggedIn,
})

export const logIn = define.perServer(({ view, checkPassword }) =>
  define({
    route: 'POST /v1/sessions',
    summary: 'Log in',
    body: loginRequest,
    replies: {
      201: {
        description: 'The session token and the account',
        schema: session(view.schema),
      },
    },
    problems: ['BAD_CREDENTIALS'],
    async run({ request, response, body: wanted, deadline }, options) {
      const checked = await checkPassword({ request, response, deadline }, wanted)
      if (checked === undefined) throw new AppError('BAD_CREDENTIALS')
      const login = { ...checked, stayLoggedIn: wanted.stayLoggedIn }
      return { status: 201, body: await beginSession({ request, deadline }, login, options, view) }
    },
  }),
)

export const logOut = define({
  route: 'DELETE /v1/sessions/current',
  summary: 'Log out. The cart is deleted unless it was saved',
  session: 'alsoExpired',
  replies: { 204: { description: 'The session has ended' } },
  async run({ request, deadline }, { groups, sessions }) {
    const ended = { role: sessions.role, tokenHash: tokenHash(bearerToken(request)) }
    // Anybody can invent a token. Only a session that exists is worth an ordered write.
    await groups.customers.checkSession({ ...ended, context: {} }, { deadline })
    await groups.customers.endSession({ ...ended, context: unkeyedContext() }, { deadline })
    return {}
  },
})

export const showMe = define.perServer(({ view, sessions }) =>
  define({
    route: 'GET /v1/me',
    summary: 'The account of the session',
    session: true,
    replies: { 200: { description: 'The account', schema: view.schema } },
    async run({ request, deadline }) {
      const { account } = await sessions.check(request, deadline)
      return { body: view.body(account) }
    },
  }),
)
