/** The orders of a purchase against its sales, their shipments, parts and addresses: J1, J8, J9. */
import { openUnits, stateOf } from '../../../common/orders/orders.ts'
import { openOrderStates } from '../../../common/stores.ts'
import { type Difference, type Differences, units } from '../difference.ts'
import {
  type GroupBooks,
  type Order,
  ordersIn,
  type PurchaseBooks,
  unequalLines,
  unitsOfSerial,
  withItemId,
} from './books.ts'

/** Sales of older releases and at the portals have no orders, and no delivery. */
function mustHaveOrders({ reservation, storeOrders, sellerOrders }: GroupBooks): boolean {
  if (sellerOrders.length > 0 || storeOrders.some(({ order_id }) => order_id)) return true
  return reservation?.state === 'confirmed' && Boolean(reservation.delivery)
}

/** Each sale is in exactly one order, which is that of its seller. */
export function* ordersFitSales(books: PurchaseBooks): Differences {
  const { id } = books
  for (const group of books.groups.filter(mustHaveOrders)) {
    const orders = group.sellerOrders.filter(({ origin }) => origin === null)
    for (const seller of new Set([...group.sales, ...orders].map((row) => row.seller_id))) {
      const sold = group.sales.filter((sale) => sale.seller_id === seller).map(withItemId)
      const ordered = orders.flatMap(({ seller_id, lines }) =>
        seller_id === seller ? lines.map(withItemId) : [],
      )
      for (const { item, texts } of unequalLines([sold, ordered], books)) {
        const [inSales = '', inOrders = ''] = texts
        yield {
          kind: 'order-line',
          subject: id,
          part: item,
          facts: { seller, inSales, inOrders },
          sentence: `Of item ${item}, seller ${seller} has sold ${inSales} in ${id}, but the orders have ${inOrders}.`,
        }
      }
      for (const { itemId, refunded } of ordered) {
        const inSale = sold.find((sale) => sale.itemId === itemId)?.refunded ?? refunded
        if (inSale === refunded) continue
        yield {
          kind: 'order-refunded',
          subject: id,
          part: `${itemId} sale`,
          facts: { refunded, inSale },
          sentence: `The order for ${id} counts ${units(refunded)} of item ${itemId} as refunded, but its sale counts ${inSale}.`,
        }
      }
    }
  }
}

export function* ordersAddUp({ id, groups }: PurchaseBooks): Differences {
  for (const { sellerOrders, storeOrders } of groups) {
    for (const order of sellerOrders) {
      const parts = storeOrders.filter(({ order_id }) => order_id === order.id)
      for (const [part, facts, text] of wrongCounts(order, parts)) {
        const sentence = `Order ${order.id} of ${id} ${text}.`
        yield { kind: 'order-units', subject: id, part: `${order.id} ${part}`, facts, sentence }
      }
    }
  }
}

function* wrongCounts(
  { state, origin, lines, shipments }: Order,
  parts: GroupBooks['storeOrders'],
): Generator<[part: string, facts: Difference['facts'], text: string]> {
  const right = stateOf(lines)
  if (state !== right) yield ['state', { state, right }, `is ${state}, but its units say ${right}`]
  const openParts = parts.filter((part) => openOrderStates.some((open) => open === part.state))
  for (const line of lines.map(withItemId)) {
    const { itemId: item, serial, quantity, shipped, cancelled, returned } = line
    const [open, inShipments] = [openUnits(line), unitsOfSerial(serial, shipments)]
    if (open < 0 || returned > shipped) {
      const text = `has ${units(quantity)} of item ${item}, but counts ${shipped} as shipped, ${cancelled} as cancelled and ${returned} as returned`
      yield [item, { quantity, shipped, cancelled, returned }, text]
    }
    // A copy gets many shipments in several messages.
    if (shipped !== inShipments && origin === null) {
      const text = `counts ${units(shipped)} of item ${item} as shipped, but its shipments have ${inShipments}`
      yield [`${item} shipped`, { shipped, inShipments }, text]
    }
    // An item that did not lie in stores at the sale has no parts.
    const inParts = unitsOfSerial(serial, openParts)
    if (unitsOfSerial(serial, parts) > 0 && open !== inParts) {
      const text = `has ${units(open)} of item ${item} to deliver, but its open parts have ${inParts}`
      yield [`${item} parts`, { open, inParts }, text]
    }
  }
}

/** Those of our own buyers, to whom our sellers must ship. A partner sends its own after the sale. */
export function neededAddresses(groups: readonly GroupBooks[]): string[] {
  return ordersIn({ groups }).flatMap((order) => addressOf(order) ?? [])
}

const addressOf = ({ state, origin, buyer_id, address_id }: Order): string | null =>
  state === 'open' && origin === null && buyer_id !== null ? address_id : null

export function* openOrdersHaveAddresses(books: PurchaseBooks): Differences {
  const { id, lostAddresses = [] } = books
  for (const order of ordersIn(books)) {
    if (!lostAddresses.some((lost) => lost === addressOf(order))) continue
    yield {
      kind: 'order-address',
      subject: id,
      part: String(order.id),
      facts: { order: order.id, seller: order.seller_id },
      sentence: `Order ${order.id} of ${id} is open, but its address is gone.`,
    }
  }
}
