/** Erasing an account on a real PostgreSQL, when it has more rows and copies than one command takes. */
import type { Client } from 'pg'
import { expect, onTestFinished, test } from 'vitest'
import { customersApplication } from '../../../db-customers/application.ts'
import {
  addToCart,
  advance,
  createAccount,
  createSession,
  openPurchase,
  usd,
} from '../../../db-customers/world.fixture.ts'
import { productsApplication } from '../../../db-products/application.ts'
import { deletionCalls } from '../../../db-products/deletion/calls.ts'
import type { Postgres } from '../../../platform/postgres/postgres.ts'
import { noCommittedRows } from '../../../platform/postgres/tables/committed-rows.ts'
import type { LogIndex } from '../../../replication/replicated-log.ts'
import type { Application } from '../../../replication/state-machine/application.ts'
import { SqlStateMachine } from '../../../replication/state-machine/sql-state-machine.ts'
import { emptiedDatabase } from '../postgres/postgres-fixture.ts'
import { clock, command, ordered } from '../postgres/state-machine-fixture.ts'

export async function open(postgres: Postgres, application: unknown) {
  const client = await emptiedDatabase(postgres, 'erasure')
  onTestFinished(() => client.end())
  const machine = await SqlStateMachine.open(client, application as Application<never>)
  let index = 0
  async function applyAll(commands: readonly unknown[]) {
    const batch = ordered(index + 1, commands)
    index += commands.length
    return await machine.apply(batch as never, { index: index as LogIndex, context: undefined })
  }
  await applyAll([clock(0, 1_700_000_000_000), clock(0, 1_700_000_001_000)])
  /** All must succeed. Resolves with the value of the last. */
  async function must(...bodies: readonly object[]) {
    const results = await applyAll(bodies.map((body) => command(body as never)))
    expect(results.filter(({ outcome }) => !outcome.ok)).toEqual([])
    return (results.at(-1)?.outcome as { value: { nextCursor: string } } | undefined)?.value
  }
  /** Resolves with the cursors on the way. */
  async function toTheEnd(body: object): Promise<string[]> {
    const cursors = ['']
    do cursors.push((await must({ ...body, cursor: cursors.at(-1) }))?.nextCursor ?? '')
    while (cursors.at(-1) !== '')
    return cursors.slice(1, -1)
  }
  return { client, applyAll, must, toTheEnd }
}

export async function tablesWith(client: Client, text: string): Promise<string[]> {
  const all = await client.query(
    "SELECT tablename FROM pg_tables WHERE schemaname = 'state' ORDER BY 1",
  )
  const found: string[] = []
  for (const { tablename } of all.rows) {
    const sql = `SELECT FROM state.${tablename} AS one WHERE one::text ILIKE $1 LIMIT 1`
    if ((await client.query(sql, [`%${text}%`])).rowCount) found.push(tablename)
  }
  return found
}

const times = <T>(count: number, make: (at: number) => T): T[] =>
  Array.from({ length: count }, (_, at) => make(at))

