/** The rules of docs/using/rules.md about stores, import and export, on one small cluster. */
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { expectNoDifferences } from './audit.ts'
import { importTests, itemsMax } from './import.ts'
import { customersOutageTest, deliveryTests } from './stores/deliveries.ts'
import { orderTests, unansweredOrderTests } from './stores/orders.ts'
import { tillTests } from './stores/tills.ts'
import { openTown, type Town } from './stores/town.ts'

let town: Town
beforeAll(async () => {
  town = await openTown({ ITEMS_MAX: String(itemsMax) })
})
afterAll(() => town?.close())

// These wait for half a minute, so all the others run at the same time.
describe.concurrent('an order that no store answers', () => unansweredOrderTests(() => town))
describe.concurrent('meanwhile', () => {
  describe.concurrent('an online order', () => orderTests(() => town))
  describe.concurrent('an order at a till', () => deliveryTests(() => town))
  describe.sequential('a till', () => tillTests(() => town))
  describe.sequential('import and export', () => importTests(() => town.cluster))
})

customersOutageTest(() => town)

it('in the end, the audit finds no difference in items, stores and their orders [E4]', async () => {
  expect((await expectNoDifferences(town.cluster)).storeOrders).toBeGreaterThan(0)
})
