/** The dialog in which a seller declines a buyer's request to cancel a pickup that is ready. */
import { orderLimits } from '../../../common/orders/orders.ts'
import { awaitsSeller } from '../../../roles/api/order-progress.ts'
import { Button, Field, Form } from '../../kit/components.tsx'
import { unitsText } from '../../kit/orders.tsx'
import { seller } from '../seller.ts'
import { DecisionDialog, DecisionProblem, type DecisionProps, useDecision } from './decision.tsx'

export function DeclineDialog(props: DecisionProps) {
  const decision = useDecision(props)
  const { order, isBusy, isFixed } = decision
  const decline = (text: (name: string) => string) =>
    decision.send(
      (options) => seller.declineCancellation(order.id, { reason: text('reason') }, options),
      `Order ${order.id} stays ready for pickup.`,
    )
  const title = `Decline to cancel order ${order.id}?`
  return (
    <DecisionDialog title={title} decision={decision} isPossible={awaitsSeller(order)}>
      <Form onSubmit={decline}>
        <p>
          The buyer gets no refund, and is told that{' '}
          {unitsText(order, order.cancellation?.lines ?? [])} can still be collected.
        </p>
        <Field
          label="Reason"
          name="reason"
          dir="auto"
          autofocus
          maxLength={orderLimits.reason}
          readOnly={isFixed}
          hint="Optional. The buyer sees it."
        />
        <DecisionProblem decision={decision} />
        <Button type="submit" look="primary" isBusy={isBusy}>
          Decline request
        </Button>
      </Form>
    </DecisionDialog>
  )
}
