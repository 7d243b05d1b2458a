/**
 * npm run drill:purchases -- [--hosts small|full] [--minutes N] [--seed S]
 * npm run drill:patroni -- [KILLS]
 *
 * Buyers and sellers trade on a new cluster while faults happen. Then an audit checks the rules.
 * The exit code is 1 if one was violated.
 *
 * Each machine of the cluster is a network namespace, so that its power, its disk and its network
 * can fail, too. This program starts itself again in one more namespace, where the clients are. If
 * it may not create namespaces, everything runs on one machine, and it says which faults are left
 * out.
 *
 * With Patroni, the fault is always the same: the primary of the PostgreSQL that all databases use
 * is killed.
 */
import { type ChildProcess, spawn, spawnSync } from 'node:child_process'
import { randomInt } from 'node:crypto'
import { once } from 'node:events'
import {
  chmodSync,
  cpSync,
  existsSync,
  mkdtempSync,
  readdirSync,
  rmSync,
  writeFileSync,
} from 'node:fs'
import { tmpdir } from 'node:os'
import { basename, join } from 'node:path'
import { Command, InvalidArgumentError, Option } from 'commander'
import { createNamespaces, namespacesOf } from '../../bench/corosync/namespaces.ts'
import { passageMode } from '../../platform/private-folder.ts'
import type { DrillCluster } from './cluster.ts'
import { type DrillReport, drillPurchases } from './drill.ts'
import { countByKind, textOf } from './faults.ts'
import { layouts } from './layout.ts'
import { startMachines } from './machines.ts'
import { type RemovableCluster, startOnOneMachine } from './one-machine.ts'
import { whyNoPatroni } from './patroni.ts'
import { startOnPatroni } from './patroni-cluster.ts'

type Flags = {
  readonly hosts: keyof typeof layouts
  readonly minutes: number
  readonly seed: number
  readonly buyers: number
  readonly tills: number
  readonly faultMax: number
  readonly settleWithin: number
  readonly pauseMax: number
  readonly oneMachine?: true
  readonly patroni?: number
  readonly report?: string
  readonly logs?: string
  readonly inside?: string
}

const number = (text: string): number => {
  if (!/^\d{1,9}(\.\d+)?$/.test(text)) throw new InvalidArgumentError('Expected a number.')
  return Number(text)
}

const flags = new Command('drill:purchases')
  .description('People buy and sell while machines, processes and the network fail.')
  .addOption(
    new Option('--hosts <size>', 'small: 4 machines; full: 20, each with one process')
      .choices(Object.keys(layouts))
      .default('small'),
  )
  .option(
    '--minutes <count>',
    'how long there are faults; each kind happens at least once',
    number,
    1,
  )
  .option(
    '--seed <seed>',
    'the same seed chooses the same faults and purchases (default: random, and printed)',
    number,
    randomInt(1_000_000),
  )
  .option('--buyers <count>', 'who buy at the same time', number, 6)
  .option('--tills <count>', 'stores that sell, and deliver online orders', number, 3)
  .option('--fault-max <seconds>', 'how long each fault lasts at most', number, 6)
  .option('--settle-within <seconds>', 'for purchases, after the last fault (rule P12)', number, 30)
  .option('--pause-max <seconds>', 'the longest pause that a client may see', number, 30)
  .option('--one-machine', 'without network namespaces: only processes fail')
  .addOption(
    new Option(
      '--patroni [kills]',
      'on a PostgreSQL that fails over: how often its primary is killed (default: 10)',
    )
      .argParser(number)
      .preset('10'),
  )
  .option('--report <file>', 'write the figures as JSON, too')
  .option('--logs <folder>', 'keep the logs of all machines there')
  .addOption(new Option('--inside <folder>').hideHelp())
  .parse()
  .opts<Flags>()

process.exitCode = await (flags.inside === undefined ? outside(flags) : inside(flags, flags.inside))

async function outside(given: Flags): Promise<number> {
  if (given.patroni !== undefined) return await onPatroni(given, given.patroni)
  const reason = given.oneMachine === true ? '--one-machine was given' : whyNoNamespaces()
  if (reason === undefined) return await onMachines(given)
  console.log(
    `NOT TRIED: faults of machines and of the network. Everything is on one machine: ${reason}`,
  )
  return await runAndRemove(await startOnOneMachine(), given)
}

