/** The payments and refunds whose records a restore has lost, until the operator has decided them. */
import { CircleCheck } from 'lucide-preact'
import { slow } from '../../../office/api/client.ts'
import type { LostPaymentBody } from '../../../office/api/money/lost-payments.ts'
import { Badge, Empty } from '../../kit/components.tsx'
import { moneyText } from '../../kit/market.ts'
import { timeText } from '../../kit/words.ts'
import { call } from '../office.ts'
import { Facts, List, Missing, Outside, TallEntry } from '../parts/layout.tsx'
import { ItemLink, Party, PurchaseLink } from '../parts/links.tsx'
import { Keep, Refund, WriteOff } from './lost-decisions.tsx'

export function LostPayments() {
  const none = (
    <Empty icon={CircleCheck} title="No lost payment waits for a decision">
      <p>If a restore loses a purchase that was paid, its payment shows up here.</p>
    </Empty>
  )
  return (
    <List
      load={() => call('GET /v1/lost-payments', undefined, slow)}
      reloadsOnReturn
      row={lostRow}
      empty={none}
    />
  )
}

const titles: Readonly<Record<LostPaymentBody['kind'], string>> = {
  payment: 'Payment without a purchase',
  second_payment: 'Second payment',
  refund: 'Refund without a record',
}

function lostRow(lost: LostPaymentBody) {
  const { id, kind, purchaseId, amount, charged, paidAt, cardLast4, buyer, address, url } = lost
  const card = cardLast4 && `, with the card ending in ${cardLast4}`
  const facts = {
    Paid: paidAt && `${timeText(paidAt)}${card ?? ''}`,
    Refunded:
      amount.amount < charged.amount && moneyText({ amount: charged.amount - amount.amount }),
    Buyer: buyer && <bdi>{[buyer.name, buyer.email].filter(Boolean).join(', ')}</bdi>,
    'Ship to': address.length > 0 && <bdi>{address.join(', ')}</bdi>,
    For: lost.lines.length > 0 ? <Goods lost={lost} /> : lost.description,
    Purchase:
      kind === 'payment' ? purchaseId : <PurchaseLink id={purchaseId}>{purchaseId}</PurchaseLink>,
  }
  return (
    <TallEntry
      key={id}
      title={titles[kind]}
      end={
        <>
          {lost.isTest && <Badge>Test money</Badge>}
          <strong class="figure">{moneyText(amount)}</strong>
        </>
      }
    >
      <div class="stack">
        <p>{lost.advice}</p>
        <Facts of={facts} />
        <Missing sentences={lost.missing} />
      </div>
      <div class="row entry-actions">
        {kind === 'refund' ? (
          <WriteOff lost={lost} />
        ) : (
          <>
            <Keep lost={lost} />
            <Refund lost={lost} />
          </>
        )}
        {url && <Outside href={url}>Open at Stripe</Outside>}
      </div>
    </TallEntry>
  )
}

function Goods({ lost: { lines, shipping } }: { readonly lost: LostPaymentBody }) {
  return (
    <>
      {lines.map(({ itemId, name, quantity, price, sellerId, seller, onSale }) => (
        <div key={itemId}>
          {quantity} ×{' '}
          {onSale === null ? <bdi>{name ?? itemId}</bdi> : <ItemLink id={itemId} name={name} />} at{' '}
          {moneyText(price)}, from <Party account={seller} otherwise={unnamedSeller(sellerId)} />
          {onSale !== null && `; ${onSale} for sale now`}
        </div>
      ))}
      {shipping.amount > 0 && <div>{moneyText(shipping)} of shipping</div>}
    </>
  )
}

function unnamedSeller(sellerId: number | null): string {
  if (sellerId === null) return 'a partner'
  return sellerId === 0 ? 'the marketplace' : 'a seller whose account is lost'
}
