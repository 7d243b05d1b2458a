/** The commands and flags of `./agora consortium`. */
import { type Command, InvalidArgumentError, Option } from 'commander'
import { addClusterCommand, dataDirOption } from '../../cluster/flags.ts'
import { monthOf, monthPattern } from '../../../common/trades.ts'
import { runConnected } from '../flags.ts'

const commands = () => import('./commands.ts')
const joining = () => import('./joining.ts')

function parseMonth(text: string): string {
  if (!monthPattern.test(text)) throw new InvalidArgumentError('Expected a month such as 2026-12.')
  return text
}

const withFlags = (command: Command): Command =>
  command.addOption(dataDirOption()).option('--json', 'print the result as JSON')

function defineJoining(add: (name: string, description: string) => Command): void {
  add('key', 'print the line with which a partner adds this marketplace')
    .option('--name <name>', 'first choose the name by which partners know it, such as sud')
    .action(async (flags) => (await joining()).key(flags))
  // One key in 64 begins with a hyphen, and must not be taken for a flag.
  add('add <line...>', 'add a partner, with the line that its ./agora consortium key prints')
    .allowUnknownOption()
    .option('--units <n>', 'how many of our units it may hold at a time; default: as in the line')
    .option('--debt <amount>', 'how much it may owe us, as in 2500.00; default: 100000 minor units')
    .addHelpText('after', '\nBoth sides do this. See docs/operating/consortium.md.')
    .action(async (words: string[], flags) => (await joining()).add(words, flags))
  add('change <partner...>', 'change a partner: give its name and flags, or its new line')
    .allowUnknownOption()
    .option(
      '--url <url>',
      'an address of its buyer servers; repeat it for each',
      (url: string, others: string[] = []) => [...others, url],
    )
    .option('--key <key>', 'its public key')
    .option('--units <n>', 'how many of our units it may hold at a time')
    .option('--debt <amount>', 'how much it may owe us, as in 2500.00')
    .action(async (words: string[], flags) => (await joining()).change(words, flags))
  add('remove <partner>', 'end the trade with a partner, free its holds, and withdraw its items')
    .option('--force', 'even if purchases with it are under way')
    .action(async (name: string, flags) => (await joining()).remove(name, flags))
  add('resume', 'trade again with the partners that a restore has paused').action(async (flags) =>
    (await joining()).resume(flags),
  )
}

export function addConsortiumCommands(program: Command): void {
  const consortium = program.command('consortium')
  withFlags(consortium)
    .description('show the marketplaces that trade with this one; see docs/operating/consortium.md')
    .enablePositionalOptions()
    .addHelpText('after', '\nExit code: 0, or 1 if a partner cannot be reached.')
    .action(async (flags) => (await commands()).show(flags))
  /** Flags may also come before the name of the command. */
  const add = (name: string, description: string): Command =>
    withFlags(consortium.command(name))
      .description(description)
      .hook(
        'preAction',
        (command) => void Object.assign(command.opts(), consortium.opts(), { ...command.opts() }),
      )

  defineJoining(add)
  add('statement <partner>', 'show what each owes the other, and compare the lists of both sides')
    .addOption(
      new Option('--month <month>', 'in UTC, such as 2026-12')
        .argParser(parseMonth)
        .default(monthOf(Date.now()), 'this one'),
    )
    .option('--list', 'also list all purchases of our side')
    .addHelpText(
      'after',
      '\nExit code: 0 the lists agree, 5 they differ, 7 the partner does not answer.',
    )
    .action(async (name: string, flags) => (await commands()).statement(name, flags))
  add('payment <partner>', "record that a month's statement was paid, in full or in part")
    .requiredOption('--month <month>', 'of the statement, such as 2026-12', parseMonth)
    .addOption(new Option('--paid <amount>', 'we have paid so much').conflicts('received'))
    .option('--received <amount>', 'the partner has paid so much')
    .requiredOption('--reference <text>', "the bank's reference")
    .addHelpText('after', '\nThe same amount in the other direction corrects a mistake.')
    .action((name: string, flags) =>
      runConnected(flags, async (connection) =>
        (await commands()).payment(connection, name, flags),
      ),
    )
  add('evidence <partner> <purchase>', 'show what a partner has signed about a purchase').action(
    async (name: string, purchaseId: string, flags) =>
      (await commands()).evidence(name, purchaseId, flags),
  )
  add('revoke <partner>', 'free the units that a vanished partner holds, and withdraw its items')
    .option('--force', 'free the units even if it can be reached; its items then stay')
    .action(async (name: string, flags) => (await commands()).revoke(name, flags))
  addClusterCommand(
    consortium,
    'page',
    'serve the office, with its consortium page, to this machine; ./agora up does that by itself',
  ).action(async (flags) =>
    (await import('../serve.ts')).consortiumPage({ ...consortium.opts(), ...flags }),
  )
}
