/**
 * Takes test money out of the ledger when a marketplace begins to take real money
 * (docs/internals/decisions/0078). There is only one ledger. So a seller who has sold for 40.00
 * with a test card has that in the balance, and the first real payout would include it.
 *
 * Each order has the *mode* of its payment, `test` or `live`. The office calls, in this order
 * (office/work/money/going-live.ts):
 * 1. `listUnsortedMoney` and `setModes`, for old orders that have no mode. The office reads it from
 *    their purchases. If it cannot, the mode is `unclear`.
 * 2. `goLive`, until that is done. It *sets aside* the test orders: it takes back what they have
 *    booked, and cancels their open units. Then it marks adjustments and payouts as live or
 *    unclear.
 * 3. `listUnsortedMoney` and `setModes` again, with which the operator decides what is unclear.
 *
 * The first live sale makes a group live, too. It then sets test orders aside by itself, as group
 * time moves.
 */
import { z } from 'zod'
import { type Outcome, succeed } from '../../common/errors.ts'
import { allOf } from '../../common/ledger/entries.ts'
import { modes } from '../../common/ledger/modes.ts'
import { selectRows } from '../../platform/postgres/tables/committed-rows.ts'
import type { TableSession } from '../../platform/postgres/tables/tables.ts'
import { onlyOperator } from '../../replication/replica/declarations.ts'
import { counters, lastNumber, nextNumber } from '../../replication/state-machine/counters.ts'
import { command, query, rowsIn } from '../declare.ts'
import type { UnsortedMoney__Output } from '../gen/index.ts'
import { HAS_MODE, noteLive, noteMode, testOrdersDue } from '../ledger/live.ts'
import { changedReply } from '../ledger/payees.ts'
import type { EntryRow } from '../ledger/tables.ts'
import { closeBooks, decideEntry, judgeEntries, setAsideCounters } from '../ledger/test-money.ts'
import { orderAt } from '../orders/access.ts'
import { sellerOrders } from '../orders/tables.ts'
import { Step } from '../step.ts'
import { serialNumber } from '../stores/access.ts'
import { cancelForMarketplace } from './cancel.ts'

/** Every other command waits meanwhile. */
const ORDERS_AT_ONCE = 20
const LISTED_MAX = 100

const reason = 'This was a test order. No money was paid, and nothing is to be shipped.'

const ordersSql = (columns: string, mode: string, limit: number): string => `
  SELECT ${columns} FROM state.seller_orders WHERE ${mode}
  ORDER BY mode, seller_id, id LIMIT ${limit}`

const testOrdersSql = ordersSql('id', "mode = 'test'", ORDERS_AT_ONCE)
const anyUnreadOrderSql = ordersSql('id', 'mode IS NULL', 1)

/**
 * One step of setting test orders aside. `more`: call it again. `heavy`: the same, and this step
 * was as large as one may be.
 */
export async function setTestOrdersAside(tables: TableSession): Promise<'more' | 'heavy' | 'done'> {
  if ((await lastNumber(testOrdersDue, tables)) === 0) return 'done'
  const due = (await tables.select(testOrdersSql)).rows as { id: number }[]
  const step = await Step.begin(tables)
  for await (const { id } of step.through(sellerOrders, due)) {
    const order = await orderAt(id, step)
    await closeBooks(order, step)
    // With this mode, the cancellation below books nothing.
    const aside = { ...order, mode: 'set_aside' } as const
    step.put(sellerOrders, aside)
    await cancelForMarketplace(aside, { reason, fate: 'restock', force: true }, step)
    await nextNumber(setAsideCounters.orders, step)
    if (order.state === 'open') await nextNumber(setAsideCounters.cancelled, step)
  }
  if (step.isFull) return 'heavy'
  if (due.length === ORDERS_AT_ONCE) return 'more'
  tables.put(counters, { name: testOrdersDue, value: 0 })
  return 'done'
}

/**
 * One step. Entries are judged last, because that depends on whether their seller has test orders.
 */
async function goLive(
  _: object,
  tables: TableSession,
  groupTimeMs: number,
): Promise<Outcome<{ readonly isDone: boolean }>> {
  await noteLive(groupTimeMs, tables)
  const isDone =
    (await setTestOrdersAside(tables)) === 'done' &&
    (await tables.select(anyUnreadOrderSql)).rows.length === 0 &&
    (await judgeEntries(tables))
  return succeed({ isDone })
}

const newModes = z.object({
  orders: z
    .array(z.object({ id: serialNumber, mode: z.enum([...modes, 'unclear']) }))
    .max(LISTED_MAX),
  entries: z.array(z.object({ id: serialNumber, mode: z.enum(modes) })).max(LISTED_MAX),
})

/**
 * Only a missing or unclear mode changes. If the orders are large, the step ends early, and the
 * caller finds the rest in its next list.
 */
