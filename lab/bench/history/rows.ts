/**
 * The rows of many items and orders, as SQL that gives the same result in each replica. The rows of
 * one real item and order are the models, so that the copies have whatever columns those have.
 */
import { itemsPerWarehouse } from '../../../operations/demo/seed.ts'

/** The row that `where` finds is replaced by one copy for each row of `from`. */
export type Copy = {
  readonly table: string
  readonly where?: string
  /** A table of `temporaryTables`, or a query in brackets. Its rows are called `c`. */
  readonly from: string
  /** SQL, by column. The other columns stay as in `model`. */
  readonly changes: Readonly<Record<string, string>>
}

/** Copies, and other statements. */
export type Step = Copy | string

export type Counts = { readonly items: number; readonly orders: number }

/** What the copies need to know of the one real order. */
export type Model = {
  readonly purchaseId: string
  readonly price: number
  readonly nowUnixMs: number
}

export const ordersPerBuyer = 5
const hourMs = 3_600_000
const spanMs = 3 * 365 * 24 * hourMs

/** Of 22 characters, like those that servers draw. */
const randomId = (seed: string): string =>
  `translate(left(encode(sha256((${seed})::bytea), 'base64'), 22), '+/', 'xy')`

/** All orders are for one unit of the first item, and are spread over three years. */
export function temporaryTables({ items, orders }: Counts, model: Model): string {
  return `
    CREATE TEMP TABLE orders AS
    SELECT n, buyer_id, 'a' || ${randomId("'address ' || buyer_id")} AS address_id,
      CASE n WHEN 1 THEN '${model.purchaseId}' ELSE 'p' || ${randomId('n::text')} END AS purchase_id,
      left(md5(n::text), 16) AS authorization_id, '1-' || to_char(n, 'FM9999000000') AS receipt,
      ${model.nowUnixMs - spanMs} + (n - 1) * ${Math.floor(spanMs / orders)} + n * n % 997 AS at_ms
    FROM generate_series(1::bigint, ${orders}) AS n,
      LATERAL (SELECT 1 + (n - 1) / ${ordersPerBuyer} AS buyer_id) AS buyer;
    CREATE TEMP TABLE buyers AS
    SELECT buyer_id AS id, 'buyer-' || buyer_id AS name, address_id, count(*) AS orders,
      min(at_ms) AS at_ms
    FROM orders GROUP BY buyer_id, address_id ORDER BY buyer_id;
    CREATE TEMP TABLE warehouses AS
    SELECT id, 'warehouse-' || id AS name, ${model.nowUnixMs - spanMs} AS at_ms
    FROM generate_series(1, ${Math.ceil(items / itemsPerWarehouse)}) AS id`
}

/** $1: JSON of these columns. */
export const itemsTableSql = `
  CREATE TEMP TABLE goods AS
  SELECT *, 1 + (serial - 1) / ${itemsPerWarehouse} AS seller_id FROM json_to_recordset($1) AS item (
    serial bigint, name text, category integer, keywords jsonb, condition text, price bigint,
    quantity bigint, sku text, pictures jsonb)`

const setCounter = (name: string, valueSql: string | number): string =>
  `UPDATE state.counters SET value = (${valueSql}) WHERE name LIKE '${name}'`

/** An array with the first entry of the model's, changed. */
const firstOf = (column: string, pairs: string): string =>
  `jsonb_build_array(model.${column} -> 0 || jsonb_build_object(${pairs}))`

const withAddress = "model.delivery || jsonb_build_object('addressId', c.address_id)"

