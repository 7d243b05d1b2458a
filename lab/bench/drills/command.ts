/**
 * `./agora bench raft drills` and `./agora bench broadcast drills`: options, rounds, and the
 * report.
 */
import { loadavg } from 'node:os'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { Command, InvalidArgumentError } from 'commander'
import { benchmark, type Report, type Scope } from '../benchmark.ts'
import { positive, say } from '../command-line.ts'
import { Group, type GroupProtocol } from '../group/group.ts'
import { addSharedOptions } from '../group/measure-group.ts'
import { describeMachine, machineLine } from '../report.ts'
import type { Drill, Figures } from './drill.ts'
import { type DoneDrill, drillAsJson, formatDrills, isPassed } from './report.ts'
import { writeGapMs, Writers } from './writers.ts'

type DrillsFlags = {
  readonly members: number
  readonly clients?: number
  readonly size: number
  readonly rounds?: number
  readonly entries: number
  readonly pause: number
  readonly basePort: number
  readonly parentDir?: string
  readonly logs?: string
  readonly json?: boolean
}

/** Before the first round, so that the code of the members is compiled. */
const warmUpMs = 3_000
/** Between two rounds. */
const calmMs = 1_500
/** Keys in one query. */
const keysMax = 50_000

export function drillsCommand(protocol: GroupProtocol, drills: readonly Drill[]): Command {
  const names = drills.map(({ name }) => name).join(', ')
  const find = (name: string, before: readonly Drill[] = []): Drill[] => {
    const found = drills.find((drill) => drill.name === name)
    if (found === undefined) throw new InvalidArgumentError(`Expected some of ${names}.`)
    return [...before, found]
  }
  const command = new Command('drills').description(
    'kill, pause and wipe members under load, and measure how long writes stop',
  )
  addSharedOptions(command)
    .argument('[name...]', `some of ${names} (default: all)`, find, [])
    .option('--clients <n>', 'clients that write all the time (default: 10, or 100)', positive)
    .option('--rounds <n>', 'repetitions of each drill (default: its own number)', positive)
    .option('--entries <n>', 'entries that far-behind and memory write', positive, 1_000_000)
    .option('--pause <seconds>', 'how long a member is paused', positive, 10)
    .option('--logs <folder>', "copy the members' logs to this folder")
  return benchmark(async (flags: DrillsFlags, { signal }: Scope) => {
    if (flags.members === 1) throw new Error('Drills need a group of 3, 5 or 7 members.')
    const [chosen] = command.processedArgs as [readonly Drill[]]
    const done: DoneDrill[] = []
    for (const drill of chosen.length === 0 ? drills : chosen) {
      done.push(await runDrill(protocol, drill, flags, signal))
    }
    return reportOf(done, flags)
  }, command)
}

function reportOf(done: readonly DoneDrill[], flags: DrillsFlags): Report {
  const about = `${flags.members} members, ${flags.size}-byte commands, one row each.`
  const paragraphs = flags.json
    ? [JSON.stringify({ machine: describeMachine(), flags, drills: done.map(drillAsJson) })]
    : [`${machineLine()} ${about}`, formatDrills(done)]
  return { paragraphs, isFailed: !done.every(isPassed) }
}

async function runDrill(
  protocol: GroupProtocol,
  drill: Drill,
  flags: DrillsFlags,
  signal: AbortSignal,
): Promise<DoneDrill> {
  const { members, size: sizeBytes, entries, basePort, parentDir, logs } = flags
  say(`${drill.name}: starting ${members} members`)
  const [startedMs, loadBefore] = [performance.now(), loadavg()[0] ?? 0]
  const shape = { members, apply: 'row', basePort, parentDir, signal } as const
  const group = await Group.start(protocol, shape)
  const clients = flags.clients ?? drill.clients
  const writers = new Writers({ members: group.members, clients, sizeBytes, signal })
  try {
    const run = { group, writers, entries, pauseMs: flags.pause * 1_000, signal }
    await writers.acknowledgeAgain(performance.now())
    await sleep(warmUpMs, undefined, { signal })
    const rounds: Figures[] = []
    for (let number = 1; number <= (flags.rounds ?? drill.rounds); number += 1) {
      const fromMs = performance.now()
      await sleep(calmMs, undefined, { signal })
      const calm = writeGapMs(writers.acknowledged, { fromMs, toMs: performance.now() })
      const figures = { ...(await drill.round(run, number)), 'write gap before, ms': calm }
      rounds.push(figures)
      const seen = Object.entries(figures).map(([name, value]) => `${name}: ${value.toFixed(1)}`)
      say(`${drill.name} ${number}: ${seen.join('; ')}`)
    }
    await writers.stop()
    const { name, about, bars } = drill
    const load = loadavg()[0] ?? 0
    const counts = await countWrites(group, writers)
    const seconds = (performance.now() - startedMs) / 1_000
    return { name, about, bars, rounds, load, loadBefore, seconds, ...counts }
  } finally {
    await writers.stop()
    if (logs !== undefined) group.copyLogs(join(logs, drill.name))
    await group.remove()
  }
}

/** Looks for every acknowledged write in the PostgreSQL of every member. */
async function countWrites(
  group: Group,
  { acknowledged }: Writers,
): Promise<Pick<DoneDrill, 'writes' | 'missing' | 'repeated'>> {
  let [missing, repeated] = [0, 0]
  for (const member of group.members) {
    await group.serves(member)
    const connection = await member.connect()
    for (let from = 0; from < acknowledged.length; from += keysMax) {
      const keys = acknowledged.slice(from, from + keysMax).map(({ key }) => key)
      const { rows } = await connection.query(
        `SELECT count(*) FILTER (WHERE times IS NULL) AS missing,
                count(*) FILTER (WHERE times > 1) AS repeated
         FROM unnest($1::text[]) AS acknowledged (key) LEFT JOIN state.bench_rows USING (key)`,
        [keys],
      )
      missing += Number(rows[0].missing)
      repeated += Number(rows[0].repeated)
    }
    await connection.end()
  }
  return { writes: acknowledged.length, missing, repeated }
}
