/** What screening has made of a purchase, and the decision about a review. */
import { Check, X } from 'lucide-preact'
import type { ManagedPurchaseBody, PurchaseDetailBody } from '../../../office/api/bodies.ts'
import { moneyText } from '../../kit/market.ts'
import { office } from '../office.ts'
import { ActionDialog, Opener } from '../parts/action.tsx'
import { Card, Facts, Words } from '../parts/layout.tsx'

type Props = { readonly purchase: ManagedPurchaseBody; readonly approve: boolean }

export function Decide({ purchase: { id, state, total }, approve }: Props) {
  const verb = approve ? 'Approve' : 'Decline'
  const look = approve ? 'primary' : 'danger'
  return (
    <Opener text={verb} icon={approve ? Check : X} look={look} isOffered={state === 'review'}>
      {(closing) => (
        <ActionDialog
          {...{ ...closing, verb, look }}
          title={`${verb} this purchase?`}
          takesNote
          work={async (text) => {
            await office.decideReview(id, { approve, note: text('note') })
            return `The purchase is ${approve ? 'approved' : 'declined'}.`
          }}
        >
          <p>
            {approve
              ? `The card is charged ${moneyText(total)}, and the sellers get their orders.`
              : 'Nothing is charged, and the items are for sale again. The buyer is not told why.'}
          </p>
        </ActionDialog>
      )}
    </Opener>
  )
}

const verdicts = { allow: 'Allow it', decline: 'Decline it', review: 'Ask for a review' }

export function ScreeningCard({ purchase, facts }: Pick<PurchaseDetailBody, 'purchase' | 'facts'>) {
  const { screening, state } = purchase
  return (
    <Card title="Screening">
      {screening === null ? (
        <p class="muted">No rule has fired.</p>
      ) : (
        <Facts
          of={{
            Rule: (
              <>
                <bdi>{screening.rule}</bdi>
                {screening.lackedFacts && ' (its facts were unknown)'}
              </>
            ),
            'It says': verdicts[screening.verdict],
            'Decided by': screening.decidedBy && `The ${screening.decidedBy}`,
            Note: screening.note && <Words text={screening.note} />,
          }}
        />
      )}
      {facts.length > 0 && (
        <details open={state === 'review'}>
          <summary>The facts that rules can ask about</summary>
          <dl class="screening-facts">
            {facts.map(({ name, value }) => (
              <div key={name}>
                <dt class="muted">{name}</dt>
                <dd>{value.replaceAll(',', ', ')}</dd>
              </div>
            ))}
          </dl>
          <small class="muted">Amounts are in minor units, such as cents.</small>
        </details>
      )}
    </Card>
  )
}
