/** The checks that need nothing but what clients have seen. They also run during the faults. */
import type { Everybody } from '../clients/everybody.ts'
import type { AnyKey } from '../clients/key.ts'
import type { FaultRecord } from '../faults/schedule.ts'
import { checkAges } from './ages.ts'
import { type Check, counted } from './check.ts'

export function checkHistories(everybody: Everybody, faults: readonly FaultRecord[]): Check[] {
  const { items, carts, sessions, browsing } = everybody
  const { live, ended } = sessions.leftAlone
  const ofSessions = ofKeys('Sessions end where they should', sessions.keys, 'sessions')
  return [
    ofKeys('Items are linearizable', items.keys, 'items'),
    ofKeys('Carts are linearizable', carts.keys, 'carts'),
    {
      ...ofSessions,
      covered: `${ofSessions.covered}; of the idle ones, ${live} were live and ${ended} had expired`,
    },
    {
      claim: 'A repeated write gets its first answer',
      covered: counted(items.repeats.count + carts.repeats.count, 'repeats'),
      findings: [...items.repeats.findings, ...carts.repeats.findings],
    },
    checkAges(
      browsing.looks,
      faults.filter(({ isClockSlow }) => isClockSlow),
      faults.filter(({ isClockFast }) => isClockFast),
    ),
  ]
}

function ofKeys(claim: string, keys: readonly AnyKey[], name: string): Check {
  const operations = keys.reduce((sum, key) => sum + key.operations.length, 0)
  const covered = `${counted(operations, 'operations')} on ${counted(keys.length, name)}`
  return { claim, covered, findings: keys.flatMap((key) => key.findings()) }
}
