/** Makes the orders of a purchase, in the command that confirms it. */
import { groupByKnown } from '../../common/group-by.ts'
import { HOUSE_SELLER } from '../../common/ids.ts'
import type { Mode } from '../../common/ledger/modes.ts'
import { senderOf } from '../../common/orders/shipping.ts'
import { exemptionIn } from '../../common/orders/withdrawal.ts'
import { addressIdOf } from '../../common/trades.ts'
import type { TableSession } from '../../platform/postgres/tables/tables.ts'
import { nextNumber } from '../../replication/state-machine/counters.ts'
import { isGroupAt } from '../../replication/state-machine/state-tables.ts'
import type { SaleTerms } from '../declare.ts'
import { putOrder } from '../fulfilment/changes.ts'
import { placeParts } from '../fulfilment/parts.ts'
import { placeToday } from '../fulfilment/pickup-places.ts'
import { itemAt } from '../items/tables.ts'
import { findPayee } from '../ledger/book.ts'
import { noteMode } from '../ledger/live.ts'
import { openBooks } from '../ledger/orders.ts'
import { mailNewOrder } from '../orders/mails.ts'
import type { AtPickup, OrderLine, ReplicaSync, SellerOrderRow } from '../orders/tables.ts'
import type { SaleRow } from '../sales/tables.ts'
import { isFromBeforeRestore } from '../stores/orders.ts'
import type { TradeParcel } from '../trades/tables.ts'
import { buyingKey, sellingKeyOf, tradeAt } from '../trades/trades.ts'
import type { ReservationLine, ReservationRow } from './tables.ts'

type Sold = {
  readonly reservation: ReservationRow
  /** The sales of our own lines. */
  readonly sold: readonly SaleRow[]
  readonly terms: SaleTerms | undefined
  readonly mode: Mode | undefined
}

/** One for each seller, and copies of the partners' orders. */
export async function placeOrders(
  { reservation, sold, terms, mode: told }: Sold,
  tables: TableSession,
  groupTimeMs: number,
): Promise<void> {
  const { delivery, changed_at_ms: heldAtMs } = reservation
  // Before 0.6.0, an order does not record whether its money is real.
  const mode = told && (await isGroupAt('0.6.0', tables)) ? told : null
  await noteMode({ mode, placed_at_ms: groupTimeMs }, tables)
  for (const [seller_id, sales] of Map.groupBy(sold, (sale) => sale.seller_id)) {
    const lines: OrderLine[] = []
    for (const sale of sales) {
      const { sku, details } = await itemAt(sale.serial, tables)
      const exemption = exemptionIn(details?.exemption)
      const sold = { sku: sku ?? '', sale: sale.sale_serial, ...(exemption && { exemption }) }
      lines.push({ ...newLine(sale), ...sold })
    }
    const {
      postage = 0,
      pickup = null,
      rate = null,
    } = delivery?.sellers.find(({ sellerId }) => sellerId === seller_id) ?? {}
    const order = await newOrder({ ...reservation, mode }, tables, groupTimeMs)
    const address_id = pickup === null ? order.address_id : null
    const shared = await forPartner(reservation, seller_id, tables)
    // A partner can only be told that all of a postage goes back.
    const postage_rate = sellingKeyOf(reservation.purchase_id) ? null : rate
    const place = pickup && (await placeToday(pickup, tables))
    const delivered = { postage, postage_rate, pickup: place, address_id }
    const { legal } = await findPayee(seller_id, tables)
    const withdrawals = legal?.isTrader && order.buyer_id !== null ? [] : null
    const at_pickup = delivery?.isPaidAtPickup ? await unpaidAt(seller_id, terms, tables) : null
    const placed = { ...order, lines, ...delivered, ...shared, seller_id, at_pickup, withdrawals }
    if (terms && !at_pickup) await openBooks(placed, terms, tables)
    await mailNewOrder(await putOrder(placed, tables), tables)
    await placeParts({ sold: sales, heldAtMs, orderId: order.id }, tables, groupTimeMs)
  }
  for (const [partner, lines] of groupByKnown(reservation.lines, ({ origin }) => origin?.partner)) {
    const { parcels } = await tradeAt(buyingKey(partner, reservation.purchase_id), tables)
    const placeOf = ({ origin }: ReservationLine): number =>
      parcels?.findIndex(({ itemIds }) => itemIds.includes(origin?.itemId ?? '')) ?? -1
    for (const [place, own] of Map.groupBy(lines, placeOf)) {
      const order = await newOrder({ ...reservation, mode }, tables, groupTimeMs)
      await putOrder(
        await asCopy(order, { partner, parcel: parcels?.[place], lines: own }, tables),
        tables,
      )
    }
  }
}

