/**
 * The trades in which our buyers buy the items of partners. They begin and end with the purchase's
 * reservation, in the same command. So a partner is asked only about a trade that is on record, and
 * an outcome stays due until the partner has answered it.
 */
import { createHash } from 'node:crypto'
import { assert } from '../../common/assert.ts'
import { type Outcome, refuse, succeed } from '../../common/errors.ts'
import { itemId } from '../../common/ids.ts'
import { monthOf, type TradeOutcome } from '../../common/trades.ts'
import type { TableSession } from '../../platform/postgres/tables/tables.ts'
import type { ReservationLine, ReservationRow } from '../items/tables.ts'
import { isReachable } from './catalogue.ts'
import type { CommandOf } from './fields.ts'
import { catalogues, type TradeKey, trades } from './tables.ts'
import { deliveredOf, newTrade, putTrade, type Trade, tradeView } from './trades.ts'

type Reservation = Pick<ReservationRow, 'purchase_id' | 'lines'>

const keyOf = (partner: string, purchase_id: string): TradeKey => ({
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
    putTrade(newTrade(keyOf(partner, purchase_id), { month, state: 'asked', lines }), tables)
  }
  return undefined
}

export async function endTrades(
  { purchase_id, lines }: Reservation,
  state: TradeOutcome,
  tables: TableSession,
): Promise<void> {
  for (const partner of partnersIn(lines)) {
    const trade = await tables.get(trades, keyOf(partner, purchase_id))
    assert(trade !== undefined, 'a reservation with the items of a partner has a trade')
    // Every owner is told, because one that was silent may hold units all the same.
    putTrade({ ...trade, state, is_untold: true }, tables)
  }
}

/**
 * Keeps the owner's answer to a hold. `held`: the answer is acceptable. The first such answer sets
 * the prices, whatever the owner tells another server later.
 */
export async function noteHold(
  { partner, purchaseId, held, evidence }: CommandOf<'noteHold'>,
  tables: TableSession,
): Promise<Outcome<Trade>> {
  const trade = await tables.get(trades, keyOf(partner, purchaseId))
  if (trade === undefined) return refuse('PURCHASE_NOT_FOUND')
  if (trade.state === 'held' || trade.state === 'sold') return succeed(tradeView(trade))
  if (trade.state === 'released' || !held) return succeed(putTrade(trade, tables, evidence))
  const lines = trade.lines.map((line) => ({
    ...line,
    price: held.find((one) => one.itemId === line.itemId)?.price ?? line.price,
  }))
  return succeed(putTrade({ ...trade, state: 'held', lines }, tables, evidence))
}

/**
 * The owner says how many units it delivers. If that is less than before, a refund of the rest
 * becomes due. It never becomes more again, so the order of these messages does not matter.
 */
export async function noteDelivery(
  { partner, purchaseId, delivers, isAnswer, evidence }: CommandOf<'noteDelivery'>,
  tables: TableSession,
): Promise<Outcome<Trade | null>> {
  const trade = await tables.get(trades, keyOf(partner, purchaseId))
  if (trade === undefined) return succeed(null)
  const fewer = trade.lines.map((line) => {
    const said = delivers.find((one) => one.itemId === line.itemId)?.quantity
    const units = deliveredOf(line) - (said ?? (isAnswer ? 0 : line.quantity))
    return { line, units: trade.state === 'sold' ? Math.max(0, units) : 0 }
  })
  const refunded = fewer.flatMap(({ line, units }) =>
    units > 0 ? { itemId: line.copyId ?? '', quantity: units } : [],
  )
  const is_untold = trade.is_untold && !isAnswer
  if (refunded.length === 0 && is_untold === trade.is_untold) return succeed(tradeView(trade))
  const lines = fewer.map(({ line, units }) => ({ ...line, cancelled: line.cancelled + units }))
  const refund = { id: refundIdOf([partner, purchaseId, lines.map(deliveredOf)]), lines: refunded }
  const refunds = refunded.length > 0 ? [...trade.refunds, refund] : trade.refunds
  return succeed(putTrade({ ...trade, lines, refunds, is_untold }, tables, evidence))
}

function refundIdOf(what: unknown): string {
  const hash = createHash('sha256').update(JSON.stringify(what)).digest('base64url')
  return `trade-${hash.slice(0, 22)}`
}

/** The customers group has this refund now. */
export async function noteRefund(
  { partner, purchaseId, refundId }: CommandOf<'noteRefund'>,
  tables: TableSession,
): Promise<Outcome<object>> {
  const trade = await tables.get(trades, keyOf(partner, purchaseId))
  const refunds = trade?.refunds.filter(({ id }) => id !== refundId) ?? []
  if (trade !== undefined) putTrade({ ...trade, refunds }, tables)
  return succeed({})
}
