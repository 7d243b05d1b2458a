/**
 * `./agora seller orders`. Every `./agora` command loads orders.ts, for the operator's `orders`. So
 * the commands that need schemas and the HTTP client are added here.
 */
import type { Command } from 'commander'
import type { WithOrders } from '../../roles/cli/orders/commands.ts'
import type { SellerClient } from '../api.ts'
import { addOrderFile } from './order-file.ts'
import { addRefund } from './order-refunds.ts'
import { addOrdersCommand } from './orders.ts'
import { addPickupCommands } from './pickups.ts'

/** The operator has no pickups, and refunds with `./agora refund`. */
export function addSellersOrders(program: Command, run: WithOrders<SellerClient>): void {
  const orders = addOrdersCommand(program, run, [
    "orders refund 12 --amount 3 --reason 'For the wait.'",
    "orders refund 12 --amount 2-1=3 --reason 'For the scratch.'",
  ])
  addRefund(orders, run)
  addPickupCommands(orders, run)
  addOrderFile(orders, run)
}
