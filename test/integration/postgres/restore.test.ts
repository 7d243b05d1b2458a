/** Fills the tables of an empty group with the rows of a backup. */
import type { Client } from 'pg'
import { beforeEach, expect, it, onTestFinished } from 'vitest'
import { customersApplication } from '../../../db-customers/application.ts'
import { productsApplication } from '../../../db-products/application.ts'
import type { ProductsCommand } from '../../../db-products/calls.ts'
import { IndexFollower } from '../../../db-products/search/follower.ts'
import { ApplyQueue } from '../../../replication/driver/apply-queue.ts'
import { defaultDriverLimits } from '../../../replication/driver/options.ts'
import { systemClock } from '../../../replication/driver/timers.ts'
import type { LogIndex } from '../../../replication/replicated-log.ts'
import type { Application, AppliedResult } from '../../../replication/state-machine/application.ts'
import { jsonCommandCodec } from '../../../replication/state-machine/command-codec.ts'
import { endsBatch } from '../../../replication/state-machine/group-commands.ts'
import {
  type RestoreBody,
  type SkipAheadBody,
  storedRowsId,
} from '../../../replication/state-machine/restore.ts'
import { SqlStateMachine } from '../../../replication/state-machine/sql-state-machine.ts'
import { emptiedDatabase, scratchPostgres } from './postgres-fixture.ts'
import { application, type Body, clock, command, ordered } from './state-machine-fixture.ts'

const postgres = scratchPostgres()

const backupId = '0123456789abcdef'
const numbered: Application<Body | RestoreBody> = {
  ...(application as Application<Body | RestoreBody>),
  schemaSql: `${application.schemaSql};
    CREATE TABLE IF NOT EXISTS state.counters (name text PRIMARY KEY, value bigint NOT NULL)`,
}
const columns = [
  { name: 'balance', type: 'bigint' },
  { name: 'kind', type: 'integer' },
  { name: 'notes', type: 'jsonb' },
  { name: 'owner', type: 'text' },
]
const counterColumns = [
  { name: 'name', type: 'text' },
  { name: 'value', type: 'bigint' },
]
const rows = [
  ['5', '0', '["a\\tb", null]', 'Ada'],
  ['9007199254740991', '1', '[]', ''],
]

let client: Client
let machine: SqlStateMachine<Body | RestoreBody>
let index = 0
beforeEach(async () => {
  client = await emptiedDatabase(postgres(), 'restored')
  machine = await SqlStateMachine.open(client, numbered)
  index = 0
  return () => client.end()
})

async function apply(body: RestoreBody, requestId: string): Promise<AppliedResult | undefined> {
  index += 1
  const batch = ordered(index, [command(body as never, { requestId, retention: 'day' })])
  const [result] = await machine.apply(batch, { index: index as LogIndex, context: undefined })
  return result
}
const store = (table: string, number: number, some: (string | null)[][]) =>
  apply({ type: 'storeRows', rows: some }, storedRowsId(backupId, table, number))
const restore = (attempt: string, sizes: { accounts: number; counters: number }) =>
  apply(
    {
      type: 'restore',
      backupId,
      tables: [
        { name: 'accounts', columns, rows: sizes.accounts },
        { name: 'counters', columns: counterColumns, rows: sizes.counters },
      ],
    },
    attempt,
  )
const stored = async () =>
  (await client.query('SELECT balance, kind, notes, owner FROM state.accounts ORDER BY kind')).rows

it('shows nothing until all rows are there, and then all of them, once', async () => {
  await store('accounts', 0, rows.slice(0, 1))
  await store('accounts', 0, rows.slice(0, 1))
  const refused = await restore('first', { accounts: 2, counters: 1 })
  expect(refused?.outcome).toMatchObject({ ok: false, message: expect.stringContaining('1 rows') })
  expect(await stored()).toEqual([])

  await store('accounts', 1, rows.slice(1))
  await store('counters', 0, [['item', '2']])
  expect((await restore('second', { accounts: 2, counters: 1 }))?.outcome.ok).toBe(true)
  expect(await stored()).toEqual([
    { balance: 5, kind: 0, notes: ['a\tb', null], owner: 'Ada' },
    { balance: 9_007_199_254_740_991, kind: 1, notes: [], owner: '' },
  ])
  const left = await client.query('SELECT request_id FROM state.results ORDER BY request_id')
  expect(left.rows.map(({ request_id: id }) => id)).toEqual(['first', 'second'])

  const again = await restore('third', { accounts: 2, counters: 1 })
  expect(again?.outcome).toMatchObject({ ok: false, code: 'FORBIDDEN' })
  expect(await stored()).toHaveLength(2)
})

