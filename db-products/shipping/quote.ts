/**
 * Works out how each seller would deliver some units, and at what postage. The cart shows this, and
 * the reservation checks it against what the buyer has seen.
 */
import { type Outcome, refuse, succeed } from '../../common/errors.ts'
import { groupBy } from '../../common/group-by.ts'
import { unitsIn } from '../../common/money.ts'
import {
  anywhereForFree,
  ceilingFor,
  type Obstacle,
  type Postage,
  type PostageRate,
  postageIn,
  senderOf,
  zoneOf,
} from '../../common/orders/shipping.ts'
import type { TableSession } from '../../platform/postgres/tables/tables.ts'
import { isGroupAt } from '../../replication/state-machine/state-tables.ts'
import type { ItemRow } from '../items/tables.ts'
import { decisionsSinceVersion } from '../orders/tables.ts'
import type { ReservedDelivery } from '../reservations/tables.ts'
import { shelves, type StoreRow, stores } from '../stores/tables.ts'
import { warehouseOf } from '../stores/units.ts'
import { type PickupPlace, shipping, type ShippingRow } from './tables.ts'

/** Commands and queries can both read like this. */
export type Rows = Pick<TableSession, 'get'>

export type Goods = { readonly item: ItemRow; readonly quantity: number }

/** `country` is empty without an address. */
export type Destination = { readonly country: string; readonly pickup: readonly number[] }

type Terms = {
  readonly postage: number
  readonly freeFrom?: number | undefined
  readonly rate?: PostageRate
  readonly pickup?: PickupPlace
  /** With one, the seller does not deliver, and the other fields mean nothing. */
  readonly obstacle?: Obstacle
}

export type Quote = Terms & { readonly sellerId: number; readonly goods: readonly Goods[] }

/** One for each of our sellers. Only a partner knows the terms for its items. */
export async function quote(all: readonly Goods[], to: Destination, rows: Rows): Promise<Quote[]> {
  const chosen: StoreRow[] = []
  for (const id of to.pickup) {
    const store = await rows.get(stores, { id })
    if (store !== undefined) chosen.push(store)
  }
  const own = all.filter(({ item }) => item.origin === null)
  const quotes: Quote[] = []
  for (const [sellerId, goods] of groupBy(own, ({ item }) => item.seller_id)) {
    const terms = await rows.get(shipping, { seller_id: sellerId })
    const store = chosen.find(({ seller_id }) => seller_id === sellerId)
    const found = store
      ? await collected(goods, { store, terms }, rows)
      : shipped(goods, to.country, terms)
    quotes.push({ sellerId, goods, ...found })
  }
  return quotes
}

const hinderedBy = (obstacle: Obstacle): Terms => ({ postage: 0, obstacle })

function shipped(goods: readonly Goods[], country: string, terms: ShippingRow | undefined): Terms {
  if (country === '') return hinderedBy('address')
  const zone = zoneOf(terms?.zones ?? anywhereForFree, country)
  const total = goods.reduce((sum, { item, quantity }) => sum + item.price * quantity, 0)
  const postage = zone && postageIn(zone, { units: unitsIn(goods), total })
  if (zone === undefined || postage === undefined) return hinderedBy('country')
  const { first, further, freeFrom } = zone
  return { postage, freeFrom, ...(postage > first && { rate: { first, further } }) }
}

/** The seller brings what the store lacks from the warehouse, but not from other stores. */
async function collected(
  goods: readonly Goods[],
  { store, terms }: { readonly store: StoreRow; readonly terms: ShippingRow | undefined },
  rows: Rows,
): Promise<Terms> {
  const place = terms?.pickup.find(({ storeId }) => storeId === store.id)
  if (place === undefined) return hinderedBy('store')
  for (const { item, quantity } of goods.filter(({ item }) => item.stores !== null)) {
    const shelf = await rows.get(shelves, { store_id: store.id, serial: item.serial })
    if ((shelf?.online ?? 0) + warehouseOf(item) < quantity) return hinderedBy('store')
  }
  return { postage: 0, pickup: { ...place, name: store.name } }
}

/** `postage`: the most that the buyer has agreed to. */
export type WantedDelivery = Destination & {
  readonly addressId: string
  readonly postage: readonly Postage[]
}

/** What a reservation keeps of a delivery. UNDELIVERABLE, PRICE_CHANGED. */
export async function reserveDelivery(
  goods: readonly Goods[],
  wanted: WantedDelivery,
  rows: Rows,
): Promise<Outcome<ReservedDelivery>> {
  const quotes = await quote(goods, wanted, rows)
  const named = (one: Quote): string => one.goods[0]?.item.name ?? ''
  const hindered = quotes.find(({ obstacle }) => obstacle !== undefined)
  if (hindered) {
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
  return succeed({ addressId: wanted.addressId, sellers: await reservedTerms(quotes, rows) })
}

export async function reservedTerms(
  quotes: readonly Quote[],
  rows: Rows,
): Promise<ReservedDelivery['sellers']> {
  const keepsRates = await isGroupAt(decisionsSinceVersion, rows)
  return quotes.map(({ sellerId, postage, rate, pickup }) => ({
    sellerId,
    postage,
    ...(keepsRates && rate && { rate }),
    ...(pickup && { pickup }),
  }))
}
