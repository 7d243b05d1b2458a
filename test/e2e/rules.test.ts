/** The main rules of docs/reference/rules.md, through REST. They share one small cluster. */
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { differences } from '../../torture/cluster/databases.ts'
import { emailRules } from './account/email.ts'
import { browsingRules } from './browsing.ts'
import { claimRules } from './checkout/claims.ts'
import { addressRules, deliveryRules } from './checkout/deliveries.ts'
import { type Market, openMarket } from './checkout/market.ts'
import { orderRefundRules } from './checkout/order-refunds.ts'
import { orderRules } from './checkout/orders.ts'
import { shipmentRules } from './checkout/shipments.ts'
import { refundRules } from './checkout/refunds.ts'
import { terms } from './money/books.ts'
import { ledgerTests } from './money/ledger.ts'
import { payoutTests } from './money/payouts.ts'
import { patientWith } from './patience.ts'
import { accountRules } from './rules/accounts.ts'
import { cartRules } from './rules/carts.ts'
import { crawlingRules } from './rules/crawling.ts'
import { draftRules } from './rules/drafts.ts'
import { findingRules } from './rules/finding.ts'
import { itemListRules } from './rules/item-lists.ts'
import { itemRules, searchRules } from './rules/items.ts'
import { keyRules } from './rules/keys.ts'
import { editRules, listingRules } from './rules/listings.ts'
import { manyWorkersRules } from './rules/many-workers.ts'
import { metadataRules } from './rules/metadata.ts'
import { moderationRules } from './rules/moderation.ts'
import { pictureRules, shelfRules } from './rules/pictures.ts'
import { purchaseRules } from './rules/purchases.ts'
import { repeatRules } from './rules/repeats.ts'
import { sessionRules } from './rules/sessions.ts'
import { shopRules } from './rules/shops.ts'
import { stoppingRules } from './rules/stopping.ts'
import { type Town, townAt } from './stores/town.ts'

let cluster: Market
let town: Town

beforeAll(async () => {
  const flags = ['--customers', '3', '--products', '3', '--sellers', '2', '--buyers', '2']
  cluster = await openMarket(flags, {
    ...terms,
    ...patientWith('recovery'),
    ARGON2_ITERATIONS: '2',
    PICTURES_MAX_MIB: '1',
  })
  town = townAt(cluster)
})
afterAll(() => town?.close())

const here = (): Market => cluster

describe('accounts and sessions', () => accountRules(here))
describe('the holder of an account', () => sessionRules(here))
describe('items', () => itemRules(here))
// Early, while there are few items.
describe('a crawler', () => crawlingRules(here))
describe('lists of items', () => itemListRules(here))
describe('an edit', () => editRules(here))
describe('many workers', () => manyWorkersRules(here))
describe('a listing', () => listingRules(here))
describe('drafts and holidays', () => draftRules(here))
describe('a shop', () => shopRules(here))
describe('pictures', () => pictureRules(here))
describe('metadata in pictures', () => metadataRules(here))
describe('what is on the shelves', () => shelfRules(here))
describe('search', () => searchRules(here))
describe('finding things', () => findingRules(here))
describe('the cart', () => cartRules(here))
describe('a purchase', () => purchaseRules(here))
describe('the operator’s decisions', () => moderationRules(here))
describe('a repeated request', () => repeatRules(here))
describe('an e-mail address', () => emailRules(here))
// These mostly wait, so they run at the same time.
describe.concurrent('after a purchase', () => {
  describe('refunds', () => refundRules(here))
  describe('deliveries', () => deliveryRules(here))
  describe('addresses', () => addressRules(here))
  describe('orders', () => orderRules(here))
  describe('many shipments', () => shipmentRules(here))
  describe('the refunds of an order', () => orderRefundRules(here))
  describe('claims', () => claimRules(here))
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
