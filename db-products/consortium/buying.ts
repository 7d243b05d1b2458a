/**
 * The trades in which our buyers buy the items of partners. They begin and end with the purchase's
 * reservation, in the same command (trades.ts). So a partner is asked only about a trade that is on
 * record, and an outcome stays due until the partner has answered it.
 */
import { createHash } from 'node:crypto'
import { z } from 'zod'
import { type Outcome, refuse, succeed } from '../../common/errors.ts'
import type { TableSession } from '../../platform/postgres/tables/tables.ts'
import { command } from '../declare.ts'
import * as field from '../fields.ts'
import { evidence, ofTrade, tradeShapes } from './fields.ts'
import { asJson, fromJson } from './messages.ts'
import { trades } from './tables.ts'
import { buyingKey, deliveredOf, putTrade, type Trade, tradeView } from './trades.ts'

const holdAnswer = ofTrade.extend({ evidence, held: tradeShapes.held.optional() })

/** `isAnswer`: to the outcome. Then it names all that the owner delivers. */
const delivery = ofTrade.extend({
  evidence,
  delivers: tradeShapes.delivered,
  isAnswer: z.boolean(),
})

export const buyingCalls = {
  noteHold: command('noteHold', {
    since: 9,
    callers: ['buyers'],
    refusals: ['PURCHASE_NOT_FOUND'],
    shape: fromJson(holdAnswer),
    apply: noteHold,
    reply: asJson,
  }),

  noteDelivery: command('noteDelivery', {
    since: 9,
    callers: ['buyers'],
    shape: fromJson(delivery),
    apply: noteDelivery,
    reply: asJson,
  }),

  /** The customers group has this refund now. */
  noteRefund: command('noteRefund', {
    since: 9,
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
 * the prices, whatever the owner tells another server later.
 */
async function noteHold(
  { partner, purchaseId, held, evidence }: z.output<typeof holdAnswer>,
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
  return succeed(putTrade({ ...trade, state: 'held', lines }, tables, evidence))
}

/**
 * The owner says how many units it delivers. If that is less than before, a refund of the rest
 * becomes due. It never becomes more again, so the order of these messages does not matter.
 */
async function noteDelivery(
  { partner, purchaseId, delivers, isAnswer, evidence }: z.output<typeof delivery>,
  tables: TableSession,
): Promise<Outcome<Trade | null>> {
  const trade = await tables.get(trades, buyingKey(partner, purchaseId))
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
