/**
 * The rules of the portals and of the feed in docs/domain.md, on a small cluster without faults.
 */
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { startCluster, type TestCluster } from '../cluster.ts'
import { differences } from '../databases.ts'
import { operatorFeedRules } from './operator-feed.ts'
import { otherPrograms } from './other-programs.ts'
import { closePortals, keys } from './portal.ts'
import { orderRules, portalRules } from './portal-rules.ts'
import { sellerFeedRules } from './seller-feed.ts'

let cluster: TestCluster

beforeAll(async () => {
  const flags = ['--customers', '1', '--products', '3', '--sellers', '2', '--buyers', '1']
  const environment = {
    PARTNER_KEYS: `${keys.partner},${keys.otherPartner}`,
    PARTNER_KEY: keys.partner,
    FEED_KEYS: keys.operator,
    ARGON2_MEMORY_KIB: '1024',
  }
  cluster = await startCluster({ flags: [...flags, '--partners'], environment })
})
afterAll(async () => {
  closePortals()
  await cluster?.remove()
})

const here = (): TestCluster => cluster

describe('clients and products', () => portalRules(here))
describe('orders', () => orderRules(here))
describe('the feed of a seller', () => sellerFeedRules(here))
describe('the feed of the operator', () => operatorFeedRules(here))
describe('other programs', () => otherPrograms(here))

it('in the end, all replicas hold the same rows', async () => {
  expect(await differences(cluster, 'products')).toEqual([])
})
