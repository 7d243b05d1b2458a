/** The simulation of claims.test.ts must find each bug that is planted in it. */
import { it } from 'vitest'
import { expectBugFound } from '../planted.ts'
import { returnBugs } from './bugs.ts'
import { run } from './run.ts'
import { stories } from './story.ts'

it.each(Object.entries(returnBugs))('the property test finds the bug: %s', async (name, bug) => {
  await expectBugFound(name, {
    scenarios: stories,
    async withBug(story) {
      const { problems } = await run(story, bug)
      return { problems: problems.filter((problem) => bug.foundAs?.test(problem) ?? true) }
    },
    withoutBug: run,
  })
})
