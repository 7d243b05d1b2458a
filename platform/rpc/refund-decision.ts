/** Parses `RefundDecision` of shared.proto for both groups. Its rules are in common/orders/. */
import { z } from 'zod'
import { AMOUNT_MAX } from '../../common/money.ts'
import {
  decisionProblem,
  isNoRebate,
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
  .superRefine((decision, context) => {
    const problem = decisionProblem(decision)
    if (problem) context.addIssue({ code: 'custom', ...problem })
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
