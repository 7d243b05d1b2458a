/** `./agora kill|pause|resume|restart PROCESS` in a running cluster. */
import { sendSignal } from '../../../platform/postgres/processes.ts'
import { type ExitCode, exitCodes } from '../../../platform/terminal/exit-codes.ts'
import { say } from '../../../roles/cli/output.ts'
import type { ClusterDirectory } from '../directory.ts'
import { fail } from '../fail.ts'
import {
  type RecordedProcess,
  runningParts,
  runningProcesses,
  runningSupervisor,
  signalProcess,
} from '../processes/running.ts'
import { applySettingsTo } from '../settings/apply.ts'
import { NextRun, restartTimeoutMs } from './next-run.ts'
import { refusedSettings } from './refused-settings.ts'

export type ProcessCommand = 'kill' | 'pause' | 'resume' | 'restart'

/** Resolves with the exit code. */
export async function controlProcess(
  directory: ClusterDirectory,
  command: ProcessCommand,
  name: string,
): Promise<ExitCode> {
  const found = findRecorded(directory, name)
  if (typeof found === 'number') return found
  const { part, process: target } = found
  const signal = (what: NodeJS.Signals): boolean => signalProcess(part, target, what)
  switch (command) {
    case 'kill':
      killProcess(directory, name)
      say(
        `Killed ${name}. It stays down. ` +
          `To start it again: ./agora restart ${name}${directory.flag}`,
      )
      return exitCodes.ok
    case 'pause':
    case 'resume':
      if (!signal(command === 'pause' ? 'SIGSTOP' : 'SIGCONT')) {
        return fail(`${name} is not running.`)
      }
      say(
        command === 'pause'
          ? `Paused ${name}. To let it continue: ./agora resume ${name}${directory.flag}`
          : `${name} continues.`,
      )
      return exitCodes.ok
    case 'restart': {
      const refusal = await applySettingsTo(found)
      const problem = refusal ? `${refusal}\nNothing was restarted.` : refusedSettings([found])
      if (problem !== undefined) return fail(problem)
      return await restartProcess(found)
    }
  }
}

/** It stays down until it is released. */
export function killProcess(directory: ClusterDirectory, name: string): void {
  directory.holdDown(name)
  for (const { part, process } of runningProcesses(directory)) {
    if (process.name === name) signalProcess(part, process, 'SIGKILL')
  }
}

/** The processes of this machine, or an exit code after telling the user that none is supervised. */
export function supervisedProcesses(directory: ClusterDirectory): RecordedProcess[] | ExitCode {
  const parts = runningParts(directory)
  if (parts.length === 0) {
    return fail(
      `No cluster is running in ${directory.path}. To start one: npm start`,
      exitCodes.unavailable,
    )
  }
  return parts.flatMap((part) => {
    const supervisor = runningSupervisor(part)
    // After Ctrl-Z, it would not start a process again.
    if (supervisor !== undefined) sendSignal(supervisor, 'SIGCONT')
    return part.processes().map((process) => ({ part, process }))
  })
}

/** The process, or an exit code after telling the user why there is none. */
export function findRecorded(
  directory: ClusterDirectory,
  name: string,
): RecordedProcess | ExitCode {
  const supervised = supervisedProcesses(directory)
  if (typeof supervised === 'number') return supervised
  const found = supervised.find(({ process }) => process.name === name)
  if (found !== undefined) return found
  const names = new Set(supervised.map(({ process }) => process.name))
  say(`There is no process ${name}. The processes are: ${[...names].join(' ')}`)
  return exitCodes.notFound
}

/** Also starts one that is held down. Tells the user the outcome, and resolves with the exit code. */
export async function restartProcess(target: RecordedProcess): Promise<ExitCode> {
  const next = new NextRun(target).begin()
  const { name } = next
  const remaining = await next.untilStable()
  if (next.hasEnded()) return fail(await next.rollBack())
  if (remaining !== undefined) {
    const seconds = restartTimeoutMs / 1_000
    say(`${name} has not started within ${seconds} s. Its log: ${target.part.logPath(name)}`)
    return exitCodes.error
  }
  say(`${name} is running again.`)
  return exitCodes.ok
}
