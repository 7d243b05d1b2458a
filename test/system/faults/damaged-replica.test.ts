/** A replica whose stored log is damaged, or whose last write was interrupted. */
import { join } from 'node:path'
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, it } from 'vitest'
import { memberId } from '../../../common/member.ts'
import { createProductsClient, type ProductsClient } from '../../../db-products/api.ts'
import { productsReplicaConfig } from '../../../db-products/config.ts'
import { productsReplica } from '../../../db-products/replica.ts'
import { loadConfig } from '../../../platform/config.ts'
import { removePostgresData } from '../../../platform/postgres/embedded/embedded-server.ts'
import { startPostgres } from '../../../platform/postgres/postgres.ts'
import { silent as logger } from '../../../platform/testing/log.ts'
import { type Replica, startReplica } from '../../../replication/replica/start.ts'
import { withDatabase } from '../../../lab/torture/cluster/databases.ts'
import { secret, withDeadline } from '../../integration/replicas/replica-fixture.ts'
import { firstPort } from '../../../platform/testing/ports.ts'
import { until } from '../../../platform/until.ts'
import { folderForAll } from '../../../platform/testing/temporary-folder.ts'

const member = { id: memberId(0), host: '127.0.0.1', port: firstPort }

const root = folderForAll()
let client: ProductsClient
let replica: Replica | undefined
let failures: unknown[]
const acknowledged: string[] = []

async function start(): Promise<void> {
  failures = []
  const environment = {
    CLUSTER_SECRET: secret,
    DATA_DIR: root,
    PRODUCT_DBS: `0-127.0.0.1:${firstPort}`,
  }
  const onFatal = (error: unknown) => void failures.push(error)
  const plan = productsReplica(loadConfig(productsReplicaConfig, environment), member)
  replica = await startReplica(plan, { logger, onFatal, clockIntervalMs: 200 })
  await replica.serving
  client = createProductsClient({ members: [member], secret, logger })
}

/** Also ends the calls under way, which would be repeated until their deadline. */
async function stop(): Promise<void> {
  client.close()
  await replica?.stop().catch(() => undefined)
  replica = undefined
}

async function putUp(name: string): Promise<void> {
  const context = { requestId: name, fingerprint: '', keepForADay: true }
  const price = { amount: 100, currency: 'USD' }
  const item = { sellerId: 7, name, category: 1, keywords: ['lamp'], quantity: 3 }
  const { item: made } = await client.createItem(
    { context, ...item, condition: 'NEW', price },
    withDeadline(),
  )
  if (made === null) throw new Error('an item was put up, but not returned')
  acknowledged.push(made.id)
}

async function expectAllAcknowledged(): Promise<void> {
  for (let at = 0; at < acknowledged.length; at += 20) {
    const ids = acknowledged.slice(at, at + 20)
    const { items } = await client.getItems({ context: { local: false }, ids }, withDeadline())
    expect(items.map(({ id }) => id).sort()).toEqual([...ids].sort())
  }
}

/** Changes the stored log while the replica is down. Resolves with the number of changed rows. */
async function tamper(sql: string): Promise<number | null> {
  const postgres = await startPostgres({ dataDir: join(root, 'products-0'), runtimeName: 'tamper' })
  try {
    return (await (await postgres.connect('tamper')).query(sql)).rowCount
  } finally {
    await postgres.stop()
  }
}

beforeAll(async () => {
  await start()
  for (let at = 0; at < 5; at += 1) await putUp(`lamp-number-${at}`)
  await stop()
})
afterAll(async () => {
  await stop()
  await removePostgresData(join(root, 'products-0'))
})

const latest = 'append_id = (SELECT max(append_id) FROM replica.log WHERE length(entries) > 20)'

describe('a replica', () => {
  beforeAll(async () => {
    // Each start moves the journal into a row of the log.
    for (let rows = 0; rows < 3; rows += 1) {
      await start()
      await stop()
    }
    await tamper(`CREATE TABLE whole_log AS TABLE replica.log;
                  CREATE TABLE whole_meta AS TABLE replica.meta`)
  })
  afterEach(async () => {
    await stop()
    await tamper(`TRUNCATE replica.log, replica.meta;
                  INSERT INTO replica.log TABLE whole_log;
                  INSERT INTO replica.meta TABLE whole_meta`)
  })

  it.each([
    [
      'with a changed byte in its log',
      /entry \d+ does not match its checksum/,
      `UPDATE replica.log SET entries = set_byte(entries, 14, 255 - get_byte(entries, 14)) WHERE ${latest}`,
    ],
    [
      'with a truncated row in its log',
      /entry \d+ is cut off/,
      `UPDATE replica.log SET entries = substr(entries, 1, length(entries) - 1) WHERE ${latest}`,
    ],
    [
      'with a missing write in its log',
      /append \d+ is followed by append \d+/,
      'DELETE FROM replica.log WHERE append_id = (SELECT max(append_id) - 1 FROM replica.log)',
    ],
    [
      'with a damaged term and vote',
      /values do not match/,
      'UPDATE replica.meta SET bytes = set_byte(bytes, 5, 255 - get_byte(bytes, 5))',
    ],
  ])('%s does not start, and says what to do', async (_what, expected, sql) => {
    expect(await tamper(sql)).toBe(1)
    const refused = await start().catch((error: unknown) => error)
    expect(String(refused)).toMatch(expected)
    expect(String(refused)).toContain('What products-0 has stored is damaged')
    expect(String(refused)).toContain('./agora wipe products-0')
    expect(String(refused)).toContain('./agora members products replace 0')
  })
})

describe('a running replica', () => {
  beforeEach(start)
  afterEach(stop)

  it('whose connection breaks during a write stops; after a restart it has all acknowledged writes', async () => {
    const before = acknowledged.length
    const writing = (async () => {
      for (let at = 0; ; at += 1) await putUp(`more-number-${at}`)
    })()
    const ended = writing.catch(() => 'ended')
    await until(() => acknowledged.length > before + 20)
    // Nobody knows whether the last write reached the log.
    await withDatabase(root, 'products-0', async (connection) => {
      await connection.query(`SELECT pg_terminate_backend(pid) FROM pg_stat_activity
                              WHERE application_name LIKE 'agora/%/log'`)
    })
    await until(() => failures.length > 0)
    expect(String(failures[0])).toContain('can no longer be written')
    await stop()
    expect(await ended).toBe('ended')
    await start()
    await expectAllAcknowledged()
  })

  it('whose PostgreSQL is killed under load stops; after a restart it has all acknowledged writes', async () => {
    const before = acknowledged.length
    const writing = Promise.allSettled(
      Array.from({ length: 8 }, async (_, writer) => {
        for (let at = 0; ; at += 1) await putUp(`burst-${writer}-${at}`)
      }),
    )
    await until(() => acknowledged.length > before + 60)
    const pid = await withDatabase(root, 'products-0', async (connection) => {
      const file = `split_part(pg_read_file('postmaster.pid'), E'\\n', 1)`
      return Number((await connection.query(`SELECT ${file} AS pid`)).rows[0].pid)
    })
    process.kill(pid, 'SIGKILL')
    await until(() => failures.length > 0)
    await stop()
    await writing
    await start()
    await expectAllAcknowledged()
  })
})
