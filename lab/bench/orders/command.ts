/**
 * `./agora bench orders`: how long the first page of open orders takes, in a marketplace with few
 * orders and in one with many. They are measured in turns.
 */
import { Command } from 'commander'
import type { SellerClient } from '../../../seller/api.ts'
import { basePortOption, benchmark, type Report, type Scope } from '../benchmark.ts'
import { positive, say } from '../command-line.ts'
import { NewCluster } from '../marketplace/cluster.ts'
import { portsApart } from '../marketplace/turns.ts'
import { formatRatios, machineLine, median, table } from '../report.ts'
import { sellerWithOrders } from './fill.ts'

type Flags = Readonly<Record<'orders' | 'beside' | 'calls' | 'repeat' | 'basePort', number>>

const PAGE = 20

/** How many of a seller's orders are open. */
const cases: readonly (readonly [title: string, open: (orders: number) => number])[] = [
  ['all are open', (orders) => orders],
  [`only the oldest ${PAGE} are open`, () => PAGE],
]

export function ordersBench(): Command {
  const command = new Command('orders')
    .description("measure the first page of a seller's open orders, among many and among few")
    .option('--orders <n>', 'orders of the seller', positive, 100_000)
    .option('--beside <n>', 'orders of the seller in the other marketplace', positive, 1_000)
    .option('--calls <n>', 'pages in each run; reports medians', positive, 200)
    .option('--repeat <n>', 'runs in each marketplace', positive, 9)
    .addOption(basePortOption('the first cluster'))
  return benchmark(compare, command)
}

/** For each of the cases: its seller, and the median time of each run. */
type Series = { readonly seller: SellerClient; readonly runsMs: number[] }
type Side = { readonly cluster: NewCluster; readonly series: readonly Series[] }

/** Leaves the marketplace paused. */
async function openSide(orders: number, basePort: number, scope: Scope): Promise<Side> {
  say(`Starting a marketplace with ${orders} orders for each of ${cases.length} sellers ...`)
  const cluster = new NewCluster(scope, {
    flags: ['--customers', '1', '--products', '1', '--sellers', '1', '--buyers', '1'],
    settings: { SESSION_IDLE_SECONDS: '86400' },
  })
  const target = await cluster.start(basePort)
  const series: Series[] = []
  for (const [, open] of cases) {
    const seller = await sellerWithOrders(target, { orders, open: open(orders) }, scope.signal)
    series.push({ seller, runsMs: [] })
  }
  await cluster.pause()
  return { cluster, series }
}

async function timeFirstPage(seller: SellerClient, calls: number): Promise<number> {
  const tookMs: number[] = []
  for (let call = 0; call < calls; call += 1) {
    const startedAtMs = performance.now()
    const { items } = await seller.listOrders({ state: 'open', limit: PAGE })
    tookMs.push(performance.now() - startedAtMs)
    if (items.filter(({ state, address }) => state === 'open' && address).length !== PAGE) {
      throw new Error(`The page does not have ${PAGE} open orders with their addresses.`)
    }
  }
  return median(tookMs)
}

async function compare(flags: Flags, scope: Scope): Promise<Report> {
  const { orders, beside, basePort } = flags
  if (Math.min(orders, beside) <= PAGE) throw new Error(`It takes more than ${PAGE} orders.`)
  const many = await openSide(orders, basePort, scope)
  const few = await openSide(beside, basePort + portsApart, scope)
  for (let round = 0; round <= flags.repeat; round += 1) {
    say(round === 0 ? 'Warming up ...' : `Run ${round} ...`)
    for (const { cluster, series } of [many, few]) {
      cluster.resume()
      for (const { seller, runsMs } of series) {
        const tookMs = await timeFirstPage(seller, flags.calls)
        if (round > 0) runsMs.push(tookMs)
      }
      await cluster.pause()
    }
  }
  const rows = cases.map(([title], place) => {
    const [own = [], other = []] = [many, few].map(({ series }) => series[place]?.runsMs)
    return [title, median(own).toFixed(1), median(other).toFixed(1), formatRatios(own, other)]
  })
  const header = ['median, ms', `${orders} orders`, `${beside} orders`, 'ratio']
  return { paragraphs: [machineLine(), table(header, rows)] }
}
