/** Transfer of a replica's state to another one, with real PostgreSQL and real gRPC. */
import { readdir, readFile, truncate, writeFile } from 'node:fs/promises'
import { createServer } from 'node:net'
import { join } from 'node:path'
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, it } from 'vitest'
import type { HostPort } from '../../../common/host-port.ts'
import { type MemberId, memberId } from '../../../common/member.ts'
import type { Postgres } from '../../../platform/postgres/postgres.ts'
import { listenLocally } from '../../../platform/testing/listen.ts'
import {
  closeSnapshot,
  hashSnapshot,
  openSnapshot,
} from '../../../replication/state-machine/state-hash.ts'
import { estimateStateSize } from '../../../replication/transfer/state-size.ts'
import { connectTo, Places } from '../postgres/postgres-fixture.ts'
import { TransferReplica, index, wanted } from './transfer-fixture.ts'
import { fillState, productsState, smallState, type State } from './transfer-states.ts'
import { until } from '../../../platform/until.ts'

const places = new Places()
const meta = Buffer.from('the new scalars')

/** Two PostgreSQL servers. Each test gets empty databases in them. */
let servers: readonly Postgres[]
let addresses: Map<MemberId, HostPort>
let source: TransferReplica
let receiver: TransferReplica
let opened: TransferReplica[]

const serverOf = ({ id }: { readonly id: number }) => servers[id % servers.length] as Postgres

async function open(id: number, { application } = smallState): Promise<TransferReplica> {
  const [dataDir, server] = [await places.dataDir(), serverOf({ id })]
  const replica = await TransferReplica.open(id, { application, dataDir, server, addresses })
  opened.push(replica)
  return replica
}

beforeAll(async () => {
  servers = await Promise.all([places.scratch(), places.scratch()])
})
afterAll(() => places.clean())

async function prepare(state: State): Promise<void> {
  addresses = new Map()
  opened = []
  ;[source, receiver] = await Promise.all([open(0, state), open(1, state)])
  const sourceIsFull = fillState(source.admin, state, 400)
  await fillState(receiver.admin, state, 60, 0.5)
  await receiver.moveTo(7, 'old')
  await sourceIsFull
  await source.moveTo(41, 'the context')
  await source.serve()
  await receiver.database.storage.write({
    entries: [{ index: index(8), bytes: Buffer.from('an old entry') }],
    truncateFrom: undefined,
    meta: Buffer.from('old scalars'),
  })
}

afterEach(async () => {
  await Promise.all(opened.map((replica) => replica.close()))
})

/** The receiver's state, position and log. */
async function receiverNow() {
  const { storage, stateMachine } = receiver.database
  const { meta: scalars, entries } = await storage.load()
  const { index: at, context } = await stateMachine.reload()
  return {
    at,
    context: context && Buffer.from(context).toString(),
    meta: scalars && Buffer.from(scalars).toString(),
    entries: entries.map(({ bytes }) => Buffer.from(bytes).toString()),
    hash: await receiver.hash(),
  }
}

async function schemaOf({ admin }: TransferReplica): Promise<string[]> {
  const { rows } = await admin.query(
    `SELECT indexdef AS line FROM pg_indexes WHERE schemaname = 'state'
     UNION ALL SELECT conrelid::regclass || ' ' || conname || ' ' || pg_get_constraintdef(oid)
     FROM pg_constraint WHERE connamespace = 'state'::regnamespace ORDER BY 1`,
  )
  return rows.map(({ line }) => line)
}

const chunksIn = async (dataDir: string, folder: 'incoming' | 'outgoing') => {
  const [id = ''] = await readdir(join(dataDir, folder))
  const directory = join(dataDir, folder, id)
  const names = (await readdir(directory)).filter((name) => name.endsWith('.chunk')).sort()
  return names.map((name) => join(directory, name))
}

