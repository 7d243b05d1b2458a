import * as fc from 'fast-check'
import { afterAll, beforeAll, beforeEach, describe, expect, it } from 'vitest'
import type { Client } from 'pg'
import { RowCache } from '../../../platform/postgres/tables/committed-rows.ts'
import { SqlTableSession, WrongGuess } from '../../../platform/postgres/tables/table-session.ts'
import type { Statement } from '../../../platform/postgres/tables/table-sql.ts'
import {
  defineTable,
  jsonb,
  nullable,
  type RowOf,
} from '../../../platform/postgres/tables/tables.ts'
import { freshDatabase, Places } from './postgres-fixture.ts'

const things = defineTable({
  name: 'things',
  key: ['id', 'place'],
  columns: {
    id: 'text',
    place: 'integer',
    n: nullable('bigint'),
    on: 'boolean',
    doc: jsonb<unknown>(),
    raw: nullable('bytea'),
  },
})

type ThingRow = RowOf<typeof things>

const tags = defineTable({
  name: 'tags',
  key: ['tag'],
  columns: { tag: 'text' },
})

const places = new Places()
let client: Client
let statements: string[] = []

beforeAll(async () => {
  client = await freshDatabase(await places.scratch())
  await client.query(`
    CREATE TABLE things (id text COLLATE "C", place integer, n bigint, "on" boolean NOT NULL,
                         doc jsonb, raw bytea, PRIMARY KEY (id, place));
    CREATE TABLE tags (tag text COLLATE "C" PRIMARY KEY);
    CREATE TABLE position AS SELECT true AS one, 0 AS at`)
  const query = client.query.bind(client) as (...parts: unknown[]) => Promise<unknown>
  client.query = ((...parts: unknown[]) => {
    const [first] = parts as [string | { text: string }]
    statements.push(typeof first === 'string' ? first : first.text)
    return query(...parts)
  }) as typeof client.query
})
afterAll(async () => {
  await client.end()
  await places.clean()
})
beforeEach(async () => {
  await client.query('TRUNCATE things, tags; UPDATE position SET at = 0')
  statements = []
})

const nothing = { text: 'SELECT', values: [] }
const session = () => new SqlTableSession(client, new RowCache())
const thing = (id: string, place: number, doc: unknown = null): ThingRow => ({
  id,
  place,
  doc,
  n: 7,
  on: true,
  raw: null,
})

/** Commands carry no NUL and no half surrogate pairs. */
const text = fc.string({ unit: 'binary' }).map((value) => value.replaceAll('\0', ''))
const json = fc.jsonValue({ stringUnit: 'binary' }).map((value) => {
  return JSON.parse(JSON.stringify(value).replaceAll('\\u0000', '')) as unknown
})
const rows = fc.uniqueArray(
  fc.record({
    id: text,
    place: fc.integer({ min: -(2 ** 31), max: 2 ** 31 - 1 }),
    n: fc.option(fc.maxSafeInteger()),
    on: fc.boolean(),
    doc: json,
    raw: fc.option(fc.uint8Array({ maxLength: 20 })),
  }),
  { selector: ({ id, place }) => `${id}\0${place}`, maxLength: 12 },
)

