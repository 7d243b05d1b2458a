/**
 * `./agora`: the commands and their flags. Each command loads its code only when it runs, so that
 * a buyer's prompt does not wait for the code that starts clusters.
 */
import { inspect } from 'node:util'
import { Command, CommanderError, InvalidArgumentError, Option } from 'commander'
import { NewerData } from '../common/newer-data.ts'
import { paymentTls } from '../payment-soap/config.ts'
import { isPackage, packageRoot } from '../platform/assets.ts'
import { PartialSecretError } from '../platform/secrets/cluster-key.ts'
import { secretFor } from '../platform/secrets/cluster-secret.ts'
import { exitCodes } from '../platform/terminal/exit-codes.ts'
import { allowClosedOutput, exitAfterOutput } from '../platform/terminal/output-end.ts'
import { write } from '../platform/terminal/style.ts'
import { EncodingError } from '../platform/text-file.ts'
import { UsageError } from '../roles/cli/failures.ts'
import { say } from '../roles/cli/output.ts'
import { serverOptions } from '../roles/cli/program.ts'
import type { ServerFlags } from '../roles/cli/run.ts'
import {
  existingCluster,
  joinedCluster,
  operatorCluster,
  plannedCluster,
  type Cluster,
} from '../cluster/cluster.ts'
import { ownDirectory, openDirectory } from '../cluster/directory.ts'
import { type Group, programs } from '../cluster/plan.ts'
import { findServers } from '../cluster/servers.ts'
import { addBackupCommands } from '../operator/backup/command-line.ts'
import { addCheckoutCommands } from '../operator/purchases/command-line.ts'
import { addFeedCommand, addPromptCommands } from './clients.ts'
import { addCompletionCommand } from './completion/command-line.ts'
import { addPartnersCommands } from '../operator/consortium/command-line.ts'
import { firstOfTrial } from '../cluster/consortium/trial-folders.ts'
import { addMembersCommands } from '../cluster/members/command-line.ts'
import { addMonitoringCommands } from '../cluster/monitoring/command-line.ts'
import type { ProcessCommand } from '../cluster/control/control.ts'
import { addUpCommand, parseCount } from '../cluster/start/command-line.ts'
import { describeVersion } from './version.ts'

const program = new Command('agora')
  .description('A marketplace that keeps selling when machines fail.')
  .showHelpAfterError('(to see all commands: ./agora --help)')
  .enablePositionalOptions()
  // Subcommands inherit the following.
  .configureOutput({
    writeOut: (text) => write('stdout', text),
    writeErr: (text) => write('stderr', text),
  })
  .exitOverride()

// Not with version(), which needs its text before every command: finding the commit takes time.
program.option('-V, --version', 'print the version, the commit and the data version')
program.on('option:version', () => {
  write('stdout', `${describeVersion()}\n`)
  throw new CommanderError(exitCodes.ok, 'commander.version', '')
})

const dataDirOption = (): Option =>
  new Option('--data-dir <folder>', 'the folder with data, logs and secret (default: .agora)')

/** A command that works on the cluster of a data directory. */
const addClusterCommand = (nameAndArguments: string, description: string): Command =>
  program.command(nameAndArguments).description(description).addOption(dataDirOption())

program.hook('preAction', (_, command) => {
  if (['up', 'down', 'start-server-group', 'bench', 'torture'].includes(command.name())) return
  const { dataDir } = command.optsWithGlobals()
  const first = firstOfTrial(dataDir || process.env.DATA_DIR || '.agora')
  if (first === undefined) return
  // The prompts read their flags themselves.
  if (dataDir === undefined) process.env.DATA_DIR = first
  else command.setOptionValue('dataDir', first)
})

addUpCommand(addClusterCommand)

addClusterCommand('down', 'stop the cluster, or what is left of it')
  .option('--purge', 'delete all its data, too')
  .action(async ({ dataDir, purge }) => {
    const { down } = await import('../cluster/control/down.ts')
    process.exitCode = await down(openDirectory(dataDir), { purge: purge === true })
  })

