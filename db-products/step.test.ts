import { beforeEach, expect, it } from 'vitest'
import { groupVersionTable } from '../replication/state-machine/state-tables.ts'
import { changeSome } from '../replication/state-machine/steps.ts'
import { MemoryTables } from '../replication/state-machine/memory-tables.fixture.ts'
import { apply, putUp, reset, rowOf, run, seller, tables } from './calls.fixture.ts'
import { items } from './items/tables.ts'
import { Step } from './step.ts'
import { shelves } from './stores/tables.ts'

beforeEach(reset)

const upgradeTo = (version: number, rows = tables): void =>
  rows.put(groupVersionTable, { one: true, version })

it.each([
  { version: 14, fullAfter: undefined },
  { version: 20, fullAfter: 42 },
])('a step of version $version is full after $fullAfter long items', async (expected) => {
  upgradeTo(expected.version)
  const item = await rowOf(await putUp({ details: { description: 'x'.repeat(10_000) } }))
  const step = await Step.begin(tables)
  let fullAfter: number | undefined
  for (let serial = 1; serial <= 100; serial += 1) {
    step.put(items, { ...item, serial })
    await step.get(items, { serial })
    if (step.isFull) fullAfter ??= serial
  }
  expect(fullAfter).toBe(expected.fullAfter)
})

it('SQL has no limit before the upgrade', async () => {
  const limits: unknown[] = []
  const rows = new MemoryTables((_, values) => {
    limits.push(values.at(-1))
    return { rows: [] }
  })
  for (const version of [14, 20]) {
    upgradeTo(version, rows)
    await changeSome({ table: items, where: 'true' }, [], rows)
  }
  expect(limits).toEqual([null, 100])
})

it.each([
  { version: 14, told: 21 },
  { version: 20, told: 20 },
])('in version $version, 100 tills hear of $told prices at once', async ({ version, told }) => {
  upgradeTo(version)
  const item = await putUp()
  const settings = { name: 'Shop', keyHash: '', answerWithinSeconds: 10, waitSeconds: 0 }
  for (let storeId = 1; storeId <= 100; storeId += 1) {
    await apply({ type: 'openStore', sellerId: seller, ...settings }, tables, 0)
    await apply({ type: 'setStock', sellerId: seller, storeId, itemId: item }, tables, 0)
  }
  const position = (): number => tables.find(shelves, { store_id: 1, ...item })?.position ?? 0
  const before = position()
  for (let price = 1; price <= 21; price += 1) {
    await run({ type: 'changePrice', sellerId: seller, item, ifVersion: 0, price })
  }
  expect(position() - before).toBe(told)
})
