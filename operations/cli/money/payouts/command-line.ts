/** The commands and flags of `./agora payouts`. */
import { type Command, Option } from 'commander'
import { payoutStates } from '../../../../common/ledger/payouts.ts'
import { wholeNumber } from '../../../../roles/cli/program.ts'
import { addOfficeCommand, addListCommand, runConnected } from '../../flags.ts'

const runs = () => import('./runs.ts')
const marks = () => import('./marks.ts')
const lock = () => import('./lock.ts')

const reference = ['--reference <text>', "the bank's reference; the seller sees it"] as const
const reason = ['--reason <text>', 'why; the seller sees it'] as const

const steps = `
From start to end:
  ./agora payouts run
  ./agora payouts file RUN                    and give the file to the bank, once
  ./agora payouts paid RUN --reference TEXT   when the bank has paid`

export function addPayoutCommands(parent: Command): void {
  addRunCommands(parent.commandsGroup('Runs:'))
  addMarkCommands(parent.commandsGroup('Payouts:'))
  addLockCommands(parent.commandsGroup('After a restore:'))
  parent.addHelpText('after', steps)
}

function addRunCommands(parent: Command): void {
  addOfficeCommand(parent, 'run', 'move what sellers have available into payouts')
    .option('--minimum <amount>', 'leave smaller balances for a later run, as in 10.00')
    .option('--key <text>', 'for scripts: the same key always means the same run')
    .action((flags) =>
      runConnected(flags, async (connection) => (await runs()).make(connection, flags)),
    )
  addOfficeCommand(parent, 'finish <run>', 'finish a run that was interrupted').action(
    (id: string, flags) =>
      runConnected(flags, async (connection) => (await runs()).finish(connection, id)),
  )
  addOfficeCommand(parent, 'runs', 'list the newest runs')
    .option('--limit <n>', 'how many to show at most, up to 100', wholeNumber(1), 20)
    .action((flags) =>
      runConnected(flags, async (connection) => (await runs()).list(connection, flags.limit)),
    )
  addOfficeCommand(parent, 'show <run>', 'show a run, its files, and who has fetched them').action(
    (id: string, flags) =>
      runConnected(flags, async (connection) => (await runs()).show(connection, id)),
  )
  addOfficeCommand(
    parent,
    'file <run>',
    'write the payouts that have no file yet to one for the bank',
  )
    .argument('[file]', 'default: payouts-RUN.csv or .xml; - is standard output')
    .option(
      '--plain',
      "CSV for the bank's program, without the apostrophes that a spreadsheet needs",
    )
    .option('--sepa <iban>', 'write a SEPA file (pain.001.001.09) that pays from this EEA account')
    .option('--holder <name>', 'with --sepa: whose account it is')
    .option('--bic <bic>', 'with --sepa: its BIC, if your bank asks for it')
    .option(
      '--again <number>',
      'although it was fetched; the refusal has the number',
      wholeNumber(1),
    )
    .option('--of <name>', 'with --again: which file, if the run has several')
    .option('--replace <name>', 'confirm that the bank will not pay this file, and write a new one')
    .action((id: string, file: string | undefined, flags) =>
      runConnected(flags, async (connection) =>
        (await runs()).saveBankFile(connection, id, { ...flags, file }),
      ),
    )
}

function addMarkCommands(parent: Command): void {
  addListCommand(parent, 'list [run]', 'list payouts, newest first')
    .addOption(new Option('--state <state>', 'only these').choices(payoutStates))
    .option('--seller <username>', 'only those of this seller')
    .action((runId: string | undefined, flags) =>
      runConnected(flags, async (connection) =>
        (await marks()).list(connection, { ...flags, runId }),
      ),
    )
  addOfficeCommand(parent, 'paid <id>', 'mark a payout as paid, or those in the file of a run')
    .requiredOption(...reference)
    .option('--file <names...>', 'the files that the bank has paid, if the run has had several')
    .option('--without-file', 'confirm that it was sent, although it is in no file')
    .action((id: string, flags) =>
      runConnected(flags, async (connection) => (await marks()).paid(connection, id, flags)),
    )
  addOfficeCommand(parent, 'bounced <payout>', 'mark a payout as come back, also after it was paid')
    .requiredOption(...reason)
    .action((id: string, flags) =>
      runConnected(flags, async (connection) =>
        (await marks()).bounced(connection, id, flags.reason),
      ),
    )
  addOfficeCommand(parent, 'cancel <payout>', 'cancel a payout that was never sent')
    .requiredOption(...reason)
    .option('--unsent', 'confirm that the bank never got it, although its file may be out')
    .action((id: string, flags) =>
      runConnected(flags, async (connection) => (await marks()).cancel(connection, id, flags)),
    )
}

function addLockCommands(parent: Command): void {
  addOfficeCommand(parent, 'lock', 'show whether payouts are locked, and what to do').action(
    (flags) => runConnected(flags, async (connection) => (await lock()).show(connection)),
  )
  addOfficeCommand(parent, 'enter-file <file>', 'enter the payouts of a file that the bank has got')
    .requiredOption('--total <amount>', 'its sum, as the bank has it')
    .requiredOption(...reference)
    .addHelpText('after', '\nExit code: 5 if some of its payouts were not entered.')
    .action((file: string, flags) =>
      runConnected(flags, async (connection) => (await lock()).enterFile(connection, file, flags)),
    )
  addOfficeCommand(parent, 'enter <payout> <amount>', 'enter one payout that the bank has got')
    .requiredOption(...reference)
    .action((id: string, amount: string, flags) =>
      runConnected(flags, async (connection) =>
        (await lock()).enter(connection, { ...flags, id, amount }),
      ),
    )
  addOfficeCommand(parent, 'unlock', 'allow runs again')
    .option(
      '--yes',
      'confirm that all that the bank has got is entered, and that unsent files are destroyed',
    )
    .action((flags) =>
      runConnected(flags, async (connection) => (await lock()).unlock(connection, flags)),
    )
}
