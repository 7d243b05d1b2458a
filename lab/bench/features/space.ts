/**
 * The bytes that an item, an order and a photo take, and what photos in an object store add to a
 * large marketplace.
 */
import { randomBytes } from 'node:crypto'
import { createReadStream, rmSync, statSync } from 'node:fs'
import { join } from 'node:path'
import { createInterface } from 'node:readline'
import { createGunzip, gzipSync } from 'node:zlib'
import { createBuyerClient } from '../../../buyer/api.ts'
import { itemId } from '../../../common/ids.ts'
import { seededRandom } from '../../../common/random.ts'
import { backup } from '../../../operations/backup/backup.ts'
import type { Line } from '../../../operations/backup/file.ts'
import { drawWord } from '../../../operations/demo/generated.ts'
import { demoPassword } from '../../../operations/demo/items.ts'
import { goodCard, signUp } from '../../../operations/demo/people.ts'
import { seedGenerated } from '../../../operations/demo/seed.ts'
import type { Environment } from '../../../platform/config-reader.ts'
import { createSellerClient, type SellerClient } from '../../../seller/api.ts'
import { close, newScope } from '../benchmark.ts'
import { startFilled, untilAtRest } from '../history/fill.ts'
import { newPhoto, serialsWithPhoto } from '../history/photo.ts'
import { ordersPerBuyer } from '../history/rows.ts'
import { NewCluster, smallestFlags, type Target } from '../marketplace/cluster.ts'
import { inDatabaseOf } from '../marketplace/database.ts'
import { sum } from '../report.ts'
import { startBucket } from './market.ts'
import { type Figures, measured, type Row, type Side } from './row.ts'

/** All replicas of a group have the same tables. */
const flags = smallestFlags

/** Their rows expire, or their number is bounded. */
const passingTables = 'results changes sessions carts attempts activity outbox actions'.split(' ')

const places = ['products replica', 'customers replica', 'export', 'backup']

const atOnce = 8

export async function space(side: Side): Promise<Row[]> {
  const bucket = await startBucket(side)
  return [
    measured('bytes for each', () => measureEach(side, bucket)),
    measured('with photos in the bucket', () => measureWhole(side, bucket)),
  ]
}

/** Everything goes through REST here, because copies of rows would compress too well. */
async function measureEach(side: Side, bucket: Environment): Promise<Figures> {
  const { size, basePort, folder } = side
  const { signal } = side.scope
  await using scope = newScope(signal)
  const settings = { PAYOUT_HOLD_DAYS: '0', ARGON2_MEMORY_KIB: '1024' }
  const cluster = new NewCluster(scope, { flags, settings })
  const target = await cluster.start(basePort)
  const sample = Math.ceil(size.orders / 100)
  const items = 10 * sample
  const serials = serialsWithPhoto(items, sample + Math.ceil(sample / 10))
  const [inBucket, inRows] = [serials.slice(0, sample), serials.slice(sample)]
  const read = async (): Promise<number[]> => {
    await untilAtRest(target)
    const tables = await tableBytes(target, passingTables)
    return [...tables, ...(await withBackup(target, folder, lastingBytes))]
  }
  const figures: Record<string, number> = {}
  let before = await read()
  const add = async (title: string, count: number, work: () => Promise<void>): Promise<void> => {
    await work()
    const after = await read()
    for (const [at, place] of places.entries()) {
      figures[`${title}, ${place}`] = ((after[at] ?? 0) - (before[at] ?? 0)) / count
    }
    before = after
  }
  const sellers = { ...target, servers: target.sellers }
  await add('item', items, () => seedGenerated(sellers, items, signal))
  await add('order', sample, () => placeOrders(target, sample, signal))
  await add('photo in the rows', inRows.length, () => uploadPhotos(target, inRows, signal))
  await cluster.stop()
  await cluster.start(basePort, bucket)
  await add('photo in the bucket', sample, () => uploadPhotos(target, inBucket, signal))
  return figures
}

async function measureWhole(side: Side, bucket: Environment): Promise<Figures> {
  const { size, basePort, folder } = side
  await using scope = newScope(side.scope.signal)
  const cluster = new NewCluster(scope, { flags, settings: bucket })
  const target = await startFilled(cluster, { ...size, photos: 0, basePort }, scope.signal)
  const read = async (): Promise<{ tables: number; file: number }> => {
    const [tables = 0] = await tableBytes(target, [])
    return { tables, file: await withBackup(target, folder, async (path) => statSync(path).size) }
  }
  const without = await read()
  await uploadPhotos(target, serialsWithPhoto(size.items, size.photos), scope.signal)
  const { tables, file } = await read()
  return {
    'tables of a products replica, MB': tables / 1e6,
    'times the tables without photos': tables / without.tables,
    'backup, MB': file / 1e6,
    'times the backup without photos': file / without.file,
  }
}