it('stores no outcome if only this replica cannot write, because the others go on', async () => {
  await store('accounts', 0, rows)
  await client.query(`
    CREATE FUNCTION state.fail() RETURNS trigger LANGUAGE plpgsql
      AS 'BEGIN RAISE insufficient_privilege; END';
    CREATE TRIGGER protected BEFORE INSERT ON state.accounts EXECUTE FUNCTION state.fail()`)
  await expect(restore('first', { accounts: 2, counters: 0 })).rejects.toMatchObject({
    code: '42501',
  })
})

it('refuses rows that do not fit, and goes on', async () => {
  await store('accounts', 0, [['five', '0', '[]', 'Ada']])
  const refused = await restore('first', { accounts: 1, counters: 0 })
  expect(refused?.outcome).toMatchObject({ ok: false, code: 'INVALID_ARGUMENT' })
  expect(await stored()).toEqual([])
  index += 1
  const add = command({ type: 'add', owner: 'Bob', amount: 1 })
  const position = { index: index as LogIndex, context: undefined }
  expect((await machine.apply(ordered(index, [add]), position))[0]?.outcome.ok).toBe(true)
})

it('a replica that was down finds the restored items in searches, and those after the gap', async () => {
  type Any = ProductsCommand | RestoreBody
  const database = await emptiedDatabase(postgres(), 'products')
  const products = productsApplication('USD') as Application<Any>
  const stateMachine = await SqlStateMachine.open(database, products)
  const follower = new IndexFollower({ pool: database as never, rows: stateMachine.committedRows })
  expect((await follower.catchUp()).lastSerial).toBe(0)
  const commands = jsonCommandCodec<Any>()
  const names = 'serial category seller_id price quantity held up down version created_at_ms'
  const itemColumns = [
    ...names.split(' ').map((name) => ({ name, type: 'bigint' })),
    ...['name', 'condition'].map((name) => ({ name, type: 'text' })),
    { name: 'keywords', type: 'jsonb' },
    { name: 'is_removed', type: 'boolean' },
  ]
  const item = [...'1 4 7 5 1 0 0 0 1 1'.split(' '), 'Lamp', 'new', '["desk"]', 'f']
  const tables = [
    { name: 'items', columns: itemColumns, rows: 1 },
    { name: 'counters', columns: counterColumns, rows: 1 },
  ]
  const lamp = { name: 'Lamp', category: 4, keywords: ['desk'], condition: 'new' as const }
  const missed: [Any, requestId: string][] = [
    [{ type: 'storeRows', rows: [item] }, storedRowsId(backupId, 'items', 0)],
    [{ type: 'storeRows', rows: [['item_serial', '1']] }, storedRowsId(backupId, 'counters', 0)],
    [{ type: 'restore', backupId, gap: 5e9, tables }, 'restore'],
    [{ type: 'createItem', sellerId: 7, ...lamp, price: 5, quantity: 1 }, 'create'],
  ]
  await new Promise<void>((resolve, reject) => {
    const queue = new ApplyQueue({
      stateMachine,
      commands,
      endsBatch,
      clock: systemClock,
      hooks: {},
      limits: defaultDriverLimits,
      appliedIndex: 0 as LogIndex,
      onApplied: (batch) => batch.index === missed.length && resolve(),
      onFailed: reject,
    })
    queue.push(
      missed.map(([body, requestId], place) => ({
        index: (place + 1) as LogIndex,
        commands: [
          {
            proposal: undefined,
            payload: commands.encode({ ...command(body as never, { requestId }), body }),
          },
        ],
        context: undefined,
      })),
    )
  })
  const found = (await follower.catchUp()).find(['lamp'], {
    sort: 'best',
    filters: {},
    after: undefined,
    count: 9,
  })
  expect(found.ranks.map(([, , serial]) => serial)).toEqual([100_000_000_002, 1])
  const { rows: versions } = await database.query('SELECT version FROM state.items ORDER BY serial')
  expect(versions).toEqual([{ version: 5_000_000_001 }, { version: 1 }])
  await database.end()
})

