/**
 * Operators' one-time codes: TOTP (RFC 6238) with SHA-1, 6 digits and steps of 30 seconds, which
 * every authenticator app knows. A secret is sealed before it leaves the office.
 */
import { Secret, TOTP } from 'otpauth'
import type { z } from 'zod'
import { AppError } from '../../common/errors.ts'
import { usernameKey } from '../../common/unicode.ts'
import { seal, unseal } from '../../platform/secrets/seal.ts'
import { tooMany } from '../../roles/server/attempt-limits.ts'
import { unkeyedContext, writeContext } from '../../roles/server/groups.ts'
import type { OperatorBody } from '../api/marketplace-bodies.ts'
import * as requests from '../api/requests.ts'
import { withAuditLog } from './audit-log.ts'
import { checked, type OfficeCall } from './office.ts'
import { operatorIn } from './operators.ts'

/** A login has no idempotency: otherwise a repeat of it would use its code twice. */
type CodeCall = Omit<OfficeCall, 'idempotency'> & Partial<Pick<OfficeCall, 'idempotency'>>

/** The time step whose code this is: that of `nowMs`, or one beside it. 0: none of them. */
export function stepOf(code: string, base32: string, nowMs: number): number {
  const totp = new TOTP({ secret: Secret.fromBase32(base32) })
  const delta = totp.validate({ token: code, timestamp: nowMs, window: 1 })
  return delta === null ? 0 : totp.counter({ timestamp: nowMs }) + delta
}

/** Empty if the caller has no codes. */
async function sealedTotpOf({ office, operator, withDeadline }: CodeCall): Promise<string> {
  const request = { context: {}, usernameKey: usernameKey(operator) }
  return (await office.customers.getOperatorCredentials(request, withDeadline())).sealedTotp
}

/**
 * Uses up the caller's code, if they have codes. Call it only after their password or their session
 * is checked. Resolves with the sealed secret, or else with an empty text.
 * TOTP_REQUIRED, WRONG_TOTP_CODE, RATE_LIMITED.
 */
export async function requireCode(call: CodeCall, code: string | undefined): Promise<string> {
  const { office, operator, idempotency } = call
  const checkedTotp = await sealedTotpOf(call)
  if (checkedTotp === '') return checkedTotp
  if (code === undefined) throw new AppError('TOTP_REQUIRED')
  const secret = unseal(checkedTotp, 'totp', office.config.clusterSecret)
  if (secret === undefined) {
    const message = `Your codes were set up with another cluster secret. Reset them: ./agora operators reset-totp ${operator}`
    throw new AppError('WRONG_TOTP_CODE', { message })
  }
  // A repeat of the request gets the first verdict. With another code, it is another guess.
  const context = idempotency ? writeContext(idempotency, `code ${code}`) : unkeyedContext()
  const step = stepOf(code, secret, Date.now())
  const { isAccepted, retryAfterMs } = await office.customers.useOperatorCode(
    { context, usernameKey: usernameKey(operator), checkedTotp, step },
    call.withDeadline(),
  )
  if (retryAfterMs > 0) throw tooMany('Too many wrong codes', retryAfterMs)
  if (!isAccepted) throw new AppError('WRONG_TOTP_CODE')
  return checkedTotp
}

type TotpOnRequest = z.input<typeof requests.totpOn>

/** Ends the caller's other sessions. WRONG_TOTP_CODE; ILLEGAL_TRANSITION if they have codes. */
export async function storeTotp(
  call: OfficeCall,
  { totpSecret, totpCode }: Omit<TotpOnRequest, 'password' | 'setupCode'>,
  proof: { readonly tokenHash: Buffer; readonly checkedHash: string },
): Promise<OperatorBody> {
  const { customers, config } = call.office
  const step = stepOf(totpCode, totpSecret, Date.now())
  // The code of a late repeat has expired. The group answers that, and refuses anything else.
  if (step === 0 && (await sealedTotpOf(call)) === '') {
    const message = 'This code is wrong. Check the secret in your app, and the clock of its device'
    throw new AppError('WRONG_TOTP_CODE', { message })
  }
  const sealedTotp = seal(totpSecret, 'totp', config.clusterSecret)
  const entry = { action: 'turn on one-time codes', subject: `operator ${call.operator}` }
  const changed = await withAuditLog(call, entry, ({ context }) => {
    const request = { ...proof, sealedTotp, step, context: context('add') }
    return customers.addOperatorTotp(request, call.withDeadline())
  })
  return operatorIn(changed)
}

/**
 * Ends the operator's sessions. With `proof`, they turn it off themselves, and keep that session.
 * Without, it is a reset on the command line. ACCOUNT_NOT_FOUND, ILLEGAL_TRANSITION.
 */
export async function removeTotp(
  call: OfficeCall,
  name: string,
  proof?: { readonly tokenHash: Buffer; readonly checkedTotp: string },
): Promise<OperatorBody> {
  const { username } = checked(requests.operatorKey, { username: name })
  const action = proof ? 'turn off one-time codes' : 'reset one-time codes'
  const entry = { action, subject: `operator ${username}` }
  const changed = await withAuditLog(call, entry, ({ context }) => {
    const request = { ...proof, usernameKey: usernameKey(username), context: context('remove') }
    return call.office.customers.removeOperatorTotp(request, call.withDeadline())
  })
  return operatorIn(changed)
}
