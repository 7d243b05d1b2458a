/** `./agora decide`: the orders that wait for the operator, and the decisions about any order. */
import type { Command } from 'commander'
import { orderTroubles } from '../../../common/orders/orders.ts'
import { orderColumns } from '../../../office/cli/columns.ts'
import type { Connection } from '../../../office/cli/connection.ts'
import { section } from '../../../office/cli/print.ts'
import {
  decideDispute,
  decideReturn,
  refundReturnCommand,
  repeatRefunds,
} from '../../../office/work/order-decisions.ts'
import { getOrder, listOrders } from '../../../office/work/orders.ts'
import { printResult, say } from '../../../roles/cli/output.ts'
import { wholeNumber } from '../../../roles/cli/program.ts'
import { addDeclared, addOfficeCommand, connected } from '../flags.ts'

export function addCommands(group: Command): void {
  addOfficeCommand(group, 'list', 'list the orders that wait for you')
    .option('--limit <n>', 'how many of each kind to show at most', wholeNumber(1), 20)
    .action(connected(list))
  addDeclared(group, getOrder, refundReturnCommand, decideReturn, repeatRefunds, decideDispute)
}

const titles = {
  late: 'Late orders',
  claim: 'Returns',
  refund: 'Unpaid refunds',
  dispute: 'Lost disputes',
} as const

async function list(connection: Connection, { limit }: { readonly limit: number }): Promise<void> {
  const pages = await Promise.all(
    orderTroubles.map(async (waiting) => {
      return { waiting, ...(await listOrders.perform(connection.call(), { waiting, limit })) }
    }),
  )
  const sections = pages.flatMap(({ waiting, items }) =>
    section(connection, titles[waiting], items, orderColumns),
  )
  const found = Object.fromEntries(pages.map(({ waiting, items }) => [waiting, items]))
  printResult(connection, found, sections.join('\n\n') || 'No order waits for a decision.')
  if (pages.some(({ next }) => next !== null)) say(`These are the newest ${limit} of each kind.`)
}
