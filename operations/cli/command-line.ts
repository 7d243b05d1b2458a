/** The commands and flags of `./agora office`, its views, `record`, `operators` and `mail`. */
import { type Command, InvalidArgumentError, Option } from 'commander'
import type { Duty } from '../cluster/duties.ts'
import { addClusterCommand, parseAddress } from '../cluster/flags.ts'
import { wholeNumber } from '../../roles/cli/program.ts'
import { addOfficeCommand, addListCommand, runConnected, roleArgument } from './flags.ts'

const views = () => import('./views.ts')
const operators = () => import('./operators.ts')
const mail = () => import('./mail.ts')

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
    .action((flags) =>
      runConnected(flags, async (connection) => (await views()).overview(connection, flags)),
    )

  addOfficeCommand(
    program,
    'find <text...>',
    'find accounts, items, purchases and orders by name, email, code or number',
  ).action((words: string[], flags) =>
    runConnected(flags, async (connection) => (await views()).find(connection, words.join(' '))),
  )

  addListCommand(program, 'unpaid', "list the purchases that wait at Stripe's page").action(
    (flags) => runConnected(flags, async (connection) => (await views()).unpaid(connection, flags)),
  )
}

export function addRecordCommands(program: Command): void {
  addMailCommands(program.command('mail').description('show unsent emails, or send a test email'))
  addOperatorCommands(program.command('operators').description('say who may log in at the office'))
  addListCommand(program, 'record', 'show what operators have done, newest first')
    .addArgument(roleArgument('[role]'))
    .argument('[username]', 'only what concerns this account')
    .action((role, username: string | undefined, flags) =>
      runConnected(flags, async (connection) =>
        (await views()).record(connection, { role, username }, flags),
      ),
    )
}

function addOperatorCommands(parent: Command): void {
  const passwordFile = [
    '--password-file <file>',
    'read the password from the first line of this file (- is standard input)',
  ] as const
  addOfficeCommand(parent, 'add <username>', 'add an operator; asks for a password')
    .option(...passwordFile)
    .action((username: string, flags) =>
      runConnected(flags, async (connection) =>
        (await operators()).add(connection, username, flags),
      ),
    )
  addOfficeCommand(parent, 'list', 'list the operators, and who has one-time codes').action(
    (flags) => runConnected(flags, async (connection) => (await operators()).list(connection)),
  )
  addOfficeCommand(parent, 'password <username>', 'set a new password, and end all their logins')
    .option(...passwordFile)
    .action((username: string, flags) =>
      runConnected(flags, async (connection) =>
        (await operators()).password(connection, username, flags),
      ),
    )
  addOfficeCommand(
    parent,
    'allow-totp <username>',
    'print the setup code with which they turn on one-time codes',
  ).action((username: string, flags) =>
    runConnected(flags, async (connection) => (await operators()).allowTotp(connection, username)),
  )
  addOfficeCommand(
    parent,
    'reset-totp <username>',
    'turn their one-time codes off, and end all their logins',
  ).action((username: string, flags) =>
    runConnected(flags, async (connection) => (await operators()).resetTotp(connection, username)),
  )
  addOfficeCommand(parent, 'remove <username>', 'remove an operator, and end their logins').action(
    (username: string, flags) =>
      runConnected(flags, async (connection) => (await operators()).remove(connection, username)),
  )
}

function addMailCommands(parent: Command): void {
  addListCommand(parent, 'outbox', 'list the emails that no mail server has taken').action(
    (flags) => runConnected(flags, async (connection) => (await mail()).outbox(connection, flags)),
  )
  // An id may begin with a hyphen, and must not be taken for a flag.
  addOfficeCommand(parent, 'show [id]', 'show an email of the outbox (default: the newest)')
    .allowUnknownOption()
    .action((id: string | undefined, flags) =>
      runConnected(flags, async (connection) => (await mail()).show(connection, id)),
    )
  addOfficeCommand(parent, 'resend [id]', 'send an email again that was given up')
    .option('--all', 'all that were given up')
    .allowUnknownOption()
    .action((id: string | undefined, flags) =>
      runConnected(flags, async (connection) => (await mail()).resend(connection, id, flags)),
    )
  addOfficeCommand(parent, 'due', 'list the emails that have yet to be sent').action((flags) =>
    runConnected(flags, async (connection) => (await mail()).due(connection)),
  )
  addOfficeCommand(parent, 'test', 'send a test email to OPERATOR_EMAIL').action(async (flags) => {
    process.exitCode = await (await import('./test-mail.ts')).sendTestMail(flags)
  })
}
