/**
 * Books what the payment provider charges, in the marketplace's own ledger. Each order notes its
 * share in the same command. So a share is booked once, and again only if a restore has lost it.
 */
import { z } from 'zod'
import { type Outcome, refuse, succeed } from '../../common/errors.ts'
import { HOUSE_SELLER } from '../../common/ids.ts'
import { modes } from '../../common/ledger/modes.ts'
import { sumOf } from '../../common/ledger/shares.ts'
import { AMOUNT_MAX } from '../../common/money.ts'
import { orderLimits } from '../../common/orders/orders.ts'
import { selectRows } from '../../platform/postgres/tables/committed-rows.ts'
import type { TableSession } from '../../platform/postgres/tables/tables.ts'
import { integer } from '../../replication/replica/requests.ts'
import { command, query } from '../declare.ts'
import type { MissingFee__Output } from '../gen/index.ts'
import { type SellerOrderRow, sellerOrders } from '../orders/tables.ts'
import { book } from './book.ts'

/** In an order's `fees`, the key of the payment's own. Those of disputes have the provider's ids. */
const OF_PAYMENT = 'payment'
/** A dispute can cost a fee when it arrives and when it is answered, and give both back. */
const FEES_MAX = 1 + 4 * orderLimits.disputes

const fee = z
  .object({
    orderId: integer(1, Number.MAX_SAFE_INTEGER),
    amount: integer(-AMOUNT_MAX, AMOUNT_MAX),
    reference: z.string().regex(/^([a-z]+_\w{1,200})?$/),
    isOfDispute: z.boolean(),
  })
  .refine(({ reference, amount, isOfDispute }) => reference || !(amount || isOfDispute), {
    path: ['reference'],
    error: 'is required for a fee',
  })

/** The first three conditions are those of the index. */
const missingSql = `
  SELECT id AS "orderId", purchase_id AS "purchaseId" FROM state.seller_orders
  WHERE buyer_id IS NOT NULL AND at_pickup IS NULL AND fees -> '${OF_PAYMENT}' IS NULL
    AND mode = $1 AND id > $2
  ORDER BY id LIMIT $3`

export const feeCalls = {
  /** A repeat changes nothing, whatever its amount. */
  bookFee: command('bookFee', {
    mustApply: true,
    callers: ['buyers'],
    route: 'order',
    refusals: ['ORDER_NOT_FOUND'],
    shape: fee,
    apply: bookFee,
    reply: () => ({}),
  }),

  /** Without the orders that are paid at a partner, or at the pickup. */
  listMissingFees: query({
    callers: ['buyers'],
    route: 'chosen',
    shape: z.object({
      mode: z.enum(modes),
      afterOrderId: integer(0, Number.MAX_SAFE_INTEGER),
      limit: integer(1, 1_000),
    }),
    async answer({ mode, afterOrderId, limit }, { pool }) {
      const values = [mode, afterOrderId, limit]
      return {
        orders: await selectRows<MissingFee__Output>(pool, 'missing fees', missingSql, values),
      }
    },
  }),
}

async function bookFee(
  { orderId, amount, reference, isOfDispute }: z.output<typeof fee>,
  tables: TableSession,
): Promise<Outcome<object>> {
  const order = await tables.get(sellerOrders, { id: orderId })
  if (order === undefined) return refuse('ORDER_NOT_FOUND')
  const [key, fees] = [isOfDispute ? reference : OF_PAYMENT, order.fees ?? {}]
  const isFull = isOfDispute && Object.keys(fees).length >= FEES_MAX
  if (Object.hasOwn(fees, key) || isFull || order.mode === 'set_aside') return succeed({})
  tables.put(sellerOrders, { ...order, fees: { ...fees, [key]: amount } })
  const note = isOfDispute ? 'For a dispute' : 'For the payment'
  await enter(order, { amount, reference, note }, tables)
  return succeed({})
}

/** For a test order that is set aside. Test payments show fees, which nobody has paid. */
export function takeFeesBack(order: SellerOrderRow, tables: TableSession): Promise<void> {
  const amount = -sumOf(Object.values(order.fees ?? {}))
  return enter(order, { amount, reference: '', note: 'Test money is set aside' }, tables)
}

async function enter(
  { id: order_id }: SellerOrderRow,
  { amount: fees, ...about }: { amount: number; reference: string; note: string },
  tables: TableSession,
): Promise<void> {
  if (fees === 0) return
  await book({ seller_id: HOUSE_SELLER, kind: 'fee', order_id, ...about, change: { fees } }, tables)
}
