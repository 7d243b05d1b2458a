/**
 * Checks passwords, for logins and for changes of the password. Failures count towards the same
 * limits.
 */
import type { Request, Response } from 'express'
import type { Deadline } from '../../../common/deadline.ts'
import { formerUsernameKeys, usernameKey } from '../../../common/unicode.ts'
import type { Account__Output } from '../../../db-customers/api.ts'
import { clientAddressOf } from '../../../platform/http/rate-limit.ts'
import { type Attempts, afterAttempt, showLimit, tooMany } from '../attempt-limits.ts'
import { unkeyedContext } from '../groups.ts'
import type { RoleOptions } from '../process.ts'
import { KeyedQueues } from './task-queue.ts'

export type Attempt = {
  readonly username: string
  readonly password: string
  /** Of the write that the check is for. Once that is answered, nothing is checked. */
  readonly requestId?: string
}

export type Checked = {
  readonly account: Account__Output
  /** What the password was checked against. Empty: it was not checked. */
  readonly checkedHash: string
}

type Call = { readonly request: Request; readonly response: Response; readonly deadline: Deadline }

/** Undefined: the username or the password is wrong. RATE_LIMITED. */
export type PasswordCheck = (call: Call, attempt: Attempt) => Promise<Checked | undefined>

export function createPasswordCheck(options: RoleOptions): PasswordCheck {
  // One attempt at a time for each username and address. Otherwise a client could try many
  // passwords at once, before the first failure is counted.
  const queues = new KeyedQueues()
  return (call, attempt) => {
    const key = JSON.stringify([usernameKey(attempt.username), clientAddressOf(call.request)])
    return queues.run(key, () => checkPassword(call, attempt, options))
  }
}

/** Checks the limit before it hashes the password, and writes only after a failure. */
async function checkPassword(
  { request, response, deadline }: Call,
  { username, password, requestId = '' }: Attempt,
  { groups: { customers }, sessions: { role }, passwords, config }: RoleOptions,
): Promise<Checked | undefined> {
  const { failedLoginsPerWindow: limit, windowSeconds } = config.rateLimits
  const lookUp = async (key: string) => {
    const attempt = { role, usernameKey: key, address: clientAddressOf(request) }
    const asked = { ...attempt, limit, windowSeconds, requestId }
    return { attempt, known: await customers.getCredentials(asked, { deadline }) }
  }
  let latest = await lookUp(usernameKey(username))
  for (const key of formerUsernameKeys(username)) {
    if (!latest.known.found) latest = await lookUp(key)
  }
  const { attempt, known } = latest
  const { account } = known
  if (known.answered && account !== null) return { account, checkedHash: '' }
  const show = (state: Attempts) =>
    showLimit(response, 'failed-logins', { ...state, limit, windowSeconds })
  if (known.retryAfterMs > 0) {
    show(known)
    throw tooMany('Too many failed logins', known.retryAfterMs)
  }
  const hash = known.found ? known.passwordHash : undefined
  if ((await passwords.verify(hash, password, attempt.address)) && account !== null) {
    show(known)
    return { account, checkedHash: known.passwordHash }
  }
  show(afterAttempt(known))
  if (limit > 0) {
    const context = unkeyedContext()
    await customers.recordFailedLogin({ ...attempt, context, windowSeconds }, { deadline })
  }
  return undefined
}
