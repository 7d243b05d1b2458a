/** Says where the units of an order are, and what the buyer has asked for. */
import type { OrderBody, OrderUnits } from '../../../roles/api/orders.ts'
import { isolated } from '../../kit/words.ts'

export type Whereabouts = {
  readonly kind: 'waiting' | 'store' | 'shipped' | 'cancelled' | 'return'
  readonly title: string
  readonly units: OrderUnits
  /** Sentences, which may quote the buyer or the seller. */
  readonly notes?: readonly string[]
  readonly trackingNumber?: string | null
  readonly at?: string
}

type Line = OrderBody['lines'][number]

/** The count of each line, without the units that are `taken`. */
function unitsOf({ lines }: OrderBody, count: (line: Line) => number, taken: OrderUnits = []) {
  return lines.flatMap((line) => {
    const own = taken.filter(({ itemId }) => itemId === line.itemId)
    const quantity = own.reduce((left, one) => left - one.quantity, count(line))
    return quantity > 0 ? { itemId: line.itemId, quantity } : []
  })
}

export const cancellable = (order: OrderBody): OrderUnits =>
  unitsOf(order, ({ open }) => open, order.cancellation?.lines)

export function returnable(order: OrderBody): OrderUnits {
  const asked = order.returns.flatMap(({ state, lines }) => (state === 'requested' ? lines : []))
  return unitsOf(order, ({ shipped, returned }) => shipped - returned, asked)
}

export function whereaboutsOf(order: OrderBody): Whereabouts[] {
  const { pickup, parts, shipments, returns } = order
  if (order.isUntracked) {
    const notes = ['It has no address of yours, and takes no cancellations or returns here.']
    return [
      { kind: 'waiting', title: 'This partner tells nothing of its shipments', units: [], notes },
    ]
  }
  const inStores = parts.flatMap(({ lines }) => lines)
  const withSeller = unitsOf(order, ({ open }) => open, inStores)
  const title = pickup ? `The seller brings it to ${isolated(pickup.name)}` : 'Not shipped yet'
  const waiting: Whereabouts = { kind: 'waiting', title, units: withSeller }
  return [
    ...shipments.map((shipment) => ofShipment(shipment, order)),
    ...parts.map((part) => ofPart(part, order)),
    ...(withSeller.length > 0 ? [waiting] : []),
    ...ofCancellations(order),
    ...returns.map(ofReturn),
  ]
}

function ofShipment(shipment: OrderBody['shipments'][number], { pickup }: OrderBody): Whereabouts {
  const { lines: units, carrier, trackingNumber, storeName, shippedAt: at } = shipment
  const shipped = { kind: 'shipped', units, trackingNumber, at } as const
  if (carrier) return { ...shipped, title: `Shipped with ${isolated(carrier)}` }
  if (storeName) return { ...shipped, title: `Handed over by ${isolated(storeName)}` }
  return { ...shipped, title: pickup && !trackingNumber ? 'Collected' : 'Shipped' }
}

function ofPart(part: OrderBody['parts'][number], { pickup }: OrderBody): Whereabouts {
  const { state, storeName, lines: units } = part
  const store = storeName ? isolated(storeName) : 'A store'
  if (state === 'waiting') return { kind: 'waiting', title: 'Waiting for a store', units }
  if (state === 'offered')
    return { kind: 'waiting', title: `${store} has yet to confirm it`, units }
  const title = pickup ? `Ready for you at ${store}` : `${store} has it, and will deliver it`
  return { kind: 'store', title, units }
}

const quoted = (who: string, words: string | null): string[] =>
  words ? [`${who}: “${isolated(words)}”`] : []

function ofCancellations(order: OrderBody): Whereabouts[] {
  const units = unitsOf(order, ({ cancelled }) => cancelled)
  const done: Whereabouts = { kind: 'cancelled', title: 'Cancelled', units }
  const earlier = units.length > 0 ? [done] : []
  if (order.cancellation === null) return earlier
  const { state, by, reason, lines = [] } = order.cancellation
  if (state === 'requested') {
    const notes = [
      'It may have left already. You get your money back once it is clear that it has not.',
    ]
    return [...earlier, { kind: 'waiting', title: 'You have asked to cancel', units: lines, notes }]
  }
  if (state === 'declined') {
    const notes = ['It had left already. You can ask for a return.']
    return [...earlier, { kind: 'cancelled', title: 'Too late to cancel', units: [], notes }]
  }
  if (by === 'marketplace') return [{ ...done, notes: reason ? [reason] : [] }]
  const [who, says] = by === 'buyer' ? ['you', 'You'] : ['the seller', 'The seller']
  return [{ ...done, title: `Cancelled by ${who}`, notes: quoted(says, reason) }]
}

const returnTitles = {
  requested: 'Return requested. The seller has yet to answer',
  refunded: 'Return accepted',
  declined: 'Return declined',
}

function ofReturn({ state, lines, reason, answer }: OrderBody['returns'][number]): Whereabouts {
  const notes = [...quoted('You', reason), ...quoted('The seller', answer)]
  return { kind: 'return', title: returnTitles[state], units: lines, notes }
}
