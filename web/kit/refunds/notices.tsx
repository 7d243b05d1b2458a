/** Tells the seller and the operator about an order's refunds that are under way, or have failed. */
import type { ComponentChildren } from 'preact'
import type { OrderBody } from '../../../roles/api/orders.ts'
import { reasonOfDebt } from '../../../roles/api/refunds.ts'
import { Notice } from '../components.tsx'
import { moneyText } from '../market.ts'

type Props = {
  readonly order: OrderBody
  /** Both belong to the notice of a failure. */
  readonly action: ComponentChildren
  readonly children?: ComponentChildren
}

export function RefundNotices({ order, action, children }: Props) {
  const { refunding, owed } = order
  return (
    <>
      {refunding && <Notice tone="plain">A refund of {moneyText(refunding)} is under way.</Notice>}
      {owed && (
        <Notice tone="bad" action={action}>
          A refund has failed. The buyer is owed {moneyText(owed)}.
          <p>
            {reasonOfDebt(order)} {children}
          </p>
        </Notice>
      )}
    </>
  )
}
