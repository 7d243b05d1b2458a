/** Checks an operator's password, for a login and for a change. Failures count by address. */
import type { Request, Response } from 'express'
import { type Deadline, unlessUpgrading } from '../../common/deadline.ts'
import { usernameKey } from '../../common/unicode.ts'
import { clientAddressOf } from '../../platform/http/rate-limit.ts'
import { KeyedQueues } from '../../roles/server/accounts/task-queue.ts'
import { afterAttempt, showLimit, tooMany } from '../../roles/server/attempt-limits.ts'
import { unkeyedContext } from '../../roles/server/groups.ts'
import type { LoginRequest } from '../api/requests.ts'
import type { Office } from '../work/office.ts'

type Call = { readonly request: Request; readonly response: Response; readonly deadline: Deadline }

type Attempt = LoginRequest & {
  /** For a change: in a repeat of it, the new password is the current one already. */
  readonly change?: { readonly newPassword: string; isRepeat(): Promise<boolean> }
}

/**
 * Resolves with the hash that the password fits. Undefined: the username or the password is wrong,
 * which takes the same time. RATE_LIMITED.
 */
export type PasswordCheck = (call: Call, attempt: Attempt) => Promise<string | undefined>

export function createPasswordCheck(office: Office): PasswordCheck {
  // Otherwise a client could try many passwords at once, before the first failure is counted.
  const queues = new KeyedQueues()
  return (call, attempt) =>
    queues.run(clientAddressOf(call.request), () => checkPassword(office, call, attempt))
}

async function checkPassword(
  office: Office,
  { request, response, deadline }: Call,
  { username, password, change }: Attempt,
): Promise<string | undefined> {
  const { customers, config } = office
  const { failedLoginsPerWindow: limit, windowSeconds } = config.rateLimits
  const address = clientAddressOf(request)
  const options = { deadline: unlessUpgrading(deadline) }
  const fields = { context: {}, usernameKey: usernameKey(username), address, limit }
  const known = await customers.getOperatorCredentials(fields, options)
  const passwords = await office.passwords()
  const isLocked = known.retryAfterMs > 0
  const fits = (given: string): Promise<boolean> =>
    passwords.verify(known.passwordHash || undefined, given, address)
  const fitsAsRepeat = async (): Promise<boolean> =>
    change !== undefined && (await fits(change.newPassword)) && (await change.isRepeat())
  const isRight = !isLocked && ((await fits(password)) || (await fitsAsRepeat()))
  const attempts = isRight ? known : afterAttempt(known)
  showLimit(response, 'failed-logins', { ...attempts, limit, windowSeconds })
  if (isLocked) throw tooMany('Too many failed logins', known.retryAfterMs)
  if (isRight) return known.passwordHash
  if (limit > 0) {
    const failure = { context: unkeyedContext(), address, windowSeconds }
    await customers.recordFailedOperatorLogin(failure, options)
  }
  return undefined
}
