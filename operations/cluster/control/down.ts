/** `./agora down`: stops a cluster, or what is left of one. */
import { existsSync, readdirSync, rmdirSync, rmSync } from 'node:fs'
import { join, posix } from 'node:path'
import { OtherOwner } from '../../../platform/postgres/embedded/cluster-location.ts'
import {
  removePostgresData,
  stopPostgresIn,
} from '../../../platform/postgres/embedded/embedded-server.ts'
import { sendSignal, waitFor } from '../../../platform/postgres/processes.ts'
import { AlreadyRunning } from '../../../platform/postgres/replica-lock.ts'
import { pinFilePattern } from '../../../platform/rpc/members/pin.ts'
import { exitCodes } from '../../../platform/terminal/exit-codes.ts'
import { haltNotePath } from '../../../replication/halt/note.ts'
import { say } from '../../../roles/cli/output.ts'
import { trialDirectories } from '../consortium/trial-folders.ts'
import type { ClusterDirectory } from '../directory.ts'
import { fail } from '../fail.ts'
import { groupName } from '../plan.ts'
import {
  isRunning,
  runningParts,
  runningProcesses,
  runningSupervisor,
  signalProcess,
  terminate,
} from '../processes/running.ts'
import { keepSecret, secretFiles, whoNeedsSecret } from '../secrets/keep.ts'
import { lastBackupsState, readBackupsState, unsentAtStop } from '../status/backups-state.ts'

/** Longer than the supervisor needs to stop all groups, one after the other. */
const supervisorTimeoutMs = 60_000
/** Longer than a server needs to finish its requests. */
const processTimeoutMs = 15_000

/** With the marketplaces of `up --consortium`. Resolves with the exit code. */
export async function down(directory: ClusterDirectory, options: DownOptions): Promise<number> {
  const trial = trialDirectories(directory.path)
  const codes = await Promise.all(trial.map((one) => downOne(one, options)))
  if (options.purge) removeIfEmpty(join(directory.path, 'consortium'))
  if (trial.length === 0 || directory.exists()) codes.push(await downOne(directory, options))
  else if (options.purge) removeIfEmpty(directory.path)
  return Math.max(...codes)
}

/** `purge` deletes the data, too. */
type DownOptions = { readonly purge: boolean }

async function downOne(directory: ClusterDirectory, { purge }: DownOptions): Promise<number> {
  // Servers first, then the replicas that they call.
  const running = runningParts(directory).toReversed()
  const wasSending = readBackupsState(directory.path) !== undefined
  for (const part of running) if (!(await stopSupervisor(part))) return exitCodes.error
  const { stopped, elsewhere } = await stopLeftovers(directory)
  if (elsewhere !== undefined) return fail(elsewhere)
  if (stopped.length > 0)
    say(`${running.length > 0 ? 'Also stopped' : 'Stopped'}: ${stopped.join(', ')}`)
  else if (running.length === 0) say(`No cluster is running in ${directory.path}.`)
  if (purge) await deleteData(directory)
  else if (wasSending && lastBackupsState(directory.path)?.changesProblem === unsentAtStop) {
    say(unsentAtStop)
  }
  return exitCodes.ok
}

/** With its processes. False if it does not stop. */
async function stopSupervisor(part: ClusterDirectory): Promise<boolean> {
  const supervisor = runningSupervisor(part)
  if (supervisor === undefined) return true
  const what = part.group === undefined ? 'the cluster' : `the group ${groupName(part.group)}`
  say(`Stopping ${what} in ${part.path} (process ${supervisor}) ...`)
  sendSignal(supervisor, 'SIGTERM')
  // After Ctrl-Z, it sees SIGTERM only once it runs again.
  sendSignal(supervisor, 'SIGCONT')
  const isGone = (): boolean => runningSupervisor(part) === undefined
  if (await waitFor(isGone, { timeoutMs: supervisorTimeoutMs })) return true
  say(`Process ${supervisor} does not stop. Kill it (kill -9 ${supervisor}) and try again.`)
  return false
}

export type Leftovers = {
  /** The names of what was stopped. */
  readonly stopped: readonly string[]
  /** Tells the user that this data is in use in another container, or belongs to another user. */
  readonly elsewhere: string | undefined
}

