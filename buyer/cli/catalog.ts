/** The commands that show an item and the rating of a seller, vote on an item, or report it. */
import { type Command, Option } from 'commander'
import { privateSellerText } from '../../common/orders/withdrawal.ts'
import type { CliContext } from '../../roles/cli/context.ts'
import { printItem } from '../../roles/cli/item-page.ts'
import { ratingText, votesText } from '../../roles/cli/items.ts'
import { printResult } from '../../roles/cli/output.ts'
import { examples, wholeNumber } from '../../roles/cli/program.ts'
import type { BuyerClient } from '../api.ts'
import { lookUpBoughtTogether } from './cart.ts'
import { type MaxStaleFlag, maxStaleOption, readCatalogue } from './max-stale.ts'
import { oneLine } from '../../platform/terminal/style.ts'

const asGuest = (flags: string, about: string): Option =>
  new Option(flags, about).implies({ guest: true })

type Context = CliContext<BuyerClient>

export function addCatalogCommands(program: Command, context: () => Context): void {
  program
    .command('item <item>')
    .description('show an item, with its description and its variants')
    .addOption(maxStaleOption())
    .addHelpText('after', examples('item 2-1', 'item 2-1 --max-stale 3600'))
    .action(async (itemId: string, flags: MaxStaleFlag) => {
      const item = await readCatalogue(flags, (options) =>
        context().client.getItem(itemId, options),
      )
      context().seen.add('seller', String(item.sellerId))
      await printItem(context(), item)
      await lookUpBoughtTogether(context(), [item.id], { maxStaleSeconds: flags.maxStale })
    })

  program
    .command('rating')
    .argument('<seller>', 'the number shown by search; 0 is the marketplace itself', wholeNumber(0))
    .description("show a seller's votes and units sold, and whether it is a trader")
    .addOption(maxStaleOption())
    .addHelpText('after', examples('rating 7'))
    .action(async (seller: number, flags: MaxStaleFlag) => {
      const rating = await readCatalogue(flags, (options) =>
        context().client.sellerRating(seller, options),
      )
      const away = rating.holiday ? `\nOn holiday. ${oneLine(rating.holiday.note)}`.trimEnd() : ''
      const { isTrader, trader } = rating
      const identity = trader ? `: ${[trader.name, ...trader.addressLines].join(', ')}` : '.'
      const kind = isTrader ? `A trader${oneLine(identity)}` : privateSellerText
      const who = isTrader === undefined ? '' : `\n${kind}`
      printResult(context(), rating, ratingText(rating) + who + away)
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

  program
    .command('report')
    .argument('<item>')
    .argument('<reason...>', 'what is wrong with it')
    .description('report an item to the marketplace; its seller is not told')
    .option('--guest', 'without an account')
    .addOption(asGuest('--name <name>', 'as a guest with this name'))
    .addOption(asGuest('--email <address>', 'as a guest who wants an answer there'))
    .addHelpText('after', examples("report 2-1 'This is a forgery.'"))
    .action(async (itemId: string, words: string[], { guest, name, email }) => {
      const reason = words.join(' ')
      const { client } = context()
      if (guest) await client.reportItemAsGuest(itemId, { reason, name, email })
      else await client.reportItem(itemId, reason)
      const text = `Reported ${itemId}. The marketplace will look at it.`
      printResult(context(), { itemId, reason }, text)
    })
}
