/**
 * The audit at the end of a torture run. `./agora audit` checks that the marketplace agrees with
 * itself. The other checks compare it with what its clients have done and were told.
 */
import { setTimeout as sleep } from 'node:timers/promises'
import type { BuyerClient, PurchaseBody } from '../../../buyer/api.ts'
import { unitsIn } from '../../../common/money.ts'
import type { AuditReport } from '../../../operations/audit/audit.ts'
import { addsUpAtRest } from '../../../operations/audit/equation.ts'
import { differences, withDatabase } from '../cluster/databases.ts'
import { allPages } from '../../../common/pages.ts'
import type { Consortium, Side } from '../clients/consortium.ts'
import type { Everybody } from '../clients/everybody.ts'
import type { RecordedCall } from '../clients/history.ts'
import type { Login } from '../../../operations/demo/people.ts'
import type { OrderBody } from '../../../roles/api/orders.ts'
import type { SellerClient } from '../../../seller/api.ts'
import { closeTheDay } from '../clients/tills.ts'
import { readRows, teamsOf, type TortureCluster } from '../cluster/cluster.ts'
import {
  amountOf,
  answersAgree,
  expectEqual,
  fairPrices,
  finishedInTime,
  freshSearches,
  isCompleted,
} from './agreement.ts'
import { cashIsInTheBooks } from './bakery.ts'
import { type Check, counted, explained } from './check.ts'
import { answersStay, fairPostage, moneyAddsUp, oneWinsEachRace } from './orders.ts'
import { keptOf, nobodyIsPaidTwice, readLedgers, sellersHaveEarned } from './payouts.ts'
import { type ReadReplicas, untilFinished } from './finished.ts'
import { putUpIsCounted, putUpSql, readOrders, writesAreThere } from './stock.ts'
import { auditStores } from './stores.ts'

/** A waiting order is looked at once a minute. */
const ordersWithinMs = 90_000

/** The owner learns an outcome in the background. After a fault, that may take a while. */
const toldWithinMs = 120_000

const dueSql = 'SELECT purchase_id FROM state.trades WHERE is_due'

/** On a busy machine, a member may be between two views. It is back sooner than this. */
const answersWithinMs = 120_000

export type AuditOptions = {
  /** The end of the last fault, in group time. All purchases must be settled soon after it. */
  readonly calmSinceUnixMs: number
  readonly settleWithinMs: number
  readonly calls: readonly RecordedCall[]
}

