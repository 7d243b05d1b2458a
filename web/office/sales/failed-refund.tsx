/** What the operator can do about a refund that has failed: try it again, or record it as paid. */
import { orderLimits } from '../../../common/orders/orders.ts'
import type { ManagedOrderBody } from '../../../office/api/bodies.ts'
import { reasonOfDebt } from '../../../roles/api/refunds.ts'
import { Field, Notice } from '../../kit/components.tsx'
import { moneyText } from '../../kit/market.ts'
import { RefundNotices } from '../../kit/refunds/notices.tsx'
import { fieldProblem } from '../../kit/words.ts'
import { call, site } from '../office.ts'
import { ActionDialog, type Closing, Opener } from '../parts/action.tsx'
import { followOrder } from './outcome.ts'

type Props = { readonly order: ManagedOrderBody }

export function Refunding({ order }: Props) {
  const action = (
    <span class="row">
      {!order.atPickup && (
        <Opener text="Try again">{(closing) => <RetryDialog order={order} {...closing} />}</Opener>
      )}
      <Opener text="Record as paid">
        {(closing) => <RecordDialog order={order} {...closing} />}
      </Opener>
    </span>
  )
  return (
    <RefundNotices order={order} action={action}>
      <ProblemsLink />
    </RefundNotices>
  )
}

function ProblemsLink() {
  if (site.paymentProvider !== 'stripe') return null
  return <a href="/sales?show=problems">View payment problems</a>
}

function RetryDialog({ order, onClose }: Props & Closing) {
  const total = order.owed?.amount ?? 0
  const work = async (): Promise<undefined> =>
    followOrder(await call('POST /v1/orders/{id}/repayment', order.id), {
      total,
    })
  return (
    <ActionDialog title="Try the refund again?" verb="Try again" {...{ work, onClose }}>
      <p>The payment service is asked once more to refund {moneyText({ amount: total })}.</p>
      <p>Last time: {reasonOfDebt(order)}</p>
    </ActionDialog>
  )
}

function RecordDialog({ order, onClose }: Props & Closing) {
  const total = order.owed?.amount ?? 0
  const owed = moneyText({ amount: total })
  const work = async (text: (name: string) => string): Promise<undefined> => {
    const request = { isPaidElsewhere: true, reference: text('reference') }
    const success = `${owed} for order ${order.id} is recorded as paid.`
    return followOrder(await call('POST /v1/orders/{id}/repayment', order.id, request), {
      total,
      success,
    })
  }
  return (
    <ActionDialog
      title="Record as paid?"
      verb="Record as paid"
      fields={['reference']}
      {...{ work, onClose }}
    >
      {({ error }) => (
        <>
          <p>
            {order.atPickup
              ? `Only if the seller has handed ${owed} back to the buyer. If you pay it yourself, also take it from the seller’s balance with an adjustment.`
              : `Only if the buyer has got ${owed} in another way. No money moves. It comes out of the seller’s balance, like any refund.`}
          </p>
          {order.disputes?.some(({ state }) => state === 'open') && (
            <Notice tone="warning">
              The buyer has disputed this payment. If the dispute is lost, the bank pays the buyer a
              second time. If you have not paid yet, wait for the bank’s decision. <ProblemsLink />
            </Notice>
          )}
          <ReferenceField error={error} />
        </>
      )}
    </ActionDialog>
  )
}

export function ReferenceField({ error }: { readonly error: unknown }) {
  return (
    <Field
      label="Reference"
      name="reference"
      required
      pattern=".*\S.*"
      dir="auto"
      autocomplete="off"
      maxLength={orderLimits.reference}
      hint="Such as the number of the bank transfer. The buyer and the seller see it."
      problem={fieldProblem(error, 'reference')}
    />
  )
}
