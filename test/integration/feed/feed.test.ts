/** The feed of the products group in real databases, without a protocol: two replicas, one log. */
import type { Client, QueryConfig } from 'pg'
import { afterEach, expect, it, vi } from 'vitest'
import { memberId } from '../../../common/member.ts'
import { pick, type Random, seededRandom } from '../../../common/random.ts'
import { productsApplication } from '../../../db-products/application.ts'
import type { ProductsCommand } from '../../../db-products/calls.ts'
import { productsFeed } from '../../../db-products/feed.ts'
import {
  noCommittedRows,
  type ReadSource,
} from '../../../platform/postgres/tables/committed-rows.ts'
import { rowBytes } from '../../../platform/postgres/tables/row-bytes.ts'
import { type Feed, usuallyKept } from '../../../replication/feed/feed.ts'
import { type Change, type PageQuery, readPage } from '../../../replication/feed/page.ts'
import type { LogIndex } from '../../../replication/replicated-log.ts'
import type { Application, Command } from '../../../replication/state-machine/application.ts'
import {
  clockCommand,
  type GroupBody,
  upgradeCommand,
} from '../../../replication/state-machine/group-commands.ts'
import type { RestoreBody } from '../../../replication/state-machine/restore.ts'
import { SqlStateMachine } from '../../../replication/state-machine/sql-state-machine.ts'
import { stateHash } from '../../../replication/state-machine/state-hash.ts'
import { stateVersion } from '../../../replication/state-machine/versions.ts'
import { emptiedDatabase, scratchPostgres } from '../postgres/postgres-fixture.ts'
import { command, ordered } from '../postgres/state-machine-fixture.ts'

type Body = ProductsCommand | RestoreBody
type Any = Command<Body | GroupBody>

const postgres = scratchPostgres()
const clients: Client[] = []
afterEach(() => Promise.all(clients.splice(0).map((client) => client.end())))

const { kinds } = productsFeed('USD')
const startMs = 1_800_000_000_000
const clock = (afterMs: number) => clockCommand(memberId(0), startMs + afterMs)
const write = (body: Body): Any => ({ ...command(body as never), body })
const newClient = (id: string) => write({ type: 'putClient', id, isNew: true, fields: '{}' })

async function openReplica(limits: Partial<Feed['kept']> = {}) {
  const kept = { ...usuallyKept, ...limits }
  const database = await emptiedDatabase(postgres(), `replica_${clients.length}`)
  clients.push(database)
  const application = { ...productsApplication('USD'), feed: { ...productsFeed('USD'), kept } }
  const machine = await SqlStateMachine.open(database, application as Application<Body>)
  const source: ReadSource = { pool: database as never, rows: machine.committedRows }
  let applied = 0
  return {
    database,
    source,
    async apply(...commands: Any[]) {
      const batch = ordered(applied + 1, commands)
      applied += commands.length
      await machine.apply(batch, { index: applied as LogIndex, context: undefined })
    },
    read: (cursor: string, query: Partial<PageQuery> = {}, from = source) =>
      readPage(from, { cursor, withState: false, kinds, owner: undefined, limit: 1_000, ...query }),
  }
}

/** Few ids, so that things are deleted and return. Many of these commands are refused. */
function randomCommand(random: Random): Any {
  const id = (prefix: string) => `${prefix}${random.integer(1, 6)}`
  const put = { isNew: random.next() < 0.5, fields: `{"n":${random.integer(1, 1e9)}}` }
  const item = { name: 'Lamp', category: 0, price: random.integer(1, 1e9), quantity: 9 }
  const lines = [{ productId: id('p'), quantity: random.integer(0, 4) }]
  const bodies: Body[] = [
    { type: 'createItem', sellerId: random.integer(1, 2), ...item, keywords: [], condition: 'new' },
    { type: 'putClient', id: id('c'), ...put },
    { type: 'putProduct', id: id('p'), ...put, ...item },
    { type: 'putOrder', id: id('o'), ...put, clientId: 'c1', lines, deliver: random.next() < 0.05 },
    { type: 'deleteClient', id: id('c') },
    { type: 'deleteProduct', id: id('p') },
    { type: 'deleteOrder', id: id('o') },
  ]
  return write(pick([...bodies, ...bodies.slice(1, 4)], random))
}

function copyOf(changes: readonly Change[]): Map<string, unknown> {
  const copy = new Map<string, unknown>()
  for (const { kind, key, op, data } of changes) {
    if (op === 'DELETE') copy.delete(`${kind} ${key}`)
    else copy.set(`${kind} ${key}`, JSON.parse(data))
  }
  return copy
}

