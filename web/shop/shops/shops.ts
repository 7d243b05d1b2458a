/** Reads shops from the catalogue: one, or the names for many tiles at once. */
import { LruMap } from '../../../common/lru-map.ts'
import type { ItemBody } from '../../../roles/api/bodies.ts'
import type { ShopBody } from '../../../roles/api/shops.ts'
import { brand } from '../../kit/brand/brand.tsx'
import { keptForBack, type Loading } from '../../kit/loading.tsx'
import { buyer } from '../buyer.ts'
import { browse, useCatalog } from '../catalog.ts'

/** The marketplace's own items have no shop. */
const isShop = (sellerId: number): boolean => sellerId > 0

export const shopPath = (sellerId: number): string =>
  isShop(sellerId) ? `/shops/${sellerId}` : `/search?seller=${sellerId}`

/** Null for the marketplace itself. It never has the shop of an earlier id. */
export function useShop(sellerId: number): Loading<ShopBody | null> {
  const loading = useCatalog(String(sellerId), async () =>
    isShop(sellerId) ? await browse((options) => buyer.shop(sellerId, options)) : null,
  )
  const isEarlier = loading.value !== undefined && (loading.value?.sellerId ?? 0) !== sellerId
  return keptForBack(`shop ${sellerId}`, isEarlier ? { ...loading, value: undefined } : loading)
}

/** What one request may ask for. */
const IDS_MAX = 100
/** So that tiles have a name at once, if an earlier page had it. */
const seenNames = new LruMap<number, string>(2_000)

/** The last ones, since a list grows at its end. Sorted, so that visitors share cached answers. */
export const shopIdsAmong = (sellerIds: readonly number[]): number[] =>
  [...new Set(sellerIds.filter(isShop))].slice(-IDS_MAX).sort((a, b) => a - b)

type Sold = Pick<ItemBody, 'sellerId' | 'soldBy'>

/** Tells who sells each of these items. Undefined until that is loaded, and if it cannot be. */
export function useSellerNames(items: readonly Sold[]): (item: Sold) => string | undefined {
  const ids = shopIdsAmong(items.map(({ sellerId }) => sellerId))
  useCatalog(ids.join(), async () => {
    if (ids.length === 0) return
    const shops = await browse((options) => buyer.shops({ ids }, options))
    for (const { sellerId, name } of shops.items) seenNames.set(sellerId, name)
  })
  return ({ sellerId, soldBy }) =>
    soldBy ?? (isShop(sellerId) ? seenNames.get(sellerId) : brand.value.name)
}
