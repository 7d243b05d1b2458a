/** Finds a refund by its id, or by that of the request which has made it. */
import { z } from 'zod'
import { AppError } from '../../common/errors.ts'
import { isRequestedRefundId } from '../../common/orders/refunds.ts'
import { sumOfPostage } from '../../common/orders/shipping.ts'
import { findRows, selectRows } from '../../platform/postgres/tables/committed-rows.ts'
import { integer } from '../../replication/replica/requests.ts'
import { query } from '../declare.ts'
import * as field from '../fields.ts'
import { refundReply } from './messages.ts'
import { type RefundRow, refunds } from './tables.ts'

/** `.` follows `-`. */
const partsSql =
  "SELECT * FROM state.refunds WHERE id > $1 || '-' AND id < $1 || '.' ORDER BY serial"

export const refundQueries = {
  /** sellerId 0 means that of anybody. */
  getRefund: query({
    callers: ['sellers', 'buyers'],
    refusals: ['REFUND_NOT_FOUND'],
    shape: z.object({ refundId: field.purchaseId, sellerId: integer(0, Number.MAX_SAFE_INTEGER) }),
    async answer({ refundId: id, sellerId }, source) {
      const [exact] = await findRows(source, refunds, [{ id }])
      const refund =
        exact === undefined && isRequestedRefundId(id)
          ? together(
              id,
              await selectRows<RefundRow>(source.pool, 'parts of a refund', partsSql, [id]),
            )
          : exact
      if (refund && (sellerId === 0 || refund.seller_id === sellerId)) return refundReply(refund)
      throw new AppError('REFUND_NOT_FOUND')
    },
  }),
}

/** Of several parts, the first of these states counts. */
const leastFirst = ['pending', 'repaid', 'failed', 'completed'] as const

/** The operator's refund of a purchase has a part for each of its orders. */
function together(id: string, parts: readonly RefundRow[]): RefundRow | undefined {
  const [least] = leastFirst.flatMap((wanted) => parts.filter(({ state }) => state === wanted))
  if (least === undefined || parts.length === 1) return least
  const decided = parts.flatMap(({ decision }) => decision ?? [])
  const adjustment = decided.reduce((sum, { rebate }) => sum + (rebate?.adjustment ?? 0), 0)
  const isByLine = parts.every(
    ({ decision, total, postage }) =>
      decision?.amounts || total.amount === sumOfPostage(postage ?? []),
  )
  return {
    ...least,
    id,
    lines: parts.flatMap(({ lines }) => lines),
    postage: parts.flatMap(({ postage }) => postage ?? []),
    total: { ...least.total, amount: parts.reduce((sum, { total }) => sum + total.amount, 0) },
    opened_at_ms: Math.min(...parts.map(({ opened_at_ms }) => opened_at_ms)),
    decision:
      decided.length === 0
        ? null
        : {
            orderId: 0,
            kind: 'units',
            ...(adjustment && { rebate: { postage: 0, adjustment } }),
            ...(isByLine && { amounts: decided.flatMap(({ amounts = [] }) => amounts) }),
          },
  }
}