it.each([1, 2, 3])(
  'a reader that hops between replicas while people write misses nothing, and never goes back (seed %d)',
  async (seed) => {
    const random = seededRandom(seed)
    const [one, other] = [await openReplica(), await openReplica()]
    const writeSome = async (count: number, ...first: Any[]): Promise<void> => {
      const commands = [...first, ...Array.from({ length: count }, () => randomCommand(random))]
      if (commands.length > 0) await one.apply(...commands)
      for (const single of commands) await other.apply(single)
    }
    await writeSome(200, clock(0))
    // People also write between two statements of one page.
    const query = async (statement: object) => {
      await writeSome(random.integer(0, 1))
      return await one.database.query(statement as never)
    }
    const busy = { pool: { query } as never, rows: { find: () => undefined } }

    let page = await one.read('', { limit: 0 })
    const joinedAt = page.position
    const got: Change[] = []
    for (let pages = 0; pages < 60 || page.phase === 'STATE'; pages += 1) {
      await writeSome(random.integer(0, 2))
      const limit = random.integer(1, 8)
      page = await one.read(page.cursor, { limit }, pick([one.source, other.source, busy], random))
      expect(page.changes.length).toBeLessThanOrEqual(limit)
      got.push(...page.changes)
    }
    got.push(...(await other.read(page.cursor)).changes)

    const present = (await one.read('')).changes
    expect(copyOf(got)).toEqual(copyOf(present))
    expect(new Set(got.map(({ op }) => op))).toEqual(new Set(['ADD', 'UPDATE', 'DELETE']))
    const sql = 'SELECT kind, op, key, data, number AS position FROM state.changes ORDER BY number'
    const all: Change[] = (await one.database.query(sql)).rows
    expect(copyOf(all)).toEqual(copyOf(present))
    expect(got).toEqual(expect.arrayContaining(all.slice(joinedAt)))
    expect(got.map(({ position }) => position)).toEqual(
      got.map(({ position }) => position).sort((a, b) => a - b),
    )
    for (const { kind, key, data, position } of got.filter(({ op }) => op !== 'DELETE')) {
      expect(JSON.parse(data)).toEqual(copyOf(all.slice(0, position)).get(`${kind} ${key}`))
    }
    expect(await stateHash(one.database)).toEqual(await stateHash(other.database))
  },
)

it('a refused command, a repeated one, and one that changes nothing visible add no change', async () => {
  const replica = await openReplica()
  const first = newClient('c1')
  const same = write({ type: 'putClient', id: 'c1', isNew: false, fields: '{}' })
  await replica.apply(clock(0), first, first, newClient('c1'), same)
  expect((await replica.read('now')).position).toBe(1)
})

it.each([
  ['too many', { changes: 4 }, [7, 8, 9, 10]],
  ['too old', { forMs: 7_000 }, [6, 7, 8, 9, 10]],
  ['too large', { characters: 75 }, [8, 9, 10]],
])(
  'changes that are %s are trimmed alike, and their cursors are refused [N3]',
  async (_, kept, left) => {
    const [one, other] = [await openReplica(kept), await openReplica(kept)]
    const five = (from: number) => [0, 1, 2, 3, 4].map((more) => newClient(`c${from + more}`))
    const log = [clock(0), ...five(1), clock(5_000), ...five(6), clock(10_000)]
    await one.apply(...log)
    const cursors = []
    for (const single of log) {
      await other.apply(single)
      cursors.push(await other.read('now'))
    }
    expect(await stateHash(one.database)).toEqual(await stateHash(other.database))
    for (const { cursor, position } of cursors) {
      const reading = one.read(cursor)
      if (position + 1 < (left[0] ?? 0)) await expect(reading).rejects.toThrow('no longer kept')
      else
        expect((await reading).changes.map((one) => one.position)).toEqual(
          left.filter((n) => n > position),
        )
    }
  },
)

it('a trim between two statements of a read leaves no gap', async () => {
  const replica = await openReplica({ changes: 1 })
  await replica.apply(clock(0))
  const { cursor } = await replica.read('now')
  await replica.apply(newClient('a'), newClient('b'), newClient('c'))
  const query = async (statement: { name: string }) => {
    if (statement.name === 'changes') await replica.apply(clock(5_000))
    return await replica.database.query(statement as never)
  }
  const trimming = { pool: { query } as never, rows: { find: () => undefined } }
  await expect(replica.read(cursor, {}, trimming)).rejects.toMatchObject({ code: 'CURSOR_EXPIRED' })
})

it('begins when the group has been upgraded, with what was there before as its state', async () => {
  const replica = await openReplica()
  const old = { ...clock(0), body: { ...clock(0).body, version: 1 } }
  const lamp = { name: 'Lamp', category: 0, keywords: [], price: 1, quantity: 1 }
  await replica.apply(old, write({ type: 'createItem', sellerId: 1, condition: 'new', ...lamp }))
  await expect(replica.read('')).rejects.toMatchObject({ code: 'UNAVAILABLE' })
  await replica.apply(upgradeCommand(stateVersion), clock(5_000))
  expect((await replica.read('')).changes).toMatchObject([{ key: '0-1', position: 0 }])
})

