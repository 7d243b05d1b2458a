/** Checks the delivery of a purchase against what its buyer has seen in the cart. */
import { type Outcome, refuse, succeed } from '../../common/errors.ts'
import { unitsIn } from '../../common/money.ts'
import { ceilingFor, postageIn, senderOf, takesPayment } from '../../common/orders/shipping.ts'
import { isGroupAt } from '../../replication/state-machine/state-tables.ts'
import type { Context, Rows } from '../declare.ts'
import { shipping } from '../sellers/tables.ts'
import { type Goods, type Quote, quote, type WantedDelivery } from '../shipping/quote.ts'
import type { ReservedDelivery } from './tables.ts'

/** What a reservation keeps of a delivery. UNDELIVERABLE, PRICE_CHANGED. */
export async function reserveDelivery(
  goods: readonly Goods[],
  wanted: WantedDelivery,
  rows: Rows,
): Promise<Outcome<ReservedDelivery>> {
  const quotes = await quote(goods, wanted, rows)
  const named = (one: Quote): string => one.goods[0]?.item.name ?? ''
  const unmatched = quotes.filter(({ lacksMatch }) => lacksMatch)
  if (unmatched[0]) {
    const message = `The seller of ${named(unmatched[0])} is changing where it delivers. Please try again.`
    const details = { unmatched: unmatched.map(({ sellerId }) => sellerId) }
    return refuse('UNDELIVERABLE', { message, details })
  }
  const hindered = quotes.find(({ obstacle }) => obstacle !== undefined)
  if (hindered) {
    // A refusal is stored, so replicas of all releases must use the same words.
    const message =
      hindered.obstacle === 'store'
        ? `${named(hindered)} cannot be collected at the chosen store.`
        : `The seller of ${named(hindered)} does not ship to the chosen address.`
    return refuse('UNDELIVERABLE', { message })
  }
  const risen = quotes.find(
    (one) => one.postage > ceilingFor(senderOf(one.sellerId), wanted.postage),
  )
  if (risen) {
    const message =
      `The seller of ${named(risen)} asks more postage for your order than the cart showed. ` +
      'Accept the new postage in the cart, and buy again.'
    return refuse('PRICE_CHANGED', { message })
  }
  const { atPickup } = wanted
  const unpayable =
    atPickup &&
    (goods.find(({ item }) => item.origin !== null) ??
      quotes.find(({ pickup }) => !takesPayment(pickup, atPickup))?.goods[0])
  if (unpayable) {
    const message = `${unpayable.item.name} cannot be paid for at a pickup. Look at the cart again.`
    return refuse('UNDELIVERABLE', { message })
  }
  return succeed(await reservedDelivery(quotes, wanted, rows))
}

export async function reservedDelivery(
  quotes: readonly Quote[],
  { addressId, atPickup }: WantedDelivery,
  rows: Rows,
): Promise<ReservedDelivery> {
  const sellers = await reservedTerms(quotes, rows)
  return { addressId, sellers, ...(atPickup && { isPaidAtPickup: true }) }
}

async function reservedTerms(
  quotes: readonly Quote[],
  rows: Rows,
): Promise<ReservedDelivery['sellers']> {
  const keepsRates = await isGroupAt('0.4.0', rows)
  return quotes.map(({ sellerId, postage, rate, pickup }) => ({
    sellerId,
    postage,
    ...(keepsRates && rate && { rate }),
    ...(pickup && { pickup }),
  }))
}

/** In a command that holds units. Without it, a purchase without a delivery pays no shipping. */
export type DeliveryRule = { readonly checksNoDelivery?: true }

/** For the shape of such a command. A demo and the benchmarks buy without a delivery. */
export function withDeliveryRule({ isPublic }: Context) {
  return <Fields extends object>(fields: Fields): Fields & DeliveryRule => ({
    ...fields,
    ...(isPublic && { checksNoDelivery: true as const }),
  })
}

/** UNDELIVERABLE if a seller would charge for shipping these goods somewhere, or ships nowhere. */
export async function reserveNoDelivery(
  all: readonly Goods[],
  { checksNoDelivery }: DeliveryRule,
  rows: Rows,
): Promise<Outcome<null>> {
  if (!checksNoDelivery || !(await isGroupAt('0.6.0', rows))) return succeed(null)
  // Only a partner knows the terms for its items.
  const own = all.filter(({ item }) => item.origin === null)
  for (const [seller_id, goods] of Map.groupBy(own, ({ item }) => item.seller_id)) {
    const terms = await rows.get(shipping, { seller_id })
    if (terms === undefined) continue
    const zones = [...terms.zones, ...(terms.local_zones ?? [])]
    const total = goods.reduce((sum, { item, quantity }) => sum + item.price * quantity, 0)
    const isFree = zones.every((zone) => postageIn(zone, { units: unitsIn(goods), total }) === 0)
    if (zones.length > 0 && isFree) continue
    const why =
      zones.length > 0
        ? 'charges for shipping. Choose an address or a pickup'
        : 'offers only pickup. Choose a place of pickup'
    const message = `The seller of ${goods[0].item.name} ${why} for the cart, and buy again.`
    return refuse('UNDELIVERABLE', { message })
  }
  return succeed(null)
}
