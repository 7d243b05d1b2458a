/** The command that reports an item to the operator. */
import type { Command } from 'commander'
import type { CliContext } from '../../roles/cli/context.ts'
import { printResult } from '../../roles/cli/output.ts'
import { examples } from '../../roles/cli/program.ts'
import type { BuyerClient } from '../api.ts'

export function addReportCommand(program: Command, context: () => CliContext<BuyerClient>): void {
  program
    .command('report')
    .argument('<item>')
    .argument('<reason...>', 'what is wrong with it')
    .description('report an item to the marketplace; its seller is not told')
    .addHelpText('after', examples("report 2-1 'This is a forgery.'"))
    .action(async (itemId: string, words: string[]) => {
      const reason = words.join(' ')
      await context().client.reportItem(itemId, reason)
      const text = `Reported ${itemId}. The marketplace will look at it.`
      printResult(context(), { itemId, reason }, text)
    })
}
