/**
 * What the stores have to deliver. Most are parts of orders, and link to these. Sales at the portals
 * and of releases up to 0.2.0 have no order, so they are ended here.
 */
import { useState } from 'preact/hooks'
import {
  openOrderStates,
  type OrderEnding,
  orderNumber,
  type StoreBody,
  type StoreOrderBody,
  type StoreOrderState,
} from '../../../common/stores.ts'
import { whereIs } from '../../../seller/api/store-words.ts'
import { Badge, Button, Choice, Dialog, Notice, type Tone } from '../../kit/components.tsx'
import { toastProblem } from '../../kit/frame.tsx'
import { useAction } from '../../kit/loading.tsx'
import { useRestock } from '../../kit/refunds/restock.tsx'
import { isolated, listed, timeText } from '../../kit/words.ts'
import { seller, session } from '../seller.ts'
import { LiveList } from './live-list.tsx'

const tones: Readonly<Record<StoreOrderState, Tone>> = {
  waiting: 'warning',
  offered: 'plain',
  accepted: 'plain',
  delivered: 'good',
  warehouse: 'warning',
  refunding: 'bad',
  cancelled: 'bad',
}

const choices = [
  ['all', 'All'],
  ['open', 'Open'],
] as const

type Props = {
  readonly stores: readonly StoreBody[]
  readonly round: number
  readonly onChange: () => void
}

export function Orders({ stores, round, onChange }: Props) {
  const { run } = useAction(toastProblem)
  const [cancelling, setCancelling] = useState<StoreOrderBody>()
  const end = (id: number, state: OrderEnding, how?: Cancelling) =>
    run(async () => {
      await session
        .require(() => seller.endOrder(id, state, how))
        .finally(() => setCancelling(undefined))
      onChange()
    })
  const [show, setShow] = useState<'all' | 'open'>('all')
  const nameOf = (id: number): string => isolated(stores.find((one) => one.id === id)?.name ?? '')
  return (
    <section class="card stack" aria-label="Deliveries">
      <div class="row spread">
        <h2>Deliveries</h2>
        <Choice
          label="Which deliveries"
          value={show}
          options={choices}
          onChange={(value) => setShow(value as typeof show)}
        />
      </div>
      {cancelling && (
        <CancelDialog
          order={cancelling}
          onCancel={(how) => end(cancelling.id, 'cancelled', how)}
          onClose={() => setCancelling(undefined)}
        />
      )}
      <LiveList<StoreOrderBody>
        version={`${round} ${show}`}
        firstPage={(query) => seller.listStoreOrders({ ...query, show })}
        whenEmpty="A delivery shows up here when somebody buys a product that your stores have in stock."
      >
        {(order) => (
          <li key={order.id} class="stack tight">
            <div class="row spread">
              <strong>
                {order.orderId === undefined ? (
                  `Order ${order.id}`
                ) : (
                  <a href={`/orders/${order.orderId}`}>Order {orderNumber(order)}</a>
                )}
              </strong>
              <Badge tone={tones[order.state]}>{whereIs(order, nameOf)}</Badge>
            </div>
            {listed(order.lines.map(({ quantity, name }) => `${quantity} × ${isolated(name)}`))}
            <small class="muted">
              {timeText(order.placedAt)}.{' '}
              {order.passedBy.length > 0 && `Passed on by ${listed(order.passedBy.map(nameOf))}. `}
              {order.reason}
            </small>
            <Endings
              order={order}
              onEnd={(state) =>
                state === 'cancelled' ? setCancelling(order) : end(order.id, state)
              }
            />
          </li>
        )}
      </LiveList>
    </section>
  )
}

type Cancelling = { readonly force: boolean; readonly restock: boolean | undefined }

type CancelProps = {
  readonly order: StoreOrderBody
  readonly onCancel: (how: Cancelling) => void
  readonly onClose: () => void
}

function CancelDialog({ order, onCancel, onClose }: CancelProps) {
  const { restock, field } = useRestock('open')
  const force = order.state === 'accepted'
  return (
    <Dialog title={`Cancel order ${order.id}?`} onClose={onClose}>
      <p>Its buyer is refunded.</p>
      {field}
      {force && (
        <Notice tone="warning">
          A store has accepted it, and may have handed it over. It is safer if its cashier declines
          it.
        </Notice>
      )}
      <Button
        look="danger"
        isOff={restock === undefined}
        onClick={() => onCancel({ force, restock })}
      >
        Cancel and refund
      </Button>
    </Dialog>
  )
}

type EndingsProps = {
  readonly order: StoreOrderBody
  readonly onEnd: (state: OrderEnding) => void
}

/** A part of an order is shipped or cancelled on that order's page, where the address is. */
function Endings({ order: { id, orderId, state, isRestored }, onEnd }: EndingsProps) {
  const isAlone = orderId === undefined && openOrderStates.some((open) => open === state)
  if (!isAlone && !isRestored) return null
  const isOwn = state === 'warehouse'
  return (
    <div class="row">
      {(isOwn ? isAlone : isRestored) && (
        <Button onClick={() => onEnd('delivered')}>
          {isOwn ? 'I have delivered it' : 'It is delivered'}
        </Button>
      )}
      {isRestored && <Button onClick={() => onEnd('waiting')}>Not delivered: go on</Button>}
      {isAlone && (
        <Button look="quiet" onClick={() => onEnd('cancelled')}>
          Cancel order {id}
        </Button>
      )}
    </div>
  )
}
