/** Orders, refunds, screening, "bought together" and the bookstore's checkout, on a small cluster. */
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { differences } from '../../../torture/cluster/databases.ts'
import { bookstoreRules, pendingOrderRules, sessionsMax } from './bookstore.ts'
import { cardTestingSettings, thiefRules } from './card-testing.ts'
import { addressRules, deliveryRules } from './deliveries.ts'
import { type Market, openMarket } from './market.ts'
import { orderRules } from './orders.ts'
import { interruptedRefundRules, refundRules } from './refunds.ts'
import { screeningRules } from './screening.ts'
import { togetherRules } from './together.ts'

let market: Market

beforeAll(async () => {
  const flags = ['--customers', '3', '--products', '1', '--sellers', '1', '--buyers', '2']
  market = await openMarket(flags, {
    BOOKSTORE_CHECKOUT: 'yes',
    BOOKSTORE_CLIENT_CARD: 'yes',
    SESSIONS_MAX: String(sessionsMax),
    ...cardTestingSettings,
  })
})
afterAll(async () => {
  await market?.remove()
})

const here = (): Market => market

describe('the usual rules', () => thiefRules(here))
describe('POST /checkout', () => bookstoreRules(here))
// These mostly wait, so they run at the same time.
describe.concurrent('POST /checkout', () => pendingOrderRules(here))
describe.concurrent('refunds', () => refundRules(here))
describe.concurrent('deliveries', () => deliveryRules(here))
describe.concurrent('addresses', () => addressRules(here))
describe.concurrent('orders', () => orderRules(here))
describe.concurrent('bought together', () => togetherRules(here))
describe('refunds', () => interruptedRefundRules(here))
describe('screening', () => screeningRules(here))

it('in the end, all replicas hold the same rows', async () => {
  expect(await differences(market, 'customers')).toEqual([])
})
