/** The commands of ./agora seller. Those that buyers have, too, are in roles/cli. */
import type { Command } from 'commander'
import { addAboutCommand } from '../roles/cli/about.ts'
import { addAccountCommands } from '../roles/cli/accounts.ts'
import { addCategoriesCommand, learnCategories } from '../roles/cli/categories.ts'
import { addNextCommand } from '../roles/cli/lists.ts'
import { inSession } from '../roles/cli/orders/commands.ts'
import type { PrintPage } from '../roles/cli/output.ts'
import { commandsOf } from '../roles/cli/program.ts'
import { type CliDefinition, type CliEnvironment, runCommandLine } from '../roles/cli/run.ts'
import { createSellerClient, type SellerClient } from './api.ts'
import { addWatchCommand } from './cli/changes.ts'
import { addDraftCommands, addHolidayCommand } from './cli/items/drafts.ts'
import { addEditCommand } from './cli/items/edit.ts'
import { addExportCommand } from './cli/items/export.ts'
import type { Context } from './cli/items/flags.ts'
import { addImportCommand } from './cli/items/import.ts'
import { addPictureCommands } from './cli/items/pictures.ts'
import { addPutCommand, addVariantCommand } from './cli/items/put.ts'
import { addShowCommands, printItems } from './cli/items/show.ts'
import { addStockCommands } from './cli/items/stock.ts'
import { addBalanceCommand } from './cli/money/balance.ts'
import { addBankCommand, addLegalCommand } from './cli/money/details.ts'
import { addLedgerCommands, printEntries, printPayouts } from './cli/money/lists.ts'
import { addSellersOrders } from './cli/own-orders.ts'
import { addRefundCommand, addSalesCommands, printSales } from './cli/sales.ts'
import { addShippingCommand } from './cli/shipping.ts'
import { addShopCommand } from './cli/shop.ts'
import { addStoresCommand } from './cli/stores.ts'

const definition: CliDefinition<SellerClient> = {
  role: 'seller',
  createClient: createSellerClient,
  addCommands,
  firstSteps: [
    'create-account ann',
    "put 'Trail Shoe' --category clothing --price 90 --quantity 5 --keyword shoe trail",
    'items',
    'shipping set US --first 5 --further 1',
    'orders',
  ],
  beforePrompt: learnCategories,
}

export function runCli(words: readonly string[], environment: CliEnvironment): Promise<number> {
  return runCommandLine(definition, environment, words)
}

/** For shell completion. */
export const commands = () => commandsOf(definition)

/** In the order of the help. */
function addCommands(program: Command, context: () => Context): void {
  addAccountCommands(program, context)
  program.commandsGroup('Selling:')
  addPutCommand(program, context)
  addVariantCommand(program, context)
  addEditCommand(program, context)
  addStockCommands(program, context)
  addDraftCommands(program, context)
  addHolidayCommand(program, context)
  addImportCommand(program, context)
  addExportCommand(program, context)
  program.commandsGroup('Pictures:')
  addPictureCommands(program, context)
  program.commandsGroup('Orders:')
  addSellersOrders(program, inSession(context))
  addShippingCommand(program, context)
  program.commandsGroup('Money:')
  addBalanceCommand(program, context)
  addLedgerCommands(program, context)
  addBankCommand(program, context)
  addLegalCommand(program, context)
  program.commandsGroup('Your shop:')
  addShopCommand(program, context)
  addShowCommands(program, context)
  addCategoriesCommand(program, context)
  addAboutCommand(program, context)
  addSalesCommands(program, context)
  addNextCommand(program, context, printerOf)
  addRefundCommand(program, context)
  addStoresCommand(program, context)
  addWatchCommand(program, context)
}

function printerOf(path: string): PrintPage<never> {
  if (path.startsWith('/v1/ledger')) return printEntries
  if (path.startsWith('/v1/payouts')) return printPayouts
  return path.startsWith('/v1/sales') ? printSales : printItems
}
