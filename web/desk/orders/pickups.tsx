/** What the desk shows of a pickup that waits for its buyer, and the dialog that ends it. */
import type { OrderBody } from '../../../roles/api/orders.ts'
import { endingTexts, isEnding, isOverdue } from '../../../roles/api/pickups.ts'
import { Button, Form, Notice } from '../../kit/components.tsx'
import { unitsText } from '../../kit/orders.tsx'
import { timeText } from '../../kit/words.ts'
import { call } from '../seller.ts'
import { DecisionDialog, DecisionProblem, type DecisionProps, useDecision } from './decision.tsx'

type WaitProps = { readonly order: OrderBody; readonly onEnd: () => void }

export function PickupWait({ order, onEnd }: WaitProps) {
  const { pickupWait, cancellation } = order
  if (isEnding(order)) {
    return (
      <Notice tone="warning">
        You have ended this order as not collected. That takes effect once the till confirms that it
        has not handed it over.
      </Notice>
    )
  }
  if (!pickupWait || cancellation?.state === 'requested') return null
  if (isOverdue(order)) {
    return (
      <Notice tone="warning" action={<Button onClick={onEnd}>End order</Button>}>
        The time to collect this order is over. You can keep it longer, or end it.
      </Notice>
    )
  }
  return (
    <p class="muted">
      It is kept for the buyer until {timeText(pickupWait.until)}. After that, you can end it.
    </p>
  )
}

export function EndDialog(props: DecisionProps) {
  const decision = useDecision(props)
  const { order, isBusy } = decision
  const what = order.parts.length > 0 ? 'ends when the till confirms it' : 'has ended'
  const end = () =>
    decision.send(
      (options) => call('POST /v1/orders/{id}/no-show', order.id, undefined, options),
      `Order ${order.id} ${what}.`,
    )
  return (
    <DecisionDialog
      title={`End order ${order.id}?`}
      decision={decision}
      isPossible={isOverdue(order)}
    >
      <Form onSubmit={end}>
        {endingTexts(order, unitsText).map((text) => (
          <p key={text}>{text}</p>
        ))}
        <p class="muted">The buyer is told, and can no longer collect it.</p>
        <DecisionProblem decision={decision} />
        <Button type="submit" look="primary" isBusy={isBusy}>
          End as not collected
        </Button>
      </Form>
    </DecisionDialog>
  )
}
