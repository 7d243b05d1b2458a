/** What the trades of both sides have in common: how they are stored, and what callers see. */
import type { TableSession } from '../../platform/postgres/tables/tables.ts'
import { columnsOf } from '../../replication/state-machine/results.ts'
import { type TradeKey, type TradeLine, type TradeRow, trades } from './tables.ts'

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

export function unitsIn(lines: readonly { readonly quantity: number }[]): number {
  return lines.reduce((sum, { quantity }) => sum + quantity, 0)
}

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
