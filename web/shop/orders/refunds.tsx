/** The money that has gone back to the buyer, or is on its way. */
import type { PurchaseBody } from '../../../buyer/api.ts'
import type { OrderBody } from '../../../roles/api/orders.ts'
import { refundFailure } from '../../../roles/api/refunds.ts'
import { Notice } from '../../kit/components.tsx'
import { moneyText } from '../../kit/market.ts'
import { type NamedLines, unitsTexts } from '../../kit/orders.tsx'
import { listed, timeText } from '../../kit/words.ts'

export type Refund = PurchaseBody['refunds'][number]

/** The operator can refund the lines of several orders at once. That is about none of them. */
export const isAbout = ({ lines }: Refund, order: OrderBody): boolean =>
  lines.length > 0 && lines.every(({ itemId }) => order.lines.some((own) => own.itemId === itemId))

const refundWords = {
  pending: { tone: 'plain', verb: 'is on its way back' },
  repaid: { tone: 'good', verb: 'went back' },
  completed: { tone: 'good', verb: 'went back' },
  failed: { tone: 'warning', verb: 'could not be refunded' },
} as const

type Props = {
  readonly refunds: readonly Refund[]
  readonly lines: NamedLines
  /** An order gives the reasons itself. */
  readonly withReasons?: boolean
}

export function Refunds({ refunds, lines, withReasons }: Props) {
  return refunds.map((refund) => {
    const { id, state, total, createdAt, postage, reason } = refund
    const { tone, verb } = refundWords[state]
    const what = [...unitsTexts(lines, refund.lines), ...(postage ? ['the postage'] : [])]
    return (
      <Notice key={id} tone={tone}>
        {moneyText(total)} {verb} to your card, for {listed(what)}. {withReasons && reason}{' '}
        {state === 'failed' && refundFailure(refund)}{' '}
        <small class="figure">{timeText(createdAt)}</small>
      </Notice>
    )
  })
}
