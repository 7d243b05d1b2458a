/** Wrong cents, units and states for the stored data of version 9, and what each must show as. */
import type { Group } from '../upgrade/old-data.ts'

/** Its purchases, by their serial from 1 on. */
export const named = {
  /** One unit of 2-1, and one of the partner's item 6-12. */
  mixed: 'pqI-J8FzfpnT26fo2neSozI',
  /** Two units of 2-1, of which one is refunded, and one of 7-2. */
  refunded: 'pz3YnLF5WrzWgklOvuQn7sg',
  declined: 'pXWgC8NRVAjUUGlLTd-bY3S',
  /** Two units of 4-7, whose order store 1 has accepted. */
  fromStore: 'p80rE8doxW2zkvPhWIGCoaG',
} as const

const { mixed, refunded, declined, fromStore } = named
const refund = `${refunded} r8RxwQssBMUav5aNZ-0eNnE`
const partners = 'nord/pzhRB90l6gEtrB2YQoapdn_'

/** One more, in a column or at a path in its JSON. */
export function plusOne(table: string, place: string, where = 'true'): string {
  const [column, ...path] = place.split('.')
  const value =
    path.length === 0
      ? `${column} + 1`
      : `jsonb_set(${column}, '{${path}}', to_jsonb((${column} #>> '{${path}}')::bigint + 1))`
  return `UPDATE ${table} SET ${column} = ${value} WHERE ${where}`
}

export const of = (id: string): string => `purchase_id = '${id}'`

type Plant = readonly [sql: string, ...differences: string[]]

const inCustomers: readonly Plant[] = [
  [
    plusOne('purchases', 'total.amount', 'serial = 1'),
    `payment-amount ${mixed}`,
    `purchase-total ${mixed}`,
  ],
  [
    plusOne('purchases', 'lines.1.price.amount', 'serial = 1'),
    `purchase-total ${mixed}`,
    `reservation-line ${mixed} 2-1`,
  ],
  [
    plusOne('purchases', 'lines.0.price.amount', 'serial = 1'),
    `purchase-total ${mixed}`,
    `trade ${mixed} nord 6-12`,
  ],
  [
    plusOne('purchases', 'lines.0.quantity', 'serial = 4'),
    `purchase-total ${fromStore}`,
    `reservation-line ${fromStore} 4-7`,
    'buyer-count 1',
  ],
  [plusOne('purchases', 'lines.0.refunded', 'serial = 2'), `refunded-units ${refunded} 2-1`],
  [plusOne('refunds', 'total.amount'), `refund-total ${refund}`, `refund-amount ${refund}`],
  [plusOne('accounts', 'items_purchased', "role = 'buyer' AND id = 1"), 'buyer-count 1'],
  [
    "UPDATE purchases SET state = 'completed' WHERE serial = 3",
    `payment-state ${declined}`,
    `reservation-state ${declined} products`,
    'buyer-count 1',
  ],
  [
    "UPDATE purchases SET state = 'failed' WHERE serial = 4",
    `payment-state ${fromStore}`,
    `reservation-state ${fromStore} products`,
    'buyer-count 1',
  ],
  [
    "UPDATE purchases SET state = 'releasing', stepped_at_ms = 0 WHERE serial = 3",
    `purchase-stuck ${declined}`,
  ],
  ["UPDATE purchases SET total = 'null' WHERE serial = 3", `malformed ${declined} purchase`],
  [
    "UPDATE refunds SET state = 'repaid', opened_at_ms = 0",
    `refund-stuck ${refund}`,
    'buyer-count 1',
  ],
  [
    "UPDATE refunds SET state = 'failed'",
    `refund-state ${refund}`,
    `refunded-units ${refunded} 2-1`,
    `sale-refunded ${refunded} 2-1`,
    'buyer-count 1',
  ],
  [
    `UPDATE refunds SET id = 'store-order-1', ${of(fromStore)}, state = 'failed', total = '{"amount": 0, "currency": "USD"}'`,
    `store-order ${fromStore} store-order-1`,
    `repayment-without-refund ${refund}`,
    `refunded-units ${refunded} 2-1`,
    `sale-refunded ${refunded} 2-1`,
    'buyer-count 1',
  ],
  [
    'DELETE FROM refunds',
    `repayment-without-refund ${refund}`,
    `refunded-units ${refunded} 2-1`,
    `sale-refunded ${refunded} 2-1`,
    'buyer-count 1',
  ],
  [
    'DELETE FROM purchases WHERE serial = 2',
    `payment-without-purchase ${refunded}`,
    `refund-without-purchase ${refund}`,
    `reservation-without-purchase ${refunded} products`,
    'buyer-count 1',
  ],
]

