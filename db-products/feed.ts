/**
 * What readers of the feed see of the products group (docs/reference/feed.md). It is
 * replicated state, so each kind lists its fields, and a row of an older version shows no new one.
 */
import { itemId } from '../common/ids.ts'
import { detailsIn } from '../common/item-details.ts'
import { awaitedIn } from '../common/listings.ts'
import { picturePath } from '../common/pictures.ts'
import { defineKind, type Feed, usuallyKept } from '../replication/feed/feed.ts'
import { type OfferRow, offers } from './trades/tables.ts'
import { type ItemRow, items } from './items/tables.ts'
import { type ClientRow, clients, type OrderRow, orders, totalOfOrder } from './portals/tables.ts'
import { type SaleRow, sales } from './sales/tables.ts'

export function productsFeed(currency: string): Feed {
  const kinds = [
    defineKind(clients, { name: 'client', keyOf: ({ id }) => id, show: showClient }),
    defineKind(items, {
      name: 'item',
      keyOf: ({ category, serial }) => itemId(category, serial),
      show: (item) => showItem(item, currency),
      longField: 'description',
      owner: 'seller_id',
    }),
    defineKind(offers, {
      name: 'offer',
      keyOf: ({ partner, item_id }) => `${partner}/${item_id}`,
      show: showOffer,
    }),
    defineKind(orders, {
      name: 'order',
      keyOf: ({ id }) => id,
      show: (order) => showOrder(order, currency),
    }),
    defineKind(sales, {
      name: 'sale',
      keyOf: ({ sale_serial }) => String(sale_serial),
      show: (sale) => showSale(sale, currency),
      owner: 'seller_id',
    }),
  ]
  return { kinds, callers: ['buyers'], ownerCallers: ['sellers'], kept: usuallyKept }
}

export type ShownItem = NonNullable<ReturnType<typeof showItem>>
export type ShownClient = ReturnType<typeof showClient>
export type ShownOrder = ReturnType<typeof showOrder>

/** As in the REST API, and more. Undefined: an item that was removed, or a partner's. */
export function showItem(item: ItemRow, currency: string) {
  const { product } = item
  const [picture] = item.pictures
  if (item.is_removed || item.origin !== null) return undefined
  const doubts = item.hidden?.isDraft ? awaitedIn(item.count_id) : []
  return {
    id: itemId(item.category, item.serial),
    sellerId: item.seller_id,
    name: item.name,
    category: item.current_category,
    keywords: item.keywords,
    condition: item.condition,
    price: { amount: item.price, currency },
    quantity: item.quantity,
    held: item.held,
    feedback: { up: item.up, down: item.down },
    createdAt: new Date(item.created_at_ms).toISOString(),
    picture: picture === undefined ? undefined : picturePath(picture),
    product: product ? { id: product.id, fields: fieldsIn(product.fields) } : undefined,
    ...(item.details && showSinceVersion10(item)),
    // The reason is for the seller alone.
    ...(item.hidden && { hidden: { by: item.hidden.by } }),
    ...(item.hidden?.isDraft && { isDraft: true, ...(doubts.length > 0 && { doubts }) }),
  }
}

/** PostgreSQL reorders the keys of JSON, and all replicas must write the same text. */
function showSinceVersion10({ details, pictures, sku, listing, older_offer: older }: ItemRow) {
  const isVariant = listing !== null && listing.options.length > 0
  return {
    ...detailsIn(details),
    pictures: pictures.length > 0 ? pictures.map(picturePath) : undefined,
    sku: sku ?? undefined,
    handle: listing?.handle,
    listing: isVariant ? { id: String(listing.id), name: listing.name } : undefined,
    options: isVariant ? listing.options.map(({ name, value }) => ({ name, value })) : undefined,
    olderOffer: older
      ? { name: older.name, keywords: older.keywords, condition: older.condition }
      : undefined,
  }
}

/** As in the REST API. Sellers read it, so it does not say who has bought. */
function showSale(sale: SaleRow, currency: string) {
  return {
    purchaseId: sale.purchase_id,
    itemId: itemId(sale.category, sale.serial),
    name: sale.name,
    quantity: sale.quantity,
    price: { amount: sale.price, currency },
    soldAt: new Date(sale.sold_at_ms).toISOString(),
    refunded: sale.refunded || undefined,
    returned: sale.returned || undefined,
  }
}

export type ShownOffer = NonNullable<ReturnType<typeof showOffer>>

/**
 * Only says which copy has changed, for the search index. That finds new copies by itself, so they
 * are left out: a large catalogue would push all other changes out of the feed.
 */
function showOffer({ copy_id, former_id, partner, revision }: OfferRow) {
  if (revision === 1 && former_id === null) return undefined
  return { id: copy_id, formerId: former_id ?? undefined, soldBy: partner, revision }
}

export function showClient({ id, fields }: ClientRow) {
  return { id, fields: fieldsIn(fields) }
}

export function showOrder(order: OrderRow, currency: string) {
  return {
    id: order.id,
    clientId: order.client_id,
    state: order.state,
    purchaseId: order.purchase_id,
    lines: order.lines.map(({ productId, category, serial, name, quantity, price }) => ({
      productId,
      itemId: itemId(category, serial),
      name,
      quantity,
      price: { amount: price, currency },
    })),
    total: { amount: totalOfOrder(order.lines), currency },
    fields: fieldsIn(order.fields),
  }
}

function fieldsIn(json: string): Readonly<Record<string, unknown>> {
  return JSON.parse(json)
}
