/**
 * `./agora bench consortium`: what a partner costs a purchase, and how fast its catalogue comes.
 */
import { setTimeout as sleep } from 'node:timers/promises'
import { Command } from 'commander'
import { type BuyerClient, createBuyerClient } from '../../../buyer/api.ts'
import { assert } from '../../../common/assert.ts'
import { formatPartner } from '../../../integrations/consortium/config.ts'
import { openHome } from '../../../integrations/consortium/http.ts'
import { readOverview } from '../../../integrations/consortium/operator.ts'
import { identityOf } from '../../../integrations/consortium/signatures.ts'
import { goodCard, signUp } from '../../../operations/demo/people.ts'
import { seedGenerated } from '../../../operations/demo/seed.ts'
import { createLogger } from '../../../platform/observability/log.ts'
import { createSellerClient } from '../../../seller/api.ts'
import { basePortOption, benchmark, type Report, type Scope } from '../benchmark.ts'
import { groupSize, positive, say } from '../command-line.ts'
import { NewCluster, type Setup, type Target } from '../marketplace/cluster.ts'
import { machineLine, median, table } from '../report.ts'

type Flags = Readonly<Record<'items' | 'purchases' | 'replicas' | 'basePort', number>>

export function consortiumBench(): Command {
  const command = new Command('consortium')
    .description("measure two marketplaces: taking in a partner's items, and buying them")
    .option('--items <n>', 'of the partner; one in twenty is sold out', positive, 106_000)
    .option('--purchases <n>', 'of each kind, in turns', positive, 300)
    .option('--replicas <n>', 'of each group of both marketplaces', groupSize, 5)
    .addOption(basePortOption('the clusters'))
  return benchmark(measure, command)
}

const portsOf = { sud: 0, nord: 1_500 }
type Name = keyof typeof portsOf

function setupOf(name: Name, other: Name, { basePort, replicas }: Flags): Partial<Setup> {
  const secretOf = (one: Name) => `the secret of ${one} in a benchmark`
  const { publicKey } = identityOf(other, secretOf(other))
  const urls = [`http://127.0.0.1:${basePort + portsOf[other] + 20}`]
  const CONSORTIUM = formatPartner({ name: other, urls, publicKey, unitsMax: 1_000 })
  const settings = { MARKETPLACE_NAME: name, CONSORTIUM, CLUSTER_SECRET: secretOf(name) }
  const flags = `--customers ${replicas} --products ${replicas} --sellers 1 --buyers 1`.split(' ')
  return { settings, flags }
}

async function putUp({ sellers: servers, currency }: Target, name: string): Promise<string> {
  const seller = createSellerClient({ servers })
  await signUp(seller, 'bench')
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
  return await timeOf(() => buyer.buy(cart, goodCard))
}

const row = (what: string, tookMs: readonly number[]): string[] => [
  what,
  String(tookMs.length),
  ...[median(tookMs), Math.max(...tookMs)].map((ms) => ms.toFixed(1)),
]

/** nord is paused until sud has started. So the load begins at a known moment. */
async function measure(flags: Flags, scope: Scope): Promise<Report> {
  const { signal } = scope
  const sud = new NewCluster(scope, setupOf('sud', 'nord', flags))
  const nord = new NewCluster(scope, setupOf('nord', 'sud', flags))
  const owner = await nord.start(flags.basePort + portsOf.nord)
  await putUp(owner, 'Faraway')
  await seedGenerated({ servers: owner.sellers, ca: undefined }, flags.items, signal)
  await nord.pause()
  const own = await sud.start(flags.basePort)
  const near = await putUp(own, 'Nearby')
  const buyer = createBuyerClient({ servers: own.buyers, signal: () => signal })
  await signUp(buyer, 'bench')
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
  const paragraphs = [
    `${machineLine()} Each group has ${flags.replicas} replicas.`,
    `${load.items} items were taken in within ${(load.tookMs / 1_000).toFixed(1)} s.`,
    table(['', 'calls', 'median, ms', 'longest, ms'], rows),
    `With a partner it takes ${(median(remote) / median(local)).toFixed(2)} times as long.`,
  ]
  return { paragraphs }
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
