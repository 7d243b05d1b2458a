/** Looks for bugs that the processes have noticed themselves. After a restart, clients might not. */
import { spawn } from 'node:child_process'
import { createInterface } from 'node:readline'
import type { TortureCluster } from '../cluster/cluster.ts'
import type { Check } from './check.ts'

/** Failed assertions, errors that nobody has caught, and replicas that have diverged. */
const signs = [
  'InvariantError',
  'LogCorruption',
  'an unexpected error: this process stops',
  '"type":"(Type|Range|Reference)Error"',
  'differ (from those of the majority|and no majority agrees)',
  'FATAL ERROR',
]

export async function checkLogs(cluster: TortureCluster): Promise<Check> {
  // --text: after a power cut, a log may have zeros in it.
  const words = ['-rsE', '--text', '--max-count=3', '--include=*.log*', signs.join('|')]
  const grep = spawn('grep', [...words, ...cluster.logFolders()], {
    stdio: ['ignore', 'pipe', 'ignore'],
  })
  const texts = new Set<string>()
  for await (const line of createInterface(grep.stdout)) {
    const [, name, logged = line] = /([^/:]+)\.log[^:]*:(.*)/.exec(line) ?? []
    texts.add(`${name} has logged: ${messageOf(logged)}`)
  }
  const covered = `the logs of ${cluster.processes().length} processes`
  const findings = [...texts].map((text) => ({ text }))
  return { claim: 'No assertion fails, and no process crashes by itself', covered, findings }
}

function messageOf(line: string): string {
  try {
    const { msg, err } = JSON.parse(line)
    return err?.message === undefined ? msg : `${msg} (${err.type}: ${err.message})`
  } catch {
    return line.slice(0, 300)
  }
}
