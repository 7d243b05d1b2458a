/** The .env of Agora, as far as it has secrets. */
import { statSync } from 'node:fs'
import { settingsFile } from '../../platform/config.ts'
import { readText } from '../../platform/text-file.ts'

/** The path of the file; undefined if it has no secrets. */
export function settingsWithSecrets(): string | undefined {
  if (settingsFile === undefined) return undefined
  // Python keeps a virtual environment in a folder of this name.
  if (!statSync(settingsFile, { throwIfNoEntry: false })?.isFile()) return undefined
  const secrets = /^\s*(CLUSTER_SECRET|PAYMENT_API_KEY|DATABASE_URL)\s*=/m
  return secrets.test(readText(settingsFile)) ? settingsFile : undefined
}

/** An operator may have let a group in. */
export function isOpenToAll(path: string): boolean {
  return (statSync(path).mode & 0o007) !== 0
}
