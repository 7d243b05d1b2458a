/** Lists show a listing once. A search groups its items itself; other lists are grouped here. */
import type { FoundItemBody } from '../../buyer/api/bodies.ts'
import type { ItemBody } from '../../roles/api/bodies.ts'

type Offered = NonNullable<FoundItemBody['offered']>
type Priced = Pick<ItemBody, 'price' | 'quantity'>

/** The page of a listing, given any of its variants. The buyer has yet to choose one. */
export const listingPath = (itemId: string): string => `/items/${itemId}?choose`

/** The same for all variants of a listing. */
export const listingKey = ({ id, listing }: ItemBody): string =>
  listing ? `listing ${listing.id}` : id

/** The first item of each listing. */
export function oncePerListing(items: readonly ItemBody[]): ItemBody[] {
  const keys = items.map(listingKey)
  return items.filter((item, place) => keys.indexOf(listingKey(item)) === place)
}

/** Counts the variants that are on sale, or else all of them. Undefined if there are none. */
export function offeredAmong(variants: readonly Priced[]): Offered | undefined {
  const onSale = variants.filter(({ quantity }) => quantity > 0)
  const prices = (onSale.length > 0 ? onSale : variants)
    .map(({ price }) => price)
    .sort((a, b) => a.amount - b.amount)
  const [minPrice, maxPrice] = [prices[0], prices.at(-1)]
  return minPrice && maxPrice && { variants: prices.length, minPrice, maxPrice }
}
