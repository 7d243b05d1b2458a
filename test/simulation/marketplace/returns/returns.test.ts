/** Buyer, seller and operator act on one order in any order, while servers die: see run.ts. */
import { expect, it } from 'vitest'
import { expectRulesKept, fixedUnlessAsked } from '../property.ts'
import { run } from './run.ts'
import { stories } from './story.ts'

// test/system/seeds/ runs many more.
it('both sides get what the model says [J10, J13, J14, J15, J16, R7, R8, R9, M8]', async () => {
  const reached = await expectRulesKept(stories, run, {
    ...fixedUnlessAsked(20),
    endOnFailure: true,
  })
  expect(reached).toContain('a server dies after the decision')
})
