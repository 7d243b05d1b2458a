/** What screening has made of a purchase, and the decision about a review. */
import { Check, X } from 'lucide-preact'
import { addressLines } from '../../../common/orders/address.ts'
import type {
  HoldBody,
  ManagedPurchaseBody,
  PurchaseDetailBody,
} from '../../../office/api/bodies.ts'
import { Notice } from '../../kit/components.tsx'
import { moneyText } from '../../kit/market.ts'
import { call } from '../office.ts'
import { ActionDialog, Opener } from '../parts/action.tsx'
import { Card, Facts, Words } from '../parts/layout.tsx'

type Props = { readonly purchase: ManagedPurchaseBody; readonly approve: boolean }

/** Where the goods of a purchase under review would go, and what speaks against selling them. */
export function Hold({ hold: { address, pickup, offSale, missing } }: { readonly hold: HoldBody }) {
  const hasNoPlace = address === null && pickup.length === 0 && missing.length === 0
  return (
    <>
      {address && (
        <p>
          Ships to <bdi>{addressLines(address).join(', ')}</bdi>
        </p>
      )}
      {pickup.map(({ storeId, name, where }) => (
        <p key={storeId}>
          Pickup at <bdi>{name}</bdi>, <bdi>{where}</bdi>
        </p>
      ))}
      {hasNoPlace && <p class="muted">No address or pickup place is known.</p>}
      {[...offSale.map(({ text }) => text), ...missing].map((text, place) => (
        <Notice key={place} tone="bad">
          <bdi>{text}</bdi>
        </Notice>
      ))}
    </>
  )
}

export function Decide({ purchase: { id, state, total, hold, paysAtPickup }, approve }: Props) {
  const despite = [...new Set(hold?.offSale.map(({ itemId }) => itemId))]
  const verb = approve ? 'Approve' : 'Decline'
  const look = approve ? 'primary' : 'danger'
  return (
    <Opener text={verb} icon={approve ? Check : X} look={look} isOffered={state === 'review'}>
      {(closing) => (
        <ActionDialog
          {...{ ...closing, look }}
          verb={approve && despite.length > 0 ? 'Approve anyway' : verb}
          title={`${verb} this purchase?`}
          takesNote
          work={async (text) => {
            await call('POST /v1/purchases/{id}/review', id, {
              approve,
              note: text('note'),
              despite,
            })
            return `The purchase is ${approve ? 'approved' : 'declined'}.`
          }}
        >
          {approve && hold && <Hold hold={hold} />}
          <p>
            {approve
              ? `${paysAtPickup ? 'The buyer is to pay' : 'The card is charged'} ${moneyText(total)}, and the sellers get their orders.`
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
            Why: state !== 'review' && <bdi>{screening.why}</bdi>,
            'It says': verdicts[screening.verdict],
            'Decided by': screening.decidedBy && `The ${screening.decidedBy}`,
            Note: screening.note && <Words text={screening.note} />,
          }}
        />
      )}
      {facts.length > 0 && (
        <details>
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
