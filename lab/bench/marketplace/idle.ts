/** `./agora bench idle`: how long a marketplace takes to start, and what it uses without clients. */
import { setTimeout as sleep } from 'node:timers/promises'
import { Command } from 'commander'
import { basePortOption, benchmark, newScope, type Report, type Scope } from '../benchmark.ts'
import { positive, say } from '../command-line.ts'
import { readMemoryMiB, readProcessorUse, totalMs, usedBetween } from '../processor-time.ts'
import { machineLine, formatRatios, median, table } from '../report.ts'
import { NewCluster, type Setup } from './cluster.ts'
import { besideHelp, besideOption, setupsOf } from './setups.ts'

type IdleFlags = {
  readonly seconds: number
  readonly warmUp: number
  readonly repeat: number
  readonly beside?: readonly string[]
  readonly basePort: number
}

const figures = [
  'first start, s',
  'next start, s',
  'idle, % of a core',
  'memory (PSS), MiB',
] as const
type Figures = Readonly<Record<(typeof figures)[number], number>>

export function idleBench(): Command {
  const command = new Command('idle')
    .description('measure the start of a marketplace, and what it uses without clients')
    .option('--seconds <n>', 'measured time', positive, 20)
    .option('--warm-up <n>', 'seconds between the start and the measured time', positive, 40)
    .option('--repeat <n>', 'how often to measure everything; reports medians', positive, 1)
    .addOption(besideOption())
    .addOption(basePortOption())
    .addHelpText('after', besideHelp)
  return benchmark(compare, command)
}

async function compare(flags: IdleFlags, { signal }: Scope): Promise<Report> {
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
  return { paragraphs: [machineLine(), table(header, rows)] }
}

/** The first start creates the databases. */
async function measure(setup: Setup, flags: IdleFlags, signal: AbortSignal): Promise<Figures> {
  await using scope = newScope(signal)
  const cluster = new NewCluster(scope, setup)
  const start = async () => {
    const startedAtMs = performance.now()
    const target = await cluster.start(flags.basePort)
    return { target, seconds: (performance.now() - startedAtMs) / 1_000 }
  }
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
}
