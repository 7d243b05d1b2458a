/** The operator's decisions on the page of an order: refunds, returns and lost disputes. */
import { Undo2 } from 'lucide-preact'
import type { ComponentChildren } from 'preact'
import { orderLimits } from '../../../common/orders/orders.ts'
import type { ManagedOrderBody } from '../../../office/api/bodies.ts'
import type { OrderRefundRequest } from '../../../office/work/order-decisions.ts'
import { leftOf } from '../../../roles/api/order-money.ts'
import {
  hasGotPart,
  isPartlyRefunded,
  type OrderReturn,
  subjectOf as unitsOf,
} from '../../../roles/api/order-progress.ts'
import { Field, Notice } from '../../kit/components.tsx'
import { moneyText } from '../../kit/market.ts'
import { unitsText } from '../../kit/orders.tsx'
import { useOrderRefund } from '../../kit/refunds/order-fields.tsx'
import { useReturnRefund } from '../../kit/refunds/return-fields.tsx'
import { call } from '../office.ts'
import { ActionDialog, type Closing, Opener } from '../parts/action.tsx'
import { Unanswered } from '../parts/fields.tsx'
import { isUnanswered, useOnce } from '../parts/once.ts'
import { useAgain } from './again.tsx'
import { followOrder } from './outcome.ts'

type Props = { readonly order: ManagedOrderBody }

const subjectOf = ({ id }: ManagedOrderBody): string => `refund order ${id}`

export function RefundOrder({ order }: Props) {
  const isOffered = (leftOf(order) > 0 && !order.isUntracked) || isUnanswered(subjectOf(order))
  return (
    <Opener text="Refund" icon={Undo2} isOffered={isOffered}>
      {(closing) => <RefundDialog order={order} {...closing} />}
    </Opener>
  )
}

function ReasonField({ name }: { readonly name: string }) {
  return (
    <Field
      label="Reason"
      name={name}
      dir="auto"
      autocomplete="off"
      maxLength={orderLimits.reason}
      hint="Optional. The buyer and the seller see it."
    />
  )
}

function RefundDialog({ order, onClose }: Props & Closing) {
  const { earlier, send } = useOnce<OrderRefundRequest & { total: number }>(subjectOf(order))
  const { chosen, fields } = useOrderRefund(order, false)
  const repeat = useAgain(chosen)
  const amount = (earlier ?? chosen)?.total ?? 0
  const total = moneyText({ amount })
  const work = async (text: (name: string) => string): Promise<string | undefined> => {
    const wanted = { total: 0, ...chosen, ...repeat.again, remark: text('remark') }
    const decided = await send(wanted, ({ total: _, ...request }, options) =>
      call('POST /v1/orders/{id}/refunds', order.id, request, options),
    ).catch(repeat.notice)
    const isAsked = order.soldBy && (earlier ?? chosen)?.open
    return isAsked
      ? `${order.soldBy} is asked to cancel these items.`
      : followOrder(decided, { total: amount })
  }
  return (
    <ActionDialog
      title={`Refund order ${order.id}`}
      verb={earlier ? 'Try again' : `Refund ${chosen ? total : ''}`}
      isOff={(earlier ?? chosen) === undefined || repeat.isOpen}
      work={work}
      onClose={onClose}
    >
      {earlier ? (
        <Unanswered what={`refund of ${total}`} />
      ) : (
        <>
          {fields}
          <ReasonField name="remark" />
          {repeat.question}
        </>
      )}
    </ActionDialog>
  )
}

type ReturnProps = Props & { readonly orderReturn: OrderReturn }

/** The buttons below a return. */
export function DecideReturn({ order, orderReturn }: ReturnProps) {
  const isOpen = orderReturn.state === 'requested'
  const isRest = hasGotPart(orderReturn) || isPartlyRefunded(orderReturn)
  if (order.soldBy)
    return isOpen ? (
      <small>Only {order.soldBy} can answer it. You can refund its items.</small>
    ) : null
  const verdict = (state: 'refunded' | 'declined') => (closing: Closing) => (
    <VerdictDialog order={order} orderReturn={orderReturn} state={state} {...closing} />
  )
  return (
    <div class="row entry-actions">
      <Opener
        text={isRest ? 'Refund the rest' : 'Refund the return'}
        look={isOpen ? 'primary' : 'plain'}
        isOffered={isOpen || orderReturn.refundable.amount > 0 || isPartlyRefunded(orderReturn)}
      >
        {verdict('refunded')}
      </Opener>
      <Opener text={isRest ? 'Decline the rest' : 'Decline the return'} isOffered={isOpen}>
        {verdict('declined')}
      </Opener>
    </div>
  )
}

