/** The dialog in which a seller refunds or declines a return. */
import { useState } from 'preact/hooks'
import { orderLimits } from '../../../common/orders/orders.ts'
import { countOf, unitsBy } from '../../../roles/api/order-progress.ts'
import type { OrderBody } from '../../../roles/api/orders.ts'
import { Button, Choice, Field, Form } from '../../kit/components.tsx'
import { moneyText } from '../../kit/market.ts'
import { unitsText } from '../../kit/orders.tsx'
import { fates } from '../refund.tsx'
import { seller } from '../seller.ts'
import { DecisionDialog, DecisionProblem, type DecisionProps, useDecision } from './decision.tsx'
import { Words } from './facts.tsx'
import { worthOf } from './units.ts'

export type ReturnAnswer = {
  readonly request: OrderBody['returns'][number]
  readonly state: 'refunded' | 'declined'
}

export function ReturnDialog({ request, state, ...props }: DecisionProps & ReturnAnswer) {
  const decision = useDecision(props)
  const { order, isBusy, isFixed } = decision
  const [fate, setFate] = useState('restock')
  const isRefund = state === 'refunded'
  // A refund of the sale may have covered some of the units already.
  const owed = unitsBy(order, ({ itemId, shipped, returned }) =>
    Math.min(countOf(itemId, request.lines), shipped - returned),
  )
  const total = moneyText({ amount: worthOf(order, owed) })
  const named = { orderId: order.id, number: request.number }
  const restock = isRefund && fate === 'restock'
  const decide = (answer: string) =>
    decision.send(
      (options) => seller.decideReturn(named, { state, restock, answer }, options),
      isRefund
        ? `${total} for order ${order.id} is on its way back to the buyer.`
        : `The return of order ${order.id} is declined.`,
    )
  const title = `${isRefund ? 'Refund' : 'Decline'} the return of order ${order.id}?`
  return (
    <DecisionDialog title={title} decision={decision} isPossible>
      <Form onSubmit={(text) => decide(text('answer'))}>
        <p>
          {unitsText(order, request.lines)}: <Words text={request.reason} />
        </p>
        {isRefund && (
          <Choice
            label="The units"
            value={fate}
            options={fates}
            onChange={(chosen) => isFixed || setFate(chosen)}
          />
        )}
        <Field
          label="Answer"
          name="answer"
          dir="auto"
          maxLength={orderLimits.reason}
          readOnly={isFixed}
          hint="Optional. The buyer sees it."
        />
        {isRefund && order.postage.amount > 0 && <p>You keep the postage.</p>}
        <DecisionProblem decision={decision} />
        <Button type="submit" look={isRefund ? 'primary' : 'danger'} isBusy={isBusy}>
          {isRefund ? `Refund ${total}` : 'Decline the return'}
        </Button>
      </Form>
    </DecisionDialog>
  )
}