export async function audit(
  cluster: TortureCluster,
  { market, deliveries, trade, bakery, consortium, payouts }: Everybody,
  { calmSinceUnixMs, settleWithinMs, calls }: AuditOptions,
): Promise<{ checks: Check[]; figures: Record<string, number> }> {
  const read: ReadReplicas = (group, sql) => readRows(cluster, group, sql, 'all')
  const late = await untilFinished(read, settleWithinMs)
  await closeTheDay(market.stores, ordersWithinMs + settleWithinMs)
  late.push(...(await untilFinished(read, settleWithinMs)))

  const purchases: PurchaseBody[] = []
  for (const { login, client } of market.shoppers) {
    purchases.push(...(await purchasesOf(client, login)))
  }
  const sellersOrders = (await Promise.all(deliveries.sellers.map(ordersOf))).flat()
  const pickups = await ordersOf(bakery.seller)
  const orders = await readOrders(trade.businesses)
  const writes = await writesAreThere(market.offers, purchases, trade.refunds)
  const stores = await auditStores(market.stores, purchases)
  // Tills that go on reporting would keep the replicas from holding still.
  market.stores.street.close()

  const [ours, theirs] = consortium.sides
  const ofSide = ({ buyer, login }: Side) => purchasesOf(buyer, login)
  const trades = await auditConsortium(consortium, cluster)
  const [imports, exports] = [await ofSide(ours), await ofSide(theirs)]
  const all = [...purchases, ...imports]
  const attempts = [market, ours, theirs].flatMap((some) => some.attempts)
  const answers = answersAgree(attempts, [...all, ...exports])
  const replicas = await replicasDiffer(cluster)
  // By now every replica has applied everything.
  const putUp = putUpIsCounted(market.offers, await readRows(cluster, 'products', putUpSql))
  const books = await auditBooks(cluster)
  const ledgers = await readLedgers(payouts.products)
  const transfers = [...payouts.transfers.values()]

  const completed = all.filter(isCompleted)
  const lines = completed.flatMap((purchase) => purchase.lines)
  const postage = completed.reduce((sum, purchase) => sum + purchase.postage.amount, 0)
  const figures = {
    purchases: completed.length,
    'failed purchases': all.length - completed.length,
    refunds: completed.flatMap(({ refunds }) => refunds).length,
    shipments: sellersOrders.flatMap(({ shipments }) => shipments).length,
    cancellations: sellersOrders.filter(({ cancellation }) => cancellation !== null).length,
    returns: sellersOrders.flatMap(({ returns }) => returns).length,
    races: deliveries.races.length,
    'orders of partners': trade.businesses.reduce((sum, one) => sum + one.delivered.size, 0),
    'purchases across marketplaces': [...imports, ...exports].filter(isCompleted).length,
    'orders paid at pickup': pickups.filter(({ atPickup }) => atPickup?.paidAt).length,
    'paid in by sellers': [...payouts.paidIn.values()].reduce((sum, one) => sum + one, 0),
    payouts: transfers.length,
    'bounced payouts': transfers.filter(({ marks }) => marks.includes('bounced')).length,
    commission: books.money?.commission ?? 0,
    ...stores.figures,
  }
  const describe = (...names: string[]): string =>
    Object.entries(figures)
      .flatMap(([name, count]) => (names.includes(name) ? counted(count, name) : []))
      .join(', ')
  const rows: [claim: string, covered: string, wrong: readonly string[]][] = [
    [
      'Every acknowledged write is there',
      `${describe('purchases', 'refunds', 'orders of partners')}, prices, units and votes`,
      [...answers, ...writes, ...putUp, ...orders.wrong],
    ],
    [
      'Money and units add up',
      [
        counted(amountOf(lines), 'minor units for goods'),
        counted(postage, 'for postage'),
        counted(figures.commission, 'of commission'),
        counted(unitsIn([...lines, ...orders.lines]), 'units sold online'),
        counted(books.covered.items ?? 0, 'items'),
      ].join(', '),
      [
        ...books.wrong,
        ...moneyAddsUp(purchases, sellersOrders),
        ...sellersHaveEarned(ledgers, sellersOrders, payouts.adjusted),
      ],
    ],
    [
      'Nobody is paid twice',
      `${describe('payouts', 'bounced payouts')}, ${counted(keptOf(transfers), 'minor units paid')}`,
      nobodyIsPaidTwice(ledgers, payouts.transfers),
    ],
    [
      'Cash stays with its seller, who owes the commission',
      `${describe('orders paid at pickup')}, ${counted(figures['paid in by sellers'], 'minor units paid in')}`,
      cashIsInTheBooks(pickups, ledgers, { ...payouts, cash: bakery.cash }),
    ],
    [
      'Each unit is either shipped or cancelled, for good',
      describe('shipments', 'cancellations', 'returns', 'races'),
      [
        ...answersStay(deliveries.answers, sellersOrders),
        ...oneWinsEachRace(deliveries.races, sellersOrders),
      ],
    ],
    ['Stores agree with their tills', describe('receipts', 'orders delivered'), stores.wrong],
    ['Both marketplaces agree', describe('purchases across marketplaces'), trades],
    [
      'No price is stale',
      `${counted(market.searches.length, 'searches')}, and each purchase`,
      [
        ...fairPrices(market.offers, market.attempts),
        ...fairPostage(market.attempts, sellersOrders),
        ...freshSearches(market.offers, market.searches),
      ],
    ],
    [
      `Purchases end within ${settleWithinMs / 1_000} s after the faults`,
      describe('purchases', 'failed purchases'),
      [...late, ...finishedInTime(all, calmSinceUnixMs, settleWithinMs)],
    ],
  ]
  if (replicas)
    rows.push(['All replicas hold the same rows', 'every table of all groups', replicas])
  const checks = rows.map(([claim, covered, wrong]) => {
    return { claim, covered, findings: wrong.map((text) => explained(text, calls)) }
  })
  return { checks, figures }
}

