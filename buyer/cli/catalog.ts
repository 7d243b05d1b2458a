/** The commands that show an item and the rating of a seller. */
import type { Command } from 'commander'
import type { CliContext } from '../../roles/cli/context.ts'
import { printItem } from '../../roles/cli/item-page.ts'
import { ratingText } from '../../roles/cli/items.ts'
import { printResult } from '../../roles/cli/output.ts'
import { examples, wholeNumber } from '../../roles/cli/program.ts'
import type { BuyerClient } from '../api.ts'
import { lookUpBoughtTogether } from './cart.ts'

type Context = CliContext<BuyerClient>

export function addCatalogCommands(program: Command, context: () => Context): void {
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
}
