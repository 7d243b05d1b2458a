/**
 * Operators' one-time codes (RFC 6238). Only an office can open a secret, so it finds the time step
 * that a code fits. This group decides whether that step still counts, and limits the guesses.
 */
import { z } from 'zod'
import { backoff } from '../../common/backoff.ts'
import { type Outcome, refuse, succeed } from '../../common/errors.ts'
import type { TableSession } from '../../platform/postgres/tables/tables.ts'
import { integer } from '../../replication/replica/requests.ts'
import { command } from '../declare.ts'
import * as field from '../fields.ts'
import type { OperatorCodeVerdict__Output } from '../gen/index.ts'
import {
  checkedTotp,
  endSessions,
  keptSession,
  named,
  noOperator,
  operatorMessage,
  operatorReply,
  sealedTotp,
} from './operators.ts'
import { operators, operatorSessions, operatorTotp } from './tables.ts'

/**
 * A guess is right 3 times in a million. So after this many wrong codes in a row, each further one
 * doubles the wait (RFC 4226, section 7.3). That leaves about 16 guesses on the first day, and then
 * one a day. The count is the operator's, not an address's: only the password gets this far.
 */
const WRONG_CODES_MAX = 5
const FIRST_WAIT_MS = 60_000
const LONGEST_WAIT_MS = 86_400_000

const step = integer(0, Number.MAX_SAFE_INTEGER)
const attempt = named.extend({ checkedTotp: sealedTotp, step })

export const totpCalls = {
  addOperatorTotp: command('addOperatorTotp', {
    callers: [],
    refusals: ['UNAUTHENTICATED', 'WRONG_PASSWORD', 'ILLEGAL_TRANSITION'],
    shape: z.object({
      tokenHash: field.tokenHash,
      checkedHash: field.passwordHash,
      sealedTotp,
      step,
    }),
    async apply({ tokenHash, checkedHash, sealedTotp, step }, tables) {
      const session = await tables.get(operatorSessions, { token_hash: tokenHash })
      if (session === undefined) return refuse('UNAUTHENTICATED')
      const key = { username_key: session.username_key }
      const operator = await tables.get(operators, key)
      if (operator?.password_hash !== checkedHash) return refuse('WRONG_PASSWORD')
      if (await tables.get(operatorTotp, key)) {
        const message = 'You have one-time codes already. For another app, turn them off first'
        return refuse('ILLEGAL_TRANSITION', { message })
      }
      await endSessions(key.username_key, tokenHash, tables)
      const unblocked = { wrong_codes: 0, blocked_until_ms: 0 }
      tables.put(operatorTotp, { ...key, sealed: sealedTotp, used_step: step, ...unblocked })
      return succeed(operatorMessage(operator, true))
    },
    reply: operatorReply,
  }),

  useOperatorCode: command('useOperatorCode', {
    callers: [],
    shape: attempt,
    apply: useCode,
    reply: (verdict) => verdict,
  }),

  removeOperatorTotp: command('removeOperatorTotp', {
    callers: [],
    refusals: ['ACCOUNT_NOT_FOUND', 'ILLEGAL_TRANSITION', 'TOTP_REQUIRED'],
    shape: named.extend({ tokenHash: keptSession, checkedTotp }),
    async apply({ usernameKey: username_key, tokenHash = '', checkedTotp }, tables) {
      const operator = await tables.get(operators, { username_key })
      if (operator === undefined) return refuse('ACCOUNT_NOT_FOUND', noOperator)
      // Without a session, it is a reset.
      if (tokenHash !== '') {
        const totp = await tables.get(operatorTotp, { username_key })
        if (!totp) return refuse('ILLEGAL_TRANSITION', { message: 'You have no one-time codes' })
        if (totp.sealed !== checkedTotp) return refuse('TOTP_REQUIRED')
      }
      await endSessions(username_key, tokenHash, tables)
      tables.remove(operatorTotp, { username_key })
      return succeed(operatorMessage(operator, false))
    },
    reply: operatorReply,
  }),
}

/** A wrong code is no refusal, because it is counted. */
async function useCode(
  { usernameKey: username_key, checkedTotp, step }: z.output<typeof attempt>,
  tables: TableSession,
  groupTimeMs: number,
): Promise<Outcome<OperatorCodeVerdict__Output>> {
  const totp = await tables.get(operatorTotp, { username_key })
  if (totp?.sealed !== checkedTotp) return succeed({ isAccepted: false, retryAfterMs: 0 })
  const retryAfterMs = Math.max(0, totp.blocked_until_ms - groupTimeMs)
  if (retryAfterMs > 0) return succeed({ isAccepted: false, retryAfterMs })
  // RFC 6238, section 5.2: a code that was accepted is never accepted again.
  const isAccepted = step > totp.used_step
  const wrong_codes = isAccepted ? 0 : totp.wrong_codes + 1
  tables.put(operatorTotp, {
    ...totp,
    used_step: Math.max(step, totp.used_step),
    wrong_codes,
    blocked_until_ms: wrong_codes < WRONG_CODES_MAX ? 0 : groupTimeMs + waitMsAfter(wrong_codes),
  })
  return succeed({ isAccepted, retryAfterMs })
}

function waitMsAfter(wrongCodes: number): number {
  return backoff(wrongCodes - WRONG_CODES_MAX, { first: FIRST_WAIT_MS, max: LONGEST_WAIT_MS })
}
