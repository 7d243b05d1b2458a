/** The commands below `orders` that refund a part of an order, or try a refund again. */
import type { Command } from 'commander'
import type { Money } from '../../common/money.ts'
import type { OrderBody } from '../../roles/api/orders.ts'
import { UsageError } from '../../roles/cli/failures.ts'
import { typedMoney, withKnownDecimals } from '../../roles/cli/items.ts'
import {
  changedOrder,
  changeOrder,
  type OrderClient,
  type OrderContext,
  orderOperand,
  showCommand,
  type WithOrders,
} from '../../roles/cli/orders/commands.ts'
import {
  hasUnits,
  namesRefund,
  type RefundFlags,
  refundOptions,
  refundRequest,
} from '../../roles/cli/orders/refund-flags.ts'
import {
  followRetry,
  refundSummary,
  sayWhereOutcomeIs,
} from '../../roles/cli/orders/refund-outcome.ts'
import { addRestockFlags, askRestock } from '../../roles/cli/orders/restock.ts'
import { say } from '../../roles/cli/output.ts'
import type { SellerClient } from '../api.ts'

export type Refunder = OrderClient & Pick<SellerClient, 'decideReturn' | 'repeatRefunds'>

/** Reads a typed amount in the currency of the order. Throws UsageError. */
export function moneyIn(
  text: string,
  { total: { currency } }: OrderBody,
  context: OrderContext,
): Money {
  return typedMoney(text, withKnownDecimals(currency, context.currencyDecimals))
}

export function addRefund(orders: Command, run: WithOrders<SellerClient>): void {
  const command = orders
    .command('refund')
    .argument(...orderOperand)
    .description(
      'refund units of an order, shipping, or an amount; an item may be named by its SKU',
    )
  for (const option of refundOptions()) command.addOption(option)
  addRestockFlags(command.option('--postage <amount>', 'so much of the shipping'))
  command
    .option('--reason <text>', 'why; the buyer sees it')
    .action((id: number, flags: RefundFlags) =>
      run(async (context) => {
        if (!namesRefund(flags)) {
          throw new UsageError('Say what to refund: --amount, --postage, --shipped or --open.')
        }
        const before = await context.client.getOrder(id)
        const restock = await askRestock(context, flags.restock, () => flags.open !== undefined)
        const request = refundRequest(before, { ...flags, restock }, (text) =>
          moneyIn(text, before, context),
        )
        const change = context.client.refundOrder(id, request)
        await changeOrder(context, { id, change }, (after) =>
          refundSummary({ before, after }, context.currencyDecimals),
        )
        // Releases have accepted this combination, so scripts may use it.
        if (flags.restock && !hasUnits(flags)) say('No units were named, so none are restocked.')
        if (!before.atPickup) sayWhereOutcomeIs(context, showCommand(context, id))
      }),
    )
}

export function addRetry(orders: Command, run: WithOrders<Refunder>): void {
  orders
    .command('retry-refund')
    .alias('handed-back')
    .argument(...orderOperand)
    .description(
      'try again to pay a refund that has failed; or record one of a pickup as handed back',
    )
    .action((id: number) =>
      run(async (context) => {
        const { client } = context
        await followRetry(context, {
          decided: await changedOrder(context, { id, change: client.repeatRefunds(id) }),
          getOrder: () => client.getOrder(id),
          show: showCommand(context, id),
        })
      }),
    )
}
