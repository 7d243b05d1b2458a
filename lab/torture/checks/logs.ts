/**
 * Looks for bugs that the processes have noticed themselves. After a restart, clients might not.
 */
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { createInterface } from 'node:readline'
import type { TortureCluster } from '../cluster/cluster.ts'
import { logPlaces } from '../cluster/logs.ts'
import type { Check } from './check.ts'

/** Failed assertions, errors that nobody has caught, and replicas that have diverged. */
const signs = [
  'InvariantError',
  'LogCorruption',
  'an unexpected error: this process stops',
  '"type":"(Type|Range|Reference)Error"',
  'differ (from those of the majority|and no majority agrees)',
  'FATAL ERROR',
  'has stopped \\(SIG(SEGV|ABRT|ILL)',
]

export async function checkLogs(cluster: TortureCluster): Promise<Check> {
  // --text: after a power cut, a log may have zeros in it.
  const words = ['-rsE', '--text', '--max-count=3', '--include=*.log*', signs.join('|')]
  const folders = [...cluster.logFolders(), ...logPlaces(cluster.neighbour.report.dataDir)]
  const grep = spawn('grep', [...words, ...folders], {
    stdio: ['ignore', 'pipe', 'ignore'],
  })
  // Its exit code says nothing: some folders are missing while a machine is off.
  await once(grep, 'spawn')
  const texts = new Set<string>()
  for await (const line of createInterface(grep.stdout)) {
    const [, name, logged = line] = /([^/:]+)\.log[.\d]*:(.*)/.exec(line) ?? []
    texts.add(`${name} has logged: ${messageOf(logged)}`)
  }
  const covered = `the logs of ${cluster.processes().length + cluster.neighbour.processes().length} processes`
  const findings = [...texts].map((text) => ({ text }))
  return { claim: 'No log shows a failed assertion or an uncaught error', covered, findings }
}

function messageOf(line: string): string {
  try {
    const { msg, err } = JSON.parse(line)
    return err?.message === undefined ? msg : `${msg} (${err.type}: ${err.message})`
  } catch {
    return line.slice(0, 300)
  }
}
