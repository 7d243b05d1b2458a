/** The queries with which buyer servers find what is left to do about shared orders. */
import { z } from 'zod'
import { selectRows } from '../../../platform/postgres/tables/committed-rows.ts'
import { query } from '../../declare.ts'
import type { UntoldOrder__Output } from '../../gen/index.ts'
import { type Shown, shownSql } from '../../orders/queries.ts'
import type { SellerOrderRow } from '../../orders/tables.ts'
import { partner, sellingKeyOf } from '../../trades/trades.ts'
import { count } from '../fields.ts'
import { requestsOf, updateOf } from './messages.ts'
import { ERASED_AT_ONCE } from './owner.ts'

/** An update can have 128 KiB, and a gRPC message 4 MiB. */
const unsyncedSql = `${shownSql} WHERE untold_to = $1 AND id > $2 ORDER BY id LIMIT 25`

const erasableSql = `
  SELECT id, address_id FROM state.seller_orders
  WHERE state <> 'open' AND (sharing ->> 'keepsAddress') = 'true' ORDER BY id LIMIT ${ERASED_AT_ONCE}`

export const sharedOrderQueries = {
  listUntoldOrders: query({
    callers: ['buyers'],
    route: 'chosen',
    shape: z.object({ partner, afterId: count }),
    async answer({ partner, afterId }, { pool }) {
      const found = await selectRows<Shown>(pool, 'untold orders', unsyncedSql, [partner, afterId])
      return { orders: found.map(unsyncedMessage) }
    },
  }),

  listErasable: query({
    callers: ['buyers'],
    route: 'chosen',
    shape: z.object({}),
    async answer(_, { pool }) {
      type Row = Pick<SellerOrderRow, 'id' | 'address_id'>
      const found = await selectRows<Row>(pool, 'erasable addresses', erasableSql, [])
      return { orders: found.map((one) => ({ orderId: one.id, addressId: one.address_id ?? '' })) }
    },
  }),
}

function unsyncedMessage(order: Shown): UntoldOrder__Output {
  const { id, purchase_id, sharing, state } = order
  const needsAddress = sharing?.side === 'buying' && sharing.mustAsk && state === 'open'
  return {
    id,
    purchaseId: sellingKeyOf(purchase_id)?.purchase_id ?? purchase_id,
    news: sharing?.side === 'selling' ? updateOf(order, sharing, sharing.shipments) : null,
    wishes: sharing?.side === 'buying' ? requestsOf(order, sharing) : null,
    addressId: needsAddress ? (order.address_id ?? '') : '',
  }
}
