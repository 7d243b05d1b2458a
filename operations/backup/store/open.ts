/** Opens the store that the settings name. */
import { say } from '../../../roles/cli/output.ts'
import type { StoreConfig } from '../../cluster/config/backups.ts'
import { openBucketStore } from './bucket.ts'
import { openFolderStore } from './folder.ts'
import type { BackupStore } from './store.ts'
import { openOldestVersions } from './versions.ts'

/** `signal` ends the calls to a bucket. */
export function openStore(config: StoreConfig, signal?: AbortSignal): BackupStore {
  return config.kind === 'bucket'
    ? openBucketStore(config.bucket, { signal })
    : openFolderStore(config.path)
}

/** Also has the files that a bucket still keeps after they were deleted or overwritten. */
export function openStoreToRestore(
  config: StoreConfig,
  options: Parameters<typeof openOldestVersions>[1] = { warn: (text) => say(`warning: ${text}`) },
): BackupStore {
  return config.kind === 'bucket'
    ? openOldestVersions(config.bucket, options)
    : openFolderStore(config.path)
}
