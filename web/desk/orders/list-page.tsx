/** The page that the desk opens on: the table of orders, and what can be done to many at once. */
import { PackageCheck, Printer, SearchX, Truck, X } from 'lucide-preact'
import { useLayoutEffect, useState } from 'preact/hooks'
import { useLocation } from 'preact-iso/router'
import { orderLimits } from '../../../common/orders/orders.ts'
import type { OrderBody } from '../../../roles/api/orders.ts'
import type { SellerOrderQuery } from '../../../seller/api/orders.ts'
import { Button, Choice, Empty, Notice, Select } from '../../kit/components.tsx'
import { Heading, toast, toastProblem } from '../../kit/frame.tsx'
import { Loaded, useAction, useLoad } from '../../kit/loading.tsx'
import { BalanceLink, Obstacle, useBalance } from '../money/summary.tsx'
import { LiveBadge } from '../overview.tsx'
import { updates, session } from '../seller.ts'
import { Pager, SearchField, Toolbar } from '../table/controls.tsx'
import { oneOf, usePlace } from '../table/place.ts'
import { type Selection, SelectionBar, useSelection } from '../table/selection.tsx'
import { Table } from '../table/table.tsx'
import { OrderCard, type Task, TaskDialog } from './card.tsx'
import { orderColumns, type OrderRow } from './columns.tsx'
import {
  allThatMatch,
  ordersWith,
  pageOf,
  queryOf,
  SLIPS_MAX,
  usualSort,
  type View,
  views,
} from './find.ts'
import { NothingToShip, RemainingSteps } from './first-steps.tsx'
import { failure, noteShown, returnsCount, warnings } from './inbox.ts'
import { ReadyManyDialog } from './ready-many.tsx'
import { ShipManyDialog } from './ship-many.tsx'
import { FileButtons } from './tracking-file.tsx'

const PAGE_LIMIT = 50

const sorts = [
  ['oldest', 'Oldest first'],
  ['newest', 'Newest first'],
] as const

