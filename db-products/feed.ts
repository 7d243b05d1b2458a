/**
 * What readers of the feed see of the products group (docs/reference/feed.md). It is
 * replicated state, so each kind lists its fields, and a row of an older version shows no new one.
 */
import { itemId } from '../common/ids.ts'
import { defineKind, type Feed, usuallyKept } from '../replication/feed/feed.ts'
import { showItem } from './items/feed.ts'
import { items } from './items/tables.ts'
import { showClient, showOrder } from './portals/feed.ts'
import { clients, orders } from './portals/tables.ts'
import { type SaleRow, sales } from './sales/tables.ts'
import { showOffer } from './trades/offers.ts'
import { offers } from './trades/tables.ts'

export function productsFeed(currency: string): Feed {
  const kinds = [
    defineKind(clients, { name: 'client', keyOf: ({ id }) => id, show: showClient }),
    defineKind(items, {
      name: 'item',
      keyOf: ({ category, serial }) => itemId(category, serial),
      show: (item) => showItem(item, currency),
      longField: 'description',
      owner: 'seller_id',
    }),
    defineKind(offers, {
      name: 'offer',
      keyOf: ({ partner, item_id }) => `${partner}/${item_id}`,
      show: showOffer,
    }),
    defineKind(orders, {
      name: 'order',
      keyOf: ({ id }) => id,
      show: (order) => showOrder(order, currency),
    }),
    defineKind(sales, {
      name: 'sale',
      keyOf: ({ sale_serial }) => String(sale_serial),
      show: (sale) => showSale(sale, currency),
      owner: 'seller_id',
    }),
  ]
  return { kinds, callers: ['buyers'], ownerCallers: ['sellers'], kept: usuallyKept }
}

/** As in the REST API. Sellers read it, so it does not say who has bought. */
function showSale(sale: SaleRow, currency: string) {
  return {
    purchaseId: sale.purchase_id,
    itemId: itemId(sale.category, sale.serial),
    name: sale.name,
    quantity: sale.quantity,
    price: { amount: sale.price, currency },
    soldAt: new Date(sale.sold_at_ms).toISOString(),
    refunded: sale.refunded || undefined,
    returned: sale.returned || undefined,
  }
}
