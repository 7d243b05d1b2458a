/** What the desk says about an order. */
import { leftOf } from '../../../roles/api/order-money.ts'
import type { OrderBody } from '../../../roles/api/orders.ts'
import { moneyText } from '../../kit/market.ts'
import { unitsText } from '../../kit/orders.tsx'
import { isolated } from '../../kit/words.ts'
import { changesOf } from './units.ts'

const relative = new Intl.RelativeTimeFormat('en')

const minutesIn = [
  ['day', 24 * 60],
  ['hour', 60],
  ['minute', 1],
] as const

/** `3 hours ago`. */
export function ageText(at: string): string {
  const minutes = (Date.now() - Date.parse(at)) / 60_000
  const [unit, size] = minutesIn.find(([, size]) => minutes >= size) ?? []
  return unit === undefined ? 'just now' : relative.format(-Math.floor(minutes / size), unit)
}

export function partText({ state, storeName }: OrderBody['parts'][number]): string {
  if (state === 'waiting' || storeName === null) return 'Waits for a store'
  return `${state === 'offered' ? 'Offered to' : 'Accepted by'} ${isolated(storeName)}`
}

export const cancellerTexts = {
  buyer: 'The buyer has',
  seller: 'You have',
  marketplace: 'The marketplace has',
} as const

/** Undefined unless units were cancelled between the two. */
export function cancelledText(before: OrderBody, now: OrderBody): string | undefined {
  const { cancelled } = changesOf(before, now)
  if (cancelled.length === 0) return undefined
  const who = cancellerTexts[now.cancellation?.by ?? 'marketplace']
  return now.state === 'cancelled'
    ? `${who} cancelled order ${now.id}. Do not ship it.`
    : `${who} cancelled ${unitsText(now, cancelled)} of order ${now.id}.`
}

/** What a seller who has seen `before` must know before deciding. Empty: nothing. */
export function changeText(before: OrderBody, now: OrderBody): string {
  const { shipped, accepted, requested } = changesOf(before, now)
  const less = leftOf(before) - leftOf(now)
  return [
    cancelledText(before, now) ||
      (less > 0 && `${moneyText({ amount: less })} of it has been refunded.`),
    shipped.length > 0 && `Already shipped: ${unitsText(now, shipped)}.`,
    accepted.length > 0 && `A store has accepted ${unitsText(now, accepted)}.`,
    requested.length > 0 && `The buyer asks to cancel ${unitsText(now, requested)}.`,
  ]
    .filter(Boolean)
    .join(' ')
}
