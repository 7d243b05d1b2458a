/** The section about sellers' money: what is owed, whom a run would pay, and the runs so far. */
import { Banknote, Wallet } from 'lucide-preact'
import { HOUSE_SELLER } from '../../../common/ids.ts'
import { csv, wholeCsv } from '../../../office/api/client.ts'
import type {
  LeftOutBody,
  ManagedBalanceBody,
  RunBody,
  SumsBody,
} from '../../../office/api/money/bodies.ts'
import { owedToSellers } from '../../../office/api/money/owed.ts'
import { leftOutTexts, missingFeesText } from '../../../office/api/money/words.ts'
import { Badge, Empty } from '../../kit/components.tsx'
import { Loaded } from '../../kit/loading.tsx'
import { moneyText } from '../../kit/market.ts'
import { isPickupOnly } from '../../kit/payment-mode.tsx'
import { YearlyFile } from '../../kit/money/statement.tsx'
import { capitalized, counted, percentText } from '../../kit/words.ts'
import { Ledger, SellerStatement } from '../accounts/money.tsx'
import { call } from '../office.ts'
import { refreshEveryMs } from '../overview/waiting.tsx'
import { Card, Entry, List, ListCard, Missing, Sums, Tabbed, whole } from '../parts/layout.tsx'
import { Payee, uniqueNameOf } from '../parts/links.tsx'
import { asOperator } from '../session.ts'
import { useRefresh, useView } from '../views.ts'
import { Debts, RecordPayment } from './debts.tsx'
import { Lock } from './lock.tsx'
import { MakeRun } from './make-run.tsx'
import { payoutRow, runRow } from './rows.tsx'

export function PayoutsPage() {
  const balances = (
    <List
      load={() => call('GET /v1/balances', { limit: 50 })}
      row={balanceRow}
      empty={
        <Empty icon={Wallet} title="No seller has a balance yet">
          <p>Each seller shows up here with the first sale.</p>
        </Empty>
      }
    />
  )
  const open = (
    <List
      load={() => call('GET /v1/payouts', { state: 'open', limit: 50 })}
      row={(payout) => payoutRow(payout)}
      empty={
        <Empty icon={Banknote} title="No payout is open">
          <p>A payout is open from its run until you mark it as paid, bounced or cancelled.</p>
        </Empty>
      }
    />
  )
  const tabs = [
    { name: 'runs', text: 'Payout runs', content: <Runs /> },
    { name: 'open', text: 'Open', content: open },
    { name: 'balances', text: 'Balances', content: balances },
    { name: 'own', text: 'Own products', content: <OwnItems /> },
    { name: 'year', text: 'Yearly report', content: <YearlyReport /> },
  ]
  return <Tabbed title="Payouts" tabs={tabs} />
}

const RUNS_MAX = 50

/** The office lists no more. */
const LEFT_OUT_MAX = 100

function Runs() {
  const view = useView('', () =>
    Promise.all([call('GET /v1/sums'), call('GET /v1/payout-runs', { limit: RUNS_MAX })]),
  )
  useRefresh(view, refreshEveryMs)
  return (
    <Loaded from={view}>
      {([sums, { items: runs }]) => (
        <>
          <Missing sentences={sums.missing} />
          {sums.isLocked && <Lock />}
          <div class="with-side">
            <div class="stack wide">
              {(sums.sellers.atPickup.amount > 0 || isPickupOnly()) && <Debts sums={sums} />}
              <Payable {...{ sums, runs }} />
              {sums.leftOut.length > 0 && <LeftOut sellers={sums.leftOut} />}
              <ListCard
                title="Latest payout runs"
                first={whole(runs)}
                row={runRow}
                empty="No payouts yet. “Pay sellers” starts a payout run, which makes one payout for each seller, and a file for your bank."
              />
            </div>
            <Totals sums={sums} />
          </div>
        </>
      )}
    </Loaded>
  )
}

function Payable({ sums, runs }: { readonly sums: SumsBody; readonly runs: readonly RunBody[] }) {
  const { payable, payableSellers, holdDays, isLocked } = sums
  return (
    <Card title="Payable now">
      <div class="row spread">
        <p>
          <strong class="figure large">{moneyText(payable)}</strong>{' '}
          {payableSellers > 0 && `to ${counted(payableSellers, 'seller')}`}
        </p>
        <MakeRun {...{ sums, runs }} />
      </div>
      <small class="muted">
        {isLocked && 'You can pay sellers when payouts are unlocked. '}
        The money of a sale becomes available{' '}
        {holdDays === 0 ? 'when' : `${counted(holdDays, 'day')} after`} its items have shipped.
      </small>
    </Card>
  )
}

