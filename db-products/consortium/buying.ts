/**
 * The trades in which our buyers buy the items of partners. They begin and end with the purchase's
 * reservation, in the same command (reservations/trades.ts). So a partner is asked only about a
 * trade that is on record, and an outcome stays due until the partner has answered it.
 */
import { z } from 'zod'
import { type Outcome, refuse, succeed } from '../../common/errors.ts'
import { AMOUNT_MAX } from '../../common/money.ts'
import type { TableSession } from '../../platform/postgres/tables/tables.ts'
import { isGroupAt } from '../../replication/state-machine/state-tables.ts'
import { command } from '../declare.ts'
import * as field from '../fields.ts'
import { hasUnacknowledgedRefunds, takeOwnersWord } from '../refunds/trades.ts'
import { type TradeLine, type TradeParcel, trades } from '../trades/tables.ts'
import { buyingKey, ofTrade, putTrade, type Trade, tradeView } from '../trades/trades.ts'
import { evidence, tradeShapes } from './fields.ts'
import { asJson, fromJson } from './messages.ts'

const holdAnswer = ofTrade.extend({
  evidence,
  held: tradeShapes.held.optional(),
  parcels: tradeShapes.parcels.optional(),
})

/** `isAnswer`: to the outcome. Then it names all that the owner delivers, and all postage. */
const delivery = ofTrade.extend({
  evidence,
  delivers: tradeShapes.delivered,
  postageOf: tradeShapes.postageOf.optional(),
  isAnswer: z.boolean(),
})

export const buyingCalls = {
  noteHold: command('noteHold', {
    mustApply: true,
    callers: ['buyers'],
    refusals: ['PURCHASE_NOT_FOUND'],
    shape: fromJson(holdAnswer),
    apply: noteHold,
    reply: asJson,
  }),

  noteDelivery: command('noteDelivery', {
    mustApply: true,
    callers: ['buyers'],
    shape: fromJson(delivery),
    apply: noteDelivery,
    reply: asJson,
  }),

  /** The customers group has this refund now. */
  noteRefund: command('noteRefund', {
    mustApply: true,
    callers: ['buyers'],
    shape: fromJson(ofTrade.extend({ refundId: field.purchaseId })),
    async apply({ partner, purchaseId, refundId }, tables) {
      const trade = await tables.get(trades, buyingKey(partner, purchaseId))
      const refunds = trade?.refunds.filter(({ id }) => id !== refundId) ?? []
      if (trade !== undefined) putTrade({ ...trade, refunds }, tables)
      return succeed({})
    },
    reply: asJson,
  }),
}

/**
 * Keeps the owner's answer to a hold. `held`: the answer is acceptable. The first such answer sets
 * the prices and the postage, whatever the owner tells another server later.
 */
async function noteHold(
  { partner, purchaseId, held, parcels, evidence }: z.output<typeof holdAnswer>,
  tables: TableSession,
): Promise<Outcome<Trade>> {
  const trade = await tables.get(trades, buyingKey(partner, purchaseId))
  if (trade === undefined) return refuse('PURCHASE_NOT_FOUND')
  if (trade.state === 'held' || trade.state === 'sold') return succeed(tradeView(trade))
  if (trade.state === 'released' || !held) return succeed(putTrade(trade, tables, evidence))
  const lines = trade.lines.map((line) => ({
    ...line,
    price: held.find((one) => one.itemId === line.itemId)?.price ?? line.price,
  }))
  // No server accepts such prices. Their sum could not be stored, and would stop every replica.
  const worth = lines.reduce((sum, { price, quantity }) => sum + price * quantity, 0)
  if (worth > AMOUNT_MAX && (await isGroupAt('0.4.0', tables))) {
    return refuse('INVALID_ARGUMENT', { message: 'The total of the trade would be too large' })
  }
  return succeed(
    putTrade({ ...trade, state: 'held', lines, parcels: parcels ?? null }, tables, evidence),
  )
}

/** The owner says how many units it delivers, and which postage it keeps. */
async function noteDelivery(
  { partner, purchaseId, delivers, postageOf, isAnswer, evidence }: z.output<typeof delivery>,
  tables: TableSession,
): Promise<Outcome<Trade | null>> {
  const trade = await tables.get(trades, buyingKey(partner, purchaseId))
  if (trade === undefined) return succeed(null)
  const said = {
    hasNoSale: isAnswer && delivers.length === 0,
    delivers: (line: TradeLine): number =>
      delivers.find((one) => one.itemId === line.itemId)?.quantity ??
      (isAnswer ? 0 : line.quantity),
    keepsPostage: ({ sellerId, itemIds }: TradeParcel): boolean =>
      !isAnswer ||
      (delivers.some(({ itemId }) => itemIds.includes(itemId)) &&
        (postageOf?.includes(sellerId) ?? true)),
  }
  const lowered = await takeOwnersWord(trade, said, tables)
  const is_untold = trade.is_untold && (!isAnswer || hasUnacknowledgedRefunds(lowered, postageOf))
  if (lowered === trade && is_untold === trade.is_untold) return succeed(tradeView(trade))
  return succeed(putTrade({ ...lowered, is_untold }, tables, evidence))
}
