/** How long the sender waits, and when it gives up. */
import { backoff } from '../../../common/backoff.ts'
import { AppError, errorTable } from '../../../common/errors.ts'
import { BEFORE_CONFIRMATION_MS } from '../../../common/office/mail.ts'
import type { Mail } from './ports.ts'

/** For each call to a group. */
export const CALL_TIMEOUT_MS = 6_000
/** For a mail that must wait for something else: a group, or another mail to its address. */
export const DEFERRAL_MS = 15_000

const FIRST_DELAY_MS = 5_000
const DELAY_MAX_MS = 3_600_000
/** Their delays add up to three days. */
const ATTEMPTS_MAX = 81
const AGE_MAX_MS = 7 * 86_400_000

/** After a problem of this mail's own. Undefined: give it up. */
export function nextDelayMs({ attempts }: Pick<Mail, 'attempts'>): number | undefined {
  if (attempts >= ATTEMPTS_MAX) return undefined
  return backoff(attempts, { first: FIRST_DELAY_MS, max: DELAY_MAX_MS })
}

/** The problem of a mail whose account has only a pending address. */
export const AWAITS_CONFIRMATION = 'The address is not confirmed yet'

/** When to look again whether it is confirmed. Undefined: the mail has waited long enough. */
export function confirmationDelayMs({ causedAtMs, dueAtMs }: Mail): number | undefined {
  const ageMs = dueAtMs - causedAtMs
  if (ageMs >= BEFORE_CONFIRMATION_MS) return undefined
  return Math.min(Math.max(FIRST_DELAY_MS, Math.ceil(ageMs / 4)), BEFORE_CONFIRMATION_MS - ageMs)
}

/** Bounds what an outage piles up: such a mail is given up if the mail server fails it again. */
export function hasWaitedTooLong({ causedAtMs, dueAtMs }: Mail): boolean {
  return dueAtMs - causedAtMs > AGE_MAX_MS
}

/** A group is down, busy or too old. Its client has logged what is worth it. */
export function isOutage(error: unknown): boolean {
  return error instanceof AppError && errorTable[error.code].retry === 'elsewhere'
}
