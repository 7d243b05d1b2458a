/** What an order says: where it goes, what is in it, and what has happened to it. */
import {
  countOf,
  nameOfReturn,
  type OrderLine,
  shipmentText,
  stageText,
  toPack,
  wordsAbout,
  returnedText,
} from '../../../roles/api/order-progress.ts'
import type { OrderBody } from '../../../roles/api/orders.ts'
import { Badge, Button } from '../../kit/components.tsx'
import { moneyText } from '../../kit/market.ts'
import { readableEmail } from '../../kit/account/readable-email.ts'
import { OrderEmail } from '../../kit/order-email.tsx'
import { Address, TrackingLink, unitsText } from '../../kit/orders.tsx'
import { lineMoneyText, repaymentEvents, returnMoneyText } from '../../kit/refunds/words.ts'
import { capitalized, isolated, timeText } from '../../kit/words.ts'
import { cancellerTexts, partText } from './words.ts'

type Props = { readonly order: OrderBody }

const declinedTexts = {
  buyer: 'The buyer wanted to cancel, but the items had shipped',
  seller: 'The buyer wanted to cancel, but you have declined',
  marketplace: 'It was too late to cancel: the items had left',
} as const

export function Destination({ order }: Props) {
  const { address, pickup, pickupCode, collector, delivery, state } = order
  if (address !== null) return <Address address={address} />
  if (pickup !== null) {
    return (
      <div class="address">
        {collector && (
          <div>
            <bdi>{collector}</bdi>
          </div>
        )}
        <div>
          Pickup at <bdi>{pickup.name}</bdi>
        </div>
        <bdi>{pickup.where}</bdi>
        <div>
          Pickup code <strong class="figure">{pickupCode}</strong>
        </div>
      </div>
    )
  }
  if (delivery === 'shipping') return <p class="muted">The address has been erased.</p>
  return (
    <div class="address">
      <div>No address</div>
      The buyer has given none.{state === 'open' && ' You may cancel this order.'}
    </div>
  )
}

/** What the buyer has said for the carrier, and for the seller. */
export function CarrierNotes({ order: { id, buyerEmail, contact, shippingMethod, note } }: Props) {
  return (
    <>
      {buyerEmail && (
        <small class="muted">
          Email:{' '}
          <OrderEmail to={buyerEmail} orderId={id}>
            {readableEmail(buyerEmail)}
          </OrderEmail>
        </small>
      )}
      {contact && (
        <small class="muted">
          Contact: <bdi>{contact}</bdi>
        </small>
      )}
      {shippingMethod && (
        <small class="muted">
          Shipping method: <bdi>{shippingMethod}</bdi>
        </small>
      )}
      {note && (
        <small>
          Note: <Words text={note} />
        </small>
      )}
    </>
  )
}

/** The large number is what to pack. A line of which there is nothing to pack is grey. */
export function Lines({ order }: Props) {
  const own = toPack(order)
  return (
    <ul class="order-lines">
      {order.lines.map((line) => {
        const { itemId, name, sku, quantity, open, price } = line
        const units = countOf(itemId, own)
        const left = lineMoneyText(line)
        return (
          <li key={itemId} class={order.state === 'open' && units === 0 ? 'muted' : ''}>
            <strong class="figure">{units || open || quantity} ×</strong>
            <div>
              <bdi>{name}</bdi>
              <div class="row">
                <small class="muted">
                  {sku ? `SKU ${isolated(sku)}` : `Item ${itemId}`} · {moneyText(price)}
                  {left && ` · ${left}`}
                </small>
                <Whereabouts order={order} line={line} isPacked={units > 0} />
              </div>
            </div>
          </li>
        )
      })}
    </ul>
  )
}

type LineProps = Props & { readonly line: OrderLine; readonly isPacked: boolean }

function Whereabouts({ order, line, isPacked }: LineProps) {
  const { itemId, quantity, open } = line
  const left = order.shipments.flatMap((one) => (one.isUncollected ? one.lines : []))
  const isLeft = countOf(itemId, left) === line.shipped
  const words = {
    shipped: isLeft ? 'not collected' : 'shipped',
    cancelled: 'cancelled',
    returned: returnedText(order, itemId),
  }
  const ends = (['shipped', 'cancelled', 'returned'] as const).filter(
    // The badge of the order says it for whole lines.
    (end) => line[end] > 0 && !(end === order.state && line[end] === quantity),
  )
  return (
    <>
      {ends.map((end) => (
        <Badge key={end}>
          {line[end]} of {quantity} {words[end]}
        </Badge>
      ))}
      {order.parts.map((part) => {
        const units = countOf(itemId, part.lines)
        if (units === 0) return null
        return (
          <Badge key={part.id} tone={part.state === 'accepted' ? 'good' : 'warning'}>
            {partText(part)}
            {units < open && `: ${units} ${isPacked ? 'more' : `of ${open}`}`}
          </Badge>
        )
      })}
    </>
  )
}

