/** Who gets an order. test/simulation/marketplace/stores checks the units, under faults. */
import { describe, expect, it } from 'vitest'
import { assert } from '../../common/assert.ts'
import { MemoryTables } from '../../replication/state-machine/memory-tables.fixture.ts'
import { apply } from '../calls.fixture.ts'
import type { ProductsCommand } from '../calls.ts'
import { shelves as shelfTable, storeOrders, stores } from '../stores/tables.ts'

const nowMs = 1_700_000_000_000
const keyHash = 'a'.repeat(64)

type Units = readonly number[]

/** `shelves`: for each store, the online units of each item. */
async function openStores(shelves: readonly Units[], { spare = 0, offline = [0] } = {}) {
  // Only a store that comes online needs SQL, to find the orders that wait.
  const tables = new MemoryTables(() => ({ rows: [] }))
  const must = async (command: ProductsCommand, laterMs = 0): Promise<void> =>
    assert((await apply(command, tables, nowMs + laterMs)).ok, `${command.type} succeeds`)
  const referenceOf = (item: number) => ({ category: 3, serial: item + 1 })
  const thing = { sellerId: 1, name: 'thing', category: 3, condition: 'new', price: 5 } as const
  for (const item of shelves[0]?.keys() ?? []) {
    const quantity = shelves.reduce((sum, units) => sum + (units[item] ?? 0), spare)
    await must({ type: 'createItem', ...thing, keywords: [], quantity })
  }
  for (const [place, units] of shelves.entries()) {
    const [storeId, limits] = [place + 1, { answerWithinSeconds: 60, waitSeconds: 600 }]
    await must({ type: 'openStore', sellerId: 1, name: 'store', keyHash, ...limits })
    for (const [item, online] of units.entries()) {
      await must({ type: 'setStock', sellerId: 1, storeId, itemId: referenceOf(item), online })
    }
    if (!offline.includes(storeId))
      await must({ type: 'takeReports', storeId, keyHash, reports: [] })
  }
  let purchases = 0
  /** Returns where the order has gone, with the units of each part. */
  const buy = async (wanted: Units): Promise<string[]> => {
    purchases += 1
    const purchaseId = `p${purchases}`
    const lines = wanted.flatMap((quantity, item) =>
      quantity === 0 ? [] : [{ item: referenceOf(item), quantity, ceiling: 5 }],
    )
    await must({ type: 'reserve', purchaseId, buyerId: 1, currency: 'USD', lines })
    await must({ type: 'confirm', purchaseId })
    const own = tables.all(storeOrders).filter(({ purchase_id }) => purchase_id === purchaseId)
    return own.map(({ store_id, state, lines }) => {
      const units = wanted.map((_, item) => lines.find((one) => one.serial === item + 1)?.quantity)
      return `${store_id ?? state}: ${units.map((count) => count ?? 0).join(' ')}`
    })
  }
  return { buy, tables, must }
}

describe('an order goes', () => {
  it('to a store that has all of it, even if that was asked last', async () => {
    const { buy } = await openStores([
      [9, 0],
      [0, 9],
      [2, 2],
    ])
    expect(await buy([1, 1])).toEqual(['3: 1 1'])
    expect(await buy([1, 1])).toEqual(['3: 1 1'])
  })

  it('to several stores if no single one has all, the fullest first', async () => {
    const { buy } = await openStores([
      [1, 0],
      [0, 1],
      [2, 1],
    ])
    expect(await buy([3, 1])).toEqual(['3: 2 1', '1: 1 0'])
  })

  it('to the warehouse for what the stores that are online lack', async () => {
    const { buy } = await openStores([[1], [5]], { spare: 2, offline: [2] })
    expect(await buy([4])).toEqual(['1: 1', 'warehouse: 2', 'waiting: 1'])
  })

  it('to no store that has 200 open orders', async () => {
    const { buy } = await openStores([[201]])
    for (let n = 0; n < 200; n += 1) await buy([1])
    expect(await buy([1])).toEqual(['waiting: 1'])
  })

  it('to the store that was asked longest ago, so 1,000 orders spread evenly over ten', async () => {
    const { buy, tables } = await openStores(Array.from({ length: 10 }, (_, n) => [400 * (n + 1)]))
    for (let n = 0; n < 1_000; n += 1) await buy([1 + (n % 3)])
    expect(tables.all(stores).map(({ orders }) => orders.length)).toEqual(Array(10).fill(100))
  })
})

// Routing after each line made one request of a till stop the whole group for minutes.
it('an order moves once, however many lines of a request take units from it', async () => {
  const { buy, tables, must } = await openStores([Array(100).fill(2_000)])
  await buy(Array(100).fill(2_000))
  const lines = Array.from({ length: 100 }, (_, n) => {
    return { itemId: { category: 3, serial: n + 1 }, quantity: 1, price: 5 }
  })
  const sale = { id: 'abcdefgh', atMs: 0, kind: 'sale', lines, position: 0, order: null } as const
  const reports = Array.from({ length: 10 }, (_, n) => ({ ...sale, number: n + 1 }))
  await must({ type: 'takeReports', storeId: 1, keyHash, reports })
  const orders = tables.all(storeOrders).map(({ state, lines }) => `${state} ${lines[0]?.quantity}`)
  expect(orders).toEqual(['offered 1990', 'refunding 10'])
})

it('an order of a partner that nobody can deliver is cancelled, without a refund', async () => {
  const { tables, must } = await openStores([[1]])
  await must({ type: 'putClient', id: 'c', isNew: true, fields: '{}' })
  const lines = [{ productId: 'item:3-1', quantity: 1 }]
  await must({ type: 'putOrder', id: 'o', isNew: true, clientId: 'c', lines, deliver: true })
  const refusal = { number: 1, id: 'abcdefgh', atMs: 0, position: 0, order: { id: 1, offer: 1 } }
  const reports = [{ ...refusal, kind: 'refuse' as const, lines: [] }]
  await must({ type: 'takeReports', storeId: 1, keyHash, reports })
  expect(tables.all(storeOrders)).toMatchObject([{ state: 'cancelled', setback: 'refused' }])
})

it('a report that is repeated after a month counts once', async () => {
  const { tables, must } = await openStores([[5]])
  const lines = [{ itemId: { category: 3, serial: 1 }, quantity: 1, price: 5 }]
  const sale = { number: 1, id: 'abcdefgh', atMs: 0, position: 0, order: null, lines }
  const reports = [{ ...sale, kind: 'sale' as const }]
  for (const days of [0, 31]) {
    await must({ type: 'takeReports', storeId: 1, keyHash, reports }, days * 86_400_000)
  }
  expect(tables.all(shelfTable)).toMatchObject([{ online: 4, sold: 1 }])
  expect(tables.all(stores)).toMatchObject([{ count_round: 0 }])
})
