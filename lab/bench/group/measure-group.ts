/**
 * The options of `./agora bench raft` and `./agora bench broadcast`, and what they do: run every
 * load on every system in turn, and report.
 */
import { existsSync, mkdirSync, writeFileSync } from 'node:fs'
import { Session } from 'node:inspector/promises'
import { join, resolve } from 'node:path'
import { type Command, InvalidArgumentError, Option } from 'commander'
import { basePortOption, type Report, type Scope } from '../benchmark.ts'
import { groupSize, positive, positives, say } from '../command-line.ts'
import { describeMachine, machineLine } from '../report.ts'
import { startAgora } from './agora-system.ts'
import { keyBytes } from './command.ts'
import { type GroupProtocol, memberProgram } from './group.ts'
import { type Load, type MeasuredLoad, measureLoad, type MeasuredSystem } from './load.ts'
import { formatLoads, type SystemRuns } from './report.ts'
import { type ApplyMode, applyModes } from './state-machines.ts'

export type GroupFlags = {
  readonly members: number
  readonly apply: ApplyMode
  readonly outstanding: readonly number[]
  readonly size: number
  readonly seconds: number
  readonly warmUp: number
  readonly repeat: number
  readonly grpc: boolean
  readonly beside?: string
  readonly besideCheckout?: string
  readonly basePort: number
  readonly parentDir?: string
  readonly cpuProf?: string
  readonly json?: boolean
}

/** A group of Agora's that is measured. A run may compare several. */
export type Variant = {
  readonly name: string
  readonly environment: Readonly<Record<string, string>>
  readonly memberArguments: readonly string[]
  readonly isChanged?: boolean
}

export type GroupBench = {
  readonly protocol: GroupProtocol
  readonly loads: readonly Omit<Load, 'outstanding'>[]
  readonly variants: readonly Variant[]
  readonly others: Readonly<Record<string, OtherSystem>>
  /** What all variants have in common, for the report, as in `durable logs`. */
  readonly about: string
}

export type SystemOptions = {
  readonly members: number
  readonly basePort: number
  readonly parentDir?: string | undefined
  readonly signal: AbortSignal
}

export type OtherSystem = {
  /** Its clients run beside its members, as with --no-grpc. */
  readonly loadsItself: boolean
  /** Throws an error that says how to install it when it cannot be run here. */
  require(): void
  start(options: SystemOptions): Promise<MeasuredSystem>
}

/** Calls at the same time while a new group warms up, so that all its code is compiled. */
const warmUpOutstanding = 100
/** Between two loads. */
const settleMs = 1_000
/** Ports that the members of one system may take. */
const portsPerSystem = 100

/** Options that the drills have as well. */
export function addSharedOptions(command: Command): Command {
  return command
    .option('--members <n>', 'members of the group: 1, 3, 5 or 7', groupSize, 5)
    .option('--size <bytes>', 'size of a command', commandSize, 256)
    .addOption(basePortOption('the members', 16_500))
    .option('--parent-dir <folder>', 'folder for temporary data (default: that of the system)')
    .option('--json', 'print all figures of all runs as JSON instead of tables')
}

export function addGroupOptions(command: Command, others: readonly string[]): Command {
  return addSharedOptions(command)
    .enablePositionalOptions()
    .addOption(
      new Option('--apply <mode>', 'what a command does in PostgreSQL: nothing, or one row')
        .choices(applyModes)
        .default('none'),
    )
    .option(
      '--outstanding <list>',
      'calls at the same time, at each member that is called',
      positives,
      [1, 10, 100],
    )
    .option('--seconds <n>', 'measured time of each load', positive, 10)
    .option('--warm-up <n>', 'seconds of load before a new group is measured', positive, 20)
    .option('--repeat <n>', 'how often to measure everything; reports medians', positive, 1)
    .option('--no-grpc', 'let the members make the calls themselves, without a client')
    .addOption(
      new Option('--beside <system>', 'compare with this system, in the same run').choices(others),
    )
    .addOption(
      new Option('--beside-checkout <folder>', 'compare with another version, in the same run')
        .argParser(builtCheckout)
        .conflicts('beside'),
    )
    .option('--cpu-prof <folder>', 'write processor profiles of the members and the client')
}

function builtCheckout(text: string): string {
  const folder = resolve(text)
  if (existsSync(join(folder, memberProgram))) return folder
  throw new InvalidArgumentError('Expected a checkout of Agora in which npm run build has run.')
}

function commandSize(text: string): number {
  const value = positive(text)
  if (value < keyBytes) throw new InvalidArgumentError(`Expected ${keyBytes} or more.`)
  return value
}

