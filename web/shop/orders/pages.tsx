/** The buyer's one history: purchases, each with its orders. And the page of a single purchase. */
import { Package } from 'lucide-preact'
import { useState } from 'preact/hooks'
import type { PurchaseBody } from '../../../buyer/api.ts'
import { isOpen } from '../../../common/purchase-states.ts'
import { NeedsAccount } from '../../kit/account.tsx'
import { EmailHint } from '../../kit/account/email.tsx'
import { Button, Empty, Notice } from '../../kit/components.tsx'
import { Heading, NotFound } from '../../kit/frame.tsx'
import { Loaded, type Loading } from '../../kit/loading.tsx'
import { hasCode } from '../../kit/words.ts'
import { session } from '../buyer.ts'
import { BoughtTogether } from '../items.tsx'
import { pageSize, useHistory, useOrdersOf, usePurchase } from './following.ts'
import { Receipt } from './receipt.tsx'

export function OrdersPage() {
  return (
    <NeedsAccount
      session={session}
      title="Your orders"
      reason="Log in to see what you have bought."
    >
      <div class="stack wide column">
        <Heading title="Your orders">
          <a href="/addresses">Your addresses</a>
        </Heading>
        <History />
      </div>
    </NeedsAccount>
  )
}

function History() {
  const [count, setCount] = useState(pageSize)
  const history = useHistory(count)
  const orders = useOrdersOf(history.value?.items ?? [])
  return (
    <Loaded from={history}>
      {({ items, next }) =>
        items.length === 0 ? (
          <Empty icon={Package} title="You have not bought anything yet">
            <a class="button primary" href="/">
              Look around
            </a>
          </Empty>
        ) : (
          <>
            <Receipts purchases={items} from={history} orders={orders} />
            {next !== null && (
              <div class="row centred">
                <Button isBusy={items.length < count} onClick={() => setCount(count + pageSize)}>
                  Show more
                </Button>
              </div>
            )}
          </>
        )
      }
    </Loaded>
  )
}

type ReceiptsProps = {
  readonly purchases: readonly PurchaseBody[]
  readonly from: Loading<unknown>
  readonly orders: ReturnType<typeof useOrdersOf>
}

function Receipts({ purchases, from, orders }: ReceiptsProps) {
  const reload = (): void => {
    from.reload()
    orders.reload()
  }
  return (
    <>
      {(from.error ?? orders.error) !== undefined && (
        <Notice tone="warning">
          The latest news of your orders cannot be had at the moment. This page keeps trying.
        </Notice>
      )}
      {purchases.map((purchase) => (
        <Receipt key={purchase.id} purchase={purchase} orders={orders} onChange={reload} />
      ))}
    </>
  )
}

export function PurchasePage({ id }: { readonly id: string }) {
  return (
    <NeedsAccount session={session} title="Your purchase" reason="Log in to see this purchase.">
      <Outcome key={id} id={id} />
    </NeedsAccount>
  )
}

const headings: Partial<Record<PurchaseBody['state'], string>> = {
  queued: 'You are in the queue',
  review: 'We are checking your purchase',
  completed: 'Thank you. It is yours.',
}

function Outcome({ id }: { readonly id: string }) {
  const loading = usePurchase(id)
  const { value, error } = loading
  const orders = useOrdersOf(value ? [value] : [])
  if (hasCode(error, 'PURCHASE_NOT_FOUND') || hasCode(error, 'INVALID_ARGUMENT'))
    return <NotFound />
  // Those words do not fit once some of it has been given back.
  const heading = value?.refunds.length === 0 ? headings[value.state] : undefined
  return (
    <div class="stack wide column">
      <Heading title={heading ?? 'Your purchase'} />
      <Loaded from={loading}>
        {(purchase) => (
          <>
            {isOpen(purchase.state) && <Progress purchase={purchase} />}
            <Receipts purchases={[purchase]} from={loading} orders={orders} />
            {purchase.state !== 'failed' && (
              <EmailHint session={session}>to hear when your parcels leave.</EmailHint>
            )}
            <div class="row">
              <a class="button primary" href="/">
                Go on shopping
              </a>
              <a href="/orders">All your orders</a>
            </div>
            {purchase.state === 'completed' && (
              <BoughtTogether itemIds={purchase.lines.map(({ itemId }) => itemId)} />
            )}
          </>
        )}
      </Loaded>
    </div>
  )
}

type Props = { readonly purchase: PurchaseBody }

const steps: Partial<Record<PurchaseBody['state'], string>> = {
  reserved: 'We are waiting for the payment service.',
  approved: 'We are waiting for the payment service.',
  paid: 'You have paid. We are recording the sale.',
  releasing: 'It cannot be completed, and is being cancelled.',
}

function Progress({ purchase: { state, place } }: Props) {
  const goesOn = 'The purchase goes on even if you close this page.'
  if (state === 'queued') {
    return (
      <Notice tone="plain">
        Many people are buying right now. <strong>Your place is {place?.toLocaleString()}.</strong>{' '}
        You pay only if your items are still there when it is your turn. {goesOn}
      </Notice>
    )
  }
  if (state === 'review') {
    return (
      <Notice tone="plain">
        Somebody will look at it shortly. Your items are set aside for you, and you pay only if it
        goes through. {goesOn}
      </Notice>
    )
  }
  return (
    <Notice tone="plain">
      {steps[state] ?? 'This takes longer than usual.'} {goesOn}
    </Notice>
  )
}
