/**
 * When the secret in a data directory outlives the data. A backup does not have it, and neither a
 * partner nor a database elsewhere can give it back.
 */
import { existsSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { messageOf } from '../../../common/errors.ts'
import { say } from '../../../roles/cli/output.ts'
import type { ClusterDirectory } from '../directory.ts'

export const secretFiles = ['cluster-secret', 'keep-secret'] as const

const notePath = ({ path }: ClusterDirectory): string => join(path, 'keep-secret')

export const secretNeeds = {
  restore: 'a restore of this marketplace needs it',
  partners: 'your partners trust its key',
  databases: 'your databases need it',
} as const

type Need = (typeof secretNeeds)[keyof typeof secretNeeds]

/** From now on `down --purge` leaves the secret, if the directory has one. */
export function keepSecret(directory: ClusterDirectory, need: Need = secretNeeds.restore): void {
  if (!existsSync(join(directory.path, 'cluster-secret')) || existsSync(notePath(directory))) return
  const text = `While this file is here, "down --purge" keeps cluster-secret, because ${need}.\n`
  try {
    writeFileSync(notePath(directory), text, { mode: 0o600, flush: true })
  } catch (error) {
    // A disk that is full or read-only must not prevent a backup.
    say(`"down --purge" may delete the secret, so keep a copy of it. ${messageOf(error)}`)
  }
}

/** Who needs the secret when the data is gone. Undefined: nobody, as far as is known here. */
export function whoNeedsSecret(directory: ClusterDirectory): Need | undefined {
  if (!existsSync(join(directory.path, 'cluster-secret'))) return undefined
  const { CONSORTIUM, CUSTOMERS_ENGINE, PRODUCTS_ENGINE } = directory.recordedEnvironment()
  // The partners of `up --consortium` are deleted with it.
  if (CONSORTIUM && !existsSync(directory.trialSettings)) return secretNeeds.partners
  if ([CUSTOMERS_ENGINE, PRODUCTS_ENGINE].includes('postgres')) return secretNeeds.databases
  if (!existsSync(notePath(directory))) return undefined
  // The notes of 0.2.0 name no reason.
  const note = readFileSync(notePath(directory), 'utf8')
  return Object.values(secretNeeds).find((need) => note.includes(need)) ?? secretNeeds.restore
}
