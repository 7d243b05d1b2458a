/**
 * The refund of a sale or a purchase. Its request names units only by their item, so this works out
 * which units of the order are meant, and then decides the refund as usual (decide.ts). The caller
 * gives the refund its id, and answers with it.
 */
import { z } from 'zod'
import { type Outcome, refuse, succeed } from '../../common/errors.ts'
import { type UnitSource, unitSources } from '../../common/orders/refunds.ts'
import type { TableSession } from '../../platform/postgres/tables/tables.ts'
import { unlessEmpty } from '../../replication/replica/requests.ts'
import { command } from '../declare.ts'
import * as field from '../fields.ts'
import { fateOf } from '../fulfilment/units.ts'
import type { DueRefund__Output } from '../gen/index.ts'
import type { Units } from '../items/tables.ts'
import { atMost, countOf, minus } from '../items/units.ts'
import { decidersOrder, wantedLines } from '../orders/access.ts'
import { isUnpaid } from '../orders/at-pickup.ts'
import { debtFor, debtOf, isNoDebt, postageLeft } from '../orders/money/amounts.ts'
import { rulesOf } from '../orders/money/versions.ts'
import type { SellerOrderRow } from '../orders/tables.ts'
import { keptOf, openOf } from '../orders/units.ts'
import { decideRefund, reasonOf, refundable, refunding, type RefundPlan } from './decide.ts'

/** Without lines and postage: all that is left. */
const ofSales = decidersOrder.extend({
  refundId: field.purchaseId,
  lines: wantedLines,
  from: unlessEmpty(z.enum(unitSources)),
  withPostage: z.boolean(),
  restock: z.boolean(),
})

export const saleRefundCalls = {
  refundSales: command('refundSales', {
    ...refunding,
    shape: ofSales,
    apply: refundSales,
    reply: ({ refund }, replayed) => ({ refund, replayed }),
  }),
}

const no = (message: string): Outcome<never> => refuse('NOT_REFUNDABLE', { message })

const sellerHasIt = ({ id }: SellerOrderRow): string =>
  `Order ${id} was paid to its seller. Refund it on its page in the office, and the seller is told to hand the money back.`

async function refundSales(
  { refundId: id, restock, sellerId, ...wanted }: z.output<typeof ofSales>,
  tables: TableSession,
): Promise<Outcome<{ readonly refund: DueRefund__Output | null }>> {
  const found = await refundable({ orderId: wanted.orderId, sellerId }, tables)
  if (!found.ok) return found
  const order = found.value
  const isItsOwn = (due: { readonly id: string }): boolean => `${due.id}-`.startsWith(`${id}-`)
  const { dueMessage } = await rulesOf(tables)
  const answer = (now: SellerOrderRow) => {
    const due = now.refunds.find(isItsOwn)
    return succeed({ refund: due ? dueMessage(now, due) : null })
  }
  // The stored result of the first request is kept for a day only.
  if (order.refunds.some(isItsOwn)) return answer(order)
  if (order.at_pickup && !isUnpaid(order) && sellerId === undefined) return no(sellerHasIt(order))
  const parts = partsOf(order, wanted)
  if (typeof parts === 'string') return no(parts)
  const { shipped, open, postage, debt } = parts
  if (shipped.length + open.length + postage === 0 && isNoDebt(debt)) return answer(order)
  // The customers group takes several lines, or postage, only with a reason.
  const isSimple = wanted.lines.length === 1 && !wanted.withPostage
  const by = sellerId === undefined ? 'operator' : 'seller'
  const labels = { id, by, sellerId, reason: isSimple ? '' : reasonOf[by] } as const
  const fate = await fateOf(restock, wanted.from, tables)
  const decided = await decideRefund(order, { ...labels, ...parts, fate, amount: 0 }, tables)
  return decided.ok ? answer(decided.value) : decided
}

function partsOf(
  order: SellerOrderRow,
  { lines, from, withPostage }: Pick<z.output<typeof ofSales>, 'lines' | 'from' | 'withPostage'>,
): Pick<RefundPlan, 'shipped' | 'open' | 'postage' | 'debt'> | string {
  if (lines.length === 0 && !withPostage) {
    return {
      shipped: keptOf(order),
      open: openOf(order),
      postage: postageLeft(order),
      debt: debtOf(order),
    }
  }
  const named = lines.map(({ itemId: { serial }, quantity }) => ({ serial, quantity }))
  const units = placeUnits(order, named, from)
  if (typeof units === 'string') return units
  // The owner hears only how many units are refunded, and takes the shipped ones first.
  if (order.origin && from === 'open' && atMost(units.open, keptOf(order)).length > 0) {
    return `${order.origin.partner} must agree about open units. Cancel them at order ${order.id}.`
  }
  if (!withPostage) return { ...units, postage: 0 }
  const debt = debtFor(order, named, true)
  const postage = postageLeft(order)
  const isLeft = postage > 0 || debt.withPostage || debt.rebate.postage > 0
  return isLeft
    ? { ...units, postage, debt }
    : `The postage of order ${order.id} is refunded already`
}

/**
 * Shares out units that are named only by their item (J13): first those of a refund that has failed,
 * then shipped ones, then open ones. Returns a sentence if the order lacks them.
 */
export function placeUnits(
  order: SellerOrderRow,
  lines: readonly Units[],
  from: UnitSource | undefined,
): Pick<RefundPlan, 'shipped' | 'open' | 'debt'> | string {
  const debt = debtFor(order, lines, false)
  const [kept, left] = [from === 'open' ? [] : keptOf(order), minus(lines, debt.lines)]
  const shipped = atMost(left, kept)
  const open = minus(left, shipped)
  const [lacking] = minus(open, from === 'shipped' ? [] : openOf(order))
  if (lacking === undefined) return { shipped, open, debt }
  const most = countOf(lacking.serial, lines) - lacking.quantity
  const units = `${from ? `${from} ` : ''}units of this sale`
  if (most > 0) return `Only ${most} of the ${units} can be refunded`
  return from ? `There are no ${units} to refund` : `All ${units} are refunded already`
}
