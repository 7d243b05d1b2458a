/**
 * The records of refunds. Opening one sets its units aside in the purchase, so no unit is refunded
 * twice. The buyer servers do the rest (buyer/purchase/refund.ts).
 */
import { assert } from '../../common/assert.ts'
import { type Outcome, refuse, succeed } from '../../common/errors.ts'
import { refundTransitions } from '../../common/purchase-states.ts'
import type { TableSession } from '../../platform/postgres/tables/tables.ts'
import { nextNumber } from '../../replication/state-machine/counters.ts'
import { columnsOf } from '../../replication/state-machine/results.ts'
import type { AdvanceRefund, OpenRefund } from '../commands/command.ts'
import {
  accounts,
  type PurchaseLine,
  type PurchaseRow,
  purchases,
  type RefundRow,
  refunds,
} from '../tables.ts'

const shownColumns = [
  'id',
  'serial',
  'purchase_id',
  'seller_id',
  'state',
  'lines',
  'total',
  'restock',
  'opened_at_ms',
] as const

export type RefundView = Pick<RefundRow, (typeof shownColumns)[number]> &
  Partial<Pick<RefundRow, 'reason'>>

/** Replicas of a version without reasons must store the same result. */
const viewOf = (refund: RefundRow): RefundView => ({
  ...columnsOf(refund, shownColumns),
  ...(refund.reason !== null && { reason: refund.reason }),
})

const leftOf = ({ quantity, refunded = 0 }: PurchaseLine): number => quantity - refunded

/** PURCHASE_NOT_FOUND, NOT_REFUNDABLE. */
export async function openRefund(
  body: OpenRefund,
  tables: TableSession,
  groupTimeMs: number,
): Promise<Outcome<RefundView>> {
  const { refundId: id, purchaseId, sellerId, restock } = body
  // The stored result of the first request is kept for a day only.
  const earlier = await tables.get(refunds, { id })
  if (earlier !== undefined) return succeed(viewOf(earlier))
  const purchase = await tables.get(purchases, { id: purchaseId })
  if (!purchase) {
    return refuse('PURCHASE_NOT_FOUND', { message: `There is no purchase ${purchaseId}` })
  }
  const asked = linesToRefund(body, purchase)
  if (!asked.ok) return asked
  const lines = asked.value
  const amount = purchase.lines.reduce(
    (sum, { itemId, price }) => sum + (price?.amount ?? 0) * unitsOf(itemId, lines),
    0,
  )
  const refund: RefundRow = {
    id,
    serial: await nextNumber('refund', tables),
    purchase_id: purchaseId,
    seller_id: sellerId === 0 ? null : sellerId,
    state: 'pending',
    lines,
    total: { amount, currency: purchase.total.currency },
    restock,
    opened_at_ms: groupTimeMs,
    reason: body.reason ?? null,
  }
  tables.put(refunds, refund)
  tables.put(purchases, withRefunded(purchase, lines, 1))
  return succeed(viewOf(refund))
}

function linesToRefund(
  { lines: named, sellerId, reason }: OpenRefund,
  { id, state, lines }: PurchaseRow,
): Outcome<RefundRow['lines']> {
  const no = (message: string) => refuse('NOT_REFUNDABLE', { message })
  if (state !== 'completed') return no(`Purchase ${id} is not completed. Its state is: ${state}`)
  const [asked] = named
  // A seller may have refunded an order before it turned out that nobody can deliver it.
  if (asked === undefined || reason !== undefined) {
    const mostOf = (itemId: string) => (asked === undefined ? Infinity : unitsOf(itemId, named))
    const rest = lines
      .map((line) => ({
        itemId: line.itemId,
        quantity: Math.min(leftOf(line), mostOf(line.itemId)),
      }))
      .filter(({ quantity }) => quantity > 0)
    return rest.length > 0 ? succeed(rest) : no(`All of purchase ${id} is refunded already`)
  }
  const line = lines.find(({ itemId }) => itemId === asked.itemId)
  if (line === undefined || (sellerId !== 0 && line.sellerId !== sellerId)) {
    return no(`You have not sold item ${asked.itemId} in purchase ${id}`)
  }
  const left = leftOf(line)
  if (left === 0) return no('All units of this sale are refunded already')
  if (left < asked.quantity) return no(`Only ${left} of the units of this sale can be refunded`)
  return succeed([asked])
}

/** A step that was taken before changes nothing. REFUND_NOT_FOUND. */
export async function advanceRefund(
  { refundId: id, to }: AdvanceRefund,
  tables: TableSession,
): Promise<Outcome<RefundView>> {
  const refund = await tables.get(refunds, { id })
  if (!refund) return refuse('REFUND_NOT_FOUND')
  if (!refundTransitions[refund.state].includes(to)) return succeed(viewOf(refund))
  const purchase = await tables.get(purchases, { id: refund.purchase_id })
  assert(purchase !== undefined, 'purchases are never removed')
  if (to === 'failed') tables.put(purchases, withRefunded(purchase, refund.lines, -1))
  if (to === 'completed') {
    const buyer = await tables.get(accounts, { role: 'buyer', id: purchase.buyer_id })
    assert(buyer !== undefined, 'accounts are never removed')
    const units = refund.lines.reduce((sum, { quantity }) => sum + quantity, 0)
    tables.put(accounts, { ...buyer, items_purchased: buyer.items_purchased - units })
  }
  tables.put(refunds, { ...refund, state: to })
  return succeed(viewOf({ ...refund, state: to }))
}

function withRefunded(purchase: PurchaseRow, given: RefundRow['lines'], sign: 1 | -1): PurchaseRow {
  const lines = purchase.lines.map((line) => ({
    ...line,
    refunded: (line.refunded ?? 0) + sign * unitsOf(line.itemId, given),
  }))
  return { ...purchase, lines }
}

function unitsOf(itemId: string, lines: RefundRow['lines']): number {
  return lines.find((line) => line.itemId === itemId)?.quantity ?? 0
}
