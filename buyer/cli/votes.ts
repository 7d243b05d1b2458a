/** The command that votes on an item. */
import type { Command } from 'commander'
import type { CliContext } from '../../roles/cli/context.ts'
import { votesText } from '../../roles/cli/items.ts'
import { printResult } from '../../roles/cli/output.ts'
import { examples } from '../../roles/cli/program.ts'
import type { BuyerClient } from '../api.ts'

export function addVoteCommands(program: Command, context: () => CliContext<BuyerClient>): void {
  program
    .command('feedback <item>')
    .addArgument(program.createArgument('<vote>', 'your vote').choices(['up', 'down']))
    .description('vote on an item that you have bought')
    .addHelpText('after', examples('feedback 2-1 up'))
    .action(async (itemId: string, vote: 'up' | 'down') => {
      const item = await context().client.giveFeedback(itemId, vote)
      const votes = votesText(item.feedback)
      printResult(context(), item, `${item.id} ${item.name} now has ${votes}.`)
    })
}
