/** Opens the repository that the settings name. */
import { say } from '../../../roles/cli/output.ts'
import type { RepositoryConfig } from '../../cluster/config/backups.ts'
import { openBucketRepository } from './bucket.ts'
import { openFolderRepository } from './folder.ts'
import type { BackupRepository } from './repository.ts'
import { openOldestVersions } from './versions.ts'

/** `signal` ends the calls to a bucket. */
export function openRepository(config: RepositoryConfig, signal?: AbortSignal): BackupRepository {
  return config.kind === 'bucket'
    ? openBucketRepository(config.bucket, { signal })
    : openFolderRepository(config.path)
}

/** Also has the files that a bucket still keeps after they were deleted or overwritten. */
export function openRepositoryToRestore(
  config: RepositoryConfig,
  options: Parameters<typeof openOldestVersions>[1] = { warn: (text) => say(`warning: ${text}`) },
): BackupRepository {
  return config.kind === 'bucket'
    ? openOldestVersions(config.bucket, options)
    : openFolderRepository(config.path)
}
