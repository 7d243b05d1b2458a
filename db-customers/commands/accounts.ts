/** Commands about accounts, and about failed logins, which are counted. */
import { z } from 'zod'
import { tiers } from '../../common/fair-queue.ts'
import { command, unlessEmpty } from '../../replication/replica/requests.ts'
import * as field from './fields.ts'

export const createAccount = command(
  'createAccount',
  z
    .object({
      role: field.role,
      username: field.username,
      usernameKey: field.usernameKey,
      name: field.displayName,
      passwordHash: field.passwordHash,
      address: field.clientAddress,
      limit: field.attemptLimit,
      windowSeconds: z.number(),
      tier: unlessEmpty(z.enum(tiers)),
    })
    .refine(({ limit, windowSeconds }) => limit === 0 || isWindow(windowSeconds), {
      path: ['windowSeconds'],
      error: 'must be an integer from 1 to 86400 when there is a limit',
    }),
)

export const setTier = command(
  'setTier',
  z.object({ accountId: field.accountId, tier: z.enum(tiers) }),
)

function isWindow(seconds: number): boolean {
  return field.windowSeconds.safeParse(seconds).success
}

/**
 * `checkedHash`: what the current password was checked against. Empty when it was not checked,
 * because the request was answered before.
 */
export const changePassword = command(
  'changePassword',
  z.object({
    role: field.role,
    tokenHash: field.tokenHash,
    checkedHash: field.ascii(0, 512),
    passwordHash: field.passwordHash,
  }),
)

export const recordFailedLogin = command(
  'recordFailedLogin',
  z.object({
    role: field.role,
    usernameKey: field.usernameKey,
    address: field.clientAddress,
    windowSeconds: field.windowSeconds,
  }),
)
