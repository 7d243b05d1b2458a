/** Search as one types. Categories and shops with such a name stand above the items. */
import { Search, Store, X } from 'lucide-preact'
import type { SearchQuery } from '../../buyer/api.ts'
import { Button } from '../kit/components.tsx'
import { Heading } from '../kit/frame.tsx'
import { keptForBack, type Loading, useLoad } from '../kit/loading.tsx'
import { categoryName } from '../kit/market.ts'
import { isolated } from '../kit/words.ts'
import { useCatalog } from './catalog.ts'
import { CategoryLinks, categoryPath } from './finding/category.tsx'
import { BESIDE_RESULTS_MAX, type Everything, findEverything } from './finding/everything.ts'
import { Filters } from './finding/filters.tsx'
import { queryOf, useParams, useDebounced } from './finding/params.ts'
import { NoResults, Results } from './finding/results.tsx'
import { Shelf, Tiles } from './items.tsx'
import { Holiday, Seller, sellerName, useSeller } from './seller.tsx'
import { ShopCards } from './shops/card.tsx'
import { shopPath } from './shops/shops.ts'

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