addClusterCommand('status', 'show the state of all processes')
  .addOption(
    new Option('-o, --output <format>', 'output format')
      .choices(['table', 'json'])
      .default('table'),
  )
  .option('--watch', 'repeat every two seconds')
  .option(
    '--wait <seconds>',
    'first wait until every process works, for at most this long',
    parseCount,
  )
  .addHelpText(
    'after',
    '\nExit code: 0, or the sum of: 1 a database group takes no writes, 2 a buyer server is down,\n' +
      '4 a seller server is down, 8 the payment service is down, 16 --wait has waited in vain,\n' +
      '32 a portal is down. Without a cluster: 15.',
  )
  .action(async ({ dataDir, output, watch, wait }) => {
    const { nothingWorks, readStatus, statusExitCode } = await import('../cluster/status/status.ts')
    const { formatStatus } = await import('../cluster/status/format-status.ts')
    const { printResult } = await import('../cluster/status/print.ts')
    const { untilWhole } = await import('../cluster/status/problems.ts')
    const { withPurchases } = await import('../cluster/status/purchases.ts')
    // Also if there is no cluster.
    process.exitCode = nothingWorks
    const cluster = existingCluster(dataDir)
    const read = () => readStatus(cluster)
    const waited = wait === undefined ? undefined : await untilWhole(read, wait * 1_000)
    const incomplete = waited?.isWhole === false ? 16 : 0
    const seen = watch ? undefined : waited?.status
    const look = async (width: number | undefined) => {
      const status = await withPurchases(seen ?? (await read()), cluster)
      const text = output === 'json' ? JSON.stringify(status) : formatStatus(status, width)
      return { text, exitCode: statusExitCode(status) | incomplete }
    }
    process.exitCode = await printResult(look, { everyMs: watch ? 2_000 : undefined })
  })

addClusterCommand('doctor', 'check this machine and the cluster, and say how to solve problems')
  .option('--json', 'print the results as JSON')
  .addHelpText('after', '\nExit code: 0, or 1 if there are errors.')
  .action(async ({ dataDir, json }) => {
    const { checkAll } = await import('../cluster/doctor/doctor.ts')
    const { doctorExitCode, findingsAsJson, formatFindings } = await import(
      '../cluster/doctor/finding.ts'
    )
    const findings = await checkAll(plannedCluster(dataDir))
    const text = json === true ? findingsAsJson(findings) : formatFindings(findings)
    write('stdout', `${text}\n`)
    process.exitCode = doctorExitCode(findings)
  })

addMonitoringCommands(addClusterCommand)

addClusterCommand('secret', 'print the part of the secret that the processes of a group need')
  .argument(
    '<group>',
    'seller, buyer, customers, products, payment, partners or monitoring',
    (text) => (text === 'monitoring' ? text : parseGroup(text)),
  )
  .addHelpText(
    'after',
    '\nFor a machine that runs only this group: set it there as CLUSTER_SECRET.\n' +
      'The one for monitoring is enough for ./agora metrics and ./agora cluster-page.',
  )
  .action((group: Group | 'monitoring', { dataDir }) =>
    write('stdout', `${secretFor(group, existingCluster(dataDir).config.clusterSecret)}\n`),
  )

addClusterCommand('payment-key', 'print the key that callers of the payment service need')
  .addHelpText(
    'after',
    '\nCallers send it in the header X-Api-Key. See docs/integrating/payment.md.',
  )
  .option('--ca', 'print the authority that signed its certificate instead')
  .action(({ dataDir, ca }) => {
    const { payment, paymentUrl, tls } = existingCluster(dataDir).config
    if (!ca) return write('stdout', `${payment.apiKey}\n`)
    const found = paymentTls(paymentUrl, tls, payment.clusterSecret)
    if (found === undefined) throw new UsageError(`${paymentUrl} is not encrypted.`)
    write('stdout', found.trusted.ca)
  })

