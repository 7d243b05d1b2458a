/** An item as the feed shows it. */
import { itemId } from '../../common/ids.ts'
import { detailsIn } from '../../common/item-details.ts'
import { picturePath } from '../../common/pictures.ts'
import { type ItemRow, importedOf } from './tables.ts'

export type ShownItem = NonNullable<ReturnType<typeof showItem>>

/** As in the REST API, and more. Undefined: an item that was removed, or a partner's. */
export function showItem(item: ItemRow, currency: string) {
  const { product } = item
  const [picture] = item.pictures
  if (item.is_removed || item.origin !== null) return undefined
  const doubts = item.hidden?.isDraft ? (importedOf(item)?.doubts ?? []) : []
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

export function fieldsIn(json: string): Readonly<Record<string, unknown>> {
  return JSON.parse(json)
}
