/**
 * The trades in which the buyers of partners buy our items. Their units are in an ordinary
 * reservation. The first message about a purchase decides whether they are held, and the first
 * outcome what becomes of them. Later messages only get the same answer.
 */
import { z } from 'zod'
import { assert } from '../../common/assert.ts'
import { type Outcome, succeed } from '../../common/errors.ts'
import { itemId as idOf, parseItemId } from '../../common/ids.ts'
import { unitsIn } from '../../common/money.ts'
import {
  type HoldRefusal,
  monthOf,
  reservationIdOf,
  type TradeOutcome,
} from '../../common/trades.ts'
import type { TableSession } from '../../platform/postgres/tables/tables.ts'
import { lastNumber, nextNumber } from '../../replication/state-machine/counters.ts'
import { command } from '../declare.ts'
import { findItem } from '../items/rows.ts'
import { type ItemRow, items } from '../items/tables.ts'
import {
  confirm,
  hold,
  release,
  reservedLine,
  shortfallOf,
  type Wanted,
} from '../reservations/holds.ts'
import { reservations } from '../reservations/tables.ts'
import { withdrawOffers } from './catalogue.ts'
import { count, evidence, month, ofTrade, partner, tradeShapes } from './fields.ts'
import { asJson, fromJson } from './messages.ts'
import { olderOfferOf } from './older-offer.ts'
import { type TradeKey, type TradeRow, trades } from './tables.ts'
import { heldBy, newTrade, putTrade, type Trade, tradeView, wordsHashOf } from './trades.ts'

const holdRequest = ofTrade.extend({ evidence, month, lines: tradeShapes.wanted, unitsMax: count })

const settlement = ofTrade.extend({
  evidence,
  outcome: z.enum(['sold', 'released']),
  /** How many cancelled units the partner knows of. */
  toldUnits: count.optional(),
})

/** `withdraws`: its items, too. */
const revocation = z.object({ partner, withdraws: z.boolean() })

export const sellingCalls = {
  holdUnits: command('holdUnits', {
    since: 9,
    callers: ['buyers'],
    shape: fromJson(holdRequest),
    prefetch({ partner, purchaseId, lines }, keys) {
      keys.add(trades, keyOf(partner, purchaseId))
      keys.add(reservations, { purchase_id: reservationIdOf(partner, purchaseId) })
      keys.add(items, ...lines.map(({ itemId }) => ({ serial: parseItemId(itemId)?.serial ?? 0 })))
    },
    apply: holdUnits,
    reply: asJson,
  }),

  settleHold: command('settleHold', {
    since: 9,
    callers: ['buyers'],
    shape: fromJson(settlement),
    apply: settleHold,
    reply: asJson,
  }),

  revoke: command('revoke', {
    since: 9,
    // Only the operator.
    callers: [],
    shape: fromJson(revocation),
    apply: revoke,
    reply: asJson,
  }),
}

const REVOKED_AT_ONCE = 20

export const heldTradesSql = `
  SELECT * FROM state.trades WHERE partner = $1 AND is_due AND side = 'selling' AND state = 'held'
  ORDER BY purchase_id LIMIT ${REVOKED_AT_ONCE}`

const keyOf = (partner: string, purchase_id: string): TradeKey => ({
  partner,
  side: 'selling',
  purchase_id,
})

/** A refusal is stored, too. Otherwise a late copy of the request could hold units after all. */
async function holdUnits(
  command: z.output<typeof holdRequest>,
  tables: TableSession,
  groupTimeMs: number,
): Promise<Outcome<Trade>> {
  const { partner, purchaseId, month, evidence } = command
  const key = keyOf(partner, purchaseId)
  const earlier = await tables.get(trades, key)
  if (earlier !== undefined) return succeed(tradeView(earlier))
  const found = await findWanted(command, tables)
  if ('code' in found) {
    const refused = newTrade(key, { month, state: 'released', lines: [] })
    return succeed(putTrade({ ...refused, refusal: found }, tables))
  }
  const reserved = found.map(({ item, line }) => reservedLine(item, line.quantity))
  const purchase_id = reservationIdOf(partner, purchaseId)
  await hold({ purchase_id, buyer_id: null, lines: reserved }, tables, groupTimeMs)
  await nextNumber(heldBy(partner), tables, unitsIn(reserved))
  const lines = reserved.map(({ category, serial, quantity, price }) => {
    return { itemId: idOf(category, serial), quantity, price, cancelled: 0 }
  })
  return succeed(putTrade(newTrade(key, { month, state: 'held', lines }), tables, evidence))
}

