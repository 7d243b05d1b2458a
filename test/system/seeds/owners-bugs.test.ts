import { describe, it } from 'vitest'
import { expectBugFound } from '../../simulation/marketplace/planted.ts'
import { bugs } from '../../simulation/marketplace/owners/bugs.ts'
import { run } from '../../simulation/marketplace/owners/run.ts'
import { scenarios } from '../../simulation/marketplace/owners/scenario.ts'

describe('the property test of purchases with several owners finds each planted bug', () => {
  it.each(Object.entries(bugs))('%s', async (name, bug) => {
    await expectBugFound(name, {
      scenarios: scenarios.map((one) => ({ ...one, ...bug.given })),
      withBug: (scenario) => run(scenario, bug),
      withoutBug: run,
    })
  })
})
