/** The REST operations with which a buyer proves an email address by a code. */
import { randomBytes } from 'node:crypto'
import { z } from 'zod'
import { assert } from '../../common/assert.ts'
import { type Deadline, unlessUpgrading } from '../../common/deadline.ts'
import {
  CODE_DIGITS,
  CODE_LASTS_MS,
  CODE_TRIES_MAX,
  type TypedCode,
} from '../../common/email-codes.ts'
import { AppError } from '../../common/errors.ts'
import { generatedUsername } from '../../common/office/mail.ts'
import { clientAddressOf } from '../../platform/http/rate-limit.ts'
import * as bodies from '../api/account-bodies.ts'
import { session } from '../api/bodies.ts'
import { emailAddress } from '../api/email-address.ts'
import * as field from '../api/fields.ts'
import { beginSession } from '../server/accounts/begin-session.ts'
import { codeFor, spendCode } from '../server/accounts/codes.ts'
import { clientLimitOf, readContact } from '../server/accounts/contact.ts'
import { type Link, linkIn } from '../server/accounts/link-tokens.ts'
import { isAnswered } from '../server/accounts/password-check.ts'
import type { RoleServer } from '../server/add-operations.ts'
import { AttemptCounter, limitIn, tooMany } from '../server/attempt-limits.ts'
import { unkeyedContext, writeOnce } from '../server/groups.ts'
import type { RoleOptions } from '../server/process.ts'
import { timeOf } from '../server/wire.ts'
import { beginWrite, type Call, keyOf } from '../server/writes.ts'
import { stayLoggedIn } from './accounts.ts'
import { ACCOUNTS_TAG, operationsOf } from './define.ts'
import { token } from './links.ts'

const define = operationsOf<RoleServer>(ACCOUNTS_TAG)

const typedCode = {
  ticket: z
    .string(field.notText)
    .max(100)
    .meta({ examples: ['mfx3k2a1.q3Zk…'] }),
  code: z
    .string(field.notText)
    .overwrite((typed) => typed.normalize('NFKC').replace(/[\s\p{Cf}-]/gu, ''))
    .regex(new RegExp(`^\\d{${CODE_DIGITS}}$`), { error: `must be ${CODE_DIGITS} digits` })
    .meta({ examples: ['042917'] }),
}

/** A later repeat gets a new code, because the first might expire before it is typed. */
const SAME_CODE_MS = 10 * 60_000

const TOO_MANY_CODES = 'Too many codes have been asked for'

export const askForCode = define.perServer(({ sendCode, config }) => {
  const { failedLoginsPerWindow, windowSeconds } = config.rateLimits
  // The group has the exact limit, but its refusal costs a write.
  const attempts = new AttemptCounter(2 * failedLoginsPerWindow, windowSeconds, TOO_MANY_CODES)
  return define({
    route: 'POST /v1/email-codes',
    summary: 'Send a code to an email address',
    idempotent: true,
    description:
      `It works once, for ${CODE_LASTS_MS / 60_000} minutes and ${CODE_TRIES_MAX} tries. For ` +
      '10 minutes, a repeat with the same key sends the same code again. For a confirmed address, ' +
      '`TICKET:CODE` also stands in for the password at changes of its account.',
    body: z.strictObject({ email: emailAddress }),
    replies: {
      201: { description: 'The mail server has taken the email', schema: bodies.emailCode },
    },
    problems: ['MAIL_UNAVAILABLE'],
    async run({ request, body: { email }, deadline }, options) {
      if (sendCode === undefined) throw new AppError('MAIL_UNAVAILABLE')
      attempts.count(request)
      const call = { request, deadline: unlessUpgrading(deadline) }
      const granted = await grantCode(call, email, options).catch(explainRefusal)
      const { ticket, code } = codeFor({ email, ...granted }, config.clusterSecret)
      await sendCode({ to: email, code })
      return { status: 201, body: { ticket, expiresAt: timeOf(granted.expiresAtMs) } }
    },
  })
})

function explainRefusal(error: unknown): never {
  if (!(error instanceof AppError)) throw error
  if (error.details.awaitsUpgrade) throw new AppError('MAIL_UNAVAILABLE')
  if (error.code !== 'RATE_LIMITED') throw error
  throw tooMany(TOO_MANY_CODES, limitIn(error).retryAfterMs)
}

