/** The dialog in which a buyer cancels units of an order, asks to return some, or misses some. */
import { useRef, useState } from 'preact/hooks'
import { orderLimits } from '../../../common/orders/orders.ts'
import { type BuyersRequest, leftOf, refundForRequest } from '../../../roles/api/order-money.ts'
import {
  acceptedOf,
  cancelsByRequest,
  isUnpaid,
  NEVER_CAME,
} from '../../../roles/api/order-progress.ts'
import type { OrderBody, OrderUnits } from '../../../roles/api/orders.ts'
import { newKey } from '../../kit/client-runtime.ts'
import { Button, Dialog, Field, Form, Notice } from '../../kit/components.tsx'
import { toast } from '../../kit/frame.tsx'
import { useAction } from '../../kit/loading.tsx'
import { moneyText } from '../../kit/market.ts'
import { reportOrderRefund } from '../../kit/refunds/outcome.ts'
import {
  counted,
  fieldProblem,
  formProblem,
  hasCode,
  isolated,
  isUndecided,
} from '../../kit/words.ts'
import { buyer, session } from '../buyer.ts'
import { Stepper } from '../stepper.tsx'
import { cancellable, returnable } from './whereabouts.ts'

const cancel = {
  title: 'Cancel order',
  offer: cancellable,
  send: buyer.cancelOrder,
  label: 'Reason (optional)',
  terms: 'We refund these items, and any shipping cost that this saves.',
  verb: 'Cancel',
  outcome: ({ cancellation }: OrderBody) =>
    cancellation?.state === 'requested'
      ? 'Cancellation requested. Your order will show the answer.'
      : 'It is cancelled.',
}

const kinds = {
  cancel,
  ask: {
    ...cancel,
    title: 'Ask to cancel order',
    terms: 'It is ready, so the seller decides. If it agrees, we refund these items.',
    verb: 'Ask to cancel',
  },
  return: {
    title: 'Return from order',
    offer: returnable,
    send: buyer.requestReturn,
    label: 'Reason',
    terms: 'The seller answers here.',
    verb: 'Request return',
    outcome: () => 'The seller has your request.',
  },
  missing: {
    title: 'Missing from order',
    offer: returnable,
    send: buyer.requestReturn,
    label: 'Anything to add (optional)',
    terms: 'You send nothing back. The seller answers here.',
    verb: 'Ask for a refund of',
    outcome: () => 'The seller has your request.',
  },
}

export type RequestKind = keyof typeof kinds

type Props = {
  readonly kind: RequestKind
  readonly order: OrderBody
  /** The order has changed, or may have. */
  readonly onChange: () => void
  readonly onClose: () => void
}

function termsOf(order: OrderBody, kind: RequestKind): string {
  const { terms, offer } = kinds[kind]
  // A partner's answer cannot be appealed.
  if (offer === returnable && !order.soldBy) {
    return `${terms} If it declines or refunds only a part, you can ask the marketplace to decide.`
  }
  if (offer === returnable || !order.atPickup) return terms
  const money = isUnpaid(order)
    ? 'You do not pay for these items.'
    : 'The shop hands their price back to you.'
  return kind === 'ask' ? `It is ready, so the seller decides. If it agrees: ${money}` : money
}

async function reportRefund(before: OrderBody, decided: OrderBody): Promise<void> {
  const total = leftOf(before) - leftOf(decided)
  const success = `${moneyText({ amount: total })} for order ${decided.id} is refunded.`
  if (total > 0 && !decided.atPickup)
    await reportOrderRefund(decided, { total, success, getOrder: buyer.getOrder })
}

export function RequestDialog({ kind, order, onChange, onClose }: Props) {
  const { title, offer, send, label, verb, outcome } = kinds[kind]
  const opening = kind === 'missing' ? `${NEVER_CAME} ` : ''
  // As when it was opened. If the order changes meanwhile, the server says what no longer works.
  const [offered] = useState(() => offer(order))
  const [wanted, setWanted] = useState(offered)
  const lines = wanted.filter(({ quantity }) => quantity > 0)
  const count = lines.reduce((sum, { quantity }) => sum + quantity, 0)
  /** Kept while a request has no answer, so that trying again does not take more units. */
  const key = useRef(newKey())
  const { isBusy, error, run } = useAction((error) => {
    if (!isUndecided(error)) key.current = newKey()
  })
  const submit = (text: (name: string) => string) =>
    run(async () => {
      const body = { lines, reason: opening + text('reason') }
      const sent = session.require(() => send(order.id, body, { idempotencyKey: key.current }))
      const decided = await sent.finally(onChange)
      toast(outcome(decided))
      if (kind !== 'return') void reportRefund(order, decided).then(onChange)
      onClose()
    })
  const problem = hasCode(error, 'IDEMPOTENCY_MISMATCH')
    ? 'Your first request has arrived after all. Please close this, and look at the order.'
    : formProblem(error)
  return (
    <Dialog title={`${title} ${order.id}`} onClose={onClose}>
      <Form onSubmit={submit}>
        <Units {...{ order, offered, wanted }} onChange={setWanted} />
        <Field
          label={label}
          name="reason"
          dir="auto"
          autocomplete="off"
          required={kind === 'return'}
          maxLength={orderLimits.reason - opening.length}
          hint={termsOf(order, kind)}
          problem={fieldProblem(error, 'reason')}
        />
        <ExpectedRefund order={order} kind={kind === 'ask' ? 'cancel' : kind} lines={lines} />
        {problem && <Notice tone="bad">{problem}</Notice>}
        <Button type="submit" look="primary" isBusy={isBusy} isOff={count === 0}>
          {verb} {counted(count, 'item')}
        </Button>
      </Form>
    </Dialog>
  )
}

type RefundProps = Pick<Props, 'order'> & {
  readonly kind: BuyersRequest
  readonly lines: OrderUnits
}

export function ExpectedRefund({ order, kind, lines }: RefundProps) {
  if (lines.length === 0 || isUnpaid(order)) return null
  const mayHaveLeft = order.soldBy || order.isRestored || acceptedOf(order).length > 0
  const isCertain =
    kind === 'withdraw' || (kind === 'cancel' && !mayHaveLeft && !cancelsByRequest(order))
  return (
    <p class="row spread" aria-live="polite">
      {isCertain ? 'You get back' : 'If it is approved, you get back'}{' '}
      <strong class="figure">{moneyText({ amount: refundForRequest(order, kind, lines) })}</strong>
    </p>
  )
}

type UnitsProps = Pick<Props, 'order'> & {
  readonly offered: OrderUnits
  readonly wanted: OrderUnits
  readonly onChange: (wanted: OrderUnits) => void
}

export function Units({ order, offered, wanted, onChange }: UnitsProps) {
  return offered.map(({ itemId, quantity: max }, place) => {
    const name = order.lines.find((line) => line.itemId === itemId)?.name ?? itemId
    return (
      <div key={itemId} class="units">
        <bdi>{name}</bdi>
        {(offered.length > 1 || max > 1) && (
          <Stepper
            label={`Quantity of ${isolated(name)}`}
            value={wanted[place]?.quantity ?? 0}
            min={offered.length > 1 ? 0 : 1}
            max={max}
            onChange={(quantity) => onChange(wanted.with(place, { itemId, quantity }))}
          />
        )}
      </div>
    )
  })
}
