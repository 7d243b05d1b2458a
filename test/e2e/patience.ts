/**
 * A buyer server gives a purchase up if Stripe, a partner or another server is silent for a few
 * seconds. On a machine that stalls, that would fail tests of other things, so their clusters extend
 * these limits to a minute. A server still drives a purchase for 30 s at most. test/purchases/
 * checks the usual limits, in simulated time.
 */
import { rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { nodeOptionsWith, type Settings } from '../../torture/cluster/settings.ts'
import { uniqueName } from './people.ts'

/** As extend-limits.mjs names them. */
type Limit = 'paymentPage' | 'screening' | 'recovery' | 'hold' | 'partnerSilence'

const mark = join(tmpdir(), uniqueName('agora-usual-limits'))
let users = 0

/** The settings of such a cluster. */
export const patientWith = (...limits: readonly Limit[]): Settings => ({
  NODE_OPTIONS: nodeOptionsWith('test/e2e/extend-limits.mjs'),
  EXTENDED_LIMITS: limits.join(','),
  USUAL_LIMITS_FILE: mark,
})

/** For a test that waits until a limit has passed. Servers read `recovery` only when they start. */
export async function withUsualLimits<Result>(work: () => Promise<Result>): Promise<Result> {
  users += 1
  writeFileSync(mark, '')
  try {
    return await work()
  } finally {
    users -= 1
    if (users === 0) rmSync(mark)
  }
}
