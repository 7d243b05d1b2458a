/** Many random purchases without and with stores: see test/simulation/marketplace/run.ts. */
import { expect, it } from 'vitest'
import { purchaseStates } from '../../../common/purchase-states.ts'
import { storeOrderStates } from '../../../common/stores.ts'
import { verbs } from '../../simulation/marketplace/returns/model/deeds.ts'
import { run as runStory } from '../../simulation/marketplace/returns/run.ts'
import { stories } from '../../simulation/marketplace/returns/story.ts'
import { moneyScenarios } from '../../simulation/marketplace/money/scenario.ts'
import { orderScenarios } from '../../simulation/marketplace/orders/scenario.ts'
import { noShowScenarios } from '../../simulation/marketplace/no-shows/scenario.ts'
import { pickupScenarios } from '../../simulation/marketplace/pickups/scenario.ts'
import { expectRulesKept } from '../../simulation/marketplace/property.ts'
import { run } from '../../simulation/marketplace/run.ts'
import { hidingScenarios, storeScenarios } from '../../simulation/marketplace/scenario.ts'

it('purchases keep the rules in 150 runs, which reach every state', async () => {
  const reached = await expectRulesKept(hidingScenarios, run, { seed: 2, numRuns: 150 })
  const all = [
    ...purchaseStates.filter((state) => state !== 'unpaid'),
    'refund completed',
    'refund failed',
    'USD',
    'JPY',
    'KWD',
  ]
  expect(reached).toEqual(expect.arrayContaining(all))
})

it('stores keep the rules in 100 runs, in which orders reach every state', async () => {
  // Shrinking these scenarios can take many minutes.
  const runs = { seed: 3, numRuns: 100, endOnFailure: true }
  const reached = await expectRulesKept(storeScenarios, run, runs)
  const all = [...storeOrderStates, 'refused', 'unanswered', 'gone', 'seller']
  expect(reached).toEqual(expect.arrayContaining(all.map((one) => `order ${one}`)))
})

it('orders keep the rules in 60 runs, in which they end in every way', async () => {
  const runs = { seed: 2, numRuns: 60, endOnFailure: true }
  expect(await expectRulesKept(orderScenarios, run, runs)).toEqual(
    expect.arrayContaining([
      ...['queued', 'review', 'several parcels', 'restored', 'refund failed'],
      ...['whole shipped', 'whole cancelled', 'postage refunded'],
      ...['buyer', 'seller', 'marketplace'].map((by) => `cancellation done ${by}`),
      ...['return refunded', 'return declined'],
    ]),
  )
})

it('the books keep the rules in 60 runs, in which payouts end in every way', async () => {
  const runs = { seed: 2, numRuns: 60, endOnFailure: true }
  const ends = [
    'open, then paid',
    'open, then bounced',
    'open, then cancelled',
    'paid, then bounced',
  ]
  expect(await expectRulesKept(moneyScenarios, run, runs)).toEqual(
    expect.arrayContaining([
      ...['USD', 'JPY', 'KWD', 'negative balance', 'restored'],
      ...['sale', 'release', 'hold', 'refund', 'earlier_refund'].map((kind) => `entry ${kind}`),
      ...['ownItems', 'earlierSales', 'adjustments', 'balances'].map((name) => `term ${name}`),
      ...ends.map((end) => `payout ${end}`),
    ]),
  )
})

it('the books agree with the cash of pickups in 100 runs, beside sales by card', async () => {
  const runs = { seed: 2, numRuns: 100, endOnFailure: true }
  const refunds = ['refundOrder', 'refundSales', 'decideReturn', 'repeatRefunds']
  expect(await expectRulesKept(pickupScenarios, run, runs)).toEqual(
    expect.arrayContaining([
      ...['never paid', 'paid in full', 'paid in part', 'paid at a till'],
      'paid before a cancellation is counted',
      ...refunds.map((command) => `handed back by ${command}`),
      ...['owed after cancelOrder', 'owed after refundOrder'],
      ...['payment taken', 'payment refused', 'correction taken', 'payout beside pickups'],
    ]),
  )
})

it('pickups for which nobody comes keep the rules in 100 runs', async () => {
  const runs = { seed: 2, numRuns: 100, endOnFailure: true }
  expect(await expectRulesKept(noShowScenarios, run, runs)).toEqual(
    expect.arrayContaining([
      ...['kept', 'refunded', 'unpaid'].map((money) => `no-show ${money} at the seller`),
      ...['kept', 'refunded'].map((money) => `no-show ${money} at a store`),
      'no-show had come to an offline till',
    ]),
  )
})

it('neither the seller nor the buyer of an order gains by tricks in 2,000 runs', async () => {
  const runs = { seed: 2, numRuns: 2_000, endOnFailure: true }
  expect(await expectRulesKept(stories, runStory, runs)).toEqual(
    expect.arrayContaining([
      ...verbs,
      ...['the buyer appeals a partial answer', 'the seller cannot decline an appeal'],
      ...['an appeal survives a cent', 'an appeal lacks only a cent'],
      'the seller ends an appeal by paying all',
      ...['the buyer claims a line that has been paid for', 'the buyer has asked the bank, too'],
      'the bank and the payment service repay just the total',
      ...['a refund fails', 'a dispute pays a failed refund', 'a dispute pays a part of a refund'],
      ...['a late win', 'a late win after a charge', 'a late win must wait for a refund'],
      ...['a deed must wait for a reversal', 'a dispute is lost again'],
      ...['a note has several rates', 'all is refunded', 'a server dies after the decision'],
    ]),
  )
})
