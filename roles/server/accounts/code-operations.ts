/** Sends a buyer the code that proves an email address, and logs in or confirms with it. */
import { randomBytes } from 'node:crypto'
import { assert } from '../../../common/assert.ts'
import { type Deadline, unlessUpgrading } from '../../../common/deadline.ts'
import type { TypedCode } from '../../../common/email-codes.ts'
import { AppError } from '../../../common/errors.ts'
import { generatedUsername } from '../../../common/office/mail.ts'
import type { Api } from '../../../platform/http/api.ts'
import { clientAddressOf } from '../../../platform/http/rate-limit.ts'
import * as operations from '../../operations/email-codes.ts'
import { AttemptCounter, limitIn, tooMany } from '../attempt-limits.ts'
import { unkeyedContext, writeOnce } from '../groups.ts'
import type { RoleOptions } from '../process.ts'
import { timeOf } from '../wire.ts'
import { beginWrite, type Call, keyOf } from '../writes.ts'
import { type AccountView, beginSession } from './begin-session.ts'
import { codeFor, spendCode } from './codes.ts'
import { clientLimitOf, readContact } from './email-operations.ts'
import { type Link, linkIn } from './link-tokens.ts'
import { isAnswered } from './password-check.ts'

/** Resolves once the mail server has taken the email. MAIL_UNAVAILABLE, INVALID_ARGUMENT. */
export type SendCode = (mail: { readonly to: string; readonly code: string }) => Promise<void>

/** Without `sendCode`, there is no mail server. */
export type CodeOptions = RoleOptions & { readonly sendCode?: SendCode | undefined }

/** A later repeat gets a new code, because the first might expire before it is typed. */
const SAME_CODE_MS = 10 * 60_000

export function addCodeOperations(api: Api, options: CodeOptions, view: AccountView): void {
  addAskForCode(api, options)
  addLogin(api, options, view)
  addConfirmation(api, options)
}

function addAskForCode(api: Api, options: CodeOptions): void {
  const { sendCode, config } = options
  const { failedLoginsPerWindow, windowSeconds } = config.rateLimits
  // The group has the exact limit, but its refusal costs a write.
  const attempts = new AttemptCounter(2 * failedLoginsPerWindow, windowSeconds, TOO_MANY_CODES)
  api.operation(operations.askForCode, async ({ request, body: { email }, deadline }) => {
    if (sendCode === undefined) throw new AppError('MAIL_UNAVAILABLE')
    attempts.count(request)
    const call = { request, deadline: unlessUpgrading(deadline) }
    const granted = await grantCode(call, email, options).catch(explainRefusal)
    const { ticket, code } = codeFor({ email, ...granted }, config.clusterSecret)
    await sendCode({ to: email, code })
    return { status: 201, body: { ticket, expiresAt: timeOf(granted.expiresAtMs) } }
  })
}

const TOO_MANY_CODES = 'Too many codes have been asked for'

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

function addLogin(api: Api, options: RoleOptions, view: AccountView): void {
  const { accountsPerWindow: limit, windowSeconds } = options.config.rateLimits
  api.operation(operations.logInWithCode(view.schema), async ({ request, body, deadline }) => {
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
  })
}

function addConfirmation(api: Api, options: RoleOptions): void {
  api.operation(operations.confirmOwnEmail, async (call) => {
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
  })
}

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
