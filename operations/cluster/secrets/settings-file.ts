/** The .env of Agora, as far as it has secrets. */
import { statSync } from 'node:fs'
import { holdsSecret } from '../../../platform/secrets/hide.ts'
import { readSettings, settingsFile } from '../../../platform/settings/env-file.ts'
import { variableNames } from '../../../platform/settings/names.ts'

/** The path of the file; undefined if it has no secrets. */
export function settingsWithSecrets(): string | undefined {
  const hasSecrets = readSettings(settingsFile).assignments.some(
    ({ name, value }) => variableNames().has(name) && holdsSecret(name, value),
  )
  return hasSecrets ? settingsFile : undefined
}

/** An operator may have let a group in. */
export function isOpenToAll(path: string): boolean {
  return (statSync(path).mode & 0o007) !== 0
}
