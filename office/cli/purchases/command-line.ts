/** The operator's commands about purchases: `./agora screening`, `orders`, `refund` and `tier`. */
import { Argument, type Command, InvalidArgumentError } from 'commander'
import { dataDirOption } from '../../../cluster/flags.ts'
import { tiers } from '../../../common/fair-queue.ts'
import { parseItemId } from '../../../common/ids.ts'
import { unitSourceOption } from '../../../roles/cli/orders/unit-source.ts'
import { wholeNumber } from '../../../roles/cli/program.ts'
import { addOrdersCommand } from '../../../seller/cli/orders.ts'
import { addOfficeCommand as add, runConnected, collect, type OfficeFlags } from '../flags.ts'

export function addPurchaseCommands(program: Command): void {
  const screening = program
    .command('screening')
    .description('review suspicious purchases, and try rules; see docs/operating/screening.md')
  add(screening, 'list', 'list the purchases under review, newest first')
    .option('--all', 'all purchases for which a rule has fired')
    .option('--limit <n>', 'how many to show at most', wholeNumber(1), 50)
    .action((flags) =>
      runConnected(flags, async (connection) => (await reviews()).list(connection, flags)),
    )
  add(screening, 'show <purchase>', 'show any purchase, with the facts that the rules saw').action(
    (id: string, flags) =>
      runConnected(flags, async (connection) => (await reviews()).show(connection, id)),
  )
  const decisions = {
    approve: 'let a purchase under review go through',
    refuse: 'refuse a purchase under review; its buyer is not charged',
  }
  for (const [name, description] of Object.entries(decisions)) {
    add(screening, `${name} <purchase>`, description)
      .option('--note <text>', 'why; the buyer does not see it', '')
      .action((purchaseId: string, { note, ...flags }) => {
        const decision = { purchaseId, approve: name === 'approve', note: note.normalize() }
        return runConnected(flags, async (connection) =>
          (await reviews()).decide(connection, decision),
        )
      })
  }
  add(screening, 'test <file>', 'check a file of rules, and replay past purchases against it')
    .option(
      '--limit <n>',
      'if there are more purchases, a sample of this many',
      wholeNumber(1),
      10_000,
    )
    .action((file: string, flags) =>
      runConnected(flags, async (connection) =>
        (await import('./replay.ts')).replay(connection, file, flags.limit),
      ),
    )

  addHouseOrders(program)
  addRefund(program)
  add(program, 'tier <username>', "show or set a buyer's tier in the queue of purchases")
    .addArgument(new Argument('[tier]').choices(tiers))
    .action((username: string, tier: string | undefined, flags) =>
      runConnected(flags, async (connection) =>
        (await buyers()).tier(connection, { username, tier }),
      ),
    )
}

function parseLine(text: string): { readonly itemId: string; readonly quantity: number } {
  const [, itemId = '', units = ''] = /^(.*)=(.*)$/.exec(text) ?? []
  if (parseItemId(itemId) !== undefined) return { itemId, quantity: wholeNumber(1)(units) }
  throw new InvalidArgumentError('Expected an item and its units, as in 2-1=3.')
}

function addRefund(program: Command): void {
  add(program, 'refund <purchase>', 'give the buyer back all that is left of a purchase, or a part')
    .option('--line <item=units>', 'only these, as in 2-1=3; may be repeated', collect(parseLine))
    .option(
      '--postage <seller>',
      'only the postage of this seller, as in 7 or nord/3; may be repeated',
      collect(String),
    )
    .addOption(unitSourceOption())
    .option('--restock', 'put the units back on sale')
    .option('--note <text>', 'why; only for the record')
    .addHelpText('after', '\nTo see what is left: ./agora find PURCHASE')
    .action((purchaseId: string, { line, from, postage, restock = false, note, ...flags }) => {
      const wanted = { lines: line, from, postageOf: postage, restock, note }
      return runConnected(flags, async (connection) =>
        (await buyers()).refund(connection, purchaseId, wanted),
      )
    })
}

function addHouseOrders(program: Command): void {
  let flags: OfficeFlags = {}
  const orders = addOrdersCommand(program, (work) =>
    runConnected(flags, async (connection) =>
      work((await import('./house-orders.ts')).houseOrders(connection)),
    ),
  )
    .description("ship or cancel orders of the marketplace's own items, and answer their returns")
    .hook('preAction', (_, command) => {
      flags = command.opts()
    })
  for (const command of orders.commands) {
    command.addOption(dataDirOption()).option('--json', 'print the result as JSON')
  }
}

const reviews = () => import('./reviews.ts')
const buyers = () => import('./buyers.ts')
