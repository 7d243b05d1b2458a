/** The commands of ./agora seller. Those that buyers have, too, are in roles/cli. */
import type { Command } from 'commander'
import { formatMoney } from '../common/money.ts'
import { addAccountCommands } from '../roles/cli/accounts.ts'
import { learnCategories } from '../roles/cli/categories.ts'
import { UsageError } from '../roles/cli/failures.ts'
import { amountFrom } from '../roles/cli/items.ts'
import { printResult } from '../roles/cli/output.ts'
import { commandsOf, examples } from '../roles/cli/program.ts'
import { type CliDefinition, type CliEnvironment, runCommandLine } from '../roles/cli/run.ts'
import { createSellerClient, type SellerClient } from './api.ts'
import { addWatchCommand } from './cli/changes.ts'
import { addEditCommand } from './cli/items/edit.ts'
import type { Context } from './cli/items/flags.ts'
import { addPictureCommands } from './cli/items/pictures.ts'
import { addPutCommand, addVariantCommand } from './cli/items/put.ts'
import { addReadingCommands } from './cli/items/show.ts'
import { addImportCommand } from './cli/catalogue/import.ts'
import { addRefundCommand } from './cli/refunds.ts'
import { addStoresCommand } from './cli/stores.ts'

const definition: CliDefinition<SellerClient> = {
  role: 'seller',
  createClient: createSellerClient,
  addCommands,
  firstSteps: [
    'create-account ann',
    "put 'Trail Shoe' --category clothing --price 89.90 --quantity 5 --keyword shoe trail",
    'items',
    'sales',
  ],
  beforePrompt: learnCategories,
}

export function runCli(words: readonly string[], environment: CliEnvironment): Promise<number> {
  return runCommandLine(definition, environment, words)
}

/** For shell completion. */
export const commands = () => commandsOf(definition)

function addCommands(program: Command, context: () => Context): void {
  addAccountCommands(program, context)
  program.commandsGroup('Selling:')
  addPutCommand(program, context)
  addVariantCommand(program, context)
  addEditCommand(program, context)
  addStockCommands(program, context)
  addImportCommand(program, context)
  addPictureCommands(program, context)
  addReadingCommands(program, context)
  addRefundCommand(program, context)
  addStoresCommand(program, context)
  addWatchCommand(program, context)
}

function addStockCommands(program: Command, context: () => Context): void {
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
