/** Search as one types. Categories and shops with such a name stand above the items. */
import { Search, Store, X } from 'lucide-preact'
import type { SearchQuery } from '../../buyer/api.ts'
import type { ShopBody } from '../../roles/api/shops.ts'
import { Button } from '../kit/components.tsx'
import { Heading } from '../kit/frame.tsx'
import { keptForBack, type Loading, useLoad } from '../kit/loading.tsx'
import { categories, categoryName } from '../kit/market.ts'
import { isolated } from '../kit/words.ts'
import { buyer } from './buyer.ts'
import { browse, useCatalog } from './catalog.ts'
import { CategoryLinks, categoryPath } from './finding/category.tsx'
import { Filters } from './finding/filters.tsx'
import { type Meaning, meaningOf } from './finding/meaning.ts'
import { queryOf, useParams, useDebounced } from './finding/params.ts'
import { findItems, type Found, NoResults, Results } from './finding/results.tsx'
import { Shelf, Tiles } from './items.tsx'
import { listingKey } from './listings.ts'
import { Holiday, Seller, sellerName, useSeller } from './seller.tsx'
import { ShopCards } from './shops/card.tsx'
import { shopPath } from './shops/shops.ts'

/** Of the category or shop that the words name, if the items that they find are shown, too. */
const BESIDE_RESULTS_MAX = 12
const SHOPS_MAX = 6
/** Shops are in the customers group. If that is slow, the items must not wait for long. */
const SHOPS_PATIENCE_MS = 500

/** With the link to the directory, for which a phone has no room among the other links. */
export function SearchBox() {
  const [{ q = '' }, change] = useParams('/search')
  return (
    <div class="finding">
      <a href="/shops">
        <Store size={20} /> Shops
      </a>
      <search class="search-box">
        <Search size={18} />
        <input
          type="search"
          aria-label="Search"
          placeholder="Search for anything"
          dir="auto"
          maxLength={200}
          value={q}
          onInput={(event) => change({ q: event.currentTarget.value })}
          onKeyDown={(event) => event.key === 'Enter' && change({})}
        />
      </search>
    </div>
  )
}

function useEverything(query: SearchQuery): Loading<Everything> {
  const debounced = useDebounced(JSON.stringify(query))
  const first = useCatalog(debounced, () => findEverything(JSON.parse(debounced)))
  const later = first.value?.later
  const late = useLoad(`${first.isBusy} ${debounced}`, async () => ({ later, whole: await later }))
  const found = later && late.value?.later === later ? { ...first, value: late.value.whole } : first
  return keptForBack(`everything ${debounced}`, found)
}

export function SearchPage() {
  const [params, change] = useParams('/search')
  const query = queryOf(params)
  const found = useEverything(query)
  const [words] = query.keywords ?? []
  const seller = useSeller(query.seller)
  const ofSeller = seller.value ? `Items from ${isolated(sellerName(seller.value))}` : 'All items'
  const everything = query.category === undefined ? ofSeller : categoryName(query.category)
  const { categories = [], shops = [] } = found.value ?? {}
  return (
    <>
      <Heading title={words ? `Results for “${isolated(words)}”` : everything} />
      {query.seller !== undefined && (
        <Seller seller={seller}>
          <Button icon={X} onClick={() => change({ seller: '' })}>
            Search all shops
          </Button>
        </Seller>
      )}
      {seller.value?.holiday && <Holiday note={seller.value.holiday.note} />}
      <Filters params={params} query={query} change={change} />
      {categories.length > 0 && <CategoryLinks shown={categories} />}
      {shops.length > 0 && (
        <Shelf title="Shops">
          <ShopCards shops={shops} />
        </Shelf>
      )}
      <Items found={found} query={query} />
    </>
  )
}

type ItemsProps = { readonly found: Loading<Everything>; readonly query: SearchQuery }

function Items({ found, query }: ItemsProps) {
  const { items, meant, shops = [], categories = [] } = found.value ?? {}
  const isNamed = shops.length + categories.length > 0
  const results = (
    <Results from={{ ...found, value: items }} query={query}>
      {isNamed ? (
        <p class="muted">No items for sale match this search.</p>
      ) : (
        <NoResults words={query.keywords?.[0] ?? ''} />
      )}
    </Results>
  )
  const hasResults = items !== undefined && items.items.length > 0
  const own = meant?.items.items ?? []
  const titled = shops.length > 0 && hasResults ? <Shelf title="Items">{results}</Shelf> : results
  if (meant === undefined || own.length === 0) return titled
  const { name, filter, isFirst } = meant
  const where = `${'seller' in filter ? 'from' : 'in'} ${isolated(name)}`
  const shelf = (
    <Shelf
      title={`${isFirst ? 'Items' : 'More'} ${where}`}
      more={'seller' in filter ? shopPath(filter.seller) : categoryPath(filter.category)}
    >
      {hasResults ? (
        <Tiles items={own.slice(0, BESIDE_RESULTS_MAX)} />
      ) : (
        <Results from={{ ...found, value: meant.items }} query={{}}>
          {null}
        </Results>
      )}
    </Shelf>
  )
  return (
    <>
      {!isFirst && titled}
      {shelf}
      {isFirst && hasResults && <Shelf title="Other results">{results}</Shelf>}
    </>
  )
}

type Everything = {
  readonly items: Found
  readonly shops: readonly ShopBody[]
  readonly categories: readonly number[]
  /** The category or shop that the words name, with its items. */
  readonly meant?: NonNullable<Meaning['meant']> & { readonly items: Found }
  /** The shops were slow. This gives the whole answer, once they are there. */
  readonly later?: Promise<Everything>
}

/**
 * One search for items, shops and categories. They arrive together, so that the page stays still.
 */
async function findEverything(query: SearchQuery): Promise<Everything> {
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
