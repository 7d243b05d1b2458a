/** The rules of docs/reference/rules.md about stores, import and export, on a small cluster. */
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest'
import { operatorCluster } from '../../../operations/cluster/cluster.ts'
import { withHome } from '../../../operations/cluster/consortium/home.ts'
import { statements } from '../../../operations/audit/audit.ts'
import { needs } from '../../../platform/testing/needs.ts'
import { folderOnDisk } from '../../runner/scratch.ts'
import { browser } from '../../system/pages/chromium.ts'
import { storePageTests } from '../../system/pages/stores.ts'
import { expectNoDifferences } from '../audit.ts'
import { importTests, itemsMax } from '../import.ts'
import { importedStockTests } from '../import-stock.ts'
import { terms } from '../money/books.ts'
import { customersOutageTest, deliveryTests } from './deliveries.ts'
import { orderTests, unansweredOrderTests } from './orders.ts'
import { tillTests } from './tills.ts'
import { openTown, type Town } from './town.ts'

let town: Town
beforeAll(async () => {
  vi.stubEnv('TMPDIR', folderOnDisk())
  town = await openTown({ ITEMS_MAX: String(itemsMax), ...terms })
})
afterAll(async () => {
  await town?.close()
  vi.unstubAllEnvs()
})

// These wait for half a minute, so all the others run at the same time.
describe.concurrent('an order that no store answers', () => unansweredOrderTests(() => town))
describe.concurrent('meanwhile', () => {
  describe.concurrent('an online order', () => orderTests(() => town))
  describe.concurrent('an order at a till', () => deliveryTests(() => town))
  describe('a till', { concurrent: false }, () => tillTests(() => town))
  describe('import and export', { concurrent: false }, () => importTests(() => town.cluster))
  describe('imported stock', { concurrent: false }, () => importedStockTests(() => town.cluster))
})

describe('in a browser', needs(browser), () => storePageTests(() => town))

customersOutageTest(() => town)

it('the audit waits for the list of partners for longer than other commands do', async () => {
  const cluster = operatorCluster(town.cluster.report.dataDir)
  const subject = statements(cluster, new Set(), () => undefined)
  town.cluster.signal('products-0', 'SIGSTOP')
  const reads = Promise.allSettled([
    subject.pages()[Symbol.asyncIterator]().next(),
    subject.look([]),
  ])
  try {
    await expect(withHome(cluster, async () => undefined)).rejects.toThrow()
  } finally {
    town.cluster.signal('products-0', 'SIGCONT')
  }
  expect(await reads).toMatchObject([{ status: 'fulfilled' }, { status: 'fulfilled' }])
})

it('in the end, the audit finds no difference in items, stores and their orders [E4]', async () => {
  expect((await expectNoDifferences(town.cluster)).storeOrders).toBeGreaterThan(0)
})
