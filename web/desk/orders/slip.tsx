/** A packing slip: one sheet for a parcel. It has no prices, because it may be a gift. */
import { countOf, unitsBy } from '../../../roles/api/order-progress.ts'
import type { OrderBody, OrderUnits } from '../../../roles/api/orders.ts'
import { brand } from '../../kit/brand/brand.tsx'
import { unitsText } from '../../kit/orders.tsx'
import { isMarkedAsTest } from '../../kit/payment-mode.tsx'
import { counted } from '../../kit/words.ts'
import { Destination } from './facts.tsx'
import '../../kit/paper.css'
import './slip.css'

export type Sender = { readonly name: string; readonly address: string }

type Props = {
  readonly order: OrderBody
  readonly sender: Sender
  readonly units: OrderUnits
  /** How many of the order's shipments have left before this parcel. */
  readonly after: number
}

const date = new Intl.DateTimeFormat(undefined, { dateStyle: 'long' })

export function Slip({ order, sender, units, after }: Props) {
  const { id, placedAt, contact, shippingMethod, note } = order
  const total = units.reduce((sum, { quantity }) => sum + quantity, 0)
  return (
    <article class="paper slip" aria-label={`Packing slip of order ${id}`}>
      {isMarkedAsTest(order) && <p class="test-mark">Test order. Do not ship it.</p>}
      <div class="slip-head">
        <bdi>{sender.name}</bdi>
        <h2>Packing slip</h2>
      </div>
      <div class="slip-label">
        <small>
          From <bdi>{sender.name}</bdi>
          {sender.address && ', '}
          <bdi>{sender.address}</bdi>
        </small>
        {order.delivery === 'none' ? <p>No address</p> : <Destination order={order} />}
      </div>
      <dl class="slip-facts">
        <Fact name="Order" text={String(id)} />
        <Fact name="Ordered" text={date.format(new Date(placedAt))} />
        <Fact name="Bought at" text={order.boughtAt ?? brand.value.name} />
        <Fact name="Contact" text={contact} />
        <Fact name="Shipping" text={shippingMethod} />
        <Fact name="Note" text={note} />
      </dl>
      <table>
        <caption>In this parcel: {counted(total, 'item')}</caption>
        <thead>
          <tr>
            <th class="figure">Quantity</th>
            <th>Item of order {id}</th>
            <th>SKU</th>
          </tr>
        </thead>
        <tbody>
          {order.lines
            .filter(({ itemId }) => countOf(itemId, units) > 0)
            .map(({ itemId, name, sku }) => (
              <tr key={itemId}>
                <td class="figure">{countOf(itemId, units)}</td>
                <td>
                  <bdi>{name}</bdi>
                </td>
                <td>
                  <bdi>{sku}</bdi>
                </td>
              </tr>
            ))}
        </tbody>
      </table>
      <Rest order={order} units={units} after={after} />
    </article>
  )
}

/** The units of the order that are not in this parcel. */
function Rest({ order, units, after }: Omit<Props, 'sender'>) {
  const gone = order.shipments.slice(0, after).flatMap(({ lines }) => lines)
  const later = unitsBy(
    order,
    ({ itemId, quantity, cancelled }) =>
      quantity - cancelled - countOf(itemId, [...gone, ...units]),
  )
  const before = unitsBy(order, ({ itemId }) => countOf(itemId, gone))
  const cancelled = unitsBy(order, (line) => line.cancelled)
  return (
    <dl class="slip-rest">
      <Fact name="Follows later" text={unitsText(order, later)} />
      <Fact name="Sent before" text={unitsText(order, before)} />
      <Fact name="Cancelled" text={unitsText(order, cancelled)} />
    </dl>
  )
}

function Fact({ name, text }: { readonly name: string; readonly text: string | undefined }) {
  return text ? (
    <div>
      <dt>{name}</dt>
      <dd>
        <bdi>{text}</bdi>
      </dd>
    </div>
  ) : null
}
