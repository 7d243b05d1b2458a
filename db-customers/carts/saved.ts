/** A buyer's saved cart, for the download of their data. */
import { z } from 'zod'
import { findRows } from '../../platform/postgres/tables/committed-rows.ts'
import { query } from '../declare.ts'
import * as field from '../fields.ts'
import { savedCarts } from './tables.ts'

export const savedCartQueries = {
  getSavedCart: query({
    callers: ['buyers'],
    shape: z.object({ buyerId: field.accountId }),
    async answer({ buyerId }, source) {
      const [saved] = await findRows(source, savedCarts, [{ buyer_id: buyerId }])
      const lines = saved?.lines.map(({ itemId, quantity, price }) => ({ itemId, quantity, price }))
      return { lines: lines ?? [] }
    },
  }),
}
