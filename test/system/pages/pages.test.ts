/** The shop and the seller's desk in Chromium. Each has two servers, so that one can fail. */
import { afterAll, beforeAll, describe } from 'vitest'
import { startCluster, type TestCluster } from '../../../lab/torture/cluster/temporary-cluster.ts'
import { needs } from '../../../platform/testing/needs.ts'
import { type Mailbox, openMailbox } from '../../e2e/mail/mailbox.ts'
import { accountTests } from './account.ts'
import { useWindows } from './browser.ts'
import { browsingTests } from './browsing.ts'
import { browser } from './chromium.ts'
import { returnTests } from './returns.ts'
import { codeTests } from './codes.ts'
import { deskTests } from './desk.ts'
import { deskItemTests } from './desk-items.ts'
import { deskMoneyTests } from './desk-money.ts'
import { deskOrderTests } from './desk-orders.ts'
import { failoverTests } from './failover.ts'
import { firstLoafTests } from './first-loaf.ts'
import { guestCartTests } from './guest-cart.ts'
import { holidayTests } from './holiday.ts'
import { ownShopTests } from './own-shop.ts'
import { importTests } from './import.ts'
import { undoTests } from './import-undo.ts'
import { importAnswerTests } from './import-answers.ts'
import { lineRefundTests } from './line-refunds.ts'
import { listingTests } from './listings.ts'
import { loadingTests } from './loading.ts'
import { officeTests } from './office.ts'
import { operatedTests } from './operated.ts'
import { payAtPickupTests } from './pay-at-pickup.ts'
import { shopTests } from './shop.ts'
import { storefrontTests } from './storefront.ts'
import { withdrawalTests } from './withdrawal.ts'

describe('in a browser', needs(browser), () => {
  let cluster: TestCluster
  let mailbox: Mailbox
  const windows = useWindows()
  const visit = () => ({ cluster, windows })

  beforeAll(async () => {
    const flags = ['--customers', '1', '--products', '1', '--sellers', '2', '--buyers', '2']
    mailbox = await openMailbox()
    const environment = { ARGON2_MEMORY_KIB: '1024', PAYOUT_HOLD_DAYS: '0', ...mailbox.settings }
    cluster = await startCluster({ flags, environment })
  })
  afterAll(async () => {
    await cluster?.remove()
    await mailbox?.close()
  })

  describe('the shop', () => shopTests(visit, () => mailbox))
  describe('a cart before an account', () => guestCartTests(visit))
  describe('a first loaf', () => firstLoafTests(visit, () => mailbox))
  describe('browsing', () => browsingTests(visit))
  describe('shops and categories', () => storefrontTests(visit))
  describe('the desk', () => deskTests(visit))
  describe('orders at the desk', () => deskOrderTests(visit))
  describe('listings', () => listingTests(visit))
  describe('a holiday', () => holidayTests(visit))
  describe('your shop', () => ownShopTests(visit))
  describe('the import', () => importTests(visit))
  describe('the undo of an import', () => undoTests(visit))
  describe('answers to an import', () => importAnswerTests(visit))
  describe('the account', () => accountTests(visit, () => mailbox))
  describe('codes', () => codeTests(visit, () => mailbox))
  describe('the office', () => officeTests(visit, () => mailbox))
  describe("the operator's decisions", () => operatedTests(visit))
  describe('money at the desk', () => deskMoneyTests(visit))
  describe('claims', () => returnTests(visit, () => mailbox))
  describe('traders and withdrawals', () => withdrawalTests(visit, () => mailbox))
  describe('refunds by line', () => lineRefundTests(visit))
  describe('many items at the desk', () => deskItemTests(visit))
  describe('a first load', () => loadingTests(visit))
  describe('when servers fail', () => failoverTests(visit))
  describe('paying at pickup', () => payAtPickupTests(visit, () => mailbox))
})
