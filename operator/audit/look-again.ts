/**
 * Tells differences from what only seems to be one. The audit pauses nothing, so it reads the
 * records of a purchase at slightly different times, and the purchase may take a step in between.
 * Steps are few and never undone, so they cannot fake the same difference again and again.
 */
import { setTimeout as sleep } from 'node:timers/promises'
import { type Difference, identityOf } from './difference.ts'
import type { Look, Subject } from './subjects.ts'

const furtherLooks = 4
const pollMs = 1_000

/** Replicas that are read while a value keeps changing may differ each time, but not alike. */
const markOf = (difference: Difference): string =>
  difference.kind === 'replicas' ? difference.sentence : identityOf(difference)

const isStuck = ({ kind }: Difference): boolean => kind.endsWith('-stuck')

/**
 * The differences that these looks have shown, and all further ones show, too. After an outage,
 * whatever was under way seems stuck. It has until `patientUntilMs` of performance.now() to move.
 */
export async function lasting(
  subject: Pick<Subject, 'look'>,
  first: readonly Look[],
  patientUntilMs: () => number,
): Promise<Difference[]> {
  let looks = first
  for (let count = 0; looks.length > 0; count += 1) {
    if (count >= furtherLooks) {
      const mustWait = looks.some(({ differences }) => differences.some(isStuck))
      if (!mustWait || performance.now() >= patientUntilMs()) break
      await sleep(pollMs)
    }
    const before = new Set(looks.flatMap(({ differences }) => differences.map(markOf)))
    looks = (await subject.look(looks.map(({ key }) => key))).flatMap((look) => {
      const differences = look.differences.filter((one) => before.has(markOf(one)))
      return differences.length > 0 ? { ...look, differences } : []
    })
  }
  return looks.flatMap(({ differences }) => differences)
}
