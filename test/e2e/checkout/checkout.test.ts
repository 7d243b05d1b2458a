/** Screening, "bought together", the bookstore's checkout and erasure, on a small cluster. */
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { needs, wholeLoopback } from '../../../platform/testing/needs.ts'
import { differences } from '../../../lab/torture/cluster/databases.ts'
import { dataRules } from '../account/data.ts'
import { patientWith } from '../patience.ts'
import { bookstoreRules, pendingOrderRules, sessionsMax } from './bookstore.ts'
import { cardTestingSettings, thiefRules } from './card-testing.ts'
import { type Market, openMarket } from './market.ts'
import { interruptedRefundRules } from './refunds.ts'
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
    ...patientWith('screening'),
  })
})
afterAll(async () => {
  await market?.remove()
})

const here = (): Market => market

describe('the data of an account', () => dataRules(here))
describe('the usual rules', needs(wholeLoopback), () => thiefRules(here))
describe('POST /checkout', needs(wholeLoopback), () => bookstoreRules(here))
// These mostly wait, so they run at the same time.
describe.concurrent('POST /checkout, with orders that wait', needs(wholeLoopback), () =>
  pendingOrderRules(here),
)
describe.concurrent('bought together', () => togetherRules(here))
describe('refunds', () => interruptedRefundRules(here))
describe('screening', () => screeningRules(here))

it('in the end, all replicas hold the same rows', async () => {
  expect(await differences(market, 'customers')).toEqual([])
})
