/** The seller's items as a table, with a search, filters and actions on many at once. */
import { Package, Plus } from 'lucide-preact'
import { useEffect, useState } from 'preact/hooks'
import { SEARCH_LENGTH_MAX } from '../../../common/listings.ts'
import type { ItemBody } from '../../../roles/api/bodies.ts'
import type { ItemsQuery } from '../../../seller/api/items.ts'
import { isRestricted, WhyNot } from '../../kit/account/standing.tsx'
import { Button, Choice, Empty, Select } from '../../kit/components.tsx'
import { Heading } from '../../kit/frame.tsx'
import { Loaded, useLoad } from '../../kit/loading.tsx'
import { categoryOptions } from '../../kit/market.ts'
import { isolated } from '../../kit/words.ts'
import { HolidayButton } from '../holiday.tsx'
import { Overview } from '../overview.tsx'
import { LatestSales } from '../sales.tsx'
import { changedItems, seller, session, updates } from '../seller.ts'
import { SetupNotice } from '../setup.tsx'
import { Pager, SearchField, Toolbar } from '../table/controls.tsx'
import { oneOf, type Place, usePlace } from '../table/place.ts'
import { SelectionBar, useSelection } from '../table/selection.tsx'
import { Table } from '../table/table.tsx'
import { BulkDialog } from './bulk-dialog.tsx'
import { type BulkAction, bulkActions } from './bulk-forms.tsx'
import { loadMatching } from './bulk.ts'
import { columns } from './columns.tsx'
import './items.css'

const PAGE_ROWS = 50

const availabilities = [
  ['all', 'All'],
  ['onSale', 'Active'],
  ['draft', 'Drafts'],
  ['soldOut', 'Sold out'],
  ['hidden', 'Hidden'],
] as const

const sorts = [
  ['newest', 'Newest first'],
  ['oldest', 'Oldest first'],
  ['nameAsc', 'Name A–Z'],
  ['nameDesc', 'Name Z–A'],
  ['priceAsc', 'Lowest price'],
  ['priceDesc', 'Highest price'],
  ['stockAsc', 'Lowest stock'],
  ['stockDesc', 'Highest stock'],
] as const

const defaults = { search: '', availability: 'all', category: '', sort: 'newest' }
type ItemsPlace = Place<keyof typeof defaults>

function queryOf({ values }: ItemsPlace) {
  const search = values.search.trim()
  return {
    ...(search !== '' && { search }),
    ...(/^\d+$/.test(values.category) && { category: Number(values.category) }),
    availability: oneOf(availabilities, values.availability),
    sort: oneOf(sorts, values.sort),
  } satisfies ItemsQuery
}

/** With what the feed has said about them since they were loaded. */
function asOfNow(items: readonly ItemBody[]): ItemBody[] {
  const changed = changedItems.value
  return items.flatMap((item) => (changed.has(item.id) ? (changed.get(item.id) ?? []) : item))
}

export function ItemsPage() {
  return (
    <>
      <Heading title="Products">
        <div class="row">
          <HolidayButton />
          {isRestricted(session) ? (
            <WhyNot session={session} action="add or edit products" />
          ) : (
            <a class="button primary" href="/items/new">
              <Plus size={18} /> Add product
            </a>
          )}
        </div>
      </Heading>
      <SetupNotice />
      <Items />
      <Overview />
      <LatestSales />
    </>
  )
}

function Items() {
  const place = usePlace(defaults)
  const { cursor } = place
  const query = queryOf(place)
  const wanted = `${place.key} ${cursor}`
  const list = useLoad(`${wanted} ${updates.items.value}`, async () => {
    const page = { ...query, ...(cursor && { cursor }), limit: PAGE_ROWS }
    return { ...(await session.call(() => seller.listItems(page))), wanted }
  })
  const selection = useSelection<ItemBody>(place.key)
  const [action, setAction] = useState<BulkAction>()
  const isStale = list.value?.wanted !== wanted
  const hasMore = cursor !== undefined || Boolean(list.value?.next)
  useEffect(() => {
    if (hasMore) prepareSearch()
  }, [hasMore])
  const sort = { value: query.sort, onChange: (sort: string) => place.change({ sort }) }
  return (
    <div class="table-area items">
      <Toolbar>
        <Filters place={place} />
        {hasMore && (
          <Button look="link" isOff={isStale} onClick={selection.selectAll}>
            Select all
          </Button>
        )}
      </Toolbar>
      <Loaded from={list}>
        {({ items }) => {
          const rows = asOfNow(items)
          if (rows.length === 0) return <NoItems place={place} hasMore={hasMore} />
          const nameOf = ({ name }: ItemBody) => isolated(name)
          return <Table label="Products" {...{ columns, rows, nameOf, selection, sort, isStale }} />
        }}
      </Loaded>
      <Pager place={place} next={list.value?.next ?? null} isBusy={isStale} />
      <SelectionBar selection={selection} thing="product" hasMore={hasMore}>
        {bulkActions.map((one) => (
          <Button key={one} isOff={isRestricted(session)} onClick={() => setAction(one)}>
            {one}
          </Button>
        ))}
      </SelectionBar>
      {action && (
        <BulkDialog
          action={action}
          load={async (progress) =>
            selection.isAll
              ? (await loadMatching(query, progress)).filter(selection.has)
              : asOfNow(selection.rows)
          }
          onClose={(hasSent) => {
            setAction(undefined)
            if (!hasSent) return
            selection.clear()
            list.reload()
          }}
        />
      )}
    </div>
  )
}

/** A seller's first search makes the replica read all their items. That can begin before they type. */
function prepareSearch(): void {
  // The search itself will report a failure.
  void seller.listItems({ sort: 'oldest', limit: 1 }).catch(() => undefined)
}

function Filters({ place }: { readonly place: ItemsPlace }) {
  const { availability, category, sort } = queryOf(place)
  return (
    <>
      <SearchField
        label="Search products"
        placeholder="Name, SKU or barcode"
        maxLength={SEARCH_LENGTH_MAX}
        value={place.values.search}
        onSearch={(search) => place.change({ search })}
      />
      <Choice
        label="Which products"
        value={availability}
        options={availabilities}
        onChange={(availability) => place.change({ availability })}
      />
      <Select
        label="Filter by category"
        value={String(category ?? '')}
        options={[['', 'All categories'], ...categoryOptions(category)]}
        onChange={(category) => place.change({ category })}
      />
      <Select
        label="Sort by"
        value={sort}
        options={sorts}
        onChange={(sort) => place.change({ sort })}
      />
    </>
  )
}

function NoItems({ place, hasMore }: { readonly place: ItemsPlace; readonly hasMore: boolean }) {
  const { search, category, availability } = queryOf(place)
  if (hasMore) return <Empty icon={Package} title="No more products on this page" />
  if (search !== undefined || category !== undefined || availability !== 'all') {
    return (
      <Empty icon={Package} title="No products found">
        <Button onClick={() => place.change(defaults)}>Show all products</Button>
      </Empty>
    )
  }
  return (
    <Empty icon={Package} title="You have no products yet">
      <p>
        Add one, or drop a CSV file on this page to <a href="/import">import many</a>.
      </p>
    </Empty>
  )
}
