/** `./agora seller refund`. */
import type { Command } from 'commander'
import { wholeNumber } from '../../roles/cli/accounts.ts'
import type { CliContext } from '../../roles/cli/context.ts'
import { printResult } from '../../roles/cli/output.ts'
import { examples } from '../../roles/cli/program.ts'
import { followRefund, refundText } from '../../roles/api/refunds.ts'
import type { SellerClient } from '../api.ts'

export function addRefundCommand(program: Command, context: () => CliContext<SellerClient>): void {
  program
    .command('refund')
    .argument('<sale>', 'the number that "sales" shows', wholeNumber(1))
    .argument('<units>', 'how many of its units', wholeNumber(1))
    .description('give the buyer back what was paid for units of a sale')
    .option('--restock', 'put the units back on sale')
    .addHelpText('after', examples('refund 17 1', 'refund 17 2 --restock'))
    .action(async (sale: number, quantity: number, { restock = false }) => {
      const { client } = context()
      const opened = await client.refund(String(sale), { quantity, restock })
      const refund = await followRefund(opened, (id) => client.getRefund(id))
      printResult(context(), refund, refundText(refund))
    })
}
