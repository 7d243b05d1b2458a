/** Fills the tables of an empty group with the rows of a backup. */
import type { Client } from 'pg'
import { beforeEach, expect, it } from 'vitest'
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
import { type RestoreBody, storedRowsId } from '../../../replication/state-machine/restore.ts'
import { SqlStateMachine } from '../../../replication/state-machine/sql-state-machine.ts'
import { emptiedDatabase, scratchPostgres } from './postgres-fixture.ts'
import { application, type Body, command, ordered } from './state-machine-fixture.ts'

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

it('a replica that was down finds the restored items in searches, too', async () => {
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
    [{ type: 'restore', backupId, tables }, 'restore'],
    [{ type: 'createItem', sellerId: 7, ...lamp, price: 5, quantity: 1 }, 'create'],
  ]
  await new Promise<void>((resolve, reject) => {
    const queue = new ApplyQueue({
      ...{ stateMachine, commands, endsBatch, clock: systemClock, hooks: {} },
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
  expect(found.ranks.map(([, , serial]) => serial)).toEqual([2, 1])
  await database.end()
})
