/** The ledger, payouts and receipts. Every run of ../run.ts checks them: see verdict.ts. */
import { expect, it } from 'vitest'
import { noTerms } from '../../../../operations/audit/equation.ts'
import type { Action, OrderPlan } from '../orders/plan.ts'
import { expectRulesKept, fixedUnlessAsked } from '../property.ts'
import { run } from '../run.ts'
import { calm, calmCart, type Scenario } from '../scenario.ts'
import { type Act, currencies, type MoneyPlan } from './plan.ts'
import { moneyScenarios } from './scenario.ts'

// test/system/seeds/ runs many more.
it('the books keep the rules, whatever dies or arrives late [E6, M5, M6, M7, M8, M11, M12, M17, M19]', async () => {
  await expectRulesKept(moneyScenarios, run, { ...fixedUnlessAsked(6), endOnFailure: true })
})

const action = (afterMs: number, what: Action['what'], units = 0): Action => {
  return { afterMs, what, units, which: 0, restock: true }
}

/** Three units at 333 from each seller, with a commission of 10 %. */
async function termsAfter(actions: readonly Action[], money: Partial<MoneyPlan>, sellers = 1) {
  const orders: OrderPlan = {
    groups: 2,
    terms: [],
    destinations: [],
    actions: [actions],
    finishesAfterMs: 0,
    declined: undefined,
    restoredAtMs: undefined,
  }
  const item = { quantity: 3, price: 333 }
  const items: Scenario['items'] = [item, { ...item, sellerId: 2 }]
  const lines = [0, 1].slice(0, sellers).map((item) => ({ item, quantity: 3 }))
  const { problems, terms } = await run({
    ...calm,
    items,
    orders,
    carts: [{ ...calmCart, lines }],
    money: { terms: { commissionPpm: 100_000, holdMs: 0 }, ledgerFromMs: 0, acts: [], ...money },
  })
  expect(problems).toEqual([])
  return terms
}

it.each(currencies)(
  'three units at 333 $currency leave the seller 899, and their refunds leave nothing [M6, M8]',
  async (currency) => {
    const left = []
    for (const refunds of [0, 1, 2, 3]) {
      const oneByOne = Array.from({ length: refunds }, (_, n) =>
        action(3_000 * (n + 1), 'refund a sale', 1),
      )
      left.push(await termsAfter([action(0, 'ship'), ...oneByOne], { currency }))
    }
    const sold = { ...noTerms, charged: 999 }
    expect(left).toEqual([
      { ...sold, paidToSellers: 899, commission: 100 },
      { ...sold, refunded: 333, paidToSellers: 599, commission: 67 },
      { ...sold, refunded: 666, paidToSellers: 300, commission: 33 },
      { ...sold, refunded: 999 },
    ])
  },
)

const accounts: Act[] = [0, 1].map((seller) => ({ atMs: 0, what: 'enter a bank account', seller }))
const runAt = (atMs: number, run: number, diesAfter = Infinity): Act => {
  return { atMs, what: 'make a run', run, diesAfter }
}

it('two operators pay each seller once, at whatever point the first dies [M11]', async () => {
  // Two points for each call: the parts of two groups, and then two marks.
  for (let diesAfter = 1; diesAfter <= 9; diesAfter += 1) {
    const acts = [...accounts, runAt(2_000, 0, diesAfter), runAt(2_020, 1), runAt(9_000, 0)]
    const terms = await termsAfter([action(0, 'ship')], { acts, fates: [['paid']] }, 2)
    expect(terms, `dies at point ${diesAfter}`).toMatchObject({ paidToSellers: 1_798, balances: 0 })
  }
})

it('a refund after the payout leaves a debt, unless the payout bounces [M8, M12]', async () => {
  const actions = [action(0, 'ship'), action(9_000, 'refund a sale', 3)]
  const acts = [...accounts, runAt(2_000, 0)]
  const refunded = { ...noTerms, charged: 999, refunded: 999 }
  const inDebt = { ...refunded, paidToSellers: 899, balances: -899 }
  expect(await termsAfter(actions, { acts, fates: [['paid']] })).toEqual(inDebt)
  expect(await termsAfter(actions, { acts, fates: [['paid', 'bounced']] })).toEqual(refunded)
})