async function unpaidAt(
  sellerId: number,
  terms: SaleTerms | undefined,
  tables: TableSession,
): Promise<AtPickup> {
  const { commission_ppm } = await findPayee(sellerId, tables)
  return { commissionPpm: commission_ppm ?? terms?.commissionPpm ?? 0 }
}

/** What is different if the buyer is that of a partner which follows its orders. */
async function forPartner(
  { purchase_id, delivery }: ReservationRow,
  sellerId: number,
  tables: TableSession,
): Promise<Partial<SellerOrderRow>> {
  const key = sellingKeyOf(purchase_id)
  if (key === undefined || (await tradeAt(key, tables)).parcels === null) return {}
  const keepsAddress = delivery !== null
  const counts = { revision: 0, shipments: 0, heard: 0 }
  return {
    sharing: { side: 'selling', partner: key.partner, ...counts, keepsAddress },
    address_id: keepsAddress ? addressIdOf(purchase_id, sellerId) : null,
  }
}

type Copied = {
  readonly partner: string
  /** Undefined: the partner knows nothing of orders. So it gets no address, either. */
  readonly parcel: TradeParcel | undefined
  readonly lines: readonly ReservationLine[]
}

async function asCopy(
  order: SellerOrderRow,
  { partner, parcel, lines: reserved }: Copied,
  tables: TableSession,
): Promise<SellerOrderRow> {
  const trade = await tradeAt(buyingKey(partner, order.purchase_id), tables)
  const lines = reserved.map((line): OrderLine => {
    const idAtPartner = line.origin?.itemId ?? ''
    // The partner may have named a lower price than our copy of its item had.
    const { price } = trade.lines.find(({ itemId }) => itemId === idAtPartner) ?? line
    return { ...newLine(line), price, idAtPartner }
  })
  const origin = { partner, sender: senderOf(parcel?.sellerId ?? HOUSE_SELLER, partner) }
  const copy = { ...order, origin, lines, is_restored: false }
  if (parcel === undefined) return { ...copy, address_id: null }
  const sharing: ReplicaSync = {
    side: 'buying',
    partner,
    sellerId: parcel.sellerId,
    revision: 1,
    parts: [],
    heard: 0,
    returns: 0,
    wish: { number: 0, lines: [], reason: '' },
    mustAsk: order.address_id !== null || order.is_restored,
  }
  return { ...copy, postage: parcel.postage, sharing }
}

function newLine(line: Omit<ReservationLine, 'sellerId'>): OrderLine {
  const { serial, category, name, quantity, price } = line
  const counts = { shipped: 0, cancelled: 0, returned: 0, refunded: 0 }
  return { serial, category, name, quantity, price, sku: '', sale: null, ...counts }
}

async function newOrder(
  {
    purchase_id,
    buyer_id,
    delivery,
    changed_at_ms,
    mode,
  }: ReservationRow & Pick<SellerOrderRow, 'mode'>,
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
    at_pickup: null,
    shipments: [],
    cancel_request: null,
    cancellation: null,
    returns: [],
    refunds: [],
    refund_count: 0,
    is_restored: await isFromBeforeRestore(changed_at_ms, tables),
    sharing: null,
    untold_to: null,
    placed_at_ms: groupTimeMs,
    withdrawals: null,
    postage_rate: null,
    rebates: null,
    remarks: null,
    disputes: null,
    ready_at_ms: null,
    pickup_wait: null,
    later_words: null,
    reminded_at_ms: null,
    repayments: null,
    fees: null,
    mode,
  }
}
