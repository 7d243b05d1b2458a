/**
 * Checks passwords, for logins and for the writes that need one. Failures count towards the same
 * limits.
 */
import type { Request, Response } from 'express'
import type { Deadline, RequestDeadline } from '../../../common/deadline.ts'
import { codeInPassword } from '../../../common/email-codes.ts'
import { AppError } from '../../../common/errors.ts'
import { isEmail } from '../../../common/office/mail.ts'
import { usernameKey } from '../../../common/unicode.ts'
import type { Credentials__Output } from '../../../db-customers/api.ts'
import type { Idempotency } from '../../../platform/http/idempotency.ts'
import { clientAddressOf } from '../../../platform/http/rate-limit.ts'
import { tidyEmail } from '../../api/email-address.ts'
import { type Attempts, afterAttempt, showLimit, tooMany } from '../attempt-limits.ts'
import { unkeyedContext, type WriteContext, writeOnce } from '../groups.ts'
import type { RoleOptions } from '../process.ts'
import type { Role } from '../sessions.ts'
import { keyOf } from '../writes.ts'
import { isBadCode, spendCode } from './codes.ts'
import { refuseDemoPassword } from './demo-password.ts'
import { type Checked, findLogin } from './logins.ts'
import { KeyedQueues } from './task-queue.ts'

export type Attempt = {
  readonly username: string
  readonly password: string
  /** It is the username of a known account, even if it looks like an e-mail address. */
  readonly isUsername?: true
  /** Of the write that the check is for. Once that is answered, nothing is checked. */
  readonly requestId?: string
}

export type Call = {
  readonly request: Request
  readonly response: Response
  readonly deadline: RequestDeadline
}

/** Undefined: the username or the password is wrong. RATE_LIMITED. */
export type PasswordCheck = (call: Call, attempt: Attempt) => Promise<Checked | undefined>

export type AccountOptions = RoleOptions & { readonly checkPassword: PasswordCheck }

export function createPasswordCheck(options: RoleOptions): PasswordCheck {
  // One attempt at a time for each username and address. Otherwise a client could try many
  // passwords at once, before the first failure is counted.
  const queues = new KeyedQueues()
  return (call, attempt) => {
    const name = usernameKey(tidyEmail(attempt.username))
    const key = JSON.stringify([name, clientAddressOf(call.request)])
    return queues.run(key, () => checkPassword(call, attempt, options))
  }
}

/** Checks the limit before it hashes the password, and writes only after a failure. */
async function checkPassword(
  { request, response, deadline }: Call,
  { username, password, isUsername, requestId = '' }: Attempt,
  options: RoleOptions,
): Promise<Checked | undefined> {
  refuseDemoPassword(password, request.ip ?? '', options.config)
  const { failedLoginsPerWindow: limit, windowSeconds } = options.config.rateLimits
  const tidy = tidyEmail(username)
  const email = !isUsername && isEmail(tidy) ? tidy : undefined
  const address = clientAddressOf(request)
  const login = await findLogin({ username, email, address, requestId }, options, deadline)
  const { known } = login
  if (known.answered && known.account !== null) return { account: known.account, checkedHash: '' }
  const show = (state: Attempts) =>
    showLimit(response, 'failed-logins', { ...state, limit, windowSeconds })
  if (known.retryAfterMs > 0) {
    show(known)
    throw tooMany('Too many failed logins', known.retryAfterMs)
  }
  const byCode = isUsername && (await checkCode({ password, requestId }, known, options, deadline))
  const checked = byCode || (await login.check(password))
  show(checked ? known : afterAttempt(known))
  if (checked === undefined && limit > 0) {
    const failure = { ...login.attempt, context: unkeyedContext(), windowSeconds }
    await options.groups.customers.recordFailedLogin(failure, { deadline })
  }
  return checked
}

/** A buyer may have no password. A code for the confirmed address stands in for it. */
async function checkCode(
  { password, requestId }: Required<Pick<Attempt, 'password' | 'requestId'>>,
  { account, passwordHash }: Credentials__Output,
  options: RoleOptions,
  deadline: Deadline,
): Promise<Checked | undefined> {
  const typed = codeInPassword(password)
  if (typed === undefined || account?.role !== 'BUYER') return undefined
  const request = { context: {}, accounts: [{ role: account.role, id: account.id }] }
  const [contact] = (await options.groups.customers.getContacts(request, { deadline })).contacts
  try {
    await spendCode({ ...typed, email: contact?.email ?? '', requestId }, options, deadline)
    return { account, checkedHash: passwordHash }
  } catch (error) {
    if (isBadCode(error)) return undefined
    throw error
  }
}

/** What a command needs to check that the holder of a session has just given the password. */
type Proof = {
  readonly context: WriteContext
  readonly role: Role
  readonly tokenHash: Buffer
  readonly checkedHash: string
}

type ProvenWrite<Reply> = {
  readonly password: string
  /** As for beginWrite(). */
  readonly step: string
  /** Default: the key of the request, among those of the account. */
  readonly idempotency?: Idempotency
  readonly write: (proof: Proof, accountId: number, username: string) => Promise<Reply>
}

/** Checks the session and the password, and then writes. WRONG_PASSWORD, RATE_LIMITED. */
export async function writeWithPassword<Reply>(
  call: Call,
  options: AccountOptions,
  { password, step, idempotency: given, write }: ProvenWrite<Reply>,
): Promise<Reply & { readonly accountId: number }> {
  const { sessions, checkPassword } = options
  const { account, tokenHash } = await sessions.check(call.request, call.deadline)
  const idempotency = given ?? keyOf(call.request, account.id, options)
  const requestId = idempotency.requestIdFor(step)
  const attempt = { username: account.username, isUsername: true, password, requestId } as const
  const checked = await checkPassword(call, attempt)
  if (checked === undefined) throw new AppError('WRONG_PASSWORD')
  const proof = { role: sessions.role, tokenHash, checkedHash: checked.checkedHash }
  const reply = await writeOnce(idempotency, step, (context) =>
    write({ ...proof, context }, account.id, account.username),
  )
  return { ...reply, accountId: account.id }
}

/** Whether the customers group has stored the outcome of a write. It takes no ordered write. */
export async function isAnswered(
  requestId: string,
  { groups, sessions: { role } }: RoleOptions,
  deadline: Deadline,
): Promise<boolean> {
  // The query needs a username, but `answered` does not depend on it.
  const request = { role, usernameKey: '-', requestId }
  return (await groups.customers.getCredentials(request, { deadline })).answered
}
