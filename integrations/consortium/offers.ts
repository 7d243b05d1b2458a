/** What partners are told of an item that the feed shows. */
import { detailsIn } from '../../common/item-details.ts'
import { pictureHashIn } from '../../common/pictures.ts'
import type { OfferChange, ShownItem } from '../../db-products/api.ts'

export function offeredItem(shown: ShownItem): OfferChange['item'] {
  const { category, condition, quantity, picture, listing, options = [] } = shown
  return {
    category,
    condition,
    quantity,
    name: listing?.name ?? shown.name,
    keywords: [...shown.keywords],
    price: shown.price.amount,
    details: detailsIn(shown, ({ isPrivate }) => !isPrivate),
    pictures: (shown.pictures ?? (picture ? [picture] : [])).map(pictureHashIn),
    listing: listing && { id: listing.id, options },
  }
}