/** A group of the marketplace, and a function that applies commands to it one by one. */
async function groupOf<Own extends { readonly type: string }>(group: Application<Own>) {
  const database = await emptiedDatabase(postgres(), 'marketplace')
  onTestFinished(() => database.end())
  const stateMachine = await SqlStateMachine.open(database, group)
  const must = async (...bodies: (Own | RestoreBody | SkipAheadBody | number)[]) => {
    for (const body of bodies) {
      index += 1
      const one = typeof body === 'number' ? clock(0, body) : command(body as never)
      const position = { index: index as LogIndex, context: undefined }
      const [result] = await stateMachine.apply(ordered(index, [one]) as never, position)
      expect(result?.outcome).toMatchObject({ ok: true })
    }
  }
  return { must, select: async (sql: string) => (await database.query(sql)).rows }
}

const noonMs = 1_700_000_000_000
const dayMs = 86_400_000
const thing = { sellerId: 1, name: 'Pen', category: 7, condition: 'new', price: 2 } as const
const putUp = { type: 'createItem', ...thing, keywords: [] as string[], quantity: 5 } as const

it('a group that the backup lacks leaves the gap in its own slot [H8]', async () => {
  const { must, select } = await groupOf(productsApplication('USD', 3))
  await must({ type: 'restore', backupId, gap: 1_000, tables: [] }, putUp)
  expect(await select('SELECT serial FROM state.items')).toEqual([{ serial: 3_000_001_001 }])
})

it('no time limit ends a restored order, but a report that comes again does [T14, T15]', async () => {
  const { must, select } = await groupOf(productsApplication('USD'))
  const [itemId, keyHash] = [{ category: 7, serial: 1 }, 'a'.repeat(64)]
  const store = { sellerId: 1, name: 'Corner', keyHash, answerWithinSeconds: 10, waitSeconds: 10 }
  const lines = [{ item: itemId, quantity: 2, ceiling: 2 }]
  await must(noonMs, putUp, { type: 'openStore', ...store })
  await must({ type: 'setStock', sellerId: 1, storeId: 1, itemId, online: 5 })
  for (const purchaseId of ['sold', 'held'])
    await must({ type: 'reserve', purchaseId, buyerId: 1, currency: 'USD', lines })
  await must({ type: 'confirm', purchaseId: 'sold' })
  await must({ type: 'skipAhead', gap: 1_000, atMs: noonMs + dayMs }, noonMs + dayMs)
  await must({ type: 'confirm', purchaseId: 'held' }, noonMs + 2 * dayMs)
  const orders = () => select('SELECT id, state FROM state.store_orders ORDER BY id')
  const later = { id: 1_002, state: 'offered' }
  expect(await orders()).toEqual([{ id: 1, state: 'offered' }, later])

  const handed = { lines: [{ itemId, quantity: 2, price: 0 }], order: { id: 1, offer: 7 } }
  const report = { number: 1, id: 'abcdefgh', atMs: 0, position: 0, ...handed }
  await must({
    type: 'takeReports',
    storeId: 1,
    keyHash,
    reports: [{ ...report, kind: 'hand-over' }],
  })
  expect(await orders()).toEqual([{ id: 1, state: 'delivered' }, later])
})

it('a review waits a day for a person, and accounts leave the gap', async () => {
  const { must, select } = await groupOf(customersApplication())
  await select(`
    INSERT INTO state.purchases (id, serial, buyer_id, token_hash, state, lines, total, card_last4,
      transitions, stepped_at_ms, claim, claimed_by, claim_expires_at_ms)
    SELECT state, 1, 1, '', state, '[]', '{}', '', '[]', 1, 1, '', 2
    FROM unnest('{paid, review}'::text[]) AS state`)
  await must({ type: 'skipAhead', gap: 1_000, atMs: noonMs })
  const ends = await select('SELECT claim_expires_at_ms AS at FROM state.purchases ORDER BY id')
  expect(ends).toEqual([{ at: 2 }, { at: noonMs + dayMs }])
  const counted = await select('SELECT name FROM state.counters WHERE value = 1000 ORDER BY name')
  expect(counted.map(({ name }) => name)).toEqual(['buyer', 'purchase', 'refund', 'seller'])
})
