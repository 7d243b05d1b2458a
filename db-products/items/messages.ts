/**
 * Items as messages of products.proto. The return types name every field, so a new one that is
 * missing here does not compile.
 */
import { doubtsInFormerId } from '../../common/former-count-ids.ts'
import { itemId } from '../../common/ids.ts'
import { detailsIn } from '../../common/item-details.ts'
import type { Context } from '../declare.ts'
import type {
  Hidden__Output,
  Imported__Output,
  Item__Output,
  ItemList__Output,
  ItemReply__Output,
  Variant__Output,
} from '../gen/index.ts'
import type { ItemView } from './outcomes.ts'
import { warehouseOf } from './stock.ts'
import { type ItemRow, importedOf } from './tables.ts'

export type ItemPage = {
  readonly items: readonly ItemRow[]
  /** Empty on the last page. */
  readonly nextCursor: string
}

type Shown = {
  /** With long details. Lists leave them out. */
  readonly isWhole?: boolean | undefined
  /** The names of partners. */
  readonly unreachable?: readonly string[]
}

/** A result that was stored for an item of version 9 lacks the fields of later ones. */
export function itemMessage(
  item: ItemRow | ItemView,
  currency: string,
  { isWhole = false, unreachable = [] }: Shown = {},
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
    ...(item.hidden && { hidden: hiddenMessage(item.hidden, item) }),
    ...('is_removed' in item && item.is_removed && { isRemoved: true }),
  }
}

type Mark = { readonly by: string; readonly reason?: string; readonly isDraft?: boolean }

function hiddenMessage(
  { by, reason = '', isDraft }: Mark,
  item: ItemRow | ItemView,
): Hidden__Output {
  return { by, reason, ...(isDraft && { isDraft, doubts: { fields: doubtsOf(item) } }) }
}

function doubtsOf(item: ItemRow | ItemView): string[] {
  if ('imported' in item) return importedOf(item)?.doubts ?? []
  return item.doubts ?? doubtsInFormerId(item.count_id)
}

/** The reply of a command that returns an item. */
export function itemReply(
  item: ItemView,
  replayed: boolean,
  { currency }: Context,
): ItemReply__Output {
  return { item: itemMessage(item, currency, { isWhole: true }), replayed }
}

export function itemList(
  { items, nextCursor }: ItemPage,
  currency: string,
  shown: Shown = {},
): ItemList__Output {
  return { items: items.map((item) => itemMessage(item, currency, shown)), nextCursor, counts: [] }
}

export function catalogueList(
  { items, nextCursor }: ItemPage,
  { currency }: Pick<Context, 'currency'>,
): ItemList__Output {
  const withStock = (item: ItemRow): Item__Output => {
    const { count_id, counted } = item
    const imported = importedOf(item)
    const stock = {
      warehouse: warehouseOf(item),
      countId: count_id ?? '',
      lastCount: counted && { added: counted.added, addedByHand: counted.addedByHand },
      owed: counted?.owed ?? 0,
      ...(imported && { imported: imported as Imported__Output }),
    }
    return { ...itemMessage(item, currency, { isWhole: true }), stock }
  }
  return { items: items.map(withStock), nextCursor, counts: [] }
}

export function variantMessage(item: ItemRow, currency: string): Variant__Output {
  return {
    id: itemId(item.category, item.serial),
    options: [...(item.listing?.options ?? [])],
    price: { amount: item.price, currency },
    quantity: item.quantity,
    ...(item.hidden && { hidden: hiddenMessage(item.hidden, item) }),
  }
}
