/** What the parts of `./agora bench changes` share. */
import { randomBytes } from 'node:crypto'
import { join } from 'node:path'
import { createKeyFile } from '../../../operations/backup/sealed/keys.ts'
import { readStatus } from '../../../operations/cluster/status/status.ts'
import type { Environment } from '../../../platform/config-reader.ts'
import { type LocalStore, settingsFor } from '../../../platform/object-store/local-store.ts'
import type { BucketConfig } from '../../../platform/object-store/s3-client.ts'
import { seldom, until } from '../../../platform/until.ts'
import type { Setup, Target } from '../marketplace/cluster.ts'
import { setupsOf } from '../marketplace/setups.ts'
import { smallestFlags } from '../marketplace/two-sizes.ts'

export const parts = ['checkout', 'idle', 'rolling'] as const

export type Flags = Readonly<
  Record<'clients' | 'warmUp' | 'seconds' | 'repeat' | 'interval' | 'load' | 'basePort', number>
> & {
  readonly only: readonly (typeof parts)[number][]
  readonly release?: string
  readonly smallest?: boolean
}

export type Stage = { readonly flags: Flags; readonly folder: string; readonly weed: LocalStore }

export const items = 1_000

/** This build, and the other release if there is one. */
export function buildsOf({ release, smallest }: Flags): [Setup, ...Setup[]] {
  const setups = setupsOf({ beside: release === undefined ? [] : [release], items })
  return setups.map((one) => (smallest ? { ...one, flags: smallestFlags } : one)) as [Setup]
}

export type Store = {
  readonly bucket: BucketConfig
  readonly keyFile: string
  readonly settings: Environment
}

/** A bucket and a key for one marketplace. */
export async function newStore({ folder, weed }: Stage): Promise<Store> {
  const name = `backups-${randomBytes(4).toString('hex')}`
  const [bucket, keyFile] = [await weed.addBucket(name), join(folder, `${name}.key`)]
  const BACKUP_KEY = (await createKeyFile(keyFile)).setting
  return { bucket, keyFile, settings: { ...settingsFor('BACKUP_S3', bucket), BACKUP_KEY } }
}

/** Also shows that a marketplace does send its changes, without which a figure would be worthless. */
export async function untilAllIsStored({ cluster }: Target): Promise<void> {
  const isStored = async (): Promise<boolean> =>
    (await readStatus(cluster)).every(({ group, replication }) => {
      const { changes, hasBackup } = replication?.unsaved ?? {}
      return !['customers', 'products'].includes(group) || (hasBackup && changes === 0)
    })
  await until(isStored, 'the store has all changes', seldom)
}
