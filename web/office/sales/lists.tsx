/** The lists of purchases and orders. */
import { Hourglass, ReceiptText, ShieldCheck, Truck } from 'lucide-preact'
import { useLocation } from 'preact-iso/router'
import { patienceMs } from '../../../common/orders/orders.ts'
import { DAY_MS } from '../../../common/time.ts'
import type { ManagedOrderBody, ManagedPurchaseBody } from '../../../office/api/bodies.ts'
import { Badge, Empty } from '../../kit/components.tsx'
import { moneyText } from '../../kit/market.ts'
import { OrderBadges } from '../../kit/orders.tsx'
import { abridged, isolated, timeText } from '../../kit/words.ts'
import { call, site } from '../office.ts'
import { countOf } from '../overview/waiting.tsx'
import { Entry, List, type Tab, Tabbed } from '../parts/layout.tsx'
import { Party, PurchaseLink, Seller } from '../parts/links.tsx'
import { LostPayments } from './lost-payments.tsx'
import { Problems } from './problems.tsx'
import { limitText, stateOf } from './words.ts'
import { Hold } from './screening.tsx'

const purchaseLists = [
  {
    name: 'purchases',
    text: 'Purchases',
    which: 'all',
    icon: ReceiptText,
    title: 'Nobody has bought anything yet',
    hint: 'Each checkout shows up here, also those that have failed.',
  },
  {
    name: 'reviews',
    text: 'To review',
    which: 'review',
    icon: ShieldCheck,
    title: 'No purchase waits for a review',
    hint: 'When a screening rule asks for a review, the purchase waits here until you decide.',
  },
  {
    name: 'screened',
    text: 'Screened',
    which: 'screened',
    icon: ShieldCheck,
    title: 'No screening rule has fired yet',
    hint: 'Each purchase for which a rule has fired shows up here, with its outcome.',
  },
  {
    name: 'unpaid',
    text: 'Not paid yet',
    which: 'unpaid',
    icon: Hourglass,
    title: 'No purchase waits for its payment',
    hint: 'A purchase waits here, with its items, while its buyer is on Stripe’s page.',
  },
] as const

export function SalesPage() {
  const { query } = useLocation()
  const purchases = purchaseLists.map(({ name, text, which, icon, title, hint }) => ({
    name,
    text,
    count: which === 'review' ? countOf('reviews') : 0,
    content: (
      <List
        load={() => call('GET /v1/purchases', { which })}
        row={purchaseRow}
        empty={
          <Empty {...{ icon, title }}>
            <p>{hint}</p>
          </Empty>
        }
      />
    ),
  }))
  const orders = (
    <List
      load={() => call('GET /v1/orders')}
      row={orderRow}
      empty={
        <Empty icon={Truck} title="There are no orders yet">
          <p>A purchase makes one order for each of its sellers. The latest show up here.</p>
        </Empty>
      }
    />
  )
  const problems = {
    name: 'problems',
    text: 'At Stripe',
    count: countOf('paymentProblems'),
    content: <Problems />,
  }
  const waiting = {
    name: 'waiting',
    text: 'To decide',
    count: countOf(...waitingOrders.map(({ counted }) => counted)),
    content: <WaitingOrders />,
  }
  const lost = {
    name: 'lost',
    text: 'Lost payments',
    count: countOf('lostPayments'),
    content: <LostPayments />,
  }
  const tabs = [
    { name: 'orders', text: 'Orders', content: orders },
    waiting,
    // Most marketplaces never have one.
    ...(lost.count > 0 || query.show === lost.name ? [lost] : []),
    ...purchases,
    problems,
  ]
  const isShown = ({ name }: Tab): boolean =>
    site.paymentProvider === 'stripe' || !['unpaid', 'problems'].includes(name)
  return <Tabbed title="Sales" tabs={tabs.filter(isShown)} />
}

const days = (ms: number): string => `${ms / DAY_MS} days`

const waitingOrders = [
  {
    waiting: 'claim',
    counted: 'claims',
    title: 'Returns',
    none: `No return is appealed, unanswered for ${days(patienceMs.operator)}, or accepted ${days(patienceMs.wayBack)} ago.`,
  },
  {
    waiting: 'late',
    counted: 'lateOrders',
    title: 'Late orders',
    none: `No order has been open for ${days(patienceMs.operator)}.`,
  },
  {
    waiting: 'refund',
    counted: 'failedRefunds',
    title: 'Unpaid refunds',
    none: 'No refund has failed, or is still to be handed back.',
  },
  {
    waiting: 'dispute',
    counted: 'lostDisputes',
    title: 'Lost disputes, and refunds made at Stripe',
    none: 'No lost dispute waits for a decision.',
  },
] as const

function WaitingOrders() {
  return (
    <div class="stack wide">
      {waitingOrders.map(({ waiting, title, none }) => (
        <section key={waiting} class="stack" aria-label={title}>
          <h2>{title}</h2>
          <List
            load={() => call('GET /v1/orders', { waiting })}
            row={orderRow}
            empty={<p class="muted">{none}</p>}
          />
        </section>
      ))}
    </div>
  )
}

/** `2 × Shirt and 3 more`. */
function goodsText(lines: ManagedPurchaseBody['lines'] | ManagedOrderBody['lines']): string {
  const [first, ...others] = lines
  if (first === undefined) return 'Nothing'
  const text = `${first.quantity} × ${isolated(abridged(first.name ?? `item ${first.itemId}`))}`
  return others.length === 0 ? text : `${text} and ${others.length} more`
}

export function PurchaseBadge({ purchase }: { readonly purchase: ManagedPurchaseBody }) {
  const { text, tone } = stateOf(purchase)
  return <Badge tone={tone}>{text}</Badge>
}

export function purchaseRow(purchase: ManagedPurchaseBody) {
  const { id, lines, buyer, total, screening, createdAt } = purchase
  return (
    <Entry
      key={id}
      title={<PurchaseLink id={id}>{goodsText(lines)}</PurchaseLink>}
      about={
        <>
          {timeText(createdAt)} · bought by <Party account={buyer} />
        </>
      }
      end={
        <>
          <PurchaseBadge purchase={purchase} />
          <strong class="figure">{moneyText(total)}</strong>
        </>
      }
    >
      {screening && (
        <small>
          <bdi>{screening.why}</bdi> {screening.limit && limitText(screening.limit)}
        </small>
      )}
      {purchase.hold && <Hold hold={purchase.hold} />}
    </Entry>
  )
}

export function orderRow(order: ManagedOrderBody) {
  const { id, lines, buyer, boughtAt, total, placedAt } = order
  return (
    <Entry
      key={id}
      title={
        <a href={`/orders/${id}`}>
          Order {id}: {goodsText(lines)}
        </a>
      }
      about={
        <>
          {timeText(placedAt)} · from <Seller of={order} /> to{' '}
          <Party account={buyer} partner={boughtAt} />
        </>
      }
      end={
        <>
          <OrderBadges order={order} />
          <strong class="figure">{moneyText(total)}</strong>
        </>
      }
    />
  )
}
