/** The parts of an order that the shop and the desk show alike: its address, state and units. */
import { addressLines } from '../../common/orders/address.ts'
import { countryCodes, countryName } from '../../common/orders/countries.ts'
import type { AddressBody, OrderBody, OrderUnits } from '../../roles/api/orders.ts'
import { Badge, type Tone } from './components.tsx'
import { isolated, listed } from './words.ts'

/** As on an envelope. Each line keeps its own direction. */
export function Address({ address }: { readonly address: AddressBody }) {
  return (
    <div class="address">
      {addressLines(address).map((line, place) => (
        <div key={place}>
          <bdi>{line}</bdi>
        </div>
      ))}
    </div>
  )
}

/** For a Select, in the order of their names. */
export function countryOptions(): (readonly [code: string, name: string])[] {
  const options = countryCodes.map((code) => [code, countryName(code)] as const)
  return options.sort(([, a], [, b]) => a.localeCompare(b, 'en'))
}

function stateOf({ state, lines, delivery }: OrderBody): readonly [text: string, tone: Tone] {
  const left = delivery === 'pickup' ? 'Collected' : 'Shipped'
  if (state === 'cancelled') return ['Cancelled', 'bad']
  if (state === 'shipped') return [left, 'good']
  const hasBegun = lines.some(({ shipped }) => shipped > 0)
  return [hasBegun ? `Partly ${left.toLowerCase()}` : 'Open', 'plain']
}

/** Its state, and the requests that wait for an answer. Put it into a `row`. */
export function OrderBadges({ order }: { readonly order: OrderBody }) {
  const [text, tone] = stateOf(order)
  return (
    <>
      <Badge tone={tone}>{text}</Badge>
      {order.cancellation?.state === 'requested' && (
        <Badge tone="warning">Cancellation requested</Badge>
      )}
      {order.returns.some(({ state }) => state === 'requested') && (
        <Badge tone="warning">Return requested</Badge>
      )}
    </>
  )
}

/** `2 × Shirt and 1 × Cap`. */
export function unitsText({ lines }: Pick<OrderBody, 'lines'>, units: OrderUnits): string {
  const nameOf = (id: string): string => lines.find(({ itemId }) => itemId === id)?.name ?? id
  return listed(units.map(({ itemId, quantity }) => `${quantity} × ${isolated(nameOf(itemId))}`))
}
