/**
 * Works out how each seller would deliver some units, and at what postage. The cart shows this, and
 * the reservation checks it against what the buyer has seen.
 */
import { unitsIn } from '../../common/money.ts'
import { UNKNOWN_COUNTRY } from '../../common/orders/countries.ts'
import {
  anywhereForFree,
  type Obstacle,
  type PickupRules,
  type Postage,
  postageIn,
  type PostageRate,
  type Rates,
  zoneOf,
} from '../../common/orders/shipping.ts'
import type { Rows } from '../declare.ts'
import { warehouseOf } from '../items/stock.ts'
import type { ItemRow } from '../items/tables.ts'
import { type PickupPlace, shipping, type ShippingRow } from '../sellers/tables.ts'
import { shelves, type StoreRow, stores } from '../stores/tables.ts'
import { areasHashOf, type ZoneMatch } from './local-zones.ts'

export type Goods = { readonly item: ItemRow; readonly quantity: number }

export type Destination = {
  /** Empty without an address. */
  readonly country: string
  readonly pickup: readonly number[]
  /** Undefined for partners and in log entries from before 0.5.0. They never compare postcodes. */
  readonly matches?: { readonly sellers: readonly ZoneMatch[] } | undefined
}

type Terms = {
  readonly postage: number
  readonly freeFrom?: number | undefined
  readonly rate?: PostageRate
  readonly pickup?: PickupPlace
  /** With one, the seller does not deliver, and the other fields mean nothing. */
  readonly obstacle?: Obstacle
  /** The caller must compare the postcode with the seller's current terms, and ask again. */
  readonly lacksMatch?: true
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
  for (const [sellerId, goods] of Map.groupBy(own, ({ item }) => item.seller_id)) {
    const terms = await rows.get(shipping, { seller_id: sellerId })
    const store = chosen.find(({ seller_id }) => seller_id === sellerId)
    const found = store ? await collected(goods, { store, terms }, rows) : shipped(goods, to, terms)
    quotes.push({ sellerId, goods, ...found })
  }
  return quotes
}

const hinderedBy = (obstacle: Obstacle): Terms => ({ postage: 0, obstacle })

function shipped(goods: readonly Goods[], to: Destination, terms: ShippingRow | undefined): Terms {
  const { country, matches } = to
  const [zones, localZones] = [terms?.zones ?? anywhereForFree, terms?.local_zones ?? []]
  // Other callers know only the first obstacles.
  if (matches && zones.length + localZones.length === 0) return hinderedBy('pickupOnly')
  if (country === '') return hinderedBy('address')
  // As in zoneOf(): it may be in any zone, so its postage is known only if there is none.
  if (country === UNKNOWN_COUNTRY && localZones.some(({ first, further }) => first + further > 0))
    return hinderedBy('country')
  const plain = zoneOf(zones, country)
  const local = localZones.filter((zone) => zone.country === country)
  if (local.length === 0) return plain ? priced(goods, plain) : hinderedBy('country')

  const areasHash = areasHashOf(localZones)
  const match = matches?.sellers.find(
    (one) => one.sellerId === terms?.seller_id && one.areasHash === areasHash,
  )
  const outside = hinderedBy(matches ? 'postcode' : 'country')
  if (match?.zone !== undefined) {
    const matched = localZones[match.zone - 1]
    const zone = matched?.country === country ? matched : plain
    return zone ? priced(goods, zone) : outside
  }
  // It may be any postcode. So the seller must ship to all, and gets at least what it asks for each.
  const anywhere = plain ? dearest([plain, ...local].map((zone) => priced(goods, zone))) : outside
  return matches && !match ? { ...anywhere, lacksMatch: true } : anywhere
}

function priced(goods: readonly Goods[], rates: Rates): Terms {
  const total = goods.reduce((sum, { item, quantity }) => sum + item.price * quantity, 0)
  const postage = postageIn(rates, { units: unitsIn(goods), total })
  if (postage === undefined) return hinderedBy('country')
  const { first, further, freeFrom } = rates
  return { postage, freeFrom, ...(postage > first && { rate: { first, further } }) }
}

const dearest = (all: readonly Terms[]): Terms =>
  all.find(({ obstacle }) => obstacle) ?? all.reduce((a, b) => (b.postage > a.postage ? b : a))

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
  /** Only if the buyer pays the sellers. */
  readonly atPickup?: PickupRules | undefined
}
