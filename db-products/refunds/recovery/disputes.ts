/**
 * Corrects an order's disputes after a restore. A lost dispute has repaid the buyer already, so a
 * later refund moves no money, and is only set off against it. Say the backup is from 12:00, and a
 * refund of 20.00 was set off at 12:05. When the restored order hears of that refund, it adds the
 * 20.00 to what the dispute has paid for, so that the same money cannot pay for a second refund.
 */
import { lateWinId, type RefundDecision } from '../../../common/orders/refunds.ts'
import type { TableSession } from '../../../platform/postgres/tables/tables.ts'
import type { Dispute, SellerOrderRow } from '../../orders/tables.ts'
import { refunds } from '../../sales/tables.ts'
import { addRebates } from '../../orders/money/amounts.ts'
import { paying } from '../../orders/money/due.ts'
import type { Debt } from '../../orders/money/rules.ts'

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

/** Whether the order has counted a refund of this dispute's late win, which must not happen twice. */
export async function hasCountedLateWin(
  order: SellerOrderRow,
  disputeId: string,
  tables: TableSession,
): Promise<boolean> {
  const place = placeOf(disputeId, order)
  const named = [order.id, place, order.disputes?.[place]?.reversals ?? 0]
  for (const step of ['back', 'again'] as const) {
    if (await tables.get(refunds, { refund_id: lateWinId(named, step) })) return true
  }
  return false
}
