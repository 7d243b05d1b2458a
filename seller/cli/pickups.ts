/** The commands below `orders` about pickups. Only for sellers: the marketplace offers none. */
import type { Command } from 'commander'
import { oneLine } from '../../platform/terminal/style.ts'
import { ApiProblem } from '../../roles/api/api-problem.ts'
import type { OrderBody } from '../../roles/api/orders.ts'
import { addDeclaredCommands } from '../../roles/cli/declared-commands.ts'
import {
  changedOrder,
  changeOrder,
  type OrderContext,
  orderOperand,
  type WithOrders,
} from '../../roles/cli/orders/commands.ts'
import { say } from '../../roles/cli/output.ts'
import type { SellerClient } from '../api.ts'
import * as pickups from '../operations/pickups.ts'

export function addPickupCommands(orders: Command, run: WithOrders<SellerClient>): void {
  const [as, help, number] = orderOperand
  orders
    .command('ready')
    .argument('<order...>', help, (text, before: number[] = []) => [...before, number(text)])
    .description('tell buyers that their pickups can be collected')
    .action((ids: number[]) => run((context) => markReady(context, ids)))
  addDeclaredCommands(orders, pickups, {
    arguments: { id: { as, help, parse: number } },
    run,
    awaitAnswer: (context, { id }, change) =>
      changedOrder(context, { id: Number(id), change: change as Promise<OrderBody> }),
  })
}

/** An order that is refused holds up no other. With --json, each ready order is a line. */
async function markReady(
  context: OrderContext<SellerClient>,
  ids: readonly number[],
): Promise<void> {
  const summary = ({ id, pickup }: OrderBody): string => `Order ${id} is ready at ${pickup?.name}.`
  const refusals: ApiProblem[] = []
  for (const id of new Set(ids)) {
    try {
      await changeOrder(context, { id, change: context.client.markReady(id) }, summary)
    } catch (error) {
      const codes = ['ORDER_NOT_FOUND', 'ILLEGAL_TRANSITION']
      if (!(error instanceof ApiProblem && codes.includes(error.code))) throw error
      refusals.push(error)
    }
  }
  const last = refusals.pop()
  for (const { message } of refusals) say(oneLine(message))
  if (last) throw last
}
