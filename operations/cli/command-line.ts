/**
 * The operator's commands, as far as `./agora help --all` shows them. Every start of `./agora` loads
 * this file, so it loads the office's declarations only for the command or the group that is named.
 */
import { Argument, type Command, InvalidArgumentError, Option } from 'commander'
import { businessPattern, businessRule } from '../../common/businesses.ts'
import { type Tier, tiers } from '../../common/fair-queue.ts'
import type { WithOrders } from '../../roles/cli/orders/commands.ts'
import { wholeNumber } from '../../roles/cli/program.ts'
import { addOrdersCommand, type Shipper } from '../../seller/cli/orders.ts'
import { existingCluster } from '../cluster/cluster.ts'
import type { Duty } from '../cluster/duties.ts'
import { addClusterCommand, dataDirOption, parseAddress } from '../cluster/flags.ts'
import {
  addGroup,
  addListCommand,
  addOfficeCommand,
  type OfficeFlags,
  runConnected,
} from './flags.ts'
import { addRefundCommand } from './purchases/refund-command.ts'

const views = () => import('./views.ts')

function parseUrl(text: string): string {
  if (/^https?:\/\//i.test(text) && URL.canParse(text)) return text
  throw new InvalidArgumentError('Expected a URL such as http://10.0.0.1:9465.')
}

export function addOfficeCommands(program: Command, duties: readonly Duty[] = []): void {
  addClusterCommand(program, 'office', "serve the operators' site until Ctrl-C; up does that, too")
    .option('--index <n>', 'listen at this place of OFFICE_SERVERS, from 0', wholeNumber(0))
    .addOption(
      new Option('--listen <address>', 'listen at this host:port instead')
        .argParser(parseAddress)
        .conflicts('index'),
    )
    .option(
      '--cluster-page <url>',
      'link to this one (default: it serves one to this machine)',
      parseUrl,
    )
    .addHelpText('after', '\nIt needs the whole CLUSTER_SECRET. See docs/operating/office.md.')
    .action(async (flags) => (await import('./serve.ts')).office(flags, duties))

  addOfficeCommand(program, 'overview', 'show what waits for a decision, and the sales per day')
    .addOption(
      new Option('--days <n>', 'how many days').choices(['7', '30', '90', '365']).default('7'),
    )
    .option('--time-zone <zone>', "such as Europe/Berlin (default: this machine's)")
    .action((flags) => runConnected(flags, async (to) => (await views()).showOverview(to, flags)))
  addOfficeCommand(
    program,
    'find <text...>',
    'find accounts, items, purchases and orders by name, email, code or number',
  ).action((words: string[], flags) =>
    runConnected(flags, async (to) => (await views()).find(to, words.join(' '))),
  )
  addListCommand(program, 'unpaid', "list the purchases that wait at Stripe's page").action(
    (flags) => runConnected(flags, async (to) => (await views()).unpaid(to, flags)),
  )
}

export function addModerationCommands(program: Command): void {
  addGroup(program, 'items', () => import('./moderation/items.ts')).description(
    'see what buyers have reported, hide items, and look after pictures',
  )
  addGroup(program, 'accounts', () => import('./moderation/accounts.ts')).description(
    'find, approve, suspend and delete accounts',
  )
}

export function addPurchaseCommands(program: Command): void {
  addGroup(program, 'screening', () => import('./purchases/reviews.ts')).description(
    'review suspicious purchases, and try rules; see docs/operating/screening.md',
  )
  addHouseOrders(program)
  addGroup(program, 'decide', () => import('./purchases/decisions.ts')).description(
    'decide about any order: returns, failed refunds and lost disputes',
  )
  addRefundCommand(program)
  addOfficeCommand(
    program,
    'tier <username>',
    "show or set a buyer's tier in the queue of purchases",
  )
    .addArgument(new Argument('[tier]').choices(tiers))
    .action((username: string, tier: Tier | undefined, flags) =>
      runConnected(flags, async (to) => (await views()).tier(to, { username, tier })),
    )
}

function addHouseOrders(program: Command): void {
  let flags: OfficeFlags = {}
  const run: WithOrders<Shipper> = (work) =>
    runConnected(flags, async (connection) =>
      work((await import('./purchases/house-orders.ts')).houseOrders(connection)),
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

export function addSettingsCommands(program: Command): void {
  addGroup(program, 'settings', () => import('./settings.ts')).description(
    "show and change the marketplace's name, logo, colour, categories and legal pages",
  )
}

export function addRecordCommands(program: Command): void {
  addGroup(program, 'mail', () => import('./mail.ts')).description(
    'show unsent emails, or send a test email',
  )
  addGroup(program, 'operators', () => import('./operators.ts')).description(
    'say who may log in at the office',
  )
  addListCommand(program, 'record', 'show what operators have done, newest first')
    .addArgument(new Argument('[role]').choices(['seller', 'buyer']))
    .argument('[username]', 'only what concerns this account')
    .action((role, username: string | undefined, flags) =>
      runConnected(flags, async (to) => (await views()).record(to, { role, username }, flags)),
    )
}

export function addMoneyCommands(program: Command): void {
  addGroup(program, 'balances', () => import('./money/balances.ts')).description(
    'show what is owed to sellers, and adjust it',
  )
  addGroup(program, 'payouts', () => import('./money/payouts.ts')).description(
    'pay sellers; see docs/operating/payouts.md',
  )
  addGroup(program, 'go-live', () => import('./money/go-live.ts')).description(
    'begin with real money; see docs/operating/stripe.md',
  )
  addGroup(program, 'commission', () => import('./money/balances.ts')).description(
    'show the commission, or set it for one seller',
  )
  addGroup(program, 'payment-problems', () => import('./money/problems.ts')).description(
    'show refunds and disputes that need you at Stripe',
  )
  addGroup(program, 'lost-payments', () => import('./money/lost-payments.ts')).description(
    'decide about payments whose purchases a restore has lost',
  )
  addGroup(program, 'legal-details', () => import('./money/balances.ts')).description(
    "say who issues the receipts of the marketplace's items",
  )
  addOfficeCommand(program, 'receipt', 'print the receipt of any order, with its credit notes')
    .argument('<order>', 'its number', wholeNumber(1))
    .action((id: number, flags) =>
      runConnected(flags, async (to) => (await views()).receipt(to, id)),
    )
}

const clients = () => import('./businesses.ts')

function parseName(text: string): string {
  if (businessPattern.test(text)) return text
  throw new InvalidArgumentError(`Expected ${businessRule}.`)
}

export function addBusinessCommands(program: Command): void {
  const parent = program
    .command('businesses')
    .description("say to which business the portals' clients and orders belong")
  addOfficeCommand(parent, 'clients', 'list the clients that all businesses share')
    .argument('[business]', 'list those of this business instead', parseName)
    .action((business: string | undefined, flags) =>
      runConnected(flags, async (connection) => (await clients()).list(connection, business)),
    )
  addOfficeCommand(parent, 'assign', 'give shared clients and their orders to one business')
    .argument('<business>', 'the name of its key in PORTAL_KEYS', parseName)
    .argument('[clients...]', 'their ids')
    .option('--all', 'all clients')
    .option('--from <business>', 'take them from this business instead', parseName)
    .action((to: string, ids: string[], flags) =>
      runConnected(flags, async (connection) =>
        (await clients()).assign(connection, { to, ids }, flags),
      ),
    )
}

export function addFeedCommand(program: Command): void {
  addClusterCommand(
    program,
    'feed',
    'print all that the marketplace has, then each change, as lines of JSON',
  )
    .addOption(new Option('--new', 'only what happens from now on').conflicts('cursor'))
    .option('--cursor <cursor>', 'go on after a cursor that it has printed')
    .addHelpText('after', '\nExit code 5: the cursor is too old. See docs/integrating/feed.md.')
    .action(async (flags) => {
      const { printFeed } = await import('./print-feed.ts')
      const cursor = flags.new ? 'now' : (flags.cursor ?? '')
      process.exitCode = await printFeed(existingCluster(flags.dataDir), cursor)
    })
}

const stripeHelp = `
It reads STRIPE_SECRET_KEY, STRIPE_MARKETPLACE and CURRENCY, and needs no running cluster.
Stripe's page cannot be paid through its API, so it prints four links and waits until you have
paid each with a test card. See docs/operating/stripe.md.
Exit codes: 0 all is as Agora expects, 2 a live key or a wrong setting, 5 a check has failed,
7 Stripe does not answer, or refuses the key.`

export function addStripeCommands(program: Command): void {
  program
    .command('stripe')
    .description('try the payment provider Stripe')
    .command('check')
    .description('check with a test-mode key that Stripe does what Agora relies on')
    .option('--unattended', 'skip the checks for which somebody must pay')
    .addHelpText('after', stripeHelp)
    .action(async (flags) => {
      const { printCheck } = await import('./stripe/print.ts')
      process.exitCode = await printCheck(flags)
    })
}
