/** Refunds, screening, "bought together" and the bookstore's checkout, on a small cluster. */
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { differences } from '../databases.ts'
import { bookstoreRules, sessionsMax } from './bookstore.ts'
import { cardTestingRules } from './card-testing.ts'
import { type Market, openMarket } from './market.ts'
import { refundRules } from './refunds.ts'
import { screeningRules } from './screening.ts'
import { togetherRules } from './together.ts'

let market: Market

beforeAll(async () => {
  const flags = ['--customers', '3', '--products', '1', '--sellers', '1', '--buyers', '2']
  market = await openMarket(flags, {
    BOOKSTORE_CHECKOUT: 'yes',
    SESSIONS_MAX: String(sessionsMax),
    // This limit would stop the thieves, too. The rules must do it alone.
    RATE_LIMIT_FAILED_PURCHASES: '0',
  })
})
afterAll(async () => {
  await market?.remove()
})

const here = (): Market => market

describe('the usual rules', () => cardTestingRules(here))
describe('refunds', () => refundRules(here))
describe('bought together', () => togetherRules(here))
describe('POST /checkout', () => bookstoreRules(here))
describe('screening', () => screeningRules(here))

it('in the end, all replicas hold the same rows', async () => {
  expect(await differences(market, 'customers')).toEqual([])
})
