/** The cards about a seller's money. */
import type { ManagedAccountBody } from '../../../office/api/bodies.ts'
import { csv, wholeCsv } from '../../../office/api/client.ts'
import type { ManagedBalanceBody } from '../../../office/api/money/bodies.ts'
import { leftOutTexts } from '../../../office/api/money/words.ts'
import { Notice } from '../../kit/components.tsx'
import { Loaded } from '../../kit/loading.tsx'
import { moneyText } from '../../kit/market.ts'
import { BalanceFigures } from '../../kit/money/balance.tsx'
import { LedgerEntry } from '../../kit/money/entry.tsx'
import { Statement, YearlySales } from '../../kit/money/statement.tsx'
import { percentText, timeText } from '../../kit/words.ts'
import { call } from '../office.ts'
import { Card, Facts, ListCard } from '../parts/layout.tsx'
import { uniqueNameOf } from '../parts/links.tsx'
import { RecordPayment } from '../payouts/debts.tsx'
import { BankAccount, payoutRow } from '../payouts/rows.tsx'
import { asOperator } from '../session.ts'
import { useView } from '../views.ts'
import { Adjust, ChangeCommission, Release } from './money-actions.tsx'

export function SellerMoney({ account }: { readonly account: ManagedAccountBody }) {
  const { id: sellerId, createdAt } = account
  const view = useView('', () =>
    Promise.all([
      call('GET /v1/balances/{id}', sellerId),
      call('GET /v1/payouts', { sellerId, limit: 5 }),
    ]),
  )
  return (
    <Loaded from={view}>
      {([balance, payouts]) => (
        <>
          <BalanceFigures balance={balance} />
          {balance.obstacle && balance.available.amount > 0 && (
            <Notice tone="warning">
              Payouts skip this seller: {leftOutTexts[balance.obstacle]}.
            </Notice>
          )}
          <div class="with-side side-first">
            <div class="stack wide">
              <Terms balance={balance} name={uniqueNameOf(account)} />
              <SellerStatement sellerId={sellerId} since={createdAt} />
            </div>
            <div class="stack wide">
              {payouts.items.length > 0 && (
                <ListCard title="Payouts" first={payouts} row={(one) => payoutRow(one)} empty="" />
              )}
              <Ledger sellerId={sellerId} />
            </div>
          </div>
        </>
      )}
    </Loaded>
  )
}

function Terms({ balance, name }: { readonly balance: ManagedBalanceBody; readonly name: string }) {
  const { commissionPercent, hasOwnCommission, commission, bank, legal } = balance
  return (
    <Card title="Terms">
      <Facts
        of={{
          Commission: `${percentText(commissionPercent)}, ${hasOwnCommission ? 'its own rate' : 'the usual rate'}`,
          'Kept so far': moneyText(commission),
          'Taken at pickups': balance.atPickup.amount !== 0 && moneyText(balance.atPickup),
          'Paid to you': balance.paidIn.amount !== 0 && moneyText(balance.paidIn),
          Bank: bank ? <BankAccount bank={bank} /> : 'No account is entered',
          'Entered on': bank && timeText(bank.setAt),
          'Payouts wait until': balance.payoutsWaitUntil && timeText(balance.payoutsWaitUntil),
          'Legal name': legal ? <bdi>{legal.name}</bdi> : 'None is entered',
          Address: legal && <bdi class="written">{legal.addressLines.join('\n')}</bdi>,
          'Tax ID': legal?.taxId && <bdi>{legal.taxId}</bdi>,
          'Tax rate': legal && percentText(legal.taxPercent),
        }}
      />
      <Release {...{ balance, name }} />
      <ChangeCommission {...{ balance, name }} />
      <RecordPayment {...{ balance, name }} />
      <Adjust {...{ balance, name }} />
    </Card>
  )
}

type Props = { readonly sellerId: number }

export function Ledger({ sellerId }: Props) {
  const view = useView('', () => call('GET /v1/balances/{id}/entries', sellerId, { limit: 20 }))
  return (
    <Loaded from={view}>
      {(first) => (
        <ListCard
          title="Ledger"
          first={first}
          row={(entry) => <LedgerEntry key={entry.id} entry={entry} />}
          empty="Each sale, refund and payout shows up here."
        />
      )}
    </Loaded>
  )
}

export function SellerStatement({ sellerId, since }: Props & { readonly since: string }) {
  return (
    <div class="stack wide">
      <Statement
        since={since}
        name={`statement-${sellerId}`}
        load={(month) =>
          asOperator(() =>
            call('GET /v1/balances/{id}/statements/{month}', sellerId, month, undefined, csv).then(
              wholeCsv,
            ),
          )
        }
      />
      <YearlySales
        since={since}
        name={`sales-${sellerId}`}
        load={(year) =>
          asOperator(() =>
            call(
              'GET /v1/balances/{id}/yearly-sales/{year}',
              sellerId,
              String(year),
              undefined,
              csv,
            ).then(wholeCsv),
          )
        }
      />
    </div>
  )
}
