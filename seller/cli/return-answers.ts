/** The commands below `orders` that answer a return. */
import type { Command } from 'commander'
import { ApiProblem } from '../../roles/api/api-problem.ts'
import { goodsText, neverCame, stageOf, waitingReturns } from '../../roles/api/order-progress.ts'
import type { OrderBody } from '../../roles/api/orders.ts'
import { UsageError } from '../../roles/cli/failures.ts'
import {
  changeOrder,
  orderOperand,
  showCommand,
  type WithOrders,
} from '../../roles/cli/orders/commands.ts'
import { followsText, sayWhereOutcomeIs } from '../../roles/cli/orders/refund-outcome.ts'
import { unitsText } from '../../roles/cli/orders/show.ts'
import { wholeNumber } from '../../roles/cli/program.ts'
import type { ReturnDecision } from '../api.ts'
import { moneyIn, type Refunder } from './order-refunds.ts'

export function addReturnAnswers(orders: Command, run: WithOrders<Refunder>): void {
  const add = (name: string, state: ReturnDecision['state']): Command =>
    orders
      .command(name)
      .argument(...orderOperand)
      .argument('[return]', 'its number in the order, if several wait', wholeNumber(1))
      .action((id: number, given: number | undefined, flags) =>
        run(async (context) => {
          const { client } = context
          const { restock, answer = flags.instructions, postage: withPostage } = flags
          const before = await client.getOrder(id)
          const number = given ?? onlyReturnOf(before)
          const amount =
            flags.amount === undefined ? undefined : moneyIn(flags.amount, before, context)
          // The products group would take 0 for no amount, and refund the whole price.
          if (amount?.amount === 0) throw new UsageError('--amount must be more than 0.')
          const change = client.decideReturn(
            { orderId: id, number },
            { state, restock, answer, withPostage, amount },
          )
          await changeOrder(context, { id, change }, (after) => {
            const orderReturn = after.returns[number - 1]
            const units = unitsText(after, orderReturn?.lines ?? [])
            const isMissing = orderReturn !== undefined && neverCame(orderReturn)
            const what = `the ${isMissing ? 'claim for' : 'return of'} ${units}`
            if (state === 'declined') return `Declined ${what}.`
            if (state === 'accepted') {
              const next = isMissing ? `Accepted ${what}` : `The buyer may send ${units} back`
              return `${next}. Then: ${context.typed(`orders refund-return ${id} ${number}`)}`
            }
            const follows = followsText({ before, after }, context.currencyDecimals)
            if (isMissing) return `Accepted ${what}. ${follows}${appealText(after, number)}`
            if (amount && orderReturn?.instructions) {
              return `${goodsText(orderReturn, 'seller')} ${follows}${appealText(after, number)}`
            }
            if (amount) return `The buyer keeps ${units}. ${follows}${appealText(after, number)}`
            return `Accepted the return of ${units}, ${restock ? 'to be sold again' : 'without restocking'}. ${follows}`
          })
          if (state === 'refunded' && !before.atPickup)
            sayWhereOutcomeIs(context, showCommand(context, id))
        }),
      )
  add('accept-return', 'accepted')
    .description('tell the buyer to send the goods; refund them when they are back')
    .requiredOption('--instructions <text>', 'where and how to send them')
  add('refund-return', 'refunded')
    .description('refund the units of a return')
    .option('--answer <text>', 'for the buyer')
    .option('--restock', 'put the units back on sale')
    .option('--postage', 'refund the shipping, too; the default if nothing of the order came')
    .option('--no-postage', 'keep the shipping, even if nothing came')
    .option(
      '--amount <amount>',
      'refund this instead of the price. The buyer keeps the units, so --restock is refused, and ' +
        'can appeal a smaller amount',
    )
  add('decline-return', 'declined')
    .description('decline a return')
    .option('--answer <text>', 'for the buyer')
}

/** Empty if the amount has settled the return. */
function appealText(order: OrderBody, number: number): string {
  const orderReturn = order.returns[number - 1]
  if (orderReturn === undefined) return ''
  if (stageOf(orderReturn) === 'appealed') {
    return " That is only a part, so the appeal stays open for the marketplace's operator."
  }
  return orderReturn.mayAppeal ? ' That is only a part, so the buyer can appeal.' : ''
}

function onlyReturnOf(order: OrderBody): number {
  const numbers = waitingReturns(order).map(({ number }) => number)
  const [only, another] = numbers
  if (only === undefined) {
    const detail = `No return of order ${order.id} waits for an answer.`
    throw new ApiProblem(409, { code: 'NOT_RETURNABLE', detail })
  }
  if (another === undefined) return only
  throw new UsageError(`Several returns wait: ${numbers.join(', ')}. Add the number of one.`)
}
