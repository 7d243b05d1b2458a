/**
 * Gives a marketplace a year of history. One purchase is bought and shipped. The others are copies
 * that SQL makes in the only replica of each group, because so many purchases would take an hour.
 */
import { createBuyerClient } from '../../../buyer/api.ts'
import { goodCard, lamp, signUp } from '../../../operations/demo/people.ts'
import { createSellerClient } from '../../../seller/api.ts'
import type { Target } from '../marketplace/cluster.ts'
import { address, inDatabaseOf } from '../orders/fill.ts'
import { callersInCustomers, callersInProducts } from './callers.ts'

/** What the pages are opened for. Each is among the oldest, where a scan finds it last. */
export type History = {
  readonly itemId: string
  readonly sellerId: number
  readonly buyerId: number
  readonly purchaseId: string
  readonly orderId: number
  /** A purchase that was collected. */
  readonly pickupId: string
}

const PURCHASES_PER_BUYER = 5
const PURCHASES_PER_ACTION = 10
const PURCHASES_PER_ITEM = 10
/** For each of these: a screened purchase, a hidden item and a suspended buyer. */
const PURCHASES_PER_CASE = 50
/** Reviews, and sellers to approve. Operators work them off, so history does not add to them. */
const WAITING = 20
const YEAR_MS = 365 * 86_400_000
const HOUR_MS = 3_600_000
/** Leaves room for the numbers that the groups give out later. */
const GAP = 1_000

/** Each statement has the copies as `copies`, from the oldest to the newest. */
const withCopies = (count: number, nowUnixMs: number): string => `
  WITH copies AS (
    SELECT n, ${GAP} + n AS serial, 'p' || left(md5(n::text), 22) AS purchase_id,
      ${GAP} + (n - 1) / ${PURCHASES_PER_BUYER} AS buyer_id,
      ${nowUnixMs - YEAR_MS} + n::bigint * ${YEAR_MS} / ${count} AS at_ms
    FROM generate_series(1, ${count}) AS n
  )`

/** `table` has one row so far, or `where` picks it. `changes` are pairs of column and value. */
const copy = (table: string, changes: string, where = 'true'): string => `
  INSERT INTO state.${table}
  SELECT copy.* FROM state.${table} AS model, copies,
    jsonb_populate_record(model, jsonb_build_object(${changes})) AS copy
  WHERE ${where}`

const ofNewBuyer = `model.role = 'buyer' AND n % ${PURCHASES_PER_BUYER} = 1`
const username = "'buyer-' || copies.buyer_id"
const purchase = "'purchase_id', copies.purchase_id, 'buyer_id', copies.buyer_id"

const sellerName = "'seller-' || copies.serial"
const isCase = `n % ${PURCHASES_PER_CASE} = 1`
/** They follow the oldest copy, where a scan finds them last. */
const isWaiting = `n BETWEEN 2 AND ${WAITING + 1}`
const ofWaitingSeller = `model.role = 'seller' AND ${isWaiting}`

const json = (value: object): string => `'${JSON.stringify(value)}'::jsonb`
const standing = (state: string): string =>
  json({ state, reason: '', revision: 1, isUntold: false })
const screening = (verdict: string): string =>
  json({
    verdict,
    rule: 'bench',
    lackedFacts: false,
    approvesAtLimit: false,
    decidedBy: '',
    note: '',
  })

