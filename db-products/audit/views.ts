/**
 * How the records of records.ts are read (replication/audit/views.ts). Replicas of two versions are
 * compared, so a field that the older one lacks must be null or empty for the rows that both have.
 */
import { HOUSE_SELLER } from '../../common/ids.ts'
import { allRows, oneRow, sumOf, type View } from '../../replication/audit/views.ts'
import { audited, type ProductsRecords } from './records.ts'

const serialOfLine = "(line ->> 'serial')::bigint"
const unitsOfLine = "(line ->> 'quantity')::bigint"

// The views of the sellers' ledgers. Each entry is checked against the one before it, so no
// statement has to add up a whole ledger.

const latestTotals = (condition: string): string =>
  `(SELECT totals FROM state.ledger WHERE ${condition} ORDER BY at_ms DESC, id DESC LIMIT 1)`

const entries: View = {
  keyType: 'bigint',
  keys: ['SELECT id FROM state.ledger'],
  fields: {
    entry: oneRow(
      `SELECT ${audited.entries},
         ${latestTotals('seller_id = entry.seller_id AND (at_ms, id) < (entry.at_ms, entry.id)')}
           AS totals_before,
         (SELECT amount FROM state.payouts
          WHERE seller_id = entry.seller_id AND run_id = split_part(entry.reference, '-', 1)
         ) AS payout
       FROM state.ledger entry WHERE id = asked.key`,
    ),
  },
}

/**
 * No order has booked a lost payment that the operator keeps, or the cash that a till reports too
 * late. So their commission is only in the ledger.
 */
const commissionWithoutOrder = sumOf(
  "(change ->> 'commission')::bigint",
  `state.ledger WHERE seller_id = asked.key AND order_id IS NULL
     AND kind IN ('adjustment', 'set_aside')`,
)

const bookedSums = audited.booked.map((name) => {
  const others = name === 'commission' ? ` + ${commissionWithoutOrder}` : ''
  return `coalesce(sum((booked ->> '${name}')::bigint), 0)${others} AS ${name}`
})

/** The marketplace's own ledger has the fees of all orders. */
const bookedFees = `CASE WHEN asked.key = ${HOUSE_SELLER} THEN ${sumOf(
  'fee.value::bigint',
  "state.seller_orders, jsonb_each_text(fees) AS fee WHERE mode IS DISTINCT FROM 'set_aside'",
)} ELSE 0 END`

const payoutsThatAre = (state: string): string =>
  sumOf('amount', `state.payouts WHERE seller_id = asked.key AND state = '${state}'`)

/**
 * A payout takes all that is available, so it has the test money that was available then. An unclear
 * adjustment that takes money may have taken that, so it counts until the operator has decided.
 */
const testMoneyPaid = `(
  SELECT max(test_money) FROM (
    SELECT kind, reference, sum((change ->> 'available')::bigint) FILTER (
      WHERE sale.mode = 'set_aside' OR entry.mode = 'set_aside'
        OR (entry.mode = 'unclear' AND (change ->> 'adjusted')::bigint < 0)
    ) OVER (ORDER BY at_ms, entry.id) AS test_money
    FROM state.ledger entry LEFT JOIN state.seller_orders sale ON sale.id = order_id
    WHERE entry.seller_id = asked.key AND EXISTS (
      SELECT FROM state.seller_orders WHERE mode = 'set_aside' AND seller_id = asked.key)
  ) entry JOIN state.payouts
    ON (run_id, seller_id) = (split_part(entry.reference, '-', 1), asked.key)
  WHERE kind = 'payout' AND state IN ('open', 'paid') AND test_money > 0)`

const ledgers: View = {
  keyType: 'bigint',
  keys: ['balances', 'ledger', 'payouts', 'seller_orders'].map(
    (table) => `SELECT seller_id FROM state.${table}`,
  ),
  fields: {
    balance: '(SELECT totals FROM state.balances WHERE seller_id = asked.key)',
    latest: latestTotals('seller_id = asked.key'),
    booked: oneRow(
      `SELECT ${bookedSums}, nullif(sum((booked ->> 'atPickup')::bigint), 0) AS "atPickup"
       FROM state.seller_orders JOIN state.order_books ON order_id = id WHERE seller_id = asked.key`,
    ),
    fees: bookedFees,
    payouts: oneRow(
      `SELECT ${payoutsThatAre('open')} AS "inTransit", ${payoutsThatAre('paid')} AS "paidOut"`,
    ),
    test_money_paid: testMoneyPaid,
  },
}

const partnerPayments: View = {
  keyType: 'text',
  keys: ['SELECT id FROM state.partner_payments'],
  fields: {
    payment: oneRow(
      `SELECT ${audited.partnerPayments} FROM state.partner_payments WHERE id = asked.key`,
    ),
  },
}

// The views of the other records.

