/**
 * Makes and checks the codes that prove an email address. A code and its ticket are derived from
 * the cluster's secret, so neither is stored, and nor is an address that nobody has proven.
 */
import type { Deadline } from '../../../common/deadline.ts'
import { CODE_DIGITS, type TypedCode } from '../../../common/email-codes.ts'
import { AppError } from '../../../common/errors.ts'
import { plural } from '../../../common/plural.ts'
import { deriveKey, equalSecrets, signText } from '../../../platform/secrets/cluster-key.ts'
import type { RoleOptions } from '../process.ts'

/** Resolves once the mail server has taken the email. MAIL_UNAVAILABLE, INVALID_ARGUMENT. */
export type SendCode = (mail: { readonly to: string; readonly code: string }) => Promise<void>

/** `id`: of the count of its tries. `expiresAtMs` is in the time of the customers group. */
type Issued = { readonly email: string; readonly id: string; readonly expiresAtMs: number }

const signed = (parts: readonly unknown[], clusterSecret: string): string =>
  signText(deriveKey(clusterSecret, 'fingerprint'), JSON.stringify(['code', ...parts]))

/** Nobody can invent a ticket, so each guess is counted against an email that was sent. */
export function codeFor({ email, id, expiresAtMs }: Issued, clusterSecret: string): TypedCode {
  const named = `${expiresAtMs.toString(36)}.${id}`
  const signature = signed(['ticket', email.toLowerCase(), named], clusterSecret).slice(0, 22)
  const ticket = `${named}.${signature}`
  const bytes = Buffer.from(signed(['digits', ticket], clusterSecret), 'base64url')
  const code = String(bytes.readUIntBE(0, 6) % 10 ** CODE_DIGITS).padStart(CODE_DIGITS, '0')
  return { ticket, code }
}

type Try = TypedCode & {
  readonly email: string
  /** A repeat of the request with the same code is no further try. */
  readonly requestId: string
}

/** Resolves if the code is right, and uses it up. WRONG_CODE, CODE_EXPIRED. */
export async function spendCode(
  { email, ticket, code, requestId }: Try,
  { groups, config: { clusterSecret } }: RoleOptions,
  deadline: Deadline,
): Promise<void> {
  const [expiry = '', id = ''] = ticket.split('.')
  const expiresAtMs = Number.parseInt(expiry, 36)
  const sent = codeFor({ email, id, expiresAtMs }, clusterSecret)
  if (!equalSecrets(ticket, sent.ticket)) throw new AppError('CODE_EXPIRED')
  const isRight = equalSecrets(code, sent.code)
  const context = { requestId: signed(['try', requestId, ticket, code], clusterSecret) }
  const tried = { context, codeId: `${expiry}.${id}`, expiresAtMs, isRight }
  const { triesLeft } = await groups.customers.tryCode(tried, { deadline })
  if (isRight) return
  if (triesLeft === 0) throw new AppError('CODE_EXPIRED', { message: TOO_MANY_TRIES })
  const message = `This is not the code that we have sent. You can try ${triesLeft} more ${plural(triesLeft, 'time')}`
  throw new AppError('WRONG_CODE', { message })
}

const TOO_MANY_TRIES = 'The code was wrong too often; ask for a new one'

export const isBadCode = (error: unknown): boolean =>
  error instanceof AppError && (error.code === 'WRONG_CODE' || error.code === 'CODE_EXPIRED')
