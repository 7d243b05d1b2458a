/** The commands below `orders` that answer a return, or refund a part of an order. */
import type { Command } from 'commander'
import { formatMoney, impliedDecimals, type Money } from '../../common/money.ts'
import { ApiProblem } from '../../roles/api/api-problem.ts'
import { leftOf } from '../../roles/api/order-money.ts'
import { waitingReturns } from '../../roles/api/order-progress.ts'
import type { OrderBody, OrderUnits } from '../../roles/api/orders.ts'
import { UsageError } from '../../roles/cli/failures.ts'
import { typedMoney } from '../../roles/cli/items.ts'
import {
  changeOrder,
  type OrderClient,
  type OrderContext,
  orderOperand,
  type WithOrders,
} from '../../roles/cli/orders/commands.ts'
import { unitsText } from '../../roles/cli/orders/show.ts'
import { addUnits, unitsOf } from '../../roles/cli/orders/units.ts'
import { wholeNumber } from '../../roles/cli/program.ts'
import type { ReturnDecision, SellerClient } from '../api.ts'

export type Refunder = OrderClient &
  Pick<SellerClient, 'decideReturn' | 'refundOrder' | 'repeatRefunds'>

function moneyIn(
  text: string | undefined,
  { total: { currency } }: OrderBody,
  context: OrderContext,
): Money | undefined {
  if (text === undefined) return undefined
  const currencyDecimals = impliedDecimals(currency) ?? context.currencyDecimals
  if (currencyDecimals !== undefined) return typedMoney(text, { currency, currencyDecimals })
  throw new UsageError(
    `This server does not say how many decimals ${currency} has. Set CURRENCY_DECIMALS.`,
  )
}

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
          const before = given === undefined || flags.amount ? await client.getOrder(id) : undefined
          const number = given ?? onlyReturnOf(before as OrderBody)
          const amount = before && moneyIn(flags.amount, before, context)
          const change = client.decideReturn(
            { orderId: id, number },
            { state, restock, answer, withPostage, amount },
          )
          await changeOrder(context, { id, change }, (order) => {
            const units = unitsText(order, order.returns[number - 1]?.lines ?? [])
            if (state === 'declined') return `Declined the return of ${units}.`
            if (state === 'accepted') {
              return `The buyer may send ${units} back. Then: ${context.typed(`orders refund-return ${id} ${number}`)}`
            }
            if (before && amount) {
              const total = { ...amount, amount: leftOf(before) - leftOf(order) }
              return `The buyer keeps ${units}. The refund of ${formatMoney(total, context.currencyDecimals)} follows.`
            }
            return `Accepted the return of ${units}, ${restock ? 'to be sold again' : 'without restocking'}. The refund follows.`
          })
        }),
      )
  add('accept-return', 'accepted')
    .description('tell the buyer to send the goods; refund them when they are back')
    .requiredOption('--instructions <text>', 'where and how to send them')
  add('refund-return', 'refunded')
    .description('refund the units of a return')
    .option('--answer <text>', 'for the buyer')
    .option('--restock', 'put the units back on sale')
    .option('--postage', 'refund the postage, too')
    .option('--amount <amount>', 'refund this instead of the price; the buyer keeps the units')
  add('decline-return', 'declined')
    .description('decline a return')
    .option('--answer <text>', 'for the buyer')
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

type RefundFlags = Partial<Record<'shipped' | 'open', OrderUnits>> &
  Partial<Record<'postage' | 'amount' | 'reason', string>> & { readonly restock?: true }

export function addOrderRefunds(orders: Command, run: WithOrders<Refunder>): void {
  orders
    .command('refund')
    .argument(...orderOperand)
    .description('refund units of an order, postage, or an amount')
    .option('--amount <amount>', 'without units, such as for a scratch')
    .option('--postage <amount>', 'so much of the postage')
    .option(
      '--shipped <item=units>',
      'shipped units, as in 2-1=3; may be repeated',
      addUnits('seller'),
    )
    .option('--open <item=units>', 'units that have not left; may be repeated', addUnits('seller'))
    .option('--restock', 'put the units back on sale')
    .option('--reason <text>', 'why; the buyer sees it')
    .action((id: number, flags: RefundFlags) =>
      run(async (context) => {
        if (!(flags.shipped ?? flags.open ?? flags.postage ?? flags.amount)) {
          throw new UsageError('Say what to refund: --amount, --postage, --shipped or --open.')
        }
        const before = await context.client.getOrder(id)
        const change = context.client.refundOrder(id, {
          shipped: unitsOf(before, flags.shipped ?? []),
          open: unitsOf(before, flags.open ?? []),
          postage: moneyIn(flags.postage, before, context),
          amount: moneyIn(flags.amount, before, context),
          restock: flags.restock,
          remark: flags.reason,
        })
        await changeOrder(context, { id, change }, (order) => {
          const shown = (amount: number): string =>
            formatMoney({ ...order.total, amount }, context.currencyDecimals)
          const open =
            waitingReturns(order).length > 0 ? ' Its return still waits for your answer.' : ''
          return `The refund of ${shown(leftOf(before) - leftOf(order))} follows. ${shown(leftOf(order))} is left of order ${id}.${open}`
        })
      }),
    )

  orders
    .command('retry-refund')
    .argument(...orderOperand)
    .description('try again to pay a refund that has failed')
    .action((id: number) =>
      run((context) =>
        changeOrder(
          context,
          { id, change: context.client.repeatRefunds(id) },
          () => `The refund is tried again. Order ${id} will show the outcome.`,
        ),
      ),
    )
}