const reservations: View = {
  keyType: 'text',
  keys: [
    ...['reservations', 'sales', 'store_orders', 'orders', 'seller_orders'].map(
      (table) => `SELECT purchase_id FROM state.${table}`,
    ),
    "SELECT purchase_id FROM state.trades WHERE side = 'buying'",
  ],
  fields: {
    reservation: oneRow(
      `SELECT ${audited.reservations} FROM state.reservations
       WHERE purchase_id = asked.key`,
    ),
    sales: allRows(
      `SELECT ${audited.sales} FROM state.sales WHERE purchase_id = asked.key ORDER BY sale_serial`,
    ),
    // The reservation of a partner's purchase has the id `partner/purchase`.
    trades: allRows(
      `SELECT ${audited.trades} FROM state.trades
       WHERE purchase_id = split_part(asked.key, '/', -1)
         AND asked.key = CASE side WHEN 'selling' THEN partner || '/' ELSE '' END || purchase_id
       ORDER BY partner`,
    ),
    storeOrders: allRows(
      `SELECT ${audited.storeOrders} FROM state.store_orders
       WHERE purchase_id = asked.key ORDER BY id`,
    ),
    sellerOrders: allRows(
      `SELECT ${audited.sellerOrders}, ARRAY(
         SELECT jsonb_build_object('lines', shipment -> 'lines')
         FROM jsonb_array_elements(shipments) shipment
       ) AS shipments, (
         SELECT jsonb_agg(jsonb_strip_nulls(jsonb_build_object(
           'lines', claim -> 'lines', 'amount', claim -> 'amount', 'amounts', claim -> 'amounts')))
         FROM jsonb_array_elements(returns) claim WHERE claim ? 'amount'
       ) AS returns
       FROM state.seller_orders WHERE purchase_id = asked.key ORDER BY id`,
    ),
    orderBooks: allRows(
      `SELECT ${audited.orderBooks} FROM state.order_books
       WHERE order_id IN (SELECT id FROM state.seller_orders WHERE purchase_id = asked.key)
       ORDER BY order_id`,
    ),
    order: oneRow(
      `SELECT ${audited.orders} FROM state.orders WHERE purchase_id = asked.key ORDER BY id LIMIT 1`,
    ),
    revision: oneRow('SELECT due_at_ms FROM state.order_revisions WHERE purchase_id = asked.key'),
  },
}

/**
 * The subquery runs once for all keys of the statement, which are `$1`. With one for each item,
 * PostgreSQL would read all sales for each of them if only a few items have been sold.
 */
const sumOfSales = (column: string): string =>
  `coalesce((
     SELECT jsonb_object_agg(serial, total) FROM (
       SELECT serial, sum(${column}) AS total FROM state.sales
       WHERE serial = ANY ($1::bigint[]) GROUP BY serial
     ) sums
   ) -> asked.key::text, '0')`

const items: View = {
  keyType: 'bigint',
  keys: ['SELECT serial FROM state.items', 'SELECT serial FROM state.sales'],
  fields: {
    item: oneRow(`SELECT ${audited.items} FROM state.items WHERE serial = asked.key`),
    sold: sumOfSales('quantity'),
    returned: sumOfSales('returned'),
    shelves: allRows(
      `SELECT ${audited.shelves} FROM state.shelves
       WHERE (seller_id, serial) = (SELECT seller_id, serial FROM state.items WHERE serial = asked.key)
       ORDER BY store_id`,
    ),
    ordered: allRows(
      `SELECT store_id, sum(${unitsOfLine}) AS quantity
       FROM state.store_orders, jsonb_array_elements(lines) line
       WHERE seller_id = (
           SELECT seller_id FROM state.items WHERE serial = asked.key AND stores IS NOT NULL
         ) AND state IN ('waiting', 'offered', 'accepted') AND ${serialOfLine} = asked.key
       GROUP BY store_id ORDER BY store_id`,
    ),
  },
}

/** Apart from `items`, because it reads all reservations: an index would slow every purchase. */
const holds: View = {
  keyType: 'bigint',
  shared: `reserved AS MATERIALIZED (
    SELECT ${serialOfLine} AS serial, sum(${unitsOfLine}) AS units
    FROM state.reservations, jsonb_array_elements(lines) line
    WHERE state = 'held' AND line -> 'origin' IS NULL GROUP BY 1)`,
  keys: ['SELECT serial FROM reserved', 'SELECT serial FROM state.items WHERE held <> 0'],
  fields: {
    item: oneRow('SELECT category, held FROM state.items WHERE serial = asked.key'),
    reserved: sumOf('units', 'reserved WHERE serial = asked.key'),
  },
}

const stores: View = {
  keyType: 'bigint',
  keys: ['SELECT id FROM state.stores'],
  fields: {
    shelves: allRows(
      `SELECT category || '-' || serial AS item_id, sold, coalesce(units, 0) AS on_receipts,
         nullif(returned, 0) AS returned, taken_back
       FROM state.shelves JOIN state.items USING (serial) LEFT JOIN (
         SELECT ${serialOfLine} AS serial,
           sum(CASE kind WHEN 'sale' THEN 1 ELSE -1 END * ${unitsOfLine}) AS units,
           sum((line ->> 'returned')::bigint) AS returned,
           sum(${unitsOfLine}) FILTER (WHERE kind <> 'sale') AS taken_back
         FROM state.reports, jsonb_array_elements(sold) line
         WHERE store_id = asked.key AND line -> 'isUnbooked' IS NULL GROUP BY 1
       ) receipts USING (serial)
       WHERE store_id = asked.key ORDER BY serial`,
    ),
  },
}

const sellers: View = {
  keyType: 'bigint',
  keys: ['SELECT seller_id FROM state.sellers', 'SELECT seller_id FROM state.sales'],
  fields: {
    counted: oneRow('SELECT items_sold, items FROM state.sellers WHERE seller_id = asked.key'),
    found: oneRow(
      `SELECT
         ${sumOf('quantity - refunded', 'state.sales WHERE seller_id = asked.key')} AS items_sold,
         ${sumOf('1', 'state.items WHERE seller_id = asked.key AND origin IS NULL')} AS items`,
    ),
  },
}

export const productsViews: Readonly<Record<keyof ProductsRecords, View>> = {
  reservations,
  items,
  holds,
  stores,
  sellers,
  entries,
  ledgers,
  partnerPayments,
}
