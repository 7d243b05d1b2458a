/**
 * Orders at the portals over three products groups, with the real code of both. Calls overtake each
 * other, come again late, and portals die before and after each of them.
 */
import { setImmediate as allRest } from 'node:timers/promises'
import { expect, it } from 'vitest'
import { AppError } from '../../../common/errors.ts'
import { groupNumbers, slotStart } from '../../../common/product-groups.ts'
import { pick, seededRandom } from '../../../common/random.ts'
import { PortalOrders, type PortalsGroupClient } from '../../../db-products/api.ts'
import type { ProductsCommand } from '../../../db-products/calls.ts'
import { items } from '../../../db-products/items/tables.ts'
import { balances } from '../../../db-products/ledger/tables.ts'
import { ordersToAssignSql } from '../../../db-products/portals/assign.ts'
import { orderRevisions, orders } from '../../../db-products/portals/tables.ts'
import { reservations } from '../../../db-products/reservations/tables.ts'
import { sales } from '../../../db-products/sales/tables.ts'
import { productsService } from '../../../db-products/service.ts'
import type { PurchaseBooks } from '../../../operations/audit/checks/books.ts'
import { portalOrderFitsReservation } from '../../../operations/audit/checks/reservations.ts'
import { settlePortalOrder } from '../../../operations/settle/portal-order.ts'
import { counters } from '../../../replication/state-machine/counters.ts'
import { MemoryTables } from '../../../replication/state-machine/memory-tables.fixture.ts'
import { applyInGroup, type Carry, Group, saleTerms, upgrade } from './group.ts'
import { checkDocuments } from './money/documents.ts'
import { sumOf } from './money/expected.ts'

const unitsPutUp = 8
const products = groupNumbers(3).map((group) => `item:0-${slotStart(group) + 1}`)
const [near = '', far = '', farther = ''] = products
const options = () => ({ deadline: { atUnixMs: Date.now() + 600_000 } })
const directly: Carry = (_, effect) => effect()

async function openMarket() {
  const clock = { nowMs: 1_000 }
  const groups = groupNumbers(3).map(
    (number) =>
      new Group<ProductsCommand>({
        apply: applyInGroup(number),
        answers: {
          [ordersToAssignSql]: (tables, [key]) =>
            tables.all(orders).flatMap(({ id, client_id }) => (client_id === key ? { id } : [])),
          'due revisions': (tables, [nowMs, after]) =>
            tables
              .all(orderRevisions)
              .filter((row) => row.due_at_ms <= Number(nowMs) && row.purchase_id > String(after)),
        },
        groupTimeMs: () => clock.nowMs,
        service: (context) =>
          productsService(context, { currency: 'USD', terms: saleTerms }, number),
        complain: (problem) => expect.fail(problem),
      }),
  )
  const first = groups[0] as Group<ProductsCommand>
  await first.apply({ type: 'putClient', id: 'c', isNew: true, fields: '{}' })
  for (const [place, group] of groups.entries()) {
    upgrade(group.tables)
    const offer = { name: 'Pen', category: 0, keywords: [], price: 5, quantity: unitsPutUp }
    await group.apply({ type: 'createItem', sellerId: place + 1, condition: 'new', ...offer })
  }
  const portal = (carry = directly) =>
    new PortalOrders(
      groups.map((one) => one.clientOver<PortalsGroupClient>(carry, one.service.others?.[0])),
    )
  const books = () => {
    const ids = groups.flatMap(({ tables }) => tables.all(reservations).map((r) => r.purchase_id))
    return [...new Set(ids)].map((id) => {
      const own = <Row extends { purchase_id: string }>(rows: Row[]) =>
        rows.find(({ purchase_id }) => purchase_id === id) ?? null
      const recorded = groups.map(({ tables }) => ({
        reservation: own(tables.all(reservations)),
        order: own(tables.all(orders)),
        revision: own(tables.all(orderRevisions)),
      }))
      return { id, groups: recorded, ...clock, currency: 'USD' } as unknown as PurchaseBooks
    })
  }
  const audit = () => books().flatMap((one) => [...portalOrderFitsReservation(one)])
  /** For sale, held and sold. */
  const stock = () =>
    groups.map(({ tables }) => {
      const { quantity = 0, held = 0 } = tables.all(items)[0] ?? {}
      return [quantity, held, tables.all(sales).reduce((sum, sale) => sum + sale.quantity, 0)]
    })
  /** What the orders alone say of the stock. */
  const stockByOrders = () =>
    products.map((id) => {
      const [held = 0, sold = 0] = ['open', 'delivered'].map((state) =>
        first.tables
          .all(orders)
          .flatMap((order) => (order.state === state ? order.lines : []))
          .reduce((sum, line) => sum + (line.productId === id ? line.quantity : 0), 0),
      )
      return [unitsPutUp - held - sold, held, sold]
    })
  return { clock, groups, first, portal, books, audit, stock, stockByOrders }
}

