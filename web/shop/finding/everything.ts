/** One search for items, shops and categories. They arrive together, so that the page stays still. */
import type { SearchQuery } from '../../../buyer/api.ts'
import type { ShopBody } from '../../../roles/api/shops.ts'
import { categories, categoryName } from '../../kit/market.ts'
import { buyer } from '../buyer.ts'
import { browse } from '../catalog.ts'
import { listingKey } from '../listings.ts'
import { type Meaning, meaningOf } from './meaning.ts'
import { type Found, findItems } from './results.tsx'

export type Everything = {
  readonly items: Found
  readonly shops: readonly ShopBody[]
  readonly categories: readonly number[]
  /** The category or shop that the words name, with its items. */
  readonly meant?: NonNullable<Meaning['meant']> & { readonly items: Found }
  /** The shops were slow. This gives the whole answer, once they are there. */
  readonly later?: Promise<Everything>
}

/** Of the category or shop that the words name, if the items that they find are shown, too. */
export const BESIDE_RESULTS_MAX = 12
const SHOPS_MAX = 6
/** Shops are in the customers group. If that is slow, the items must not wait for long. */
const SHOPS_PATIENCE_MS = 500

export async function findEverything(query: SearchQuery): Promise<Everything> {
  const [keyword] = query.keywords ?? []
  if (keyword === undefined || query.seller !== undefined)
    return { items: await findItems(query), shops: [], categories: [] }
  const finding = browse((options) => buyer.shops({ keyword, limit: SHOPS_MAX }, options)).then(
    (page) => page.items,
    () => [],
  )
  const items = await findItems(query)
  const withShops = async (shops: readonly ShopBody[]): Promise<Everything> => {
    const { categories: fitting, meant } = meaningOf(keyword, {
      categories: categories
        .filter((category) => category === (query.category ?? category))
        .map((category) => ({ name: categoryName(category), filter: { category } })),
      shops: shops.map(({ name, sellerId }) => ({ name, filter: { seller: sellerId } })),
      items: items.items,
    })
    const numbers = fitting.flatMap(({ filter }) => ('category' in filter ? filter.category : []))
    const own =
      meant &&
      (await findItems({ ...query, keywords: undefined, ...meant.filter }).catch(() => undefined))
    const named = { shops, categories: numbers }
    if (meant === undefined || own === undefined) return { ...named, items }
    return meant.isFirst
      ? {
          ...named,
          meant: { ...meant, items: own },
          items: without(items, own.items.slice(0, BESIDE_RESULTS_MAX)),
        }
      : { ...named, items, meant: { ...meant, items: without(own, items.items) } }
  }
  const patience = new Promise<void>((resolve) => setTimeout(resolve, SHOPS_PATIENCE_MS))
  const shops = await Promise.race([finding, patience])
  if (shops) return await withShops(shops)
  return { ...(await withShops([])), later: finding.then(withShops) }
}

function without(found: Found, shownAbove: Found['items']): Found {
  const keys = new Set(shownAbove.map(listingKey))
  return { ...found, items: found.items.filter((item) => !keys.has(listingKey(item))) }
}
