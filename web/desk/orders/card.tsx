/** An order with all that a seller needs to pack it, and the buttons that decide about it. */
import { Check, Printer, Truck } from 'lucide-preact'
import type { ComponentChildren } from 'preact'
import { orderLimits } from '../../../common/orders/orders.ts'
import {
  awaitsSeller,
  awaitsTill,
  neverCame,
  shippable,
  subjectOf,
  toPack,
  waitingReturns,
} from '../../../roles/api/order-progress.ts'
import type { OrderBody } from '../../../roles/api/orders.ts'
import { mayRefuse } from '../../../roles/api/withdrawal.ts'
import { canBeReadied, isEnding } from '../../../roles/api/pickups.ts'
import { Badge, Button, Field, Form, Notice } from '../../kit/components.tsx'
import { moneyText } from '../../kit/market.ts'
import { OrderBadges, unitsText } from '../../kit/orders.tsx'
import { RefundNotices } from '../../kit/refunds/notices.tsx'
import { returnMoneyText } from '../../kit/refunds/words.ts'
import { timeText } from '../../kit/words.ts'
import { seller } from '../seller.ts'
import { CancelDialog } from './cancel.tsx'
import { ReadyDialog, TrackingDialog } from './corrections.tsx'
import { DecisionDialog, DecisionProblem, type DecisionProps, useDecision } from './decision.tsx'
import { Destination, Lines, CarrierNotes, Words } from './facts.tsx'
import { EndDialog, PickupWait } from './pickups.tsx'
import { OrderRefundDialog, RepeatDialog } from './refund.tsx'
import { type ReturnAnswer, ReturnDialog } from './return.tsx'
import { ShipDialog } from './ship.tsx'
import { ageText } from './words.ts'

/** A pressed button. The page holds it, because its dialog must outlast the order's card. */
export type Task = {
  readonly seen: OrderBody
  readonly to: keyof typeof dialogs | ReturnAnswer | { readonly parcel: number }
}

const dialogs = {
  ship: ShipDialog,
  cancel: CancelDialog,
  decline: DeclineDialog,
  ready: ReadyDialog,
  end: EndDialog,
  refund: OrderRefundDialog,
  repeat: RepeatDialog,
}

export function TaskDialog({
  task: { to, seen },
  onClose,
}: {
  readonly task: Task
  readonly onClose: () => void
}) {
  if (typeof to === 'string') {
    const Dialog = dialogs[to]
    return <Dialog seen={seen} onClose={onClose} />
  }
  if ('parcel' in to) return <TrackingDialog seen={seen} onClose={onClose} number={to.parcel} />
  return <ReturnDialog seen={seen} onClose={onClose} {...to} />
}

type Props = { readonly order: OrderBody; readonly onTask: (task: Task) => void }

export function OrderCard({ order, onTask, title }: Props & { readonly title: ComponentChildren }) {
  const { id, placedAt, total, state } = order
  return (
    <article class="card stack" aria-label={`Order ${id}`}>
      <div class="row spread">
        <div class="row">
          {title}
          <OrderBadges order={order} />
          {order.boughtAt && <Badge>Bought at {order.boughtAt}</Badge>}
          {order.delivery === 'pickup' && <Badge>Pickup</Badge>}
          {order.delivery === 'none' && state === 'open' && (
            <Badge tone="warning">No address</Badge>
          )}
        </div>
        <small class="muted">
          <time dateTime={placedAt} title={timeText(placedAt)}>
            {ageText(placedAt)}
          </time>{' '}
          · {moneyText(total)}
        </small>
      </div>
      <Requests order={order} onTask={onTask} />
      <div class="order-body">
        <div class="stack tight">
          <Destination order={order} />
          <CarrierNotes order={order} />
        </div>
        <Lines order={order} />
        {state === 'open' && <Actions order={order} onTask={onTask} />}
      </div>
    </article>
  )
}

