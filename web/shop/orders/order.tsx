/** One order: where its units are, what it has, and what the buyer can still do. */
import {
  CircleX,
  Clock,
  Copy,
  MapPin,
  ReceiptText,
  Store,
  Ticket,
  Truck,
  Undo2,
} from 'lucide-preact'
import { useRef, useState } from 'preact/hooks'
import { addressLines } from '../../../common/orders/address.ts'
import {
  cancelsByRequest,
  isDeclinedBySeller,
  isUnpaid,
  returnedText,
} from '../../../roles/api/order-progress.ts'
import type { OrderBody } from '../../../roles/api/orders.ts'
import { readableEmail } from '../../kit/account/readable-email.ts'
import { Button } from '../../kit/components.tsx'
import { toast } from '../../kit/frame.tsx'
import { moneyText } from '../../kit/market.ts'
import { OrderBadges, TrackingLink, unitsText } from '../../kit/orders.tsx'
import { repaymentEvents } from '../../kit/refunds/words.ts'
import { isolated, timeText } from '../../kit/words.ts'
import { inOneLine } from '../delivery/addresses.tsx'
import { byRequestText } from '../delivery/terms.ts'
import { Line } from '../items.tsx'
import { ContactShop } from './contact.tsx'
import { PickupWait } from './pickup-wait.tsx'
import { isAbout, Owed, type Refund, Refunds } from './refunds.tsx'
import { RequestDialog, type RequestKind } from './request.tsx'
import { ReturnActions, ReturnMoney } from './return-actions.tsx'
import { Withdrawal } from './withdrawal.tsx'
import { Vote } from './vote.tsx'
import { cancellable, returnable, type Whereabouts, whereaboutsOf } from './whereabouts.ts'

type Props = { readonly order: OrderBody }

/** `refunds`: those of its purchase, with the reversals. */
export function Order({
  order,
  refunds,
  onChange,
}: Props & { readonly refunds: readonly Refund[]; readonly onChange: () => void }) {
  const { id, sellerName, lines, postage } = order
  const [dialog, setDialog] = useState<RequestKind>()
  const mayCancel = cancellable(order).length > 0 && !isDeclinedBySeller(order)
  const isAsking = cancelsByRequest(order)
  const hasGoods = order.shipments.some(({ isUncollected }) => !isUncollected)
  const mayReturn = returnable(order).length > 0
  const ownRefunds = refunds.filter((refund) => isAbout(refund, order))
  const repayments = repaymentEvents(order).map(
    ({ title, text, at }): Whereabouts => ({ kind: 'return', title, units: [], notes: [text], at }),
  )
  // The timeline has the failures, and the order says whether their money is still owed.
  const shownRefunds = ownRefunds.filter(({ state }) => state !== 'failed' || !order.repayments)
  const hasBounce = order.repayments?.some(({ outcome }) => outcome === 'bounced')
  return (
    <section class="order stack" aria-label={`Order ${id}`}>
      <div class="row spread">
        <h3>
          Order {id}{' '}
          <small class="muted">
            Sold by <bdi>{sellerName}</bdi>
          </small>
        </h3>
        {!order.isUntracked && (
          <div class="row">
            <OrderBadges order={order} />
          </div>
        )}
      </div>
      <ul class="whereabouts">
        {[...whereaboutsOf(order, ownRefunds), ...repayments].map((entry, place) => (
          <Entry key={place} entry={entry} order={order} onChange={onChange} />
        ))}
        {order.state !== 'cancelled' && !order.isUntracked && <Destination order={order} />}
        {order.state === 'open' && order.pickupCode && <PickupCode order={order} />}
        <PickupWait order={order} />
      </ul>
      <ul class="lines">
        {lines.map(({ itemId, name, quantity, shipped, cancelled, price }) => (
          <Line key={itemId} {...{ itemId, name, quantity }} amount={price.amount}>
            {cancelled < quantity && !isUnpaid(order) && !isLost(order, itemId) && (
              <Vote itemId={itemId} isEarly={shipped === 0 && !order.isUntracked} />
            )}
          </Line>
        ))}
      </ul>
      {postage.amount > 0 && (
        <p class="postage">
          Shipping <strong class="figure">{moneyText(postage)}</strong>
        </p>
      )}
      <PaymentAtPickup order={order} />
      <Refunds refunds={shownRefunds} lines={lines} hasBounce={hasBounce} />
      <Owed order={order} />
      <Withdrawal order={order} onChange={onChange} />
      {!order.isUntracked && (
        <div class="row">
          {mayCancel && (
            <Button onClick={() => setDialog(isAsking ? 'ask' : 'cancel')}>
              {isAsking ? 'Ask to cancel' : 'Cancel items'}
            </Button>
          )}
          {mayReturn && hasGoods && (
            <Button onClick={() => setDialog('return')}>Return items</Button>
          )}
          {mayReturn && (
            <Button onClick={() => setDialog('missing')}>
              {hasGoods ? 'It never came' : 'Ask for a refund'}
            </Button>
          )}
          {!order.soldBy && <ContactShop order={order} />}
          {!isUnpaid(order) && (
            <a class="button quiet" href={`/orders/${id}/receipt`}>
              <ReceiptText size={18} /> Receipt
            </a>
          )}
        </div>
      )}
      {dialog && (
        <RequestDialog
          kind={dialog}
          {...{ order, onChange }}
          onClose={() => setDialog(undefined)}
        />
      )}
    </section>
  )
}

