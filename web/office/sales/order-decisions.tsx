/** The operator's decisions on the page of an order: refunds, returns and lost disputes. */
import { Undo2 } from 'lucide-preact'
import type { ComponentChildren } from 'preact'
import { orderLimits } from '../../../common/orders/orders.ts'
import type { ManagedOrderBody } from '../../../office/api/bodies.ts'
import type { OrderRefundRequest } from '../../../office/api/order-requests.ts'
import { leftOf } from '../../../roles/api/order-money.ts'
import { claimedIn, type OrderReturn, stageOf } from '../../../roles/api/order-progress.ts'
import { Field, Notice } from '../../kit/components.tsx'
import { moneyText } from '../../kit/market.ts'
import { unitsText } from '../../kit/orders.tsx'
import { useOrderRefund, useReturnRefund } from '../../kit/refund-fields.tsx'
import { office } from '../office.ts'
import { ActionDialog, type Closing, Opener } from '../parts/action.tsx'
import { Unanswered } from '../parts/fields.tsx'
import { isUnanswered, useOnce } from '../parts/once.ts'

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
  const total = moneyText({ amount: (earlier ?? chosen)?.total ?? 0 })
  const work = async (text: (name: string) => string): Promise<string> => {
    const wanted = { total: 0, ...chosen, remark: text('remark') }
    await send(wanted, ({ total: _, ...request }, options) =>
      office.refundOrder(order.id, request, options),
    )
    const isAsked = order.soldBy && (earlier ?? chosen)?.open
    return isAsked
      ? `${order.soldBy} is asked to cancel these items.`
      : `${total} is on its way back to the buyer.`
  }
  return (
    <ActionDialog
      title={`Refund order ${order.id}`}
      verb={earlier ? 'Try again' : `Refund ${chosen ? total : ''}`}
      isOff={(earlier ?? chosen) === undefined}
      work={work}
      onClose={onClose}
    >
      {earlier ? (
        <Unanswered what={`refund of ${total}`} />
      ) : (
        <>
          {fields}
          <ReasonField name="remark" />
        </>
      )}
    </ActionDialog>
  )
}

type ReturnProps = Props & { readonly claim: OrderReturn }

/** The buttons below a return. */
export function DecideReturn({ order, claim }: ReturnProps) {
  const isOpen = claim.state === 'requested'
  const mayRefund = isOpen || (stageOf(claim) === 'declined' && claimedIn(order, claim).length > 0)
  if (order.soldBy)
    return isOpen ? (
      <small>Only {order.soldBy} can answer it. You can refund its items.</small>
    ) : null
  return (
    <div class="row entry-actions">
      <Opener text="Refund the return" look={isOpen ? 'primary' : 'plain'} isOffered={mayRefund}>
        {(closing) => <VerdictDialog order={order} claim={claim} state="refunded" {...closing} />}
      </Opener>
      <Opener text="Decline the return" isOffered={isOpen}>
        {(closing) => <VerdictDialog order={order} claim={claim} state="declined" {...closing} />}
      </Opener>
    </div>
  )
}

function VerdictDialog({
  order,
  claim,
  state,
  onClose,
}: ReturnProps & Closing & { readonly state: 'refunded' | 'declined' }) {
  const isRefund = state === 'refunded'
  const { chosen, fields } = useReturnRefund(order, claim, false)
  const { total: amount = 0, ...refund } = chosen ?? {}
  const total = moneyText({ amount })
  const work = async (text: (name: string) => string): Promise<string> => {
    const verdict = { state, verdict: text('verdict'), ...(isRefund && refund) }
    await office.decideReturn({ orderId: order.id, number: claim.number }, verdict)
    return isRefund ? `${total} is on its way back to the buyer.` : 'The return is declined.'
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
        {unitsText(order, claimedIn(order, claim))}.{' '}
        {isRefund ? 'The seller covers the refund.' : 'The seller keeps the money.'} The buyer and
        the seller are told by email.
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

export function FailedRefund({ order: { id, owed } }: Props) {
  if (owed === undefined) return null
  const action = (
    <span class="row">
      <Confirmed
        text="Try again"
        work={() => office.repeatRefunds(id)}
        outcome="The refund is tried again."
      >
        The payment service is asked once more for {moneyText(owed)}. The purchase says why it has
        declined.
      </Confirmed>
      <Confirmed
        text="Record as paid"
        work={() => office.repeatRefunds(id, { isPaidElsewhere: true })}
        outcome="The refund is recorded."
      >
        Only if the buyer has got {moneyText(owed)} in another way. No money moves. It comes out of
        the seller’s balance, like any refund.
      </Confirmed>
    </span>
  )
  return (
    <Notice tone="bad" action={action}>
      A refund has failed. The buyer is owed {moneyText(owed)}.
    </Notice>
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
  const action = (
    <span class="row">
      {!soldBy && (
        <Confirmed
          text="Charge the seller"
          work={() => office.decideDispute(id, { borneBy: 'seller' })}
          outcome="The seller covers the dispute."
        >
          Up to {amount} comes out of the seller’s balance, with a credit note. The buyer is not
          paid again.
        </Confirmed>
      )}
      <Confirmed
        text="The marketplace covers it"
        work={() => office.decideDispute(id, { borneBy: 'marketplace' })}
        outcome="The marketplace covers the dispute."
      >
        The seller is paid as usual, and the marketplace has lost {amount}.
      </Confirmed>
    </span>
  )
  return (
    <Notice tone="bad" action={action}>
      A dispute is lost, and {amount} of it is yet to be covered. The order’s money is held until
      you decide.
    </Notice>
  )
}