const inProducts: readonly Plant[] = [
  [plusOne('items', 'quantity', 'serial = 3'), 'item-units 5-3'],
  [plusOne('items', 'quantity', 'serial IN (5, 12)'), 'item-units 3-5', 'item-units 6-12'],
  [plusOne('items', 'held', 'serial = 3'), 'item-units 5-3', 'item-held 5-3'],
  ['UPDATE items SET quantity = 36, held = 1 WHERE serial = 10', 'item-held 0-10'],
  [plusOne('items', 'stores.short', 'serial = 7'), 'item-units 4-7'],
  [plusOne('items', 'stores.waiting', 'serial = 7'), 'item-in-stores 4-7 waiting'],
  ['DELETE FROM items WHERE serial = 2', 'item-units ?-2', 'seller-count 1 items'],
  [plusOne('shelves', 'own'), 'item-units 4-7'],
  [plusOne('shelves', 'corrected'), 'item-units 4-7'],
  [plusOne('shelves', 'online'), 'item-in-stores 4-7 online'],
  [plusOne('shelves', 'promised'), 'shelf-promised 4-7 1'],
  [plusOne('shelves', 'sold'), 'item-units 4-7', 'shelf-sold 4-7 1'],
  [plusOne('reports', 'sold.0.quantity', "kind = 'sale'"), 'shelf-sold 4-7 1'],
  [
    `UPDATE reports SET sold = jsonb_set(sold, '{0,returned}', '1') WHERE kind = 'sale'`,
    'shelf-sold 4-7 1 returned',
  ],
  // After a restore, a till may report what the marketplace cannot book. That is no difference.
  [
    `UPDATE reports SET sold = '[{"serial": 7, "quantity": 1, "isUnbooked": true}]' WHERE sold = '[]'`,
  ],
  [plusOne('sellers', 'items_sold', 'seller_id = 1'), 'seller-count 1 items_sold'],
  [plusOne('sales', 'price', 'serial = 2'), `sale ${refunded} 7-2`],
  [
    plusOne('sales', 'quantity', 'serial = 2'),
    `sale ${refunded} 7-2`,
    'item-units 7-2',
    'seller-count 1 items_sold',
  ],
  [
    plusOne('sales', 'refunded', 'serial = 10'),
    'sale-refunded order:1 0-10',
    'seller-count 0 items_sold',
  ],
  [plusOne('sales', 'returned', 'serial = 2'), 'item-units 7-2'],
  [
    plusOne('reservations', 'lines.0.price', of(fromStore)),
    `reservation-line ${fromStore} 4-7`,
    `sale ${fromStore} 4-7`,
  ],
  [
    `UPDATE reservations SET state = 'held' WHERE ${of(declined)}`,
    `reservation-state ${declined} products`,
    'item-held 9-4',
  ],
  [
    `UPDATE reservations SET purchase_id = 'unknown' WHERE ${of('order:2')}`,
    'reservation-without-purchase unknown products',
    'portal-order order:2',
  ],
  [plusOne('orders', 'lines.0.price', "id = 'o1'"), 'portal-order order:1 0-10'],
  ["DELETE FROM orders WHERE id = 'o2'", 'portal-order order:2'],
  [
    plusOne('store_orders', 'lines.0.quantity'),
    `store-order ${fromStore} 4-7`,
    'shelf-promised 4-7 1',
  ],
  [
    "UPDATE store_orders SET state = 'cancelled'",
    `undelivered-units ${fromStore} 4-7`,
    'shelf-promised 4-7 1',
  ],
  [plusOne('trades', 'amount'), `trade ${mixed} nord amount`, `trade ${partners} nord amount`],
  [
    plusOne('trades', 'lines.0.price', "side = 'selling'"),
    `trade ${partners} nord 2-1`,
    `trade ${partners} nord amount`,
  ],
  [
    plusOne('trades', 'lines.0.cancelled', of(mixed)),
    `trade ${mixed} nord amount`,
    `undelivered-units ${mixed} 6-12`,
  ],
  ['DELETE FROM trades', `trade ${mixed} nord state`, `trade ${partners} nord state`],
]

const inGroup = (group: Group, some: readonly Plant[]) =>
  some.map(([sql, ...differences]): [Group, string, string[]] => [group, sql, differences])

export const plants = [...inGroup('customers', inCustomers), ...inGroup('products', inProducts)]
