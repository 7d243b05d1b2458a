/**
 * Starts a marketplace that has traded for years. One item is put up, bought and shipped. Then the
 * marketplace stops, and SQL makes the same copies in every replica, because REST would take hours.
 */
import { createHash } from 'node:crypto'
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Client } from 'pg'
import { ledgerFileIn } from '../../../payment-soap/config.ts'
import { ledgerVersion, recordLine } from '../../../payment-soap/ledger-lines.ts'
import { createBuyerClient } from '../../../buyer/api.ts'
import type { Cluster } from '../../../operations/cluster/cluster.ts'
import { type DatabaseGroup, replicaGroups } from '../../../operations/cluster/plan.ts'
import { readStatus } from '../../../operations/cluster/status/status.ts'
import { generatedItem } from '../../../operations/demo/generated.ts'
import { demoPassword } from '../../../operations/demo/items.ts'
import { goodCard, signUp } from '../../../operations/demo/people.ts'
import { processEnvironment } from '../../../platform/config.ts'
import { startPostgres } from '../../../platform/postgres/postgres.ts'
import { until } from '../../../platform/until.ts'
import { createSellerClient } from '../../../seller/api.ts'
import { close, newScope, type Scope } from '../benchmark.ts'
import { say } from '../command-line.ts'
import type { NewCluster, Target } from '../marketplace/cluster.ts'
import { inDatabaseOf } from '../marketplace/database.ts'
import { newPhoto, photoType, serialsWithPhoto } from './photo.ts'
import * as rows from './rows.ts'

export const address = {
  name: 'Ada Lovelace',
  line1: '12 Main Street',
  city: 'Boulder',
  country: 'US',
}

/** `photos`: in the rows. */
export type Size = rows.Counts & { readonly photos: number }

/** Throws, before anything is started. */
export function requireFillable({ items, photos }: Size): void {
  if (photos > items) throw new Error('--photos must not be more than --items.')
  const { DATABASE_URL, PRODUCT_GROUPS } = processEnvironment()
  if (DATABASE_URL || Number(PRODUCT_GROUPS || 1) > 1) {
    throw new Error('This needs the embedded PostgreSQL, and one products group.')
  }
}

/** Its sellers are those of `./agora seed --items`. */
export async function startFilled(
  cluster: NewCluster,
  { basePort, ...size }: Size & { readonly basePort: number },
  signal: AbortSignal,
): Promise<Target> {
  say(`Making ${size.items} items, ${size.orders} orders and ${size.photos} photos ...`)
  // Old orders have been released to their sellers.
  const first = await cluster.start(basePort, { PAYOUT_HOLD_DAYS: '0' })
  const model = await placeOrder(first, signal)
  await untilAtRest(first)
  await cluster.stop()
  await copyRows(first, size, model, signal)
  say('Starting it ...')
  return await cluster.start(basePort)
}

async function copyRows(
  { cluster, currency }: Target,
  size: Size,
  model: rows.Model,
  signal: AbortSignal,
): Promise<void> {
  await using scope = newScope(signal)
  const [customers, products] = await Promise.all([
    openDatabases(cluster, 'customers', scope),
    openDatabases(cluster, 'products', scope),
  ])
  await inAll([...customers, ...products], rows.temporaryTables(size, model))
  await carryOut(rows.inCustomers(size, model), customers, signal)
  await copyPayments(cluster, customers[0] as Client)
  const hashes = await addPhotos(products, size, signal)
  await inAll(products, rows.itemsTableSql, [itemsJson(size, currency, hashes)])
  await carryOut(rows.inProducts(size, model), products, signal)
}

async function placeOrder(target: Target, signal: AbortSignal): Promise<rows.Model> {
  const options = { ca: target.ca, signal: () => signal }
  using stops = new DisposableStack()
  const seller = stops.adopt(createSellerClient({ ...options, servers: target.sellers }), close)
  const buyer = stops.adopt(createBuyerClient({ ...options, servers: target.buyers }), close)
  const login = { username: 'warehouse-1', password: demoPassword }
  await seller.createAccount(login)
  await Promise.all([seller.login(login), signUp(buyer, 'buyer-1')])
  const { item } = await seller.createItem(generatedItem(0, target.currency))
  await buyer.addToCart(item.id, 1)
  const { id: purchaseId } = await buyer.buy(await buyer.setDelivery({ address }), goodCard)
  await seller.shipOrder((await seller.listOrders()).items[0]?.id ?? 0)
  return { purchaseId, price: item.price.amount, nowUnixMs: Date.now() }
}

