/** The operator's commands about purchases: `screening`, `orders`, `decide`, `refund` and `tier`. */
import { Argument, type Command } from 'commander'
import { dataDirOption } from '../../cluster/flags.ts'
import { tiers } from '../../../common/fair-queue.ts'
import { disputeBearers } from '../../../common/orders/orders.ts'
import type { WithOrders } from '../../../roles/cli/orders/commands.ts'
import { wholeNumber } from '../../../roles/cli/program.ts'
import { addOrdersCommand, type Shipper } from '../../../seller/cli/orders.ts'
import { addOfficeCommand as add, runConnected, type OfficeFlags } from '../flags.ts'
import { addRefundCommand } from './refund-command.ts'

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
  const verdicts = {
    approve: 'let a purchase under review go through',
    refuse: 'refuse a purchase under review; its buyer is not charged',
  }
  for (const [name, description] of Object.entries(verdicts)) {
    const approve = name === 'approve'
    const command = add(screening, `${name} <purchase>`, description)
    if (approve) command.option('--anyway', 'even if an item is hidden, or its seller suspended')
    command
      .option('--note <text>', 'why; the buyer does not see it', '')
      .action((purchaseId: string, { note, anyway = false, ...flags }) => {
        const decision = { purchaseId, approve, anyway, note: note.normalize() }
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
  addDecisions(program)
  addRefundCommand(program)
  add(program, 'tier <username>', "show or set a buyer's tier in the queue of purchases")
    .addArgument(new Argument('[tier]').choices(tiers))
    .action((username: string, tier: string | undefined, flags) =>
      runConnected(flags, async (connection) =>
        (await import('./tier.ts')).tier(connection, { username, tier }),
      ),
    )
}

function addDecisions(program: Command): void {
  const decide = program
    .command('decide')
    .description('decide about any order: returns, failed refunds and lost disputes')
  const about = (name: string, description: string): Command =>
    add(decide, name, description).argument('<order>', 'its number', wholeNumber(1))
  add(decide, 'list', 'list the orders that wait for you')
    .option('--limit <n>', 'how many of each kind to show at most', wholeNumber(1), 20)
    .action((flags) => runConnected(flags, async (to) => (await decisions()).list(to, flags.limit)))
  about('show', 'show an order, with its returns and refunds').action((id: number, flags) =>
    runConnected(flags, async (to) => (await decisions()).show(to, id)),
  )
  const verdictOn = (name: string, state: 'refunded' | 'declined', description: string): Command =>
    about(name, description)
      .argument('<return>', 'its number in the order', wholeNumber(1))
      .option('--verdict <text>', 'why; the buyer and the seller see it')
      .action((id: number, number: number, { verdict, restock, postage, amount, ...flags }) => {
        const typed = { state, verdict, restock, withPostage: postage, amount }
        return runConnected(flags, async (to) =>
          (await decisions()).decideReturn(to, { id, number }, typed),
        )
      })
  verdictOn(
    'refund-return',
    'refunded',
    'refund a return, even one that is declined or paid in part',
  )
    .option('--restock', 'put the units back on sale')
    .option('--postage', 'refund the shipping, too; the default if nothing of the order came')
    .option('--no-postage', 'keep the shipping, even if nothing came')
    .option(
      '--amount <amount>',
      'refund this instead of the price. The buyer keeps the units, so --restock is refused',
    )
  verdictOn('decline-return', 'declined', 'decline a return for good')
  about('retry-refund', 'try again to pay a refund that has failed, and wait for the outcome')
    .option('--paid-elsewhere', 'only record it: the buyer has got the money in another way')
    .option('--reference <text>', 'of that other payment; the buyer and the seller see it')
    .action((id: number, { paidElsewhere: isPaidElsewhere = false, reference, ...flags }) =>
      runConnected(flags, async (to) =>
        (await decisions()).retry(to, id, { isPaidElsewhere, reference }),
      ),
    )
  about('dispute', "say who bears a lost dispute, or a refund in Stripe's Dashboard")
    .addArgument(new Argument('<bearer>').choices(disputeBearers))
    .action((id: number, bearer: (typeof disputeBearers)[number], flags) =>
      runConnected(flags, async (to) => (await decisions()).dispute(to, id, bearer)),
    )
}

function addHouseOrders(program: Command): void {
  let flags: OfficeFlags = {}
  const run: WithOrders<Shipper> = (work) =>
    runConnected(flags, async (connection) =>
      work((await import('./house-orders.ts')).houseOrders(connection)),
    )
  const orders = addOrdersCommand(program, run)
    .description("ship or cancel orders of the marketplace's own items, and answer their returns")
    .hook('preAction', (_, command) => {
      flags = command.opts()
    })
  for (const command of orders.commands) {
    command.addOption(dataDirOption()).option('--json', 'print the result as JSON')
  }
}

const reviews = () => import('./reviews.ts')
const decisions = () => import('./decisions.ts')