type Market = Awaited<ReturnType<typeof openMarket>>
type Call = (portal: PortalOrders) => Promise<void>

let requests = 0
const newKey = () => ({ requestId: `request-${++requests}`, keepForADay: true })

function put(units: Record<string, number>, more: object = {}): Call {
  const lines = Object.entries(units).map(([productId, quantity]) => ({ productId, quantity }))
  const order = { id: 'o', clientId: 'c', lines, context: newKey(), ...more }
  return (portal) => portal.put(order, options())
}

function cancel(id = 'o'): Call {
  const context = newKey()
  return (portal) => portal.delete({ id, context }, options())
}

const answerOf = (call: Promise<void>): Promise<string> =>
  call.then(
    () => 'OK',
    (error) =>
      error instanceof AppError ? `${error.code} ${error.message}` : Promise.reject(error),
  )

async function expectSettled(market: Market): Promise<void> {
  market.clock.nowMs += 20_000
  expect(await market.portal().finishDue(options)).toEqual([])
  expect(market.first.tables.all(orderRevisions)).toEqual([])
  expect(market.audit()).toEqual([])
  expect(market.stock()).toEqual(market.stockByOrders())
  // M9: businesses pay past Agora, so their orders are only shown.
  for (const { tables } of market.groups) {
    const onAccount = sumOf(tables.all(sales), ({ price, quantity }) => price * quantity)
    expect(tables.all(balances).map(({ totals }) => totals)).toEqual(
      onAccount ? [{ onAccount }] : [],
    )
    expect(checkDocuments(tables)).toEqual([])
  }
}

it('an order holds in all groups or in none, changes, and is delivered', async () => {
  const market = await openMarket()
  const portal = market.portal()
  const tooMany = put({ [near]: 1, [far]: 2, [farther]: 9 }, { isNew: true })
  const refusal = `OUT_OF_STOCK The stock of ${farther} is enough for 8 units, not for 9`
  expect(await answerOf(tooMany(portal))).toBe(refusal)
  expect(market.stock().map(([forSale]) => forSale)).toEqual([8, 8, 8])
  for (const unknown of ['item:0-2000000009', 'item:0-5000000001']) {
    const answer = await answerOf(put({ [far]: 1, [unknown]: 1 }, { isNew: true })(portal))
    expect(answer).toBe(`ITEM_NOT_FOUND There is no product ${unknown}`)
  }
  await put({ [near]: 1, [far]: 2, [farther]: 3 }, { isNew: true })(portal)
  await market.groups[1]?.apply({
    type: 'changePrice',
    sellerId: 2,
    ifVersion: 0,
    price: 7,
    item: { category: 0, serial: slotStart(2) + 1 },
  })
  await put({ [far]: 1, [farther]: 0 })(portal)
  expect(market.first.tables.all(orders)[0]?.lines.map(({ price }) => price)).toEqual([5, 5])
  await put({ [far]: 8 }, { deliver: true })(portal)
  expect(market.groups[1]?.tables.all(sales)).toMatchObject([{ quantity: 8, price: 7 }])
  expect(market.stock()).toEqual([
    [7, 0, 1],
    [0, 0, 8],
    [8, 0, 0],
  ])
  expect(await answerOf(tooMany(portal))).toBe(refusal)
  await expectSettled(market)
})

it.each(groupNumbers(20))('stock is exact whatever dies or comes late (seed %i)', async (seed) => {
  const random = seededRandom(seed)
  const market = await openMarket()
  const onTheirWay: (() => Promise<unknown>)[] = []
  const lossy: Carry = (_, effect) =>
    new Promise((resolve, reject) => {
      const fate = random.next()
      if (fate < 0.2) onTheirWay.push(() => effect().catch(() => undefined))
      if (fate < 0.04) return
      if (fate < 0.08) return reject(new AppError('UNAVAILABLE'))
      onTheirWay.push(() => effect().then(resolve, reject))
    })
  const deliverSome = async (count: number): Promise<void> => {
    for (let left = count; left > 0 && onTheirWay.length > 0; left -= 1) {
      await onTheirWay.splice(Math.floor(random.next() * onTheirWay.length), 1)[0]?.()
      await allRest()
      expect(market.audit()).toEqual([])
    }
  }
  const answers = new Map<Call, string[]>()
  for (let n = 0; n < 16; n += 1) {
    const id = pick(['o1', 'o2'], random)
    const named = products.filter(() => random.next() < 0.6)
    const units = Object.fromEntries(named.map((one) => [one, Math.floor(random.next() * 6)]))
    const isNew =
      random.next() < (market.first.tables.all(orders).some((o) => o.id === id) ? 0.1 : 0.9)
    const call =
      random.next() < 0.15 ? cancel(id) : put(units, { id, isNew, deliver: random.next() < 0.08 })
    answers.set(call, [])
    for (let copies = pick([1, 1, 2], random); copies > 0; copies -= 1) {
      void answerOf(call(market.portal(lossy))).then((answer) => answers.get(call)?.push(answer))
    }
    if (random.next() < 0.2) {
      market.clock.nowMs += 11_000
      void market
        .portal(lossy)
        .finishDue(options)
        .catch(() => undefined)
    }
    await deliverSome(random.next() * 12)
  }
  await deliverSome(Number.POSITIVE_INFINITY)
  await expectSettled(market)

  const before = market.first.tables.all(orders)
  for (const [call, given] of answers) {
    const definite = given.filter((answer) => !answer.startsWith('UNAVAILABLE'))
    if (definite.length === 0) continue
    expect([...new Set(definite)]).toEqual([await answerOf(call(market.portal()))])
  }
  expect(market.first.tables.all(orders)).toEqual(before)
  await expectSettled(market)
})

