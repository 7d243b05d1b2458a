/**
 * Derives keys from CLUSTER_SECRET, one for each purpose. So the secret itself is never sent, and
 * a signature for one purpose is not valid for another.
 *
 * A process may have a part of the secret instead (cluster-secret.ts), with only the keys that it
 * needs. Everywhere, a `clusterSecret` can be either.
 */
import { createHmac, hkdfSync, timingSafeEqual } from 'node:crypto'
import { assert } from '../../common/assert.ts'
import { jsonIn } from '../../common/json.ts'

export type KeyPurpose =
  | 'datagram'
  | 'fingerprint'
  | 'request-id'
  | 'authority'
  | 'identity'
  | 'payment'
  | 'cluster-page'
  | 'consortium'
  | 'office'

/** A part begins with this, then comes its JSON as base64url. */
const partPrefix = 'agora-part-'

/** A certificate with its key (certificates.ts). All as PEM. */
export type Credentials = {
  /** The authority, whose certificates are trusted. */
  readonly ca: string
  readonly certificate: string
  readonly key: string
}

/** The part of a secret for the processes of one role. */
export type SecretPart = {
  readonly role: string
  readonly credentials: Credentials
  /** As base64url. */
  readonly keys: Readonly<Partial<Record<KeyPurpose, string>>>
}

export class PartialSecretError extends Error {
  override readonly name = 'PartialSecretError'

  constructor({ role }: Pick<SecretPart, 'role'>) {
    super(
      `The CLUSTER_SECRET here is only for ${role === 'partners' ? 'portals' : role}. ` +
        'Do this on a machine that has the whole secret.',
    )
  }
}

export function encodePart(part: SecretPart): string {
  return partPrefix + Buffer.from(JSON.stringify(part)).toString('base64url')
}

/** Whether it begins like a part, but is none. It may have been cut when it was copied. */
export function isDamagedPart(clusterSecret: string): boolean {
  if (!clusterSecret.startsWith(partPrefix)) return false
  const { role, credentials, keys } = Object(decodePart(clusterSecret))
  return [role, credentials, keys].includes(undefined)
}

/** Not with the errors of JSON.parse(), which quote the text. */
function decodePart(clusterSecret: string): unknown {
  return jsonIn(Buffer.from(clusterSecret.slice(partPrefix.length), 'base64url').toString())
}

/** Undefined: this is a whole secret. */
export function parsePart(clusterSecret: string): SecretPart | undefined {
  if (!clusterSecret.startsWith(partPrefix)) return undefined
  const part = decodePart(clusterSecret)
  assert(part !== undefined, 'the configuration refuses a damaged part')
  return part as SecretPart
}

/**
 * Remembers what `make` returns, for the secret that was used last. A process has one secret, and
 * needs the same things often.
 */
export function rememberMade<What, Made>(
  make: (clusterSecret: string, what: What) => Made,
): (clusterSecret: string, what: What) => Made {
  let secret: string | undefined
  const made = new Map<What, Made>()
  return (clusterSecret, what) => {
    if (secret !== clusterSecret) made.clear()
    secret = clusterSecret
    return made.getOrInsertComputed(what, () => make(clusterSecret, what))
  }
}

/**
 * 32 bytes: HKDF-SHA-256 (RFC 5869) of the secret with the purpose. A change would invalidate
 * stored request ids and fingerprints. Throws if `clusterSecret` is a part without this key.
 */
export const deriveKey = rememberMade((clusterSecret, purpose: KeyPurpose): Buffer => {
  const part = parsePart(clusterSecret)
  return part === undefined ? hkdf(clusterSecret, purpose) : keyIn(part, purpose)
})

function hkdf(clusterSecret: string, purpose: KeyPurpose): Buffer {
  return Buffer.from(hkdfSync('sha256', clusterSecret, 'agora', purpose, 32))
}

function keyIn({ role, keys }: SecretPart, purpose: KeyPurpose): Buffer {
  const key = keys[purpose]
  if (key !== undefined) return Buffer.from(key, 'base64url')
  throw new PartialSecretError({ role })
}

/** HMAC-SHA-256 of `text`, as base64url. */
export function signText(key: Buffer, text: string): string {
  return createHmac('sha256', key).update(text).digest('base64url')
}

/** Compares in constant time, so that the duration reveals nothing. */
export function equalSecrets(given: string, expected: string): boolean {
  const [a, b] = [Buffer.from(given), Buffer.from(expected)]
  return a.length === b.length && timingSafeEqual(a, b)
}
