/** Where a seller's money is, in the order in which it moves. */
import type { Money } from '../../../common/money.ts'
import { moneyText } from '../market.ts'
import './money.css'

const places = [
  ['pending', 'Pending', 'Not shipped yet, or still held'],
  ['available', 'Available', 'For the next payout'],
  ['inTransit', 'In transit', 'On its way to the bank'],
  ['paidOut', 'Paid out', 'All payouts so far'],
] as const

type Props = { readonly balance: Readonly<Record<(typeof places)[number][0], Money>> }

export function BalanceFigures({ balance }: Props) {
  return (
    <dl class="balance">
      {places.map(([place, name, meaning]) => (
        <div key={place} class="card">
          <dt>{name}</dt>
          <dd class={`figure ${balance[place].amount < 0 ? 'bad-text' : ''}`}>
            {moneyText(balance[place])}
          </dd>
          <dd class="muted">{meaning}</dd>
        </div>
      ))}
    </dl>
  )
}
