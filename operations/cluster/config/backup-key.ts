/**
 * BACKUP_KEY: what a machine needs to make backups. It has the public key of age, and the seed of an
 * Ed25519 key for signing. It cannot decrypt. A checksum keeps a mistyped value from making backups
 * that no key file opens.
 */
import { createHash, createPrivateKey, type KeyObject } from 'node:crypto'

export type MachineKey = {
  /** The public key: `age1…`. */
  readonly recipient: string
  /** 32 bytes. */
  readonly signingSeed: Buffer
}

const checksumOf = (text: string): string =>
  createHash('sha256').update(text).digest('hex').slice(0, 8)

export function formatMachineKey({ recipient, signingSeed }: MachineKey): string {
  const keys = `${recipient}.${signingSeed.toString('base64url')}`
  return `${keys}.${checksumOf(keys)}`
}

/** Undefined unless formatMachineKey() has written it. */
export function parseMachineKey(text: string): MachineKey | undefined {
  const [recipient = '', seed = ''] = text.split('.')
  const key = { recipient, signingSeed: Buffer.from(seed, 'base64url') }
  return key.signingSeed.length === 32 && formatMachineKey(key) === text ? key : undefined
}

/** The DER encoding of an Ed25519 private key, up to its seed (RFC 8410, section 7). */
const pkcs8Prefix = Buffer.from('302e020100300506032b657004220420', 'hex')

export function signingKeyOf({ signingSeed }: MachineKey): KeyObject {
  const key = Buffer.concat([pkcs8Prefix, signingSeed])
  return createPrivateKey({ key, format: 'der', type: 'pkcs8' })
}
