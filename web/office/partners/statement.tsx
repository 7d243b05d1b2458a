/** The statement of one month with one partner, where the lists differ, and its payments. */
import { Plus } from 'lucide-preact'
import { useState } from 'preact/hooks'
import { monthOf, monthPattern } from '../../../common/trades.ts'
import {
  balanceText,
  type PaidStatement,
  paidText,
  postageText,
} from '../../../integrations/consortium/views.ts'
import { slow } from '../../../office/api/client.ts'
import type { PartnerPaymentRequest } from '../../../office/api/money/requests.ts'
import { Choice, Field, Notice } from '../../kit/components.tsx'
import { Heading } from '../../kit/frame.tsx'
import { Loaded } from '../../kit/loading.tsx'
import { amountText } from '../../kit/market.ts'
import { counted, timeText } from '../../kit/words.ts'
import { call } from '../office.ts'
import { ActionDialog, type Closing, Opener } from '../parts/action.tsx'
import { AmountField, LineField, Unanswered, useAmount } from '../parts/fields.tsx'
import { Card, Entry } from '../parts/layout.tsx'
import { useOnce } from '../parts/once.ts'
import { useView } from '../views.ts'
import { moneyIn } from './money.ts'

export function StatementPage({ id: name }: { readonly id: string }) {
  const [month, setMonth] = useState(monthOf(Date.now()))
  const statement = useView(`${name} ${month}`, () =>
    call('GET /v1/partners/{name}/statements/{month}', name, month, undefined, slow),
  )
  return (
    <>
      <Heading title={`Statement with ${name}`} />
      <div class="row">
        <Field
          label="Month"
          type="month"
          defaultValue={month}
          onChange={({ currentTarget: { value } }) => monthPattern.test(value) && setMonth(value)}
        />
      </div>
      <Loaded from={statement}>
        {(value) => (
          <>
            <Totals statement={value} />
            <Comparison statement={value} />
            <Payments key={value.month} statement={value} />
          </>
        )}
      </Loaded>
    </>
  )
}

type Props = { readonly statement: PaidStatement }

function Totals({ statement }: Props) {
  const { partner, month, ours, theirs } = statement
  const money = moneyIn(statement)
  const postage = postageText(statement, money)
  return (
    <div class="card stack">
      <table>
        <thead>
          <tr>
            <th>{month}</th>
            <th class="figure">Our list</th>
            <th class="figure">Its list</th>
          </tr>
        </thead>
        <tbody>
          {(['buying', 'selling'] as const).map((side) => (
            <tr key={side}>
              <td>
                {side === 'buying' ? `We owe ${partner}` : `${partner} owes us`}
                <br />
                <small class="muted">
                  {counted(ours[side].purchases, 'purchase')}, {counted(ours[side].units, 'unit')}
                </small>
              </td>
              <td class="figure">{money(ours[side].amount)}</td>
              <td class="figure">{theirs ? money(theirs[side].amount) : '?'}</td>
            </tr>
          ))}
        </tbody>
      </table>
      {postage && <p>{postage}</p>}
      <strong>
        {balanceText(statement, money)} {paidText(statement, money)}
      </strong>
    </div>
  )
}

/** More would not help anybody here. The command line prints all. */
const shownMax = 200

function Comparison({ statement: { partner, problem, differences } }: Props) {
  if (problem !== null) {
    return <Notice tone="warning">The lists were not compared: {problem}</Notice>
  }
  if (differences.length === 0)
    return <Notice tone="good">Both lists agree, purchase by purchase.</Notice>
  return (
    <>
      <Notice tone="bad">
        The lists differ in {counted(differences.length, 'purchase')}. One of the last seconds may
        still be on its way. To see what {partner} has signed:{' '}
        <code>./agora consortium evidence {partner} PURCHASE</code>
      </Notice>
      <div class="card">
        <table>
          <thead>
            <tr>
              <th>Purchase</th>
              <th>Our list</th>
              <th>Its list</th>
            </tr>
          </thead>
          <tbody>
            {differences.slice(0, shownMax).map(({ purchaseId, side, ours, theirs }) => (
              <tr key={side + purchaseId}>
                <td>
                  <bdi>{purchaseId}</bdi>
                  <br />
                  <small class="muted">
                    {side === 'buying' ? 'We have bought' : 'We have sold'}
                  </small>
                </td>
                <td>{ours}</td>
                <td>{theirs}</td>
              </tr>
            ))}
          </tbody>
        </table>
      </div>
    </>
  )
}

/** The payments for one statement. Agora only records them. */
function Payments({ statement }: Props) {
  const { partner, payments } = statement
  const money = moneyIn(statement)
  const record = (
    <Opener text="Record a payment" icon={Plus}>
      {(closing) => <PaymentDialog statement={statement} {...closing} />}
    </Opener>
  )
  return (
    <Card title="Payments" action={record}>
      {payments.length === 0 ? (
        <p class="muted">None is recorded for this month.</p>
      ) : (
        <ul class="lines">
          {payments.map(({ id, amount, reference, recordedAt }) => (
            <Entry
              key={id}
              title={amount > 0 ? `Paid to ${partner}` : `Received from ${partner}`}
              about={
                <>
                  {timeText(recordedAt)} · <bdi>{reference}</bdi>
                </>
              }
              end={<strong class="figure">{money(Math.abs(amount))}</strong>}
            />
          ))}
        </ul>
      )}
    </Card>
  )
}

type Direction = PartnerPaymentRequest['direction']

function PaymentDialog({ statement, onClose }: Props & Closing) {
  const { partner, month, left } = statement
  const money = moneyIn(statement)
  const [direction, setDirection] = useState<Direction>(left < 0 ? 'received' : 'paid')
  const typed = useAmount(left === 0 ? '' : amountText(Math.abs(left)))
  const { amount = 0 } = typed
  const { earlier, send } = useOnce<PartnerPaymentRequest>(`payment ${partner} ${month}`)
  const work = async (text: (name: string) => string): Promise<string> => {
    const route = 'POST /v1/partners/{name}/statements/{month}/payments'
    const payment = await send(
      { direction, amount, reference: text('reference') },
      (request, options) => call(route, partner, month, request, options),
    )
    return `The payment of ${money(Math.abs(payment.amount))} is recorded.`
  }
  return (
    <ActionDialog
      title={`A payment for ${month}`}
      verb={earlier ? 'Try again' : `Record ${amount > 0 ? money(amount) : ''}`}
      isOff={!(earlier || amount)}
      fields={['amount', 'reference']}
      {...{ work, onClose }}
    >
      {({ error }) =>
        earlier ? (
          <Unanswered what={`payment of ${money(earlier.amount)}`} />
        ) : (
          <>
            <Choice
              label="Direction"
              value={direction}
              options={[
                ['paid', 'We have paid'],
                ['received', 'We were paid'],
              ]}
              onChange={(chosen) => setDirection(chosen as Direction)}
            />
            <AmountField {...{ typed, error }} />
            <LineField name="reference" error={error} hint="As in its statement." />
            <small class="muted">
              This moves no money. To correct a mistake, record the same amount in the other
              direction.
            </small>
          </>
        )
      }
    </ActionDialog>
  )
}
