/** Waiting in tests. */
import { setTimeout as sleep } from 'node:timers/promises'

/** Far more than anything takes, so that a slow machine fails no test. */
const patienceMs = 120_000

/** For conditions that take seconds, and that cost other processes work each time they are asked. */
export const seldom = { pollMs: 200 }

/** Polls until `condition` holds. Throws when it does not hold after two minutes. */
export async function until(
  condition: () => boolean | Promise<boolean>,
  what = String(condition),
  { pollMs = 10 } = {},
): Promise<void> {
  const giveUpAtMs = performance.now() + patienceMs
  while (!(await condition())) {
    if (performance.now() > giveUpAtMs) throw new Error(`Waited in vain until: ${what}`)
    await sleep(pollMs)
  }
}

/** Repeats an assertion until it holds. Throws its last failure after two minutes. */
export async function eventually(assertion: () => void | Promise<void>): Promise<void> {
  let failure: unknown
  const holds = async (): Promise<boolean> => {
    try {
      await assertion()
      return true
    } catch (error) {
      failure = error
      return false
    }
  }
  await until(holds).catch(() => {
    throw failure
  })
}