const inCustomers = [
  copy(
    'accounts',
    `'id', buyer_id, 'username', ${username}, 'username_key', ${username}, 'created_at_ms', at_ms`,
    ofNewBuyer,
  ),
  copy('usernames', `'username_key', ${username}, 'account_id', buyer_id`, ofNewBuyer),
  `UPDATE state.accounts SET standing = ${standing('suspended')}
   FROM copies WHERE role = 'buyer' AND id = buyer_id AND ${isCase}`,
  copy(
    'accounts',
    `'id', serial, 'username', ${sellerName}, 'username_key', ${sellerName},
     'standing', ${standing('unapproved')}`,
    ofWaitingSeller,
  ),
  copy('usernames', `'username_key', ${sellerName}, 'account_id', serial`, ofWaitingSeller),
  `INSERT INTO state.emails (role, account_id, address, revision)
   SELECT DISTINCT 'buyer', buyer_id, ${username} || '@mail.example', 1 FROM copies`,
  copy(
    'purchases',
    `'id', purchase_id, 'serial', copies.serial, 'buyer_id', copies.buyer_id, 'stepped_at_ms', at_ms,
     'transitions', (SELECT jsonb_agg(step || jsonb_build_object('atMs', at_ms))
                     FROM jsonb_array_elements(model.transitions) AS step)`,
  ),
  `UPDATE state.purchases SET screening = ${screening('allow')}
   FROM copies WHERE id = purchase_id AND ${isCase}`,
  // Their time limit is far off, so no buyer server decides them.
  `UPDATE state.purchases
   SET state = 'review', screening = ${screening('review')}, claim_expires_at_ms = at_ms + ${2 * YEAR_MS}
   FROM copies WHERE id = purchase_id AND ${isWaiting}`,
  `INSERT INTO state.sales_by_hour (start_ms, purchases, amount, refunded)
   SELECT at_ms - at_ms % ${HOUR_MS}, count(*), count(*) * ${lamp.price.amount}, 0
   FROM copies WHERE NOT ${isWaiting} GROUP BY 1 ON CONFLICT DO NOTHING`,
  `INSERT INTO state.actions (serial, at_ms, operator, action, subject, note, role, account_id, is_done)
   SELECT serial, at_ms, '', 'set tier', 'buyer ' || buyer_id, '', 'buyer', buyer_id, true
   FROM copies WHERE n % ${PURCHASES_PER_ACTION} = 1`,
]

const isSold = `NOT ${isWaiting}`

const inProducts = [
  copy(
    'items',
    `'serial', copies.serial, 'created_at_ms', at_ms,
     'hidden', CASE WHEN ${isCase} THEN ${json({ by: 'item', reason: 'Counterfeit.' })} END`,
    `n % ${PURCHASES_PER_ITEM} = 1`,
  ),
  copy('reservations', `${purchase}, 'changed_at_ms', at_ms`, isSold),
  copy('sales', `${purchase}, 'sale_serial', copies.serial, 'sold_at_ms', at_ms`, isSold),
  copy('seller_orders', `${purchase}, 'id', copies.serial, 'placed_at_ms', at_ms`, isSold),
]

export async function fillHistory(
  target: Target,
  purchases: number,
  signal: AbortSignal,
): Promise<History> {
  const options = { ca: target.ca, signal: () => signal }
  const seller = createSellerClient({ ...options, servers: target.sellers })
  const buyer = createBuyerClient({ ...options, servers: target.buyers })
  await Promise.all([seller, buyer].map((client) => signUp(client, 'first')))
  const price = { ...lamp.price, currency: target.currency }
  const { item } = await seller.createItem({ ...lamp, price })
  await buyer.addToCart(item.id, 1)
  await buyer.buy(await buyer.setDelivery({ address }), goodCard)
  await seller.shipOrder((await seller.listOrders()).items[0]?.id ?? 0)
  await buyer.reportItem(item.id, 'The picture shows another lamp.')

  const copies = withCopies(purchases - 1, Date.now())
  const fill = (replica: string, statements: readonly string[]) =>
    inDatabaseOf(target, replica, async (client) => {
      for (const statement of statements) await client.query(copies + statement)
      // Otherwise autovacuum would do it in the middle of a run.
      await client.query('VACUUM ANALYZE')
      const oldest = `${copies} SELECT purchase_id FROM copies WHERE n IN (1, ${WAITING + 2})`
      return (await client.query(oldest)).rows.map((row) => String(row.purchase_id))
    })
  await fill('products-0', [...inProducts, ...callersInProducts])
  const [purchaseId = '', pickupId = ''] = await fill('customers-0', [
    ...inCustomers,
    ...callersInCustomers,
  ])
  return {
    itemId: item.id,
    sellerId: item.sellerId,
    buyerId: GAP,
    purchaseId,
    pickupId,
    orderId: GAP + 1,
  }
}
