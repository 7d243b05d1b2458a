/** Tries the repository that `./agora init` was given, before anything is written. */
import { accessSync, constants, mkdirSync } from 'node:fs'
import { AppError, messageOf } from '../../common/errors.ts'
import type { BucketConfig } from '../../platform/s3/s3-client.ts'
import { UsageError } from '../../roles/cli/failures.ts'
import { say } from '../../roles/cli/output.ts'
import { examineBucket, tryRepository } from '../backup/repository/examine.ts'
import { backupsAmong } from '../backup/repository/names.ts'
import { openRepository, openRepositoryToRestore } from '../backup/repository/open.ts'
import type { ClusterConfig } from '../cluster/config.ts'
import { missingMount } from '../cluster/directory/mounts.ts'

type RepositoryConfig = NonNullable<ClusterConfig['backups']>['repository']

/** No backup could be stored there. At a terminal, `init` asks for the repository again. */
export class UnusableRepository extends UsageError {
  readonly reason: string

  constructor(reason: string) {
    super(`${reason}\nNothing was written.`)
    this.reason = reason
  }
}

const repositoryWaitMs = 15_000

/**
 * Resolves with warnings about a repository that works. Throws UnusableRepository, or UsageError if
 * it has backups and is not meant to be shared.
 */
export async function prepareRepository(
  config: RepositoryConfig,
  isShared: boolean,
): Promise<string[]> {
  if (config.kind === 'folder') makeBackupFolder(config.path)
  try {
    // Listing comes first: some stores create a missing bucket at the first write, and keys that
    // can only read are enough for a restore. bucketWarnings() names a missing right for versions.
    const options = { signal: AbortSignal.timeout(repositoryWaitMs), warn: () => undefined }
    const repository = openRepositoryToRestore(config, options)
    if (backupsAmong(await repository.list()).length > 0 && !isShared)
      throw usedRepository(repository.place)
    await tryRepository(openRepository(config, AbortSignal.timeout(repositoryWaitMs)))
  } catch (error) {
    throw error instanceof AppError
      ? new UnusableRepository(`${inOwnWords(error.message)}.`)
      : error
  }
  if (config.kind === 'folder') return []
  say('The keys can list, write, read and delete in the bucket of backups.')
  return await bucketWarnings(config.bucket)
}

/** There is no .env yet, so a message must name the answers instead of their variables. */
function inOwnWords(message: string): string {
  return message.replace(/BACKUP_S3_(\w+)/g, (_, name: string) =>
    name === 'URL' ? 'the URL' : `the ${name.toLowerCase().replace('_', ' ')}`,
  )
}

/** Somebody whose disk has died may run `init` where a restore is meant. */
function usedRepository(place: string): UsageError {
  return new UsageError(`Nothing was written, because ${place} has backups of a marketplace.
  To bring that one back:      ./agora restore --key KEYFILE, as in docs/operating/backup.md
  To open a new one beside it: add --shared-store, and keep the two key files apart`)
}

/** The service can write only to a folder that exists when it starts. Throws UnusableRepository. */
export function makeBackupFolder(path: string): void {
  const point = missingMount(path)
  if (point !== undefined) {
    throw new UnusableRepository(
      `${path} belongs on the disk that /etc/fstab has for ${point}. Mount it.`,
    )
  }
  try {
    mkdirSync(path, { recursive: true, mode: 0o700 })
    accessSync(path, constants.W_OK)
  } catch (error) {
    throw new UnusableRepository(
      `Backups need a folder that you can write to (${messageOf(error)}).`,
    )
  }
}

async function bucketWarnings(bucket: BucketConfig): Promise<string[]> {
  try {
    const findings = await examineBucket(bucket, AbortSignal.timeout(repositoryWaitMs))
    for (const { level, found } of findings) if (level === 'ok') say(`The bucket: ${found}`)
    return findings.flatMap(({ found, advice }) =>
      advice ? `The bucket: ${found}; ${advice}.` : [],
    )
  } catch (error) {
    if (!(error instanceof AppError)) throw error
    return [`The bucket's lock and rules were not checked. ${error.message}.`]
  }
}