async function purchasesOf(client: BuyerClient, login: Login): Promise<PurchaseBody[]> {
  // The audit may take longer than a session lasts.
  await client.login(login)
  return await allPages(await client.listPurchases({ limit: 100 }), (next) =>
    client.nextPage<PurchaseBody>(next),
  )
}

async function ordersOf(seller: SellerClient): Promise<OrderBody[]> {
  return await allPages(await seller.listOrders({ limit: 100 }), (next) =>
    seller.nextPage<OrderBody>(next),
  )
}

/** Undefined if the groups share one PostgreSQL. */
async function replicasDiffer(cluster: TortureCluster): Promise<string[] | undefined> {
  if (cluster.shared !== undefined) return undefined
  const groups = ['customers', ...teamsOf(cluster, 'products')]
  return (await Promise.all(groups.map((group) => differences(cluster, group)))).flat()
}

/**
 * Checks U1 and U5 for two marketplaces that sell each other's goods. Waits until each has heard
 * everything from the other.
 */
async function auditConsortium(consortium: Consortium, cluster: TortureCluster): Promise<string[]> {
  for (const giveUpAtMs = performance.now() + toldWithinMs; ; await sleep(2_000)) {
    const wrong = await compare(consortium, cluster)
    if (wrong.length === 0 || performance.now() > giveUpAtMs) return wrong
  }
}

async function compare({ sides }: Consortium, cluster: TortureCluster): Promise<string[]> {
  const wrong: string[] = []
  const [ours, theirs] = sides
  const readOurs = (sql: string) => readRows(cluster, 'products', sql)
  const readTheirs = async (sql: string) =>
    (await withDatabase(theirs.report.dataDir, 'products-0', (client) => client.query(sql))).rows
  for (const [owner, other, read] of [
    [ours, theirs, readOurs],
    [theirs, ours, readTheirs],
  ] as const) {
    for (const row of await read(dueSql)) wrong.push(`the trade of ${row.purchase_id} is still due`)
    wrong.push(...putUpIsCounted([{ id: owner.itemId, putUp: owner.putUp }], await read(putUpSql)))
    const { name, quantity } = await owner.buyer.getItem(owner.itemId)
    const copy = await other.buyer.getItem(other.copyId)
    expectEqual(wrong, `units of ${name} that the other marketplace shows`, copy.quantity, quantity)
  }
  return wrong
}

type AuditedBooks = {
  /** Of our marketplace. */
  readonly covered: AuditReport['covered']
  readonly money?: AuditReport['money']
  /** All processes run, so whatever keeps being skipped counts as wrong, too. */
  readonly wrong: readonly string[]
}

/** Runs `./agora audit` in both marketplaces, as their operators would. */
async function auditBooks({ operator, neighbour }: TortureCluster): Promise<AuditedBooks> {
  const theirs = await wholeAudit(async () => {
    const { stdout, stderr } = await neighbour.agoraMeanwhile(['audit', '--json'])
    return stdout + stderr
  })
  const ours = await wholeAudit(async () => (await operator.agora('audit --json')).said)
  const atNeighbour = theirs.wrong.map((sentence) => `At the neighbour: ${sentence}`)
  return { ...ours, wrong: [...ours.wrong, ...atNeighbour] }
}

/** `run` resolves with what the command has printed. */
async function wholeAudit(run: () => Promise<string>): Promise<AuditedBooks> {
  for (const giveUpAtMs = performance.now() + answersWithinMs; ; await sleep(2_000)) {
    const said = await run()
    const json = said.split('\n').find((line) => line.startsWith('{'))
    if (json === undefined) return { covered: {}, wrong: [`./agora audit has failed: ${said}`] }
    const { differences, skipped, covered, money }: AuditReport = JSON.parse(json)
    const unequal = addsUpAtRest(money) ? [] : `The money does not add up: ${JSON.stringify(money)}`
    const mayPass = skipped.concat(unequal)
    if (differences.length === 0 && mayPass.length > 0 && performance.now() < giveUpAtMs) continue
    return { covered, money, wrong: [...differences.map(({ sentence }) => sentence), ...mayPass] }
  }
}
