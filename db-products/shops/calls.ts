/** The calls about a seller as a whole. */
import { z } from 'zod'
import { succeed } from '../../common/errors.ts'
import type { LegalDetails } from '../../common/ledger/payouts.ts'
import { HOLIDAY_NOTE_LENGTH_MAX } from '../../common/listings.ts'
import { findRows, type ReadSource } from '../../platform/postgres/tables/committed-rows.ts'
import { findPopularRow } from '../../platform/postgres/tables/selected-rows.ts'
import { unlessEmpty } from '../../replication/replica/requests.ts'
import { counters } from '../../replication/state-machine/counters.ts'
import { command, query } from '../declare.ts'
import * as field from '../fields.ts'
import { stateOfSeller } from '../items/hidden.ts'
import { putHoliday } from '../items/marking.ts'
import { balances } from '../ledger/tables.ts'
import { newSeller } from '../sellers/counts.ts'
import { payees, type SellerRow, sellers, shipping, standings } from '../sellers/tables.ts'

const bySellerId = z.object({ sellerId: field.sellerId })

export const sellerCalls = {
  /** Zeros for a seller without votes and sales. */
  getSellerRating: query({
    callers: ['sellers', 'buyers'],
    route: 'seller',
    shape: bySellerId,
    async answer({ sellerId }, source) {
      const { up, down, items_sold: itemsSold, holiday } = await readSeller(source, sellerId)
      const payee = await findPopularRow(source, payees, { seller_id: sellerId })
      const rating = { sellerId, up, down, itemsSold, ...(holiday && { holiday }) }
      return { ...rating, ...publicPartOf(payee?.legal) }
    },
  }),

  /** Its result is stored, so it has no copy of the note. */
  setHoliday: command('setHoliday', {
    callers: ['sellers'],
    route: 'seller',
    shape: z.object({
      sellerId: field.accountId,
      holiday: unlessEmpty(z.object({ note: field.textOrNone(HOLIDAY_NOTE_LENGTH_MAX) })),
    }),
    costlyFor: ({ sellerId }) => sellerId,
    async apply({ sellerId, holiday = null }, tables) {
      const isErased = (await stateOfSeller(sellerId, tables)) === 'closed'
      if (!isErased) await putHoliday(sellerId, holiday, tables)
      return succeed({})
    },
    reply: (_, replayed) => ({ replayed }),
  }),

  /** Whether this group is the seller's home (groups/homes.ts). */
  knowsSeller: query({
    callers: ['sellers', 'buyers'],
    route: 'chosen',
    shape: bySellerId,
    async answer({ sellerId }, source) {
      const { items, holiday } = await readSeller(source, sellerId)
      if (items > 0 || holiday !== null) return { isKnown: true }
      const [opened] = await findRows(source, counters, [{ name: `stores of ${sellerId}` }])
      const [terms] = await findRows(source, shipping, [{ seller_id: sellerId }])
      const [standing] = await findRows(source, standings, [{ seller_id: sellerId }])
      const [payee] = await findRows(source, payees, [{ seller_id: sellerId }])
      const [balance] = await findRows(source, balances, [{ seller_id: sellerId }])
      return { isKnown: [opened, terms, standing, payee, balance].some((row) => row !== undefined) }
    },
  }),
}

/** Only a trader's name and address are public, and nobody's tax id is. */
function publicPartOf(legal: LegalDetails | null | undefined) {
  if (legal?.isTrader === undefined) return {}
  const { isTrader, name, addressLines } = legal
  return { isTrader, ...(isTrader && { trader: { name, addressLines: [...addressLines] } }) }
}

async function readSeller(source: ReadSource, sellerId: number): Promise<SellerRow> {
  const seller = await findPopularRow(source, sellers, { seller_id: sellerId })
  return seller ?? newSeller(sellerId)
}
