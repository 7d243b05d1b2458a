/** Writes all items of a seller as a file that imports again without a change. */
import { detailsIn } from '../../common/item-details.ts'
import type { CatalogueItem as OwnItem } from '../api.ts'
import { type ExportedItem, exportHeader, exportRows } from './export-file.ts'
import { listingNameOf, type Market } from './plan/compare.ts'
import { markOf } from './plan/stock.ts'

/** A large catalogue does not fit into one string. */
const ITEMS_PER_PART = 1_000

/** The text of the file, in parts. `server` is the origin at which the pictures are. */
export function* exportParts(
  own: readonly OwnItem[],
  options: Market & { readonly server: string },
): Generator<string> {
  yield exportHeader()
  const byListing = [...Map.groupBy(own, (item) => item.handle ?? item).values()].flat()
  for (let first = 0; first < byListing.length; first += ITEMS_PER_PART) {
    const items = byListing.slice(first, first + ITEMS_PER_PART)
    yield exportRows(
      items.map((item) => exported(item, options.server)),
      options,
    )
  }
}

function exported(item: OwnItem, server: string): ExportedItem {
  const { options = [], pictures = [], doubts: _, ...same } = item
  return {
    ...same,
    options,
    name: listingNameOf(item),
    price: item.price.amount,
    quantity: item.warehouse,
    details: detailsIn(item),
    pictures: pictures.map((path) => server + path),
    exported: markOf(item),
  }
}