/** Of a products replica and of a customers replica, with indexes. */
async function tableBytes(target: Target, leftOut: readonly string[]): Promise<number[]> {
  const sql = `
    SELECT sum(pg_total_relation_size(oid))::float8 AS bytes FROM pg_class
    WHERE relnamespace = 'state'::regnamespace AND relkind = 'r' AND relname <> ALL ($1)`
  return await Promise.all(
    ['products-0', 'customers-0'].map((replica) =>
      inDatabaseOf(target, replica, async (client) => {
        return Number((await client.query(sql, [leftOut])).rows[0].bytes)
      }),
    ),
  )
}

async function withBackup<T>(
  { cluster }: Target,
  folder: string,
  read: (path: string) => Promise<T>,
): Promise<T> {
  const path = join(folder, 'backup.gz')
  await backup(cluster, path)
  return await read(path).finally(() => rmSync(path))
}

/** Without the passing tables: the size of the exports, and of the file. */
async function lastingBytes(path: string): Promise<number[]> {
  const kept: Buffer[] = []
  let exportBytes = 0
  for await (const text of createInterface(createReadStream(path).pipe(createGunzip()))) {
    const line = JSON.parse(text) as Line
    if ('rows' in line) {
      if (passingTables.includes(line.table)) continue
      exportBytes += sum(line.rows.flat().map((value) => 1 + Buffer.byteLength(value ?? '\\N')))
    }
    kept.push(Buffer.from(`${text}\n`))
  }
  return [exportBytes, gzipSync(Buffer.concat(kept)).length]
}

// Orders and photos are added to a marketplace with generated items, through REST.

type Item = { readonly id: string; readonly warehouse: number }

/** Each has one line, and is shipped. Each buyer has an address, and places five of them. */
async function placeOrders(target: Target, orders: number, signal: AbortSignal): Promise<void> {
  const items = await findItems(target, 'quantity > 0 ORDER BY md5(sku) LIMIT $1', orders)
  const baskets = Map.groupBy(items.entries(), ([place]) => Math.floor(place / ordersPerBuyer))
  await withSellers(target, items, signal, (sellerOf) =>
    inParallel([...baskets], async ([number, basket]) => {
      const { buyers: servers, ca } = target
      const buyer = createBuyerClient({ servers, ca, signal: () => signal })
      await signUp(buyer, `buyer-${randomBytes(4).toString('hex')}`)
      for (const [, item] of basket) {
        await buyer.addToCart(item.id, 1)
        const cart = await buyer.setDelivery({ address: addressOf(number) })
        const { id: purchaseId } = await buyer.buy(cart, goodCard)
        const seller = sellerOf(item)
        await seller.shipOrder((await seller.listOrders({ purchaseId })).items[0]?.id ?? 0)
      }
      buyer.close()
    }),
  )
}

function addressOf(buyer: number) {
  const random = seededRandom(buyer)
  const word = (): string => drawWord.brand(random)
  const line1 = `${random.integer(1, 999)} ${word()} Street`
  return { name: `${word()} ${word()}`, line1, city: word(), country: 'US' }
}

/** One for each of these items. */
async function uploadPhotos(
  target: Target,
  serials: readonly number[],
  signal: AbortSignal,
): Promise<void> {
  const items = await findItems(target, 'serial = ANY ($1)', serials)
  await withSellers(target, items, signal, (sellerOf) =>
    inParallel(items, (item) => sellerOf(item).addPicture(item.id, newPhoto().toString('base64'))),
  )
}

/** An import sends several batches at once, so a serial does not tell which item it is. */
async function findItems(target: Target, condition: string, value: unknown): Promise<Item[]> {
  const sql = `SELECT category, serial, seller_id FROM state.items WHERE ${condition}`
  const { rows } = await inDatabaseOf(target, 'products-0', (client) => client.query(sql, [value]))
  return rows.map((row) => ({ id: itemId(row.category, row.serial), warehouse: row.seller_id }))
}

async function withSellers(
  { sellers: servers, ca }: Target,
  items: readonly Item[],
  signal: AbortSignal,
  work: (sellerOf: (item: Item) => SellerClient) => Promise<void>,
): Promise<void> {
  const clients = new Map<number, SellerClient>()
  using stops = new DisposableStack()
  for (const warehouse of new Set(items.map((item) => item.warehouse))) {
    const client = createSellerClient({ servers, ca, signal: () => signal })
    clients.set(warehouse, stops.adopt(client, close))
    await client.login({ username: `warehouse-${warehouse}`, password: demoPassword })
  }
  await work(({ warehouse }) => clients.get(warehouse) as SellerClient)
}

async function inParallel<T>(all: readonly T[], work: (one: T) => Promise<unknown>): Promise<void> {
  const queue = all.values()
  const takeTurns = async (): Promise<void> => {
    for (const one of queue) await work(one)
  }
  await Promise.all(Array.from({ length: atOnce }, takeTurns))
}
