/** The dialog in which a seller cancels open units. It says what the buyer gets back. */
import { orderLimits } from '../../../common/orders/orders.ts'
import {
  capped,
  postageFreedBy,
  postageLeftOf,
  refundForUnits,
  worthOf,
} from '../../../roles/api/order-money.ts'
import { isAskedByBuyer, isUnpaid, openOf } from '../../../roles/api/order-progress.ts'
import { Button, Field, Form, Notice } from '../../kit/components.tsx'
import { moneyText } from '../../kit/market.ts'
import { seller } from '../seller.ts'
import { UnitFields, useChosenUnits } from '../../kit/chosen-units.tsx'
import { useAtStores } from '../../kit/refunds/at-stores.tsx'
import { EarlierRefunds } from '../../kit/refunds/fields.tsx'
import { useRestock } from '../../kit/refunds/restock.tsx'
import { DecisionDialog, DecisionProblem, type DecisionProps, useDecision } from './decision.tsx'

export function CancelDialog(props: DecisionProps) {
  const decision = useDecision(props)
  const { order, isBusy, isFixed } = decision
  const most = openOf(order)
  const chosen = useChosenUnits(order, { usual: order.cancellation?.lines ?? most, most })
  const lines = chosen.units
  const { restock, field } = useRestock(isAskedByBuyer(order, lines) ? 'asked' : 'open', isFixed)
  const isReady = lines.length > 0 && restock !== undefined
  const postage = postageFreedBy(order, lines)
  const goods = refundForUnits(order, { open: lines })
  const amount = capped(order, goods + postage)
  const total = moneyText({ amount })
  const atStores = useAtStores(order, lines, isFixed)
  const choices = { restock: restock === true, ...atStores.force }
  const cancel = (reason: string) =>
    decision.send(
      (options) => seller.cancelOrder(order.id, { lines, reason, ...choices }, options),
      { total: amount },
    )
  const title = `Cancel order ${order.id}?`
  return (
    <DecisionDialog title={title} decision={decision} isPossible={most.length > 0}>
      <Form onSubmit={(text) => isReady && cancel(text('reason'))}>
        <UnitFields legend="To cancel" chosen={chosen} isFixed={isFixed} />
        <Field
          label="Reason"
          name="reason"
          dir="auto"
          autofocus
          maxLength={orderLimits.reason}
          readOnly={isFixed}
          hint="Optional. The buyer sees it."
        />
        {field}
        {atStores.fields}
        {order.isRestored && (
          <Notice tone="warning">
            This order is from a backup. Make sure that it has not been shipped since.
          </Notice>
        )}
        <EarlierRefunds amount={worthOf(order, lines) - goods} />
        {isUnpaid(order) && <p>The buyer has not paid yet, so there is nothing to refund.</p>}
        {lines.length > 0 && !isUnpaid(order) && (
          <p>
            The buyer gets <strong>{total}</strong> back{order.atPickup && ' from you'}
            {postage > 0 && `, including ${moneyText({ amount: postage })} for shipping`}.{' '}
            {postage === 0 && postageLeftOf(order) > 0 && 'The shipping cost is not refunded.'}
          </p>
        )}
        <DecisionProblem decision={decision} />
        <Button type="submit" look="danger" isBusy={isBusy} isOff={!isReady}>
          {order.atPickup ? 'Cancel items' : <>Cancel and refund {lines.length > 0 && total}</>}
        </Button>
      </Form>
    </DecisionDialog>
  )
}