/** A replica that applied a command about the models after the copying would diverge. */
export async function untilAtRest(target: Target): Promise<void> {
  const pending = {
    'products-0': `SELECT FROM state.mails UNION ALL
      SELECT FROM state.order_books WHERE released = 0`,
    'customers-0': `SELECT FROM state.mails UNION ALL
      SELECT FROM state.purchases WHERE state <> 'completed'`,
  }
  const untilApplied = async (): Promise<void> => {
    for (const group of ['customers', 'products'] as const) {
      const applied = async (): Promise<number[]> =>
        (await readStatus(target.cluster, group)).map((one) => one.replication?.appliedIndex ?? 0)
      const highest = Math.max(...(await applied()))
      await until(async () => Math.min(...(await applied())) >= highest, `${group} has caught up`)
    }
  }
  await untilApplied()
  for (const [replica, sql] of Object.entries(pending)) {
    await inDatabaseOf(target, replica, (client) =>
      until(async () => (await client.query(sql)).rowCount === 0, `${replica} has nothing to do`),
    )
  }
  await untilApplied()
}

async function openDatabases(
  { config, directory }: Cluster,
  kind: DatabaseGroup,
  { stops }: Scope,
): Promise<Client[]> {
  const members = replicaGroups(config).find(({ name }) => name === kind)?.members ?? []
  const clients: Client[] = []
  for (const { id } of members) {
    const runtimeName = `${kind}-${id}`
    const dataDir = join(directory.path, runtimeName)
    const postgres = await startPostgres({ dataDir, runtimeName })
    stops.defer(() => postgres.stop())
    clients.push(await postgres.connect('fill'))
  }
  return clients
}

async function inAll(clients: readonly Client[], sql: string, values?: unknown[]): Promise<void> {
  await Promise.all(clients.map((client) => client.query(sql, values)))
}

async function carryOut(
  steps: readonly rows.Step[],
  clients: readonly Client[],
  signal: AbortSignal,
): Promise<void> {
  const columnsOf = async (table: string): Promise<string[]> => {
    const { fields } = await (clients[0] as Client).query(`SELECT * FROM state.${table} LIMIT 0`)
    return fields.map(({ name }) => name)
  }
  for (const step of steps) {
    signal.throwIfAborted()
    const sql = typeof step === 'string' ? step : rows.copySql(step, await columnsOf(step.table))
    await inAll(clients, sql)
  }
  // Otherwise autovacuum would do it in the middle of a run.
  await inAll(clients, 'VACUUM ANALYZE')
}

/** Resolves with their hashes, by the serial of the item. */
async function addPhotos(
  products: readonly Client[],
  { items, photos }: Size,
  signal: AbortSignal,
): Promise<Map<number, string>> {
  const hashes = new Map<number, string>()
  // The table is empty. If it is also new in this transaction, PostgreSQL does not log its rows.
  await inAll(products, 'BEGIN; TRUNCATE state.pictures')
  for (const serial of serialsWithPhoto(items, photos)) {
    signal.throwIfAborted()
    const bytes = newPhoto()
    const hash = createHash('sha256').update(bytes).digest('hex')
    const sql = 'INSERT INTO state.pictures (hash, type, bytes) VALUES ($1, $2, $3)'
    await inAll(products, sql, [hash, photoType, bytes])
    hashes.set(serial, hash)
  }
  await inAll(
    products,
    `INSERT INTO state.picture_uses (hash, size_bytes, items)
     SELECT hash, octet_length(bytes), 1 FROM state.pictures; COMMIT`,
  )
  return hashes
}

function itemsJson({ items }: Size, currency: string, hashes: ReadonlyMap<number, string>): string {
  const all = Array.from({ length: items }, (_, number) => {
    const { price, ...item } = generatedItem(number, currency)
    const serial = number + 1
    return { ...item, serial, price: price.amount, pictures: [hashes.get(serial) ?? []].flat() }
  })
  return JSON.stringify(all)
}

/** The last charge in the mock's ledger is that of the real purchase. */
async function copyPayments({ directory }: Cluster, customers: Client): Promise<void> {
  const path = ledgerFileIn(directory.path)
  const lines = readFileSync(path, 'utf8').split(/(?<=\n)/)
  const last = lines.findLastIndex((line) => JSON.parse(line).type === 'charge')
  const { crc: _, ...model } = JSON.parse(lines.splice(last, 1).join())
  const { rows: orders } = await customers.query('SELECT * FROM orders ORDER BY n')
  for (const order of orders) {
    const decision = { ...model.decision, authorizationId: order.authorization_id }
    const own = { reference: order.purchase_id, atMs: order.at_ms, decision }
    lines.push(recordLine({ ...model, ...own }, ledgerVersion))
  }
  writeFileSync(path, lines.join(''))
}