type Shipment = OrderBody['shipments'][number]

function howSent(order: OrderBody, shipment: Shipment): string {
  // For the buyer a pickup is just collected, but the seller wants to know from whom.
  if (shipment.storeName) return `Handed over by ${isolated(shipment.storeName)}`
  return capitalized(shipmentText(order, shipment, isolated))
}

export function parcelText(order: OrderBody, shipment: Shipment): string {
  const how = howSent(order, shipment)
  return shipment.trackingNumber ? `${how}, ${isolated(shipment.trackingNumber)}` : how
}

const speakers = { buyer: 'The buyer', seller: 'You', operator: 'The marketplace' }

/** `onCorrect` gets the number of a parcel. */
export function History({
  order,
  onCorrect,
}: Props & { readonly onCorrect: (parcel: number) => void }) {
  const { id, placedAt, shipments, cancellation, returns } = order
  return (
    <ul class="lines">
      <li class="stack tight">
        <strong>Ordered</strong>
        <small class="muted">{timeText(placedAt)}</small>
      </li>
      {shipments.map((shipment, place) => (
        <li key={`shipment ${place}`} class="stack tight">
          <strong>
            {howSent(order, shipment)}
            {shipment.trackingNumber && (
              <>
                , <TrackingLink parcel={shipment} order={order} />
              </>
            )}
          </strong>
          {unitsText(order, shipment.lines)}
          <small class="muted">
            {timeText(shipment.shippedAt)} ·{' '}
            <a href={`/orders/${id}/slip?shipment=${place + 1}`}>
              Packing slip for parcel {place + 1}
            </a>
          </small>
          {!shipment.storeName && !order.pickup && !order.boughtAt && (
            <span class="below">
              <Button
                aria-label={`Edit tracking of parcel ${place + 1}`}
                onClick={() => onCorrect(place + 1)}
              >
                Edit tracking
              </Button>
            </span>
          )}
        </li>
      ))}
      {cancellation !== null && cancellation.state !== 'requested' && (
        <li class="stack tight">
          <strong>
            {cancellation.state === 'declined'
              ? declinedTexts[cancellation.by]
              : `${cancellerTexts[cancellation.by]} cancelled ${order.state === 'cancelled' ? 'all that was open' : 'a part'}`}
          </strong>
          {cancellation.isUncollected && 'It was not collected.'}
          <Words text={cancellation.reason} />
        </li>
      )}
      {returns.map((orderReturn) => (
        <li key={`return ${orderReturn.number}`} class="stack tight">
          <strong>
            {capitalized(`${nameOfReturn(orderReturn)} ${stageText(orderReturn, order)}`)}
          </strong>
          <span>{unitsText(order, orderReturn.lines)}</span>
          {returnMoneyText(orderReturn) && (
            <span>
              {returnMoneyText(orderReturn)}{' '}
              {orderReturn.mayAppeal && 'The buyer can still appeal.'}
            </span>
          )}
          {wordsAbout(orderReturn).map(({ by, text }, place) => (
            <span key={place}>
              {speakers[by]}: <Words text={text} />
            </span>
          ))}
          <small class="muted">Requested {timeText(orderReturn.requestedAt)}</small>
        </li>
      ))}
      {order.remarks?.map(({ by, text, at }, place) => (
        <li key={`remark ${place}`} class="stack tight">
          <strong>{speakers[by]} decided on a refund</strong>
          <Words text={text} />
          <small class="muted">{timeText(at)}</small>
        </li>
      ))}
      {repaymentEvents(order).map(({ title, text, at }, place) => (
        <li key={`repayment ${place}`} class="stack tight">
          <strong>{title}</strong>
          {text}
          <small class="muted">{timeText(at)}</small>
        </li>
      ))}
    </ul>
  )
}

/** Those of the buyer or the seller. */
export function Words({ text }: { readonly text: string | null }) {
  return text ? (
    <q>
      <bdi>{text}</bdi>
    </q>
  ) : null
}