const processCommands: Readonly<Record<Exclude<ProcessCommand, 'restart'>, string>> = {
  kill: 'kill a process (SIGKILL) and keep it down until it is restarted',
  pause: 'stop a process without ending it (SIGSTOP)',
  resume: 'let a paused process continue',
}
for (const [name, description] of Object.entries(processCommands)) {
  addClusterCommand(`${name} <process>`, description).action(
    async (target: string, { dataDir }) => {
      const { controlProcess } = await import('../cluster/control/control.ts')
      const directory = ownDirectory(dataDir)
      process.exitCode = await controlProcess(directory, name as ProcessCommand, target)
    },
  )
}

addClusterCommand('restart [process]', 'restart a process, or start it again after kill')
  .option('--rolling', 'restart all processes of this machine one by one, or those of one group')
  .option('--wipe', 'with an empty disk, like ./agora wipe')
  .option('--timeout <seconds>', 'with --rolling: how long to wait for each', parseCount, 120)
  .addHelpText(
    'after',
    '\n--rolling waits until each process is back and its group is complete, on all machines. Nobody\n' +
      'who uses the marketplace notices. Example: ./agora restart --rolling customers',
  )
  .action(async (target: string | undefined, { dataDir, rolling, wipe: isWiped, timeout }) => {
    if (target?.startsWith('buyer') ?? rolling) {
      const { whyNoRestart } = await import('../cluster/start/rules-file.ts')
      const problem = await whyNoRestart(plannedCluster(dataDir), target)
      if (problem !== undefined) throw new UsageError(problem)
    }
    if (rolling) {
      if (isWiped) throw new UsageError('Use either --rolling or --wipe.')
      const { restartRolling } = await import('../cluster/control/rolling-restart.ts')
      const options = { only: target, timeoutMs: timeout * 1_000 }
      process.exitCode = await restartRolling(existingCluster(dataDir), options)
      return
    }
    if (target === undefined) {
      throw new UsageError('Which process? To restart all, one by one: ./agora restart --rolling')
    }
    const { controlProcess } = await import('../cluster/control/control.ts')
    process.exitCode = isWiped
      ? await wipeReplica(operatorCluster(dataDir), target, { restart: true })
      : await controlProcess(ownDirectory(dataDir), 'restart', target)
  })

addClusterCommand(
  'wipe <process>',
  'delete all data of a database replica and restart it, to test a lost disk',
)
  .addHelpText('after', '\nA replica that ./agora kill holds down stays down.')
  .action(async (target: string, { dataDir }) => {
    process.exitCode = await wipeReplica(operatorCluster(dataDir), target, { restart: false })
  })

async function wipeReplica(
  cluster: Cluster,
  name: string,
  options: { readonly restart: boolean },
): Promise<number> {
  const { wipe } = await import('../cluster/control/wipe.ts')
  return await wipe(cluster, name, options)
}

addMembersCommands(program, dataDirOption)
addBackupCommands(addClusterCommand)
addCheckoutCommands(program, dataDirOption)
addPartnersCommands(program, dataDirOption)

addClusterCommand('logs <process>', 'show the log of a process')
  .option('-f, --follow', 'continue as the log grows')
  .action(async (target: string, { dataDir, follow }) => {
    const { showLog } = await import('../cluster/control/show-log.ts')
    process.exitCode = await showLog(ownDirectory(dataDir), target, { follow: follow === true })
  })

addClusterCommand(
  'start-server-group',
  'start the processes of one group that belong to this machine',
)
  .argument('<group>', 'seller, buyer, customers, products, payment or partners', parseGroup)
  .action(async (group: Group, { dataDir }) => {
    const { startServerGroup } = await import('../cluster/start/start-server-group.ts')
    process.exitCode = await startServerGroup(joinedCluster(dataDir), group)
  })

