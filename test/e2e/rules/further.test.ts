/** The rules of docs/reference/rules.md that ../rules.test.ts leaves out, on the same kind of cluster. */
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { differences } from '../../../lab/torture/cluster/databases.ts'
import { emailRules } from '../account/email.ts'
import { unprovenRules } from '../account/unproven.ts'
import { browsingRules } from '../browsing.ts'
import { returnRules } from '../checkout/returns.ts'
import { addressRules, deliveryRules } from '../checkout/deliveries.ts'
import { localTradeRules } from '../checkout/local-trade.ts'
import { lineRules } from '../checkout/lines.ts'
import type { Market } from '../checkout/market.ts'
import { orderRefundRules } from '../checkout/order-refunds.ts'
import { shipmentRules } from '../checkout/shipments.ts'
import { ledgerTests } from '../money/ledger.ts'
import { payoutTests } from '../money/payouts.ts'
import { openRulesMarket } from './cluster.ts'
import { crawlingRules } from './crawling.ts'
import { draftRules } from './drafts.ts'
import { findingRules } from './finding.ts'
import { itemListRules } from './item-lists.ts'
import { keyRules } from './keys.ts'
import { editRules, listingRules } from './listings.ts'
import { metadataRules } from './metadata.ts'
import { moderationRules } from './moderation.ts'
import { pictureRules, shelfRules } from './pictures.ts'
import { sessionRules } from './sessions.ts'
import { shopRules } from './shops.ts'
import { stoppingRules } from './stopping.ts'
import { slowLineRules } from './slow-lines.ts'
import { traderRules } from './traders.ts'
import { type Town, townAt } from '../stores/town.ts'

let cluster: Market
let town: Town

beforeAll(async () => {
  cluster = await openRulesMarket()
  town = townAt(cluster)
})
afterAll(() => town?.close())

const here = (): Market => cluster

describe('the holder of an account', () => sessionRules(here))
// Early, while there are few items.
describe('a crawler', () => crawlingRules(here))
describe('lists of items', () => itemListRules(here))
describe('an edit', () => editRules(here))
describe('a listing', () => listingRules(here))
describe('drafts and holidays', () => draftRules(here))
describe('a shop', () => shopRules(here))
describe('pictures', () => pictureRules(here))
describe('metadata in pictures', () => metadataRules(here))
describe('what is on the shelves', () => shelfRules(here))
describe('finding things', () => findingRules(here))
describe('the operator’s decisions', () => moderationRules(here))
describe('traders and guests', () => traderRules(here))
describe('an e-mail address', () => emailRules(here))
describe('an address that is not proven', () => unprovenRules(here))
// These mostly wait, so they run at the same time.
describe.concurrent('after a purchase', () => {
  describe('deliveries', () => deliveryRules(here))
  describe('local trade', () => localTradeRules(here))
  describe('slow lines', () => slowLineRules(here))
  describe('addresses', () => addressRules(here))
  describe('many shipments', () => shipmentRules(here))
  describe('the refunds of an order', () => orderRefundRules(here))
  describe('claims', () => returnRules(here))
  describe('the money of lines', () => lineRules(here))
  describe('a balance', () => ledgerTests(() => town))
})
describe('a payout', () => payoutTests(() => town))
describe('the key of a server', () => keyRules(here))
describe('browsing', () => browsingRules(here))
describe('a server that stops', () => stoppingRules(here))

it('in the end, all replicas of a group hold the same rows', async () => {
  expect(await differences(cluster, 'customers')).toEqual([])
  expect(await differences(cluster, 'products')).toEqual([])
})