it('the state of the products replaces that of the receiver, whatever it contains', async () => {
  await prepare(productsState)
  const before = await schemaOf(receiver)
  expect(await receiver.hash()).not.toEqual(await source.hash())
  const position = await receiver.fetch(wanted(41, 0))
  expect(position.index).toBe(41)
  expect(Buffer.from(position.context ?? []).toString()).toBe('the context')
  expect(receiver.transfer.progress().stateTransfer).toMatchObject({ kind: 'fetched', index: 41 })
  await receiver.transfer.install(meta)
  expect(await receiverNow()).toEqual({
    at: 41,
    context: 'the context',
    meta: 'the new scalars',
    entries: [],
    hash: await source.hash(),
  })
  expect(await schemaOf(receiver)).toEqual(before)
  expect(await readdir(join(receiver.dataDir, 'incoming'))).toEqual([])
  expect(receiver.transfer.progress()).toEqual({})
})

describe('the state of a replica', () => {
  beforeEach(() => prepare(smallState))

  it('can be continued: entries are written and applied as usual', async () => {
    await receiver.fetch(wanted(41, 0))
    await receiver.transfer.install(meta)
    const { storage, stateMachine } = receiver.database
    await storage.load()
    await stateMachine.reload()
    const entries = [{ index: index(42), bytes: Buffer.from('next') }]
    await storage.write({ entries, truncateFrom: undefined, meta: undefined })
    await stateMachine.apply([], { index: index(42), context: undefined })
    expect(await receiverNow()).toMatchObject({ at: 42, entries: ['next'] })
  })

  it('is a snapshot: writes during the export do not appear in it', async () => {
    const before = await source.hash()
    await source.reopenAndServe({ bytesPerSecond: 120_000 })
    const fetched = receiver.fetch(wanted(41, 0))
    await until(async () => (await chunksIn(source.dataDir, 'outgoing').catch(() => [])).length > 2)
    await source.admin.query('UPDATE state.items SET price = 1')
    await source.admin.query(`DELETE FROM state.sellers`)
    await source.moveTo(50)
    expect(source.transfer.progress().stateExports).toMatchObject([{ kind: 'preparing' }])
    expect((await fetched).index).toBe(41)
    await receiver.transfer.install(meta)
    expect(await receiver.hash()).toEqual(before)
  })

  it('has a size that can be estimated from a sample, also after rows were deleted', async () => {
    const { admin } = source
    // Each picture is stored apart from its row.
    await admin.query(`
      CREATE TABLE state.pictures AS SELECT n, decode(string_agg(md5(n || ' ' || part), ''), 'hex')
        FROM generate_series(1, 300) n, generate_series(1, 200) part GROUP BY n;
      INSERT INTO state.items SELECT -n, repeat('x', n % 200), n FROM generate_series(1, 20000) n`)
    const expectEstimate = async (): Promise<void> => {
      const { exportBytes } = await estimateStateSize(admin as never)
      const { exportId } = await source.transfer.beginExport()
      const newest = () => source.transfer.progress().stateExports?.at(-1)
      await until(() => newest()?.kind === 'ready', `${exportId} is exported`)
      expect(exportBytes / (newest()?.sizeBytes ?? 0)).toSatisfy(
        (ratio) => ratio > 0.9 && ratio < 1.3,
      )
    }
    await expectEstimate()
    await admin.query('DELETE FROM state.pictures WHERE n > 30')
    await expectEstimate()
  })

  it('is refused by a source that has applied too little, with the reason', async () => {
    const refused = receiver.fetch(wanted(42, 0))
    await expect(refused).rejects.toThrow('applied index 41, but the state of 42 is wanted')
    await expect(receiver.fetch(wanted(41))).rejects.toThrow('nobody to ask')
    await expect(receiver.fetch(wanted(41, 5))).rejects.toThrow('address is not known')
  })

  it('is exported once for several receivers', async () => {
    const third = await open(2)
    await Promise.all([receiver.fetch(wanted(41, 0)), third.fetch(wanted(30, 0))])
    expect(await readdir(join(source.dataDir, 'outgoing'))).toHaveLength(1)
    await Promise.all([receiver.transfer.install(meta), third.transfer.install(meta)])
    expect(await third.hash()).toEqual(await receiver.hash())
  })

  it('is refused when its tables differ from those here', async () => {
    await receiver.admin.query('ALTER TABLE state.sellers ADD COLUMN stars bigint')
    await expect(receiver.fetch(wanted(41, 0))).rejects.toThrow(/state\.sellers.*stars bigint/)
  })
})

