/** The dialogs in which a seller corrects a tracking number, or says that a pickup is ready. */
import { toPack } from '../../../roles/api/order-progress.ts'
import { Button, Form } from '../../kit/components.tsx'
import { unitsText } from '../../kit/orders.tsx'
import { seller } from '../seller.ts'
import { DecisionDialog, DecisionProblem, type DecisionProps, useDecision } from './decision.tsx'
import { CarrierFields } from './ship.tsx'

/** `number`: of the shipment, from 1. */
export function TrackingDialog({ number, ...props }: DecisionProps & { readonly number: number }) {
  const decision = useDecision(props)
  const { order, isBusy, isFixed } = decision
  const correct = (text: (name: string) => string) => {
    const tracking = { carrier: text('carrier'), trackingNumber: text('trackingNumber') }
    return decision.send(
      (options) => seller.correctShipment({ orderId: order.id, number }, tracking, options),
      `Parcel ${number} of order ${order.id} is corrected.`,
    )
  }
  return (
    <DecisionDialog
      title={`Edit parcel ${number} of order ${order.id}`}
      decision={decision}
      isPossible
    >
      <Form onSubmit={correct}>
        <CarrierFields isFixed={isFixed} first={order.shipments[number - 1]} />
        <DecisionProblem decision={decision} />
        <Button type="submit" look="primary" isBusy={isBusy}>
          Save and notify buyer
        </Button>
      </Form>
    </DecisionDialog>
  )
}

export function ReadyDialog(props: DecisionProps) {
  const decision = useDecision(props)
  const { order, isBusy } = decision
  const units = toPack(order)
  const mark = () =>
    decision.send((options) => seller.markReady(order.id, options), `Order ${order.id} is ready.`)
  return (
    <DecisionDialog
      title={`Is order ${order.id} ready?`}
      decision={decision}
      isPossible={units.length > 0}
    >
      <Form onSubmit={mark}>
        <p>
          The buyer is told to collect {unitsText(order, units)} at <bdi>{order.pickup?.name}</bdi>.
        </p>
        <DecisionProblem decision={decision} />
        <Button type="submit" look="primary" isBusy={isBusy}>
          Mark as ready
        </Button>
      </Form>
    </DecisionDialog>
  )
}
