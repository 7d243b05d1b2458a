/** `./agora bench idle`: how long a marketplace takes to start, and what it uses without clients. */
import { setTimeout as sleep } from 'node:timers/promises'
import { Command } from 'commander'
import { positive, say, untilInterrupted, writeReport } from '../command-line.ts'
import { readMemoryMiB, readProcessorUse, totalMs, usedBetween } from '../processor-time.ts'
import { describeMachine, formatRatios, median, table } from '../report.ts'
import { NewCluster, type Setup } from './cluster.ts'
import { besideHelp, besideOption, setupsOf } from './setups.ts'

type IdleFlags = {
  readonly seconds: number
  readonly warmUp: number
  readonly repeat: number
  readonly beside?: readonly string[]
  readonly basePort: number
  readonly out?: string
}

const figures = [
  'first start, s',
  'next start, s',
  'idle, % of a core',
  'memory (PSS), MiB',
] as const
type Figures = Readonly<Record<(typeof figures)[number], number>>

export function idleBench(): Command {
  return new Command('idle')
    .description('measure the start of a marketplace, and what it uses without clients')
    .option('--seconds <n>', 'measured time', positive, 20)
    .option('--warm-up <n>', 'seconds between the start and the measured time', positive, 40)
    .option('--repeat <n>', 'how often to measure everything; reports medians', positive, 1)
    .addOption(besideOption())
    .option('--base-port <port>', 'first port of the cluster', positive, 15_000)
    .option('--out <file>', 'write the report to this file as well')
    .addHelpText('after', besideHelp)
    .action(async (flags: IdleFlags) => {
      process.exitCode = await untilInterrupted((signal) => compare(flags, signal))
    })
}

async function compare(flags: IdleFlags, signal: AbortSignal): Promise<number> {
  const sides = setupsOf(flags).map((setup) => ({ setup, runs: [] as Figures[] }))
  for (let round = 1; round <= flags.repeat; round += 1) {
    for (const { setup, runs } of sides) {
      say(`${setup.name}, run ${round} ...`)
      runs.push(await measure(setup, flags, signal))
    }
  }
  const rows = figures.map((figure) => {
    const all = sides.map(({ runs }) => runs.map((run) => run[figure]))
    const [own = [], ...others] = all
    const medians = all.map((values) => median(values).toFixed(1))
    return [figure, ...medians, ...others.map((other) => formatRatios(own, other))]
  })
  const names = sides.map(({ setup }) => setup.name)
  const header = ['', ...names, ...names.slice(1).map((name) => `this : ${name}`)]
  writeReport(`Machine: ${describeMachine()}.\n\n${table(header, rows)}\n`, flags.out)
  return 0
}

/** The first start creates the databases. */
async function measure(setup: Setup, flags: IdleFlags, signal: AbortSignal): Promise<Figures> {
  const cluster = new NewCluster(setup)
  const start = async () => {
    const startedAtMs = performance.now()
    const target = await cluster.start(flags.basePort, signal)
    return { target, seconds: (performance.now() - startedAtMs) / 1_000 }
  }
  try {
    const first = await start()
    await cluster.stop()
    const next = await start()
    const processes = await next.target.processes()
    if (processes.length === 0) throw new Error('This needs Linux, and databases of its own.')
    await sleep(flags.warmUp * 1_000, undefined, { signal })
    const before = readProcessorUse(processes)
    await sleep(flags.seconds * 1_000, undefined, { signal })
    const usedMs = totalMs(usedBetween(before, readProcessorUse(processes)))
    return {
      'first start, s': first.seconds,
      'next start, s': next.seconds,
      'idle, % of a core': usedMs / flags.seconds / 10,
      'memory (PSS), MiB': readMemoryMiB(processes),
    }
  } finally {
    await cluster.remove()
  }
}