describe('an interrupted transfer', () => {
  beforeEach(() => prepare(smallState))

  it('is continued by the next process, from the same source', async () => {
    const abort = new AbortController()
    source.beforeChunk = async (request) => {
      if (request === 20) abort.abort(new Error('withdrawn'))
    }
    await expect(receiver.fetch(wanted(41, 0), abort.signal)).rejects.toThrow('withdrawn')
    const present = (await chunksIn(receiver.dataDir, 'incoming')).length
    expect(present).toBeGreaterThan(10)
    source.asked.length = 0
    await receiver.reopen()
    // The source has moved on, but the same snapshot is fetched to its end.
    await source.moveTo(44)
    const position = await receiver.fetch(wanted(41, 0))
    expect(position.index).toBe(41)
    const all = (await chunksIn(receiver.dataDir, 'incoming')).length
    expect(source.asked).toHaveLength(all - present)
    await receiver.transfer.install(meta)
    expect(await receiver.hash()).toEqual(await source.hash())
  })

  it('needs no source once everything is fetched', async () => {
    await receiver.fetch(wanted(41, 0))
    await source.stopServing()
    await receiver.reopen()
    expect((await receiver.fetch(wanted(40, 0))).index).toBe(41)
    await receiver.transfer.install(meta)
    expect((await receiverNow()).hash).toEqual(await source.hash())
  })

  it('begins anew after an upgrade, which has changed the tables', async () => {
    await receiver.fetch(wanted(41, 0))
    for (const { admin } of [receiver, source])
      await admin.query('ALTER TABLE state.sellers ADD COLUMN stars bigint')
    await Promise.all([source.reopenAndServe(), receiver.reopen()])
    await receiver.fetch(wanted(41, 0))
    await receiver.transfer.install(meta)
    expect(await receiver.hash()).toEqual(await source.hash())
  })

  it('continues with another source when one dies', async () => {
    const other = await open(2)
    await fillState(other.admin, smallState, 100, 0.25)
    await other.moveTo(43)
    await other.serve()
    source.beforeChunk = async (request) => {
      if (request === 10) void source.stopServing()
    }
    await receiver.reopen({ patienceMs: 1_000 })
    expect((await receiver.fetch(wanted(41, 0, 2))).index).toBe(43)
    await receiver.transfer.install(meta)
    expect(await receiver.hash()).toEqual(await other.hash())
  })

  it('continues with another source when one is paused, at its beginning or later', async () => {
    const other = await open(2)
    await fillState(other.admin, smallState, 100, 0.25)
    await other.moveTo(43)
    await other.serve()
    // Like a paused process: the system accepts the connection, and nobody answers.
    const silent = createServer()
    const port = await listenLocally(silent)
    addresses.set(memberId(3), { host: '127.0.0.1', port })
    source.beforeChunk = (request) => (request < 10 ? Promise.resolve() : new Promise(() => {}))
    await receiver.reopen({ patienceMs: 1_000 })
    try {
      expect((await receiver.fetch(wanted(41, 3, 0, 2))).index).toBe(43)
    } finally {
      silent.close()
    }
    expect(source.asked.length).toBeGreaterThanOrEqual(10)
    await receiver.transfer.install(meta)
    expect(await receiver.hash()).toEqual(await other.hash())
  })

  it('goes on when a source dies and returns with another export', async () => {
    let returned: Promise<void> | undefined
    source.beforeChunk = async (request) => {
      if (request === 10) returned = source.reopenAndServe()
    }
    expect((await receiver.fetch(wanted(41, 0))).index).toBe(41)
    await returned
    expect(returned).toBeDefined()
    await receiver.transfer.install(meta)
    expect(await receiver.hash()).toEqual(await source.hash())
  })

  it('begins anew when the source finds its export damaged', async () => {
    source.beforeChunk = async (request) => {
      if (request !== 1) return
      const [first = ''] = await chunksIn(source.dataDir, 'outgoing')
      await truncate(first, 100)
    }
    await receiver.fetch(wanted(41, 0))
    await receiver.transfer.install(meta)
    expect(await receiver.hash()).toEqual(await source.hash())
  })

  it('fetches again what the disk has lost or changed', async () => {
    await receiver.fetch(wanted(41, 0))
    const chunks = await chunksIn(receiver.dataDir, 'incoming')
    const [torn = '', flipped = ''] = chunks.slice(3)
    await truncate(torn, 17)
    const content = await readFile(flipped)
    content[5] = (content[5] ?? 0) ^ 1
    await writeFile(flipped, content)
    const before = await receiverNow()
    await expect(receiver.transfer.install(meta)).rejects.toThrow('chunk 3')
    expect(await receiverNow()).toEqual(before)
    source.asked.length = 0
    await receiver.reopen()
    await receiver.fetch(wanted(41, 0))
    expect(source.asked.sort()).toEqual([3, 4])
    await receiver.transfer.install(meta)
    expect(await receiver.hash()).toEqual(await source.hash())
  })
})

