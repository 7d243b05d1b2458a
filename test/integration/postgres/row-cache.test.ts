/** Table sessions that share cached rows must see exactly what the database holds. */
import * as fc from 'fast-check'
import type { Client } from 'pg'
import { afterAll, beforeAll, beforeEach, expect, test } from 'vitest'
import { fittingSql, RowCache } from '../../../platform/postgres/tables/committed-rows.ts'
import { SelectedRows } from '../../../platform/postgres/tables/selected-rows.ts'
import { SqlTableSession } from '../../../platform/postgres/tables/table-session.ts'
import { defineTable } from '../../../platform/postgres/tables/tables.ts'
import { freshDatabase, Places } from './postgres-fixture.ts'

const columns = { id: 'integer', n: 'bigint' } as const
const counts = defineTable({ name: 'counts', key: ['id'], columns })
const others = defineTable({ name: 'others', key: ['id'], columns })
const once = defineTable({ name: 'once', key: ['id'], columns, isReadOnce: true })
const tables = [counts, others, once]

const places = new Places()
let client: Client
let statements = 0

beforeAll(async () => {
  client = await freshDatabase(await places.scratch())
  for (const { name } of tables) {
    await client.query(`CREATE TABLE ${name} (id integer PRIMARY KEY, n bigint)`)
  }
  const query = client.query.bind(client) as (...parts: unknown[]) => Promise<unknown>
  client.query = ((...parts: unknown[]) => {
    statements += 1
    return query(...parts)
  }) as typeof client.query
})
afterAll(async () => {
  await client.end()
  await places.clean()
})
beforeEach(async () => {
  await client.query('TRUNCATE counts, others, once')
})

const nothing = { text: 'SELECT', values: [] }

const table = fc.constantFrom(...tables)
const id = fc.integer({ min: 0, max: 4 })
const step = fc.oneof(
  { weight: 4, arbitrary: fc.record({ kind: fc.constant('get' as const), table, id }) },
  { weight: 4, arbitrary: fc.record({ kind: fc.constant('add' as const), table, id }) },
  { weight: 2, arbitrary: fc.record({ kind: fc.constant('remove' as const), table, id }) },
  { weight: 1, arbitrary: fc.record({ kind: fc.constant('sum' as const), table }) },
  {
    weight: 1,
    arbitrary: fc.record({ kind: fc.constant('double' as const), table, isDeclared: fc.boolean() }),
  },
)
const command = fc.record({ steps: fc.array(step, { maxLength: 4 }), isKept: fc.boolean() })
const batches = fc.array(fc.array(command, { maxLength: 4 }), { maxLength: 6 })

type Step = typeof step extends fc.Arbitrary<infer T> ? T : never
/** By table, what each row counts. */
type Model = Map<string, Map<number, number>>

const copyOf = (model: Model): Model =>
  new Map([...model].map(([name, rows]) => [name, new Map(rows)]))

/** Performs a step on the session and the model, and compares them. */
async function take(session: SqlTableSession, model: Model, one: Step): Promise<void> {
  const { name } = one.table
  const rows = model.get(name) ?? new Map<number, number>()
  model.set(name, rows)
  switch (one.kind) {
    case 'get':
    case 'add': {
      const found = await session.get(one.table, { id: one.id })
      expect(found?.n).toBe(rows.get(one.id))
      if (one.kind === 'get') return
      const n = (found?.n ?? 0) + 1
      session.put(one.table, { id: one.id, n })
      rows.set(one.id, n)
      return
    }
    case 'remove':
      session.remove(one.table, { id: one.id })
      rows.delete(one.id)
      return
    case 'sum': {
      const [first] = (await session.select(`SELECT sum(n)::bigint AS n FROM ${name}`)).rows
      const sum = [...rows.values()].reduce((total, n) => total + n, 0)
      expect(first?.n ?? 0).toBe(sum)
      return
    }
    case 'double': {
      const changes = one.isDeclared ? [one.table] : undefined
      await session.execute(`UPDATE ${name} SET n = n * 2`, [], changes)
      for (const [key, n] of rows) rows.set(key, n * 2)
    }
  }
}

test('every batch sees what the database holds', async () => {
  const property = fc.property(batches, fc.integer({ min: 1, max: 6 }), async (all, rowsMax) => {
    await client.query('TRUNCATE counts, others, once')
    const committed = new RowCache(rowsMax)
    let model: Model = new Map()
    for (const batch of all) {
      const session = new SqlTableSession(client, committed)
      for (const { steps, isKept } of batch) {
        session.beginCommand()
        const before = copyOf(model)
        for (const one of steps) await take(session, model, one)
        if (isKept) session.keepCommand()
        else {
          await session.undoCommand()
          model = before
        }
      }
      await session.commit(nothing)
      for (const each of tables) {
        const { rows } = await client.query(`SELECT id, n FROM ${each.name}`)
        const held = new Map(rows.map((row) => [row.id, row.n]))
        expect(held).toEqual(model.get(each.name) ?? new Map())
        for (let key = 0; key < 5; key += 1) {
          const known = committed.find(each, { id: key })
          if (known !== undefined) expect(known.row?.n).toBe(held.get(key))
        }
      }
    }
  })
  await fc.assert(property, { numRuns: 100 })
})

