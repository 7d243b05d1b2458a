/** Waiting in tests. */
import { until } from '../platform/until.ts'

export { until }

/** For conditions that take seconds, and that cost other processes work each time they are asked. */
export const seldom = { pollMs: 200 }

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
