/**
 * The trades in which the buyers of partners buy our items. Their units are in an ordinary
 * reservation. The first message about a purchase decides whether they are held, and the first
 * outcome what becomes of them. Later messages only get the same answer.
 */
import { z } from 'zod'
import { assert } from '../../common/assert.ts'
import { type Outcome, succeed } from '../../common/errors.ts'
import { itemId as idOf, parseItemId } from '../../common/ids.ts'
import { modes } from '../../common/ledger/modes.ts'
import { sumOf } from '../../common/ledger/shares.ts'
import { unitsIn } from '../../common/money.ts'
import { senderOf } from '../../common/orders/shipping.ts'
import {
  type HoldRefusal,
  monthOf,
  reservationIdOf,
  type TradeOutcome,
} from '../../common/trades.ts'
import type { TableSession } from '../../platform/postgres/tables/tables.ts'
import { lastNumber, nextNumber } from '../../replication/state-machine/counters.ts'
import { isGroupAt } from '../../replication/state-machine/state-tables.ts'
import { command } from '../declare.ts'
import { areManyLines } from '../fields.ts'
import { asOffered } from '../items/hidden.ts'
import { olderOfferOf } from '../items/older-offer.ts'
import { findItem } from '../items/rows.ts'
import { type ItemRow, items } from '../items/tables.ts'
import { estimateItems } from '../items/weights.ts'
import {
  type DeliveryRule,
  reserveDelivery,
  reserveNoDelivery,
  withDeliveryRule,
} from '../reservations/delivery.ts'
import {
  confirm,
  hold,
  makingOrders,
  release,
  reservedLine,
  type Selling,
  shortfallOf,
  type Wanted,
} from '../reservations/holds.ts'
import { reservations, type ReservedDelivery } from '../reservations/tables.ts'
import type { Goods } from '../shipping/quote.ts'
import { Step } from '../step.ts'
import { type TradeKey, type TradeParcel, type TradeRow, trades } from '../trades/tables.ts'
import {
  heldBy,
  month,
  newTrade,
  ofTrade,
  partner,
  putTrade,
  type Trade,
  tradeAt,
  tradeView,
  wordsHashOf,
} from '../trades/trades.ts'
import { withdrawOffers } from './catalogue.ts'
import { grantCredit } from './debt.ts'
import { count, evidence, tradeShapes } from './fields.ts'
import { asJson, fromJson } from './messages.ts'
import { takeRefunds } from './refunds.ts'

const holdRequest = ofTrade.extend({
  evidence,
  month,
  lines: tradeShapes.wanted,
  unitsMax: count,
  /** See debt.ts. Missing: the partner has no limit. */
  creditMax: count.optional(),
  followsOrders: z.boolean().optional(),
  delivery: tradeShapes.delivery.optional(),
  mode: z.enum(modes).optional(),
})

type HoldRequest = z.output<typeof holdRequest> & DeliveryRule

const holdOutcome = ofTrade.extend({
  evidence,
  outcome: z.enum(['sold', 'released']),
  /** How many cancelled units the partner knows of. */
  toldUnits: count.optional(),
  refunded: tradeShapes.units.optional(),
  postageOf: tradeShapes.postageOf.optional(),
})

type HoldOutcome = z.output<typeof holdOutcome> & Selling

/** `withdraws`: its items, too. */
const revocation = z.object({ partner, withdraws: z.boolean() })

export const sellingCalls = {
  holdUnits: command('holdUnits', {
    callers: ['buyers'],
    shape: (context) => fromJson(holdRequest).transform(withDeliveryRule(context)),
    costlyFor: ({ lines, partner }) => (areManyLines(lines) ? `partner ${partner}` : undefined),
    weigh: ({ lines }, source) =>
      estimateItems(
        lines.flatMap(({ itemId }) => parseItemId(itemId) ?? []),
        source,
      ),
    prefetch({ partner, purchaseId, lines }, keys) {
      keys.add(trades, keyOf(partner, purchaseId))
      keys.add(reservations, { purchase_id: reservationIdOf(partner, purchaseId) })
      keys.add(items, ...lines.map(({ itemId }) => ({ serial: parseItemId(itemId)?.serial ?? 0 })))
    },
    apply: holdUnits,
    reply: asJson,
  }),

  settleHold: command('settleHold', {
    mustApply: true,
    callers: ['buyers'],
    shape: (context) => fromJson(holdOutcome).transform(makingOrders(context)),
    apply: settleHold,
    reply: asJson,
  }),

  revoke: command('revoke', {
    // Only the operator.
    callers: [],
    shape: fromJson(revocation),
    apply: revoke,
    reply: asJson,
  }),
}

