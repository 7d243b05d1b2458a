/** The queries about a seller as a whole. */
import { z } from 'zod'
import { findRows, type ReadSource } from '../../platform/postgres/tables/committed-rows.ts'
import { findPopularRow } from '../../platform/postgres/tables/selected-rows.ts'
import { counters } from '../../replication/state-machine/counters.ts'
import { query } from '../declare.ts'
import * as field from '../fields.ts'
import { balances, payees } from '../ledger/tables.ts'
import { standings } from '../office/tables.ts'
import { shipping } from '../shipping/tables.ts'
import { newSeller } from './counts.ts'
import { type SellerRow, sellers } from './tables.ts'

const bySellerId = z.object({ sellerId: field.sellerId })

export const sellerCalls = {
  /** Zeros for a seller without votes and sales. */
  getSellerRating: query({
    callers: ['sellers', 'buyers'],
    route: 'seller',
    shape: bySellerId,
    async answer({ sellerId }, source) {
      const { up, down, items_sold: itemsSold } = await readSeller(source, sellerId)
      return { sellerId, up, down, itemsSold }
    },
  }),

  /** Whether this group is the seller's home (groups/homes.ts). */
  knowsSeller: query({
    callers: ['sellers', 'buyers'],
    route: 'chosen',
    shape: bySellerId,
    async answer({ sellerId }, source) {
      if ((await readSeller(source, sellerId)).items > 0) return { isKnown: true }
      const [opened] = await findRows(source, counters, [{ name: `stores of ${sellerId}` }])
      const [terms] = await findRows(source, shipping, [{ seller_id: sellerId }])
      const [standing] = await findRows(source, standings, [{ seller_id: sellerId }])
      const [payee] = await findRows(source, payees, [{ seller_id: sellerId }])
      const [balance] = await findRows(source, balances, [{ seller_id: sellerId }])
      return { isKnown: [opened, terms, standing, payee, balance].some((row) => row !== undefined) }
    },
  }),
}

async function readSeller(source: ReadSource, sellerId: number): Promise<SellerRow> {
  const seller = await findPopularRow(source, sellers, { seller_id: sellerId })
  return seller ?? newSeller(sellerId)
}
