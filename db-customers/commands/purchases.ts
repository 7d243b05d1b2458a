/** Commands about purchases: open one, record a step, claim one that has stalled. */
import { z } from 'zod'
import { HOUSE_SELLER } from '../../common/ids.ts'
import { type ErrorCode, isErrorCode } from '../../common/errors.ts'
import type { PurchaseState } from '../../common/purchase-states.ts'
import { command, integer } from '../../replication/replica/requests.ts'
import * as field from './fields.ts'

export const openPurchase = command(
  'openPurchase',
  z.object({
    tokenHash: field.tokenHash,
    purchaseId: field.purchaseId,
    cardLast4: z.string().regex(/^\d{4}$/, { error: 'must be 4 digits' }),
    claimedBy: field.processName,
    claimSeconds: field.claimSeconds,
    cartVersion: field.cartVersion,
  }),
)

/** A line as the products group reserved it. `price` is what the buyer will pay. */
const reservedLine = z.object({
  itemId: field.itemId,
  sellerId: z.union([field.accountId, z.literal(HOUSE_SELLER)]),
  price: field.money,
  name: field.itemName,
})

/** No step leads to `pending`: that is how a purchase is opened. */
const step = z
  .enum(['RESERVED', 'PAID', 'COMPLETED', 'RELEASING', 'FAILED'], {
    error: 'must be RESERVED, PAID, COMPLETED, RELEASING or FAILED',
  })
  .transform((wire) => wire.toLowerCase() as Exclude<PurchaseState, 'pending'>)

const failureCode = z
  .string()
  .refine((code) => code === '' || isErrorCode(code), { error: 'must be an error code or empty' })
  .transform((code) => code as ErrorCode | '')

export const advancePurchase = command(
  'advancePurchase',
  z
    .object({
      purchaseId: field.purchaseId,
      claim: integer(1, Number.MAX_SAFE_INTEGER),
      to: step,
      lines: z.array(reservedLine).max(field.CART_LINES_MAX),
      authorizationId: field.ascii(0, 128),
      failureCode,
      failureMessage: field.message,
      claimSeconds: field.claimSeconds,
    })
    .superRefine(({ to, lines, authorizationId }, context) => {
      const problem = (path: string, message: string) =>
        context.addIssue({ code: 'custom', path: [path], message })
      if (to === 'reserved' && lines.length === 0) problem('lines', 'are required for RESERVED')
      if (to !== 'reserved' && lines.length > 0) problem('lines', 'are only allowed for RESERVED')
      if (to === 'paid' && authorizationId === '')
        problem('authorizationId', 'is required for PAID')
    }),
)

/** `expected`: the number of the claim that has expired. */
export const claimPurchase = command(
  'claimPurchase',
  z.object({
    purchaseId: field.purchaseId,
    expected: integer(1, Number.MAX_SAFE_INTEGER),
    claimedBy: field.processName,
    claimSeconds: field.claimSeconds,
  }),
)
