/** The reads of the shop's pages. All go through the catalogue's cache. */
import { AppError } from '../../../common/errors.ts'
import { parseItemId } from '../../../common/ids.ts'
import type { ItemBody } from '../../../roles/api/bodies.ts'
import type { ShopBody } from '../../../roles/api/shops.ts'
import type { Groups } from '../../../roles/server/groups.ts'
import type { FoundItemBody, SellerRatingBody } from '../../api/bodies.ts'
import { foundItemBody, itemNotFound, readItem } from '../catalog.ts'
import { newArrivals } from '../new-arrivals.ts'
import { findShops, readShops } from '../shops.ts'
import type { List, Reading } from './reading.ts'

type ItemFilter = {
  readonly category?: number
  readonly sellerId?: number
  /** Each listing once. */
  readonly grouped: boolean
}

export type Declaration = Pick<SellerRatingBody, 'isTrader' | 'trader'>

type Place = { readonly name: string; readonly where: string }

/** As in the script's lists. */
const PAGE_SIZE = 24
const NEW_ARRIVALS = 18

export type Catalogue = ReturnType<typeof catalogueOf>

export function catalogueOf(groups: Groups, reading: Reading) {
  const { products, customers } = groups
  const { context } = reading
  return {
    async item(id: string): Promise<ItemBody> {
      if (parseItemId(id) === undefined) throw itemNotFound(id)
      return await reading.get(`/v1/items/${id}`, (deadline) => readItem(products, id, deadline))
    },

    /** Newest first. Without words a search has no limit of work, so its pages have every item. */
    items(filter: ItemFilter, cursor: string): Promise<List<FoundItemBody>> {
      return reading.list(`items ${JSON.stringify(filter)} ${cursor}`, async (deadline) => {
        const request = { ...filter, context, keywords: [], cursor, limit: PAGE_SIZE }
        const { items, nextCursor } = await products.search(request, { deadline })
        return { body: { entries: items.map(foundItemBody), nextCursor } }
      })
    },

    newArrivals(): Promise<List<FoundItemBody>> {
      return reading.list('new arrivals', async (deadline) => {
        const items = await newArrivals(NEW_ARRIVALS, async (withoutSellers) => {
          const request = { context, grouped: true, limit: NEW_ARRIVALS, withoutSellers }
          return (await products.search(request, { deadline })).items
        })
        return { body: { entries: items.map(foundItemBody), nextCursor: '' } }
      })
    },

    async shop(id: string): Promise<ShopBody> {
      const notFound = () => new AppError('ACCOUNT_NOT_FOUND')
      if (!/^[1-9]\d{0,14}$/.test(id)) throw notFound()
      return await reading.get(`shop ${id}`, async (deadline) => {
        const [body] = await readShops(customers, [Number(id)], deadline)
        if (body === undefined) throw notFound()
        return { body }
      })
    },

    /** The places at which the buyers of a seller who does not ship collect. None for the others. */
    onlyPickupAt(sellerId: number): Promise<readonly Place[]> {
      return reading.get(`only pickup ${sellerId}`, async (deadline) => {
        const request = { context: {}, sellerId }
        const { zones, localZones, pickup } = await products.getShipping(request, { deadline })
        const ships = zones.length + localZones.length > 0
        return { body: ships ? [] : pickup.map(({ name, where }) => ({ name, where })) }
      })
    },

    /** Only for a seller whose shop is public. */
    declaration(sellerId: number): Promise<Declaration> {
      return reading.get(`declaration ${sellerId}`, async (deadline) => {
        const request = { context: {}, sellerId }
        const { isTrader, trader } = await products.getSellerRating(request, { deadline })
        return { body: { isTrader, trader: trader ?? undefined } }
      })
    },

    shops(cursor: string): Promise<List<ShopBody>> {
      return reading.list(`shops ${cursor}`, async (deadline) => {
        const request = { context, keyword: '', cursor, limit: PAGE_SIZE }
        const { shops, nextCursor, lacksGroups } = await findShops(groups, request, deadline)
        if (lacksGroups) deadline.older?.onMissing()
        return { body: { entries: shops, nextCursor } }
      })
    },

    legalPage(slug: string): Promise<{ readonly title: string; readonly text: string }> {
      return reading.get(`legal ${slug}`, async (deadline) => {
        const { title, text } = await customers.getLegalPage({ context: {}, slug }, { deadline })
        return { body: { title, text } }
      })
    },

    /** See db-products/browsing/sitemap.ts. */
    ranges(): Promise<readonly number[]> {
      return reading.get('all ranges', async (deadline) => {
        const { ranges } = await products.listItemRanges({ context }, { deadline })
        return { body: ranges }
      })
    },

    range(range: number): Promise<{ itemIds: readonly string[]; sellerIds: readonly number[] }> {
      return reading.get(`range ${range}`, async (deadline) => {
        const { itemIds, sellerIds } = await products.getItemRange({ context, range }, { deadline })
        if (itemIds.length === 0) throw new AppError('PAGE_NOT_FOUND')
        return { body: { itemIds, sellerIds } }
      })
    },
  }
}