function PaymentAtPickup({ order }: Props) {
  if (!order.atPickup) return null
  if (order.state === 'cancelled') return <p class="muted">You have nothing to pay.</p>
  return (
    <p class="postage">
      {isUnpaid(order) ? 'To pay at pickup' : 'Paid at pickup'}{' '}
      <strong class="figure">{moneyText(order.total)}</strong>
    </p>
  )
}

const icons = { waiting: Clock, store: Store, shipped: Truck, cancelled: CircleX, return: Undo2 }

function Entry({
  entry,
  order,
  onChange,
}: Props & { readonly entry: Whereabouts; readonly onChange: () => void }) {
  const { kind, title, units, notes = [], carrier = null, trackingNumber, at, orderReturn } = entry
  const { lines } = order
  const Icon = icons[kind]
  const isWhole = lines.every((line) =>
    units.some(({ itemId, quantity }) => itemId === line.itemId && quantity === line.quantity),
  )
  const details = [isWhole ? '' : unitsText({ lines }, units), at ? timeText(at) : '']
  return (
    <li class={`with-icon ${kind}`}>
      <Icon size={20} />
      <div class="described">
        <strong>{title}</strong>
        {[details.filter(Boolean).join(' · '), ...notes].filter(Boolean).map((note) => (
          <small key={note} class="muted">
            {note}
          </small>
        ))}
        {trackingNumber && <TrackingNumber {...{ order, carrier }} text={trackingNumber} />}
        {orderReturn && <ReturnMoney orderReturn={orderReturn} />}
        {orderReturn && (
          <ReturnActions order={order} orderReturn={orderReturn} onChange={onChange} />
        )}
      </div>
    </li>
  )
}

type TrackingProps = Props & { readonly carrier: string | null; readonly text: string }

function TrackingNumber({ order, carrier, text }: TrackingProps) {
  const code = useRef<HTMLElement>(null)
  async function copy(): Promise<void> {
    try {
      await navigator.clipboard.writeText(text)
    } catch {
      // Pages without https have no clipboard, but may copy what is selected.
      if (code.current) getSelection()?.selectAllChildren(code.current)
      if (!document.execCommand('copy')) return toast('It is selected for you to copy.', 'plain')
    }
    toast('The tracking number is copied.')
  }
  return (
    <div class="tracking">
      <code ref={code} dir="auto">
        <TrackingLink parcel={{ carrier, trackingNumber: text }} order={order} />
      </code>
      <Button look="quiet" icon={Copy} label="Copy the tracking number" onClick={copy} />
    </div>
  )
}

function PickupCode({ order: { pickupCode, collector } }: Props) {
  return (
    <li class="with-icon">
      <Ticket size={20} />
      <div class="described">
        <strong>Pickup code {pickupCode}</strong>
        <small class="muted">
          Show it when you pick up your order
          {collector && `, or give the name ${isolated(collector)}`}.
        </small>
      </div>
    </li>
  )
}

function Destination({ order }: Props) {
  return (
    <li class="with-icon muted">
      <MapPin size={20} />
      <small>
        {destinationText(order)}
        {order.state === 'open' && order.pickup?.cancelsByRequest && <div>{byRequestText}</div>}
        {order.note && <div>Your note: “{isolated(order.note)}”</div>}
        {order.buyerEmail && (
          <div>The shop can reach you at {isolated(readableEmail(order.buyerEmail))}.</div>
        )}
      </small>
    </li>
  )
}

function destinationText({ delivery, pickup, address, state }: OrderBody): string {
  if (pickup) {
    return `Pickup at ${inOneLine([pickup.name, pickup.where].filter(Boolean))}`
  }
  if (address) return `To ${inOneLine(addressLines(address))}`
  if (delivery === 'shipping') return 'The address is deleted, or hidden since a password reset.'
  return `You have given no address${state === 'open' ? ', so the seller may cancel it' : ''}.`
}

/** Nobody can rate what never came. */
function isLost(order: OrderBody, itemId: string): boolean {
  const { shipped = 0, returned = 0 } = order.lines.find((line) => line.itemId === itemId) ?? {}
  return returned > 0 && returned === shipped && returnedText(order, itemId) === 'missing'
}
