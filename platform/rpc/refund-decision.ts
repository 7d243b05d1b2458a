/** `RefundDecision` of shared.proto, which both groups take and give. */
import { z } from 'zod'
import { AMOUNT_MAX } from '../../common/money.ts'
import {
  isNoRebate,
  type ItemAmount,
  type Rebate,
  type RefundDecision,
  refundKinds,
} from '../../common/orders/refunds.ts'

const signed = z.int().min(-AMOUNT_MAX).max(AMOUNT_MAX)

const rebate = z.object({ postage: signed, adjustment: signed })

/** A cart has at most so many lines. */
const LINES_MAX = 100

const itemAmount = z.object({ itemId: z.string().regex(/^\d{1,16}-\d{1,16}$/), amount: signed })

export const refundDecision = z
  .object({
    orderId: z.int().min(1),
    kind: z.enum(refundKinds),
    rebate: rebate.nullish(),
    amounts: z.array(itemAmount).max(LINES_MAX).optional(),
    isPaidElsewhere: z.boolean().optional(),
    disputeId: z
      .string()
      .regex(/^\w{0,255}$/)
      .optional(),
    isCharge: z.boolean().optional(),
  })
  .refine(({ kind, rebate }) => kind === 'reversal' || (rebate?.postage ?? 0) >= 0, {
    path: ['rebate', 'postage'],
    error: 'must not be negative',
  })
  .refine(({ kind, isPaidElsewhere }) => kind !== 'reversal' || isPaidElsewhere, {
    path: ['isPaidElsewhere'],
    error: 'is required for a reversal',
  })
  .transform(
    ({ rebate, amounts = [], isPaidElsewhere, disputeId, isCharge, ...named }): RefundDecision => ({
      ...named,
      ...(rebate && !isNoRebate(rebate) && { rebate }),
      ...(amounts.length > 0 && { amounts }),
      ...(isPaidElsewhere && { isPaidElsewhere }),
      ...(disputeId && { disputeId }),
      ...(isCharge && { isCharge }),
    }),
  )

export type DecisionMessage = {
  readonly orderId: number
  readonly kind: string
  readonly rebate: Rebate | null
  readonly amounts: ItemAmount[]
  readonly isPaidElsewhere: boolean
  readonly disputeId: string
  readonly isCharge: boolean
}

export function decisionMessage(decision: RefundDecision): DecisionMessage {
  const { orderId, kind, rebate = null, amounts = [], isPaidElsewhere = false } = decision
  const { disputeId = '', isCharge = false } = decision
  return { orderId, kind, rebate, amounts: [...amounts], isPaidElsewhere, disputeId, isCharge }
}
