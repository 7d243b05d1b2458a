/**
 * `./agora bench consortium`: what a partner costs a purchase, and how fast its catalogue comes.
 */
import { setTimeout as sleep } from 'node:timers/promises'
import { Command } from 'commander'
import { type BuyerClient, createBuyerClient } from '../../buyer/api.ts'
import { assert } from '../../common/assert.ts'
import { formatPartner } from '../../consortium/config.ts'
import { openHome } from '../../consortium/http.ts'
import { readOverview } from '../../consortium/operator.ts'
import { identityOf } from '../../consortium/signatures.ts'
import { seedGenerated } from '../../demo/seed.ts'
import { createLogger } from '../../platform/observability/log.ts'
import { createSellerClient } from '../../seller/api.ts'
import type { AccountClient } from '../../roles/api/account-client.ts'
import { groupSize, positive, say, untilInterrupted, writeReport } from '../command-line.ts'
import { NewCluster, type Setup, type Target } from '../marketplace/cluster.ts'
import { setupsOf } from '../marketplace/setups.ts'
import { describeMachine, median, table } from '../report.ts'

type Flags = Readonly<Record<'items' | 'purchases' | 'replicas' | 'basePort', number>> & {
  readonly out?: string
}

export function consortiumBench(): Command {
  return new Command('consortium')
    .description("measure two marketplaces: taking in a partner's items, and buying them")
    .option('--items <n>', 'of the partner; one in twenty is sold out', positive, 106_000)
    .option('--purchases <n>', 'of each kind, in turns', positive, 300)
    .option('--replicas <n>', 'of each group of both marketplaces', groupSize, 5)
    .option('--base-port <port>', 'first port of the clusters', positive, 15_000)
    .option('--out <file>', 'write the report to this file as well')
    .action(async (flags: Flags) => {
      process.exitCode = await untilInterrupted((signal) => measure(flags, signal))
    })
}

const card = { name: 'Bench', number: '4242424242424242', expiration: '12/39', securityCode: '123' }
const portsOf = { sud: 0, nord: 1_500 }
type Name = keyof typeof portsOf

function clusterOf(name: Name, other: Name, { basePort, replicas }: Flags): NewCluster {
  const secretOf = (one: Name) => `the secret of ${one} in a benchmark`
  const { publicKey } = identityOf(other, secretOf(other))
  const urls = [`http://127.0.0.1:${basePort + portsOf[other] + 20}`]
  const PARTNERS = formatPartner({ name: other, urls, publicKey, unitsMax: 1_000 })
  const settings = { MARKETPLACE_NAME: name, PARTNERS, CLUSTER_SECRET: secretOf(name) }
  const flags = `--customers ${replicas} --products ${replicas} --sellers 1 --buyers 1`.split(' ')
  return new NewCluster({ ...(setupsOf({})[0] as Setup), settings, flags })
}

async function loggedIn<Client extends AccountClient<unknown>>(client: Client) {
  const account = { username: 'bench', password: 'the password of the bench' }
  await client.createAccount(account)
  await client.login(account)
  return client
}

async function putUp({ sellers: servers, currency }: Target, name: string): Promise<string> {
  const seller = await loggedIn(createSellerClient({ servers }))
  const terms = { price: { amount: 100, currency }, quantity: 1_000_000 }
  const { item } = await seller.createItem({
    name,
    category: 1,
    keywords: [],
    condition: 'new',
    ...terms,
  })
  seller.close()
  return item.id
}

async function timeOf(work: () => Promise<unknown>): Promise<number> {
  const startedAtMs = performance.now()
  await work()
  return performance.now() - startedAtMs
}

async function timePurchase(buyer: BuyerClient, itemId: string): Promise<number> {
  const cart = await buyer.addToCart(itemId, 1)
  return await timeOf(() => buyer.buy(cart, card))
}

const row = (what: string, tookMs: readonly number[]): string[] => [
  what,
  String(tookMs.length),
  ...[median(tookMs), Math.max(...tookMs)].map((ms) => ms.toFixed(1)),
]

/** nord is paused until sud has started. So the load begins at a known moment. */
async function measure(flags: Flags, signal: AbortSignal): Promise<number> {
  const [sud, nord] = [clusterOf('sud', 'nord', flags), clusterOf('nord', 'sud', flags)]
  try {
    const owner = await nord.start(flags.basePort + portsOf.nord, signal)
    await putUp(owner, 'Faraway')
    await seedGenerated({ servers: owner.sellers, ca: undefined }, flags.items, signal)
    await nord.pause()
    const own = await sud.start(flags.basePort, signal)
    const near = await putUp(own, 'Nearby')
    const buyer = await loggedIn(createBuyerClient({ servers: own.buyers, signal: () => signal }))
    for (let n = 0; n < 50; n += 1) await timePurchase(buyer, near)
    nord.resume()
    say('The catalogue is taken in ...')
    const load = await shopWhileLoading(own, buyer, near)
    const far = (await buyer.search({ keywords: ['Faraway'] })).items[0]?.id
    assert(far !== undefined, 'the item of the partner is found')
    say('A buyer buys ...')
    const [local, remote]: [number[], number[]] = [[], []]
    for (let n = -50; n < flags.purchases; n += 1) {
      for (const [itemId, tookMs] of [
        [near, local],
        [far, remote],
      ] as const) {
        const ms = await timePurchase(buyer, itemId)
        if (n >= 0) tookMs.push(ms)
        // The owner is told after the purchase. That must not make the next one look slower.
        await sleep(40)
      }
    }
    buyer.close()
    const rows = [
      row('a search, while the items come', load.searchesMs),
      row('a local purchase, while the items come', load.purchasesMs),
      row('a local purchase', local),
      row("a purchase of the partner's item", remote),
    ]
    const parts = [
      `Machine: ${describeMachine()}. Each group has ${flags.replicas} replicas.`,
      `${load.items} items were taken in within ${(load.tookMs / 1_000).toFixed(1)} s.`,
      table(['', 'calls', 'median, ms', 'longest, ms'], rows),
      `With a partner it takes ${(median(remote) / median(local)).toFixed(2)} times as long.`,
    ]
    writeReport(`${parts.join('\n\n')}\n`, flags.out)
    return 0
  } finally {
    await Promise.all([sud.remove(), nord.remove()])
  }
}

async function shopWhileLoading({ cluster }: Target, buyer: BuyerClient, itemId: string) {
  const home = openHome(cluster.config, createLogger({ name: 'bench', level: 'silent' }))
  const startedAtMs = performance.now()
  const [searchesMs, purchasesMs]: [number[], number[]] = [[], []]
  try {
    for (;;) {
      searchesMs.push(await timeOf(() => buyer.search({ keywords: ['red', 'shoe'] })))
      purchasesMs.push(await timePurchase(buyer, itemId))
      const { items = 0, behindSeconds = null } = (await readOverview(home)).partners[0] ?? {}
      const tookMs = performance.now() - startedAtMs
      if (behindSeconds !== null) return { items, tookMs, searchesMs, purchasesMs }
      await sleep(250)
    }
  } finally {
    home.close()
  }
}
