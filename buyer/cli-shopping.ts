/** The commands that find and show items and sellers, and vote. */
import { type Command, Option } from 'commander'
import type { ItemBody } from '../shop/bodies.ts'
import { wholeNumber } from '../shop/cli/accounts.ts'
import type { CliContext } from '../shop/cli/context.ts'
import {
  amountFrom,
  describeItem,
  itemColumns,
  pagePath,
  ratingText,
  sellerText,
  votesText,
} from '../shop/cli/items.ts'
import { printPage, printResult, type ShownColumn, say } from '../shop/cli/output.ts'
import { examples } from '../shop/cli/program.ts'
import type { BuyerClient, PurchaseBody } from './api.ts'
import { lookUpBoughtTogether } from './cli-cart.ts'
import { purchaseColumns } from './cli-purchases.ts'

type Context = CliContext<BuyerClient>

const offerColumns: readonly ShownColumn<ItemBody>[] = [
  ...itemColumns,
  {
    title: 'seller',
    value: sellerText,
    align: 'right',
    idOf: 'seller',
    idIn: ({ sellerId }) => String(sellerId),
  },
]

export function addShoppingCommands(program: Command, context: () => Context): void {
  program.commandsGroup('Shopping:')
  program
    .command('search [keywords...]')
    .description('search the items for sale; without keywords, show the newest')
    .option('--category <number>', '0 to 99', wholeNumber(0))
    .addOption(
      new Option('--condition <c>', 'only new or only used items').choices(['new', 'used']),
    )
    .option('--min-price <amount>', 'lowest price, for example 5.00')
    .option('--max-price <amount>', 'highest price, for example 50.00')
    .option('--limit <n>', 'how many to show at most', wholeNumber(1), 20)
    .addHelpText(
      'after',
      examples('search', 'search red shoe', 'search shoe --category 2 --max-price 100'),
    )
    .action(async (keywords: string[], { category, condition, minPrice, maxPrice, limit }) => {
      const amount = (text: string | undefined): number | undefined =>
        text === undefined ? undefined : amountFrom(text, context()).amount
      const page = await context().client.search({
        keywords,
        category,
        condition,
        minPrice: amount(minPrice),
        maxPrice: amount(maxPrice),
        limit,
      })
      printPage(context(), page, offerColumns, 'Nothing was found.')
      if (page.partial) say('Too many items have these words to look at all. Try fewer words.')
      if (page.incomplete) say('Some items cannot be reached at the moment, and are missing here.')
    })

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
          await client.nextPage<ItemBody>(path),
          offerColumns,
          'There are no more.',
        )
      }
    })

  addLookingCommands(program, context)
}

function addLookingCommands(program: Command, context: () => Context): void {
  program
    .command('item <item>')
    .description('show an item')
    .addHelpText('after', examples('item 2-1'))
    .action(async (itemId: string) => {
      const item = await context().client.getItem(itemId)
      context().seen.add('item', item.id)
      context().seen.add('seller', String(item.sellerId))
      printResult(context(), item, describeItem(item, { withSeller: true }))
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