/** Stops the processes whose supervisor was killed. */
export async function stopLeftovers(directory: ClusterDirectory): Promise<Leftovers> {
  const processes = runningProcesses(directory)
  for (const { part, process } of processes) terminate(part, process)
  const areGone = (): boolean => !processes.some(({ part, process }) => isRunning(part, process))
  await waitFor(areGone, { timeoutMs: processTimeoutMs })
  for (const { part, process } of processes) signalProcess(part, process, 'SIGKILL')
  const replicas = directory.replicaFolders()
  const stopped = processes.map(({ process }) => process.name)
  let elsewhere: string | undefined
  const stopDatabase = async (name: string): Promise<void> => {
    try {
      const hasRun = await stopPostgresIn(join(directory.path, name))
      if (hasRun) stopped.push(`PostgreSQL of ${name}`)
    } catch (error) {
      if (error instanceof OtherOwner) elsewhere = error.message
      else if (error instanceof AlreadyRunning) {
        elsewhere = `The cluster in ${directory.path} runs in another container. Stop it there.`
      } else throw error
    }
  }
  await Promise.all(replicas.map(stopDatabase))
  return { stopped, elsewhere }
}

const processName = '((customers|products\\d*|seller|buyer|(admin|order)-portal)-\\d+|payment)'
/** What a cluster writes, beside its databases. The same folders may have files of others. */
const clusterFile = new RegExp(
  `^((open-)?logs/${processName}\\.log(\\.\\d)?|drills/${processName}|payment/ledger\\.jsonl|` +
    'automatic-backups/((state|store|predecessors)\\.json|(\\d+|changes)\\.gz.*)|' +
    '(backups|notices|opening)\\.lock|' +
    'running-settings/[\\w.-]+\\.(json|request|answer)|' +
    '(currency|(known-)?members|notices|public|trial)\\.json|has-database-(customers|products\\d*)|' +
    'undone\\.txt|' +
    'cluster(-(customers|products|payment|sellers|buyers|partners))?\\.json|(cluster|keep)-secret)$',
)

async function deleteData(directory: ClusterDirectory): Promise<void> {
  const { path } = directory
  // Commands pin groups, too, also on a machine that runs no process of the cluster.
  const pins = namesIn(path).filter((name) => pinFilePattern.test(name))
  const deletePins = (): void => {
    for (const name of pins) rmSync(join(path, name))
  }
  if (!directory.exists()) {
    deletePins()
    const deleted = pins.length === 0 ? 'Nothing was deleted' : `Deleted only ${pins.join(', ')}`
    say(`No cluster was ever started in ${path}. ${deleted}.`)
    return
  }
  const { CUSTOMERS_ENGINE, PRODUCTS_ENGINE } = directory.recordedEnvironment()
  const hadSecret = existsSync(join(path, 'cluster-secret'))
  const need = whoNeedsSecret(directory)
  // The record that says so is deleted now.
  if (need !== undefined) keepSecret(directory, need)
  const kept: readonly string[] = need === undefined ? [] : secretFiles
  for (const name of directory.replicaFolders()) {
    const replica = join(path, name)
    await removePostgresData(replica)
    for (const folder of ['incoming', 'outgoing', 'tail']) {
      rmSync(join(replica, folder), { recursive: true, force: true })
    }
    rmSync(haltNotePath(path, name), { force: true })
    removeIfEmpty(replica)
  }
  deletePins()
  // The last ones show that there was a cluster, in case this is interrupted.
  for (const folder of [
    'payment',
    'logs',
    'drills',
    'running-settings',
    'automatic-backups',
    'open-logs',
    '',
  ]) {
    for (const name of namesIn(join(path, folder))) {
      const file = posix.join(folder, name)
      if (clusterFile.test(file) && !kept.includes(file)) rmSync(join(path, file))
    }
    removeIfEmpty(join(path, folder))
  }
  say(`Deleted all data in ${path}.`)
  if (need !== undefined) {
    say(`Kept its secret, because ${need}. A marketplace that starts here uses it again.`)
    say(`To delete it, too: rm ${kept.map((name) => join(path, name)).join(' ')}`)
  } else if (hadSecret) say('Its secret is deleted, too. The next marketplace gets a new one.')
  if ([CUSTOMERS_ENGINE, PRODUCTS_ENGINE].includes('postgres')) {
    say('The databases in your own PostgreSQL are still there. Drop them before you begin anew.')
  }
  const others = namesIn(path).filter((name) => !kept.includes(name))
  if (others.length > 0) say(`Kept what is not of a cluster: ${others.join(', ')}`)
}

function namesIn(folder: string): string[] {
  return existsSync(folder) ? readdirSync(folder) : []
}

/** What an operator has made stays: a link, a mount point, or a folder in a folder of root. */
function removeIfEmpty(folder: string): void {
  try {
    rmdirSync(folder)
  } catch {
    // It is not empty, or not ours. No data is lost or left either way.
  }
}
