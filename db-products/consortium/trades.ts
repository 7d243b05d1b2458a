/**
 * Trades as other capabilities meet them, and what both sides have in common: how they are stored,
 * and what callers see.
 */
import { createHash } from 'node:crypto'
import { assert } from '../../common/assert.ts'
import { type Outcome, refuse } from '../../common/errors.ts'
import { itemId } from '../../common/ids.ts'
import { unitsIn } from '../../common/money.ts'
import { monthOf, type TradeOutcome } from '../../common/trades.ts'
import type { TableSession } from '../../platform/postgres/tables/tables.ts'
import { columnsOf } from '../../replication/state-machine/results.ts'
import type { ItemRow } from '../items/tables.ts'
import type { ReservationLine, ReservationRow } from '../reservations/tables.ts'
import { isReachable } from './catalogue.ts'
import { catalogues, type TradeKey, type TradeLine, type TradeRow, trades } from './tables.ts'

/** A usual trade keeps two messages. Of more than this, the first ones and the latest are kept. */
const EVIDENCE_MAX = 10

const shownColumns = [
  'partner',
  'side',
  'purchase_id',
  'month',
  'state',
  'lines',
  'amount',
  'refusal',
  'is_untold',
  'refunds',
  'is_due',
] as const

export type Trade = Pick<TradeRow, (typeof shownColumns)[number]>

export const tradeView = (trade: TradeRow): Trade => columnsOf(trade, shownColumns)

export function newTrade(
  key: TradeKey,
  given: Pick<TradeRow, 'month' | 'state' | 'lines'>,
): TradeRow {
  const derived = { amount: 0, is_due: false }
  return {
    ...key,
    ...given,
    ...derived,
    refusal: null,
    is_untold: false,
    refunds: [],
    evidence: [],
  }
}

export const deliveredOf = ({ quantity, cancelled }: TradeLine): number => quantity - cancelled

/** Works out `amount` and `is_due`. `evidence`: the message that has led to this. */
export function putTrade(trade: TradeRow, tables: TableSession, evidence?: string): Trade {
  const { side, state, lines, is_untold, refunds } = trade
  const worth = lines.reduce((sum, line) => sum + deliveredOf(line) * line.price, 0)
  const row = {
    ...trade,
    amount: state === 'sold' ? worth : 0,
    is_due: is_untold || refunds.length > 0 || (side === 'selling' && state === 'held'),
    evidence: evidence ? [...trade.evidence.slice(0, EVIDENCE_MAX - 1), evidence] : trade.evidence,
  }
  tables.put(trades, row)
  return tradeView(row)
}

/** With this hash, a hold says what the buyer has seen. A hundred names would be too long. */
export function wordsHashOf({ name, condition }: Pick<ItemRow, 'name' | 'condition'>): string {
  return createHash('sha256').update(`${condition} ${name}`).digest('base64url').slice(0, 12)
}

/** The counter of the units that a partner holds in this group. */
export const heldBy = (partner: string): string => `held by ${partner}`

type Reservation = Pick<ReservationRow, 'purchase_id' | 'lines'>

export const buyingKey = (partner: string, purchase_id: string): TradeKey => ({
  partner,
  side: 'buying',
  purchase_id,
})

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

/** Nobody can deliver these units of a sale. If a partner has bought them, it must hear of that. */
export async function cancelUnits(
  reservationId: string,
  cancelled: readonly { readonly itemId: string; readonly quantity: number }[],
  tables: TableSession,
): Promise<void> {
  const [partner = '', purchase_id] = reservationId.split('/')
  const trade = purchase_id && (await tables.get(trades, { partner, side: 'selling', purchase_id }))
  if (!trade) return
  const lines = trade.lines.map((line) => ({
    ...line,
    cancelled: line.cancelled + unitsIn(cancelled.filter(({ itemId }) => itemId === line.itemId)),
  }))
  putTrade({ ...trade, lines, is_untold: true }, tables)
}
