/** Planted bugs about refunds and claims: see ../bugs.ts. */
import { sellerOrders } from '../../../../db-products/orders/tables.ts'
import type { SellerOrderRow } from '../../../../db-products/orders/tables.ts'
import type { ProductsCommand } from '../../../../db-products/calls.ts'
import type { TableSession } from '../../../../platform/postgres/tables/tables.ts'
import { replacing } from '../bugs.ts'
import { ids, send } from './doors.ts'
import type { Bug } from './run.ts'

const orderIn = async (tables: TableSession) =>
  (await tables.get(sellerOrders, { id: ids.orderId })) as SellerOrderRow

/** The command works as if the order had these columns. */
function overlooking(type: ProductsCommand['type'], columns: Partial<SellerOrderRow>): Bug {
  return {
    products: replacing(type, async (apply, body, tables, nowMs) => {
      const before = await orderIn(tables)
      tables.put(sellerOrders, { ...before, ...columns })
      const outcome = await apply(body, tables, nowMs)
      const real = Object.keys(columns).map((name) => [name, before[name as keyof SellerOrderRow]])
      tables.put(sellerOrders, { ...(await orderIn(tables)), ...Object.fromEntries(real) })
      return outcome
    }),
  }
}

export const claimBugs: Readonly<Record<string, Bug>> = {
  'the refund of a sale goes past its order': {
    door(deed, key, groups, deadline) {
      const products = { ...groups.products, listSellerOrders: async () => ({ orders: [] }) }
      return send(deed, key, { ...groups, products } as never, deadline)
    },
  },
  'a repeated request gets a new key': {
    door: (deed, key, groups, deadline) =>
      send(deed, `${key}x${deadline.atUnixMs}`, groups, deadline),
  },
  'a refund does not answer the return': overlooking('refundSales', { returns: [] }),
  'cancelling does not lower the postage': overlooking('cancelOrder', { postage_rate: null }),
  'a refund takes shipped units whatever it names': {
    products: replacing('refundSales', (apply, body, tables, nowMs) =>
      apply({ ...body, from: undefined }, tables, nowMs),
    ),
  },
}
