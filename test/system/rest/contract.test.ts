/**
 * The servers keep to their OpenAPI documents: every operation gives every documented status and
 * problem code, with the documented headers and body, and no other.
 */
import { afterAll, beforeAll, beforeEach, describe, expect, it } from 'vitest'
import { needs, wholeLoopback } from '../../../platform/testing/needs.ts'
import { startCluster, type TestCluster } from '../../../lab/torture/cluster/temporary-cluster.ts'
import { accountContract } from './contract/accounts.ts'
import { emailContract } from './contract/email.ts'
import { everyOperationContract } from './contract/every.ts'
import { itemContract } from './contract/items.ts'
import { idleSeconds, limits, type Market, openMarket } from './contract/market.ts'
import { moneyContract } from './contract/money.ts'
import { officeContract } from './contract/office.ts'
import { orderContract } from './contract/orders.ts'
import { needNoGroup, outageContract } from './contract/outages.ts'
import { purchaseContract } from './contract/purchases.ts'
import { repeatContract } from './contract/repeats.ts'
import { storeContract } from './contract/stores.ts'
import { linesAboutCalls, readLogs } from './request-lines.ts'

let cluster: TestCluster
let market: Market

beforeAll(async () => {
  cluster = await startCluster({
    flags: ['--customers', '1', '--products', '3', '--sellers', '2', '--buyers', '2'],
    environment: {
      RATE_LIMIT_ACCOUNTS: String(limits.accounts),
      RATE_LIMIT_FAILED_LOGINS: String(limits.failedLogins),
      RATE_LIMIT_PER_SECOND: String(limits.perSecond),
      SESSION_IDLE_SECONDS: String(idleSeconds),
      // Each test logs in again, and stays.
      SESSIONS_MAX: '0',
      REQUESTS_MAX: String(limits.requests),
      ARGON2_MEMORY_KIB: '1024',
    },
  })
  market = await openMarket(cluster)
})
afterAll(async () => {
  await cluster?.remove()
})

const here = (): Market => market

describe('the contract of', needs(wholeLoopback), () => {
  beforeEach(() => market.logInAgain())
  describe('every operation', () => everyOperationContract(here))
  describe('accounts and sessions', () => accountContract(here))
  describe('e-mail addresses and links', () => emailContract(here))
  describe('items', () => itemContract(here))
  describe('a request repeated under its key', () => repeatContract(here))
  describe('a purchase', () => purchaseContract(here))
  describe('stores', () => storeContract(here))
  describe('orders', () => orderContract(here))
  describe('money', () => moneyContract(here))
  describe('what the operator decides', () => officeContract(here))
  describe('outages', () => outageContract(here))
})

/** Documented outcomes that do not occur here, and why. */
const notHere = [
  // Only after CURRENCY was changed while carts were open.
  'addToCart 400 CURRENCY_MISMATCH',
  'buyCart 400 CURRENCY_MISMATCH',
  // Only after a server died in a purchase: see the rules of purchases (P12).
  'buyCart 409 PURCHASE_ABANDONED',
  // Only for a buyer with many cards: see the rules of screening (G7).
  'buyCart 402 PURCHASE_REFUSED',
  // Only with many unpaid units: see the rules of paying at pickup (J35).
  'buyCart 409 QUANTITY_LIMIT',
  // Only with partners: see the rules of the consortium (U2).
  'addToCart 409 PARTNER_UNAVAILABLE',
  'buyCart 409 PARTNER_UNAVAILABLE',
  'showReceipt 409 PARTNER_UNAVAILABLE',
  // Only for an order from before the ledger. Both roles have it.
  'showReceipt 404 RECEIPT_NOT_FOUND',
  'showReceipt 404 RECEIPT_NOT_FOUND',
  // Only for a seller with thousands of items: see the limits (I11).
  'createItem 409 QUANTITY_LIMIT',
  'createItems 409 QUANTITY_LIMIT',
  // Only for a seller with many pictures: see the rules of pictures (I15).
  'setPicture 409 QUANTITY_LIMIT',
  'changePrice 409 QUANTITY_LIMIT',
  // Only for large listings, and for items in stores: see db-products/items/listings.test.ts.
  'editItems 409 QUANTITY_LIMIT',
  'changePrice 409 TOO_FEW_UNITS',
  // Not for these, which need no database. Both roles have the first three.
  ...['listCategories', 'showMarketplace', 'listOutages', ...needNoGroup].flatMap((id) => [
    `${id} 503 UNAVAILABLE`,
    `${id} 504 DEADLINE_EXCEEDED`,
  ]),
  // Only for buyers, but both roles document them.
  'confirmEmail 403 WRONG_PASSWORD',
  'resetPassword 403 CARD_DIGITS_REQUIRED',
  // Only with a mail server: see test/e2e/mail/codes.ts.
  'askForCode 201',
  // Only after 50 renames: see test/integration/bounds/customers/shops.ts.
  'changeShop 409 QUANTITY_LIMIT',
  // Only for a store with 5,000 different items.
  'setStock 409 QUANTITY_LIMIT',
  // Only while no buyer server takes up an order's refunds. Both roles can cancel.
  'withdrawFromOrder 409 QUANTITY_LIMIT',
  'cancelOrder 409 QUANTITY_LIMIT',
  'cancelOrder 409 QUANTITY_LIMIT',
  // Only a week after a pickup became ready: see test/integration/ledger/pickups.ts.
  'endPickup 200',
  'endPickup 409 QUANTITY_LIMIT',
]

describe('the documents', needs(wholeLoopback), () => {
  it('promise no outcome that did not occur above', () => {
    const unseen = market.callers.flatMap(({ contract }) => contract.unseen())
    expect(unseen.sort()).toEqual(notHere.toSorted())
  })
})

describe('the log', needs(wholeLoopback), () => {
  it('has a line for each failure of a server, with the id of the request', () => {
    const logs = readLogs(cluster)
    // No request is under way when a buyer server takes up the refund of an order.
    const inBackground = /^Refund order-\d+-\d+ .* has failed/
    expect(linesAboutCalls(logs).withoutId.filter(({ msg }) => !inBackground.test(msg))).toEqual([])
    const logged = new Set(
      logs.flatMap(({ group, lines }) =>
        group === 'sellers' || group === 'buyers'
          ? lines.map(({ requestId, status }) => `${requestId} ${status}`)
          : [],
      ),
    )
    const failures = market.callers.flatMap((caller) => caller.failures)
    expect(failures.length).toBeGreaterThan(60)
    expect(failures.filter((failure) => !logged.has(failure))).toEqual([])
  })
})
