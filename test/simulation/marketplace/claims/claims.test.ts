/** Buyer, seller and operator act on one order in any order, while servers die: see run.ts. */
import { expect, it } from 'vitest'
import { expectRulesKept, fixedUnlessAsked } from '../property.ts'
import { plainStep, run } from './run.ts'
import { stories } from './story.ts'

// test/system/seeds/ runs many more.
it('the buyer pays what the model says, and the seller gets it [J10, J13, J14, J15, J16]', async () => {
  const reached = await expectRulesKept(stories, run, {
    ...fixedUnlessAsked(20),
    endOnFailure: true,
  })
  expect(reached).toContain('a server dies after the decision')
})

it('the postage counts as refunded only when its own refund is paid [J10]', async () => {
  const order = ['seller ships', 'buyer claims', 'seller grants', 'operator refunds all'] as const
  const steps = order.map((verb) => ({ ...plainStep, verb, afterMs: 200 }))
  const sale = { quantity: 2, price: 2_000, first: 500, further: 0 }
  for (const seed of [1, 2, 3]) {
    const story = { seed, sale, steps, mishapRate: 0, paymentsAreDownMs: 5_000, payersDieAfter: [] }
    expect((await run(story)).problems).toEqual([])
  }
})
