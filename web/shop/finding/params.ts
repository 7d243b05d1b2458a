/** All of a search is in the address, so it can be shared. */
import { useEffect, useState } from 'preact/hooks'
import { useLocation } from 'preact-iso/router'
import type { SearchQuery } from '../../../buyer/api.ts'
import { slackMsOf } from '../../../roles/api/line.ts'
import { lineTimes } from '../../kit/client-runtime.ts'
import { amountFrom } from '../../kit/money-field.tsx'
import { hasReturned } from '../../kit/place.ts'

export type SearchParams = Partial<
  Record<'q' | 'category' | 'condition' | 'min' | 'max' | 'seller' | 'sort', string>
>

export type ChangeParams = (changed: SearchParams) => void

const sorts = [
  ['best', 'Best match'],
  ['newest', 'Newest first'],
  ['oldest', 'Oldest first'],
  ['priceAsc', 'Lowest price first'],
  ['priceDesc', 'Highest price first'],
] as const

/** Without words, nothing matches better than anything else. The first is the default. */
export const sortsFor = (hasWords: boolean) => (hasWords ? sorts : sorts.slice(1))

export function addressOf(path: string, params: SearchParams): string {
  const entries = Object.entries(params).filter(([, value]) => value !== '')
  return entries.length === 0 ? path : `${path}?${new URLSearchParams(entries)}`
}

/** Reads and changes the search of the page at `path`. A whole search is one entry in the history. */
export function useParams(path: string): [SearchParams, ChangeParams] {
  const { path: current, query, route } = useLocation()
  const isHere = current === path
  const params: SearchParams = isHere ? query : {}
  return [params, (changed) => route(addressOf(path, { ...params, ...changed }), isHere)]
}

/** On a slow line, searches for half a word would take all of the browser's connections. */
const pauseMs = (): number => (slackMsOf(lineTimes()) > 0 ? 500 : 120)

/** `value`, once it has stayed the same for a moment. So not every key that is pressed is a search. */
export function useDebounced(value: string): string {
  const [debounced, setDebounced] = useState(value)
  useEffect(() => {
    const timer = setTimeout(() => setDebounced(value), pauseMs())
    return () => clearTimeout(timer)
  }, [value])
  // Back has not been typed.
  return hasReturned() ? value : debounced
}

/** Leaves out what cannot be meant. The fields say why. */
export function queryOf(params: SearchParams): SearchQuery {
  const { q = '', category = '', condition, min, max, seller = '', sort } = params
  const [minPrice, maxPrice] = [amountFrom(min ?? ''), amountFrom(max ?? '')]
  const words = q.trim()
  return {
    keywords: words ? [words] : undefined,
    category: /^\d\d?$/.test(category) ? Number(category) : undefined,
    condition: condition === 'new' || condition === 'used' ? condition : undefined,
    minPrice,
    maxPrice: (maxPrice ?? 0) < (minPrice ?? 0) ? undefined : maxPrice,
    seller: /^(0|[1-9]\d{0,14})$/.test(seller) ? Number(seller) : undefined,
    sort: sortsFor(words !== '').find(([name]) => name === sort)?.[0],
    variants: 'grouped',
    limit: 24,
  }
}
