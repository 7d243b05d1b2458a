/** `./agora bench stores`: a sale at a till, the return of a till, and how orders spread. */
import { Command } from 'commander'
import { createBuyerClient } from '../../../buyer/api.ts'
import { signUp } from '../../../operations/demo/people.ts'
import { createSellerClient } from '../../../seller/api.ts'
import { basePortOption, benchmark, type Report, type Scope } from '../benchmark.ts'
import { positive, say } from '../command-line.ts'
import { NewCluster } from '../marketplace/cluster.ts'
import { machineLine, median, sum, table } from '../report.ts'
import { measureSpread, measureTill } from '../marketplace/tills.ts'
import { Street } from '../marketplace/street.ts'

type Flags = Readonly<Record<'sales' | 'orders' | 'stores' | 'basePort', number>>

export function storesBench(): Command {
  const command = new Command('stores')
    .description('measure tills: a sale, the return of an offline one, and how orders spread')
    .option('--sales <n>', 'at one till while it is online, and as many offline', positive, 10_000)
    .option('--orders <n>', 'online orders that any store could deliver', positive, 1_000)
    .option('--stores <n>', 'that share these orders', positive, 10)
    .addOption(basePortOption())
  return benchmark(measure, command)
}

function timesOf(tookMs: readonly number[]): string[] {
  const sorted = tookMs.toSorted((a, b) => a - b)
  const ranks = [median(sorted), sorted[Math.floor(0.99 * sorted.length)], sorted.at(-1)]
  return [...ranks.map((ms = 0) => ms.toFixed(1)), String(sorted.filter((ms) => ms >= 20).length)]
}

/** Fails if a sale or an order was lost or doubled. */
async function measure(flags: Flags, scope: Scope): Promise<Report> {
  const { sellers, buyers, ca, currency } = await new NewCluster(scope).start(flags.basePort)
  const options = { ca, signal: () => scope.signal }
  const seller = createSellerClient({ ...options, servers: sellers })
  await signUp(seller, 'stores')
  const street = new Street(seller, sellers, currency)
  scope.stops.add(() => street.close())
  say('A till sells ...')
  const { onlineMs, offlineMs, returnMs, counted } = await measureTill(street, flags.sales)
  say('Buyers order ...')
  const crowd = Array.from({ length: 10 }, () => createBuyerClient({ ...options, servers: buyers }))
  await Promise.all(crowd.map((buyer, n) => signUp(buyer, `buyer${n}`)))
  const shares = await measureSpread(street, crowd, flags)
  const times = table(
    ['a sale at the till', 'median, ms', '99 %, ms', 'longest, ms', 'of 20 ms or more'],
    [
      ['online', ...timesOf(onlineMs)],
      ['offline', ...timesOf(offlineMs)],
    ],
  )
  const paragraphs = [
    machineLine(),
    times,
    `${flags.sales} offline sales were taken in within ${(returnMs / 1_000).toFixed(1)} s. ` +
      `Of all ${2 * flags.sales} sales, ${counted} are counted.`,
    `Orders that each store has handed over: ${shares.join(', ')}.`,
  ]
  return { paragraphs, isFailed: counted !== 2 * flags.sales || sum(shares) !== flags.orders }
}
