/** The receipts that the seller's tills have reported, with their voids and returns. */
import { useEffect, useState } from 'preact/hooks'
import { keptOf, type ReceiptBody } from '../../../common/stores.ts'
import { Badge, Select } from '../../kit/components.tsx'
import { useLoad } from '../../kit/loading.tsx'
import { moneyText } from '../../kit/market.ts'
import { counted, timeText } from '../../kit/words.ts'
import { seller, session } from '../seller.ts'
import { LiveList } from './live-list.tsx'

const REFRESH_MS = 3_000
/** The online sales stand below. */
const PAGE_LIMIT = 10

/** Shows nothing to a seller without stores. */
export function CounterSales() {
  const [chosen, setChosen] = useState<string>()
  const stores = useLoad('', () => session.call(() => seller.listStores()))
  const [all, setAll] = useState(stores.value)
  // Receipts are not in the feed. The last report of a store tells when there are new ones.
  useEffect(() => {
    if (stores.value) setAll(stores.value)
    const isIdle = stores.isBusy || stores.value?.length === 0
    const timer = isIdle ? undefined : setTimeout(stores.reload, REFRESH_MS)
    return () => clearTimeout(timer)
  }, [stores.isBusy])
  const store = all?.find(({ id }) => String(id) === chosen) ?? all?.[0]
  if (all === undefined || store === undefined) return null
  return (
    <section class="card stack" aria-label="In-store sales">
      <div class="row spread">
        <h2>In-store sales</h2>
        <Select
          label="Store"
          value={String(store.id)}
          options={all.map(({ id, name }) => [String(id), name])}
          onChange={setChosen}
        />
      </div>
      <LiveList
        key={store.id}
        version={`${store.lastReport} ${store.heardAt}`}
        firstPage={() => seller.listReceipts(store.id, { limit: PAGE_LIMIT })}
        whenEmpty="Its till has not reported any sale."
        summary={(receipts, hasMore) => (
          <strong class="row spread">
            Total of {hasMore && 'the latest '}
            {counted(receipts.length, 'receipt')}
            <span class="figure">
              {moneyText({ amount: receipts.reduce((sum, one) => sum + keptOf(one), 0) })}
            </span>
          </strong>
        )}
      >
        {(receipt) => <Receipt key={`${receipt.number} ${receipt.id}`} receipt={receipt} />}
      </LiveList>
    </section>
  )
}

function Receipt({ receipt }: { readonly receipt: ReceiptBody }) {
  const { number, soldAt, lines, isVoid } = receipt
  return (
    <li class="stack tight">
      <div class="sale">
        <span>
          Receipt {number} {isVoid && <Badge tone="warning">Void</Badge>}
        </span>
        <strong class="figure">{moneyText({ amount: keptOf(receipt) })}</strong>
      </div>
      <small class="muted">{timeText(soldAt)}</small>
      {lines.map(({ itemId, name, quantity, price, returned }) => (
        <small key={itemId} class="muted">
          {quantity} × <bdi>{name}</bdi> at {moneyText(price)}{' '}
          {returned && !isVoid && <Badge>{returned} returned</Badge>}
        </small>
      ))}
    </li>
  )
}
