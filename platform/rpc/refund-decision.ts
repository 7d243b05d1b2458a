/** `RefundDecision` of shared.proto, which both groups take and give. */
import { z } from 'zod'
import { AMOUNT_MAX } from '../../common/money.ts'
import {
  isNoRebate,
  type Rebate,
  type RefundDecision,
  refundKinds,
} from '../../common/orders/refunds.ts'

const rebate = z.object({
  postage: z.int().min(0).max(AMOUNT_MAX),
  adjustment: z.int().min(-AMOUNT_MAX).max(AMOUNT_MAX),
})

export const refundDecision = z
  .object({
    orderId: z.int().min(1),
    kind: z.enum(refundKinds),
    rebate: rebate.nullish(),
    isPaidElsewhere: z.boolean().optional(),
  })
  .transform(
    ({ rebate, isPaidElsewhere, ...named }): RefundDecision => ({
      ...named,
      ...(rebate && !isNoRebate(rebate) && { rebate }),
      ...(isPaidElsewhere && { isPaidElsewhere }),
    }),
  )

export type DecisionMessage = {
  readonly orderId: number
  readonly kind: string
  readonly rebate: Rebate | null
  readonly isPaidElsewhere: boolean
}

export function decisionMessage(decision: RefundDecision): DecisionMessage {
  const { orderId, kind, rebate = null, isPaidElsewhere = false } = decision
  return { orderId, kind, rebate, isPaidElsewhere }
}
