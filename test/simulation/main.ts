/**
 * npm run sim -- --protocol raft --seeds 300
 * Runs simulations until a check fails. Then prints the failure and exits with 1.
 */
import { Command, InvalidArgumentError, Option } from 'commander'
import { whole } from '../../lab/bench/command-line.ts'
import { seededRandom } from '../../common/random.ts'
import type { ProtocolCore } from '../../replication/protocol.ts'
import { type IdentityBug, identifiedCoreWith, identityBugs } from './identity/bugs.ts'
import { describeFailure, totalsOf } from './report.ts'
import { drawOptions, type SimulationOptions } from './options.ts'
import { runSimulation } from './simulation.ts'
import { environmentBugs, type SimulatedProtocol, type SimulationStatistics } from './types.ts'

type Flags = {
  readonly protocol: 'raft' | 'sequencer' | 'toy'
  readonly seeds: number
  readonly from: number
  readonly seed?: number
  readonly bug?: string
  readonly with: Partial<SimulationOptions>
  readonly invariants: boolean
  readonly verbose: boolean
}

/** Parses for example `loss=0.2`. Only options with numbers can be set. */
function option(text: string, given: Partial<SimulationOptions>): Partial<SimulationOptions> {
  const [name = '', value = ''] = text.split('=')
  const numbers = Object.entries(drawOptions(seededRandom(1), { membership: {} }))
    .filter(([, drawn]) => typeof drawn === 'number')
    .map(([known]) => known)
    .concat('slowDiskMember')
  if (!numbers.includes(name)) {
    throw new InvalidArgumentError(`must be one of ${numbers.join(', ')}`)
  }
  if (!/^\d+(\.\d+)?$/.test(value)) throw new InvalidArgumentError(`${name} must be a number`)
  return { ...given, [name]: Number(value) }
}

const command = new Command('sim')
  .description('Simulate a replication protocol under faults. A seed always gives the same run.')
  .addOption(
    new Option('--protocol <name>', 'protocol to run')
      .choices(['raft', 'sequencer', 'toy'])
      .makeOptionMandatory(),
  )
  .option('--seeds <count>', 'number of seeds to run', whole, 100)
  .option('--from <seed>', 'first seed', whole, 1)
  .option('--seed <seed>', 'run only this seed', whole)
  .option('--bug <name>', 'plant a bug, to see a check fail')
  .option(
    '--with <name=value>',
    'set an option instead of drawing it, e.g. loss=0.2 (repeatable)',
    option,
    {},
  )
  .option('--invariants', 'sequencer: check only the invariants, not each rule', false)
  .option('--verbose', 'print every event', false)
  .parse()
const flags = command.opts<Flags>()

const environmentBug = environmentBugs.find((one) => one === flags.bug)

switch (flags.protocol) {
  case 'raft':
    run(await planted((await import('./raft/protocol.ts')).raftProtocol))
    break
  case 'sequencer': {
    const { sequencerProtocol } = await import('./sequencer/protocol.ts')
    const { createInvariantChecks } = await import('./sequencer/checks.ts')
    const checks = flags.invariants ? { createChecks: createInvariantChecks } : {}
    run({ ...(await planted(sequencerProtocol)), ...checks })
    break
  }
  case 'toy':
    run(await planted((await import('./toy/protocol.ts')).toyProtocol))
    break
}

/** Returns the protocol with the bug of --bug, if that is a bug of its core. */
async function planted<M, Core extends ProtocolCore<M>>(
  protocol: SimulatedProtocol<M, Core>,
): Promise<SimulatedProtocol<M, Core>> {
  const { bug } = flags
  if (bug === undefined || environmentBug !== undefined) return protocol
  if (protocol.bugs.includes(bug)) return protocol.withBug(bug)
  if (bug in identityBugs && protocol.identifiedCore !== undefined) {
    return { ...protocol, identifiedCore: await identifiedCoreWith(bug as IdentityBug) }
  }
  const known = [...protocol.bugs, ...Object.keys(identityBugs), ...environmentBugs].join(', ')
  return command.error(`error: there is no bug ${bug} to plant; choose one of ${known}`)
}

function run<M, Core extends ProtocolCore<M>>(protocol: SimulatedProtocol<M, Core>): void {
  const first = flags.seed ?? flags.from
  const seeds = flags.seed === undefined ? flags.seeds : 1
  const trace = flags.verbose ? { trace: print } : {}
  const bug = environmentBug === undefined ? {} : { environmentBug }
  const statistics: SimulationStatistics[] = []
  const startedAtMs = performance.now()
  for (let seed = first; seed < first + seeds; seed += 1) {
    const run = { protocol, seed, overrides: flags.with, ...trace, ...bug }
    const result = runSimulation(run)
    if (result.failure !== undefined) {
      print(describeFailure({ ...run, bug: flags.bug }, result))
      process.exitCode = 1
      return
    }
    statistics.push(result.statistics)
    if (flags.seed !== undefined) print(JSON.stringify(result, undefined, 2))
  }
  const seconds = ((performance.now() - startedAtMs) / 1_000).toFixed(1)
  print(`${protocol.name}: ${seeds} seeds from ${first}, no failure in ${seconds} s`)
  print(JSON.stringify(totalsOf(statistics)))
}

function print(line: string): void {
  process.stdout.write(`${line}\n`)
}
