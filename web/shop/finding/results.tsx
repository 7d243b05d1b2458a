/** The items that a search finds, page by page. */
import { Search, SearchX } from 'lucide-preact'
import type { ComponentChildren } from 'preact'
import type { SearchQuery } from '../../../buyer/api.ts'
import type { ItemBody, PageBody } from '../../../roles/api/bodies.ts'
import { Empty, Notice } from '../../kit/components.tsx'
import { keptForBack, type Loading, Paged } from '../../kit/loading.tsx'
import { counted } from '../../kit/words.ts'
import { buyer, session } from '../buyer.ts'
import { browse, useCatalog } from '../catalog.ts'
import { Tiles } from '../items.tsx'
import { useDebounced } from './params.ts'

export type Found = Awaited<ReturnType<typeof buyer.search>>

export const findItems = (query: SearchQuery): Promise<Found> =>
  browse((options) => buyer.search(query, options))

export function nextPage<Entry>(next: string): Promise<PageBody<Entry>> {
  // The address stays the same, so nothing else counts this.
  session.noteActivity()
  return browse((options) => buyer.nextPage<Entry>(next, options))
}

export function useResults(query: SearchQuery): Loading<Found> {
  const debounced = useDebounced(JSON.stringify(query))
  const found = useCatalog(debounced, () => findItems(JSON.parse(debounced)))
  return keptForBack(`items ${debounced}`, found)
}

type Props = {
  readonly from: Loading<Found>
  readonly query: SearchQuery
  readonly isOfOneShop?: boolean
  /** Shown if there are no items. */
  readonly children: ComponentChildren
}

export function Results({ from, query, isOfOneShop = false, children }: Props) {
  const hasOnlyBest = query.keywords !== undefined && (query.sort ?? 'best') !== 'best'
  return (
    <Paged from={from} nextPage={nextPage<ItemBody>}>
      {(items) => (
        <>
          <p class="unseen" role="status">
            {counted(items.length, 'item')} shown
          </p>
          {from.value?.partial && (
            <Notice tone="plain">Very many items match. Add a word to find better ones.</Notice>
          )}
          {hasOnlyBest && items.length > 0 && (
            <Notice tone="plain">
              These are the closest matches. Sort by “Best match” to see all.
            </Notice>
          )}
          {from.value?.incomplete && (
            <Notice tone="warning">
              Some items cannot be reached right now, and are missing here.
            </Notice>
          )}
          {items.length > 0 ? <Tiles items={items} isOfOneShop={isOfOneShop} /> : children}
        </>
      )}
    </Paged>
  )
}

type NoResultsProps = { readonly words?: string; readonly allItems?: string }

export function NoResults({ words = '', allItems = '/search' }: NoResultsProps) {
  // A word finds its longer forms only from three letters on.
  const isBegun = words.length > 0 && words.length < 3
  return (
    <Empty icon={isBegun ? Search : SearchX} title={isBegun ? 'Keep typing' : 'No results'}>
      {!isBegun && <p>Try other words or fewer filters. Items that are sold out are not shown.</p>}
      <a href={allItems}>Show all items</a>
    </Empty>
  )
}
