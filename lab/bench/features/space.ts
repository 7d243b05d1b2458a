/**
 * `./agora bench space`: the bytes that an item, an order and a photo take, and what photos in an
 * object store add to a large marketplace.
 */
import { createReadStream, mkdtempDisposableSync, rmSync, statSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { createInterface } from 'node:readline'
import { createGunzip, gzipSync } from 'node:zlib'
import { Command } from 'commander'
import { backup } from '../../../operations/backup/backup.ts'
import type { Line } from '../../../operations/backup/file.ts'
import { seedGenerated } from '../../../operations/demo/seed.ts'
import { startSeaweed } from '../../../platform/s3/seaweed.ts'
import { basePortOption, benchmark, newScope, type Report, type Scope } from '../benchmark.ts'
import { positive, say } from '../command-line.ts'
import { NewCluster, smallestFlags, type Target } from '../marketplace/cluster.ts'
import { portsApart } from '../marketplace/turns.ts'
import { inDatabaseOf } from '../marketplace/database.ts'
import { machineLine, sum, table } from '../report.ts'
import { requireFillable, type Size, startFilled, untilAtRest, withSizeOptions } from '../history/fill.ts'
import { serialsWithPhoto } from '../history/photo.ts'
import { placeOrders, uploadPhotos } from '../history/trade.ts'

type Flags = Size & Readonly<Record<'sample' | 'basePort', number>>

export function spaceBench(): Command {
  const command = withSizeOptions(new Command('space'))
    .description('measure tables and backups, also with photos in SeaweedFS (weed in PATH)')
    .option('--sample <n>', 'real orders, from which the bytes of one are taken', positive, 500)
    .addOption(basePortOption())
  return benchmark(measure, command)
}

/** All replicas of a group have the same tables. */
const flags = smallestFlags

/** Their rows expire, or their number is bounded. */
const passingTables = 'results changes sessions carts attempts activity outbox actions'.split(' ')

type Surroundings = {
  /** For backups. */
  readonly folder: string
  /** The settings for the object store. */
  readonly s3Settings: Readonly<Record<string, string>>
}

async function measure(given: Flags, { signal, stops }: Scope): Promise<Report> {
  requireFillable(given)
  const folder = stops.use(mkdtempDisposableSync(join(tmpdir(), 'agora-space-'))).path
  say('Starting SeaweedFS ...')
  const weed = await startSeaweed(folder, given.basePort + portsApart)
  stops.defer(() => weed.stop())
  const surroundings = { folder, s3Settings: weed.settings }
  const each = await measureEach(given, surroundings, signal)
  say(each)
  const whole = await measureWhole(given, surroundings, signal)
  return { paragraphs: [machineLine(), each, whole] }
}

/** Everything goes through REST here, because copies of rows would compress too well. */
async function measureEach(
  { sample, basePort }: Flags,
  { folder, s3Settings }: Surroundings,
  signal: AbortSignal,
): Promise<string> {
  await using scope = newScope(signal)
  const settings = { PAYOUT_HOLD_DAYS: '0', ARGON2_MEMORY_KIB: '1024' }
  const cluster = new NewCluster(scope, { flags, settings })
  const target = await cluster.start(basePort)
  const items = 10 * sample
  const serials = serialsWithPhoto(items, sample + Math.ceil(sample / 10))
  const [inBucket, inRows] = [serials.slice(0, sample), serials.slice(sample)]
  const read = async (): Promise<number[]> => {
    await untilAtRest(target)
    const tables = await tableBytes(target, passingTables)
    return [...tables, ...(await withBackup(target, folder, lastingBytes))]
  }
  const rows: string[][] = []
  let before = await read()
  const add = async (title: string, count: number, work: () => Promise<void>): Promise<void> => {
    say(`${count} × ${title} ...`)
    await work()
    const after = await read()
    const each = after.map((bytes, place) => (bytes - (before[place] ?? 0)) / count)
    rows.push([title, String(count), ...each.map((bytes) => bytes.toFixed(0))])
    before = after
  }
  const sellers = { ...target, servers: target.sellers }
  await add('item', items, () => seedGenerated(sellers, items, signal))
  await add('order', sample, () => placeOrders(target, sample, signal))
  await add('photo in the rows', inRows.length, () => uploadPhotos(target, inRows, signal))
  await cluster.stop()
  await cluster.start(basePort, s3Settings)
  await add('photo in the bucket', sample, () => uploadPhotos(target, inBucket, signal))
  const header = ['products replica', 'customers replica', 'export', 'backup']
  return table(['bytes for each', 'count', ...header], rows)
}

async function measureWhole(
  { items, orders, photos, basePort }: Flags,
  { folder, s3Settings }: Surroundings,
  signal: AbortSignal,
): Promise<string> {
  await using scope = newScope(signal)
  const cluster = new NewCluster(scope, { flags, settings: s3Settings })
  const target = await startFilled(cluster, { items, orders, photos: 0, basePort }, signal)
  const read = async (): Promise<number[]> => {
    say('Making a backup ...')
    const [products = 0] = await tableBytes(target, [])
    return [products, await withBackup(target, folder, async (path) => statSync(path).size)]
  }
  const without = await read()
  say(`Uploading ${photos} photos ...`)
  await uploadPhotos(target, serialsWithPhoto(items, photos), signal)
  const after = await read()
  const rows = ['tables of a products replica', 'backup'].map((title, place) => {
    const [own = 0, other = 0] = [after[place], without[place]]
    return [title, (own / 1e6).toFixed(1), (other / 1e6).toFixed(1), (own / other).toFixed(3)]
  })
  const title = `${items} items and ${orders} orders, MB`
  return table([title, `${photos} photos in the bucket`, 'no photos', 'ratio'], rows)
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
