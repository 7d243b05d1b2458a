/**
 * Trades as other capabilities meet them, and what both sides have in common: how they are stored,
 * and what callers see.
 */
import { createHash } from 'node:crypto'
import { z } from 'zod'
import { assert } from '../../common/assert.ts'
import { unitsIn } from '../../common/money.ts'
import { marketplaceNamePattern, monthPattern } from '../../common/trades.ts'
import type { TableSession } from '../../platform/postgres/tables/tables.ts'
import { columnsOf } from '../../replication/state-machine/results.ts'
import * as field from '../fields.ts'
import type { ItemRow } from '../items/tables.ts'
import { type TradeKey, type TradeLine, type TradeParcel, type TradeRow, trades } from './tables.ts'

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

export type Trade = Pick<TradeRow, (typeof shownColumns)[number]> &
  Partial<Pick<TradeRow, 'parcels'>>

/** It is a stored result, so the trade of an older version shows no `parcels`. */
export function tradeView(trade: TradeRow): Trade {
  return { ...columnsOf(trade, shownColumns), ...(trade.parcels && { parcels: trade.parcels }) }
}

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
    parcels: null,
    mode: null,
  }
}

export async function tradeAt(key: TradeKey, tables: TableSession): Promise<TradeRow> {
  const trade = await tables.get(trades, key)
  assert(trade !== undefined, 'a sale between marketplaces has a trade')
  return trade
}

export const deliveredOf = ({ quantity, cancelled }: TradeLine): number => quantity - cancelled

/** The parcels for which the buyer's marketplace owes postage. */
export function postageOwed({ parcels }: Pick<Trade, 'parcels'>): TradeParcel[] {
  return (parcels ?? []).filter(
    ({ postage, isPostageRefunded }) => postage > 0 && !isPostageRefunded,
  )
}

/** Works out `amount` and `is_due`. `evidence`: the message that has led to this. */
export function putTrade(trade: TradeRow, tables: TableSession, evidence?: string): Trade {
  const { side, state, lines, is_untold, refunds } = trade
  const worth = lines.reduce((sum, line) => sum + deliveredOf(line) * line.price, 0)
  const postage = postageOwed(trade).reduce((sum, parcel) => sum + parcel.postage, 0)
  const row = {
    ...trade,
    amount: state === 'sold' ? worth + postage : 0,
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

export const buyingKey = (partner: string, purchase_id: string): TradeKey => ({
  partner,
  side: 'buying',
  purchase_id,
})

/** The key of the trade, if the reservation is for the buyer of a partner. */
export function sellingKeyOf(reservationId: string): TradeKey | undefined {
  const [partner = '', purchase_id] = reservationId.split('/')
  return purchase_id ? { partner, side: 'selling', purchase_id } : undefined
}

type Cancelled = {
  readonly lines: readonly { readonly itemId: string; readonly quantity: number }[]
  /** The sellers whose postage goes back. */
  readonly postageOf?: readonly number[]
}

/** Nobody pays for these units of a sale. If a partner has bought them, it must hear of that. */
export async function cancelUnits(
  reservationId: string,
  { lines: cancelled, postageOf = [] }: Cancelled,
  tables: TableSession,
): Promise<void> {
  const key = sellingKeyOf(reservationId)
  const trade = key && (await tables.get(trades, key))
  if (!trade) return
  const lines = trade.lines.map((line) => ({
    ...line,
    cancelled: line.cancelled + unitsIn(cancelled.filter(({ itemId }) => itemId === line.itemId)),
  }))
  const parcels =
    trade.parcels?.map(
      (parcel): TradeParcel =>
        postageOf.includes(parcel.sellerId) ? { ...parcel, isPostageRefunded: true } : parcel,
    ) ?? null
  putTrade({ ...trade, lines, parcels, is_untold: true }, tables)
}

export const partner = z.string().regex(marketplaceNamePattern)
export const month = z.string().regex(monthPattern)

/** Names a trade. Each command about one can be repeated for ever, under any request id. */
export const ofTrade = z.object({ partner, purchaseId: field.purchaseId })
