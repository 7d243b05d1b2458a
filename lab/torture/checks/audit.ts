/**
 * The audit at the end of a torture run. `./agora audit` checks that the marketplace agrees with
 * itself. The other checks compare it with what its clients have done and were told.
 */
import type { BuyerClient, PurchaseBody } from '../../../buyer/api.ts'
import { unitsIn } from '../../../common/money.ts'
import { differences } from '../cluster/databases.ts'
import { allPages } from '../../../common/pages.ts'
import type { Side } from '../clients/consortium.ts'
import type { Everybody } from '../clients/everybody.ts'
import type { RecordedCall } from '../clients/history.ts'
import type { Login } from '../../../operations/demo/people.ts'
import type { OrderBody } from '../../../roles/api/orders.ts'
import type { SellerClient } from '../../../seller/api.ts'
import { closeTheDay } from '../clients/tills.ts'
import { readRows, type TortureCluster, teamsOf } from '../cluster/cluster.ts'
import {
  amountOf,
  answersAgree,
  fairPrices,
  freshSearches,
  isCompleted,
  finishedInTime,
} from './agreement.ts'
import { cashIsInTheBooks } from './bakery.ts'
import { auditBooks } from './books.ts'
import { type Check, counted, explained } from './check.ts'
import { auditConsortium } from './consortium.ts'
import { answersStay, fairPostage, moneyAddsUp, oneWinsEachRace } from './orders.ts'
import { keptOf, nobodyIsPaidTwice, readLedgers, sellersHaveEarned } from './payouts.ts'
import { type ReadReplicas, untilFinished } from './finished.ts'
import { putUpIsCounted, putUpSql, readOrders, writesAreThere } from './stock.ts'
import { auditStores } from './stores.ts'

/** A waiting order is looked at once a minute. */
const ordersWithinMs = 90_000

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
