/** The entries of the seller's ledger, and the payouts. Both begin with the newest. */
import type { LedgerEntryBody, SellerPayoutBody } from '../../../seller/api/money-bodies.ts'
import { payoutWords } from '../../../seller/api/money-words.ts'
import { Badge } from '../../kit/components.tsx'
import { moneyText } from '../../kit/market.ts'
import { LedgerEntry } from '../../kit/money/entry.tsx'
import { capitalized, timeText } from '../../kit/words.ts'
import { seller } from '../seller.ts'
import { LiveList } from '../stores/live-list.tsx'

/** The lists are loaded again when it changes. */
type Props = { readonly version: string }

export function Entries({ version }: Props) {
  return (
    <section class="card stack" aria-label="Recent transactions">
      <h2>Recent transactions</h2>
      <LiveList<LedgerEntryBody>
        version={version}
        firstPage={(query) => seller.listLedger(query)}
        whenEmpty="Each sale, refund and payout shows up here."
      >
        {(entry) => <LedgerEntry key={entry.id} entry={entry} />}
      </LiveList>
    </section>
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
            Bank reference: <bdi>{reference}</bdi>
          </>
        )}
      </small>
    </li>
  )
}
