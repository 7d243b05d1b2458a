/** The commands that act on the processes of a running cluster, and their flags. */
import type { Command } from 'commander'
import { UsageError } from '../../../roles/cli/failures.ts'
import { existingCluster, operatorCluster, plannedCluster } from '../cluster.ts'
import { openDirectory, ownDirectory } from '../directory.ts'
import { confirmUnlessDemo } from '../directory/no-demo.ts'
import { unfinishedRestore } from '../directory/unfinished-restore.ts'
import { addClusterCommand, confirmOption, parseCount } from '../flags.ts'
import type { ProcessCommand } from './control.ts'

type RestartFlags = {
  readonly dataDir?: string
  readonly rolling?: boolean
  readonly wipe?: boolean
  readonly confirm?: string
  readonly timeout: number
}

export function addDownCommand(program: Command): void {
  addClusterCommand(program, 'down', 'stop the cluster, or what is left of it')
    .option('--purge', 'delete all its data, too; a secret that backups or partners need stays')
    .addOption(confirmOption())
    .action(async ({ dataDir, purge, confirm }) => {
      const { down } = await import('./down.ts')
      const directory = openDirectory(dataDir)
      // A half-restored directory has nothing that its backup lacks.
      if (purge && unfinishedRestore(directory) === undefined) {
        const effect = `This deletes all its accounts, items and orders in ${directory.path}.`
        await confirmUnlessDemo(directory, { effect, confirm })
      }
      process.exitCode = await down(directory, { purge: purge === true })
    })
}

export function addLogsCommand(program: Command): void {
  addClusterCommand(program, 'logs <process>', 'show the log of a process')
    .option('-f, --follow', 'continue as the log grows')
    .action(async (target: string, { dataDir, follow }) => {
      const { showLog } = await import('./show-log.ts')
      process.exitCode = await showLog(ownDirectory(dataDir), target, { follow: follow === true })
    })
}

export function addRestartCommand(program: Command): void {
  addClusterCommand(program, 'restart [process]', 'restart a process, or start it again after kill')
    .option('--rolling', 'restart all processes of this machine one by one, or those of one group')
    .option('--wipe', 'with an empty disk, like ./agora wipe')
    .addOption(confirmOption())
    .option('--timeout <seconds>', 'with --rolling: how long to wait for each', parseCount, 120)
    .addHelpText(
      'after',
      '\n--rolling waits until each process is back and its group is complete, on all machines. Nobody\n' +
        'who uses the marketplace notices. Example: ./agora restart --rolling customers\n' +
        'A restart applies all of .env, or stops nothing and says why.',
    )
    .action(async (target: string | undefined, flags: RestartFlags) => {
      process.exitCode = await restart(target, flags)
    })
}

/** Resolves with the exit code. Throws UsageError. */
async function restart(
  target: string | undefined,
  { dataDir, rolling, wipe: isWiped, timeout, confirm }: RestartFlags,
): Promise<number> {
  if (target?.startsWith('buyer') ?? rolling) {
    const { whyNoRestart } = await import('../preflight/buyer-server.ts')
    const { staleSettings } = await import('../settings/stale.ts')
    const cluster = plannedCluster(dataDir)
    const problem = await whyNoRestart(cluster, target, staleSettings(cluster.directory))
    if (problem !== undefined) throw new UsageError(problem)
  }
  if (rolling) {
    if (isWiped) throw new UsageError('Use either --rolling or --wipe.')
    const { restartRolling } = await import('./rolling-restart.ts')
    const options = { only: target, timeoutMs: timeout * 1_000 }
    return await restartRolling(existingCluster(dataDir), options)
  }
  if (target === undefined) {
    throw new UsageError('Which process? To restart all, one by one: ./agora restart --rolling')
  }
  if (isWiped) return await confirmAndWipe(target, { dataDir, confirm, restart: true })
  const { controlProcess } = await import('./control.ts')
  return await controlProcess(ownDirectory(dataDir), 'restart', target)
}

type WipeFlags = {
  readonly dataDir: string | undefined
  readonly confirm: string | undefined
  readonly restart: boolean
}

/** Resolves with the exit code. Throws UsageError. */
async function confirmAndWipe(target: string, flags: WipeFlags): Promise<number> {
  const { wipe } = await import('./wipe.ts')
  const cluster = operatorCluster(flags.dataDir)
  const effect = `This deletes the copy of its data that ${target} has.`
  await confirmUnlessDemo(cluster.directory, { effect, confirm: flags.confirm })
  return await wipe(cluster, target, flags)
}

const processCommands: Readonly<Record<Exclude<ProcessCommand, 'restart'>, string>> = {
  kill: 'kill a process (SIGKILL) and keep it down until it is restarted',
  pause: 'stop a process without ending it (SIGSTOP)',
  resume: 'let a paused process continue',
}

/** `kill`, `pause`, `resume` and `wipe` */
export function addFaultCommands(program: Command): void {
  for (const [name, description] of Object.entries(processCommands)) {
    const command = addClusterCommand(program, `${name} <process>`, description)
    const takesLeader = name !== 'resume'
    if (takesLeader) command.addHelpText('after', '\n"leader" stands for the leader of products.')
    command.action(async (given: string, { dataDir }) => {
      const { controlProcess } = await import('./control.ts')
      const directory = ownDirectory(dataDir)
      const target =
        takesLeader && given === 'leader'
          ? await (await import('./leader.ts')).findLeader(existingCluster(dataDir))
          : given
      process.exitCode =
        typeof target === 'number'
          ? target
          : await controlProcess(directory, name as ProcessCommand, target)
    })
  }
  addClusterCommand(
    program,
    'wipe <process>',
    'delete all data of a database replica and restart it, to test a lost disk',
  )
    .addHelpText('after', '\nA replica that ./agora kill holds down stays down.')
    .addOption(confirmOption())
    .action(async (target: string, { dataDir, confirm }) => {
      process.exitCode = await confirmAndWipe(target, { dataDir, confirm, restart: false })
    })
}
