/**
 * The last step of a command that changes an order: it stores the row, and keeps the ledger, the
 * sales and the trade in step with it. The caller has moved the stock already (units.ts).
 */
import { assert } from '../../common/assert.ts'
import { itemId } from '../../common/ids.ts'
import { openUnits, stateOf } from '../../common/orders/orders.ts'
import { partnerOfReservation } from '../../common/trades.ts'
import type { TableSession } from '../../platform/postgres/tables/tables.ts'
import type { Units } from '../items/tables.ts'
import { countOf, minus, unitsBy } from '../items/units.ts'
import { bookChanges, openBooks, showIfEarlier } from '../ledger/orders.ts'
import { orderAt } from '../orders/access.ts'
import { asPaid, countUnpaid, isUnpaid, withPayment } from '../orders/at-pickup.ts'
import { laterWordsOf } from '../orders/later-words.ts'
import { mailChanges } from '../orders/mails.ts'
import { rulesOf } from '../orders/money/versions.ts'
import { type SellerOrderRow, sellerOrders } from '../orders/tables.ts'
import { type Cancelled, counting, withCancellation } from '../orders/units.ts'
import { countInSale } from '../sales/restock.ts'
import { updateStore } from '../stores/shelves.ts'
import { cancelUnits } from '../trades/trades.ts'
import { allowVotes } from '../votes/allow.ts'

/**
 * Like putOrder(), for an order that may have refunds due. The buyer of a partner gets the money
 * from that partner. So for such an order there is nothing to wait for: its refunds are counted at
 * once, and lower what the partner owes us.
 */
export async function putOwing(
  order: SellerOrderRow,
  tables: TableSession,
): Promise<SellerOrderRow> {
  const { purchase_id, refunds } = order
  await notePickupChanged(order, tables)
  if (refunds.length === 0 || partnerOfReservation(purchase_id) === undefined) {
    return await putOrder(order, tables)
  }
  const units = refunds.flatMap(({ lines }) => lines)
  await countInSales(order, units, tables)
  const lines = order.lines.map(({ category, serial }) => {
    return { itemId: itemId(category, serial), quantity: countOf(serial, units) }
  })
  const hasPostage = refunds.some(({ withPostage }) => withPostage)
  const postageOf = hasPostage ? [order.seller_id ?? 0] : []
  await cancelUnits(purchase_id, { lines, postageOf }, tables)
  const postage_state = hasPostage ? 'refunded' : order.postage_state
  return await putOrder(
    { ...counting(order, 'refunded', units), refunds: [], postage_state },
    tables,
  )
}

/** Works out the columns that follow from others, and the seller's ledger. Returns the new row. */
export async function putOrder(
  order: SellerOrderRow,
  tables: TableSession,
): Promise<SellerOrderRow> {
  assert(
    order.lines.every((line) => openUnits(line) >= 0 && line.returned <= line.shipped),
    'a unit is either shipped or cancelled, and comes back only if it has left',
  )
  const row = {
    ...(order.at_pickup ? await followPayment(order, tables) : order),
    state: stateOf(order.lines),
    has_open_return: order.returns.some(({ state }) => state === 'requested'),
    is_due: order.refunds.length > 0,
    later_words: await laterWordsOf(order, tables),
    ...sharingOf(order),
  }
  tables.put(sellerOrders, row)
  await bookChanges(row, tables)
  return row
}

/**
 * Every change after the sale is an update for the partner. A copy has only its requests to send.
 */
function sharingOf({
  sharing,
  returns,
}: SellerOrderRow): Pick<SellerOrderRow, 'sharing' | 'untold_to'> {
  if (sharing === null) return { sharing, untold_to: null }
  if (sharing.side === 'selling') {
    const revision = sharing.revision + 1
    return { sharing: { ...sharing, revision }, untold_to: revision > 1 ? sharing.partner : null }
  }
  const hasRequests =
    sharing.mustAsk ||
    sharing.wish.number > sharing.heard ||
    returns.length > sharing.returns ||
    (sharing.holds ?? 0) > (sharing.holdsHeard ?? 0)
  return { sharing, untold_to: hasRequests ? sharing.partner : null }
}

/**
 * For an order that its buyer has yet to pay at the pickup, before its change is stored. If this is
 * the first hand-over, the order is paid: it gets its receipt, and the seller owes the commission.
 * Returns the row to store.
 */
async function followPayment(
  changed: SellerOrderRow,
  tables: TableSession,
): Promise<SellerOrderRow> {
  const { id, buyer_id, seller_id, at_pickup } = changed
  if (at_pickup === null || !isUnpaid(changed)) return changed
  const before = (await tables.get(sellerOrders, { id })) ?? changed
  const freed = minus(wantedIn(before), wantedIn(changed))
  await countUnpaid({ buyer_id, lines: freed }, 'freed', tables)
  const order = withPayment(changed)
  if (isUnpaid(order) || seller_id === null) return order
  const paid = { buyer_id, lines: wantedIn(order) }
  await countUnpaid(paid, 'paid', tables)
  await allowVotes(paid, tables)
  if (order.mode === 'set_aside') return order
  // The marketplace never has this money, so there is nothing to hold.
  const terms = { commissionPpm: at_pickup.commissionPpm, holdMs: 0 }
  // A restore may have lost the hand-over, and kept a later refund. That gets its credit note next.
  await openBooks({ ...asPaid(order), seller_id, rebates: null }, terms, tables)
  return order
}

const wantedIn = ({ lines }: SellerOrderRow): ReturnType<typeof unitsBy> =>
  unitsBy(lines, ({ quantity, cancelled }) => quantity - cancelled)

/**
 * Counts units as cancelled, makes their refund due, and stores the order. The caller must have
 * taken them out of their parts. So every cancelled unit is owed to the buyer once.
 */
export async function noteCancellation(
  order: SellerOrderRow,
  { isRestocked = true, ...cancelled }: Cancelled & { readonly isRestocked?: boolean },
  tables: TableSession,
): Promise<SellerOrderRow> {
  const { lines, by, isUncollected } = cancelled
  const usual = isUncollected ? 'It was not collected.' : `The ${by} has cancelled this order.`
  const reason = by === 'marketplace' ? cancelled.reason : usual
  const refund = { lines, reason, isRestocked, kind: 'cancellation' } as const
  const changed = (await rulesOf(tables)).withRefund(withCancellation(order, cancelled), refund)
  await mailChanges(order, changed, tables)
  return await putOwing(changed, tables)
}

/** These units are refunded, so they no longer count as sold. The sales of a copy are a partner's. */
export async function countInSales(
  order: SellerOrderRow,
  units: readonly Units[],
  tables: TableSession,
): Promise<void> {
  for (const { serial, sale } of order.lines) {
    const quantity = countOf(serial, units)
    if (sale === null || quantity === 0) continue
    await showIfEarlier({ ...(await countInSale(sale, quantity, tables)), quantity }, order, tables)
  }
}

/** A part has moved to another store, or was accepted. The copy at a partner shows that, too. */
export async function notePartMoved(
  { order_id, purchase_id }: { readonly order_id: number | null; readonly purchase_id: string },
  tables: TableSession,
): Promise<void> {
  if (order_id === null || partnerOfReservation(purchase_id) === undefined) return
  await putOrder(await orderAt(order_id, tables), tables)
}

/** The till of a pickup shows what else the buyer gets, so it needs an update when that changes. */
export async function notePickupChanged({ pickup }: SellerOrderRow, tables: TableSession) {
  if (pickup !== null) await updateStore(pickup.storeId, () => ({}), tables)
}
