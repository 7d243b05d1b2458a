/**
 * `./agora bench orders`: how long the first page of open orders takes, in a marketplace with few
 * orders and in one with many. They are measured in turns.
 */
import { Command } from 'commander'
import type { SellerClient } from '../../../seller/api.ts'
import { basePortOption, benchmark, type Report, type Scope } from '../benchmark.ts'
import { positive, say } from '../command-line.ts'
import type { NewCluster } from '../marketplace/cluster.ts'
import { portsApart } from '../marketplace/turns.ts'
import { newSmallestCluster, timeInTurns } from '../marketplace/two-sizes.ts'
import { machineLine, table } from '../report.ts'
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

/** It has a seller for each of the cases. */
type Side = { readonly cluster: NewCluster; readonly sellers: readonly SellerClient[] }

/** Leaves the marketplace paused. */
async function openSide(orders: number, basePort: number, scope: Scope): Promise<Side> {
  say(`Starting a marketplace with ${orders} orders for each of ${cases.length} sellers ...`)
  const cluster = newSmallestCluster(scope, { SESSION_IDLE_SECONDS: '86400' })
  const target = await cluster.start(basePort)
  const sellers: SellerClient[] = []
  for (const [, open] of cases) {
    sellers.push(await sellerWithOrders(target, { orders, open: open(orders) }, scope.signal))
  }
  await cluster.pause()
  return { cluster, sellers }
}

async function timeFirstPage(seller: SellerClient): Promise<number> {
  const startedAtMs = performance.now()
  const { items } = await seller.listOrders({ state: 'open', limit: PAGE })
  const tookMs = performance.now() - startedAtMs
  if (items.filter(({ state, address }) => state === 'open' && address).length === PAGE)
    return tookMs
  throw new Error(`The page does not have ${PAGE} open orders with their addresses.`)
}

async function compare(flags: Flags, scope: Scope): Promise<Report> {
  const { orders, beside, basePort } = flags
  if (Math.min(orders, beside) <= PAGE) throw new Error(`It takes more than ${PAGE} orders.`)
  const many = await openSide(orders, basePort, scope)
  const few = await openSide(beside, basePort + portsApart, scope)
  const probes = cases.map(([title], place) => ({
    title,
    time: ({ sellers }: Side) => timeFirstPage(sellers[place] as SellerClient),
  }))
  const rows = await timeInTurns([many, few], probes, flags)
  const header = ['median, ms', `${orders} orders`, `${beside} orders`, 'ratio']
  return { paragraphs: [machineLine(), table(header, rows)] }
}
