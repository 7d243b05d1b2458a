/**
 * Corrects an order's disputes after a restore. A lost dispute has repaid the buyer already, so a
 * later refund moves no money, and is only set off against it. Say the backup is from 12:00, and a
 * refund of 20.00 was set off at 12:05. When the restored order hears of that refund, it adds the
 * 20.00 to what the dispute has paid for, so that the same money cannot pay for a second refund.
 */
import { lateWinId, noRebate, type RefundDecision } from '../../../common/orders/refunds.ts'
import type { TableSession } from '../../../platform/postgres/tables/tables.ts'
import type { Dispute, SellerOrderRow } from '../../orders/tables.ts'
import { refunds } from '../../sales/tables.ts'
import { addRebates, type Debt } from '../../orders/money/amounts.ts'
import { paying } from '../../orders/money/due.ts'

/** The order may know nothing of the dispute. Then it is open, until a server tells its end again. */
export function withLostSetOff(
  order: SellerOrderRow,
  debt: Debt,
  { disputeId: id, isCharge }: RefundDecision,
): SellerOrderRow {
  if (id === undefined) return order
  const all = order.disputes ?? []
  const known: Dispute = all[placeOf(id, order)] ?? { id, state: 'open', amount: 0, setOff: 0 }
  const paid = paying(order, known, debt)
  const charged = addRebates(addRebates(paid.paid, known.paid, -1), known.charged)
  const dispute: Dispute = {
    ...paid,
    state: known.state === 'won' ? 'open' : known.state,
    amount: Math.max(known.amount, paid.setOff),
    ...(isCharge && { charged }),
  }
  return { ...order, disputes: all.toSpliced(placeOf(id, order), 1, dispute) }
}

function placeOf(disputeId: string, { disputes }: SellerOrderRow): number {
  const place = (disputes ?? []).findIndex(({ id }) => id === disputeId)
  return place < 0 ? (disputes?.length ?? 0) : place
}

/** Whether a dispute has paid this refund, and no refund of its late win is counted yet. */
export async function isStillSetOff(
  order: SellerOrderRow,
  decision: RefundDecision | undefined,
  tables: TableSession,
): Promise<boolean> {
  if (decision?.disputeId === undefined) return false
  const place = placeOf(decision.disputeId, order)
  const named = [decision.orderId, place, order.disputes?.[place]?.reversals ?? 0]
  for (const step of ['back', 'again'] as const) {
    if (await tables.get(refunds, { refund_id: lateWinId(named, step) })) return false
  }
  return true
}

/**
 * An order that is booked anew would list a late win under new ids, and so pay it again. It
 * therefore forgets the dispute whose reversal it counts.
 */
export function withoutReversed(
  order: SellerOrderRow,
  decision: RefundDecision | undefined,
): SellerOrderRow {
  if (decision?.kind !== 'reversal' || decision.orderId === order.id) return order
  const { postage, adjustment } = decision.rebate ?? noRebate
  const reversed = order.disputes?.find(({ setOff }) => setOff === -postage - adjustment)
  return { ...order, disputes: order.disputes?.filter((one) => one !== reversed) ?? null }
}
