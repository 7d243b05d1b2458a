/** The queries with which sellers see their sales. */
import { z } from 'zod'
import { AppError } from '../../common/errors.ts'
import { itemId } from '../../common/ids.ts'
import { cutPage, findRows, selectRows } from '../../platform/postgres/tables/committed-rows.ts'
import { integer, pageLimit } from '../../replication/replica/requests.ts'
import { encodeCursor, serialBefore } from '../cursor.ts'
import { query } from '../declare.ts'
import * as field from '../fields.ts'
import type { Sale__Output } from '../gen/index.ts'
import { type SaleRow, sales } from './tables.ts'

const salesSql = `
  SELECT * FROM state.sales
  WHERE seller_id = $1 AND sale_serial < $2
  ORDER BY sale_serial DESC LIMIT $3`

export const saleQueries = {
  /** Newest first. */
  listSales: query({
    callers: ['sellers', 'buyers'],
    route: 'seller',
    shape: z
      .object({ sellerId: field.accountId, cursor: z.string(), limit: pageLimit })
      .transform(({ cursor, limit, sellerId }) => {
        const filters = { salesOf: sellerId }
        return { filters, before: serialBefore(cursor, filters), limit }
      }),
    async answer({ filters, before, limit }, { pool }, { currency }) {
      const values = [filters.salesOf, before, limit + 1]
      const found = await selectRows<SaleRow>(pool, 'sales', salesSql, values)
      const { page, last } = cutPage(found, limit)
      return {
        sales: page.map((sale) => saleMessage(sale, currency)),
        nextCursor: last ? encodeCursor(filters, [last.sale_serial]) : '',
      }
    },
  }),

  /** SALE_NOT_FOUND, also for that of another seller. */
  getSale: query({
    callers: ['sellers', 'buyers'],
    route: 'seller',
    refusals: ['SALE_NOT_FOUND'],
    shape: z.object({ id: integer(1, Number.MAX_SAFE_INTEGER), sellerId: field.accountId }),
    async answer({ id, sellerId }, source, { currency }) {
      const [sale] = await findRows(source, sales, [{ sale_serial: id }])
      if (sale?.seller_id === sellerId) return saleMessage(sale, currency)
      throw new AppError('SALE_NOT_FOUND', { message: `You have no sale ${id}.` })
    },
  }),
}

function saleMessage(sale: SaleRow, currency: string): Sale__Output {
  return {
    id: sale.sale_serial,
    purchaseId: sale.purchase_id,
    itemId: itemId(sale.category, sale.serial),
    name: sale.name,
    quantity: sale.quantity,
    price: { amount: sale.price, currency },
    soldAtMs: sale.sold_at_ms,
    refunded: sale.refunded,
    returned: sale.returned,
  }
}