/** `seller` and `sellers` mean the same. */
function parseGroup(text: string): Group {
  const group = Object.keys(programs).find((name) => name === text || name === `${text}s`)
  if (group !== undefined) return group as Group
  throw new InvalidArgumentError(
    'Expected seller, buyer, customers, products, payment or partners.',
  )
}

/** A client of the servers, which may be on other machines. */
function addClientCommand(name: string, description: string): Command {
  return serverOptions().reduce(
    (command, option) => command.addOption(option),
    program.command(name).description(description),
  )
}

addClientCommand('seed', 'add demo sellers and items to a running marketplace')
  .option('--items <n>', 'add this many generated items instead, for tests', parseCount)
  .action(async (flags: ServerFlags & { readonly items?: number }) => {
    const { runSeed } = await import('../demo/seed.ts')
    process.exitCode = await runSeed(findServers('seller', flags), flags.items)
  })

addPromptCommands(program)
addFeedCommand(addClusterCommand)

addClientCommand(
  'start-clients',
  'open several prompts side by side in tmux, each with its own session',
)
  .addArgument(program.createArgument('<role>').choices(['seller', 'buyer']))
  .option('-n, --number <n>', 'how many', parseCount, 3)
  .action(async (role: 'seller' | 'buyer', flags: ServerFlags & { readonly number: number }) => {
    const { startClients } = await import('./start-clients.ts')
    // Before the prompts open, which would close at once.
    findServers(role, flags)
    process.exitCode = startClients(role, flags)
  })

addCompletionCommand(program)

program
  .command('bench')
  .description('measure the marketplace or one database group')
  .helpOption(false)
  .allowUnknownOption()
  .passThroughOptions()
  .argument('[words...]')
  .action(async (words: string[]) => {
    const { runBench } = await import('../bench/main.ts')
    process.exitCode = await runBench(words)
  })

program
  .command('torture')
  .description('let clients trade while everything fails, and check what they were told')
  .helpOption(false)
  .allowUnknownOption()
  .passThroughOptions()
  .argument('[words...]')
  .action(async (words: string[]) => {
    const { runTorture } = await import('../torture/main.ts')
    process.exitCode = await runTorture(words)
  })

program.addHelpText(
  'after',
  `
First steps, each in its own terminal in this folder:
  ./agora up --seed         start everything on this machine, with demo items
  ./agora buyer             search and buy
  ./agora seller            offer items for sale
  ./agora status            show the state of all processes
  ./agora doctor            find out why something does not start

More about a command: ./agora help COMMAND, ./agora buyer help, ./agora seller help`,
)
if (isPackage) program.addHelpText('after', `docs/ and .env.example are in ${packageRoot}`)

/** `help buyer add` is `buyer add --help`: only the buyer's own program knows its commands. */
function typedWords(): readonly string[] {
  const [first, ...command] = process.argv.slice(2)
  if (first === 'help' && command.length > 0) return [...command, '--help']
  return process.argv.slice(2)
}

/** Returns the exit code. */
function reportError(error: unknown): number {
  // commander has printed the message, or the help.
  if (error instanceof CommanderError) return error.exitCode === 0 ? exitCodes.ok : exitCodes.usage
  if (
    error instanceof UsageError ||
    error instanceof EncodingError ||
    error instanceof NewerData ||
    error instanceof PartialSecretError
  ) {
    say(error.message)
    return exitCodes.usage
  }
  // A file or a network address that cannot be used is the user's to solve; anything else is a
  // bug.
  const isSystemError =
    error instanceof Error && [error, error.cause].some((one) => 'syscall' in Object(one))
  say(isSystemError ? error.message : inspect(error))
  return exitCodes.error
}

allowClosedOutput()
try {
  await program.parseAsync(typedWords(), { from: 'user' })
} catch (error) {
  const exitCode = reportError(error)
  process.exitCode ??= exitCode
}
// Open connections must not delay the exit.
await exitAfterOutput(Number(process.exitCode ?? exitCodes.ok))
