/** All that needs a cluster which pays at Stripe. */
import { afterAll, beforeAll, describe } from 'vitest'
import { needs, wholeLoopback } from '../../../platform/testing/needs.ts'
import { terms } from '../money/books.ts'
import { dashboardRules, feeRules } from './dashboard.ts'
import { disputeRules } from './disputes.ts'
import { hintRules } from './hints.ts'
import { lostPaymentRules } from './lost-payments.ts'
import { openStripeMarket, type StripeMarket } from './market.ts'
import { neighbourRules } from './neighbours.ts'
import { otherSettingsRules, purchaseRules, screenedRules } from './purchases.ts'
import { refusalRules } from './refusals.ts'

let market: StripeMarket

beforeAll(async () => {
  market = await openStripeMarket({ ...terms, UNPAID_UNITS_MAX: '6', BOOKSTORE_CHECKOUT: 'yes' })
})
afterAll(async () => {
  await market?.remove()
})

const here = (): StripeMarket => market

// These add up all the money of the marketplace, so they come first.
describe('lost payments', () => lostPaymentRules(here))
describe.concurrent('a purchase', () => purchaseRules(here))
describe('a dispute', () => disputeRules(here))
describe('a refund in the Dashboard', () => dashboardRules(here))
describe('webhooks and polling', () => hintRules(here))
describe('a refusal by Stripe', () => refusalRules(here))
describe('screening', () => screenedRules(here))
describe('a server with other settings', () => otherSettingsRules(here))
describe('fees', () => feeRules(here))
describe('the usual rules', needs(wholeLoopback), () => neighbourRules(here))