export async function measureGroup(
  bench: GroupBench,
  flags: GroupFlags,
  { signal, stops }: Scope,
): Promise<Report> {
  if (flags.cpuProf) stops.defer(await profileThisProcess(flags.cpuProf))
  const systems = await runAll(bench, flags, signal)
  const loads = systems.flatMap(({ runs }) => runs.flat())
  return {
    paragraphs: flags.json
      ? [JSON.stringify({ machine: describeMachine(), flags, systems })]
      : paragraphsOf(bench, flags, systems),
    isFailed: loads.some(({ summary }) => summary.errorCount > 0 || summary.calls === 0),
  }
}

/**
 * Measures the systems in turns, so that other work of the machine affects all alike. Agora's
 * variants come first, then the other system if there is one.
 */
async function runAll(
  bench: GroupBench,
  flags: GroupFlags,
  signal: AbortSignal,
): Promise<SystemRuns[]> {
  const starts = startsOf(bench, flags, signal)
  const systems: SystemRuns[] = []
  for (let repetition = 1; repetition <= flags.repeat; repetition += 1) {
    for (const [place, start] of starts.entries()) {
      const system = await start()
      try {
        const earlier = systems[place]?.runs ?? []
        const run = await runLoads(system, bench.loads, flags, signal)
        systems[place] = { system: system.name, runs: [...earlier, run] }
      } finally {
        await system.remove()
      }
    }
  }
  return systems
}

function startsOf(
  { protocol, variants, others }: GroupBench,
  flags: GroupFlags,
  signal: AbortSignal,
): (() => Promise<MeasuredSystem>)[] {
  const { members, apply, basePort, parentDir, cpuProf: cpuProfDir, grpc: overGrpc } = flags
  const shared = { members, parentDir, signal }
  const own = { ...shared, basePort, apply, cpuProfDir, overGrpc }
  const starts = variants.map((variant) => () => startAgora(protocol, { ...own, ...variant }))
  const checkout = flags.besideCheckout
  if (checkout !== undefined) {
    const options = { ...own, ...variants[0], name: checkout, checkout }
    return [...starts, () => startAgora(protocol, options)]
  }
  const other = flags.beside === undefined ? undefined : others[flags.beside]
  if (other === undefined) return starts
  if (overGrpc === other.loadsItself) {
    const missing = overGrpc ? 'Add' : 'Leave out'
    throw new Error(
      `${missing} --no-grpc. Otherwise Agora and ${flags.beside} would get different kinds of load.`,
    )
  }
  other.require()
  return [...starts, () => other.start({ ...shared, basePort: basePort + portsPerSystem })]
}

async function runLoads(
  system: MeasuredSystem,
  loads: GroupBench['loads'],
  { size: sizeBytes, warmUp, seconds, outstanding: numbers }: GroupFlags,
  signal: AbortSignal,
): Promise<MeasuredLoad[]> {
  say(`${system.name}: warming up`)
  const warmUpTimes = { sizeBytes, warmUpMs: 0, measuredMs: (warmUp * 1_000) / loads.length }
  for (const load of loads) {
    await measureLoad(system, { ...load, outstanding: warmUpOutstanding }, warmUpTimes, signal)
  }
  const times = { sizeBytes, warmUpMs: settleMs, measuredMs: seconds * 1_000 }
  const measured: MeasuredLoad[] = []
  for (const load of loads) {
    for (const outstanding of numbers) {
      const one = await measureLoad(system, { ...load, outstanding }, times, signal)
      measured.push(one)
      const { callsPerSecond, all } = one.summary
      const figures = `${callsPerSecond.toFixed(0)}/s, p50 ${all.p50Ms.toFixed(2)} ms`
      say(`${system.name}: ${load.name}, ${outstanding} outstanding: ${figures}`)
    }
  }
  return measured
}

function paragraphsOf(
  { about, variants }: GroupBench,
  flags: GroupFlags,
  systems: readonly SystemRuns[],
): string[] {
  const { members, apply, size, seconds, warmUp, repeat, grpc } = flags
  const applied = apply === 'none' ? 'nothing applied' : 'one row applied per command'
  const caller = grpc ? 'client over gRPC on the same machine' : 'calls made inside the member'
  return [
    machineLine(),
    `${members} members, ${about}, ${applied}, ${size}-byte commands, ${caller}; ` +
      `${seconds} s each after ${warmUp} s of warming up, ${repeat === 1 ? 'one run' : `medians of ${repeat} runs`}.`,
    formatLoads(systems.slice(0, variants.length), systems[variants.length]),
  ]
}

/** Profiles until the returned function is called, which writes `client.cpuprofile`. */
async function profileThisProcess(folder: string): Promise<() => Promise<void>> {
  const session = new Session()
  session.connect()
  await session.post('Profiler.enable')
  await session.post('Profiler.start')
  return async () => {
    const { profile } = await session.post('Profiler.stop')
    session.disconnect()
    mkdirSync(folder, { recursive: true })
    writeFileSync(join(folder, 'client.cpuprofile'), JSON.stringify(profile))
  }
}
