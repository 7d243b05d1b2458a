/** The online orders that this store is offered or has accepted. */
import { PackageCheck } from 'lucide-preact'
import { useState } from 'preact/hooks'
import { orderNumber } from '../../common/stores.ts'
import type { FloorOrder } from '../../seller/till/floor.ts'
import type { OrderAction } from '../../seller/till/till.ts'
import {
  destinationOf,
  isNew,
  paymentText,
  restoredWarning,
  restText,
  type ShownOrder,
  type TillView,
} from '../../seller/till/view.ts'
import { Badge, Button, Dialog, Empty, Notice } from '../kit/components.tsx'
import { Heading, toast } from '../kit/frame.tsx'
import { useAction } from '../kit/loading.tsx'
import { isolated } from '../kit/words.ts'
import { act, clockText, moneyText, toastTrouble } from './till.ts'

export function OrdersPage({ view: { orders, status } }: { readonly view: TillView }) {
  return (
    <>
      <Heading title="Online orders" />
      {orders.length === 0 ? (
        <Empty icon={PackageCheck} title="There are no orders">
          <p>
            {status.isOnline
              ? 'An order shows up here when somebody buys online what this store has.'
              : 'This store gets no new orders while it is offline.'}
          </p>
        </Empty>
      ) : (
        <div class="orders">
          {orders.map((order) => (
            <Order key={order.offer} order={order} />
          ))}
        </div>
      )}
    </>
  )
}

function State({ order: { answerBy, isAccepting, isRestored } }: { readonly order: FloorOrder }) {
  if (isAccepting) return <Badge>Waits for the marketplace</Badge>
  if (answerBy === null) return <Badge tone="good">Accepted</Badge>
  if (isRestored) return <Badge tone="warning">Offered</Badge>
  return <Badge tone="warning">Answer by {clockText(answerBy)}</Badge>
}

function afterRefusal({ isRestored, delivery }: FloorOrder): string {
  if (isRestored) return 'Its seller then decides what becomes of it.'
  return delivery === 'pickup'
    ? 'Its seller brings the items from the warehouse. If it has none, its buyer is refunded.'
    : 'It goes to another store. If nobody else can deliver it, its buyer is refunded.'
}

function Destination({ order }: { readonly order: ShownOrder }) {
  const [heading, ...lines] = destinationOf(order)
  const rest = restText(order, isolated)
  const payment = paymentText(order, moneyText)
  return (
    <>
      <p class="destination">
        <strong>{heading}</strong>
        {lines.map((line) => (
          <bdi key={line}>{line}</bdi>
        ))}
      </p>
      {payment && <p class={order.toPay || order.isTest ? 'to-pay' : 'muted'}>{payment}</p>}
      {rest && <Notice tone="warning">{rest}</Notice>}
    </>
  )
}

function Order({ order }: { readonly order: ShownOrder }) {
  const { id, offer, lines, isAccepting, toPay } = order
  const number = orderNumber(order)
  // Neither can be undone, and the second tap on Accept would hit Hand over.
  const [asking, setAsking] = useState<'refuse' | 'hand-over'>()
  const { isBusy, run } = useAction(toastTrouble)
  const answer = (action: OrderAction, done?: string) =>
    run(async () => {
      await act('/v1/answers', { action, id, offer })
      const rest = action === 'hand-over' ? restText(order, isolated) : undefined
      if (rest) toast(`A part of order ${number} is ${done}. ${rest}`, 'warning')
      else if (done) toast(`Order ${number} is ${done}.`)
    })
  const isOffer = isNew(order)
  return (
    <article class="card stack" aria-label={`Order ${number}`}>
      <div class="row spread">
        <h2>Order {number}</h2>
        <State order={order} />
      </div>
      {lines.map(({ itemId, name, quantity }) => (
        <p key={itemId}>
          {quantity} × <bdi>{name}</bdi>
        </p>
      ))}
      <Destination order={order} />

      {order.isRestored && <Notice tone="warning">{restoredWarning}</Notice>}
      <div class="pair">
        <Button look="danger" isOff={isBusy} onClick={() => setAsking('refuse')}>
          Decline
        </Button>
        <Button
          look="primary"
          isOff={isBusy || isAccepting === true}
          onClick={() => (isOffer ? answer('accept') : setAsking('hand-over'))}
        >
          {isOffer ? 'Accept' : 'Hand over'}
        </Button>
      </div>
      {asking === 'refuse' && (
        <Dialog title={`Decline order ${number}?`} onClose={() => setAsking(undefined)}>
          <p>{afterRefusal(order)}</p>
          <Button look="danger" isBusy={isBusy} onClick={() => answer('refuse', 'declined')}>
            Decline order
          </Button>
        </Dialog>
      )}
      {asking === 'hand-over' && (
        <Dialog title={`Hand over order ${number}?`} onClose={() => setAsking(undefined)}>
          <Destination order={order} />

          <Button look="primary" isBusy={isBusy} onClick={() => answer('hand-over', 'handed over')}>
            {toPay ? `Paid ${moneyText(toPay)}: hand over` : 'Mark as handed over'}
          </Button>
        </Dialog>
      )}
    </article>
  )
}
