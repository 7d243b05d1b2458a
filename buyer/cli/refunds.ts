/** The refunds of a purchase and their reversals, in words. */
import { sumOf } from '../../common/ledger/shares.ts'
import { formatMoney } from '../../common/money.ts'
import type { RefundBody } from '../../roles/api/bodies.ts'
import { shownTime } from '../../roles/cli/output.ts'
import type { PurchaseBody } from '../api.ts'

const unlessFailed = (all: readonly RefundBody[] = []): RefundBody[] =>
  all.filter(({ state }) => state !== 'failed')

/** What the buyer has got back, less what the bank has taken again. Empty if that is nothing. */
export function refundedText(
  { lines, refunds, reversals, total }: PurchaseBody,
  decimals: number | undefined,
): string {
  const goods = lines.map(({ price, refunded }) => price.amount * refunded)
  const others = unlessFailed(refunds).map(
    ({ postage, adjustment }) => (postage?.amount ?? 0) + (adjustment?.amount ?? 0),
  )
  const reversed = unlessFailed(reversals).map((one) => one.total.amount)
  const amount = sumOf(goods) + sumOf(others) - sumOf(reversed)
  return amount > 0 ? formatMoney({ ...total, amount }, decimals) : ''
}

/** For a refund or a reversal of this purchase. */
export function refundLines(
  purchase: PurchaseBody,
  refund: RefundBody,
  decimals: number | undefined,
): string[] {
  const { createdAt, total, lines, postage, adjustment, amounts = [], state } = refund
  const isReduction = refund.kind !== 'reversal' && adjustment && adjustment.amount > 0
  const parts = [
    ...lines.map(({ quantity, itemId }) => `${quantity} × ${itemId}`),
    ...(postage ? [`${formatMoney(postage, decimals)} of shipping`] : []),
    ...(isReduction ? ['a price reduction'] : []),
  ]
  const what = refund.kind === 'reversal' || parts.length === 0 ? '' : ` for ${parts.join(', ')}`
  const shares = amounts.map(({ itemId, amount }) => {
    const name = purchase.lines.find((line) => line.itemId === itemId)?.name
    return `${formatMoney(amount, decimals)} of ${itemId}${name ? ` ${name}` : ''}`
  })
  return [
    `${shownTime(createdAt)} ${formatMoney(total, decimals)}${what}: ${state}`,
    ...shares,
    ...[refund.reason, refund.failure].filter((text) => text !== undefined),
  ]
}
