/** The seller's sales, as they happen. */
import { ReceiptText } from 'lucide-preact'
import type { SaleBody } from '../../seller/api.ts'
import { Empty } from '../kit/components.tsx'
import { Heading } from '../kit/frame.tsx'
import { Loaded, Paged, useLoad } from '../kit/loading.tsx'
import { moneyText, timeText } from '../kit/market.ts'
import { LiveBadge, Rating } from './overview.tsx'
import { news, seller, session } from './seller.ts'

function useSales(limit: number) {
  return useLoad(String(news.sales.value), () => session.call(() => seller.listSales({ limit })))
}

export function SalesPage() {
  const sales = useSales(50)
  return (
    <>
      <Heading title="Your sales">
        <LiveBadge />
      </Heading>
      <Rating />
      <Loaded from={sales}>
        {(first) => (
          <Paged
            first={first}
            nextPage={(next) => session.call(() => seller.nextPage<SaleBody>(next))}
          >
            {(all) =>
              all.length === 0 ? (
                <Empty icon={ReceiptText} title="Nothing is sold yet">
                  <p>A sale shows up here the moment it happens.</p>
                </Empty>
              ) : (
                <div class="card">
                  <Sales sales={all} />
                </div>
              )
            }
          </Paged>
        )}
      </Loaded>
    </>
  )
}

/** For the side of another page. */
export function LatestSales() {
  const sales = useSales(6)
  return (
    <section class="card stack" aria-label="Latest sales">
      <div class="row spread">
        <h2>Latest sales</h2>
        <LiveBadge />
      </div>
      <Loaded from={sales}>
        {({ items }) =>
          items.length === 0 ? (
            <p class="muted">A sale shows up here the moment it happens.</p>
          ) : (
            <Sales sales={items} />
          )
        }
      </Loaded>
    </section>
  )
}

function Sales({ sales }: { readonly sales: readonly SaleBody[] }) {
  return (
    <ul class="lines">
      {sales.map(({ purchaseId, itemId, name, quantity, price, soldAt }) => (
        <li key={`${purchaseId} ${itemId}`} class="sale">
          <bdi>{name}</bdi>
          <strong class="figure">{moneyText({ amount: price.amount * quantity })}</strong>
          <small class="muted">{timeText(soldAt)}</small>
          <small class="muted figure">
            {quantity} × {moneyText(price)}
          </small>
        </li>
      ))}
    </ul>
  )
}