export function inProducts({ items, orders }: Counts, { price }: Model): Step[] {
  const ofOrder = { purchase_id: 'c.purchase_id', buyer_id: 'c.buyer_id' }
  const entry = { at_ms: 'c.at_ms', order_id: 'c.n', reference: 'c.receipt' }
  const same = ['serial', 'name', 'category', 'keywords', 'condition', 'price', 'quantity', 'sku']
  const sold = (isFirst: string): string => `CASE WHEN ${isFirst} THEN ${orders} ELSE 0 END`
  const totals = (n: string): string =>
    `jsonb_build_object('goods', ${n} * ${price}, 'available', ${n} * ${price})`
  return [
    {
      table: 'items',
      from: 'goods',
      changes: {
        ...Object.fromEntries([...same, 'seller_id', 'pictures'].map((one) => [one, `c.${one}`])),
        current_category: 'c.category',
        put_up: `c.quantity + ${sold('c.serial = 1')}`,
        count_id: 'c.quantity::text',
        imported: "model.imported || jsonb_build_object('quantities', ARRAY[c.quantity])",
      },
    },
    {
      table: 'skus',
      from: 'goods',
      changes: { seller_id: 'c.seller_id', sku: 'c.sku', item_id: "c.category || '-' || c.serial" },
    },
    {
      table: 'sellers',
      from: `(SELECT seller_id, count(*) AS items, coalesce(sum(size_bytes), 0) AS bytes
              FROM goods LEFT JOIN state.picture_uses ON hash = pictures ->> 0 GROUP BY seller_id)`,
      changes: {
        seller_id: 'c.seller_id',
        items: 'c.items',
        items_sold: sold('c.seller_id = 1'),
        picture_bytes: 'c.bytes',
      },
    },
    {
      table: 'reservations',
      from: 'orders',
      changes: { ...ofOrder, changed_at_ms: 'c.at_ms', delivery: withAddress },
    },
    {
      table: 'sales',
      from: 'orders',
      changes: { ...ofOrder, sale_serial: 'c.n', sold_at_ms: 'c.at_ms' },
    },
    {
      table: 'seller_orders',
      from: 'orders',
      changes: {
        ...ofOrder,
        id: 'c.n',
        placed_at_ms: 'c.at_ms',
        address_id: 'c.address_id',
        lines: firstOf('lines', "'sale', c.n"),
        shipments: firstOf('shipments', "'atMs', c.at_ms"),
      },
    },
    {
      table: 'order_books',
      from: 'orders',
      changes: { order_id: 'c.n', receipt_number: 'c.receipt' },
    },
    {
      table: 'ledger',
      where: "kind = 'release'",
      from: 'orders',
      changes: { ...entry, id: '2 * c.n', totals: `model.totals || ${totals('c.n')}` },
    },
    {
      table: 'ledger',
      where: "kind = 'sale'",
      from: 'orders',
      changes: {
        ...entry,
        id: '2 * c.n - 1',
        totals: `model.totals || jsonb_build_object(
          'goods', c.n * ${price}, 'available', (c.n - 1) * ${price})`,
      },
    },
    `UPDATE state.balances SET totals = totals || ${totals(`${orders}::bigint`)}`,
    { table: 'bought', from: 'buyers', changes: { buyer_id: 'c.id' } },
    setCounter('item_serial', items),
    ...['store_order', 'sale_serial', 'receipts of %'].map((name) => setCounter(name, orders)),
    setCounter('ledger_entry', 2 * orders),
  ]
}

export function inCustomers({ orders }: Counts, { price }: Model): Step[] {
  const accounts = (role: string, from: string, changes = {}): Step[] => {
    const where = `role = '${role}'`
    const names = { username: 'c.name', username_key: 'c.name', name: 'c.name' }
    const own = { ...names, ...changes, id: 'c.id', created_at_ms: 'c.at_ms' }
    return [
      { table: 'accounts', where, from, changes: own },
      { table: 'usernames', where, from, changes: { username_key: 'c.name', account_id: 'c.id' } },
      setCounter(role, `SELECT count(*) FROM ${from}`),
    ]
  }
  return [
    ...accounts('seller', 'warehouses'),
    ...accounts('buyer', 'buyers', { items_purchased: 'c.orders' }),
    {
      table: 'addresses',
      from: 'buyers',
      changes: { id: 'c.address_id', buyer_id: 'c.id', purchases: 'c.orders' },
    },
    {
      table: 'purchases',
      from: 'orders',
      changes: {
        id: 'c.purchase_id',
        serial: 'c.n',
        buyer_id: 'c.buyer_id',
        token_hash: "encode(sha256(c.purchase_id::bytea), 'hex')",
        authorization_id: 'c.authorization_id',
        stepped_at_ms: 'c.at_ms',
        claim_expires_at_ms: 'c.at_ms + model.claim_expires_at_ms - model.stepped_at_ms',
        delivery: withAddress,
        transitions: `(SELECT jsonb_agg(step || jsonb_build_object('atMs', c.at_ms))
                       FROM jsonb_array_elements(model.transitions) AS step)`,
      },
    },
    {
      table: 'sales_by_hour',
      from: `(SELECT at_ms - at_ms % ${hourMs} AS start_ms, count(*) FROM orders GROUP BY 1)`,
      changes: { start_ms: 'c.start_ms', purchases: 'c.count', amount: `c.count * ${price}` },
    },
    setCounter('purchase', orders),
  ]
}

/** `columns`: all of the table's. */
export function copySql({ table, where, from, changes }: Copy, columns: readonly string[]): string {
  const values = columns.map((column) => changes[column] ?? `model.${column}`)
  return `
    WITH model AS (DELETE FROM state.${table} WHERE ${where ?? 'true'} RETURNING *)
    INSERT INTO state.${table} (${columns.join(', ')})
    SELECT ${values.join(', ')} FROM model, ${from} AS c`
}
