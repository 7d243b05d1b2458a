/** `./agora buyer`. The commands that buyers and sellers share are in roles/cli. */
import { setTimeout as sleep } from 'node:timers/promises'
import type { Command } from 'commander'
import { unitsIn } from '../common/money.ts'
import { addAboutCommand } from '../roles/cli/about.ts'
import { addAccountCommands } from '../roles/cli/accounts.ts'
import { addCategoriesCommand, learnCategories } from '../roles/cli/categories.ts'
import type { CliContext } from '../roles/cli/context.ts'
import { addNextCommand } from '../roles/cli/lists.ts'
import { commandsOf } from '../roles/cli/program.ts'
import { type CliDefinition, type CliEnvironment, runCommandLine } from '../roles/cli/run.ts'
import { type BuyerClient, createBuyerClient } from './api.ts'
import { type MaxStaleFlag, maxStaleOption, readCatalogue } from './cli/max-stale.ts'
import { addCartCommands } from './cli/cart.ts'
import { addCatalogCommands } from './cli/catalog.ts'
import { addDeliveryCommands } from './cli/delivery.ts'
import { addOrdersCommand } from './cli/orders.ts'
import { addPurchaseCommands, printPurchases } from './cli/purchases.ts'
import { addSearchCommand, printOffers } from './cli/search.ts'

/** The prompt shows the number of units in the cart, if it is known within this time. */
const CART_WITHIN_MS = 500

const definition: CliDefinition<BuyerClient> = {
  role: 'buyer',
  createClient: createBuyerClient,
  addCommands,
  firstSteps: [
    'create-account bob',
    'search red shoe',
    'add 2-1 2',
    'cart',
    'buy',
    'orders',
    'feedback 2-1 up',
  ],
  async beforePrompt(context) {
    await Promise.all([countCart(context), learnCategories(context)])
  },
}

export function runCli(words: readonly string[], environment: CliEnvironment): Promise<number> {
  return runCommandLine(definition, environment, words)
}

/** For shell completion. */
export const commands = () => commandsOf(definition)

/** In the order of the help. */
function addCommands(program: Command, context: () => CliContext<BuyerClient>): void {
  addAccountCommands(program, context)
  program.commandsGroup('Shopping:')
  addSearchCommand(program, context)
  const isOwn = (path: string): boolean => path.startsWith('/v1/purchases')
  addNextCommand<MaxStaleFlag>(
    program,
    context,
    (path) => (isOwn(path) ? printPurchases : printOffers),
    (path, flags) =>
      isOwn(path)
        ? context().client.nextPage(path)
        : readCatalogue(flags, (options) => context().client.nextPage(path, options)),
  ).addOption(maxStaleOption())
  addCategoriesCommand(program, context)
  addCatalogCommands(program, context)
  addAboutCommand(program, context)
  program.commandsGroup('Cart:')
  addCartCommands(program, context)
  program.commandsGroup('Buying:')
  addDeliveryCommands(program, context)
  addPurchaseCommands(program, context)
  addOrdersCommand(program, context)
}

/** Counts the units in the cart if the number is not known, for example after a login. */
async function countCart(context: CliContext<BuyerClient>): Promise<void> {
  const { client, username, unitsInCart } = context
  if (username === undefined || unitsInCart !== undefined) return
  const reading = client.cart().then(
    (cart) => {
      context.unitsInCart = unitsIn(cart.lines)
    },
    // The prompt then shows no number. The next command will report the problem.
    () => undefined,
  )
  await Promise.race([reading, sleep(CART_WITHIN_MS)])
}