test('rows that queries have selected are those of the last commit, whenever they arrive', async () => {
  let found = 0
  const arriving = fc.iterator(fc.constantFrom(0, 0, 0, 4), { minLength: Infinity })
  const property = fc.property(fc.scheduler(), arriving, batches, async (scheduler, some, all) => {
    await client.query('TRUNCATE counts, others, once')
    const [committed, selected] = [new RowCache(), new SelectedRows()]
    let model: Model = new Map()
    let visible = copyOf(model)
    const isSelected = scheduler.scheduleFunction(async () => {})
    const queriesGoOn = async () => {
      for (const each of [counts, others]) {
        const rows = [...(visible.get(each.name) ?? [])].map(([id, n]) => ({ id, n }))
        void selected.keep(each, 'brief', () => isSelected().then(() => rows))
        await scheduler.waitNext(Math.min(scheduler.count(), some.next().value ?? 0))
        for (let id = 0; id < 5; id += 1) {
          const kept = selected.find(each, { id }, 'brief')
          if (kept === undefined) continue
          found += 1
          expect(kept.row?.n).toBe(visible.get(each.name)?.get(id))
          expect(selected.find(each, { id }, 'whole')).toBeUndefined()
        }
      }
    }
    for (const batch of all) {
      const session = new SqlTableSession(client, committed, selected)
      for (const { steps, isKept } of batch) {
        session.beginCommand()
        const before = copyOf(model)
        for (const one of steps) await take(session, model, one).then(queriesGoOn)
        if (isKept) session.keepCommand()
        else {
          await session.undoCommand()
          model = before
        }
      }
      if (batch.length === 3) {
        await session.abandon()
        model = copyOf(visible)
      } else await session.commit(nothing)
      visible = copyOf(model)
      await queriesGoOn()
    }
  })
  await fc.assert(property, { numRuns: 100 })
  expect(found).toBeGreaterThan(100)
})

test('a batch does not read again what an earlier batch has read or written', async () => {
  const committed = new RowCache()
  const first = new SqlTableSession(client, committed)
  first.put(counts, { id: 1, n: 1 })
  expect(await first.get(others, { id: 2 })).toBeUndefined()
  await first.commit(nothing)

  const second = new SqlTableSession(client, committed)
  statements = 0
  await second.prefetch(counts, [{ id: 1 }])
  expect(await second.get(counts, { id: 1 })).toEqual({ id: 1, n: 1 })
  expect(await second.get(others, { id: 2 })).toBeUndefined()
  expect(statements).toBe(0)
  second.put(counts, { id: 1, n: 2 })
  expect(committed.find(counts, { id: 1 })?.row).toEqual({ id: 1, n: 1 })
  await second.commit(nothing)
  expect(statements).toBe(1)
  expect(committed.find(counts, { id: 1 })?.row).toEqual({ id: 1, n: 2 })
})

test('rows beyond the limit, and of tables that are read once, are not kept', () => {
  const committed = new RowCache(2)
  for (const key of [1, 2, 3]) {
    for (const each of tables) committed.set(each, `${key}`, { id: key, n: 0 })
  }
  expect([1, 2, 3].map((key) => committed.find(counts, { id: key }) === undefined)).toEqual([
    true,
    false,
    false,
  ])
  expect(committed.find(once, { id: 3 })).toBeUndefined()
  committed.clearTable(counts)
  expect(committed.find(counts, { id: 3 })).toBeUndefined()
  expect(committed.find(others, { id: 3 })).toBeDefined()
})

test('beyond the limit in bytes, the largest table loses its oldest rows', () => {
  const committed = new RowCache(100, 1_000)
  committed.set(others, '1', { id: 1, n: 0 }, 100)
  for (const id of [1, 2, 2, 3, 4]) committed.set(counts, `${id}`, { id, n: 0 }, 300)
  const kept = () => [1, 2, 3, 4].filter((id) => committed.find(counts, { id }) !== undefined)
  expect(kept()).toEqual([2, 3, 4])
  expect(committed.find(others, { id: 1 })).toBeDefined()
  committed.clearTable(counts)
  for (const id of [1, 2, 3]) committed.set(counts, `${id}`, { id, n: 0 }, 300)
  expect(kept()).toEqual([1, 2, 3])
})

test.each([
  [10, [5, 4, 3, 2, 1]],
  [1_100_000, [5, 4]],
  [9_000_000, [5]],
])('of five rows with %i bytes, PostgreSQL sends %j and counts all', async (bytes, ids) => {
  const five = 'SELECT generate_series(1, 5) AS id'
  const { rows } = await client.query(fittingSql(five, { bytes: `${bytes}`, order: 'id DESC' }))
  expect(rows.map(({ id, found }) => [id, Number(found)])).toEqual(ids.map((id) => [id, 5]))
})