export function OrdersPage() {
  const balance = useBalance().value
  // The checklist asks for a bank account, and the banner tells of a suspension.
  const isTold = ['no_bank_account', 'suspended'].includes(balance?.payoutObstacle ?? '')
  return (
    <div class="table-area orders-page">
      <Heading title="Your orders">
        <LiveBadge />
        {balance && <BalanceLink balance={balance} />}
        <FileButtons />
      </Heading>
      <RemainingSteps />
      <Warnings />
      {balance && balance.available.amount > 0 && !isTold && <Obstacle balance={balance} />}
      <Orders />
    </div>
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

function Orders() {
  const place = usePlace({ state: 'open', sort: '', q: '' })
  const { cursor, values } = place
  const search = values.q.trim()
  const view = search === '' ? oneOf(views, values.state) : 'all'
  const sort = oneOf(sorts, values.sort || usualSort(view))
  const query = queryOf(view, sort, search)
  const key = `${place.key} ${cursor}`
  const list = useLoad(`${key} ${updates.orders.value}`, async () => {
    const load = () => pageOf({ ...query, cursor, limit: PAGE_LIMIT }, search)
    return { key, view, ...(await session.call(load)) }
  })
  useLayoutEffect(() => noteShown(list.value?.items ?? []), [list.value])
  const selection = useSelection<OrderRow>(place.key)
  const [task, setTask] = useState<Task>()
  const sorting = { value: sort, onChange: (sort: string) => place.change({ sort }) }
  return (
    <>
      {task && <TaskDialog task={task} onClose={() => setTask(undefined)} />}
      <Toolbar>
        <Choice
          label="Which orders"
          value={view}
          options={views.map(([value, text]) => [value, withCount(value, text)])}
          onChange={(state) => place.change({ state, sort: '', q: '' })}
        />
        <SearchField
          label="Search orders"
          placeholder="Name, pickup code or number"
          value={values.q}
          maxLength={100}
          onSearch={(q) => place.change({ q })}
        />
        <Select label="Sort" options={sorts} {...sorting} />
      </Toolbar>
      {list.value !== undefined && failure.value !== undefined && (
        <Notice tone="warning">This list may be out of date. The page keeps trying.</Notice>
      )}
      <Loaded from={list}>
        {({ items, view: shown, key: loaded }) => {
          if (items.length === 0) return <None view={shown} isNarrowed={!!(search || cursor)} />
          if (shown === 'returns') return <Cards orders={items} onTask={setTask} />
          return (
            <Table
              label="Orders"
              columns={orderColumns(setTask)}
              rows={items.map((order) => ({ id: String(order.id), order }))}
              nameOf={({ id }) => `order ${id}`}
              {...{ selection, sort: sorting, isStale: loaded !== key }}
            />
          )
        }}
      </Loaded>
      <Pager place={place} next={list.value?.next ?? null} isBusy={list.value?.key !== key} />
      <Actions {...{ selection, query }} hasMore={!!(cursor || list.value?.next)} />
    </>
  )
}

function withCount(view: View, text: string): string {
  return view === 'returns' && returnsCount() > 0 ? `${text} (${returnsCount()})` : text
}

function None({ view, isNarrowed }: { readonly view: View; readonly isNarrowed: boolean }) {
  if (view === 'open' && !isNarrowed) return <NothingToShip />
  return <Empty icon={SearchX} title={view === 'returns' ? 'No open returns' : 'No orders found'} />
}

type CardsProps = { readonly orders: readonly OrderBody[]; readonly onTask: (task: Task) => void }

/** A return has words to read and three answers, which no row has room for. */
function Cards({ orders, onTask }: CardsProps) {
  const titleOf = ({ id }: OrderBody) => (
    <h2>
      <a href={`/orders/${id}`}>Order {id}</a>
    </h2>
  )
  return (
    <>
      {orders.map((order) => (
        <OrderCard key={order.id} order={order} onTask={onTask} title={titleOf(order)} />
      ))}
    </>
  )
}

type ActionsProps = {
  readonly selection: Selection<OrderRow>
  readonly query: SellerOrderQuery
  readonly hasMore: boolean
}

function Actions({ selection, query, hasMore }: ActionsProps) {
  const { route } = useLocation()
  const [toShip, setToShip] = useState<readonly OrderBody[]>()
  const [toReady, setToReady] = useState<readonly OrderBody[]>()
  const { isBusy, run } = useAction(toastProblem)

  /** `act` gets them as they are now. */
  const withSelected = (most: number, act: (orders: readonly OrderBody[]) => unknown) => () =>
    run(async () => {
      const ids = selection.rows.map(({ order }) => order.id)
      const found = await session.require(() =>
        selection.isAll ? allThatMatch(query, most + selection.leftOutCount) : ordersWith(ids),
      )
      const orders = found.filter(({ id }) => selection.has({ id: String(id) }))
      if (orders.length === 0) return toast('No order is selected.')
      if (orders.length > most) toast(`These are the first ${most} of the selected orders.`)
      act(orders.slice(0, most))
    })

  const print = withSelected(SLIPS_MAX, (orders) => {
    selection.putAside()
    route(`/slips?orders=${orders.map(({ id }) => id)}`)
  })
  function close(isDone: boolean): void {
    setToShip(undefined)
    setToReady(undefined)
    if (isDone) selection.clear()
  }
  const hasPickups =
    (selection.isAll && query.delivery === 'pickup') ||
    selection.rows.some(({ order }) => order.pickup && order.state === 'open')
  return (
    <>
      {toShip && <ShipManyDialog orders={toShip} onClose={close} />}
      {toReady && <ReadyManyDialog orders={toReady} onClose={close} />}
      <SelectionBar selection={selection} thing="order" hasMore={hasMore}>
        <Button icon={Printer} isOff={isBusy} onClick={print}>
          Print packing slips
        </Button>
        {hasPickups && (
          <Button
            icon={PackageCheck}
            isOff={isBusy}
            onClick={withSelected(orderLimits.atOnce, setToReady)}
          >
            Mark as ready
          </Button>
        )}
        <Button
          look="primary"
          icon={Truck}
          isOff={isBusy}
          onClick={withSelected(orderLimits.atOnce, setToShip)}
        >
          Mark as shipped
        </Button>
      </SelectionBar>
    </>
  )
}