function VerdictDialog({
  order,
  orderReturn,
  state,
  onClose,
}: ReturnProps & Closing & { readonly state: 'refunded' | 'declined' }) {
  const isRefund = state === 'refunded'
  const { chosen, fields } = useReturnRefund(order, orderReturn, {
    afterPart:
      'A part ends the return, too. The buyer cannot appeal it, or return these items again.',
  })
  const { total: amount = 0, ...refund } = chosen ?? {}
  const total = moneyText({ amount })
  const kept = orderReturn.amount
    ? `The buyer keeps the ${moneyText(orderReturn.amount)} already refunded, and gets no more.`
    : `The seller keeps the ${hasGotPart(orderReturn) ? 'rest' : 'money'}.`
  const work = async (text: (name: string) => string): Promise<string | undefined> => {
    const verdict = { state, verdict: text('verdict'), ...(isRefund && refund) }
    const decided = await call(
      'PATCH /v1/orders/{id}/returns/{number}',
      order.id,
      orderReturn.number,
      verdict,
    )
    return isRefund ? followOrder(decided, { total: amount }) : 'The return is declined.'
  }
  return (
    <ActionDialog
      title={`${isRefund ? 'Refund' : 'Decline'} this return?`}
      verb={isRefund ? `Refund ${chosen ? total : ''}` : 'Decline it for good'}
      look={isRefund ? 'primary' : 'danger'}
      isOff={isRefund && chosen === undefined}
      work={work}
      onClose={onClose}
    >
      <p>
        {unitsText(order, unitsOf(order, orderReturn))}.{' '}
        {isRefund ? 'The seller covers the refund.' : kept} The buyer and the seller are told by
        email.
      </p>
      {isRefund && fields}
      <ReasonField name="verdict" />
    </ActionDialog>
  )
}

type ConfirmedProps = {
  readonly text: string
  readonly work: () => Promise<unknown>
  readonly outcome: string
  readonly children: ComponentChildren
}

function Confirmed({ text, work, outcome, children }: ConfirmedProps) {
  return (
    <Opener text={text}>
      {(closing) => (
        <ActionDialog
          {...closing}
          title={`${text}?`}
          verb={text}
          work={() => work().then(() => outcome)}
        >
          <p>{children}</p>
        </ActionDialog>
      )}
    </Opener>
  )
}

export function Disputes({ order: { id, disputes = [], soldBy } }: Props) {
  const lost = disputes.filter(({ state }) => state === 'lost')
  if (lost.length === 0) {
    const isOpen = disputes.some(({ state }) => state === 'open')
    return isOpen ? (
      <Notice tone="warning">The buyer has disputed the payment. Its money is held.</Notice>
    ) : null
  }
  const amount = moneyText({
    amount: lost.reduce((sum, one) => sum + (one.unsettled?.amount ?? 0), 0),
  })
  const isRefund = lost.every((one) => one.isRefund)
  const isGuess = lost.every((one) => one.isGuess)
  const noun = isRefund ? 'refund' : 'dispute'
  const action = (
    <span class="row">
      {!soldBy && (
        <Confirmed
          text="Charge the seller"
          work={() => call('POST /v1/orders/{id}/dispute', id, { borneBy: 'seller' })}
          outcome={`The seller covers the ${noun}.`}
        >
          Up to {amount} comes out of the seller’s balance, with a credit note. The buyer is not
          paid again.
        </Confirmed>
      )}
      <Confirmed
        text="The marketplace covers it"
        work={() => call('POST /v1/orders/{id}/dispute', id, { borneBy: 'marketplace' })}
        outcome={`The marketplace covers the ${noun}.`}
      >
        The seller is paid as usual, and the marketplace has lost {amount}.
      </Confirmed>
      {isGuess && (
        <Confirmed
          text="It was for another order"
          work={() => call('POST /v1/orders/{id}/dispute', id, { borneBy: 'other-order' })}
          outcome="This order is no longer held."
        >
          The seller is paid as usual, and later refunds of this order reach the buyer in full.
        </Confirmed>
      )}
    </span>
  )
  if (isGuess) {
    return (
      <Notice tone="bad" action={action}>
        A refund was made at Stripe, for this order or another one of its purchase. So far, {amount}{' '}
        of it is counted here. The order’s money and its further refunds are held until you decide.
        If more of it was for this order, refund that here first, and record it as paid.
      </Notice>
    )
  }
  return (
    <Notice tone="bad" action={action}>
      {isRefund ? 'A refund was made at Stripe' : 'A dispute is lost'}, and {amount} of it is yet to
      be covered. The order’s money is held until you decide.
    </Notice>
  )
}
