/** `./agora bench stores`: a sale at a till, the return of a till, and how orders spread. */
import { Command } from 'commander'
import { createBuyerClient } from '../../buyer/api.ts'
import { createSellerClient } from '../../seller/api.ts'
import type { AccountClient } from '../../roles/api/account-client.ts'
import { positive, say, untilInterrupted, writeReport } from '../command-line.ts'
import { NewCluster, type Setup } from '../marketplace/cluster.ts'
import { setupsOf } from '../marketplace/setups.ts'
import { describeMachine, median, table } from '../report.ts'
import { measureSpread, measureTill } from './measures.ts'
import { Street } from './street.ts'

type Flags = Readonly<Record<'sales' | 'orders' | 'stores' | 'basePort', number>> & {
  readonly out?: string
}

export function storesBench(): Command {
  return new Command('stores')
    .description('measure tills: a sale, the return of an offline one, and how orders spread')
    .option('--sales <n>', 'at one till while it is online, and as many offline', positive, 10_000)
    .option('--orders <n>', 'online orders that any store could deliver', positive, 1_000)
    .option('--stores <n>', 'that share these orders', positive, 10)
    .option('--base-port <port>', 'first port of the cluster', positive, 15_000)
    .option('--out <file>', 'write the report to this file as well')
    .action(async (flags: Flags) => {
      process.exitCode = await untilInterrupted((signal) => measure(flags, signal))
    })
}

async function loggedIn<Client extends AccountClient<unknown>>(client: Client, username: string) {
  const account = { username, password: 'the password of the stores' }
  await client.createAccount(account)
  await client.login(account)
  return client
}

function timesOf(tookMs: readonly number[]): string[] {
  const sorted = tookMs.toSorted((a, b) => a - b)
  const ranks = [median(sorted), sorted[Math.floor(0.99 * sorted.length)], sorted.at(-1)]
  return [...ranks.map((ms = 0) => ms.toFixed(1)), String(sorted.filter((ms) => ms >= 20).length)]
}

/** Resolves with 1 if a sale or an order was lost or doubled. */
async function measure(flags: Flags, signal: AbortSignal): Promise<number> {
  const started = new NewCluster(setupsOf({})[0] as Setup)
  let street: Street | undefined
  try {
    const { sellers, buyers, ca } = await started.start(flags.basePort, signal)
    const options = { ca, signal: () => signal }
    const seller = await loggedIn(createSellerClient({ ...options, servers: sellers }), 'stores')
    street = new Street(seller, sellers)
    say('A till sells ...')
    const { onlineMs, offlineMs, returnMs, counted } = await measureTill(street, flags.sales)
    say('Buyers order ...')
    const newBuyer = (_: unknown, n: number) =>
      loggedIn(createBuyerClient({ ...options, servers: buyers }), `buyer${n}`)
    const crowd = await Promise.all(Array.from({ length: 10 }, newBuyer))
    const shares = await measureSpread(street, crowd, flags)
    const times = table(
      ['a sale at the till', 'median, ms', '99 %, ms', 'longest, ms', 'of 20 ms or more'],
      [
        ['online', ...timesOf(onlineMs)],
        ['offline', ...timesOf(offlineMs)],
      ],
    )
    const parts = [
      `Machine: ${describeMachine()}.`,
      times,
      `${flags.sales} offline sales were taken in within ${(returnMs / 1_000).toFixed(1)} s. ` +
        `Of all ${2 * flags.sales} sales, ${counted} are counted.`,
      `Orders that each store has handed over: ${shares.join(', ')}.`,
    ]
    writeReport(`${parts.join('\n\n')}\n`, flags.out)
    const delivered = shares.reduce((sum, one) => sum + one, 0)
    return counted === 2 * flags.sales && delivered === flags.orders ? 0 : 1
  } finally {
    street?.close()
    await started.remove()
  }
}