async function onPatroni(given: Flags, kills: number): Promise<number> {
  const missing = whyNoPatroni()
  if (missing === undefined) {
    return await runAndRemove(await startOnPatroni(kills), { ...given, minutes: 0 })
  }
  console.log(`This needs other programs: ${missing}`)
  return 2
}

/** Removes the cluster also if somebody stops the drill. */
async function runAndRemove(cluster: RemovableCluster, given: Flags): Promise<number> {
  const stopped = new Promise<never>((_, reject) => {
    for (const name of ['SIGINT', 'SIGTERM'] as const) {
      process.once(name, () => reject(new Error('The drill was stopped.')))
    }
  })
  try {
    return await Promise.race([run(cluster, given), stopped])
  } finally {
    await cluster.remove()
  }
}

/** Removes the machines in the end, whatever happens to the drill. */
async function onMachines(given: Flags): Promise<number> {
  const layout = layouts[given.hosts]
  const folder = mkdtempSync(join(tmpdir(), 'agora-drill-'))
  const namespaces = namespacesOf(basename(folder), layout.length)
  let child: ChildProcess | undefined
  for (const name of ['SIGINT', 'SIGTERM'] as const) process.on(name, () => child?.kill('SIGTERM'))
  try {
    // PostgreSQL must be able to enter it.
    chmodSync(folder, passageMode)
    createNamespaces(basename(folder), layout.length)
    const again = [...process.argv, '--seed', String(given.seed), '--inside', folder]
    const quoted = again.map((word) => `'${word.replaceAll("'", `'\\''`)}'`).join(' ')
    const words = namespaces.inside(layout.length - 1, `exec ${quoted}`)
    child = spawn(words.command, words.arguments, { stdio: 'inherit' })
    const [code] = await once(child, 'exit')
    return code ?? 1
  } finally {
    namespaces.remove()
    if (given.logs !== undefined) keepLogs(folder, given.logs)
    rmSync(folder, { recursive: true, force: true })
  }
}

function keepLogs(folder: string, to: string): void {
  for (const machine of readdirSync(folder).filter((name) => name.startsWith('machine-'))) {
    // What bootstrap.sh and its groups said, and the logs of the processes.
    for (const place of ['.', 'data/logs']) {
      const logs = join(folder, machine, place)
      for (const name of existsSync(logs) ? readdirSync(logs) : []) {
        if (name.includes('.log')) cpSync(join(logs, name), join(to, machine, name))
      }
    }
  }
}

/** Undefined if namespaces can be created. */
function whyNoNamespaces(): string | undefined {
  if (process.platform !== 'linux') return 'network namespaces need Linux'
  if (process.getuid?.() !== 0) return 'creating network namespaces needs root'
  for (const [program, flag] of [
    ['ip', '-V'],
    ['nft', '-v'],
    ['python3', '-V'],
  ] as const) {
    if (spawnSync(program, [flag]).status !== 0) return `${program} is not installed`
  }
  return undefined
}

async function inside(given: Flags, folder: string): Promise<number> {
  const layout = layouts[given.hosts]
  const namespaces = namespacesOf(basename(folder), layout.length)
  console.log(`Starting ${layout.length} machines ...`)
  return run(await startMachines(namespaces, layout, folder), given)
}

async function run(cluster: DrillCluster, given: Flags): Promise<number> {
  const { seed, minutes, faultMax, settleWithin, pauseMax, report } = given
  console.log(`Trading and faults begin: seed ${seed}, ${minutes} minutes`)
  const found = await drillPurchases(cluster, {
    seed,
    minutes,
    buyers: given.buyers,
    tills: given.tills,
    faultMaxMs: 1_000 * Math.max(1, Math.round(faultMax)),
    settleWithinMs: 1_000 * settleWithin,
    pauseMaxMs: 1_000 * pauseMax,
    onFault: (record) => console.log(textOf(record)),
  })
  tell(found)
  if (report !== undefined) writeFileSync(report, JSON.stringify(found))
  const held = found.wrong.length === 0
  console.log(held ? 'All rules held.' : `The same faults again: --seed ${seed}`)
  return held ? 0 : 1
}

function tell({ wrong, faults, failed, stores, longestMs, ...figures }: DrillReport): void {
  console.table({ ...figures, ...failed, ...stores })
  console.table({ 'longest pause, ms': longestMs })
  console.table(countByKind(faults))
  for (const one of wrong) console.log(`WRONG: ${one}`)
}
