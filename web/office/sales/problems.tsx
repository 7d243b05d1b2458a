/** What has gone wrong at Stripe after a purchase: disputes, and refunds that need attention. */
import { Check, CreditCard, Undo2 } from 'lucide-preact'
import { useState } from 'preact/hooks'
import { slow } from '../../../office/api/client.ts'
import type { PaymentProblemBody } from '../../../office/api/money/bodies.ts'
import { PROBLEM_DAYS, problemTexts } from '../../../office/api/money/words.ts'
import { Badge, Empty, Notice } from '../../kit/components.tsx'
import { moneyText } from '../../kit/market.ts'
import { capitalized, timeText } from '../../kit/words.ts'
import { call } from '../office.ts'
import { ActionDialog, Opener } from '../parts/action.tsx'
import { List, ListCard, Outside, TallEntry, Words, whole } from '../parts/layout.tsx'
import { useView } from '../views.ts'
import { ReferenceField } from './failed-refund.tsx'

const refundsUnread = (
  <Notice tone="warning">
    Not all refunds have been read from Stripe yet. Reload this page in a minute.
  </Notice>
)

export function Problems() {
  const [isPartial, setPartial] = useState(false)
  const load = async () => {
    const { items, refundsMissing = false } = await call(
      'GET /v1/payment-problems',
      undefined,
      slow,
    )
    setPartial(refundsMissing)
    return whole(items)
  }
  const none = (
    <Empty icon={CreditCard} title="Stripe reports no problems">
      <p>
        Disputes show up here, and refunds that are pending, have failed or were made at Stripe. The
        office looks back {PROBLEM_DAYS} days.
      </p>
    </Empty>
  )
  return (
    <>
      {isPartial && refundsUnread}
      <List
        load={load}
        reloadsOnReturn
        row={(one) => problemRow(one, true)}
        empty={!isPartial && none}
      />
    </>
  )
}

/** Whoever is about to refund a purchase should know of these. */
export function PurchaseProblems({ purchaseId }: { readonly purchaseId: string }) {
  const { value, error } = useView('', () => call('GET /v1/payment-problems', undefined, slow))
  if (value === undefined && error !== undefined) {
    return <Notice tone="warning">Stripe has not said whether this payment has a problem.</Notice>
  }
  const own = value?.items.filter((one) => one.purchaseId === purchaseId) ?? []
  return (
    <>
      {value?.refundsMissing && refundsUnread}
      {own.length > 0 && (
        <ListCard
          title="At Stripe"
          first={whole(own)}
          row={(one) => problemRow(one, false)}
          empty=""
        />
      )}
    </>
  )
}

const remedies: Readonly<Record<PaymentProblemBody['kind'], string>> = {
  refund_pending: 'Wait. It leaves this list when the buyer has the money.',
  refund_failed: 'Pay it again. Or pay the buyer in another way, and dismiss it with a reference.',
  refund_foreign: 'Its orders hold their money. Decide there who covers it, and then dismiss it.',
  refund_repeated: 'Ask the buyer to pay the second refund back. Then dismiss it.',
  dispute:
    'Deal with it at Stripe. Its money is held. If it is lost, decide at its orders who covers that.',
}

function problemRow(problem: PaymentProblemBody, linksPurchase: boolean) {
  const { id, kind, purchaseId, amount, at, detail, dueAt, advice, url } = problem
  return (
    <TallEntry
      key={id}
      title={capitalized(problemTexts[kind])}
      end={
        <>
          {dueAt && detail.includes('needs_response') && (
            <Badge tone="bad">Answer by {timeText(dueAt)}</Badge>
          )}
          <strong class="figure">{moneyText(amount)}</strong>
        </>
      }
    >
      <p>{remedies[kind]}</p>
      <small class="muted">
        {timeText(at)} · {advice} Stripe says <Words text={detail.replaceAll('_', ' ')} />.
      </small>
      <div class="row entry-actions">
        <Outside href={url}>Open at Stripe</Outside>
        {linksPurchase && (
          <a class="button" href={`/purchases/${purchaseId}`}>
            View purchase
          </a>
        )}
        {kind === 'refund_failed' && <PayAgain problem={problem} />}
        <Dismiss problem={problem} />
      </div>
    </TallEntry>
  )
}

type Props = { readonly problem: PaymentProblemBody }

function PayAgain({ problem: { id, amount } }: Props) {
  return (
    <Opener text="Pay it again" icon={Undo2}>
      {(closing) => (
        <ActionDialog
          {...closing}
          title="Pay this refund again?"
          verb={`Pay ${moneyText(amount)} again`}
          work={async () => {
            await call('POST /v1/payment-problems/{id}/pay-again', id)
            return 'Stripe has the new refund. If that fails, too, it shows up here.'
          }}
        >
          <p>
            The buyer has not got this money. Stripe tries the same card once more, and the seller’s
            balance stays as it is. Do not do this if you have paid the buyer in another way.
          </p>
        </ActionDialog>
      )}
    </Opener>
  )
}

function Dismiss({ problem: { id, kind } }: Props) {
  const isOwed = kind === 'refund_failed'
  return (
    <Opener text="Dismiss" icon={Check}>
      {(closing) => (
        <ActionDialog
          {...closing}
          title="Have you dealt with it?"
          verb="Dismiss"
          takesNote
          fields={['reference']}
          work={async (text) => {
            const paid = isOwed && { reference: text('reference') }
            await call('POST /v1/payment-problems/{id}/dismiss', id, {
              note: text('note'),
              ...paid,
            })
            return 'The problem is dismissed.'
          }}
        >
          {({ error }) => (
            <>
              <p>
                It shows up again only if its status changes. Nothing changes at Stripe, or in any
                balance. {isOwed && 'Its order will say that the buyer was paid in another way.'}
              </p>
              {isOwed && <ReferenceField error={error} />}
            </>
          )}
        </ActionDialog>
      )}
    </Opener>
  )
}