async function findWanted(
  { partner, lines, unitsMax }: z.output<typeof holdRequest>,
  tables: TableSession,
): Promise<Wanted[] | HoldRefusal> {
  const wanted: Wanted[] = []
  for (const line of lines) {
    const reference = parseItemId(line.itemId)
    const item = reference && (await findItem(reference, tables))
    // We do not pass on the items of other partners.
    if (item?.origin !== null) return { code: 'ITEM_NOT_FOUND', lines: [] }
    wanted.push({ line, item, isRenamed: !isAsSeen(item, line.wordsHash) })
  }
  const { code, lines: refused = [] } = shortfallOf(wanted) ?? {}
  if (code !== undefined) {
    const now = refused.map(({ item: { category, serial, quantity, price } }) => {
      return { itemId: idOf(category, serial), available: quantity, price }
    })
    return { code, lines: now }
  }
  const units = (await lastNumber(heldBy(partner), tables)) + unitsIn(lines)
  return units > unitsMax ? { code: 'QUANTITY_LIMIT', lines: [] } : wanted
}

/** Without a hash, the buyer has seen what partners of version 9 are offered. */
function isAsSeen(item: ItemRow, wordsHash: string | undefined): boolean {
  if (wordsHash !== undefined) return wordsHash === wordsHashOf(item)
  const now = { ...item, options: item.listing?.options }
  return olderOfferOf(now, item.older_offer ?? undefined) !== undefined
}

/** Null: this group has never heard of the purchase, so it sells nothing. */
async function settleHold(
  { partner, purchaseId, outcome, toldUnits, evidence }: z.output<typeof settlement>,
  tables: TableSession,
  groupTimeMs: number,
): Promise<Outcome<Trade | null>> {
  const key = keyOf(partner, purchaseId)
  const trade = await tables.get(trades, key)
  if (trade === undefined) {
    if (outcome === 'sold') return succeed(null)
    // The release has come before its hold. This row makes the late hold fail.
    const month = monthOf(groupTimeMs)
    return succeed(putTrade(newTrade(key, { month, state: outcome, lines: [] }), tables))
  }
  if (trade.state === 'held')
    return succeed(await end(trade, { outcome, evidence }, tables, groupTimeMs))
  const cancelled = trade.lines.reduce((sum, line) => sum + line.cancelled, 0)
  if (!trade.is_untold || toldUnits !== cancelled) return succeed(tradeView(trade))
  return succeed(putTrade({ ...trade, is_untold: false }, tables, evidence))
}

async function end(
  trade: TradeRow,
  { outcome, evidence }: { readonly outcome: TradeOutcome; readonly evidence?: string },
  tables: TableSession,
  groupTimeMs: number,
): Promise<Trade> {
  putTrade({ ...trade, state: outcome }, tables, evidence)
  await nextNumber(heldBy(trade.partner), tables, -unitsIn(trade.lines))
  const purchaseId = reservationIdOf(trade.partner, trade.purchase_id)
  const settled = await (outcome === 'sold' ? confirm : release)(
    { purchaseId },
    tables,
    groupTimeMs,
  )
  // If no store can deliver them, confirming has cancelled units already.
  const ended = await tables.get(trades, trade)
  assert(settled.ok && ended !== undefined, 'a trade that is held has a reservation that is held')
  return tradeView(ended)
}

type Revoked = {
  readonly purchases: number
  readonly units: number
  readonly isDone: boolean
}

/**
 * Frees some of what a partner holds. If it comes back and says that it has sold these units, it
 * learns that they are not delivered, and refunds its buyer.
 */
async function revoke(
  { partner, withdraws }: z.output<typeof revocation>,
  tables: TableSession,
  groupTimeMs: number,
): Promise<Outcome<Revoked>> {
  const held = (await tables.select(heldTradesSql, [partner])).rows as TradeRow[]
  for (const trade of held) await end(trade, { outcome: 'released' }, tables, groupTimeMs)
  const isDone =
    held.length < REVOKED_AT_ONCE && (!withdraws || (await withdrawOffers(partner, tables)))
  return succeed({
    purchases: held.length,
    units: unitsIn(held.flatMap(({ lines }) => lines)),
    isDone,
  })
}
