/** `./agora bench browsing`: reading the catalogue with and without `max-stale`, against bare Express. */
import { fork } from 'node:child_process'
import { once } from 'node:events'
import { Command } from 'commander'
import { createBuyerClient } from '../../../buyer/api.ts'
import { allPages } from '../../../common/pages.ts'
import { pick, seededRandom } from '../../../common/random.ts'
import { drawWord } from '../../../operations/demo/generated.ts'
import { signUp } from '../../../operations/demo/people.ts'
import { seedGenerated } from '../../../operations/demo/seed.ts'
import { assetPath } from '../../../platform/assets.ts'
import { basePortOption, benchmark, type Report, type Scope } from '../benchmark.ts'
import { positive, say } from '../command-line.ts'
import { NewCluster, type Target } from '../marketplace/cluster.ts'
import type { RunSummary } from '../measure.ts'
import { formatRatios, machineLine, median, sum, table } from '../report.ts'
import { type Load, type Visitor, visit } from './visitors.ts'

type Flags = Readonly<
  Record<'items' | 'clients' | 'seconds' | 'warmUp' | 'repeat' | 'basePort', number>
>

export function browsingBench(): Command {
  const command = new Command('browsing')
    .description('measure items, their pages and searches against bare Express')
    .option('--items <n>', 'generated items, of which clients pick any', positive, 1_000)
    .option('--clients <n>', 'spread over the buyer servers', positive, 10)
    .option('--seconds <n>', 'measured time of each run', positive, 4)
    .option('--warm-up <n>', 'seconds of each load before the first run', positive, 10)
    .option('--repeat <n>', 'runs of each load, in turns', positive, 5)
    .addOption(basePortOption())
  return benchmark(measure, command)
}

async function measure(flags: Flags, scope: Scope): Promise<Report> {
  const target = await new NewCluster(scope).start(flags.basePort)
  if (target.ca !== undefined) throw new Error('This benchmark compares servers without TLS.')
  await seedGenerated({ ...target, servers: target.sellers }, flags.items, scope.signal)
  const loads = await loadsOn(target, flags.clients, scope)
  say('Warming up ...')
  for (const load of loads) await visit(load, flags.warmUp, scope.signal)
  const results = loads.map((load) => ({ load, runs: [] as RunSummary[] }))
  for (let round = 1; round <= flags.repeat; round += 1) {
    for (const { load, runs } of results) {
      const run = await visit(load, flags.seconds, scope.signal)
      say(`${load.name}, run ${round}: ${run.callsPerSecond.toFixed(0)} calls/s`)
      runs.push(run)
    }
  }
  const ratesOf = (runs: readonly RunSummary[] = []) => runs.map((run) => run.callsPerSecond)
  const errorsOf = (runs: readonly RunSummary[]) => sum(runs.map((run) => run.errorCount))
  const rows = results.map(({ load, runs }) => [
    load.name,
    median(ratesOf(runs)).toFixed(0),
    median(runs.map(({ all }) => all.p99Ms)).toFixed(1),
    formatRatios(ratesOf(runs), ratesOf(results[0]?.runs)),
    String(errorsOf(runs)),
  ])
  return {
    paragraphs: [
      machineLine(),
      table(['load', 'calls/s', '99 %, ms', 'of bare Express', 'errors'], rows),
    ],
    isFailed: results.some(({ runs }) => errorsOf(runs) > 0),
  }
}

/** Bare Express first. On the default path, the buyers are logged in. */
async function loadsOn(
  { buyers: servers }: Target,
  clients: number,
  scope: Scope,
): Promise<Load[]> {
  const buyer = createBuyerClient({ servers, signal: () => scope.signal })
  scope.stops.add(() => buyer.close())
  const items = await allPages(await buyer.search({ limit: 100 }), (next) => buyer.nextPage(next))
  const loggedIn: Visitor[] = []
  for (let n = 0; n < clients; n += 1) {
    await signUp(buyer, `browser${n}`)
    const headers = { authorization: `Bearer ${buyer.token}` }
    loggedIn.push({ server: servers[n % servers.length] ?? '', headers })
  }
  const stale = loggedIn.map((one) => ({ ...one, headers: { 'cache-control': 'max-stale=1' } }))
  const bare = await startBareExpress(items[0], scope)
  const random = seededRandom(1)
  const item = (): string => `/v1/items/${pick(items, random).id}`
  const search = (): string => `/v1/items?limit=20&keyword=${drawWord.thing(random)}`
  return [
    {
      name: 'bare Express',
      visitors: stale.map(() => ({ server: bare, headers: {} })),
      nextPath: item,
    },
    { name: 'item, max-stale=1', visitors: stale, nextPath: item },
    {
      name: "item's HTML page",
      visitors: stale.map((one) => ({ ...one, headers: { accept: 'text/html' } })),
      isHtml: true,
      nextPath: () => `/items/${pick(items, random).id}`,
    },
    { name: 'item', visitors: loggedIn, nextPath: item },
    { name: 'search', visitors: loggedIn, nextPath: search },
  ]
}

/** Resolves with its address. */
async function startBareExpress(item: unknown, { signal, stops }: Scope): Promise<string> {
  const child = fork(assetPath('dist/lab/bench/browsing/bare-express.js'), [JSON.stringify(item)])
  stops.add(() => void child.kill())
  const ended = once(child, 'exit').then(() => Promise.reject(new Error('Bare Express has ended.')))
  const [url] = await Promise.race([once(child, 'message', { signal }), ended])
  return String(url)
}
