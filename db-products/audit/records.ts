/** The records of the views that a products group shows to `./agora audit`. */
import type { Amounts, SomeAmounts } from '../../common/ledger/entries.ts'
import type { TradeRow } from '../trades/tables.ts'
import type { ItemRow } from '../items/tables.ts'
import type { EntryRow, OrderBooksRow, PartnerPaymentRow } from '../ledger/tables.ts'
import type { Return, SellerOrderRow, Shipment } from '../orders/tables.ts'
import type { OrderRow, RevisionRow } from '../portals/tables.ts'
import type { ReservationRow } from '../reservations/tables.ts'
import type { SaleRow } from '../sales/tables.ts'
import type { ShelfRow, StoreOrderRow } from '../stores/tables.ts'

/** What the audit reads of each table. */
export const audited = {
  reservations: ['state', 'buyer_id', 'lines', 'delivery'],
  sales: ['serial', 'category', 'seller_id', 'quantity', 'price', 'refunded', 'returned'],
  trades: ['partner', 'side', 'month', 'state', 'lines', 'amount', 'refunds', 'parcels'],
  storeOrders: ['id', 'state', 'lines', 'order_id'],
  orders: ['id', 'state', 'lines'],
  sellerOrders: [
    'id',
    'seller_id',
    'buyer_id',
    'origin',
    'state',
    'lines',
    'postage',
    'postage_state',
    'address_id',
    'refunds',
    'refund_count',
    'is_restored',
    'rebates',
    'disputes',
    'mode',
    'at_pickup',
  ],
  orderBooks: ['order_id', 'commissions', 'released', 'booked', 'held'],
  booked: ['goods', 'postage', 'commission', 'pending'],
  entries: ['seller_id', 'at_ms', 'kind', 'order_id', 'reference', 'change', 'totals'],
  partnerPayments: ['partner', 'month', 'amount'],
  items: ['category', 'price', 'quantity', 'held', 'put_up', 'stores'],
  shelves: ['store_id', 'own', 'online', 'promised', 'sold', 'corrected'],
} as const

type Audited<Row, Table extends keyof typeof audited> = Pick<
  Row,
  Extract<(typeof audited)[Table][number], keyof Row>
>

/** Without the texts of buyers and sellers, which may name people and places. */
export type AuditedOrder = Audited<SellerOrderRow, 'sellerOrders'> & {
  readonly shipments: readonly Pick<Shipment, 'lines'>[]
  /** Only those with an amount. */
  readonly returns: readonly Pick<Return, 'lines' | 'amount' | 'amounts'>[] | null
}

type SellerCounts = { readonly items_sold: number; readonly items: number }

export type ProductsRecords = {
  /** By the id of a purchase, of a partner's purchase, or of a portal's order. */
  readonly reservations: {
    readonly reservation: Audited<ReservationRow, 'reservations'> | null
    readonly sales: readonly Audited<SaleRow, 'sales'>[]
    readonly trades: readonly Audited<TradeRow, 'trades'>[]
    readonly storeOrders: readonly Audited<StoreOrderRow, 'storeOrders'>[]
    readonly sellerOrders: readonly AuditedOrder[]
    /** Of those orders that are in the ledger. */
    readonly orderBooks: readonly Audited<OrderBooksRow, 'orderBooks'>[]
    readonly order: Audited<OrderRow, 'orders'> | null
    /** While other groups have yet to hear of that order. */
    readonly revision: Pick<RevisionRow, 'due_at_ms'> | null
  }
  /** By serial. `sold` and `returned`: the units of its sales. */
  readonly items: {
    readonly item: Audited<ItemRow, 'items'> | null
    readonly sold: number
    readonly returned: number
    readonly shelves: readonly Audited<ShelfRow, 'shelves'>[]
    /** Its lines in the orders that are at a store, or wait for one. */
    readonly ordered: readonly { readonly store_id: number | null; readonly quantity: number }[]
  }
  /** By serial, only of the items of which units are held. */
  readonly holds: {
    readonly item: Pick<ItemRow, 'category' | 'held'> | null
    readonly reserved: number
  }
  /** By id. For each shelf, the units that it counts as sold and those on the receipts. */
  readonly stores: {
    readonly shelves: readonly {
      readonly item_id: string
      readonly sold: number
      /** Less voids and returns. */
      readonly on_receipts: number
      /** What receipts count as returned, and what voids and returns have. Null: none. */
      readonly returned: number | null
      readonly taken_back: number | null
    }[]
  }
  /** By id. What the seller's row says, and what the rows of sales and items add up to. */
  readonly sellers: { readonly counted: SellerCounts | null; readonly found: SellerCounts }
  /** By id. */
  readonly entries: {
    readonly entry:
      | (Audited<EntryRow, 'entries'> & {
          /** Those of the seller's entry before it. */
          readonly totals_before: SomeAmounts | null
          /** The amount of the payout that it names. */
          readonly payout: number | null
        })
      | null
  }
  /** By the id of the seller. `latest`: the totals of the latest entry. The others are sums. */
  readonly ledgers: {
    readonly balance: SomeAmounts | null
    readonly latest: SomeAmounts | null
    /** `atPickup` is null instead of 0. A replica of 0.6.0 must give the same record. */
    readonly booked: Audited<Amounts, 'booked'> & { readonly atPickup: number | null }
    /** Those that the orders have booked. */
    readonly fees: number
    readonly payouts: Pick<Amounts, 'inTransit' | 'paidOut'>
    /** So much of the test orders that are set aside has gone into payouts. Null: nothing. */
    readonly test_money_paid: number | null
  }
  /** By id. */
  readonly partnerPayments: {
    readonly payment: Audited<PartnerPaymentRow, 'partnerPayments'> | null
  }
}
