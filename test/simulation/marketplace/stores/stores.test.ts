/** Purchases whose units lie in stores, with real tills: see ../run.ts and tills.ts. */
import { it } from 'vitest'
import { expectRulesKept, fixedUnlessAsked } from '../property.ts'
import { run } from '../run.ts'
import { storeScenarios } from '../scenario.ts'

// test/system/seeds/ runs many more.
it('stores keep the rules, whatever is lost, late or repeated [T1, T2, T4, T5, T7, T8, T9, T10, T11]', async () => {
  // Shrinking these scenarios can take many minutes.
  await expectRulesKept(storeScenarios, run, { ...fixedUnlessAsked(4), endOnFailure: true })
})
