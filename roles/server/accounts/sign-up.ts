/**
 * Signs a buyer up with an email address. Whoever gives the password of an account with that address
 * gets that account. Everybody else gets a new one, so the answer does not tell who has an account.
 */
import { AppError } from '../../../common/errors.ts'
import { generatedUsername, UNNAMED_BUYER } from '../../../common/office/mail.ts'
import { type AccountReply__Output, keyOfEmail, keyOfSignUp } from '../../../db-customers/api.ts'
import { clientAddressOf } from '../../../platform/http/rate-limit.ts'
import { type Attempts, afterAttempt, limitIn, showLimit, tooMany } from '../attempt-limits.ts'
import { writeOnce } from '../groups.ts'
import { keyOf } from '../writes.ts'
import { hashForSignUp } from './logins.ts'
import type { AccountOptions, Call } from './password-check.ts'

type Wanted = {
  readonly email: string
  readonly password: string
  readonly name?: string | undefined
}

export async function signUp(
  call: Call,
  { email, password, name = UNNAMED_BUYER }: Wanted,
  options: AccountOptions,
): Promise<AccountReply__Output> {
  const { request, response, deadline } = call
  const { customers } = options.groups
  const { accountsPerWindow: limit, windowSeconds } = options.config.rateLimits
  const address = clientAddressOf(request)
  const idempotency = keyOf(request, keyOfEmail(email), options)
  const requestId = idempotency.requestIdFor('create')
  // A repeat gets the same username, and finds it taken.
  const username = generatedUsername(Buffer.from(requestId, 'base64url').toString('hex'))
  const planned = { role: 'BUYER', usernameKey: username, address, limit, requestId } as const
  const known = await customers.getCreationLimit({ ...planned, context: {} }, { deadline })
  const show = (state: Attempts) =>
    showLimit(response, 'accounts', { ...state, limit, windowSeconds })
  if (known.retryAfterMs > 0 && !known.answered) {
    show(known)
    throw tooMany('Too many accounts have been created from this address', known.retryAfterMs)
  }

  async function create(passwordHash: string): Promise<AccountReply__Output> {
    const wanted = {
      email,
      username,
      name,
      passwordHash,
      client: { address, limit, windowSeconds },
    }
    try {
      const reply = await writeOnce(idempotency, 'create', (context) =>
        customers.signUp({ ...wanted, context }, { deadline }),
      )
      show(reply.replayed ? known : afterAttempt(known))
      return reply
    } catch (error) {
      show(error instanceof AppError && error.code === 'RATE_LIMITED' ? limitIn(error) : known)
      throw error
    }
  }
  // The group returns the first answer, and stores no hash.
  if (known.answered) return await create('repeated')

  let created: AccountReply__Output | undefined
  const checked = await options.checkPassword(call, {
    username: email,
    password,
    signUp: {
      requireRoom: () => requireRoom(call, email, options),
      async create() {
        created = await create(await hashForSignUp(password, { email, address }, options))
      },
    },
  })
  if (created !== undefined) return created
  show(known)
  return { account: checked?.account ?? null, replayed: false }
}

/** RATE_LIMITED once this client has signed up with the address as often as it may fail logins. */
async function requireRoom(
  { request, deadline }: Call,
  email: string,
  { groups, config }: AccountOptions,
): Promise<void> {
  const { failedLoginsPerWindow: limit, windowSeconds } = config.rateLimits
  const key = { role: 'BUYER', usernameKey: keyOfSignUp(email) } as const
  const counted = { ...key, address: clientAddressOf(request), limit, windowSeconds }
  const { retryAfterMs } = await groups.customers.getCredentials(counted, { deadline })
  if (retryAfterMs > 0) throw tooMany('Too many sign-ups with this email address', retryAfterMs)
}
