/** The same as plants.ts, for orders. The stored data has none, so one is added first. */
import type { Group } from '../upgrade/old-data.ts'
import { named, of, plusOne } from './plants.ts'

const { fromStore } = named

const orderLine = (counts: object): string =>
  `UPDATE seller_orders SET lines = jsonb_set(lines, '{0}', (lines -> 0) || '${JSON.stringify(counts)}')
   WHERE id = 1`
const unit = '[{"serial": 7, "quantity": 1}]'
const due = `[{"id": "order-1-1", "lines": ${unit}, "withPostage": false}]`
const oneCancelled = `${orderLine({ cancelled: 1 })};
  UPDATE store_orders SET lines = jsonb_set(lines, '{0,quantity}', '1');
  UPDATE shelves SET promised = promised - 1, online = online + 1;
  UPDATE items SET stores = jsonb_set(stores, '{online}', to_jsonb((stores ->> 'online')::int + 1))
    WHERE serial = 7`
function withAmount(...amounts: [granted: number, refunded: number]): string {
  const [granted, refunded] = amounts.map((amount) => {
    return { postage: 0, adjustment: amount, lines: [{ serial: 7, amount }] }
  })
  return `UPDATE seller_orders SET rebates = '${JSON.stringify({ granted, refunded })}'`
}
const sold = `store-order ${fromStore} 4-7`
const ofOrder = `${fromStore} 1`

/** Makes `fromStore` a purchase of today: order 1, with an address, and free postage. */
export const withOrder: Readonly<Record<Group, string>> = {
  customers: `
    INSERT INTO addresses VALUES ('home', 1, '{"name": "Ada", "country": "NZ"}', 1, 1);
    UPDATE purchases SET postage = '[]',
      delivery = '{"addressId": "home", "country": "NZ", "pickup": [], "postage": []}'
    WHERE serial = 4`,
  products: `
    UPDATE store_orders SET order_id = 1;
    UPDATE reservations SET delivery = jsonb_build_object('addressId', 'home', 'sellers',
      jsonb_build_array(jsonb_build_object('sellerId', lines -> 0 -> 'sellerId', 'postage', 0)))
    WHERE ${of(fromStore)};
    INSERT INTO seller_orders (id, seller_id, purchase_id, buyer_id, state, has_open_return, is_due,
      lines, postage, postage_state, address_id, shipments, returns, refunds, refund_count,
      is_restored, placed_at_ms)
    SELECT 1, seller_id, purchase_id, buyer_id, 'open', false, false, jsonb_build_array(
      to_jsonb(sales) || '{"shipped": 0, "cancelled": 0}'
    ), 0, 'paid', 'home', '[]', '[]', '[]', 0, false, sold_at_ms
    FROM sales WHERE ${of(fromStore)}`,
}

type InBoth = Readonly<Partial<Record<Group, string>>>

const all: readonly (readonly [planted: InBoth, ...differences: string[]])[] = [
  [{}],
  [{ products: 'DELETE FROM seller_orders' }, `order-line ${fromStore} 4-7`],
  [{ products: plusOne('seller_orders', 'lines.0.price') }, `order-line ${fromStore} 4-7`],
  [{ products: plusOne('seller_orders', 'seller_id') }, `order-line ${fromStore} 4-7`],
  [
    {
      products: `INSERT INTO seller_orders SELECT copy.*
        FROM seller_orders, jsonb_populate_record(seller_orders, '{"id": 2}') copy`,
    },
    `order-line ${fromStore} 4-7`,
  ],
  [{ products: "UPDATE seller_orders SET state = 'shipped'" }, `order-units ${ofOrder} state`],
  [
    { products: orderLine({ shipped: 1 }) },
    `order-units ${ofOrder} 4-7 shipped`,
    `order-units ${ofOrder} 4-7 parts`,
  ],
  [
    { products: `UPDATE seller_orders SET shipments = '[{"lines": ${unit}, "carrier": "Ada"}]'` },
    `order-units ${ofOrder} 4-7 shipped`,
  ],
  [
    { products: orderLine({ returned: 1 }) },
    `order-units ${ofOrder} 4-7`,
    `order-unrefunded ${ofOrder} 4-7`,
  ],
  [
    { products: orderLine({ refunded: 1 }) },
    `order-refunded ${fromStore} 4-7 sale`,
    `order-refunded ${fromStore} 4-7 ended`,
  ],
  [{ products: oneCancelled }, `order-unrefunded ${ofOrder} 4-7`, sold],
  [
    {
      products: `${oneCancelled}; UPDATE seller_orders SET refunds = '${due}'`,
      customers: 'UPDATE purchases SET stepped_at_ms = 0',
    },
    `refund-stuck ${fromStore} order-1-1`,
    sold,
  ],
  [
    {
      products: oneCancelled,
      customers: `INSERT INTO refunds SELECT copy.* FROM refunds, purchases, jsonb_populate_record(
        refunds, jsonb_build_object('id', 'order-1-1', 'serial', 9, 'purchase_id', purchases.id,
          'state', 'failed', 'total', purchases.lines -> 0 -> 'price',
          'lines', '[{"itemId": "4-7", "quantity": 1}]'::jsonb)
      ) copy WHERE purchases.serial = 4`,
    },
    `refund-failed ${ofOrder} 4-7`,
    sold,
  ],
  [
    { products: withAmount(99_999, 0) },
    `order-unrefunded ${ofOrder} amount`,
    `line-overpaid ${ofOrder} 4-7`,
  ],
  [
    { products: withAmount(1, 1) },
    `order-unrefunded ${ofOrder} amount`,
    `order-unpaid ${ofOrder} amount`,
  ],
  [{ customers: 'DELETE FROM addresses' }, `order-address ${ofOrder}`],
  [{ products: plusOne('seller_orders', 'postage') }, `postage ${fromStore} 1 order`],
  [
    { products: plusOne('reservations', 'delivery.sellers.0.postage', of(fromStore)) },
    `postage ${fromStore} 1`,
    `postage ${fromStore} 1 order`,
  ],
  [
    {
      customers: `UPDATE purchases SET postage = '[{"sender": "1", "amount": 1, "isRefunded": true}]'
        WHERE serial = 4`,
    },
    `purchase-total ${fromStore}`,
    `postage ${fromStore} 1`,
    `refunded-postage ${fromStore} 1`,
  ],
  [
    { products: "UPDATE seller_orders SET postage = 1, postage_state = 'refunded'" },
    `postage ${fromStore} 1 order`,
    `refunded-postage ${fromStore} 1 order`,
    `order-unrefunded ${ofOrder} postage`,
  ],
]

/** They are planted after `withOrder`. */
export const orderPlants = all.map(([planted, ...expected]) => ({ planted, expected }))
