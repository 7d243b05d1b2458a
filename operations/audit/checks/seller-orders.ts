/** The orders of a purchase against its sales, their shipments, parts and addresses: J1, J8, J9. */
import { isAtPickup } from '../../../common/ledger/modes.ts'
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

/** An order is paid to its seller exactly if its purchase is, and then at its first hand-over: J31. */
export function* pickupsArePaidOnce(books: PurchaseBooks): Differences {
  for (const group of books.groups) {
    for (const order of group.sellerOrders) {
      const problem = problemOf(order, group, books)
      if (problem === undefined) continue
      const sentence = `Order ${order.id} of ${books.id} ${problem}.`
      const about = { subject: books.id, part: String(order.id) }
      yield { kind: 'order-pickup', ...about, facts: { problem }, sentence }
    }
  }
}

function problemOf(
  { id, at_pickup, shipments, mode }: Order,
  { orderBooks }: GroupBooks,
  { purchase }: PurchaseBooks,
): string | undefined {
  if (purchase !== null && isAtPickup(purchase.checkout) !== Boolean(at_pickup)) {
    return at_pickup
      ? 'is to be paid at pickup, but its purchase is paid by card'
      : 'counts as paid by card, but its purchase is to be paid at pickup'
  }
  if (!at_pickup) return undefined
  const isPaid = at_pickup.paidAtMs !== undefined
  if (isPaid !== shipments.length > 0) {
    return isPaid ? 'counts as paid, but nothing was handed over' : 'is handed over, but not paid'
  }
  if (mode === 'set_aside' || isPaid === orderBooks.some((one) => one.order_id === id))
    return undefined
  return isPaid ? 'was paid at pickup, but is not in the ledger' : 'is in the ledger, but not paid'
}

/** They say no more than that a restore has lost the purchase. */
const ofLostPurchase: ReadonlySet<Difference['kind']> = new Set([
  'reservation-without-purchase',
  'reservation-state',
  'sale-refunded',
])

/** The orders have all that there is to know of the money, so nothing is left to decide. */
export function isLostButEnded({ kind }: Difference, books: PurchaseBooks): boolean {
  const { purchase, groups } = books
  if (!ofLostPurchase.has(kind) || (purchase !== null && purchase.state !== 'failed')) return false
  if (groups.some(({ reservation }) => reservation?.state === 'held')) return false
  const orders = ordersIn(books)
  return orders.length > 0 && orders.every(({ at_pickup, state }) => at_pickup && state !== 'open')
}