describe('a table session', () => {
  it('returns the same from memory as from the database', async () => {
    await fc.assert(
      fc.property(rows, async (written) => {
        await client.query('TRUNCATE things')
        const first = session()
        for (const row of written) first.put(things, row)
        const cached = await Promise.all(written.map((key) => first.get(things, key)))
        await first.commit(nothing)
        const second = session()
        await second.prefetch(things, written)
        const loaded = await Promise.all(written.map((key) => second.get(things, key)))
        expect(loaded).toEqual(cached)
        // toEqual ignores the order of keys, but other code may depend on it.
        expect(JSON.stringify(loaded)).toBe(JSON.stringify(cached))
      }),
      { numRuns: 60 },
    )
  })

  it('needs one statement per table to read and one for all to write', async () => {
    const one = session()
    const keys = Array.from({ length: 50 }, (_, at) => ({ id: `${at % 5}`, place: at }))
    await Promise.all([
      one.prefetch(things, keys),
      one.prefetch(tags, [{ tag: 'a' }, { tag: 'b' }, { tag: 'a' }]),
    ])
    for (const { id, place } of keys) {
      expect(await one.get(things, { id, place })).toBeUndefined()
      one.put(things, thing(id, place))
    }
    one.put(tags, { tag: 'a' })
    one.remove(tags, { tag: 'b' })
    await one.commit(nothing)
    expect(statements).toHaveLength(3)
    const { rows: counts } = await client.query(
      'SELECT (SELECT count(*) FROM things) AS things, (SELECT count(*) FROM tags) AS tags',
    )
    expect(counts).toEqual([{ things: 50, tags: 1 }])
  })

  it('replaces and removes rows', async () => {
    const before = session()
    for (const at of [1, 2, 3]) before.put(things, thing('a', at, { at }))
    before.put(tags, { tag: 'kept' })
    await before.commit(nothing)
    const one = session()
    one.put(things, thing('a', 1, 'new'))
    one.remove(things, { id: 'a', place: 2 })
    one.remove(things, { id: 'not there', place: 2 })
    one.put(things, thing('a', 4))
    one.remove(things, { id: 'a', place: 4 })
    one.put(tags, { tag: 'kept' })
    expect(await one.get(things, { id: 'a', place: 2 })).toBeUndefined()
    await one.commit(nothing)
    const { rows: left } = await client.query('SELECT place, doc FROM things ORDER BY place')
    expect(left).toEqual([
      { place: 1, doc: 'new' },
      { place: 3, doc: { at: 3 } },
    ])
  })

  it('writes large rows in several statements, all or none', async () => {
    const large = Array.from({ length: 5 }, (_, at) => thing('a', at, 'x'.repeat(1_000_000)))
    const write = async (last: Statement) => {
      const one = session()
      for (const row of large) one.put(things, row)
      await one.commit(last)
    }
    await expect(write({ text: 'SELECT 1 / $1::int', values: [0] })).rejects.toThrow('zero')
    expect((await client.query('SELECT place FROM things')).rows).toEqual([])
    statements = []
    await write(nothing)
    expect(statements.filter((text) => text.includes('INSERT')).length).toBe(3)
    expect((await client.query('SELECT * FROM things ORDER BY place')).rows).toEqual(large)
  })

  it('sends a large value only if the database has another', async () => {
    const [long, other] = [{ text: 'x'.repeat(5_000) }, { text: 'y'.repeat(5_000) }]
    const keys = [0, 1, 2, 3, 4].map((place) => ({ id: 'a', place }))
    const before = session()
    for (const { place } of keys) before.put(things, thing('a', place, long))
    await before.commit(nothing)
    const one = session()
    await one.prefetch(things, keys)
    const put = (place: number, doc: object, n = 8) =>
      one.put(things, { ...thing('a', place, { ...doc }), n })
    put(0, long)
    put(1, other)
    put(1, other, 9)
    one.remove(things, { id: 'a', place: 2 })
    put(3, other)
    await one.select('SELECT')
    put(2, long)
    put(3, long)
    one.beginCommand()
    put(4, other)
    await one.undoCommand()
    put(4, long)
    await one.commit(nothing)
    expect(statements.filter((text) => /"on" = given."on", "raw"/.test(text)).length).toBe(2)
    expect((await client.query('SELECT n, doc FROM things ORDER BY place')).rows).toEqual(
      [long, other, long, long, long].map((doc, place) => ({ doc, n: place === 1 ? 9 : 8 })),
    )
  })

  it('sends only the values that have changed, if the rows are many', async () => {
    const rows = Array.from({ length: 300 }, (_, place) => thing('a', place, { place }))
    const before = session()
    for (const row of rows) before.put(things, row)
    await before.commit(nothing)
    const one = session()
    await one.prefetch(things, rows)
    const changes = [{}, { n: null }, { on: false, doc: [1], raw: Buffer.from([1, 2]) }]
    const changed = [...rows.map((row) => ({ ...row, ...changes[row.place % 3] })), thing('b', 0)]
    for (const row of changed) one.put(things, row)
    statements = []
    await one.commit(nothing)
    expect(statements.join()).toContain('UPDATE things t SET "n" = given."n" FROM')
    expect((await client.query('SELECT * FROM things ORDER BY id, place')).rows).toEqual(changed)
  })

  it('drops its rows when it holds too many, and then reads no older ones', async () => {
    const committed = new RowCache()
    const before = new SqlTableSession(client, committed)
    before.put(things, thing('a', 0, 'old'))
    await before.commit(nothing)
    // Only cached, which spares the database 50 MB.
    committed.set(things, 'large\x000', thing('large', 0), 50 * 2 ** 20)
    const one = new SqlTableSession(client, committed)
    one.put(things, thing('a', 0, 'new'))
    statements = []
    await one.makeRoom()
    expect(statements).toEqual([])
    expect(await one.get(things, { id: 'large', place: 0 })).toBeDefined()
    await one.makeRoom()
    expect(await one.get(things, { id: 'large', place: 0 })).toBeUndefined()
    expect(await one.get(things, { id: 'a', place: 0 })).toMatchObject({ doc: 'new' })
    await one.commit(nothing)
  })

  it('writes nothing when any statement fails', async () => {
    for (const withSql of [false, true]) {
      const one = session()
      one.put(tags, { tag: 'a' })
      if (withSql) await one.execute(`INSERT INTO tags VALUES ('b')`)
      one.put(tags, { tag: 'c' })
      await expect(one.commit({ text: 'SELECT 1 / $1::int', values: [0] })).rejects.toThrow('zero')
      expect((await client.query('SELECT * FROM tags')).rows).toEqual([])
    }
  })
})

