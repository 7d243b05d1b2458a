/** The rules of the portals and of the feed in docs/reference/rules.md, on a small cluster. */
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { startCluster, type TestCluster } from '../../../lab/torture/cluster/temporary-cluster.ts'
import { differences } from '../../../lab/torture/cluster/databases.ts'
import { auditRules } from '../audit.ts'
import { businessRules } from './businesses.ts'
import { commandLineTests } from './command-line.ts'
import { crashRules } from './crashes.ts'
import { generatedClientTests } from './generated-clients.ts'
import { hidingRules } from './hidden.ts'
import { operatorFeedRules } from './operator-feed.ts'
import { outletRules } from './outlets.ts'
import { closePortals, keys } from './portal.ts'
import { orderRules, portalRules } from './portal-rules.ts'
import { receiverSettings } from './receivers.ts'
import { sellerFeedRules } from './seller-feed.ts'

let cluster: TestCluster

beforeAll(async () => {
  const flags = ['--customers', '1', '--products', '3', '--sellers', '2', '--buyers', '1']
  const environment = {
    PORTAL_KEYS: `${keys.business},${keys.otherBusiness}`,
    PORTAL_KEY: keys.business,
    FEED_KEYS: keys.operator,
    ARGON2_MEMORY_KIB: '1024',
    ...receiverSettings,
  }
  cluster = await startCluster({ flags: [...flags, '--portals'], environment })
})
afterAll(async () => {
  closePortals()
  await cluster?.remove()
})

const here = (): TestCluster => cluster

// The tests of feeds mostly wait, so these three lines of tests run at the same time.
describe.concurrent("the operator's receivers", () => outletRules(here))
describe.concurrent('meanwhile, for sellers', () => {
  describe('the feed of a seller', { concurrent: false }, () => sellerFeedRules(here))
})
describe.concurrent('meanwhile', () => {
  describe('clients and products', { concurrent: false }, () => portalRules(here))
  describe('orders', { concurrent: false }, () => orderRules(here))
})
describe('the command line', () => commandLineTests(here))
describe('the feed of the operator', () => operatorFeedRules(here))
describe('hidden goods', () => hidingRules(here))
describe('a Python program', () => generatedClientTests(here))
describe('while a portal and the leader die', () => crashRules(here))
describe('once the keys have names', () => businessRules(here))
describe('the audit', () => auditRules(here))

it('in the end, all replicas hold the same rows', async () => {
  expect(await differences(cluster, 'products')).toEqual([])
})
