/** The commands that find and show items and sellers, and vote. */
import type { Command } from 'commander'
import { wholeNumber } from '../../roles/cli/accounts.ts'
import { addCategoriesCommand } from '../../roles/cli/categories.ts'
import type { CliContext } from '../../roles/cli/context.ts'
import { printItem } from '../../roles/cli/item-page.ts'
import { pagePath, ratingText, votesText } from '../../roles/cli/items.ts'
import { printPage, printResult } from '../../roles/cli/output.ts'
import { examples } from '../../roles/cli/program.ts'
import type { BuyerClient, PurchaseBody } from '../api.ts'
import type { FoundItemBody } from '../api/bodies.ts'
import { lookUpBoughtTogether } from './cart.ts'
import { purchaseColumns } from './purchases.ts'
import { addSearchCommand, offerColumns } from './search.ts'

type Context = CliContext<BuyerClient>

export function addShoppingCommands(program: Command, context: () => Context): void {
  program.commandsGroup('Shopping:')
  addSearchCommand(program, context)
  program
    .command('next [path]')
    .description(
      'show the next page of the last list, or the page at a path that a list has printed',
    )
    .action(async (given?: string) => {
      const path = pagePath(context(), given)
      const { client } = context()
      if (path.startsWith('/v1/purchases')) {
        const page = await client.nextPage<PurchaseBody>(path)
        printPage(context(), page, purchaseColumns, 'There are no more.')
      } else {
        printPage(
          context(),
          await client.nextPage<FoundItemBody>(path),
          offerColumns,
          'There are no more.',
        )
      }
    })

  addCategoriesCommand(program, context)
  addLookingCommands(program, context)
}

function addLookingCommands(program: Command, context: () => Context): void {
  program
    .command('item <item>')
    .description('show an item, with its description and its variants')
    .addHelpText('after', examples('item 2-1'))
    .action(async (itemId: string) => {
      const item = await context().client.getItem(itemId)
      context().seen.add('seller', String(item.sellerId))
      await printItem(context(), item)
      await lookUpBoughtTogether(context(), [item.id])
    })

  program
    .command('rating')
    .argument('<seller>', 'the number shown by search; 0 is the marketplace itself', wholeNumber(0))
    .description("show a seller's votes and units sold")
    .addHelpText('after', examples('rating 7'))
    .action(async (seller: number) => {
      const rating = await context().client.sellerRating(seller)
      printResult(context(), rating, ratingText(rating))
    })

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
