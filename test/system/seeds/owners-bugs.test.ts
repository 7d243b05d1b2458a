import { describe, it } from 'vitest'
import { expectBugFound } from '../../purchases/planted.ts'
import { bugs } from '../../purchases/owners/bugs.ts'
import { run } from '../../purchases/owners/run.ts'
import { scenarios } from '../../purchases/owners/scenario.ts'

describe('the property test of purchases with several owners finds each planted bug', () => {
  it.each(Object.entries(bugs))('%s', async (name, bug) => {
    await expectBugFound(name, {
      scenarios: scenarios.map((one) => ({ ...one, ...bug.given })),
      withBug: (scenario) => run(scenario, bug),
      withoutBug: run,
    })
  })
})
