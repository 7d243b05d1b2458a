/** The statement of one month with one partner, where the lists differ, and its payments. */
import { useState } from 'preact/hooks'
import { monthOf, monthPattern } from '../../../common/trades.ts'
import {
  balanceText,
  type PaidStatement,
  paidText,
  postageText,
} from '../../../integrations/consortium/views.ts'
import { slow } from '../../../office/api/client.ts'
import { Field, Notice } from '../../kit/components.tsx'
import { Heading } from '../../kit/frame.tsx'
import { Loaded } from '../../kit/loading.tsx'
import { counted } from '../../kit/words.ts'
import { call } from '../office.ts'
import { useView } from '../views.ts'
import { moneyIn } from './money.ts'
import { Payments } from './payments.tsx'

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