function Actions({ order, onTask }: Props) {
  const isOwn = toPack(order).length > 0
  const isPickup = order.delivery === 'pickup'
  const verb = isPickup ? 'Hand over' : 'Ship'
  return (
    <div class="order-actions">
      {shippable(order).length > 0 && (
        <Button
          look={isOwn ? 'primary' : 'plain'}
          icon={isPickup ? Check : Truck}
          onClick={() => onTask({ seen: order, to: 'ship' })}
        >
          {isOwn ? verb : `${verb} yourself`}
        </Button>
      )}
      {canBeReadied(order) && (
        <Button onClick={() => onTask({ seen: order, to: 'ready' })}>Ready</Button>
      )}
      {isOwn && (
        <a class="button" href={`/orders/${order.id}/slip`}>
          <Printer size={18} /> Packing slip
        </a>
      )}
      <Button look="quiet" onClick={() => onTask({ seen: order, to: 'cancel' })}>
        Cancel
      </Button>
    </div>
  )
}

const askerText = (by: string): string => (by === 'seller' ? 'You have asked' : `The ${by} asks`)

/** What waits for an answer, or must be known before packing. */
function Requests({ order, onTask }: Props) {
  const { cancellation, isRestored, parts, pickup } = order
  const button = (text: string, to: Task['to']) => (
    <Button onClick={() => onTask({ seen: order, to })}>{text}</Button>
  )
  const answers = !awaitsTill(order) && (isRestored || awaitsSeller(order)) && (
    <span class="row">
      {button('Agree', 'cancel')}
      {awaitsSeller(order) && button('Decline', 'decline')}
    </span>
  )
  return (
    <>
      {isRestored && (
        <Notice tone="warning">
          This order is from a backup, and may have been shipped since. If so, only mark it as
          shipped.{' '}
          {parts.length > 0 && <a href="/stores">Say what has become of the stores’ parts.</a>}
        </Notice>
      )}
      <PickupWait order={order} onEnd={() => onTask({ seen: order, to: 'end' })} />
      {cancellation?.lines && !isEnding(order) && (
        <Notice tone="warning" action={answers}>
          {askerText(cancellation.by)} to cancel {unitsText(order, cancellation.lines)}.{' '}
          <Words text={cancellation.reason} />
          {!answers && <p>The till agrees when it is online, unless it has handed that over.</p>}
        </Notice>
      )}
      {pickup && toPack(order).length > 0 && (
        <p class="muted">
          {order.readyAt ? 'The buyer is told to collect' : 'Have'}{' '}
          {unitsText(order, toPack(order))} {order.readyAt ? 'at' : 'ready at'}{' '}
          <bdi>{pickup.name}</bdi>. Press “Hand over” when the buyer collects it.
        </p>
      )}
      <RefundNotices
        order={order}
        action={button(order.atPickup ? 'Mark as handed back' : 'Try again', 'repeat')}
      />
      {order.disputes?.some(({ state }) => state === 'open' || state === 'lost') && (
        <Notice tone="warning">
          {order.disputes.every(({ isRefund }) => isRefund)
            ? 'The marketplace has refunded the buyer. The money of this order is held until it has decided who covers that.'
            : 'The buyer has disputed the payment at their bank. Its money is held until that is decided.'}
        </Notice>
      )}
      {waitingReturns(order).map((request) => (
        <Notice
          key={request.number}
          tone="warning"
          action={
            <span class="row">
              {!request.stage &&
                !neverCame(request) &&
                button('Accept', { request, state: 'accepted' })}
              {button('Refund', { request, state: 'refunded' })}
              {request.stage !== 'appealed' &&
                mayRefuse(order, request) &&
                button('Decline', { request, state: 'declined' })}
            </span>
          }
        >
          The buyer {neverCame(request) ? 'has not received' : 'wants to return'}{' '}
          {unitsText(order, subjectOf(order, request))}. <Words text={request.reason} />
          {request.isWithdrawal && <p>This is a withdrawal, so the buyer needs no reason.</p>}
          {request.stage === 'accepted' && !neverCame(request) && (
            <p>Refund it when the items are back.</p>
          )}
          {request.stage === 'appealed' && (
            <p>
              The buyer has appealed: <Words text={request.appeal ?? null} /> The marketplace will
              decide, unless you refund it in full.
            </p>
          )}
          {returnMoneyText(request) && <p>{returnMoneyText(request)}</p>}
        </Notice>
      ))}
    </>
  )
}

/** The dialog in which a seller declines a buyer's request to cancel a pickup that is ready. */
function DeclineDialog(props: DecisionProps) {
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
