/**
 * Encrypts text that a database or a user keeps, but must neither read nor forge. Seller servers,
 * buyer servers and the operator can open it. The replicas cannot.
 */
import { createCipheriv, createDecipheriv, createHmac, randomBytes } from 'node:crypto'
import { deriveKey } from './cluster-key.ts'

export type SealPurpose = 'link' | 'outbox'

const NONCE_BYTES = 12
const TAG_BYTES = 16

/** From a key that the parts of release 0.2.0 have, too. So an upgrade needs no new parts. */
function keyFor(purpose: SealPurpose, clusterSecret: string): Buffer {
  const parent = deriveKey(clusterSecret, 'fingerprint')
  return createHmac('sha512', parent).update(`seal ${purpose}`).digest().subarray(0, 32)
}

/** AES-256-GCM, as base64url. */
export function seal(text: string, purpose: SealPurpose, clusterSecret: string): string {
  const nonce = randomBytes(NONCE_BYTES)
  const cipher = createCipheriv('aes-256-gcm', keyFor(purpose, clusterSecret), nonce)
  const encrypted = Buffer.concat([cipher.update(text), cipher.final()])
  return Buffer.concat([nonce, cipher.getAuthTag(), encrypted]).toString('base64url')
}

/** Undefined unless it was sealed for this purpose and with this secret. */
export function unseal(
  sealed: string,
  purpose: SealPurpose,
  clusterSecret: string,
): string | undefined {
  const bytes = Buffer.from(sealed, 'base64url')
  if (bytes.length < NONCE_BYTES + TAG_BYTES) return undefined
  const key = keyFor(purpose, clusterSecret)
  const decipher = createDecipheriv('aes-256-gcm', key, bytes.subarray(0, NONCE_BYTES))
  decipher.setAuthTag(bytes.subarray(NONCE_BYTES, NONCE_BYTES + TAG_BYTES))
  const opened = decipher.update(bytes.subarray(NONCE_BYTES + TAG_BYTES))
  try {
    return Buffer.concat([opened, decipher.final()]).toString()
  } catch {
    return undefined
  }
}
