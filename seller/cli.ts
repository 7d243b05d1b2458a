/** The commands of ./agora seller. Those that buyers have, too, are in shop/cli. */
import { readFileSync } from 'node:fs'
import { type Command, Option } from 'commander'
import { formatMoney } from '../common/money.ts'
import { PICTURE_MAX_BYTES } from '../common/pictures.ts'
import type { ItemBody } from '../shop/bodies.ts'
import { addAccountCommands, wholeNumber } from '../shop/cli/accounts.ts'
import { amountFrom, describeItem, itemColumns, pagePath, ratingText } from '../shop/cli/items.ts'
import type { CliContext } from '../shop/cli/context.ts'
import { UsageError } from '../shop/cli/failures.ts'
import { printPage, printResult, type ShownColumn, shownTime } from '../shop/cli/output.ts'
import { commandsOf, examples } from '../shop/cli/program.ts'
import { type CliDefinition, type CliEnvironment, runCommandLine } from '../shop/cli/run.ts'
import { createSellerClient, type SaleBody, type SellerClient } from './api.ts'
import { addWatchCommand } from './changes/command.ts'
import { addImportCommand } from './import/command.ts'
import { addRefundCommand } from './refunds/command.ts'
import { addStoresCommand } from './stores/command.ts'

type Context = CliContext<SellerClient>

const saleColumns: readonly ShownColumn<SaleBody>[] = [
  { title: 'sale', value: ({ id }) => id, align: 'right' },
  { title: 'sold at', value: ({ soldAt }) => shownTime(soldAt) },
  { title: 'item', value: ({ itemId }) => itemId, idOf: 'item' },
  { title: 'name', value: ({ name }) => name, mayCut: true },
  { title: 'units', value: ({ quantity }) => String(quantity), align: 'right' },
  { title: 'price', value: ({ price }) => formatMoney(price), align: 'right' },
  { title: 'refunded', value: ({ refunded }) => String(refunded || ''), align: 'right' },
  { title: 'purchase', value: ({ purchaseId }) => purchaseId, mayDrop: true },
]

const definition: CliDefinition<SellerClient> = {
  role: 'seller',
  createClient: createSellerClient,
  addCommands,
  firstSteps: [
    'create-account ann',
    "put 'Trail Shoe' --category 2 --price 89.90 --quantity 5 --keyword shoe trail",
    'items',
    'sales',
  ],
}

const noItems = {
  all: 'You have not put up any items yet.',
  onSale: 'None of your items has units left.',
  soldOut: 'None of your items is sold out.',
} as const

export function runCli(words: readonly string[], environment: CliEnvironment): Promise<number> {
  return runCommandLine(definition, environment, words)
}

/** For shell completion. */
export const commands = () => commandsOf(definition)

function addCommands(program: Command, context: () => Context): void {
  addAccountCommands(program, context)
  addStockCommands(program, context)
  addPictureAndRemoval(program, context)
  addImportCommand(program, context)
  addReadingCommands(program, context)
  addRefundCommand(program, context)
  addStoresCommand(program, context)
  addWatchCommand(program, context)
}

function addStockCommands(program: Command, context: () => Context): void {
  program.commandsGroup('Selling:')
  program
    .command('put <name>')
    .description('put an item up for sale')
    .requiredOption('--category <number>', '0 to 99', wholeNumber(0))
    .requiredOption('--price <amount>', 'price per unit, for example 19.99')
    .option('--quantity <units>', 'number of units for sale', wholeNumber(0), 1)
    .addOption(
      new Option('--condition <c>', 'condition of the item')
        .choices(['new', 'used'])
        .default('new'),
    )
    .option('--keyword <word...>', 'words or phrases by which buyers find it', [])
    .addHelpText(
      'after',
      examples(
        "put 'Trail Shoe' --category 2 --price 89.90 --quantity 5 --keyword shoe trail",
        "put 'Old Lamp' --category 4 --price 12 --condition used",
      ),
    )
    .action(async (name: string, { category, price, quantity, condition, keyword }) => {
      const { client } = context()
      const { item } = await client.createItem({
        name,
        category,
        keywords: keyword,
        condition,
        price: amountFrom(price, context()),
        quantity,
      })
      context().seen.add('item', item.id)
      const units = `${item.quantity} for sale at ${formatMoney(item.price)}`
      printResult(context(), item, `Item ${item.id} (${item.name}): ${units}.`)
    })

  program
    .command('price <item> <amount>')
    .description('change the price of an item')
    .addHelpText('after', examples('price 2-1 19.99'))
    .action(async (itemId: string, amount: string) => {
      const { item } = await context().client.changePrice(itemId, amountFrom(amount, context()))
      printResult(
        context(),
        item,
        `Item ${item.id} (${item.name}) now costs ${formatMoney(item.price)}.`,
      )
    })

  program
    .command('units <item> <change>')
    .description('add units, or remove them with a negative number')
    .addHelpText('after', examples('units 2-1 5', 'units 2-1 -3'))
    .allowUnknownOption()
    .action(async (itemId: string, change: string) => {
      const units = Number(change)
      if (!Number.isSafeInteger(units) || units === 0) {
        throw new UsageError('The change must be a whole number other than 0, for example 5 or -3.')
      }
      const { item } = await context().client.changeUnits(itemId, units)
      printResult(
        context(),
        item,
        `Item ${item.id} (${item.name}) now has ${item.quantity} units for sale.`,
      )
    })
}

function addPictureAndRemoval(program: Command, context: () => Context): void {
  program
    .command('picture <item> <file>')
    .description('give an item a picture: JPEG, PNG or WebP of at most 256 KiB')
    .addHelpText('after', examples('picture 2-1 shoe.jpg'))
    .action(async (itemId: string, file: string) => {
      const bytes = readFileSync(file)
      if (bytes.length > PICTURE_MAX_BYTES) {
        throw new UsageError(`${file} has more than 256 KiB. The seller's desk makes it smaller.`)
      }
      const { item } = await context().client.setPicture(itemId, bytes.toString('base64'))
      printResult(context(), item, `Item ${item.id} (${item.name}) now has this picture.`)
    })

  program
    .command('remove <item>')
    .description('remove an item for good; its sales stay')
    .addHelpText('after', examples('remove 2-1'))
    .action(async (itemId: string) => {
      const { item } = await context().client.getItem(itemId)
      const removed = await context().client.removeItems([item.id])
      printResult(context(), { removed }, `Item ${item.id} (${item.name}) is removed.`)
    })
}

function addReadingCommands(program: Command, context: () => Context): void {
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
      printPage(context(), page, itemColumns, noItems[availability])
    })

  program
    .command('item <item>')
    .description('show one of your items')
    .action(async (itemId: string) => {
      const { item } = await context().client.getItem(itemId)
      printResult(context(), item, describeItem(item, { withSeller: false }))
    })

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
      else
        printPage(
          context(),
          await client.nextPage<ItemBody>(path),
          itemColumns,
          'There are no more.',
        )
    })
}
