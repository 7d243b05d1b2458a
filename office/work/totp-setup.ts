/**
 * The setup code, which an operator needs to turn on one-time codes once there is real money. Only
 * the command line shows it. Otherwise whoever has stolen a password could add their own app.
 */
import { usernameKey } from '../../common/unicode.ts'
import { deriveKey, equalSecrets, signText } from '../../platform/secrets/cluster-key.ts'

/** A code is for one period, and still counts in the next. */
export const SETUP_PERIOD_MINUTES = 30
const PERIOD_MS = SETUP_PERIOD_MINUTES * 60_000

type Holder = { readonly username: string; readonly clusterSecret: string }

/** It has 80 bits, because wrong ones are not counted. */
export function setupCodeFor({ username, clusterSecret }: Holder, nowMs: number): string {
  const text = `totp setup ${Math.floor(nowMs / PERIOD_MS)} ${usernameKey(username)}`
  const signature = signText(deriveKey(clusterSecret, 'office'), text)
  return Buffer.from(signature, 'base64url').toString('hex', 0, 10)
}

export function isSetupCode(code: string, holder: Holder, nowMs: number): boolean {
  return [nowMs, nowMs - PERIOD_MS].some((atMs) => equalSecrets(code, setupCodeFor(holder, atMs)))
}
