/** The seller's rating, and whether the desk still hears of changes. */
import { Badge } from '../kit/components.tsx'
import { useLoad } from '../kit/loading.tsx'
import { shareUp } from '../kit/picture.tsx'
import { isLive, news, seller, session } from './seller.ts'

export function Rating() {
  const { value } = useLoad(String(news.rating.value), () => session.call(() => seller.rating()))
  const figures = [
    ['Sold online', value?.itemsSold.toLocaleString()],
    ['Votes', value && (value.up + value.down).toLocaleString()],
    ['Votes up', value && shareUp(value)],
  ]
  return (
    <dl class="figures">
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
        <Badge tone="good">Live</Badge>
      ) : (
        <Badge tone="warning">Reconnecting …</Badge>
      )}
    </span>
  )
}