const REVOKED_AT_ONCE = 20

export const heldTradesSql = `
  SELECT partner, side, purchase_id FROM state.trades
  WHERE partner = $1 AND is_due AND side = 'selling' AND state = 'held'
  ORDER BY purchase_id LIMIT ${REVOKED_AT_ONCE}`

const keyOf = (partner: string, purchase_id: string): TradeKey => ({
  partner,
  side: 'selling',
  purchase_id,
})

/** A refusal is stored, too. Otherwise a late copy of the request could hold units after all. */
async function holdUnits(
  command: HoldRequest,
  tables: TableSession,
  groupTimeMs: number,
): Promise<Outcome<Trade>> {
  const { partner, purchaseId, month, evidence } = command
  const key = keyOf(partner, purchaseId)
  const earlier = await tables.get(trades, key)
  if (earlier !== undefined) return succeed(tradeView(earlier))
  const refuse = (refusal: HoldRefusal): Outcome<Trade> => {
    const refused = newTrade(key, { month, state: 'released', lines: [] })
    return succeed(putTrade({ ...refused, refusal }, tables))
  }
  const found = await findWanted(command, tables)
  if ('code' in found) return refuse(found)
  const goods = found.map(({ item, line }) => ({ item, quantity: line.quantity }))
  const delivery = await deliveryOf(goods, command, tables)
  if (delivery && 'code' in delivery) return refuse(delivery)
  const reserved = goods.map(({ item, quantity }) => reservedLine(item, quantity))
  const worth = sumOf([
    ...reserved.map(({ price, quantity }) => price * quantity),
    ...(delivery?.sellers ?? []).map(({ postage }) => postage),
  ])
  // Partners of all releases know this code.
  if (!(await grantCredit(command, worth, tables))) {
    return refuse({ code: 'QUANTITY_LIMIT', lines: [] })
  }
  const purchase_id = reservationIdOf(partner, purchaseId)
  await hold({ purchase_id, buyer_id: null, lines: reserved, delivery }, tables, groupTimeMs)
  await nextNumber(heldBy(partner), tables, unitsIn(reserved))
  const lines = reserved.map(({ category, serial, quantity, price }) => {
    return { itemId: idOf(category, serial), quantity, price, cancelled: 0 }
  })
  const parcels = command.followsOrders ? parcelsOf(goods, delivery) : null
  // Before 0.6.0, a trade does not record whether its money is real.
  const mode = command.mode && (await isGroupAt('0.6.0', tables)) ? command.mode : null
  const trade = { ...newTrade(key, { month, state: 'held', lines }), parcels, mode }
  return succeed(putTrade(trade, tables, evidence))
}

async function deliveryOf(
  goods: readonly Goods[],
  { partner, purchaseId, followsOrders, delivery, ...rule }: HoldRequest,
  tables: TableSession,
): Promise<ReservedDelivery | HoldRefusal | null> {
  if (!followsOrders || delivery === undefined) {
    const { ok } = await reserveNoDelivery(goods, rule, tables)
    return ok ? null : { code: 'UNDELIVERABLE', lines: [] }
  }
  const postage = delivery.postage.map(({ sellerId, ceiling }) => {
    return { sender: senderOf(sellerId), amount: ceiling }
  })
  const addressId = reservationIdOf(partner, purchaseId)
  const wanted = { country: delivery.country, pickup: [], addressId, postage }
  const reserved = await reserveDelivery(goods, wanted, tables)
  if (reserved.ok) return reserved.value
  const code = reserved.code === 'PRICE_CHANGED' ? 'PRICE_CHANGED' : 'UNDELIVERABLE'
  return { code, lines: [] }
}

