/**
 * Rows as messages of products.proto. The state holds amounts only; `currency` is the
 * deployment's. The return types name every field, so a new one that is missing here does not
 * compile.
 */
import { itemId } from '../../common/ids.ts'
import { detailsIn } from '../../common/item-details.ts'
import type { ItemView, ReservationView } from './outcomes.ts'
import type {
  Item__Output,
  ItemList__Output,
  ItemReply__Output,
  ReservationReply__Output,
  Sale__Output,
  SaleList__Output,
  SearchReply,
  SellerRating__Output,
  Variant__Output,
} from '../gen/index.ts'
import type { ItemPage, SalePage } from './queries.ts'
import type { SearchPage } from '../search/calls.ts'
import { warehouseOf } from '../stores/units.ts'
import type { ItemRow, ReservationRow, SaleRow, SellerRow } from './tables.ts'

type Shown = {
  /** With long details. Lists leave them out. */
  readonly isWhole?: boolean | undefined
  /** The names of partners. */
  readonly unreachable?: readonly string[]
}

/** A result that was stored for an item of version 9 lacks the fields of later ones. */
function itemMessage(
  item: ItemRow | ItemView,
  currency: string,
  { isWhole = false, unreachable = [] }: Shown,
): Item__Output {
  const soldBy = item.origin?.partner ?? ''
  const pictures = item.pictures ?? ('picture' in item && item.picture ? [item.picture] : [])
  return {
    id: itemId(item.category, item.serial),
    sellerId: item.seller_id,
    name: item.name,
    category: item.current_category ?? item.category,
    keywords: [...item.keywords],
    condition: item.condition === 'new' ? 'NEW' : 'USED',
    price: { amount: item.price, currency },
    quantity: item.quantity,
    up: item.up,
    down: item.down,
    version: item.version,
    createdAtMs: item.created_at_ms,
    picture: pictures[0] ?? '',
    soldBy,
    isUnreachable: unreachable.includes(soldBy),
    details: detailsIn(item.details, ({ isLong }) => isWhole || !isLong),
    pictures: [...pictures],
    sku: item.sku ?? '',
    listing: item.listing ? { ...item.listing, options: [...item.listing.options] } : null,
    renames: item.renamed?.count ?? 0,
    formerName: item.renamed?.from ?? '',
    variants: [],
    stock: null,
  }
}

export function itemReply(item: ItemView, currency: string, replayed: boolean): ItemReply__Output {
  return { item: itemMessage(item, currency, { isWhole: true }), replayed }
}

export function itemList(
  { items, nextCursor }: ItemPage,
  currency: string,
  shown: Shown = {},
): ItemList__Output {
  return { items: items.map((item) => itemMessage(item, currency, shown)), nextCursor, counts: [] }
}

/** `list`: the items of the page. */
export function searchReply(
  { offered, isPartial, ranks, counts }: SearchPage,
  list: ItemList__Output,
  currency: string,
): SearchReply {
  const items = list.items.map((item, place) => {
    const listing = offered[place]
    if (listing === undefined) return item
    const minPrice = { amount: listing.minPrice, currency }
    const maxPrice = { amount: listing.maxPrice, currency }
    return { ...item, offered: { variants: listing.variants, minPrice, maxPrice } }
  })
  return {
    items,
    nextCursor: list.nextCursor,
    partial: isPartial,
    ranks,
    knownTerms: counts.known,
    counts: { listings: counts.listings, withTerm: [...counts.withTerm] },
  }
}

export function catalogueList({ items, nextCursor }: ItemPage, currency: string): ItemList__Output {
  const withStock = (item: ItemRow): Item__Output => ({
    ...itemMessage(item, currency, { isWhole: true }),
    stock: { warehouse: warehouseOf(item), countId: item.count_id ?? '' },
  })
  return { items: items.map(withStock), nextCursor, counts: [] }
}

export function variantMessage(item: ItemRow, currency: string): Variant__Output {
  return {
    id: itemId(item.category, item.serial),
    options: [...(item.listing?.options ?? [])],
    price: { amount: item.price, currency },
    quantity: item.quantity,
  }
}

export function reservationReply(
  { state, lines, month = '' }: ReservationView,
  currency: string,
  replayed: boolean,
): ReservationReply__Output {
  return {
    state: state.toUpperCase() as Uppercase<ReservationRow['state']>,
    lines: lines.map(
      ({ category, serial, sellerId, name, quantity, price, origin, wordsHash }) => ({
        itemId: itemId(category, serial),
        sellerId,
        name,
        quantity,
        price: { amount: price, currency },
        soldBy: origin?.partner ?? '',
        idAtPartner: origin?.itemId ?? '',
        wordsHash: wordsHash ?? '',
      }),
    ),
    month,
    replayed,
  }
}

export function saleMessage(sale: SaleRow, currency: string): Sale__Output {
  return {
    id: sale.sale_serial,
    purchaseId: sale.purchase_id,
    itemId: itemId(sale.category, sale.serial),
    name: sale.name,
    quantity: sale.quantity,
    price: { amount: sale.price, currency },
    soldAtMs: sale.sold_at_ms,
    refunded: sale.refunded,
    returned: sale.returned,
  }
}

export function saleList({ sales, nextCursor }: SalePage, currency: string): SaleList__Output {
  return { sales: sales.map((sale) => saleMessage(sale, currency)), nextCursor }
}

export function sellerRating(seller: SellerRow): SellerRating__Output {
  const { seller_id: sellerId, up, down, items_sold: itemsSold } = seller
  return { sellerId, up, down, itemsSold }
}