async function setModes(
  { orders, entries }: z.output<typeof newModes>,
  tables: TableSession,
  groupTimeMs: number,
): Promise<Outcome<object>> {
  const step = await Step.begin(tables)
  for await (const { id, mode } of step.through(sellerOrders, orders)) {
    const order = await step.get(sellerOrders, { id })
    if (order === undefined || (order.mode ?? 'unclear') !== 'unclear') continue
    step.put(sellerOrders, { ...order, mode })
    await noteMode({ ...order, mode }, step)
  }
  for (const entry of entries) await decideEntry(entry, tables, groupTimeMs)
  return succeed({})
}

/** An order as a row of `listUnsortedMoney`. Its amount is what the buyer has paid. */
const orderColumns = `
  'order' AS kind, id, coalesce(seller_id, 0) AS "sellerId", purchase_id AS reference,
  placed_at_ms AS "atMs", '' AS note, false AS "isOpen", (
    SELECT postage + sum((line ->> 'price')::bigint * (line ->> 'quantity')::bigint)
    FROM jsonb_array_elements(lines) AS line
  )::float8 AS amount`

const listedOrdersSql = (mode: string): string => `
  SELECT ${orderColumns} FROM state.seller_orders
  WHERE ${mode} AND starts_with(purchase_id, $1) ORDER BY mode, seller_id, id LIMIT ${LISTED_MAX}`

const unreadOrdersSql = listedOrdersSql('mode IS NULL')
const unclearOrdersSql = listedOrdersSql("mode = 'unclear'")

/**
 * In the whole list, open payouts come last, because the operator cannot decide them yet. In the
 * list of one run they come first, because a single one holds back its bank file.
 */
const unclearEntriesSql = `
  SELECT entry.*, payout.state IS NOT DISTINCT FROM 'open' AS is_open
  FROM state.ledger AS entry LEFT JOIN state.payouts AS payout
    ON (payout.run_id, payout.seller_id) = (split_part(entry.reference, '-', 1), entry.seller_id)
  WHERE mode = 'unclear' AND ${HAS_MODE} AND starts_with(entry.reference, $1)
  ORDER BY (payout.state IS NOT DISTINCT FROM 'open') = ($1 = ''), id LIMIT ${LISTED_MAX}`

type UnclearEntry = EntryRow & { readonly is_open: boolean }

function unclearEntry(entry: UnclearEntry): UnsortedMoney__Output {
  const { id, seller_id: sellerId, reference, at_ms: atMs, note, is_open: isOpen } = entry
  const { adjusted, inTransit, paidIn, commission } = allOf(entry.change)
  // The operator decides about a seller's payment as about an adjustment.
  const kind = entry.kind === 'payment' ? 'adjustment' : entry.kind
  return {
    kind,
    id,
    sellerId,
    reference,
    atMs,
    note,
    isOpen,
    // The adjustment for a till's cash has nothing but commission.
    amount: adjusted + inTransit + paidIn || 0 - commission,
  }
}

const declared = { callers: onlyOperator, route: 'chosen' } as const

export const goingLiveCalls = {
  goLive: command('goLive', {
    ...declared,
    shape: z.object({}),
    apply: goLive,
    reply: ({ isDone }) => ({ isDone }),
  }),

  setModes: command('setModes', {
    ...declared,
    shape: newModes,
    apply: setModes,
    reply: changedReply,
  }),

  /** The orders without a mode. With `isUnclear`: the orders and entries that are unclear. */
  listUnsortedMoney: query({
    ...declared,
    shape: z.object({ isUnclear: z.boolean(), referenceStart: z.string().max(64) }),
    async answer({ isUnclear, referenceStart }, { pool }) {
      const values = [referenceStart]
      const [name, text] = isUnclear
        ? ['unclear orders', unclearOrdersSql]
        : ['unread orders', unreadOrdersSql]
      const orders = await selectRows<UnsortedMoney__Output>(pool, name, text, values)
      const entries = isUnclear
        ? await selectRows<UnclearEntry>(pool, 'unclear entries', unclearEntriesSql, values)
        : []
      const hasMore = [orders, entries].some(({ length }) => length === LISTED_MAX)
      return { items: [...orders, ...entries.map(unclearEntry)], hasMore }
    },
  }),

  /** The sums of all that was ever set aside, for the operator's report. */
  getSetAside: query({
    ...declared,
    shape: z.object({}),
    async answer(_, source) {
      const count = async (name: string): Promise<number> =>
        (await rowsIn(source).get(counters, { name }))?.value ?? 0
      return {
        orders: await count(setAsideCounters.orders),
        cancelled: await count(setAsideCounters.cancelled),
        amount: await count(setAsideCounters.amount),
      }
    },
  }),
}
