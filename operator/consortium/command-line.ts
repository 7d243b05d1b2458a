/** The commands and flags of `./agora consortium`. */
import { type Command, InvalidArgumentError, Option } from 'commander'
import { addClusterCommand, dataDirOption } from '../../cluster/flags.ts'
import { monthOf, monthPattern } from '../../common/trades.ts'

const commands = () => import('./commands.ts')

function parseMonth(text: string): string {
  if (!monthPattern.test(text)) throw new InvalidArgumentError('Expected a month such as 2026-12.')
  return text
}

export function addConsortiumCommands(program: Command): void {
  define(program.command('consortium'), 'CONSORTIUM (PARTNERS up to Agora 0.2)').addHelpText(
    'after',
    'Its former name, ./agora partners, still works.',
  )
  define(program.command('partners', { hidden: true }), 'PARTNERS')
}

const withFlags = (command: Command): Command =>
  command.addOption(dataDirOption()).option('--json', 'print the result as JSON')

/** `variable`: what `key` calls the setting of the partner, which may run an older release. */
function define(consortium: Command, variable: string): Command {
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

  add('key', `print the entry that a partner adds to its ${variable}`).action(async (flags) =>
    (await commands()).key(flags, variable),
  )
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
    'serve the consortium page to this machine; ./agora up does that by itself',
  ).action(async (flags) => (await commands()).page({ ...consortium.opts(), ...flags }))
  return consortium
}
