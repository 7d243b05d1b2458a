/** One field that finds accounts, items, purchases, orders and payouts. */
import { Search, SearchX } from 'lucide-preact'
import { useLayoutEffect, useState } from 'preact/hooks'
import { useLocation } from 'preact-iso/router'
import { parsePayoutId, runIdPattern } from '../../common/ledger/payouts.ts'
import type { FoundBody } from '../../office/api/bodies.ts'
import type { ManagedPayoutBody } from '../../office/api/money/bodies.ts'
import { Empty, Notice } from '../kit/components.tsx'
import { Heading } from '../kit/frame.tsx'
import { Loaded } from '../kit/loading.tsx'
import { isolated } from '../kit/words.ts'
import { accountRow } from './accounts/list.tsx'
import { itemRow } from './items/list.tsx'
import { call } from './office.ts'
import { Card, Missing } from './parts/layout.tsx'
import { payoutRow } from './payouts/rows.tsx'
import { orderRow, purchaseRow } from './sales/lists.tsx'
import { useView } from './views.ts'

function useSought(): string {
  const { path, query } = useLocation()
  return path === '/search' ? (query.q ?? '').trim() : ''
}

export function SearchBox() {
  const { route } = useLocation()
  const sought = useSought()
  const [typed, setTyped] = useState(sought)
  useLayoutEffect(() => setTyped(sought), [sought])
  return (
    <search class="search-box">
      <form
        onSubmit={(event) => {
          event.preventDefault()
          route(`/search?${new URLSearchParams({ q: typed.trim() })}`)
        }}
      >
        <Search size={18} />
        <input
          type="search"
          aria-label="Search"
          placeholder="Name, email, number or product"
          dir="auto"
          autocapitalize="none"
          maxLength={254}
          value={typed}
          onInput={(event) => setTyped(event.currentTarget.value)}
        />
      </form>
    </search>
  )
}

const help = (
  <p>
    Search for the beginning of a name, a shop’s name or an email address, or for a pickup code, a
    tracking number or an order number. You can also enter the words of a product, a payment
    reference, or the ID of a product, a payout run or a payout.
  </p>
)

export function SearchPage() {
  const sought = useSought()
  return (
    <>
      <Heading title={sought ? `Results for “${isolated(sought)}”` : 'Search'} />
      {sought ? (
        <Results key={sought} sought={sought} />
      ) : (
        <Empty icon={Search} title="What are you looking for?">
          {help}
        </Empty>
      )}
    </>
  )
}

/** A bank's statement names a payout by its id, maybe in small letters. */
async function findPayouts(sought: string): Promise<readonly ManagedPayoutBody[]> {
  const id = sought.toUpperCase()
  const key = runIdPattern.test(id) ? { runId: id } : parsePayoutId(id)
  // Any word of ten letters looks like a run, and must be found without the ledger, too.
  return (key && (await call('GET /v1/payouts', key).catch(() => undefined)))?.items ?? []
}

function Results({ sought }: { readonly sought: string }) {
  const found = useView(sought, async () => {
    const text = sought.replace(/^(?:order +#?|#)(\d+)$/i, '$1')
    const [others, payouts] = await Promise.all([
      call('GET /v1/search', { text }),
      findPayouts(sought),
    ])
    return { ...others, payouts }
  })
  return <Loaded from={found}>{(value) => <Found {...value} />}</Loaded>
}

type All = FoundBody & { readonly payouts: readonly ManagedPayoutBody[] }

function Found({ accounts, items, purchases, orders, payouts, hasMore, missing }: All) {
  const kinds = Object.entries({
    Accounts: accounts.map(accountRow),
    Purchases: purchases.map(purchaseRow),
    Orders: orders.map(orderRow),
    Payouts: payouts.map((payout) => payoutRow(payout)),
    Products: items.map(itemRow),
  }).filter(([, rows]) => rows.length > 0)
  return (
    <>
      <Missing sentences={missing} />
      {hasMore && (
        <Notice tone="plain">
          There are more results than these. Enter more of the name, or an email address.
        </Notice>
      )}
      {kinds.length === 0 && (
        <Empty icon={SearchX} title="No results">
          {help}
        </Empty>
      )}
      {kinds.map(([title, rows]) => (
        <Card key={title} title={title}>
          <ul class="lines">{rows}</ul>
        </Card>
      ))}
    </>
  )
}
