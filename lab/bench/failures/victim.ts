/**
 * Kills a process for `./agora bench failures`, and lets it come back.
 *
 * The clients' machine may have no ssh to the others. So with `--relayed`, the benchmark prints its
 * orders, such as `@buyer-0 kill 65000`. deploy/cloudlab/run-bench.sh passes each to
 * `./agora bench victim buyer-0` on that machine, and brings back the answer: `buyer-0 done`.
 * That command releases its process whenever it ends, so Ctrl-C needs no further login.
 */
import { EventEmitter, once } from 'node:events'
import process from 'node:process'
import { createInterface } from 'node:readline'
import { Command } from 'commander'
import { killProcess } from '../../../operations/cluster/control/control.ts'
import { type ClusterDirectory, ownDirectory } from '../../../operations/cluster/directory.ts'
import { refuseUnlessDemo } from '../../../operations/cluster/directory/no-demo.ts'
import { runningProcesses } from '../../../operations/cluster/processes/running.ts'
import { anySignal } from '../../../platform/abort.ts'
import { untilInterrupted } from '../benchmark.ts'
import { positive } from '../command-line.ts'

const answersWithinMs = 60_000

export type Victim = {
  /** Rejects if it cannot be killed. A login may take seconds, which must not be measured. */
  check(): Promise<void>
  /** It stays down until release(), but at most this long: a connection can go silent. */
  kill(atMostMs: number): Promise<void>
  /** Its supervisor starts it again. Does nothing unless this has killed it. */
  release(): Promise<void>
}

export type FindVictim = (name: string, directory: ClusterDirectory) => Victim

export function localVictim(name: string, directory: ClusterDirectory): Victim {
  let limit: NodeJS.Timeout | undefined
  const check = async (): Promise<void> => {
    if (runningProcesses(directory).some(({ process }) => process.name === name)) return
    const advice = 'For several machines, use deploy/cloudlab/run-bench.sh with their hosts file.'
    throw new Error(`${name} does not run on this machine. ${advice}`)
  }
  const release = async (): Promise<void> => {
    if (limit === undefined) return
    clearTimeout(limit)
    limit = undefined
    directory.release(name)
  }
  const kill = async (atMostMs: number): Promise<void> => {
    limit = setTimeout(release, atMostMs)
    killProcess(directory, name)
  }
  return { check, kill, release }
}

/** Gives orders on standard output, and reads the answers from standard input. */
export function relayedVictims(): FindVictim {
  const answers = new EventEmitter()
  const ended = new Set<string>()
  const closed = new AbortController()
  createInterface({ input: process.stdin })
    .on('line', (line) => {
      const [name = '', answer] = line.split(' ')
      if (answer === 'ended') ended.add(name)
      if (answer === 'ended' || answer === 'done') answers.emit(name)
    })
    .once('close', () => {
      // Without a terminal, ssh passes on no Ctrl-C. It only closes the connection.
      process.kill(process.pid, 'SIGTERM')
      closed.abort()
    })
  return (name) => {
    const tell = async (order: string): Promise<void> => {
      if (!ended.has(name)) {
        process.stdout.write(`@${name} ${order}\n`)
        const signal = anySignal(closed.signal, AbortSignal.timeout(answersWithinMs))
        await once(answers, name, { signal }).catch(() => ended.add(name))
      }
      if (ended.has(name)) throw new Error(`The benchmark has no connection to ${name}, and stops.`)
    }
    return {
      check: () => tell('check'),
      kill: (atMostMs) => tell(`kill ${atMostMs}`),
      release: () => tell('release'),
    }
  }
}

export function victimCommand(): Command {
  return new Command('victim')
    .description('For run-bench.sh: kill and release a process as standard input says.')
    .argument('<process>')
    .action(async (name: string) => {
      process.exitCode = await untilInterrupted((signal) => obey(name, signal))
    })
}

async function obey(name: string, signal: AbortSignal): Promise<number> {
  const directory = ownDirectory(undefined)
  // The hosts file may name machines of another marketplace than that of the clients.
  refuseUnlessDemo(directory, 'a benchmark kills its processes')
  const victim = localVictim(name, directory)
  try {
    for await (const line of createInterface({ input: process.stdin, signal })) {
      const [order, atMostMs = ''] = line.split(' ')
      if (order === 'kill') await victim.kill(positive(atMostMs))
      else if (order === 'check' || order === 'release') await victim[order]()
      else throw new Error(`"${line}" is no order.`)
      process.stdout.write(`${name} done\n`)
    }
    return 0
  } finally {
    await victim.release()
  }
}
