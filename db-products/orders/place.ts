/** Makes the orders of a purchase, in the command that confirms it. */
import { groupBy } from '../../common/group-by.ts'
import { HOUSE_SELLER } from '../../common/ids.ts'
import { senderOf } from '../../common/orders/shipping.ts'
import type { TableSession } from '../../platform/postgres/tables/tables.ts'
import { nextNumber } from '../../replication/state-machine/counters.ts'
import { itemAt } from '../items/tables.ts'
import type { ReservationLine, ReservationRow } from '../reservations/tables.ts'
import type { SaleRow } from '../sales/tables.ts'
import { isFromBeforeRestore, placeParts } from '../stores/orders.ts'
import { putOrder } from './rows.ts'
import type { OrderLine, SellerOrderRow } from './tables.ts'

/** One for each seller, and a copy for each partner. `sold`: the sales of our own lines. */
export async function placeOrders(
  {
    reservation,
    sold,
  }: { readonly reservation: ReservationRow; readonly sold: readonly SaleRow[] },
  tables: TableSession,
  groupTimeMs: number,
): Promise<void> {
  const { delivery, changed_at_ms: heldAtMs } = reservation
  for (const [seller_id, sales] of groupBy(sold, (sale) => sale.seller_id)) {
    const lines: OrderLine[] = []
    for (const sale of sales) {
      const { sku } = await itemAt(sale.serial, tables)
      lines.push({ ...newLine(sale), sku: sku ?? '', sale: sale.sale_serial })
    }
    const { postage = 0, pickup = null } =
      delivery?.sellers.find(({ sellerId }) => sellerId === seller_id) ?? {}
    const order = await newOrder(reservation, tables, groupTimeMs)
    const address_id = pickup === null ? order.address_id : null
    putOrder({ ...order, seller_id, lines, postage, pickup, address_id }, tables)
    await placeParts({ sold: sales, heldAtMs, orderId: order.id }, tables, groupTimeMs)
  }
  for (const [partner, lines] of groupBy(reservation.lines, ({ origin }) => origin?.partner)) {
    const origin = { partner, sender: senderOf(HOUSE_SELLER, partner) }
    const order = await newOrder(reservation, tables, groupTimeMs)
    putOrder({ ...order, origin, lines: lines.map(newLine) }, tables)
  }
}

function newLine(line: Omit<ReservationLine, 'sellerId'>): OrderLine {
  const { serial, category, name, quantity, price } = line
  const counts = { shipped: 0, cancelled: 0, returned: 0, refunded: 0 }
  return { serial, category, name, quantity, price, sku: '', sale: null, ...counts }
}

async function newOrder(
  { purchase_id, buyer_id, delivery, changed_at_ms }: ReservationRow,
  tables: TableSession,
  groupTimeMs: number,
): Promise<SellerOrderRow> {
  return {
    id: await nextNumber('store_order', tables),
    seller_id: null,
    origin: null,
    purchase_id,
    buyer_id,
    state: 'open',
    has_open_return: false,
    is_due: false,
    lines: [],
    postage: 0,
    postage_state: 'paid',
    address_id: delivery?.addressId || null,
    pickup: null,
    shipments: [],
    cancel_request: null,
    cancellation: null,
    returns: [],
    refunds: [],
    refund_count: 0,
    is_restored: await isFromBeforeRestore(changed_at_ms, tables),
    placed_at_ms: groupTimeMs,
  }
}
