/** Commands about purchases and their refunds: open one, record a step, take one over. */
import { z } from 'zod'
import { HOUSE_SELLER } from '../../common/ids.ts'
import { type ErrorCode, isErrorCode } from '../../common/errors.ts'
import { command, integer, unlessEmpty } from '../../replication/replica/requests.ts'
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
    cardTag: unlessEmpty(field.ascii(1, 16)),
    address: unlessEmpty(field.clientAddress),
  }),
)

/** A line as the products group reserved it. `price` is what the buyer will pay. */
const reservedLine = z.object({
  itemId: field.itemId,
  sellerId: z.union([field.accountId, z.literal(HOUSE_SELLER)]),
  price: field.money,
  name: field.itemName,
  soldBy: unlessEmpty(field.ascii(1, 32)),
})

/** Other commands lead to `pending` and `admitted`. */
const steps = [
  'QUEUED',
  'RESERVED',
  'REVIEW',
  'APPROVED',
  'PAID',
  'COMPLETED',
  'RELEASING',
  'FAILED',
] as const
const step = z
  .enum(steps, { error: `must be one of ${steps.join(', ')}` })
  .transform((wire) => wire.toLowerCase() as Lowercase<typeof wire>)

const screening = z.object({
  verdict: z.enum(['allow', 'decline', 'review']),
  rule: field.message,
  lackedFacts: z.boolean(),
  approvesAtLimit: z.boolean(),
  decidedBy: field.message,
  note: field.message,
})

const suggestion = z.object({ itemId: field.itemId, name: field.itemName })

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
      queueMax: unlessEmpty(integer(1, 1_000_000)),
      screening: unlessEmpty(screening),
      boughtTogether: unlessEmpty(z.array(suggestion).max(3)),
    })
    .superRefine(({ to, lines, authorizationId, queueMax, screening }, context) => {
      const problem = (path: string, message: string) =>
        context.addIssue({ code: 'custom', path: [path], message })
      if (to === 'reserved' && lines.length === 0) problem('lines', 'are required for RESERVED')
      if (to !== 'reserved' && lines.length > 0) problem('lines', 'are only allowed for RESERVED')
      if (['queued', 'review', 'paid'].includes(to) && authorizationId === '')
        problem('authorizationId', `is required for ${to.toUpperCase()}`)
      if (to === 'queued' && !queueMax) problem('queueMax', 'is required for QUEUED')
      if (to === 'review' && !screening) problem('screening', 'is required for REVIEW')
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

export const admitPurchases = command(
  'admitPurchases',
  z.object({
    count: integer(1, 100),
    claimedBy: field.processName,
    claimSeconds: field.claimSeconds,
  }),
)

export const decideReview = command(
  'decideReview',
  z.object({ purchaseId: field.purchaseId, approve: z.boolean(), note: field.message }),
)

/** Without lines: all that is left of the purchase. sellerId 0: the operator. */
export const openRefund = command(
  'openRefund',
  z
    .object({
      refundId: field.purchaseId,
      purchaseId: field.purchaseId,
      sellerId: integer(0, Number.MAX_SAFE_INTEGER),
      lines: z
        .array(z.object({ itemId: field.itemId, quantity: field.quantity }))
        .max(field.CART_LINES_MAX),
      restock: z.boolean(),
      reason: unlessEmpty(field.message),
    })
    .refine(({ lines, reason }) => lines.length <= 1 || reason !== undefined, {
      path: ['lines'],
      error: 'must be at most one without a reason',
    })
    .refine(({ sellerId, lines }) => sellerId === 0 || lines.length > 0, {
      path: ['lines'],
      error: 'are required for a seller',
    }),
)

export const advanceRefund = command(
  'advanceRefund',
  z.object({ refundId: field.purchaseId, to: z.enum(['repaid', 'completed', 'failed']) }),
)
