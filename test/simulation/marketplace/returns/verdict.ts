/** Compares the end of a story with the model. Each difference is a sentence. */
import { isDeepStrictEqual } from 'node:util'
import type { Document__Output as Document, Order__Output } from '../../../../db-products/api.ts'
import { items } from '../../../../db-products/items/tables.ts'
import { amountsOf } from '../../../../roles/server/order-bodies.ts'
import { sumOf } from '../money/expected.ts'
import { ids } from './doors.ts'
import type { Received } from './fairness.ts'
import { itemNames, type Market, totalsOf } from './market.ts'
import type { Model } from './model/model.ts'
import { minus, type PerLine, sum, taxIn } from './model/sums.ts'

/** `notes`: the credit notes with their reversals. */
export type Ending = {
  readonly order: Order__Output
  readonly receipt: Document
  readonly notes: readonly Document[]
  readonly received: Received
}

/** `recorded`: what the operator has paid in other ways. */
export async function endingOf(market: Market, order: Order__Output, recorded: number) {
  const request = { context: {}, orderId: ids.orderId, sellerId: ids.sellerId }
  const { issued } = await market.reader.getReceipt(request, { deadline: { atUnixMs: Infinity } })
  const notes = [...(issued?.creditNotes ?? []), ...(issued?.reversals ?? [])]
  const parts = notes.flatMap(({ lines, adjustments }) => [
    ...lines.map(({ name, price, quantity }) => ({ name, amount: price * quantity })),
    ...adjustments,
  ])
  const byLine = order.lines.map((_, line) =>
    sumOf(parts, ({ name, amount }) => (name === itemNames[line] ? amount : 0)),
  )
  const service = sumOf(market.payments.repaid, ({ amount }) => amount.amount)
  const received = { byLine, service, operator: recorded }
  return { order, receipt: issued?.receipt as Document, notes, received } satisfies Ending
}

function* differs(what: string, actual: unknown, wanted: unknown): Generator<string> {
  if (!isDeepStrictEqual(actual, wanted))
    yield `${what}: ${JSON.stringify(actual)}, but the model has ${JSON.stringify(wanted)}`
}

/** All is shipped and decided by now, and nothing is owed. */
export function* differencesAtEnd(ending: Ending, market: Market, model: Model): Generator<string> {
  const { order, notes, received } = ending
  const { goods, repayments } = model
  const byLine = minus(goods.cost, goods.left)
  const postage = goods.postagePaid - goods.postage
  yield* differs('R3: refunds that were never made', repayments.due, [])
  yield* differs('R7: credited by line', received.byLine, byLine)
  yield* differs(
    'R7: credited postage',
    sumOf(notes, (note) => note.postage),
    postage,
  )
  yield* differs(
    'R7: left by line',
    order.lines.map(({ refundable }) => refundable),
    goods.left,
  )
  yield* taxDifferences(ending, model, { byLine, postage })

  const { service, operator } = received
  const bank = sumOf(order.disputes, ({ setOff }) => setOff)
  const refunded = amountsOf(order).refunded.amount
  yield* differs('R3: real money', { service, bank, operator }, repayments.paidBy)
  // The order may be wrong about the bank, so that part is the model's.
  const paid = service + repayments.paidBy.bank + operator
  if (paid !== refunded) yield `R3: the order calls ${refunded} refunded, but ${paid} was paid`

  const { commission, available, pending } = totalsOf(market)
  const wanted = model.commissionOn(goods.left)
  yield* differs('M8: commission', commission, wanted)
  yield* differs('M7: available and pending', [available, pending], [goods.totalLeft - wanted, 0])
  const stock = market.products.tables.all(items).map(({ quantity }) => quantity)
  yield* differs('J10: for sale again', stock, goods.stock)
}

type Credited = { readonly byLine: PerLine; readonly postage: number }

/** M17. Only the division of a part of the postage may be off, by two cents in each note. */
function* taxDifferences({ receipt, notes }: Ending, { goods }: Model, credited: Credited) {
  const rates = goods.sale.lines.map(({ taxPpm }) => taxPpm)
  for (const ppm of new Set(rates)) {
    const atRate = (all: PerLine): number => sum(all.filter((_, line) => rates[line] === ppm))
    // A document without parts has only the seller's own rate.
    const partsOf = ({ taxes, total, tax }: Document) =>
      taxes.length > 0 ? taxes : [{ taxPpm: rates[0] ?? 0, total, tax }]
    const sumsOf = (some: readonly Document[]) => {
      const parts = some.flatMap(partsOf).filter(({ taxPpm }) => taxPpm === ppm)
      return { total: sumOf(parts, (one) => one.total), tax: sumOf(parts, (one) => one.tax) }
    }
    const { total, tax } = sumsOf(notes)
    const ofPostage = (credited.postage * atRate(goods.cost)) / sum(goods.cost)
    const withPostage = notes.filter(({ postage }) => postage !== 0)
    const slack = credited.postage === 0 ? 0 : 2 * withPostage.length
    const wanted = atRate(credited.byLine) + ofPostage
    if (Math.abs(total - wanted) > slack)
      yield `M17: ${total} is credited at ${ppm} ppm, not ${wanted}`
    yield* differs(`M17: tax at ${ppm} ppm`, tax, taxIn(total, ppm))
    if (goods.totalLeft === 0)
      yield* differs(`M17: a full refund at ${ppm} ppm`, { total, tax }, sumsOf([receipt]))
  }
}