describe('a session that guesses', () => {
  const move = { text: 'UPDATE position SET at = $1::integer WHERE one', values: [1] }
  const long = 'x'.repeat(3_000)
  const all = async () =>
    (
      await client.query(`SELECT (SELECT at FROM position), (SELECT array_agg(tag) FROM tags) AS tags,
        (SELECT json_object_agg(id, n) FROM things) AS things`)
    ).rows[0]

  /** It inserts, updates and deletes, and takes a tag and a thing for new. */
  async function guessing(tag: string, id: string, committed = new RowCache()) {
    const before = new SqlTableSession(client, committed)
    before.put(things, thing('changed', 0, long))
    before.put(things, thing('removed', 0))
    await before.commit(nothing)
    await client.query(`INSERT INTO tags VALUES ('old');
      INSERT INTO things (id, place, n, "on") VALUES ('old', 0, 7, true)`)
    statements = []
    const one = new SqlTableSession(client, committed)
    one.allowGuesses()
    await one.prefetch(tags, [{ tag }], 'new')
    await one.prefetch(things, [{ id, place: 0 }], 'new')
    expect(await one.get(tags, { tag })).toBeUndefined()
    const changed = await one.get(things, { id: 'changed', place: 0 })
    one.put(things, { ...(changed as ThingRow), n: 8 })
    one.remove(things, { id: 'removed', place: 0 })
    one.put(things, { ...thing(id, 0), n: 9 })
    return one
  }

  const ways: Record<string, (one: SqlTableSession) => Promise<unknown>> = {
    'one statement': (one) => one.commit(move),
    'several statements': (one) => {
      for (const id of ['a', 'b']) one.put(things, thing(id, 0, long.repeat(500)))
      return one.commit(move)
    },
    'SQL that deletes the rows': async (one) => {
      await one.execute('DELETE FROM tags')
      await one.commit(move)
    },
    'SQL whose error is ignored': async (one) => {
      await one.select('SELECT').catch(() => undefined)
      await one.commit(move)
    },
  }

  it('needs a single statement if it is right', async () => {
    await (await guessing('new', 'new')).commit(move)
    expect(statements).toHaveLength(1)
    expect(await all()).toEqual({ at: 1, tags: ['old'], things: { old: 7, changed: 8, new: 9 } })
  })

  describe.each(Object.entries(ways))('with %s', (_name, end) => {
    it('commits if it is right', async () => {
      await end(await guessing('new', 'new'))
      expect(await all()).toMatchObject({ at: 1, things: { old: 7, changed: 8, new: 9 } })
    })

    it.each([
      ['old', 'new'],
      ['new', 'old'],
    ])('writes and caches nothing if it takes %s and %s for new', async (tag, id) => {
      const committed = new RowCache()
      const one = await guessing(tag, id, committed)
      await expect(end(one)).rejects.toThrow(WrongGuess)
      expect(await one.abandon()).toBe(true)
      const rows = { old: 7, changed: 7, removed: 7 }
      expect(await all()).toEqual({ at: 0, tags: ['old'], things: rows })
      expect(committed.find(tags, { tag })).toBeUndefined()
      expect(committed.find(things, { id, place: 0 })).toBeUndefined()
    })
  })

  it('asks once it is in a transaction, which could not check a guess', async () => {
    await client.query(`INSERT INTO tags VALUES ('old')`)
    const one = session()
    one.allowGuesses()
    await one.execute('SELECT')
    await one.prefetch(tags, [{ tag: 'old' }], 'new')
    expect(await one.get(tags, { tag: 'old' })).toEqual({ tag: 'old' })
    await one.commit(move)
  })
})