export function erasureTests(postgres: () => Postgres): void {
  test("a buyer's name leaves all results and changes, and a repeat has no effect [A15]", async () => {
    const { client, applyAll, must, toTheEnd } = await open(postgres(), customersApplication())
    const creation = command(createAccount('Zebulon') as never)
    await applyAll([creation, command(createAccount('ZEBULON') as never)])
    await must(createAccount('Yolanda', 'seller'), createAccount('Xaver'))
    await must(...times(1_200, (at) => createSession(at.toString(16).padStart(64, '0'), 1)))
    expect(await tablesWith(client, 'zebulon')).toEqual([
      'accounts',
      'changes',
      'results',
      'usernames',
    ])

    const account = { role: 'buyer', id: 1 }
    await must({ type: 'deleteAccount', account }, { type: 'eraseAccount', account })
    expect(await toTheEnd({ type: 'eraseTraces', accounts: [account] })).toHaveLength(1)

    expect(await tablesWith(client, 'zebulon')).toEqual([])
    // The seller has the same id.
    for (const other of ['yolanda', 'xaver'])
      expect(await tablesWith(client, other)).toHaveLength(4)
    expect(await applyAll([creation])).toMatchObject([
      { replayed: true, outcome: { value: { id: 1, name: 'Deleted account' } } },
    ])
    const { rows } = await client.query('SELECT deletion FROM state.accounts ORDER BY role, id')
    expect(rows.map(({ deletion }) => deletion)).toEqual(['done', null, null])
    await must(createAccount('Zebulon'))
  })

  test('words leave all orders, and a store leaves all reservations [A15]', async () => {
    const { client, must, toTheEnd } = await open(postgres(), productsApplication('USD'))
    const item = { category: 3, serial: 1 }
    const store = { sellerId: 7, storeId: 1 }
    const goods = {
      name: 'Shoe',
      category: 3,
      keywords: [],
      condition: 'new',
      price: 1,
      quantity: 999,
    }
    const waits = { answerWithinSeconds: 60, waitSeconds: 60 }
    const zones = [{ countries: ['US'], first: 0, further: 0 }]
    await must(
      { type: 'createItem', sellerId: 7, ...goods },
      { type: 'createItem', sellerId: 7, ...goods },
      { type: 'openStore', sellerId: 7, name: 'Quokka corner', keyHash: 'a'.repeat(64), ...waits },
      { type: 'setStock', ...store, itemId: { ...item, serial: 2 }, online: 5 },
      { type: 'setShipping', sellerId: 7, zones, pickup: [{ storeId: 1, where: 'Quokka Lane' }] },
    )
    const reserve = (purchaseId: string, buyerId: number, serial = 1) => ({
      type: 'reserve',
      purchaseId,
      buyerId,
      currency: 'USD',
      lines: [{ item: { ...item, serial }, quantity: 1, ceiling: 1 }],
    })
    const cancelled = (at: number, buyerId: number, reason: string) => [
      reserve(`p${at}`, buyerId),
      { type: 'confirm', purchaseId: `p${at}`, makesOrders: true },
      { type: 'cancelOrder', orderId: at + 1, buyerId, lines: [], reason },
    ]
    await must(...times(201, (at) => cancelled(at, 4, 'Says Zebulon')).flat())
    await must(...cancelled(201, 5, 'Says Xaver'))
    const delivery = { addressId: '', country: '', pickup: [1], postage: [] }
    await must(
      { ...reserve('released', 5, 2), delivery },
      { type: 'release', purchaseId: 'released' },
      { ...reserve('collected', 5, 2), delivery },
      { type: 'confirm', purchaseId: 'collected', makesOrders: true },
      { type: 'cancelOrder', orderId: 203, sellerId: 7, lines: [], reason: 'Quokka is closed' },
    )
    const erase = async (account: object) => {
      const cursors = await toTheEnd({ type: 'eraseAccount', account })
      await toTheEnd({ type: 'eraseTraces', accounts: [account] })
      return cursors.map((cursor) => cursor[0])
    }

    await must(reserve('last', 4), { type: 'confirm', purchaseId: 'last', makesOrders: true })
    const openOrders = async (role: 'buyer' | 'seller' = 'buyer', id = 4) => {
      const source = { pool: client as never, rows: noCommittedRows }
      const request = { account: { role, id } }
      return (await deletionCalls.getOpenBusiness.answer(request, source, {} as never)).orderIds
    }
    await client.query(`
      UPDATE state.seller_orders SET is_due = id = 1, has_open_return = id IN (2, 204),
        disputes = CASE id WHEN 3 THEN '[{"state": "open"}]'::jsonb END`)
    expect(await openOrders('seller', 7)).toEqual([1, 2, 3, 204])
    await client.query(
      'UPDATE state.seller_orders SET is_due = false, has_open_return = false, disputes = NULL',
    )
    expect(await openOrders()).toEqual([204])
    expect(await openOrders('seller', 7)).toEqual([204])
    // As the copy of an order at a partner of 0.2.0, which stays open for ever.
    await client.query(`UPDATE state.seller_orders SET origin = '{}' WHERE id = 204`)
    expect(await openOrders()).toEqual([])

    expect(await tablesWith(client, 'zebulon')).toEqual(['results', 'seller_orders'])
    expect(await erase({ role: 'buyer', id: 4 })).toEqual(['o', 'o', 'o'])
    expect(await tablesWith(client, 'zebulon')).toEqual([])
    expect(await tablesWith(client, 'xaver')).toEqual(['results', 'seller_orders'])

    const withStore = ['mails', 'reservations', 'results', 'seller_orders', 'shipping', 'stores']
    expect(await tablesWith(client, 'quokka')).toEqual(withStore)
    expect(await erase({ role: 'seller', id: 7 })).toEqual(['o', 'o', 'o', 'o', 'o', 'r'])
    // That mail is the buyer's, and leaves when it is sent.
    expect(await tablesWith(client, 'quokka')).toEqual(['mails'])
  })

  test('a restore mails nothing that was under way, and repeats what products may lack [Z4]', async () => {
    const { client, must, toTheEnd } = await open(postgres(), customersApplication())
    const rowsOf = async (sql: string) => (await client.query({ text: sql, rowMode: 'array' })).rows
    const [suspended, deleted] = [1, 2].map((id) => ({ role: 'seller', id }))
    await must(createAccount('Ann'), createAccount('Sue', 'seller'), createAccount('Del', 'seller'))
    await client.query("INSERT INTO state.emails VALUES ('buyer', 1, 'ann@example.com', NULL, 1)")
    await must({ type: 'setStanding', account: suspended, decision: 'suspend', reason: 'So' })
    const [[revision] = []] = await rowsOf(
      "SELECT standing -> 'revision' FROM state.accounts WHERE standing IS NOT NULL",
    )
    await must(
      { type: 'noteStandingTold', sellerId: 1, revision },
      { type: 'deleteAccount', account: deleted },
      { type: 'eraseAccount', account: deleted },
    )
    await toTheEnd({ type: 'eraseTraces', accounts: [deleted] })
    const token = 'a'.repeat(64)
    const lines = [{ itemId: '1-1', sellerId: 1, price: usd(500), name: 'Hat' }]
    const paid = (id: string) => [
      ...[addToCart(token, '1-1'), openPurchase(token, id)],
      ...[advance(id, 'reserved', { lines }), advance(id, 'paid')],
    ]
    const refund = (refundId: string, purchaseId: string, more = {}) => [
      { type: 'openRefund', refundId, purchaseId, sellerId: 0, lines: [], restock: false, ...more },
      ...['repaid', 'completed'].map((to) => ({ type: 'advanceRefund', refundId, to })),
    ]
    await must(
      createSession(token, 1),
      ...paid('done'),
      advance('done', 'completed'),
      ...paid('open'),
    )
    const mailed = () => rowsOf("SELECT cause ->> 'about' FROM state.mails ORDER BY id")
    expect(await mailed()).toEqual([['done']])

    await must({ type: 'skipAhead', gap: 1_000, atMs: 1 })
    await must(advance('open', 'completed'), ...refund('lost', 'done', { isLost: true }))
    await must(...paid('new'), advance('new', 'completed'), ...refund('later', 'open'))
    expect(await mailed()).toEqual([['new'], ['later']])
    const sellers =
      "SELECT standing -> 'isUntold', deletion FROM state.accounts WHERE role = 'seller'"
    expect(await rowsOf(`${sellers} ORDER BY id`)).toEqual([
      [true, null],
      [null, 'erasing'],
    ])
    expect(await rowsOf('SELECT revision FROM state.emails')).toEqual([[1_001]])
  })
}
