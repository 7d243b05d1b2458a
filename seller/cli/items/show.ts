/** The commands that show a seller's items, sales and rating. */
import { type Command, Option } from 'commander'
import { formatMoney } from '../../../common/money.ts'
import type { ItemBody, PageBody } from '../../../roles/api/bodies.ts'
import { wholeNumber } from '../../../roles/cli/accounts.ts'
import { addCategoriesCommand } from '../../../roles/cli/categories.ts'
import { printItem } from '../../../roles/cli/item-page.ts'
import { itemColumns, nameColumn, pagePath, ratingText } from '../../../roles/cli/items.ts'
import { printPage, printResult, type ShownColumn, shownTime } from '../../../roles/cli/output.ts'
import { examples } from '../../../roles/cli/program.ts'
import type { SaleBody } from '../../api.ts'
import type { Context } from './flags.ts'

const skuColumn: ShownColumn<ItemBody> = {
  title: 'sku',
  value: ({ sku }) => sku ?? '',
  mayDrop: true,
}

const saleColumns: readonly ShownColumn<SaleBody>[] = [
  { title: 'sale', value: ({ id }) => id, align: 'right' },
  { title: 'sold at', value: ({ soldAt }) => shownTime(soldAt) },
  { title: 'item', value: ({ itemId }) => itemId, idOf: 'item' },
  nameColumn,
  { title: 'units', value: ({ quantity }) => String(quantity), align: 'right' },
  { title: 'price', value: ({ price }) => formatMoney(price), align: 'right' },
  { title: 'refunded', value: ({ refunded }) => String(refunded || ''), align: 'right' },
  { title: 'purchase', value: ({ purchaseId }) => purchaseId, mayDrop: true },
]

const noItems = {
  all: 'You have not put up any items yet.',
  onSale: 'None of your items has units left.',
  soldOut: 'None of your items is sold out.',
} as const

export function addReadingCommands(program: Command, context: () => Context): void {
  program.commandsGroup('Your shop:')
  program
    .command('items')
    .description('list your items, newest first')
    .addOption(new Option('--on-sale', 'only items with units left').conflicts('soldOut'))
    .option('--sold-out', 'only items without units left')
    .addHelpText('after', examples('items', 'items --on-sale --limit 50', 'items --sold-out'))
    .option('--limit <n>', 'how many to show at most', wholeNumber(1), 20)
    .action(async ({ onSale, soldOut, limit }) => {
      const availability = onSale === true ? 'onSale' : soldOut === true ? 'soldOut' : 'all'
      const page = await context().client.listItems({ availability, limit })
      printItems(context(), page, noItems[availability])
    })

  program
    .command('item <item>')
    .description('show one of your items, with its variants')
    .action(async (itemId: string) => {
      const { item } = await context().client.getItem(itemId)
      await printItem(context(), item)
    })

  addCategoriesCommand(program, context)

  program
    .command('sales')
    .description('list your sales, newest first')
    .option('--limit <n>', 'how many to show at most', wholeNumber(1), 20)
    .action(async ({ limit }) => {
      const page = await context().client.listSales({ limit })
      printPage(context(), page, saleColumns, 'You have not sold anything yet.')
    })

  program
    .command('rating')
    .description('show your votes and how many units you have sold')
    .action(async () => {
      const rating = await context().client.rating()
      printResult(context(), rating, ratingText(rating))
    })

  program
    .command('next [path]')
    .description(
      'show the next page of the last list, or the page at a path that a list has printed',
    )
    .action(async (given?: string) => {
      const path = pagePath(context(), given)
      const { client } = context()
      if (path.startsWith('/v1/sales'))
        printPage(
          context(),
          await client.nextPage<SaleBody>(path),
          saleColumns,
          'There are no more.',
        )
      else printItems(context(), await client.nextPage<ItemBody>(path), 'There are no more.')
    })
}

function printItems(context: Context, page: PageBody<ItemBody>, whenEmpty: string): void {
  const hasSkus = page.items.some(({ sku }) => sku !== undefined)
  printPage(context, page, hasSkus ? [...itemColumns, skuColumn] : itemColumns, whenEmpty)
}
