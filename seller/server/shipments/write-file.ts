/** Writes the orders that a seller has to ship as CSV, one page at a time. read-file.ts reads it back. */
import { asHarmlessText, asPlainText, csvHeader, csvOf } from '../../../common/csv.ts'
import type { Deadline } from '../../../common/deadline.ts'
import { orderLimits } from '../../../common/orders/orders.ts'
import { pagesOf } from '../../../common/pages.ts'
import { countOf, toPack } from '../../../roles/api/order-progress.ts'
import type { OrderBody } from '../../../roles/api/orders.ts'
import type { Groups } from '../../../roles/server/groups.ts'
import { readOrderBodies } from '../../../roles/server/order-bodies.ts'

/** `protect` is for the words of people. */
type Cell = (order: OrderBody, protect: (text: string) => string) => string

/** What a buyer or a seller has written. */
const words =
  (textOf: (order: OrderBody) => string | undefined): Cell =>
  (order, protect) =>
    protect(textOf(order) ?? '')

function contentsOf(order: OrderBody): string {
  const units = toPack(order)
  const texts = order.lines.flatMap(({ itemId, name, sku }) => {
    const count = countOf(itemId, units)
    return count === 0 ? [] : `${count} x ${name}${sku ? ` (${sku})` : ''}`
  })
  return texts.join(', ')
}

function remarkOf({ address, isRestored, cancellation }: OrderBody): string {
  const remarks = [
    address === null && 'No address.',
    isRestored && 'From a backup: it may have been shipped already.',
    cancellation?.state === 'requested' && `The ${cancellation.by} asks to cancel units.`,
  ]
  return remarks.filter(Boolean).join(' ')
}

const columns: Readonly<Record<string, Cell>> = {
  Order: ({ id }) => String(id),
  Carrier: () => '',
  'Tracking number': () => '',
  Name: words(({ address }) => address?.name),
  'Address 1': words(({ address }) => address?.line1),
  'Address 2': words(({ address }) => address?.line2),
  City: words(({ address }) => address?.city),
  Region: words(({ address }) => address?.region),
  'Postal code': words(({ address }) => address?.postalCode),
  Country: words(({ address }) => address?.country),
  Contact: words(({ contact }) => contact),
  'Shipping method': words(({ shippingMethod }) => shippingMethod),
  Note: words(({ note }) => note),
  Contents: words(contentsOf),
  Attention: remarkOf,
  'Placed (UTC)': ({ placedAt }) => placedAt.slice(0, 19).replace('T', ' '),
  // By these two, an upload tells a repeat from the next parcel, and notices a changed order.
  Parcel: ({ shipments }) => String(shipments.length + 1),
  Units: (order) =>
    toPack(order)
      .map(({ itemId, quantity }) => `${quantity} x ${itemId}`)
      .join(', '),
}

/** Oldest first. It leaves out pickups, and the units that stores deliver. */
export async function* ordersFile(
  { sellerId, isPlain }: { readonly sellerId: number; readonly isPlain: boolean },
  { products, customers }: Groups,
  withDeadline: () => { readonly deadline: Deadline },
): AsyncGenerator<string> {
  // A program would take a byte order mark for part of the first name.
  yield isPlain ? csvOf([Object.keys(columns)]) : csvHeader(Object.keys(columns))
  const protect = isPlain ? asPlainText : asHarmlessText
  const wanted = {
    context: {},
    sellerId,
    state: 'open',
    oldestFirst: true,
    limit: orderLimits.atOnce,
  }
  const pages = pagesOf((cursor) =>
    products.searchSellerOrders({ ...wanted, cursor }, withDeadline()),
  )
  for await (const { orders } of pages) {
    const bodies = await readOrderBodies(customers, orders, withDeadline().deadline)
    const toShip = bodies.filter((order) => order.pickup === null && toPack(order).length > 0)
    yield csvOf(toShip.map((order) => Object.values(columns).map((cell) => cell(order, protect))))
  }
}
