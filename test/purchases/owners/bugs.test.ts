import { describe, it } from 'vitest'
import { expectBugFound } from '../planted.ts'
import { bugs } from './bugs.ts'
import { run } from './run.ts'
import { scenarios } from './scenario.ts'

describe('the property test of purchases with several owners finds each planted bug', () => {
  it.each(Object.entries(bugs))('%s', async (name, bug) => {
    await expectBugFound(name, {
      scenarios: scenarios.map((one) => ({ ...one, ...bug.given })),
      withBug: (scenario) => run(scenario, bug),
      withoutBug: run,
    })
  })
})
