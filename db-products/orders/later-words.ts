/**
 * Notes which texts of an order were written since resets have stopped hiding them
 * (roles/server/accounts/hidden.ts). Only those are listed that have no time of their own.
 */
import type { TableSession } from '../../platform/postgres/tables/tables.ts'
import { isGroupAt } from '../../replication/state-machine/state-tables.ts'
import { type SellerOrderRow, sellerOrders } from './tables.ts'

type WithWords = Pick<
  SellerOrderRow,
  'cancellation' | 'cancel_request' | 'returns' | 'shipments'
> & {
  readonly later_words?: SellerOrderRow['later_words']
}

/** `place` is a name such as `cancellation`, or `0.answer` for the first return. */
type Words = { readonly place: string; readonly text: string }

function wordsOf({
  cancellation,
  cancel_request: request,
  returns,
  shipments,
}: WithWords): Words[] {
  const all = [
    { place: 'cancellation', text: cancellation?.reason },
    { place: 'request', text: request?.reason },
    { place: 'decided', text: request?.decided?.reason },
    ...shipments.flatMap(({ trackingNumber: text, former }, at) =>
      former?.every((one) => one.trackingNumber !== text) ? { place: `${at}.tracking`, text } : [],
    ),
    ...returns.flatMap((one, at) =>
      (['answer', 'instructions', 'appeal', 'verdict'] as const).map((kind) => ({
        place: `${at}.${kind}`,
        text: one[kind],
      })),
    ),
  ]
  return all.flatMap(({ place, text }) => (text ? { place, text } : []))
}

/** The column `later_words` for an order that is about to be stored. */
export async function laterWordsOf(
  order: SellerOrderRow,
  tables: TableSession,
): Promise<SellerOrderRow['later_words']> {
  const words = wordsOf(order)
  if (words.length === 0 || !(await isGroupAt('0.6.0', tables))) return null
  const before = await tables.get(sellerOrders, { id: order.id })
  // By text and not by place, because the reason of a request moves into its cancellation.
  const earlier = (before ? wordsOf(before) : [])
    .filter(({ place }) => !before?.later_words?.includes(place))
    .map(({ text }) => text)
  return words.filter(({ text }) => !earlier.includes(text)).map(({ place }) => place)
}

export function laterTexts(order: WithWords): string[] {
  const later = wordsOf(order).filter(({ place }) => order.later_words?.includes(place))
  return later.map(({ text }) => text)
}
