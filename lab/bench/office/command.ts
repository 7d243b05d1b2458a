/**
 * `./agora bench office`: how long the calls behind each page of the office take, in a marketplace
 * with few purchases and in one with many. They are measured in turns.
 */
import { Command } from 'commander'
import { withOffice } from '../../../operations/cluster/office/calls.ts'
import { password } from '../../../operations/demo/people.ts'
import { createOfficeClient, type OfficeClient } from '../../../office/api/client.ts'
import { commandLineCall } from '../../../office/work/office.ts'
import { createOperator } from '../../../office/work/operators.ts'
import { basePortOption, benchmark, type Report, type Scope } from '../benchmark.ts'
import { positive, say } from '../command-line.ts'
import type { NewCluster } from '../marketplace/cluster.ts'
import { portsApart } from '../marketplace/turns.ts'
import { newSmallestCluster, type Probe, timeInTurns } from '../marketplace/two-sizes.ts'
import { machineLine, table } from '../report.ts'
import { fillHistory, type History } from './fill.ts'
import { type Page, pages } from './pages.ts'
import { compareWrites } from './writes.ts'

type Flags = Readonly<Record<'purchases' | 'beside' | 'calls' | 'repeat' | 'basePort', number>> & {
  readonly only?: string
  readonly writes?: boolean
}

/** With fewer, some lists would not fill their first page. */
const PURCHASES_MIN = 1_000

export function officeBench(): Command {
  const command = new Command('office')
    .description("measure the office's pages, among many purchases and among few")
    .option('--purchases <n>', 'purchases of the last year', positive, 100_000)
    .option('--beside <n>', 'purchases in the other marketplace', positive, 1_000)
    .option('--calls <n>', 'how often each page is read in a run; reports medians', positive, 30)
    .option('--repeat <n>', 'runs in each marketplace', positive, 9)
    .option('--only <start>', 'only the pages whose title begins so, such as find')
    .option('--writes', "instead, a login and a purchase with and without the search's indexes")
    .addOption(basePortOption('the first cluster'))
  return benchmark(compare, command)
}

type Side = {
  readonly cluster: NewCluster
  readonly office: OfficeClient
  readonly history: History
}

/** Leaves the marketplace paused. */
async function openSide(purchases: number, basePort: number, scope: Scope): Promise<Side> {
  say(`Starting a marketplace with ${purchases} purchases ...`)
  const cluster = newSmallestCluster(scope)
  const target = await cluster.start(basePort)
  const login = { username: 'bench', password }
  await withOffice(target.cluster, (office) => createOperator(commandLineCall(office), login))
  const history = await fillHistory(target, purchases, scope.signal)
  const office = createOfficeClient({
    servers: [cluster.office],
    ca: target.ca,
    signal: () => scope.signal,
  })
  scope.stops.add(() => office.close())
  await office.login(login)
  await cluster.pause()
  return { cluster, office, history }
}

function probeOf({ title, read }: Page): Probe<Side> {
  return {
    title,
    async time({ office, history }) {
      const startedAtMs = performance.now()
      const isWhole = await read(office, history)
      if (!isWhole) throw new Error(`The page "${title}" lacks what it should show.`)
      return performance.now() - startedAtMs
    },
  }
}

async function compare(flags: Flags, scope: Scope): Promise<Report> {
  const { purchases, beside, basePort, only = '' } = flags
  if (flags.writes) {
    const header = ['median, ms', 'with the indexes', 'without', 'ratio']
    return { paragraphs: [machineLine(), table(header, await compareWrites(flags, scope))] }
  }
  const chosen = pages.filter(({ title }) => title.startsWith(only))
  if (chosen.length === 0) throw new Error(`No page has a title that begins with "${only}".`)
  if (Math.min(purchases, beside) < PURCHASES_MIN) {
    throw new Error(`It takes at least ${PURCHASES_MIN} purchases.`)
  }
  const many = await openSide(purchases, basePort, scope)
  const few = await openSide(beside, basePort + portsApart, scope)
  const rows = await timeInTurns([many, few], chosen.map(probeOf), flags)
  const header = ['median, ms', `${purchases} purchases`, `${beside} purchases`, 'ratio']
  return { paragraphs: [machineLine(), table(header, rows)] }
}