/** A repeat gets the same code, so either email will do. Each counts towards the limits. */
async function grantCode(
  { request, deadline }: Call,
  email: string,
  options: RoleOptions,
): Promise<{ readonly id: string; readonly expiresAtMs: number }> {
  const idempotency = keyOf(request, email.toLowerCase(), options)
  const fields = { email, client: clientLimitOf(request, options) }
  const ask = (context: { readonly requestId: string }) =>
    options.groups.customers.askForCode({ ...fields, context }, { deadline })
  const first = await writeOnce(idempotency, 'code', ({ requestId }) => ask({ requestId }))
  const latest = first.replayed ? await ask(unkeyedContext()) : first
  const { expiresAtMs } = latest.expiresAtMs - first.expiresAtMs < SAME_CODE_MS ? first : latest
  return { id: idempotency.requestIdFor('id').slice(0, 22), expiresAtMs }
}

export const logInWithCode = define.perServer(({ view, config }) => {
  const { accountsPerWindow: limit, windowSeconds } = config.rateLimits
  return define({
    route: 'POST /v1/sessions/by-code',
    summary: 'Log in or sign up with the code that was sent',
    idempotent: true,
    description:
      'It leads into the account that has confirmed the address: of several, the one last used. ' +
      'Otherwise it creates one without a password.',
    body: z.strictObject({ email: emailAddress, ...typedCode, stayLoggedIn }),
    replies: {
      201: {
        description: 'The session token and the account',
        schema: session(view.schema),
      },
    },
    problems: ['WRONG_CODE', 'CODE_EXPIRED'],
    async run({ request, body, deadline }, options) {
      const requestId = keyOf(request, '', options).requestIdFor('code')
      await spendCode({ ...body, requestId }, options, deadline)
      const { account } = await options.groups.customers.enterByEmail(
        {
          // A repeat finds the account that this one has created.
          context: unkeyedContext(),
          email: body.email,
          username: generatedUsername(randomBytes(8).toString('hex')),
          client: { address: clientAddressOf(request), limit, windowSeconds },
        },
        { deadline },
      )
      assert(account !== null, 'the group returns the account')
      const login = { account, checkedHash: '', stayLoggedIn: body.stayLoggedIn }
      return { status: 201, body: await beginSession({ request, deadline }, login, options, view) }
    },
  })
})

export const confirmOwnEmail = define({
  route: 'POST /v1/me/email/confirmation',
  summary: 'Confirm your pending address, with its link or with a code',
  idempotent: true,
  description: "The session shows that the address goes to your account, and not to a stranger's.",
  session: true,
  body: z
    .strictObject({ token, emailCode: z.strictObject(typedCode) })
    .partial()
    .refine((given) => (given.token === undefined) !== (given.emailCode === undefined), {
      path: ['token'],
      error: 'must be given, or else emailCode',
    })
    .meta({ examples: [{ emailCode: { ticket: 'mfx3k2a1.q3Zk…', code: '042917' } }] }),
  replies: { 204: { description: 'Emails go to this address from now on' } },
  problems: ['LINK_INVALID', 'WRONG_CODE', 'CODE_EXPIRED'],
  async run(call, options) {
    const { body, deadline } = call
    const { accountId, context } = await beginWrite(call, options, 'confirm')
    const { requestId } = context
    const link = body.emailCode
      ? await linkForCode({ ...body.emailCode, accountId, requestId }, options, deadline)
      : linkIn(body.token ?? '', { kind: 'confirm', role: 'BUYER' }, options.config.clusterSecret)
    if (link === undefined) throw new AppError('LINK_INVALID')
    if (link.accountId !== accountId) {
      throw new AppError('LINK_INVALID', { message: 'This link is for another account' })
    }
    const confirmation = { context: { ...context, fingerprint: '' }, link, isHolder: true }
    const { replayed } = await options.groups.customers.confirmEmail(confirmation, { deadline })
    return { replayed }
  },
})

type CodeOfAccount = TypedCode & { readonly accountId: number; readonly requestId: string }

/** A code for the pending address is as good as the link that was sent there. */
async function linkForCode(
  { accountId, ...typed }: CodeOfAccount,
  options: RoleOptions,
  deadline: Deadline,
): Promise<Link> {
  const link = { role: 'BUYER', accountId } as const
  // As expired, so that the write only fetches the first outcome.
  if (await isAnswered(typed.requestId, options, deadline)) {
    return { ...link, stamp: 'repeated', expiresAtMs: 0 }
  }
  const contact = await readContact(accountId, options, deadline)
  await spendCode({ ...typed, email: contact?.pendingEmail ?? '' }, options, deadline)
  return { ...link, stamp: contact?.confirmStamp ?? '', expiresAtMs: Number.MAX_SAFE_INTEGER }
}
