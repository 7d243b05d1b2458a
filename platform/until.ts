/** Waits for a condition, in torture and in tests. */
import { setTimeout as sleep } from 'node:timers/promises'

/** The pauses grow with the wait: a short one ends soon, and a long one costs little. */
const pauseAfter = (waitedMs: number): number => Math.min(400, 5 + waitedMs / 5)
/** Far more than anything takes, so that a slow machine is no failure. */
const patienceMs = 120_000

/** Polls until `condition` holds. Throws when it does not hold after two minutes. */
export async function until(
  condition: () => boolean | Promise<boolean>,
  what = String(condition),
  { pollMs }: { readonly pollMs?: number } = {},
): Promise<void> {
  const startedAtMs = performance.now()
  while (!(await condition())) {
    const waitedMs = performance.now() - startedAtMs
    if (waitedMs > patienceMs) throw new Error(`Waited in vain until: ${what}`)
    await sleep(pollMs ?? pauseAfter(waitedMs))
  }
}

/** For conditions that take seconds, and that cost other processes work each time they are asked. */
export const seldom = { pollMs: 400 }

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
