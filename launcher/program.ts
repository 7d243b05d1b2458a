/**
 * Puts the commands of `./agora` together. Each loads its code only when it runs, so that a buyer's
 * prompt does not wait for the code that starts clusters.
 */
import { Command, CommanderError } from 'commander'
import { firstOfTrial } from '../operations/cluster/consortium/trial-folders.ts'
import {
  addDownCommand,
  addFaultCommands,
  addLogsCommand,
  addRestartCommand,
} from '../operations/cluster/control/command-line.ts'
import { addDoctorCommand } from '../operations/doctor/command-line.ts'
import { addAcceptDataDirCommand, addInitCommand } from '../operations/init/command-line.ts'
import { addMembersCommands } from '../operations/cluster/members/command-line.ts'
import { addCompareCommand } from '../operations/cluster/compare/command-line.ts'
import { addRefuseCommand } from '../operations/cluster/refuse/command-line.ts'
import { addMonitoringCommands } from '../operations/cluster/monitoring/command-line.ts'
import { addSecretCommands } from '../operations/cluster/secrets/command-line.ts'
import {
  addStartServerGroupCommand,
  addUpCommand,
} from '../operations/cluster/start/command-line.ts'
import { addStatusCommand } from '../operations/cluster/status/command-line.ts'
import { addBackupKeyCommand } from '../operations/backup/automatic/command-line.ts'
import { addAuditCommand } from '../operations/audit/command-line.ts'
import { addAfterRestoreCommand, addBackupCommands } from '../operations/cli/backups.ts'
import {
  addBusinessCommands,
  addFeedCommand,
  addModerationCommands,
  addMoneyCommands,
  addOfficeCommands,
  addPurchaseCommands,
  addRecordCommands,
  addSettingsCommands,
  addStripeCommands,
} from '../operations/cli/command-line.ts'
import { addConsortiumCommands } from '../operations/cli/consortium/command-line.ts'
import { addReplaceLedgerCommand, addSettleCommand } from '../operations/settle/command-line.ts'
import { isPackage, packageRoot } from '../platform/assets.ts'
import { exitCodes } from '../platform/terminal/exit-codes.ts'
import { write } from '../platform/terminal/style.ts'
import { withoutSurplus } from '../platform/terminal/surplus-arguments.ts'
import { addPromptCommands, addSeedCommand, addStartClientsCommand } from './clients.ts'
import { addCompletionCommand } from './completion/command-line.ts'
import { duties } from './duties.ts'
import { addTestPrograms } from './hand-over.ts'
import { describeVersion } from './version.ts'

/** By heading, in the order of the help. */
const commands: Readonly<Record<string, readonly ((program: Command) => void)[]>> = {
  'Start and stop:': [
    addInitCommand,
    (program) => addUpCommand(program, duties),
    addSeedCommand,
    addDownCommand,
  ],
  'Buy and sell:': [addPromptCommands, addStartClientsCommand],
  'Watch the cluster:': [addStatusCommand, addDoctorCommand, addLogsCommand, addMonitoringCommands],
  'Run the marketplace:': [
    (program) => addOfficeCommands(program, duties),
    addModerationCommands,
    addPurchaseCommands,
    addSettingsCommands,
    addBusinessCommands,
    addConsortiumCommands,
    addRecordCommands,
  ],
  'Look after its money:': [addMoneyCommands, addStripeCommands],
  'Look after its data:': [
    addFeedCommand,
    addAuditCommand,
    addBackupCommands,
    addBackupKeyCommand,
    addAfterRestoreCommand,
    addSettleCommand,
    addReplaceLedgerCommand,
  ],
  'Maintain the cluster:': [
    addRestartCommand,
    addMembersCommands,
    addRefuseCommand,
    addCompareCommand,
    (program) => addStartServerGroupCommand(program, duties),
    addAcceptDataDirCommand,
    addSecretCommands,
  ],
  'Test failures and measure:': [addFaultCommands, addTestPrograms],
  'Help:': [addCompletionCommand, (program) => program.helpCommand(true)],
}

const firstSteps = `
First steps, each in its own terminal in this folder:
  ./agora up --seed         start everything on this machine, with demo items
  ./agora buyer             search and buy
  ./agora seller            offer items for sale
  ./agora status            show the state of all processes
  ./agora doctor            find out why something does not start

More about a command: ./agora help COMMAND, ./agora buyer help, ./agora seller help`

export function createProgram(): Command {
  const program = new Command('agora')
    .description('A marketplace that keeps selling when machines fail.')
    .showHelpAfterError('(to see all commands: ./agora help --all)')
    .enablePositionalOptions()
    // Subcommands inherit the following.
    .configureOutput({
      writeOut: (text) => write('stdout', text),
      writeErr: (text) => write('stderr', text),
      outputError: (text, writeError) => writeError(withoutSurplus(text)),
    })
    .exitOverride()

  // Not with version(), which needs its text before every command: finding the commit takes time.
  program.option('-V, --version', 'print the version, the commit and the data version')
  program.on('option:version', () => {
    write('stdout', `${describeVersion()}\n`)
    throw new CommanderError(exitCodes.ok, 'commander.version', '')
  })

  for (const [heading, adders] of Object.entries(commands)) {
    program.commandsGroup(heading)
    for (const add of adders) add(program)
  }
  program.addHelpText('after', firstSteps)
  if (isPackage) program.addHelpText('after', `docs/ and .env.example are in ${packageRoot}`)
  return program.hook('preAction', (_, command) => preferTrial(command))
}

/** While `./agora up --consortium` runs, commands mean its first marketplace. */
function preferTrial(command: Command): void {
  if (['up', 'down', 'start-server-group', 'bench', 'torture'].includes(command.name())) return
  const { dataDir } = command.optsWithGlobals()
  const first = firstOfTrial(dataDir || process.env.DATA_DIR || '.agora')
  if (first === undefined) return
  // The prompts read their flags themselves.
  if (dataDir === undefined) process.env.DATA_DIR = first
  else command.setOptionValue('dataDir', first)
}
