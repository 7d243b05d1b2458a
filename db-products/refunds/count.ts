/**
 * The two ends of a refund that is due, as a buyer server reports them (purchases/drive-refund.ts).
 * Either the buyer has the money, and the order, its sales and the ledger count it. Or the payment
 * service has declined it, and the order goes on owing it (failed.ts).
 */
import { z } from 'zod'
import { type Outcome, succeed } from '../../common/errors.ts'
import { orderLimits } from '../../common/orders/orders.ts'
import { parseOrderRefundId } from '../../common/orders/refunds.ts'
import type { TableSession } from '../../platform/postgres/tables/tables.ts'
import { refundDecision } from '../../platform/rpc/refund-decision.ts'
import { unlessEmpty } from '../../replication/replica/requests.ts'
import { command } from '../declare.ts'
import * as field from '../fields.ts'
import { countInSales, putOrder, putOwing } from '../fulfilment/changes.ts'
import { readOrder, wantedLines } from '../orders/access.ts'
import { mailFailure } from '../orders/mails.ts'
import { debtIn, totalOf } from '../orders/money/amounts.ts'
import { without, withRepaid, withRepayment } from '../orders/money/due.ts'
import { rulesOf } from '../orders/money/versions.ts'
import type { OrderRefund, SellerOrderRow } from '../orders/tables.ts'
import { refunds } from '../sales/tables.ts'
import { sender } from '../shipping/fields.ts'
import { serialNumber } from '../stores/access.ts'
import { withDebtDue } from './failed.ts'
import { countUnexpected } from './recovery/count.ts'

const refund = z.object({
  refundId: field.purchaseId,
  purchaseId: field.purchaseId,
  lines: wantedLines,
  restock: z.boolean(),
  postageOf: unlessEmpty(z.array(sender).max(field.LINES_MAX)),
  isReturn: unlessEmpty(z.boolean()),
  decision: unlessEmpty(refundDecision),
})

/** Old log entries lack `tellsPartners`, and then tell no partner of the refund. */
type Refund = z.output<typeof refund> & { readonly tellsPartners?: true | undefined }

const ended = z.object({
  refundId: field.purchaseId,
  orderId: unlessEmpty(serialNumber),
  /** Why it was not paid. */
  failure: unlessEmpty(field.text(orderLimits.reason)),
})

const declared = { mustApply: true, callers: ['buyers'], route: 'chosen' } as const

export const countingCalls = {
  /** Idempotent by refund id. NOT_REFUNDABLE if these units were not sold. */
  countRefund: command('countRefund', {
    ...declared,
    refusals: ['NOT_REFUNDABLE'],
    shape: refund.transform((fields): Refund => ({ ...fields, tellsPartners: true })),
    prefetch: ({ refundId }, keys) => keys.add(refunds, { refund_id: refundId }),
    apply: countRefund,
    reply: () => ({}),
  }),

  /** This refund has ended. If it was counted, or closed before, nothing changes. */
  closeOrderRefund: command('closeOrderRefund', {
    ...declared,
    shape: ended,
    apply: closeRefund,
    reply: () => ({}),
  }),
}

const orderIdOf = (refundId: string): number => parseOrderRefundId(refundId)?.orderId ?? 0

async function countRefund(paid: Refund, tables: TableSession): Promise<Outcome<object>> {
  const { refundId, postageOf = [], decision } = paid
  if (await tables.get(refunds, { refund_id: refundId })) return succeed({})
  const lines = paid.lines.map(({ itemId: { serial }, quantity }) => ({ serial, quantity }))
  const repaid = { ...paid, lines, postageOf }
  const order = await readOrder(decision?.orderId ?? orderIdOf(refundId), tables)
  const due = order && (await rulesOf(tables)).dueFor(order, repaid)
  // The money has moved, so it is counted even if no order lists it, as after a restore.
  if (!order || !due) return await countUnexpected(repaid, tables)
  return await countDue(order, due, tables)
}

/**
 * The refund leaves the order's list. Storing the order books it in the seller's ledger, with a
 * credit note (ledger/orders.ts). The row in `refunds` makes a repeat do nothing.
 */
async function countDue(
  order: SellerOrderRow,
  due: OrderRefund,
  tables: TableSession,
): Promise<Outcome<object>> {
  await countInSales(await putOwing(withRepaid(order, due), tables), due.lines, tables)
  tables.put(refunds, { refund_id: due.id })
  return succeed({})
}

async function closeRefund(
  { refundId, orderId = orderIdOf(refundId), failure: text }: z.output<typeof ended>,
  tables: TableSession,
  atMs: number,
): Promise<Outcome<object>> {
  const order = await readOrder(orderId, tables)
  if (order === undefined) return succeed({})
  const due = order.refunds.find(({ id }) => id === refundId)
  // An order that is paid at pickup lists only what is to be recorded. If that is still listed, its
  // purchase is lost. It is counted anyway, or the order would owe money that nobody is to get.
  if (due !== undefined && order.at_pickup) return await countDue(order, due, tables)
  const closed = without(refundId, order)
  if (due === undefined || text === undefined) {
    await putOrder(closed, tables)
    return succeed({})
  }
  const amount = totalOf(order, debtIn(due))
  const failed = withRepayment(closed, { outcome: 'failed', amount, text, atMs })
  const rules = await rulesOf(tables)
  // A dispute that was lost meanwhile pays first, so that nobody pays this by hand, too.
  if (rules.coverForFailure(order) > 0) {
    await putOrder(withDebtDue(failed, rules), tables)
  } else await mailFailure(await putOrder(failed, tables), tables)
  return succeed({})
}
