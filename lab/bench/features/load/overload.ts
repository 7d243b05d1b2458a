/** How many calls a marketplace answers in a second, and what it does with five times as many. */
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { allPages } from '../../../../common/pages.ts'
import { pick, seededRandom } from '../../../../common/random.ts'
import { readStatus } from '../../../../operations/cluster/status/status.ts'
import { drawWord } from '../../../../operations/demo/generated.ts'
import { packageRoot } from '../../../../platform/assets.ts'
import { closing, closingAll } from '../../../../platform/closing.ts'
import { readOrEmpty } from '../../../../platform/missing-files.ts'
import type { Scope } from '../../benchmark.ts'
import type { Target } from '../../marketplace/cluster.ts'
import type { Market } from '../market.ts'
import { check, type Figures, measured, type Row } from '../row.ts'
import { Connections } from './connections.ts'
import { type Callers, Load, latencyOf, successesPerSecond, usualAfterMs } from './loads.ts'
import { Shoppers } from './shoppers.ts'

/** It answers each item with the JSON of its argument, and prints its port. */
const bareExpress = `
  const [item, app] = [JSON.parse(process.argv[1]), require('express')()]
  app.get('/v1/items/:id', (_request, response) => response.json(item))
  const server = app.listen(0, '127.0.0.1', () => console.log(String(server.address().port)))`

async function startBareExpress(item: unknown, { signal, stops }: Scope): Promise<string> {
  const words = ['--input-type=commonjs', '--eval', bareExpress, JSON.stringify(item)]
  const child = spawn(process.execPath, words, {
    cwd: packageRoot,
    stdio: ['ignore', 'pipe', 'inherit'],
  })
  stops.defer(() => void child.kill())
  const ended = once(child, 'exit').then(() => Promise.reject(new Error('Bare Express has ended.')))
  const [port] = await Promise.race([once(child.stdout, 'data', { signal }), ended])
  return `http://127.0.0.1:${Number(String(port))}`
}

/** Ten clients ask for any of the items, each one call after another. */
export async function browsing({ buyer, target, scope, loadMs }: Market): Promise<Row[]> {
  if (target.ca !== undefined) throw new Error('This measures servers without TLS.')
  const items = await allPages(await buyer.search({ limit: 100 }), (next) => buyer.nextPage(next))
  const random = seededRandom(1)
  const visit = (title: string, path: () => string, header: string, urls = target.buyers): Row =>
    measured(title, async () => {
      using servers = closingAll(urls.map((url) => new Connections(url)))
      const request = (): string => `GET ${path()} HTTP/1.1\r\nHost: agora\r\n${header}\r\n\r\n`
      const callers: Callers = {
        call: (onAnswer) => pick(servers, random).send(request(), onAnswer),
        giveUpAfter: (ms) => servers.forEach((server) => void server.giveUpAfter(ms)),
      }
      using load = new Load(callers, 30_000, scope.signal)
      // The first half of the time warms up.
      await load.closedLoop(10, loadMs / 2)
      const outcomes = await load.closedLoop(10, loadMs / 2)
      await load.answered()
      const refused = outcomes.find(({ status }) => status !== 200)
      check(refused === undefined, refused)
      return {
        'calls/s': successesPerSecond(outcomes, loadMs / 2),
        'p99, ms': latencyOf(outcomes).p99Ms,
      }
    })
  const item = (): string => `/v1/items/${pick(items, random).id}`
  const [stale, loggedIn] = ['Cache-Control: max-stale=1', `Authorization: Bearer ${buyer.token}`]
  return [
    visit('bare Express', item, stale, [await startBareExpress(items[0], scope)]),
    visit('an item with `max-stale=1`', item, stale),
    visit("an item's HTML page", () => `/items/${pick(items, random).id}`, 'Accept: text/html'),
    visit('an item', item, loggedIn),
    visit('a search', () => `/v1/items?limit=20&keyword=${drawWord.thing(random)}`, loggedIn),
  ]
}

const bounds = { shareOfPeak: 0.8, usualAfterMs: 5_000 }
const timesThePeak = 5
/** The light load before and afterwards, as a share of the peak. */
const lightShare = 0.2
const clientsGiveUpMs = 3_000

export const overload = (market: Market): Row[] => [
  measured('the mix `shop`', () => overrun(market)),
]

async function overrun({ target, loadMs, size, miss, scope }: Market): Promise<Figures> {
  using shoppers = closing(new Shoppers(target.buyers))
  using load = new Load(shoppers, clientsGiveUpMs, scope.signal)
  await shoppers.gather(target.buyers, scope.signal)
  const rateWith = async (clients: number): Promise<number> => {
    const outcomes = await load.closedLoop(clients, loadMs)
    await load.answered()
    return successesPerSecond(outcomes, loadMs)
  }
  // This warms up, also the code that refuses calls.
  await load.openLoop(timesThePeak * (await rateWith(100)), loadMs / 2)
  await load.answered()
  await shoppers.openConnections(Math.min(1_500, Math.ceil(size.items / 10)))
  const peak = Math.max(await rateWith(100), await rateWith(300))
  check(peak > 0, { peak })
  const upsetsBefore = await countUpsets(target)
  const usual = await load.openLoop(lightShare * peak, 2_000)
  const flood = await load.openLoop(timesThePeak * peak, loadMs)
  const after = await load.openLoop(lightShare * peak, bounds.usualAfterMs + 2_000)
  await load.answered()
  const served = successesPerSecond(flood, loadMs)
  const afterMs = usualAfterMs(after, latencyOf(usual).p50Ms)
  if (served < bounds.shareOfPeak * peak) miss(`under overload, ${bounds.shareOfPeak} of the peak`)
  if (afterMs > bounds.usualAfterMs)
    miss(`the usual latency ${bounds.usualAfterMs} ms after overload`)
  if ((await countUpsets(target)) > upsetsBefore) miss('no group takes overload for a failure')
  return {
    'peak, calls/s': peak,
    'under overload, calls/s': served,
    'share of the peak': served / peak,
    'p99 under overload, ms': latencyOf(flood).p99Ms,
    'usual latency after, s': afterMs / 1_000,
  }
}

/** So far: elections, changes of view, and how often a server has taken a replica for failed. */
async function countUpsets({ cluster, elections }: Target): Promise<number> {
  const status = await readStatus(cluster)
  const views = status.map(({ replication }) => replication?.protocolDetails.promised)
  const numbers = views.map((view) => Number.parseInt(String(view), 10) || 0)
  const logs = status.map(({ name }) => readOrEmpty(cluster.directory.logPath(name)))
  const failures = logs.join('').split('a replica has failed').length - 1
  return (await elections()) + Math.max(...numbers) + failures
}