function parcelsOf(goods: readonly Goods[], delivery: ReservedDelivery | null): TradeParcel[] {
  return [...Map.groupBy(goods, ({ item }) => item.seller_id)].map(([sellerId, own]) => ({
    sellerId,
    itemIds: own.map(({ item }) => idOf(item.category, item.serial)),
    postage: delivery?.sellers.find((one) => one.sellerId === sellerId)?.postage ?? 0,
    ...(delivery && { needsAddress: true }),
  }))
}

async function findWanted(
  { partner, lines, unitsMax }: HoldRequest,
  tables: TableSession,
): Promise<Wanted[] | HoldRefusal> {
  const wanted: Wanted[] = []
  for (const line of lines) {
    const reference = parseItemId(line.itemId)
    const item = reference && (await findItem(reference, tables))
    // We do not pass on the items of other partners.
    if (item?.origin !== null) return { code: 'ITEM_NOT_FOUND', lines: [] }
    const isRenamed = !isAsSeen(item, line.wordsHash)
    wanted.push({ line, item: await asOffered(item, tables), isRenamed })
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

/** There is no hash for a copy that was made under data version 9, and not loaded again since. */
function isAsSeen(item: ItemRow, wordsHash: string | undefined): boolean {
  if (wordsHash !== undefined) return wordsHash === wordsHashOf(item)
  const now = { ...item, options: item.listing?.options }
  return olderOfferOf(now, item.older_offer ?? undefined) !== undefined
}

/** Null: this group has never heard of the purchase, so it sells nothing. */
async function settleHold(
  holdOutcome: HoldOutcome,
  tables: TableSession,
  groupTimeMs: number,
): Promise<Outcome<Trade | null>> {
  const { partner, purchaseId, outcome, toldUnits, evidence } = holdOutcome
  const key = keyOf(partner, purchaseId)
  const trade = await tables.get(trades, key)
  if (trade === undefined) {
    if (outcome === 'sold') return succeed(null)
    // The release has come before its hold. This row makes the late hold fail.
    const month = monthOf(groupTimeMs)
    return succeed(putTrade(newTrade(key, { month, state: outcome, lines: [] }), tables))
  }
  const cancelled = trade.lines.reduce((sum, line) => sum + line.cancelled, 0)
  if (trade.state === 'held') await end(trade, holdOutcome, tables, groupTimeMs)
  else if (trade.is_untold && toldUnits === cancelled) {
    const lines = trade.lines.map(({ heard: _, ...line }) => line)
    putTrade({ ...trade, lines, is_untold: false }, tables, evidence)
  }
  if (holdOutcome.makesOrders) await takeRefunds(key, holdOutcome, tables)
  return succeed(tradeView(await tradeAt(key, tables)))
}

type Ending = Selling & {
  readonly outcome: TradeOutcome
  readonly evidence?: string
}

async function end(
  trade: TradeRow,
  { outcome, evidence, makesOrders, terms }: Ending,
  tables: TableSession,
  groupTimeMs: number,
): Promise<void> {
  // This comes first: if no store can deliver them, confirming cancels units of the trade.
  putTrade({ ...trade, state: outcome }, tables, evidence)
  await nextNumber(heldBy(trade.partner), tables, -unitsIn(trade.lines))
  const purchaseId = reservationIdOf(trade.partner, trade.purchase_id)
  const ended = await (outcome === 'sold'
    ? confirm(
        { purchaseId, makesOrders, terms, mode: trade.mode ?? undefined },
        tables,
        groupTimeMs,
      )
    : release({ purchaseId }, tables, groupTimeMs))
  assert(ended.ok, 'a trade that is held has a reservation that is held')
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
  const step = await Step.begin(tables)
  const held: TradeRow[] = []
  for (const key of (await tables.select(heldTradesSql, [partner])).rows as TradeKey[]) {
    if (step.isFull) break
    const trade = await tradeAt(key, tables)
    await end(trade, { outcome: 'released' }, step, groupTimeMs)
    held.push(trade)
  }
  const holdsMore = step.isFull || held.length === REVOKED_AT_ONCE
  const isDone = !holdsMore && (!withdraws || (await withdrawOffers(partner, tables)))
  return succeed({
    purchases: held.length,
    units: unitsIn(held.flatMap(({ lines }) => lines)),
    isDone,
  })
}
