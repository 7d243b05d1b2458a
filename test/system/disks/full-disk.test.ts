/**
 * One replica on a disk that fills up: while a table grows (an error), while the write-ahead log
 * grows (PostgreSQL ends all connections and restarts), at a start, and at the first start. Every
 * time the replica gives the same reason. Once there is room, it returns with all acknowledged
 * writes.
 */
import { randomUUID } from 'node:crypto'
import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, afterEach, beforeEach, describe, expect, it } from 'vitest'
import { memberId } from '../../../common/member.ts'
import { createProductsClient, type ProductsClient } from '../../../db-products/api.ts'
import { productsReplicaConfig } from '../../../db-products/config.ts'
import { productsReplica } from '../../../db-products/replica.ts'
import { loadConfig } from '../../../platform/config.ts'
import { DiskFull } from '../../../platform/postgres/disk-space.ts'
import { removePostgresData } from '../../../platform/postgres/embedded/embedded-server.ts'
import { silent as logger } from '../../../platform/testing/log.ts'
import { type Replica, startReplica } from '../../../replication/replica/start.ts'
import { withDatabase } from '../../../lab/torture/cluster/databases.ts'
import { secret, withDeadline } from '../../integration/replicas/replica-fixture.ts'
import { mountSmallDisk, testInNamespace } from '../../small-disk.ts'
import { firstPort } from '../../../platform/testing/ports.ts'
import { until } from '../../../platform/until.ts'
import { need, needs } from '../../../platform/testing/needs.ts'

const member = { id: memberId(0), host: '127.0.0.1', port: firstPort }
const disk = mountSmallDisk()
afterAll(() => disk?.unmount())

const aFullDisk = /^The disk is full: \d+ kB free in \S+\/products-0\/postgres \(.+\)\. Make room/

describe('a replica whose disk is full', needs(need('a small disk', disk !== undefined)), () => {
  if (disk === undefined) return
  const dataDir = join(disk.path, 'products-0')
  let client: ProductsClient
  let replica: Replica | undefined
  let failure: { readonly error: unknown } | undefined
  const acknowledged: string[] = []

  async function start(): Promise<void> {
    failure = undefined
    client = createProductsClient({ members: [member], secret, logger })
    const environment = {
      CLUSTER_SECRET: secret,
      DATA_DIR: disk?.path,
      PRODUCT_DBS: `0-${member.host}:${member.port}`,
    }
    const onFatal = (error: unknown): void => {
      failure ??= { error }
      // Its calls would be repeated until their deadline.
      client.close()
    }
    const plan = productsReplica(loadConfig(productsReplicaConfig, environment), member)
    replica = await startReplica(plan, { logger, onFatal, clockIntervalMs: 200 })
    await replica.serving
  }

  const failureMessage = (): string =>
    failure?.error instanceof Error ? failure.error.message : ''

  async function stop(): Promise<void> {
    client.close()
    await replica?.stop().catch(() => undefined)
    replica = undefined
  }

  /** Puts up items until one fails, or the replica does. */
  async function putUpUntilItFails(most: number): Promise<void> {
    for (let count = 0; count < most && failure === undefined; count += 1) {
      const context = { requestId: randomUUID(), fingerprint: '', keepForADay: true }
      const price = { amount: 100, currency: 'USD' }
      const keywords = ['lamp', 'green']
      const item = { sellerId: 7, name: 'Lamp', category: 1, keywords, quantity: 3 }
      const request = { context, ...item, condition: 'NEW', price } as const
      try {
        const reply = await client.createItem(request, withDeadline())
        acknowledged.push(reply.item?.id ?? '')
      } catch {
        return
      }
    }
  }

  async function putUp(count: number): Promise<void> {
    const before = acknowledged.length
    await putUpUntilItFails(count)
    expect(acknowledged.length).toBe(before + count)
  }

  async function expectAllAcknowledged(): Promise<void> {
    for (let at = 0; at < acknowledged.length; at += 20) {
      const ids = acknowledged.slice(at, at + 20)
      const question = { context: { local: false }, ids }
      const { items } = await client.getItems(question, withDeadline())
      expect(items.map(({ id }) => id).sort()).toEqual([...ids].sort())
    }
  }

  async function expectItComesBack(): Promise<void> {
    disk?.free()
    await stop()
    await start()
    await expectAllAcknowledged()
    await putUp(3)
  }

  beforeEach(async () => {
    disk.free()
    acknowledged.length = 0
  })
  afterEach(async () => {
    await stop()
    await removePostgresData(dataDir)
    disk.clear()
  })

  it('stops when a table cannot grow, says why, and returns', async () => {
    await start()
    await putUp(20)
    disk.fill(64)
    await putUpUntilItFails(5_000)
    await until(() => failure !== undefined)
    expect(failure?.error).toBeInstanceOf(DiskFull)
    expect(failureMessage()).toMatch(aFullDisk)
    await stop()
    await expect(start()).rejects.toThrow(aFullDisk)
    await expectItComesBack()
  })

  it('stops when the write-ahead log cannot grow, says why, and returns', async () => {
    await start()
    await putUp(20)
    await withDatabase(disk.path, 'products-0', async (connection) => {
      disk.fill(256)
      // These messages go to the write-ahead log alone.
      const grow = `SELECT count(pg_logical_emit_message(true, 'x', repeat('x', 1000000)))
                    FROM generate_series(1, 40)`
      await expect(connection.query(grow)).rejects.toThrow()
    })
    await until(() => failure !== undefined)
    expect(failureMessage()).toMatch(aFullDisk)
    expect(failureMessage()).toContain('pg_wal')
    await stop()
    await expect(start()).rejects.toThrow(aFullDisk)
    await expectItComesBack()
  })

  it('does not create a database without enough room for it', async () => {
    disk.fill(20 * 1024)
    await expect(start()).rejects.toThrow(/The disk is full: 20 MB free in .* at least 64 MB/)
    expect(existsSync(join(dataDir, 'postgres'))).toBe(false)
    await expectItComesBack()
  })

  it('gives the same reason when its PostgreSQL cannot recover', async () => {
    await start()
    await putUp(20)
    await withDatabase(disk.path, 'products-0', async (connection) => {
      const { rows } = await connection.query(
        `SELECT split_part(pg_read_file('postmaster.pid'), E'\\n', 1) AS pid`,
      )
      process.kill(Number(rows[0].pid), 'SIGKILL')
    })
    await until(() => failure !== undefined)
    await stop()
    disk.fill(64)
    await expect(start()).rejects.toThrow(aFullDisk)
    await expectItComesBack()
  })
})

testInNamespace(disk, 'system', 'test/system/disks/full-disk.test.ts')
