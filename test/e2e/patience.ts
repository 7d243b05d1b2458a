/**
 * A buyer server stops waiting if Stripe, a partner, a products group or another server is silent
 * for a few seconds, and so does a products replica that hands over. On a machine that stalls, that
 * would fail tests of other things, so their clusters extend these limits to a minute. A server
 * still drives a purchase for 30 s at most.
 * test/simulation/marketplace/ checks the usual limits, in simulated time.
 */
import { rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { nodeOptionsWith, type Settings } from '../../lab/torture/cluster/settings.ts'
import { uniqueName } from './people.ts'

/** As extend-limits.mjs names them. `recovery` and `handover` are read only at the start. */
type Limit =
  'paymentPage' | 'screening' | 'recovery' | 'hold' | 'partnerSilence' | 'slowGroup' | 'handover'

const mark = join(tmpdir(), uniqueName('agora-usual-limits'))

/** The settings of such a cluster. */
export const patientWith = (...limits: readonly Limit[]): Settings => ({
  NODE_OPTIONS: nodeOptionsWith('test/e2e/extend-limits.mjs'),
  EXTENDED_LIMITS: limits.join(','),
  USUAL_LIMITS_FILE: mark,
})

/** For work that waits until this limit has passed. One test at a time may use each. */
export async function withUsualLimit<Result>(
  limit: Exclude<Limit, 'recovery' | 'handover'>,
  work: () => Promise<Result>,
): Promise<Result> {
  writeFileSync(`${mark}-${limit}`, '', { flag: 'wx' })
  try {
    return await work()
  } finally {
    rmSync(`${mark}-${limit}`)
  }
}
