/** The variables for automatic backups. Only processes with the whole secret use them. */
import { resolve } from 'node:path'
import type { ConfigReader } from '../../../platform/config-reader.ts'
import type { BucketConfig } from '../../../platform/s3/s3-client.ts'
import { type MachineKey, parseMachineKey } from './backup-key.ts'

export type RepositoryConfig =
  | { readonly kind: 'bucket'; readonly bucket: BucketConfig }
  | { readonly kind: 'folder'; readonly path: string }

export type BackupsConfig = {
  readonly repository: RepositoryConfig
  readonly key: MachineKey
  readonly intervalMs: number
  /** Within this time, a change is in the repository. */
  readonly changesMs: number
  readonly keepDays: number
}

/** Empty, so that they override the environment and `.env`. */
export const withoutBackups = {
  BACKUP_S3_URL: '',
  BACKUP_S3_ACCESS_KEY: '',
  BACKUP_S3_SECRET_KEY: '',
  BACKUP_DIR: '',
  BACKUP_KEY: '',
}

export const keepDaysMax = 3_650

export function backupsConfig(read: ConfigReader): {
  /** Undefined unless a bucket or a folder is set. */
  readonly backups: BackupsConfig | undefined
  /** Also on a machine without a repository, whose `status` says whether changes are late. */
  readonly backupChangesMs: number
} {
  const repository = repositoryConfig(read)
  const intervalMs = Math.round(read.fraction('BACKUP_INTERVAL_MINUTES', 60, [0.1, 1_440]) * 60_000)
  const changesMs = read.integer('BACKUP_CHANGES_SECONDS', 10, [2, 3_600]) * 1_000
  const keepDays = read.integer('BACKUP_KEEP_DAYS', 28, [1, keepDaysMax])
  const given = read.optional('BACKUP_KEY')
  const key = parseMachineKey(given ?? '')
  if (key === undefined && (given !== undefined || repository !== undefined)) {
    read.refuse('BACKUP_KEY', 'all that ./agora backup-key FILE prints after BACKUP_KEY=')
  }
  const engines = ['CUSTOMERS_ENGINE', 'PRODUCTS_ENGINE'].map((name) => read.optional(name))
  if (repository !== undefined && engines.includes('postgres')) {
    read.refuse(
      repository.kind === 'bucket' ? 'BACKUP_S3_URL' : 'BACKUP_DIR',
      'nothing, because the engine postgres uses the backups of PostgreSQL',
    )
  }
  const backups = repository && key && { repository, key, intervalMs, changesMs, keepDays }
  return { backups, backupChangesMs: changesMs }
}

/** Where the backups are. A restore needs no more than this, and the operator's key file. */
export function repositoryConfig(read: ConfigReader): RepositoryConfig | undefined {
  const bucket = bucketConfig(read)
  const folder = read.optional('BACKUP_DIR')
  if (bucket === undefined) {
    return folder === undefined ? undefined : { kind: 'folder', path: resolve(folder) }
  }
  if (folder !== undefined) read.refuse('BACKUP_DIR', 'nothing, because BACKUP_S3_URL is set')
  return { kind: 'bucket', bucket }
}

function bucketConfig(read: ConfigReader): BucketConfig | undefined {
  const url = read.url('BACKUP_S3_URL', ['https', 'http'])
  const region = read.optional('BACKUP_S3_REGION') ?? 'us-east-1'
  const keyIn = (name: string): string => {
    const key = read.optional(name) ?? ''
    if (url !== undefined && !/^[!-~]+$/.test(key)) {
      read.refuse(name, 'a key of the object store, because BACKUP_S3_URL is set')
    }
    return key
  }
  const [accessKey, secretKey] = [keyIn('BACKUP_S3_ACCESS_KEY'), keyIn('BACKUP_S3_SECRET_KEY')]
  if (url === undefined) return undefined
  if (!/^https?:\/\/[^/@?#]+(\/[\w.-]+)?\/?$/.test(url)) {
    read.refuse('BACKUP_S3_URL', 'the URL of a bucket, without a login, a folder or a query')
  }
  if (!/^[\w-]+$/.test(region)) read.refuse('BACKUP_S3_REGION', 'a name such as eu-central-1')
  return { url, region, accessKey, secretKey }
}
