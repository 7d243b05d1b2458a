/** Search as one types, with filters. All of a search is in the address, so it can be shared. */
import { Search, SearchX, X } from 'lucide-preact'
import { useEffect, useState } from 'preact/hooks'
import { useLocation } from 'preact-iso/router'
import type { SearchQuery } from '../../buyer/api.ts'
import type { ItemBody, PageBody } from '../../roles/api/bodies.ts'
import { Button, Empty, Notice, Select } from '../kit/components.tsx'
import { Heading } from '../kit/frame.tsx'
import { Paged } from '../kit/loading.tsx'
import { categoryName, categoryOptions, priceHint, settings } from '../kit/market.ts'
import { amountFrom, MoneyField } from '../kit/money-field.tsx'
import { counted, isolated } from '../kit/words.ts'
import { buyer, session } from './buyer.ts'
import { browse, useCatalog } from './catalog.ts'
import { Tiles } from './items.tsx'
import { Holiday, Seller, sellerName, useSeller } from './seller.tsx'

type SearchParams = Partial<
  Record<'q' | 'category' | 'condition' | 'min' | 'max' | 'seller' | 'sort', string>
>

const sorts = [
  ['best', 'Best match'],
  ['newest', 'Newest first'],
  ['oldest', 'Oldest first'],
  ['priceAsc', 'Lowest price first'],
  ['priceDesc', 'Highest price first'],
] as const

/** Without words, nothing matches better than anything else. The first is the default. */
const sortsFor = (q = '') => (q.trim() === '' ? sorts.slice(1) : sorts)

/** Reads and changes the search in the address. A whole search is one entry in the history. */
function useParams(): [SearchParams, (change: SearchParams) => void] {
  const { path, query, route } = useLocation()
  const isHere = path === '/search'
  const params: SearchParams = isHere ? query : {}
  const change = (changed: SearchParams): void => {
    const entries = Object.entries({ ...params, ...changed }).filter(([, value]) => value !== '')
    route(`/search?${new URLSearchParams(entries)}`, isHere)
  }
  return [params, change]
}

export function SearchBox() {
  const [{ q = '' }, change] = useParams()
  return (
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
  )
}

const pauseMs = 120

/** `value`, once it has stayed the same for a moment. So not every key that is pressed is a search. */
function useSettled(value: string): string {
  const [settled, setSettled] = useState(value)
  useEffect(() => {
    const timer = setTimeout(() => setSettled(value), pauseMs)
    return () => clearTimeout(timer)
  }, [value])
  return settled
}

/** Leaves out what cannot be meant. The fields say why. */
function queryOf({
  q,
  category = '',
  condition,
  min,
  max,
  seller = '',
  sort,
}: SearchParams): SearchQuery {
  const [minPrice, maxPrice] = [amountFrom(min ?? ''), amountFrom(max ?? '')]
  return {
    keywords: q ? [q] : undefined,
    category: /^\d\d?$/.test(category) ? Number(category) : undefined,
    condition: condition === 'new' || condition === 'used' ? condition : undefined,
    minPrice,
    maxPrice: (maxPrice ?? 0) < (minPrice ?? 0) ? undefined : maxPrice,
    seller: /^(0|[1-9]\d{0,14})$/.test(seller) ? Number(seller) : undefined,
    sort: sortsFor(q).find(([name]) => name === sort)?.[0],
    variants: 'grouped',
    limit: 24,
  }
}

function nextPage(next: string): Promise<PageBody<ItemBody>> {
  // The address stays the same, so nothing else counts this.
  session.noteActivity()
  return browse((options) => buyer.nextPage(next, options))
}

export function SearchPage() {
  const [params, change] = useParams()
  const query = queryOf(params)
  const settled = useSettled(JSON.stringify(query))
  const found = useCatalog(settled, () =>
    browse((options) => buyer.search(JSON.parse(settled), options)),
  )
  const words = params.q?.trim()
  const seller = useSeller(query.seller)
  const goods = seller.value ? `All goods of ${isolated(sellerName(seller.value))}` : 'All items'
  const everything = query.category === undefined ? goods : categoryName(query.category)
  return (
    <>
      <Heading title={words ? `Results for “${isolated(words)}”` : everything} />
      {query.seller !== undefined && (
        <Seller seller={seller}>
          <Button icon={X} onClick={() => change({ seller: '' })}>
            Show all sellers
          </Button>
        </Seller>
      )}
      {seller.value?.holiday && <Holiday note={seller.value.holiday.note} />}
      <Filters params={params} query={query} change={change} />
      <Paged from={found} nextPage={nextPage}>
        {(items) => (
          <>
            <p class="unseen" role="status">
              {counted(items.length, 'item')} shown
            </p>
            {found.value?.partial && (
              <Notice tone="plain">Very many items match. Add a word to find better ones.</Notice>
            )}
            {words && items.length > 0 && (query.sort ?? 'best') !== 'best' && (
              <Notice tone="plain">
                These are the closest matches. Sort by “Best match” to see all.
              </Notice>
            )}
            {found.value?.incomplete && (
              <Notice tone="warning">
                Some items cannot be reached right now, and are missing here.
              </Notice>
            )}
            {items.length > 0 ? <Tiles items={items} /> : <NothingFound words={words} />}
          </>
        )}
      </Paged>
    </>
  )
}

function NothingFound({ words = '' }: { readonly words: string | undefined }) {
  // A word finds its longer forms only from three letters on.
  const isBegun = words.length > 0 && words.length < 3
  return (
    <Empty icon={isBegun ? Search : SearchX} title={isBegun ? 'Keep typing' : 'Nothing found'}>
      {!isBegun && <p>Try other words or fewer filters. Items that are sold out are not shown.</p>}
      <a href="/search">Show all items</a>
    </Empty>
  )
}

const conditions = [
  ['', 'New or used'],
  ['new', 'New'],
  ['used', 'Used'],
] as const

type FiltersProps = {
  readonly params: SearchParams
  readonly query: SearchQuery
  change(changed: SearchParams): void
}

function Filters({ params, query, change }: FiltersProps) {
  const price = (name: 'min' | 'max', used: number | undefined) => {
    const text = params[name] ?? ''
    // `19.` is on its way to `19.99`.
    const isWrong = text !== '' && !/^\d+[.,]\d?$/.test(text) && amountFrom(text) === undefined
    const isTooLow = amountFrom(text) !== undefined && used === undefined
    return {
      value: text,
      problem: isWrong ? priceHint : isTooLow ? 'This is below the lowest price.' : undefined,
      onText: (typed: string) => change({ [name]: typed }),
    }
  }
  return (
    <fieldset class="filters" aria-label="Filters">
      <Select
        label="Category"
        value={String(query.category ?? '')}
        options={[['', 'All'], ...categoryOptions(query.category)]}
        onChange={(category) => change({ category })}
      />
      <Select
        label="Condition"
        value={query.condition ?? ''}
        options={conditions}
        onChange={(condition) => change({ condition })}
      />
      <MoneyField label={`Price from (${settings.currency})`} {...price('min', query.minPrice)} />
      <MoneyField label={`Price up to (${settings.currency})`} {...price('max', query.maxPrice)} />
      <Select
        label="Sort by"
        value={query.sort ?? sortsFor(params.q)[0]?.[0] ?? ''}
        options={sortsFor(params.q)}
        onChange={(sort) => change({ sort })}
      />
    </fieldset>
  )
}
