/**
 * The operator's key file, an ordinary identity of age. The key for signing is derived from it, and
 * not from the cluster's secret, so that one file opens and verifies all backups, also after the
 * secret has changed.
 */
import { hkdfSync } from 'node:crypto'
import { existsSync, statSync, writeFileSync } from 'node:fs'
import { generateX25519Identity, identityToRecipient } from 'age-encryption'
import { readText } from '../../../platform/text-file.ts'
import { UsageError } from '../../../roles/cli/failures.ts'
import { formatMachineKey, type MachineKey } from '../../cluster/config/backup-key.ts'

export type OperatorKey = {
  /** `AGE-SECRET-KEY-1…` */
  readonly identity: string
  readonly machineKey: MachineKey
  /** The value for BACKUP_KEY. */
  readonly setting: string
}

/** A new key, and the text of its file. */
export async function newKey(): Promise<{ readonly key: OperatorKey; readonly text: string }> {
  const key = await keyOf(await generateX25519Identity())
  const lines = [
    '# This key opens the backups of an Agora marketplace: ./agora restore --key THIS-FILE',
    '# Keep it away from its machine, in two places. Without it, nobody can restore them.',
    `# public key: ${key.machineKey.recipient}`,
    key.identity,
  ]
  return { key, text: `${lines.join('\n')}\n` }
}

/** Only its owner can read the file. Throws the error of the file system, also if it exists. */
export async function createKeyFile(path: string): Promise<OperatorKey> {
  const { key, text } = await newKey()
  writeFileSync(path, text, { flag: 'wx', mode: 0o600, flush: true })
  return key
}

/** For telling a mistake from a backup. It never throws. */
export function isKeyFile(path: string): boolean {
  try {
    return statSync(path).isFile() && /AGE-SECRET-KEY-1/i.test(readText(path))
  } catch {
    return false
  }
}

/** Throws UsageError, RefusedFile, or the error of the file system. */
export async function readKeyFile(path: string): Promise<OperatorKey> {
  if (!existsSync(path)) throw new UsageError(`There is no key file ${path}.`)
  return await keyInText(readText(path), path)
}

/** `source` names the text in messages. Throws UsageError. */
export async function keyInText(text: string, source: string): Promise<OperatorKey> {
  const found = text.match(/\bAGE-SECRET-KEY-1\w*/gi) ?? []
  const [identity, ...others] = new Set(found.map((one) => one.toUpperCase()))
  if (identity === undefined) {
    throw new UsageError(
      `${source} is no key file: it has no line that begins with AGE-SECRET-KEY-1.`,
    )
  }
  if (others.length > 0)
    throw new UsageError(`${source} has several keys. Put one into its own file.`)
  try {
    return await keyOf(identity)
  } catch {
    // The library's message would repeat the key.
    throw new UsageError(`The key in ${source} is mistyped or cut. Compare it with another copy.`)
  }
}

async function keyOf(identity: string): Promise<OperatorKey> {
  const recipient = await identityToRecipient(identity)
  const signingSeed = Buffer.from(hkdfSync('sha256', identity, '', 'agora backup signing', 32))
  const machineKey = { recipient, signingSeed }
  return { identity, machineKey, setting: formatMachineKey(machineKey) }
}
