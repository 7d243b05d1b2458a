/**
 * `./agora bench catalogue`: what descriptions cost. Two marketplaces import the same items, one of
 * them without descriptions. Then buyers search in both, in turns.
 */
import { setTimeout as sleep } from 'node:timers/promises'
import { Command } from 'commander'
import { basePortOption, benchmark, type Report, type Scope } from '../benchmark.ts'
import { groupSize, positive, say } from '../command-line.ts'
import { NewCluster, type Target } from '../marketplace/cluster.ts'
import { measureLoad, portsApart, type Side } from '../marketplace/turns.ts'
import { readMemoryMiB, readProcessorUse, readResidentMiB, totalMs } from '../processor-time.ts'
import { machineLine, formatRatios, median, type Run, table } from '../report.ts'
import { importCatalogue } from './import.ts'
import { measureLargeEdits } from './large-edits.ts'
import { measureReading } from '../features/files.ts'

type CatalogueFlags = {
  readonly items: number
  readonly length: number
  readonly products: number
  readonly clients: number
  readonly seconds: number
  readonly warmUp: number
  readonly repeat: number
  readonly basePort: number
  readonly edits?: number
  readonly rows?: number
}

/** By the title of their row. Those of the searches have a value for each run. */
type Figures = Readonly<Record<string, readonly number[]>>
type Filled = Side & { readonly imported: Figures }

/** The replicas that do not answer the import apply and index its last items a little later. */
const settleMs = 3_000

export function catalogueBench(): Command {
  const command = new Command('catalogue')
    .description('measure import, memory and search, with descriptions and without')
    .option('--items <n>', 'how many generated items to import', positive, 200_000)
    .option('--length <n>', 'characters of each description', positive, 500)
    .option('--products <n>', 'replicas of the products group', groupSize, 5)
    .option('--clients <n>', 'buyers who search at the same time', positive, 10)
    .option('--seconds <n>', 'measured time of each run of searches', positive, 4)
    .option('--warm-up <n>', 'seconds of searches before the first run', positive, 15)
    .option('--repeat <n>', 'runs in each marketplace; reports medians', positive, 5)
    .option('--edits <n>', 'instead, send so many edits of 1,000 long variants at once', positive)
    .option('--rows <n>', 'instead, read files of so many rows, and of a tenth of that', positive)
    .addOption(basePortOption('the first cluster'))
  return benchmark(compare, command)
}

async function compare(flags: CatalogueFlags, scope: Scope): Promise<Report> {
  if (flags.edits) return await measureLargeEdits({ ...flags, edits: flags.edits }, scope)
  if (flags.rows) return await measureReading({ ...flags, rows: flags.rows }, scope.signal)
  const bare = { ...flags, length: 0, basePort: flags.basePort + portsApart }
  const sides = [await fill('with descriptions', flags, scope), await fill('without', bare, scope)]
  const runs = await measureLoad(sides, { ...flags, mix: 'search' }, scope.signal)
  const columns: Figures[] = []
  for (const { name, target, imported } of sides) {
    const searched = searchFigures(runs.filter(({ side }) => side === name))
    columns.push({ ...imported, ...(await memoryFigures(target)), ...searched })
  }
  const report = table(['', ...sides.map(({ name }) => name), 'ratio'], rowsOf(columns))
  const failed = runs.reduce((sum, { summary }) => sum + summary.errorCount, 0)
  const about = `${flags.items} items, ${flags.products} replicas. ${failed} searches failed.`
  return { paragraphs: [`${machineLine()}\n${about}`, report], isFailed: failed > 0 }
}

/** Leaves the marketplace paused. */
async function fill(
  name: string,
  { items, length, products, basePort }: CatalogueFlags,
  scope: Scope,
): Promise<Filled> {
  const { signal } = scope
  say(`Starting a marketplace (${name}) ...`)
  const cluster = new NewCluster(scope, {
    // The buyers of one marketplace wait while the other one warms up.
    settings: { ITEMS_MAX: String(items), SESSION_IDLE_SECONDS: '86400' },
    flags: ['--products', String(products)],
  })
  const target = await cluster.start(basePort)
  const processes = await target.processes()
  if (processes.length === 0) throw new Error('This needs Linux, and databases of its own.')
  say(`Importing ${items} items ...`)
  const beforeMs = totalMs(readProcessorUse(processes))
  const seconds = await importCatalogue(target, { items, descriptionLength: length }, signal)
  say(`That took ${seconds.toFixed(1)} s.`)
  await sleep(settleMs, undefined, { signal })
  const usedMs = totalMs(readProcessorUse(processes)) - beforeMs
  await cluster.pause()
  const imported = {
    'items imported per second': [items / seconds],
    "the cluster's processor time per item, ms": [usedMs / items],
  }
  return { name, target, cluster, imported }
}

/** Of the replica that needs most. */
async function memoryFigures(target: Target): Promise<Figures> {
  const processes = (await target.processes()).filter(({ kind }) => kind.startsWith('products'))
  const resident = processes.flatMap(({ pid, isDatabase }) =>
    isDatabase ? [] : readResidentMiB(pid),
  )
  const databases = processes.flatMap((one) => (one.isDatabase ? readMemoryMiB([one]) : []))
  return {
    'the largest products replica (RSS), MiB': [Math.max(...resident.map(({ now }) => now))],
    'the same at its peak, MiB': [Math.max(...resident.map(({ peak }) => peak))],
    'its PostgreSQL (PSS), MiB': [Math.max(...databases)],
  }
}

function searchFigures(runs: readonly Run[]): Figures {
  const perSearch = (usedMs: (run: Run) => number) =>
    runs.map((run) => usedMs(run) / run.summary.calls)
  return {
    'searches per second': runs.map(({ summary }) => summary.callsPerSecond),
    'processor time per search, ms': perSearch(({ processorUse }) => totalMs(processorUse)),
    'of that in the products replicas, ms': perSearch(
      (run) => run.processorUse.get('products') ?? 0,
    ),
  }
}

function rowsOf([own = {}, other = {}]: readonly Figures[]): string[][] {
  const shown = (value: number): string => value.toFixed(value < 20 ? 2 : 0)
  return Object.entries(own).map(([title, values]) => {
    const others = other[title] ?? []
    const [mine, theirs] = [median(values), median(others)]
    const ratio = values.length > 1 ? formatRatios(values, others) : (mine / theirs).toFixed(2)
    return [title, shown(mine), shown(theirs), ratio]
  })
}
