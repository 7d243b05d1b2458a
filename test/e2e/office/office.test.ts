/** The office and its commands, on the smallest cluster. */
import { afterAll, beforeAll, describe, it } from 'vitest'
import { expectNoDifferences } from '../audit.ts'
import { accessRules } from './access.ts'
import { atPickupRules } from './at-pickup.ts'
import { balanceRules } from './balances.ts'
import { callerRules } from './callers.ts'
import { commandRules } from './commands.ts'
import { type OfficeMarket, openOfficeMarket } from './fixture.ts'
import { applicantRules, heldRules, withheldPictureRules } from './held.ts'
import { lapseRules } from './lapses.ts'
import { lookAlikeRules } from './look-alikes.ts'
import { lostPaymentRules } from './lost-payments.ts'
import { moderationRules, outageRules } from './moderation.ts'
import { failedRefundNotices, noticeRules } from './notices.ts'
import { orderCommandRules, orderDecisionRules } from './orders.ts'
import { payoutRules } from './payouts.ts'
import { problemRules } from './problems.ts'
import { purchaseRules, reviewRules } from './purchases.ts'
import { failedRefundRules, refundCommandRules } from './refunds.ts'
import { restoreRules } from './restored.ts'
import { partnerRules, settingsRules } from './settings.ts'
import { totpRules } from './totp.ts'

let market: OfficeMarket

beforeAll(async () => {
  market = await openOfficeMarket()
})
afterAll(async () => {
  await market?.remove()
})

const here = (): OfficeMarket => market

describe('getting in', () => accessRules(here))
describe('one-time codes', () => totpRules(here))
// These mostly wait for a buyer server, so they run at the same time.
describe.concurrent('purchases', () => purchaseRules(here))
describe.concurrent('items and accounts', () => moderationRules(here))
describe.concurrent('orders', () => orderDecisionRules(here))
describe('reviews', () => reviewRules(here))
describe('held purchases', () => heldRules(here))
describe.concurrent('withheld pictures', () => withheldPictureRules(here))
describe('mail to the operator', () => noticeRules(here))
describe('finding a caller', () => callerRules(here))
describe('look-alike names', () => lookAlikeRules(here))
describe('applicants', () => applicantRules(here))
describe('settings', () => settingsRules(here))
describe('commands', () => commandRules(here))
describe('the commands for orders', () => orderCommandRules(here))
describe('the commands for refunds', () => refundCommandRules(here))
describe('balances', () => balanceRules(here))
describe('an order at pickup', () => atPickupRules(here))
describe('payouts', () => payoutRules(here))
describe('problems at Stripe', () => problemRules(here))
describe('lost payments', () => lostPaymentRules(here))
describe('when single calls fail', () => lapseRules(here))
describe('while the products group is down', () => outageRules(here))

it('in the end, the audit finds nothing', async () => {
  await expectNoDifferences(market)
})

describe('the consortium', () => partnerRules(here))
describe('after a restore', () =>
  restoreRules(here, async (backup) => {
    await market.remove()
    market = await openOfficeMarket(backup)
  }))
describe('failed refunds', () => failedRefundRules(here))
describe('mail to the operator about a refund', () => failedRefundNotices(here))