function Totals({ sums }: { readonly sums: SumsBody }) {
  const { sellers, house, fees, commissionPercent } = sums
  const { owed, pending, available, inTransit } = owedToSellers(sums)
  return (
    <div class="stack wide">
      <Card title="Owed to sellers">
        <Sums
          of={{
            Pending: pending,
            Available: available,
            'In open payouts': inTransit,
          }}
          total={owed}
        />
        <small class="muted">Paid out so far: {moneyText(sellers.paidOut)}.</small>
      </Card>
      <Card title="Earned so far">
        <Sums
          of={{
            Commission: sellers.commission,
            'Stripe’s fees': fees.amount !== 0 && { amount: -fees.amount },
            'Own products': house.amount !== 0 && house,
            Adjustments: sellers.adjusted.amount !== 0 && { amount: -sellers.adjusted.amount },
          }}
        />
        <small class="muted">
          Commission is {percentText(commissionPercent)} of item sales, unless a seller has another
          rate. {missingFeesText(sums).join(' ')}
        </small>
      </Card>
    </div>
  )
}

const remedies: Readonly<Record<LeftOutBody['why'], string>> = {
  no_bank_account: 'The seller can enter one at the desk.',
  bounced: 'The seller must enter an account again.',
  suspended: 'The money waits until you reinstate the seller.',
  bank_changed: 'It waits a few days, unless you release it on the page of the seller.',
  below_minimum: 'It waits for a later run.',
  unclear: 'It waits until you decide that, with ./agora go-live.',
}

function LeftOut({ sellers }: { readonly sellers: readonly LeftOutBody[] }) {
  return (
    <Card title="Left out">
      <ul class="lines">
        {sellers.map((one) => (
          <Entry
            key={one.sellerId}
            title={<Payee of={one} />}
            about={`${capitalized(leftOutTexts[one.why])}. ${remedies[one.why]}`}
            end={<strong class="figure">{moneyText(one.available)}</strong>}
          />
        ))}
      </ul>
      {sellers.length >= LEFT_OUT_MAX && (
        <small class="muted">These are the first {LEFT_OUT_MAX}. “Balances” has all.</small>
      )}
    </Card>
  )
}

function balanceRow(balance: ManagedBalanceBody) {
  const { sellerId, pending, available, inTransit, owed, obstacle } = balance
  const parts = [
    `${moneyText(pending)} pending`,
    `${moneyText(available)} available`,
    inTransit.amount !== 0 && `${moneyText(inTransit)} in open payouts`,
    balance.hasOwnCommission && `commission ${percentText(balance.commissionPercent)}`,
  ]
  return (
    <Entry
      key={sellerId}
      title={<Payee of={balance} />}
      about={parts.filter(Boolean).join(' · ')}
      end={
        <>
          {owed.amount < 0 && <Badge tone="bad">Owes you</Badge>}
          {obstacle && owed.amount > 0 && (
            <Badge tone="warning">{capitalized(leftOutTexts[obstacle])}</Badge>
          )}
          <strong class="figure">{moneyText(owed)}</strong>
          <RecordPayment
            balance={balance}
            name={balance.seller ? uniqueNameOf(balance.seller) : 'this seller'}
          />
        </>
      }
    />
  )
}

/** The marketplace has no account that would say how old it is. */
const STATEMENT_YEARS = 10

const firstYear = (): string => String(new Date().getUTCFullYear() - STATEMENT_YEARS)

function YearlyReport() {
  return (
    <YearlyFile
      title="Yearly report"
      name="report"
      since={firstYear()}
      load={(year) =>
        asOperator(() =>
          call('GET /v1/yearly-reports/{year}', String(year), undefined, csv).then(wholeCsv),
        )
      }
    >
      A CSV file for your accountant and for a platform’s tax report, such as DAC7. It has each
      seller’s legal details and bank account, and for each quarter the sales, refunds, commission,
      fees and payouts. Agora files nothing for you.
    </YearlyFile>
  )
}

function OwnItems() {
  return (
    <>
      <p class="muted">
        What the marketplace sells itself has a ledger, too, but no payouts. Its receipts have{' '}
        <a href="/settings?show=receipts">your legal details</a>.
      </p>
      <div class="with-side">
        <Ledger sellerId={HOUSE_SELLER} />
        <SellerStatement sellerId={HOUSE_SELLER} since={firstYear()} />
      </div>
    </>
  )
}
