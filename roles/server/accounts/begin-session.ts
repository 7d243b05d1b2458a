/** Begins a session for somebody who has given the password, or a code. */
import type { Request } from 'express'
import type { z } from 'zod'
import type { Account__Output } from '../../../db-customers/api.ts'
import { clientAddressOf } from '../../../platform/http/rate-limit.ts'
import type { AccountBody, SessionBody } from '../../api/bodies.ts'
import { unkeyedContext } from '../groups.ts'
import type { RoleOptions } from '../process.ts'
import { newToken, tokenHash } from '../sessions.ts'
import type { Call } from '../writes.ts'
import type { Checked } from './logins.ts'

/** How a role shows its accounts. */
export type AccountView = {
  readonly body: (account: Account__Output) => AccountBody
  readonly schema: z.ZodType<AccountBody>
}

const STAY_SECONDS = 30 * 86_400

export async function beginSession(
  { request, deadline }: Call,
  { account, checkedHash, stayLoggedIn }: Checked & { readonly stayLoggedIn?: boolean | undefined },
  { groups, sessions, config }: RoleOptions,
  { body }: AccountView,
): Promise<SessionBody> {
  const token = newToken()
  const reply = await groups.customers.createSession(
    {
      // A repeated login starts another session, which does no harm.
      context: unkeyedContext(),
      role: sessions.role,
      accountId: account.id,
      tokenHash: tokenHash(token),
      idleTimeoutSeconds: stayLoggedIn ? STAY_SECONDS : config.sessionIdleSeconds,
      checkedHash,
      address: clientAddressOf(request),
      program: programOf(request),
      sessionsMax: config.sessionsMax,
    },
    { deadline },
  )
  return {
    token,
    account: body(reply.account ?? account),
    idleTimeoutSeconds: reply.idleTimeoutSeconds,
    currency: config.currency,
    currencyDecimals: config.currencyDecimals,
  }
}

const PROGRAM_LENGTH_MAX = 200

/** What the client calls itself, as text that can be shown anywhere. */
function programOf(request: Request): string {
  const shown = (request.get('User-Agent') ?? '').replace(/[^\x20-\x7e]/g, '?')
  return shown.slice(0, PROGRAM_LENGTH_MAX).trim()
}