describe('an install', () => {
  beforeEach(() => prepare(smallState))

  it('that fails before its commit changes nothing', async () => {
    await receiver.fetch(wanted(41, 0))
    const before = await receiverNow()
    // Blocks the last statements of the transaction, when all rows are written.
    const holder = await receiver.database.postgres.connect('holder')
    await holder.query('BEGIN; LOCK TABLE replica.meta IN ACCESS EXCLUSIVE MODE')
    const installed = receiver.transfer.install(meta)
    const dies = expect(installed).rejects.toThrow()
    const waiting = `SELECT pid FROM pg_stat_activity
      WHERE application_name LIKE '%/install' AND wait_event_type = 'Lock'`
    await until(async () => (await receiver.admin.query(waiting)).rowCount === 1)
    await receiver.admin.query(`SELECT pg_terminate_backend(pid) FROM (${waiting}) AS waits`)
    await dies
    await holder.query('COMMIT')
    await holder.end()
    expect(await receiverNow()).toEqual(before)
    // What was fetched is still there.
    await receiver.reopen()
    await receiver.fetch(wanted(41, 0))
    await receiver.transfer.install(meta)
    expect(await receiver.hash()).toEqual(await source.hash())
  })

  it('fails when a stranger keeps reading, and names it', async () => {
    await receiver.fetch(wanted(41, 0))
    const before = await receiverNow()
    const stranger = await connectTo(serverOf(receiver), receiver.admin.database ?? '')
    await stranger.query("SET application_name = 'psql'")
    await stranger.query('BEGIN; SELECT count(*) FROM state.items')
    await receiver.reopen({ lockTimeoutMs: 50 })
    await receiver.fetch(wanted(41, 0))
    await expect(receiver.transfer.install(meta)).rejects.toThrow(
      /psql \(process \d+\) keeps reading/,
    )
    await stranger.end()
    expect(await receiverNow()).toEqual(before)
  })

  it('ends connections of this replica that keep reading', async () => {
    await receiver.fetch(wanted(41, 0))
    const reader = await receiver.database.postgres.connect('a long reader')
    await reader.query('BEGIN; SELECT count(*) FROM state.items')
    await receiver.reopen({ lockTimeoutMs: 50 })
    await receiver.fetch(wanted(41, 0))
    await receiver.transfer.install(meta)
    expect(await receiver.hash()).toEqual(await source.hash())
    await expect(reader.query('SELECT 1')).rejects.toThrow()
  })

  it('does not disturb a hash that was begun before', async () => {
    await receiver.fetch(wanted(41, 0))
    const before = await receiver.hash()
    const hashing = await receiver.database.postgres.connect('hashing')
    const snapshot = await openSnapshot(hashing)
    const installed = receiver.transfer.install(meta)
    const waiting = `SELECT 1 FROM pg_locks WHERE NOT granted`
    await until(async () => (await receiver.admin.query(waiting)).rowCount === 1)
    expect((await hashSnapshot(snapshot)).hashes).toEqual(before)
    await closeSnapshot(snapshot)
    await installed
    expect(await receiver.hash()).toEqual(await source.hash())
  })

  it('waits for a reader that ends', async () => {
    await receiver.fetch(wanted(41, 0))
    const reader = await receiver.database.postgres.connect('a reader')
    await reader.query('BEGIN; SELECT count(*) FROM state.items')
    const installed = receiver.transfer.install(meta)
    const waiting = `SELECT 1 FROM pg_locks WHERE NOT granted`
    await until(async () => (await receiver.admin.query(waiting)).rowCount === 1)
    await reader.end()
    await installed
    expect(await receiver.hash()).toEqual(await source.hash())
  })

  it('handles foreign keys, generated columns and odd names', async () => {
    for (const { admin } of [source, receiver]) {
      await admin.query(`
        CREATE TABLE state."a ""table""" (
          id bigint PRIMARY KEY, "Up" bigint, bytes bytea, "real" float8,
          twice bigint GENERATED ALWAYS AS (id * 2) STORED);
        CREATE TABLE state.leaf (id bigint PRIMARY KEY REFERENCES state."a ""table""");
        ALTER TABLE state."a ""table""" ADD FOREIGN KEY ("Up") REFERENCES state.leaf;
        CREATE INDEX "an ""index""" ON state."a ""table""" (twice) WHERE "Up" IS NOT NULL`)
    }
    await source.admin.query(`
      INSERT INTO state."a ""table""" SELECT n, NULL, decode(md5(n::text), 'hex'), n / 3.0
        FROM generate_series(1, 50) n;
      INSERT INTO state.leaf SELECT generate_series(1, 50);
      UPDATE state."a ""table""" SET "Up" = 51 - id`)
    const before = await schemaOf(receiver)
    await receiver.fetch(wanted(41, 0))
    await receiver.transfer.install(meta)
    expect(await receiver.hash()).toEqual(await source.hash())
    expect(await schemaOf(receiver)).toEqual(before)
  })

  it('of rows that a constraint forbids changes nothing', async () => {
    await receiver.admin.query(
      'ALTER TABLE state.sellers ADD CONSTRAINT few CHECK (up < 3) NOT VALID',
    )
    await receiver.fetch(wanted(41, 0))
    const before = await receiverNow()
    await expect(receiver.transfer.install(meta)).rejects.toThrow('few')
    expect(await receiverNow()).toEqual(before)
  })

  it('ends an export of the state that it replaces', async () => {
    await receiver.serve()
    await receiver.fetch(wanted(41, 0))
    // So slow that it would never end, and never ended for keeping a lock.
    await receiver.reopenAndServe({ bytesPerSecond: 1_000, lockTimeoutMs: 300_000 })
    await receiver.fetch(wanted(41, 0))
    const third = await open(2)
    const withdrawn = new AbortController()
    const fetched = third.fetch(wanted(7, 1), withdrawn.signal).catch(String)
    const preparing = () => receiver.transfer.progress().stateExports?.[0]?.kind === 'preparing'
    await until(preparing)
    await receiver.transfer.install(meta)
    expect(await receiver.hash()).toEqual(await source.hash())
    withdrawn.abort(new Error('withdrawn'))
    expect(await fetched).toMatch(/withdrawn|is installing|stuck/)
  })
})
