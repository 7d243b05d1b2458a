/** The shapes of read requests. Those of writes are in commands/. */
import { z } from 'zod'
import { REQUEST_ID_LENGTH_MAX } from '../common/ids.ts'
import { integer, pageLimit } from '../replication/replica/requests.ts'
import * as field from './commands/fields.ts'

/** The serial of a purchase; empty for the first page. */
const cursor = z
  .string()
  .regex(/^(|[1-9]\d{0,14})$/, { error: 'must be empty or a cursor from an earlier page' })
  .transform((value) => (value === '' ? Number.MAX_SAFE_INTEGER : Number(value)))

export const getAccount = z.object({ role: field.role, id: field.accountId })

export const getCredentials = z.object({
  role: field.role,
  usernameKey: field.usernameKey,
  address: field.clientAddress,
  limit: field.attemptLimit,
  requestId: field.ascii(0, REQUEST_ID_LENGTH_MAX),
})

export const getCreationLimit = z.object({
  address: field.clientAddress,
  limit: field.attemptLimit,
  requestId: field.ascii(1, REQUEST_ID_LENGTH_MAX),
  // Servers of version 2 do not name the account. Then it counts as free.
  role: field.role.optional().catch(undefined),
  usernameKey: field.usernameKey.or(z.literal('')),
})

export const checkSession = z.object({ role: field.role, tokenHash: field.tokenHash })

/** The start of the last session on the page before, and its id. */
const sessionCursor = z
  .string()
  .regex(/^(|\d{1,15}-[0-9a-f]{16})$/, { error: 'must be empty or a cursor from an earlier page' })
  .transform((value) => {
    const [startedAtMs = '', id = ''] = value.split('-')
    return { startedAtMs: value === '' ? Number.MAX_SAFE_INTEGER : Number(startedAtMs), id }
  })

export const listSessions = z
  .object({
    role: field.role,
    accountId: field.accountId,
    tokenHash: field.tokenHash,
    cursor: sessionCursor,
    limit: pageLimit,
  })
  .transform(({ cursor: before, ...request }) => ({ ...request, before }))

export const getCart = z.object({ tokenHash: field.tokenHash })

/** buyerId 0 means any buyer. */
export const getPurchase = z.object({
  purchaseId: field.purchaseId,
  buyerId: integer(0, Number.MAX_SAFE_INTEGER),
})

export const listPurchases = z
  .object({ buyerId: field.accountId, cursor, limit: pageLimit })
  .transform(({ buyerId, cursor: before, limit }) => ({ buyerId, before, limit }))

export const listStalledPurchases = z.object({
  idleMs: integer(0, Number.MAX_SAFE_INTEGER),
  limit: pageLimit,
})

export const listEndedPurchases = z.object({ ids: z.array(field.purchaseId).max(10_000) })

export const browsePurchases = z.object({
  which: z.enum(['ALL', 'SCREENED', 'UNDER_REVIEW']),
  cursor: field.ascii(0, 64),
  limit: pageLimit,
})

export const countOpenPurchases = z.object({})

/** sellerId 0 means that of anybody. */
export const getRefund = z.object({
  refundId: field.purchaseId,
  sellerId: integer(0, Number.MAX_SAFE_INTEGER),
})
