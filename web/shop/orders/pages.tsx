/** The buyer's one history: purchases, each with its orders. And the page of a single purchase. */
import { Package } from 'lucide-preact'
import { useEffect, useState } from 'preact/hooks'
import { useLocation } from 'preact-iso/router'
import type { PurchaseBody } from '../../../buyer/api.ts'
import { isOpen } from '../../../common/purchase-states.ts'
import { NeedsAccount } from '../../kit/account.tsx'
import { EmailHint, OtherOrders } from '../../kit/account/email.tsx'
import { Button, Empty, Notice } from '../../kit/components.tsx'
import { Heading, NotFound } from '../../kit/frame.tsx'
import { Loaded, type Loading } from '../../kit/loading.tsx'
import { ReceiptPage } from '../../kit/receipt/page.tsx'
import { hasCode } from '../../kit/words.ts'
import { buyer, session } from '../buyer.ts'
import { BoughtTogether } from '../items.tsx'
import { justBegun, Unpaid } from '../paying/unpaid.tsx'
import { pageSize, useHistory, useOrdersOf, usePurchase } from './following.ts'
import { PurchaseCard, unpaidEndOf } from './purchase.tsx'

export function OrdersPage() {
  return (
    <NeedsAccount session={session} title="Your orders" reason="Log in to see your orders.">
      <div class="stack wide column">
        <Heading title="Your orders">
          <a href="/addresses">Your addresses</a>
        </Heading>
        <OtherOrders session={session} />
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
          <Empty icon={Package} title="No orders yet">
            <a class="button primary" href="/">
              Start shopping
            </a>
          </Empty>
        ) : (
          <>
            <Purchases purchases={items} from={history} orders={orders} />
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

type PurchasesProps = {
  readonly purchases: readonly PurchaseBody[]
  readonly from: Loading<unknown>
  readonly orders: ReturnType<typeof useOrdersOf>
  readonly isAlone?: boolean
}

function Purchases({ purchases, from, orders, isAlone = false }: PurchasesProps) {
  const reload = (): void => {
    from.reload()
    orders.reload()
  }
  return (
    <>
      {(from.error ?? orders.error) !== undefined && (
        <Notice tone="warning">
          We cannot update your orders right now. This page keeps trying.
        </Notice>
      )}
      {purchases.map((purchase) => (
        <PurchaseCard key={purchase.id} {...{ purchase, orders, isAlone }} onChange={reload} />
      ))}
    </>
  )
}

export function OrderReceiptPage({ id }: { readonly id: string }) {
  return (
    <NeedsAccount session={session} title="Your receipt" reason="Log in to see this receipt.">
      <ReceiptPage
        id={id}
        load={(orderId) => session.call(() => buyer.receipt(orderId))}
        back={{ href: '/orders', text: 'Back to your orders' }}
      />
    </NeedsAccount>
  )
}

export function PurchasePage({ id }: { readonly id: string }) {
  // The provider's payment page sends the buyer back with `?paid`.
  const seemsPaid = 'paid' in useLocation().query
  const reason = seemsPaid
    ? 'Your order is being processed, so you need not pay again. Log in to see it.'
    : 'Log in to see this order.'
  return (
    <NeedsAccount session={session} title="Your order" reason={reason}>
      <Outcome key={id} id={id} seemsPaid={seemsPaid} />
    </NeedsAccount>
  )
}

const headings: Partial<Record<PurchaseBody['state'], string>> = {
  queued: 'You are in the queue',
  review: 'We are reviewing your order',
  completed: 'Order confirmed',
}

function headingOf(purchase: PurchaseBody, seemsPaid: boolean): string | undefined {
  if (purchase.payment !== undefined && !seemsPaid) return 'Your order is not paid yet'
  // Those words do not fit once some of it has been given back.
  if (purchase.refunds.length > 0) return undefined
  return unpaidEndOf(purchase)?.heading ?? headings[purchase.state]
}

function Outcome({ id, seemsPaid }: { readonly id: string; readonly seemsPaid: boolean }) {
  const loading = usePurchase(id, seemsPaid)
  // Whoever has left the queue's page must not be led away on a later visit.
  useEffect(
    () => () => {
      justBegun.value = undefined
    },
    [],
  )
  const { value, error } = loading
  const orders = useOrdersOf(value ? [value] : [])
  if (hasCode(error, 'INVALID_ARGUMENT')) return <NotFound />
  if (hasCode(error, 'PURCHASE_NOT_FOUND')) {
    return (
      <>
        <OtherOrders session={session} />
        <NotFound />
      </>
    )
  }
  return (
    <div class="stack wide column">
      <Heading title={(value && headingOf(value, seemsPaid)) ?? 'Your order'} />
      <Loaded from={loading}>
        {(purchase) => (
          <>
            {purchase.payment ? (
              <Unpaid
                {...{ purchase, seemsPaid }}
                payment={purchase.payment}
                onChange={loading.reload}
              />
            ) : (
              isOpen(purchase.state) && <Progress purchase={purchase} />
            )}
            <Purchases purchases={[purchase]} from={loading} orders={orders} isAlone />
            {purchase.state !== 'failed' && !purchase.payment && (
              <EmailHint session={session}>
                {purchase.paysAtPickup
                  ? 'to hear when your order is ready.'
                  : 'to get shipping updates.'}
              </EmailHint>
            )}
            <div class="row">
              <Onward purchase={purchase} />
              <a href="/orders">View all orders</a>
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

function Onward({ purchase }: Props) {
  if (purchase.payment !== undefined) return null
  const isBack = purchase.state === 'failed' && unpaidEndOf(purchase) !== undefined
  return (
    <a class="button primary" href={isBack ? '/cart' : '/'}>
      {isBack ? 'Back to your cart' : 'Continue shopping'}
    </a>
  )
}

const steps: Partial<Record<PurchaseBody['state'], string>> = {
  reserved: 'We are waiting for the payment service.',
  unpaid: 'We are waiting for the payment service.',
  approved: 'We are waiting for the payment service.',
  paid: 'Payment received. We are confirming your order.',
  releasing: 'It cannot be completed, and is being cancelled.',
}

function Progress({ purchase }: Props) {
  const { state, place, card, paysAtPickup } = purchase
  // Without a card, the buyer has yet to pay on the provider's page.
  const isBeforePayment =
    card.last4 === '' &&
    !paysAtPickup &&
    ['pending', 'queued', 'admitted', 'reserved'].includes(state)
  const goesOn = isBeforePayment
    ? 'Keep this page open: the payment is next.'
    : 'We keep processing your order even if you close this page.'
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
        We will review it shortly. Your items are reserved for you, and you pay only if it goes
        through. {goesOn}
      </Notice>
    )
  }
  if (unpaidEndOf(purchase) !== undefined) {
    return <Notice tone="plain">Your cart is free again in a moment.</Notice>
  }
  return (
    <Notice tone="plain">
      {(!paysAtPickup && steps[state]) || 'This takes longer than usual.'} {goesOn}
    </Notice>
  )
}
