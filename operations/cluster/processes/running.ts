/**
 * Checks whether the recorded processes of a cluster run on this machine, and sends them signals.
 * After a reboot, or in a container, a recorded id may belong to a process of somebody else.
 */
import { readFileSync, readlinkSync, statSync } from 'node:fs'
import { resolve } from 'node:path'
import {
  isAlive,
  processIdentity,
  procStat,
  sendSignal,
  userOf,
} from '../../../platform/postgres/processes.ts'
import type { ClusterDirectory, ProcessRecord } from '../directory.ts'
import { programs } from '../plan.ts'

/** False if the recorded process does not run any more. Nothing else ever gets the signal. */
export function signalProcess(
  directory: ClusterDirectory,
  record: ProcessRecord,
  signal: NodeJS.Signals,
): boolean {
  const { pid } = record
  return pid !== undefined && isRunning(directory, record) && sendSignal(pid, signal)
}

/** Asks the recorded process to stop. */
export function terminate(directory: ClusterDirectory, record: ProcessRecord): void {
  signalProcess(directory, record, 'SIGTERM')
  // A paused process sees SIGTERM only once it runs again.
  signalProcess(directory, record, 'SIGCONT')
}

/** Whether it was stopped with SIGSTOP. Unknown without /proc: then false. */
export function isPaused(pid: number): boolean {
  return procStat(pid)?.[0] === 'T'
}

/** The process of `up`, or of the `start-server-group` whose part of a directory this is. */
export function runningSupervisor(directory: ClusterDirectory): number | undefined {
  const { supervisorPid: pid, supervisorIdentity: identity } = directory.readRecord() ?? {}
  if (pid === undefined || pid === process.pid) return undefined
  return isOurs(directory, { pid, identity, program: 'launcher/main' }) ? pid : undefined
}

/** The parts of a directory whose supervisors run. */
export function runningParts(directory: ClusterDirectory): ClusterDirectory[] {
  return directory.parts().filter((part) => runningSupervisor(part) !== undefined)
}

/** A process with the part of the directory that has its record. */
export type RecordedProcess = {
  readonly part: ClusterDirectory
  readonly process: ProcessRecord
}

/** Also those that do not run at the moment, as long as their supervisor does. */
export function recordedProcesses(directory: ClusterDirectory): RecordedProcess[] {
  return runningParts(directory).flatMap((part) =>
    part.processes().map((process) => ({ part, process })),
  )
}

export function runningProcesses(directory: ClusterDirectory): RecordedProcess[] {
  const recorded = directory
    .parts()
    .flatMap((part) => part.processes().map((process) => ({ part, process })))
  return recorded.filter(({ part, process }) => isRunning(part, process))
}

/** Whether the recorded process still runs. */
export function isRunning(directory: ClusterDirectory, record: ProcessRecord): boolean {
  const { pid, identity, group } = record
  return pid !== undefined && isOurs(directory, { pid, identity, program: programs[group] })
}

type Recorded = {
  readonly pid: number
  readonly identity: string | undefined
  readonly program: string
}

function isOurs(directory: ClusterDirectory, { pid, identity, program }: Recorded): boolean {
  if (isCopy(directory)) return false
  // Otherwise the user who has written the record could let root stop any process.
  const author = directory.recordedBy()
  if (author !== 0 && author !== userOf(pid)) return false
  if (identity !== undefined) return identity === processIdentity(pid)
  // An early release has recorded it, and `down` must stop it before the upgrade.
  const isProgram = isAlive(pid) && readProcFile(pid, 'cmdline')?.includes(program) === true
  return isProgram && isSameFolder(dataDirOf(pid), directory.path)
}

/** A copy of a data directory names the processes of the original. */
function isCopy(directory: ClusterDirectory): boolean {
  const original = directory.readRecord()?.environment?.DATA_DIR
  return folderId(original) !== undefined && !isSameFolder(original, directory.path)
}

function isSameFolder(one: string | undefined, other: string): boolean {
  return folderId(one) !== undefined && folderId(one) === folderId(other)
}

/** Follows links. Undefined if there is no such folder, or if this user cannot see it. */
function folderId(path: string | undefined): string | undefined {
  try {
    const { dev, ino } = statSync(path ?? '')
    return `${dev} ${ino}`
  } catch {
    return undefined
  }
}

type Surroundings = {
  readonly environment: Readonly<Record<string, string>>
  /** Its working directory. */
  readonly folder: string
}

/** With what a process was started. Undefined without /proc, and while it begins or ends. */
export function surroundingsOf(pid: number): Surroundings | undefined {
  const variables = readProcFile(pid, 'environ')?.matchAll(/([^\0=]+)=([^\0]*)/g) ?? []
  const environment = Object.fromEntries([...variables].map(([, name, value]) => [name, value]))
  // For a moment after spawn() has returned, Linux shows an empty environment.
  if (Object.keys(environment).length === 0) return undefined
  try {
    return { environment, folder: readlinkSync(`/proc/${pid}/cwd`) }
  } catch {
    return undefined
  }
}

/** The data directory of one of our processes: its flag, its environment, or the default. */
function dataDirOf(pid: number): string | undefined {
  const flag = /\0--data-dir[=\0]([^\0]+)/.exec(readProcFile(pid, 'cmdline') ?? '')
  const found = surroundingsOf(pid)
  return found && resolve(found.folder, flag?.[1] ?? (found.environment.DATA_DIR || '.agora'))
}

function readProcFile(pid: number, name: 'cmdline' | 'environ'): string | undefined {
  try {
    return readFileSync(`/proc/${pid}/${name}`, 'utf8')
  } catch {
    return undefined
  }
}
