/** The entries of the seller's ledger, and the payouts. Both begin with the newest. */
import type { EntryKind } from '../../../common/ledger/entries.ts'
import type { LedgerEntryBody, SellerPayoutBody } from '../../../seller/api/money-bodies.ts'
import { entryWords, payoutWords } from '../../../seller/api/money-words.ts'
import { Badge } from '../../kit/components.tsx'
import { moneyText } from '../../kit/market.ts'
import { capitalized, timeText } from '../../kit/words.ts'
import { seller } from '../seller.ts'
import { LiveList } from '../stores/live-list.tsx'

/** The lists are loaded again when it changes. */
type Props = { readonly version: string }

export function Entries({ version }: Props) {
  return (
    <section class="card stack" aria-label="Latest entries">
      <h2>Latest entries</h2>
      <LiveList<LedgerEntryBody>
        version={version}
        firstPage={(query) => seller.listLedger(query)}
        whenEmpty="Each sale, refund and payout shows up here."
      >
        {(entry) => <Entry key={entry.id} entry={entry} />}
      </LiveList>
    </section>
  )
}

/** For the entries that earn or lose nothing. */
const moves: Partial<Record<EntryKind, string>> = {
  release: 'pending → available',
  hold: 'available → pending',
  payout: 'available → in transit',
  paid: 'in transit → paid out',
  bounced: 'available again',
  cancelled: 'available again',
  counter: 'only shown',
  on_account: 'only shown',
  earlier_refund: 'only shown',
}

/** How the amount of a sale or a refund comes about, unless it is just the price. */
function partsText({ change: { goods, postage, commission } }: LedgerEntryBody): string {
  if (postage.amount === 0 && commission.amount === 0) return ''
  const text = ({ amount }: typeof goods): string => moneyText({ amount: Math.abs(amount) })
  return [
    `${text(goods)} for goods`,
    postage.amount === 0 ? '' : ` + ${text(postage)} postage`,
    commission.amount === 0 ? '' : ` − ${text(commission)} commission`,
  ].join('')
}

function Entry({ entry }: { readonly entry: LedgerEntryBody }) {
  const { kind, at, orderId, reference, note, amount } = entry
  const move = moves[kind]
  const isGain = move === undefined && amount.amount > 0
  const isMoved = move !== undefined && move !== 'only shown'
  const parts = partsText(entry)
  return (
    <li class="ledger-entry">
      <div class="stack tight">
        <p>
          <strong>{capitalized(entryWords[kind])}</strong>
          {note && ': '}
          <bdi>{note}</bdi>
        </p>
        {parts && <small class="muted">{parts}</small>}
        <small class="muted">
          {timeText(at)}
          {(orderId !== undefined || reference) && ' · '}
          {orderId === undefined ? reference : <a href={`/orders/${orderId}`}>Order {orderId}</a>}
        </small>
      </div>
      <div class="stack tight amount">
        <span class={`figure ${move === undefined ? 'counts' : 'muted'} ${isGain ? 'gain' : ''}`}>
          {isGain && '+'}
          {moneyText({ amount: isMoved ? Math.abs(amount.amount) : amount.amount })}
        </span>
        {move && <small class="muted">{move}</small>}
      </div>
    </li>
  )
}

export function Payouts({ version }: Props) {
  return (
    <section class="card stack" aria-label="Payouts">
      <h2>Payouts</h2>
      <LiveList<SellerPayoutBody>
        version={version}
        firstPage={() => seller.listPayouts({ limit: 5 })}
        whenEmpty="None yet. The marketplace sends what is available to your bank account. You need not ask for it."
      >
        {(payout) => <Payout key={payout.id} payout={payout} />}
      </LiveList>
    </section>
  )
}

const tones = { open: 'warning', paid: 'good', bounced: 'bad', cancelled: 'plain' } as const

function Payout({ payout }: { readonly payout: SellerPayoutBody }) {
  const { id, amount, state, accountEnding, reference, reason, madeAt } = payout
  return (
    <li class="stack tight">
      <div class="row spread">
        <strong class="figure">{moneyText(amount)}</strong>
        <Badge tone={tones[state]}>{capitalized(payoutWords[state])}</Badge>
      </div>
      {reason && <q dir="auto">{reason}</q>}
      <small class="muted">
        {timeText(madeAt)}
        {accountEnding && `, to …${accountEnding}`}
        <br />
        Payout {id}
        {reference && (
          <>
            <br />
            The bank’s reference: <bdi>{reference}</bdi>
          </>
        )}
      </small>
    </li>
  )
}
