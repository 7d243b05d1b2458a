/** The page that the desk opens on: what has to be shipped. Its other tabs list ended orders. */
import { Printer, X } from 'lucide-preact'
import { useState } from 'preact/hooks'
import { useLocation } from 'preact-iso/router'
import { isTooOld } from '../../../roles/api/api-problem.ts'
import { toPack, waitingReturns } from '../../../roles/api/order-progress.ts'
import type { OrderBody } from '../../../roles/api/orders.ts'
import { Button, Choice, Notice } from '../../kit/components.tsx'
import { Heading } from '../../kit/frame.tsx'
import { Loaded } from '../../kit/loading.tsx'
import { moneyText } from '../../kit/market.ts'
import { OrderBadges, unitsText } from '../../kit/orders.tsx'
import { isolated, timeText } from '../../kit/words.ts'
import { BalanceLink, Obstacle, useBalance } from '../money/summary.tsx'
import { LiveBadge } from '../overview.tsx'
import { updates, seller } from '../seller.ts'
import { LiveList } from '../stores/live-list.tsx'
import { OrderCard, type Task, TaskDialog } from './card.tsx'
import { parcelText } from './facts.tsx'
import { NothingToShip, RemainingSteps } from './first-steps.tsx'
import { type Inbox, inbox, loadOlder, warnings } from './inbox.ts'

const tabs = [
  ['open', 'To ship'],
  ['shipped', 'Shipped'],
  ['cancelled', 'Cancelled'],
] as const

export function OrdersPage() {
  const { query, route } = useLocation()
  const [tab] = tabs.find(([state]) => state === query.state) ?? tabs[0]
  const balance = useBalance().value
  const canPrint = inbox().value?.orders.some((order) => toPack(order).length > 0)
  return (
    <>
      <Heading title="Your orders">
        <LiveBadge />
      </Heading>
      <RemainingSteps />
      <div class="row spread">
        <Choice
          label="Which orders"
          value={tab}
          options={tabs}
          onChange={(state) => route(state === 'open' ? '/' : `/?state=${state}`)}
        />
        <div class="row">
          {balance && <BalanceLink balance={balance} />}
          {tab === 'open' && canPrint && (
            <a class="button" href="/slips">
              <Printer size={18} /> All packing slips
            </a>
          )}
        </div>
      </div>
      <Warnings />
      {balance && balance.available.amount > 0 && balance.payoutObstacle !== 'suspended' && (
        <Obstacle balance={balance} />
      )}
      {tab === 'open' ? <ToShip /> : <Ended key={tab} state={tab} />}
    </>
  )
}

export function Warnings() {
  return (
    <>
      {warnings.value.map((warning) => {
        const dismiss = () => {
          warnings.value = warnings.value.filter((one) => one !== warning)
        }
        return (
          <Notice
            key={warning}
            tone="bad"
            action={<Button look="quiet" icon={X} label="Dismiss" onClick={dismiss} />}
          >
            {warning.text} <a href={`/orders/${warning.id}`}>See the order.</a>
          </Notice>
        )
      })}
    </>
  )
}

function ToShip() {
  const [task, setTask] = useState<Task>()
  const waiting = inbox()
  if (waiting.value === undefined && isTooOld(waiting.error)) {
    return (
      <Notice tone="plain">
        The marketplace is being upgraded, and shows orders when that is done.{' '}
        <a href="/items">Go to your items.</a>
      </Notice>
    )
  }
  return (
    <>
      {task && <TaskDialog task={task} onClose={() => setTask(undefined)} />}
      {waiting.value !== undefined && waiting.error !== undefined && (
        <Notice tone="warning">This list may be out of date. The page keeps trying.</Notice>
      )}
      <Loaded from={waiting}>{(value) => <Sections {...value} onTask={setTask} />}</Loaded>
    </>
  )
}

const sections = [
  'Waiting for your answer',
  'To pack',
  'With your stores',
  'Returns under way',
] as const

function sectionOf(order: OrderBody): (typeof sections)[number] {
  const returns = waitingReturns(order)
  if (order.isRestored || returns.some(({ stage }) => !stage)) return 'Waiting for your answer'
  if (toPack(order).length > 0) return 'To pack'
  return returns.length > 0 ? 'Returns under way' : 'With your stores'
}

function Sections({ orders, hasOlder, onTask }: Inbox & { readonly onTask: (task: Task) => void }) {
  if (orders.length === 0 && !hasOlder) return <NothingToShip />
  return (
    <>
      {hasOlder && (
        <Notice tone="warning" action={<Button onClick={loadOlder}>Show older ones</Button>}>
          These are only the newest {orders.length} orders that wait.
        </Notice>
      )}
      {sections.map((name) => {
        const own = orders.filter((order) => sectionOf(order) === name)
        if (own.length === 0) return null
        return (
          <section key={name} class="stack" aria-label={name}>
            <h2>
              {name} <span class="muted">({own.length})</span>
            </h2>
            {own.map((order) => (
              <OrderCard key={order.id} order={order} onTask={onTask} title={titleOf(order)} />
            ))}
          </section>
        )
      })}
    </>
  )
}

const titleOf = ({ id }: OrderBody) => (
  <h3>
    <a href={`/orders/${id}`}>Order {id}</a>
  </h3>
)

function Ended({ state }: { readonly state: 'shipped' | 'cancelled' }) {
  return (
    <div class="card stack">
      <LiveList<OrderBody>
        version={String(updates.orders.value)}
        firstPage={(query) => seller.listOrders({ ...query, state })}
        whenEmpty={`You have no ${state} orders.`}
      >
        {(order) => <EndedOrder key={order.id} order={order} />}
      </LiveList>
    </div>
  )
}

function EndedOrder({ order }: { readonly order: OrderBody }) {
  const { id, address, shipments, total, refunded, placedAt } = order
  const facts = [
    timeText(placedAt),
    ...shipments.slice(-1).map((shipment) => parcelText(order, shipment)),
    ...(refunded.amount > 0 ? [`${moneyText(refunded)} refunded`] : []),
  ]
  return (
    <li class="stack tight">
      <div class="sale">
        <div class="row">
          <a href={`/orders/${id}`}>
            <strong>Order {id}</strong>
          </a>
          <OrderBadges order={order} />
        </div>
        <strong class="figure">{moneyText(total)}</strong>
      </div>
      {unitsText(order, order.lines)}
      {address && ` for ${isolated(address.name)}, ${isolated(address.city)}`}
      <small class="muted">{facts.join(' · ')}</small>
    </li>
  )
}
