/** The seller's money and rating, and whether the desk still hears of changes. */
import { Badge } from '../kit/components.tsx'
import { useLoad } from '../kit/loading.tsx'
import { moneyText } from '../kit/market.ts'
import { shareUp } from '../kit/picture.tsx'
import { owedOf, useBalance } from './money/summary.tsx'
import { paymentMode } from '../kit/payment-mode.tsx'
import { isLive, updates, seller, session } from './seller.ts'

export function Overview() {
  const { value } = useLoad(String(updates.rating.value), () => session.call(() => seller.rating()))
  const balance = useBalance().value
  const figures = [
    ['Sold online', value?.itemsSold.toLocaleString()],
    ['Ratings', value && (value.up + value.down).toLocaleString()],
    ['Positive ratings', value && shareUp(value)],
  ]
  return (
    <dl class="figures">
      <div class="card">
        <dt>
          <a href="/balance">Your balance</a>
        </dt>
        <dd class="figure">{balance ? moneyText({ amount: owedOf(balance) }) : '–'}</dd>
      </div>
      {figures.map(([name, figure]) => (
        <div key={name} class="card">
          <dt class="muted">{name}</dt>
          <dd class="figure">{figure ?? '–'}</dd>
        </div>
      ))}
    </dl>
  )
}

export function LiveBadge() {
  return (
    <span role="status">
      {isLive.value ? (
        <Badge tone="good">{paymentMode.value === 'test' ? 'Connected' : 'Live'}</Badge>
      ) : (
        <Badge tone="warning">Reconnecting …</Badge>
      )}
    </span>
  )
}
