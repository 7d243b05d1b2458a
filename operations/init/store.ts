/** Tries the store of backups that `./agora init` was given, before anything is written. */
import { accessSync, constants, mkdirSync } from 'node:fs'
import { AppError, messageOf } from '../../common/errors.ts'
import type { BucketConfig } from '../../platform/object-store/s3-client.ts'
import { UsageError } from '../../roles/cli/failures.ts'
import { say } from '../../roles/cli/output.ts'
import { examineBucket, tryStore } from '../backup/store/examine.ts'
import { backupsAmong } from '../backup/store/names.ts'
import { openStore, openStoreToRestore } from '../backup/store/open.ts'
import type { ClusterConfig } from '../cluster/config.ts'
import { missingMount } from '../cluster/directory/mounts.ts'

type StoreConfig = NonNullable<ClusterConfig['backups']>['store']

/** No backup could be stored there. At a terminal, `init` asks for the store again. */
export class UnusableStore extends UsageError {
  readonly reason: string

  constructor(reason: string) {
    super(`${reason}\nNothing was written.`)
    this.reason = reason
  }
}

const bucketWaitMs = 15_000

/**
 * Resolves with warnings about a store that works. Throws UnusableStore, or UsageError if it has
 * backups and is not meant to be shared.
 */
export async function prepareStore(store: StoreConfig, isShared: boolean): Promise<string[]> {
  if (store.kind === 'folder') makeBackupFolder(store.path)
  // This comes first, because keys that can only read are enough for a restore.
  if (!isShared) await refuseUsedStore(store)
  if (store.kind === 'folder') return []
  await tryBucket(store)
  say('The keys can list, write, read and delete in the bucket of backups.')
  return await bucketWarnings(store.bucket)
}

/** The service can write only to a folder that exists when it starts. Throws UnusableStore. */
export function makeBackupFolder(path: string): void {
  const point = missingMount(path)
  if (point !== undefined) {
    throw new UnusableStore(
      `${path} belongs on the disk that /etc/fstab has for ${point}. Mount it.`,
    )
  }
  try {
    mkdirSync(path, { recursive: true, mode: 0o700 })
    accessSync(path, constants.W_OK)
  } catch (error) {
    throw new UnusableStore(`Backups need a folder that you can write to (${messageOf(error)}).`)
  }
}

/** After a dead disk, a new marketplace and a second key file are the last thing she needs. */
async function refuseUsedStore(config: StoreConfig): Promise<void> {
  // The later steps tell of a store that fails, and of keys that lack a right.
  const options = { signal: AbortSignal.timeout(bucketWaitMs), warn: () => undefined }
  const store = openStoreToRestore(config, options)
  if (backupsAmong(await store.list().catch(() => [])).length === 0) return
  throw new UsageError(`Nothing was written, because ${store.place} has backups of a marketplace.
  To bring that one back:      ./agora restore --key KEYFILE, as in docs/operating/backup.md
  To open a new one beside it: add --shared-store, and keep the two key files apart`)
}

async function tryBucket(config: StoreConfig): Promise<void> {
  const bucket = openStore(config, AbortSignal.timeout(bucketWaitMs))
  try {
    // Listing comes first, because some stores create a missing bucket at the first write.
    await bucket.list()
    await tryStore(bucket)
  } catch (error) {
    throw error instanceof AppError ? new UnusableStore(`${error.message}.`) : error
  }
}

async function bucketWarnings(bucket: BucketConfig): Promise<string[]> {
  try {
    const findings = await examineBucket(bucket, AbortSignal.timeout(bucketWaitMs))
    for (const { level, found } of findings) if (level === 'ok') say(`The bucket: ${found}`)
    return findings.flatMap(({ found, advice }) =>
      advice ? `The bucket: ${found}; ${advice}.` : [],
    )
  } catch (error) {
    if (!(error instanceof AppError)) throw error
    return [`The bucket's lock and rules were not checked. ${error.message}.`]
  }
}
