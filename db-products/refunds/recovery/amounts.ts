/** Gives an order the amounts of a refund that is paid, although the order has lost its decision. */
import { itemId } from '../../../common/ids.ts'
import { fill, sumOf } from '../../../common/ledger/shares.ts'
import { noRebate, type RefundDecision, type RefundKind } from '../../../common/orders/refunds.ts'
import type { Units } from '../../items/tables.ts'
import {
  addRebates,
  amountsBy,
  byLine,
  debtOf,
  leftOfLines,
  pricesOf,
  rebateOf,
  reductionsOf,
} from '../../orders/money/amounts.ts'
import { withRebate } from '../../orders/money/due.ts'
import { withoutGrant } from '../../orders/money/bank.ts'
import type { LineRebate, OrderRefund, SellerOrderRow } from '../../orders/tables.ts'

type Known = {
  readonly lines: readonly Units[]
  readonly told: LineRebate
  /** What the customers group has kept of the decision, and what the order has. */
  readonly amounts: RefundDecision['amounts']
  readonly due: OrderRefund | undefined
}

/** Says which lines the adjustment is for. After a salvage, nobody knows, so it is spread anew. */
export function rebateByLine(order: SellerOrderRow, known: Known): LineRebate {
  const { lines, told, amounts, due } = known
  if (due) return due.rebate ?? noRebate
  const price = byLine(pricesOf(order, lines))
  if (amounts) {
    const taken = new Map(amounts.map((one) => [one.itemId, one.amount]))
    const adjusted = amountsBy(
      order.lines,
      (line) => (taken.get(itemId(line.category, line.serial)) ?? 0) - price(line),
    )
    return { ...rebateOf(adjusted), ...told }
  }
  const failed = debtOf(order).rebate
  if (told.adjustment === failed.adjustment) return { ...failed, ...told }
  const [left, reduced, owed] = [
    byLine(leftOfLines(order)),
    reductionsOf(order),
    byLine(failed.lines),
  ]
  const each = (limitOf: (line: { readonly serial: number }) => number): number[] =>
    order.lines.map(limitOf)
  // A capped refund and the amount that has capped it can arrive here in either order.
  const shares =
    told.adjustment > 0
      ? fill(
          told.adjustment,
          each((line) => Math.max(owed(line), -reduced(line))),
          each((line) => Math.max(0, owed(line)) + left(line) - price(line)),
        )
      : fill(
          -told.adjustment,
          each((line) => Math.min(price(line), Math.max(reduced(line), -owed(line)))),
          each(reduced),
          each(price),
        ).map((share) => 0 - share)
  if (sumOf(shares) === 0) return told
  return { ...rebateOf(amountsBy(order.lines, (_, place) => shares[place] ?? 0)), ...told }
}

/** Grants it again, as far as the order does not owe it anyway. */
export function withLostRebate(
  order: SellerOrderRow,
  rebate: LineRebate,
  kind: RefundKind | undefined,
): SellerOrderRow {
  if (kind === 'reversal') return withoutGrant(order, addRebates(noRebate, rebate, -1))
  const failed = debtOf(order).rebate
  const owed = byLine(failed.lines)
  const beyond = (amount: number, debt: number): number =>
    amount - Math.min(Math.max(amount, Math.min(0, debt)), Math.max(0, debt))
  return withRebate(order, 'granted', {
    ...rebateOf(amountsBy(rebate.lines ?? [], (line) => beyond(line.amount, owed(line)))),
    postage: Math.max(0, rebate.postage - failed.postage),
    adjustment: beyond(rebate.adjustment, failed.adjustment),
  })
}