it('a cursor from before a restore is refused [N3]', async () => {
  const replica = await openReplica()
  await replica.apply(clock(0))
  const { cursor } = await replica.read('')
  await replica.apply(write({ type: 'restore', backupId: '0'.repeat(16), tables: [] }))
  await expect(replica.read(cursor)).rejects.toThrow('from before a restore')
})

it('a page has bounded size however large its rows are, and reads few that it does not send', async () => {
  const replica = await openReplica()
  const fields = JSON.stringify({ text: 'x'.repeat(4_000) })
  const large = (_: unknown, n: number) =>
    write({ type: 'putClient', id: `c${n}`, isNew: true, fields })
  await replica.apply(clock(0))
  const before = await replica.read('now')
  await replica.apply(...Array.from({ length: 300 }, large))
  for (const start of ['', before.cursor]) {
    let rowsRead = 0
    const query = async (statement: QueryConfig) => {
      const result = await replica.database.query(statement)
      rowsRead += result.rows.length
      return result
    }
    const first = await replica.read(
      start,
      {},
      { pool: { query } as never, rows: { find: () => undefined } },
    )
    expect(first.changes.length).toBeLessThan(260)
    expect(rowsRead).toBeLessThan(280)
    expect(copyOf([...first.changes, ...(await replica.read(first.cursor)).changes]).size).toBe(300)
  }
})

const descriptionOf = (listing: number) => `${listing}`.padEnd(10_000, 'あ')

/** Listings of 100 variants with the longest description, and a command that edits all of them. */
function longListings(count: number) {
  const each = Array.from({ length: count }, (_, listing) => listing)
  const lamp = { name: 'Lamp', category: 0, keywords: [], price: 1, quantity: 1 }
  const variantsOf = (listing: number) =>
    Array.from({ length: 100 }, (_, size) => ({
      ...lamp,
      condition: 'new' as const,
      sku: '',
      handle: `lamp-${listing}`,
      options: [{ name: 'Size', value: `${size}` }],
      details: size === 0 ? { description: descriptionOf(listing) } : {},
    }))
  const edits = (keyword: string) =>
    each.map((listing) => ({
      item: { category: 0, serial: 100 * listing + 1 },
      keywords: [keyword],
    }))
  return {
    created: each.map((n) => write({ type: 'createItems', sellerId: 1, items: variantsOf(n) })),
    edit: (keyword: string) =>
      write({ type: 'editItems', sellerId: 1, picturesMaxBytes: 0, edits: edits(keyword) }),
  }
}

it('sixteen edits of a thousand long variants are applied together, and write little', async () => {
  const replica = await openReplica()
  const { created, edit } = longListings(10)
  await replica.apply(clock(0), ...created)
  const query = vi.spyOn(replica.database, 'query')
  await replica.apply(...Array.from({ length: 16 }, (_, round) => edit(`round${round}`)))
  const sent = query.mock.calls.map(([statement]) => rowBytes(statement))
  expect(Math.max(...sent)).toBeLessThan(4_000_000)
  // Each edit changes 30 MB of what readers see.
  expect(sent.reduce((sum, bytes) => sum + bytes)).toBeLessThan(16_000_000)
  const { rows } = await replica.database.query(`
    SELECT keywords, length(details ->> 'description') AS length, count(*),
           (SELECT last FROM state.feed) AS changes
    FROM state.items GROUP BY 1, 2`)
  expect(rows).toEqual([{ keywords: ['round15'], length: 10_000, count: 1_000, changes: 17_000 }])
})

it('readers get the same long texts before the upgrade and after it, also after a trim', async () => {
  const [old, upgraded] = [await openReplica({ changes: 150 }), await openReplica({ changes: 150 })]
  const { created, edit } = longListings(2)
  await old.apply({ ...clock(0), body: { ...clock(0).body, version: 14 } })
  await upgraded.apply(clock(0))
  const got: Change[][] = []
  for (const replica of [old, upgraded]) {
    await replica.apply(...created)
    const { cursor } = await replica.read('now')
    await replica.apply(edit('new'))
    let page = await replica.read(cursor, { limit: 25 })
    page = await replica.read(page.cursor, { limit: 25 })
    // It trims these 50, which are half of the first listing.
    await replica.apply(clock(5_000))
    const changes: Change[] = []
    while (page.phase === 'BEHIND') {
      page = await replica.read(page.cursor, {}, { ...replica.source, rows: noCommittedRows })
      expect(rowBytes(page.changes)).toBeLessThan(4_000_000)
      changes.push(...page.changes)
    }
    got.push(changes)
  }
  const sql = 'SELECT kind, op, key, data, number AS position FROM state.changes ORDER BY number'
  const stored: Change[] = (await old.database.query(sql)).rows
  expect(stored.length).toBe(150)
  expect(JSON.parse(stored[0]?.data ?? '').description).toBe(descriptionOf(0))
  expect(got).toEqual([stored, stored])
})