it('two businesses order under one id, each with its own units in all groups [O12]', async () => {
  const market = await openMarket()
  await Promise.all([
    put({ [far]: 2 }, { isNew: true, business: 'acme' })(market.portal()),
    put({ [far]: 3, [farther]: 1 }, { isNew: true, business: 'bolt' })(market.portal()),
  ])
  await put({ [far]: 4 }, { deliver: true, business: 'acme' })(market.portal())
  expect(await answerOf(cancel()(market.portal()))).toBe('ORDER_NOT_FOUND There is no order o')
  expect(market.stock()[1]).toEqual([1, 3, 4])
  await expectSettled(market)
})

it.each(groupNumbers(6))('an order is assigned before call %i of a change [O13]', async (at) => {
  const market = await openMarket()
  await put({ [far]: 2, [farther]: 3 }, { isNew: true })(market.portal())
  let calls = 0
  const assigning: Carry = async (_, effect) => {
    if (++calls === at) await market.first.apply({ type: 'assignClient', id: 'c', to: 'acme' })
    return await effect()
  }
  await put({ [far]: 5 }, { business: 'acme' })(market.portal(assigning))
  expect(market.first.tables.all(orders)).toMatchObject([{ id: 'acme\to' }])
  await expectSettled(market)
  expect(market.stock().map(([, held]) => held)).toEqual([0, 5, 3])
})

it('an order keeps its units if it is assigned after its portal has died [O13]', async () => {
  const market = await openMarket()
  await put({ [far]: 2 }, { isNew: true })(market.portal())
  let calls = 0
  const dying: Carry = (_, effect) =>
    ++calls === 1 ? effect() : Promise.reject(new AppError('UNAVAILABLE'))
  await put({ [far]: 1 })(market.portal(dying))
  expect(market.first.tables.all(orderRevisions)).toHaveLength(1)
  await market.first.apply({ type: 'assignClient', id: 'c', to: 'acme' })
  await expectSettled(market)
  expect(market.stock()[1]).toEqual([7, 1, 0])
})

it("settling delivers a business's order again that the first group has lost [O12]", async () => {
  const market = await openMarket()
  const [portal, backup] = [market.portal(), new MemoryTables()]
  await put({ [far]: 2 }, { isNew: true, business: 'acme' })(portal)
  backup.copyFrom(market.first.tables)
  await put({}, { deliver: true, business: 'acme' })(portal)
  market.first.restore(backup)
  market.first.tables.put(counters, { name: 'order', value: 1_000 })
  for (const books of market.books()) {
    for await (const step of settlePortalOrder(books, portal)) expect(step).toContain('order')
  }
  await expectSettled(market)
  expect(market.stock()[1]).toEqual([6, 0, 2])
})

const changes: Readonly<Record<string, () => Call>> = {
  growth: () => put({ [far]: 5 }),
  shrinking: () => put({ [far]: 1 }),
  delivery: () => put({}, { deliver: true }),
  cancellation: cancel,
  'a new order': () => put({ [far]: 1 }, { id: 'new', isNew: true }),
}

it.each(Object.keys(changes).flatMap((lost) => [1, 2].map((group) => ({ lost, group }))))(
  'the audit finds $lost that group $group has lost, and settling repairs it',
  async ({ lost, group }) => {
    const market = await openMarket()
    const portal = market.portal()
    await put({ [near]: 1, [far]: 2, [farther]: 3 }, { isNew: true })(portal)
    const behind = market.groups[group - 1] as Group<ProductsCommand>
    const backup = new MemoryTables()
    backup.copyFrom(behind.tables)
    await changes[lost]?.()(portal)
    behind.restore(backup)
    // The gap that a restore leaves.
    market.first.tables.put(counters, { name: 'order', value: 1_000 })
    expect(market.audit()).not.toEqual([])
    for (const books of market.books()) {
      for await (const step of settlePortalOrder(books, portal)) expect(step).toContain('order')
    }
    await expectSettled(market)
    const [order] = market.first.tables.all(orders).filter(({ id }) => id === 'o')
    const ended: Record<string, string | undefined> = {
      delivery: 'delivered',
      cancellation: undefined,
    }
    expect(order?.state).toBe(lost in ended ? ended[lost] : 'open')
  },
)
