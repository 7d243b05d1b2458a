/**
 * The audit after a purchase drill. Stock, payments, histories and replicas must agree with each
 * other and with what clients were told. It returns a sentence for each violation.
 */
import type { QueryResultRow } from 'pg'
import type { PurchaseBody } from '../../buyer/api.ts'
import type { SaleBody } from '../../seller/api.ts'
import { type DatabaseGroup, differences, withDatabase } from '../e2e/databases.ts'
import { allPages, readLedger } from '../e2e/people.ts'
import {
  answersAgree,
  expectEqual,
  fairPrices,
  freshSearches,
  isCompleted,
  paymentsAgree,
  settledInTime,
  unitsOf,
} from './agreement.ts'
import type { DrillCluster } from './cluster.ts'
import type { Market, Offer } from './market.ts'
import { auditStores } from './stores/audit.ts'
import { closeTheDay } from './stores/tills.ts'

const pollMs = 200
/** A waiting order is looked at once a minute. */
const ordersWithinMs = 90_000

export type Audit = {
  readonly wrong: readonly string[]
  readonly completed: number
  readonly failed: Readonly<Record<string, number>>
  readonly stores: Readonly<Record<string, number>>
}

/** `calmSinceUnixMs`: the end of the last fault. All purchases must be settled soon after it. */
export async function audit(
  cluster: DrillCluster,
  market: Market,
  { calmSinceUnixMs, settleWithinMs }: { calmSinceUnixMs: number; settleWithinMs: number },
): Promise<Audit> {
  const unsettled = await untilSettled(cluster, settleWithinMs)
  await closeTheDay(market.stores, ordersWithinMs + settleWithinMs)
  unsettled.push(...(await untilSettled(cluster, settleWithinMs)))
  const purchases: PurchaseBody[] = []
  const wrong = [...market.wrong, ...unsettled]
  for (const { name, client } of market.shoppers) {
    const own = await allPages(await client.listPurchases({ limit: 100 }), (next) =>
      client.nextPage<PurchaseBody>(next),
    )
    purchases.push(...own)
    const units = own.filter(isCompleted).flatMap(({ lines }) => lines)
    const { itemsPurchased } = await client.me()
    expectEqual(wrong, `${name}'s count of items purchased`, itemsPurchased, keptOf(units))
  }
  wrong.push(...settledInTime(purchases, calmSinceUnixMs, settleWithinMs))
  wrong.push(...paymentsAgree(purchases, await readLedger(cluster.report)))
  wrong.push(...answersAgree(market.attempts, purchases))
  wrong.push(...fairPrices(market.offers, market.attempts))
  wrong.push(...freshSearches(market.offers, market.searches))
  wrong.push(...(await stockAgrees(market.offers, purchases)))
  const stores = await auditStores(market.stores, purchases)
  wrong.push(...stores.wrong)
  // Tills that go on reporting would keep the replicas from holding still.
  market.stores.street.close()
  for (const group of ['customers', 'products'] as const) {
    const found = cluster.shared === undefined ? await differences(cluster, group) : []
    wrong.push(...found.map((difference) => `${group} replicas differ: ${difference}`))
  }
  // By now every replica has applied everything.
  wrong.push(...(await nothingHeld(cluster)))
  const failed: Record<string, number> = {}
  for (const { failure } of purchases) {
    if (failure !== null) failed[failure.code] = (failed[failure.code] ?? 0) + 1
  }
  return { wrong, completed: purchases.filter(isCompleted).length, failed, stores: stores.figures }
}

/** P12. It reads the database, because a request of a client could help a purchase along. */
async function untilSettled(cluster: DrillCluster, settleWithinMs: number): Promise<string[]> {
  const startedAtMs = performance.now()
  for (;;) {
    const open = await readOpen(cluster).catch(() => undefined)
    const passedMs = performance.now() - startedAtMs
    if (open?.length === 0) return []
    if (passedMs > settleWithinMs) {
      const left = open?.map(({ id, state }) => `${id} is ${state}`) ?? [
        'the database cannot be read',
      ]
      return left.map((one) => `after ${settleWithinMs} ms, ${one}`)
    }
    await new Promise((resolve) => setTimeout(resolve, pollMs))
  }
}

/** Orders first: each is closed only when its refund is there. */
async function readOpen(cluster: DrillCluster): Promise<QueryResultRow[]> {
  const open = (table: string) =>
    `SELECT id, state FROM state.${table} WHERE state NOT IN ('completed', 'failed')`
  const orders = `SELECT id, state FROM state.store_orders WHERE state = 'refunding'`
  return [
    ...(await read(cluster, 'products', orders)),
    ...(await read(cluster, 'customers', `${open('purchases')} UNION ${open('refunds')}`)),
  ]
}

const keptOf = (lines: PurchaseBody['lines']): number =>
  lines.reduce((sum, { quantity, refunded }) => sum + quantity - refunded, 0)

/** P2, T1, all acknowledged prices and votes, and the sales and ratings of the sellers. */
async function stockAgrees(
  offers: readonly Offer[],
  purchases: readonly PurchaseBody[],
): Promise<string[]> {
  const wrong: string[] = []
  const lines = purchases.filter(isCompleted).flatMap((purchase) => purchase.lines)
  const linesOf = (id: string) => lines.filter(({ itemId }) => itemId === id)
  for (const { id, seller, putUp, prices, votes } of offers) {
    const { item } = await seller.getItem(id)
    expectEqual(wrong, `the price of ${id}`, item.price.amount, prices.at(-1)?.amount)
    expectEqual(wrong, `votes up on ${id}`, item.feedback.up, votes.up)
    expectEqual(wrong, `votes down on ${id}`, item.feedback.down, votes.down)
    const [{ shelves = [] } = {}] = (await seller.listStock({ item: id })).items
    // A cashier who insists may sell a unit that was never put up.
    const inStores = shelves.reduce((sum, one) => sum + one.own + one.sold - one.corrected, 0)
    // All refunds here are of orders that nobody could deliver, whose units have returned.
    const all = item.quantity + inStores + keptOf(linesOf(id))
    expectEqual(wrong, `units of ${id}, left and sold`, all, putUp)
  }
  for (const seller of new Set(offers.map((offer) => offer.seller))) {
    const own = offers.filter((offer) => offer.seller === seller)
    const sold = own.flatMap(({ id }) => linesOf(id))
    const sales = await allPages(await seller.listSales({ limit: 100 }), (next) =>
      seller.nextPage<SaleBody>(next),
    )
    expectEqual(wrong, 'units in a seller’s sales', unitsOf(sales), unitsOf(sold))
    expectEqual(wrong, 'a seller’s items sold', (await seller.rating()).itemsSold, keptOf(sold))
  }
  return wrong
}

async function nothingHeld(cluster: DrillCluster): Promise<string[]> {
  const rows = await read(
    cluster,
    'products',
    'SELECT serial, held FROM state.items WHERE held <> 0',
  )
  return rows.map(({ serial, held }) => `${held} units of item ${serial} are still reserved`)
}

/** Asks the database of a group, or of its first replica. */
async function read(
  { shared, report }: DrillCluster,
  group: DatabaseGroup,
  sql: string,
): Promise<readonly QueryResultRow[]> {
  if (shared !== undefined) return shared.read(group, sql)
  return withDatabase(report.dataDir, `${group}-0`, async (connection) => {
    const { rows } = await connection.query(sql)
    return rows
  })
}
