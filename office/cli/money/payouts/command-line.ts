/** The commands and flags of `./agora payouts`. */
import { type Command, Option } from 'commander'
import { payoutStates } from '../../../../common/ledger/payouts.ts'
import { wholeNumber } from '../../../../roles/cli/program.ts'
import { addDeskCommand, addListCommand, atDesk } from '../../flags.ts'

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
  addDeskCommand(parent, 'run', 'move what sellers have available into payouts')
    .option('--minimum <amount>', 'leave smaller balances for a later run, as in 10.00')
    .option('--key <text>', 'for scripts: the same key always means the same run')
    .action((flags) => atDesk(flags, async (desk) => (await runs()).make(desk, flags)))
  addDeskCommand(parent, 'finish <run>', 'finish a run that was interrupted').action(
    (id: string, flags) => atDesk(flags, async (desk) => (await runs()).finish(desk, id)),
  )
  addDeskCommand(parent, 'runs', 'list the newest runs')
    .option('--limit <n>', 'how many to show at most, up to 100', wholeNumber(1), 20)
    .action((flags) => atDesk(flags, async (desk) => (await runs()).list(desk, flags.limit)))
  addDeskCommand(parent, 'show <run>', 'show a run, and who has fetched its file').action(
    (id: string, flags) => atDesk(flags, async (desk) => (await runs()).show(desk, id)),
  )
  addDeskCommand(parent, 'file <run>', "write a run's open payouts to a file for the bank")
    .argument('[file]', 'default: payouts-RUN.csv; - is standard output')
    .option(
      '--again <number>',
      'although it was fetched; the refusal has the number',
      wholeNumber(1),
    )
    .action((id: string, file: string | undefined, flags) =>
      atDesk(flags, async (desk) => (await runs()).saveBankFile(desk, id, { ...flags, file })),
    )
}

function addMarkCommands(parent: Command): void {
  addListCommand(parent, 'list [run]', 'list payouts, newest first')
    .addOption(new Option('--state <state>', 'only these').choices(payoutStates))
    .option('--seller <username>', 'only those of this seller')
    .action((runId: string | undefined, flags) =>
      atDesk(flags, async (desk) => (await marks()).list(desk, { ...flags, runId })),
    )
  addDeskCommand(parent, 'paid <id>', 'mark a payout as paid, or all open ones of a run')
    .requiredOption(...reference)
    .option('--without-file', 'confirm that it was sent, although nobody has fetched the file')
    .action((id: string, flags) =>
      atDesk(flags, async (desk) => (await marks()).paid(desk, id, flags)),
    )
  addDeskCommand(parent, 'bounced <payout>', 'mark a payout as come back, also after it was paid')
    .requiredOption(...reason)
    .action((id: string, flags) =>
      atDesk(flags, async (desk) => (await marks()).bounced(desk, id, flags.reason)),
    )
  addDeskCommand(parent, 'cancel <payout>', 'cancel a payout that was never sent')
    .requiredOption(...reason)
    .option('--unsent', 'confirm that the bank never got it, although its file may be out')
    .action((id: string, flags) =>
      atDesk(flags, async (desk) => (await marks()).cancel(desk, id, flags)),
    )
}

function addLockCommands(parent: Command): void {
  addDeskCommand(parent, 'lock', 'show whether payouts are locked, and what to do').action(
    (flags) => atDesk(flags, async (desk) => (await lock()).show(desk)),
  )
  addDeskCommand(parent, 'enter-file <file>', 'enter the payouts of a file that the bank has got')
    .requiredOption('--total <amount>', 'its sum, as the bank has it')
    .requiredOption(...reference)
    .addHelpText('after', '\nExit code: 5 if some of its payouts were not entered.')
    .action((file: string, flags) =>
      atDesk(flags, async (desk) => (await lock()).enterFile(desk, file, flags)),
    )
  addDeskCommand(parent, 'enter <payout> <amount>', 'enter one payout that the bank has got')
    .requiredOption(...reference)
    .action((id: string, amount: string, flags) =>
      atDesk(flags, async (desk) => (await lock()).enter(desk, { ...flags, id, amount })),
    )
  addDeskCommand(parent, 'unlock', 'allow runs again')
    .option(
      '--yes',
      'confirm that all that the bank has got is entered, and that unsent files are destroyed',
    )
    .action((flags) => atDesk(flags, async (desk) => (await lock()).unlock(desk, flags)))
}
