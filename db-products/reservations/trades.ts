/**
 * Reserving the copy of a partner's item moves no units, but opens a trade. The buyer server then
 * asks the partner to hold them. Confirming or releasing ends the trade in the same command.
 */
import { assert } from '../../common/assert.ts'
import { type Outcome, refuse } from '../../common/errors.ts'
import { itemId } from '../../common/ids.ts'
import { monthOf, type TradeOutcome } from '../../common/trades.ts'
import type { TableSession } from '../../platform/postgres/tables/tables.ts'
import { isReachable } from '../trades/offers.ts'
import { catalogues, trades } from '../trades/tables.ts'
import { buyingKey, newTrade, putTrade } from '../trades/trades.ts'
import type { ReservationLine, ReservationRow } from './tables.ts'

type Reservation = Pick<ReservationRow, 'purchase_id' | 'lines'>

function partnersIn(lines: readonly ReservationLine[]): Set<string> {
  return new Set(lines.flatMap(({ origin }) => origin?.partner ?? []))
}

/** One for each partner that has some of the lines. Returns a refusal if one cannot be reached. */
export async function openTrades(
  { purchase_id, lines: all }: Reservation,
  tables: TableSession,
  groupTimeMs: number,
): Promise<Outcome<never> | undefined> {
  for (const partner of partnersIn(all)) {
    if (!isReachable(await tables.get(catalogues, { partner }), groupTimeMs)) {
      return refuse('PARTNER_UNAVAILABLE', {
        message: `${partner} cannot be reached at the moment.`,
      })
    }
  }
  for (const partner of partnersIn(all)) {
    const lines = all.flatMap(({ origin, category, serial, quantity, price }) =>
      origin?.partner === partner
        ? { itemId: origin.itemId, copyId: itemId(category, serial), quantity, price, cancelled: 0 }
        : [],
    )
    const month = monthOf(groupTimeMs)
    putTrade(newTrade(buyingKey(partner, purchase_id), { month, state: 'asked', lines }), tables)
  }
  return undefined
}

export async function endTrades(
  { purchase_id, lines }: Reservation,
  state: TradeOutcome,
  tables: TableSession,
): Promise<void> {
  for (const partner of partnersIn(lines)) {
    const trade = await tables.get(trades, buyingKey(partner, purchase_id))
    assert(trade !== undefined, 'a reservation with the items of a partner has a trade')
    // Every owner is told, because one that was silent may hold units all the same.
    putTrade({ ...trade, state, is_untold: true }, tables)
  }
}
