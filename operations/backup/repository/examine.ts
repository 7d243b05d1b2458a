/**
 * What `init` and `doctor` find out about a repository: whether it works, and what a bucket
 * protects.
 */
import { randomBytes } from 'node:crypto'
import { Readable } from 'node:stream'
import { buffer } from 'node:stream/consumers'
import { AppError } from '../../../common/errors.ts'
import { counted } from '../../../common/plural.ts'
import { isDenied } from '../../../platform/s3/check.ts'
import type { BucketConfig } from '../../../platform/s3/s3-client.ts'
import {
  askLifecycle,
  askLock,
  expireOldVersions,
  hasVersions,
  type Lifecycle,
  type Lock,
} from '../../../platform/s3/versioning.ts'
import { type Finding, ok, warning } from '../../cluster/preflight/finding.ts'
import { callsTo, causeOf } from './requests.ts'
import { type BackupRepository, ownPrefixes } from './repository.ts'
import { lackingForUploads } from './uploads.ts'
import { openOldestVersions, versionRights } from './versions.ts'

const subject = 'backup bucket'
const PROBE_PREFIX = 'agora-probe-'
const page = 'docs/reference/object-stores.md'

/** Writes a small file as any other, reads it, and deletes it. Rejects like the repository. */
export async function tryRepository(repository: BackupRepository): Promise<void> {
  const name = `${PROBE_PREFIX}${randomBytes(6).toString('hex')}`
  const bytes = randomBytes(16)
  await repository.write(name, Readable.from([bytes]), bytes.length)
  const found = await buffer(repository.read(name)).finally(() => repository.remove(name))
  if (!found.equals(bytes)) {
    const message = `Cannot use ${repository.place}: it gives back other bytes than were written`
    throw new AppError('UNAVAILABLE', { message })
  }
}

/**
 * For a bucket that tryRepository() has accepted. Rejects with an AppError if the repository fails.
 */
export async function examineBucket(config: BucketConfig, signal: AbortSignal): Promise<Finding[]> {
  const call = callsTo(config, { signal })
  const [isVersioned, lock, lifecycle, lacking] = await Promise.all([
    call('list', hasVersions),
    call('list', askLock),
    call('list', (s3) => askLifecycle(s3, ownPrefixes)),
    lackingForUploads(call),
  ])
  const findings = [describeLock(isVersioned === false ? { mode: 'none' } : lock)]
  if (isVersioned || (lock !== undefined && lock.mode !== 'none')) {
    findings.push(describeExpiry(lifecycle, lock))
    if (!(await seesDeletedFiles(config, signal))) {
      const found = 'a restore with these keys would not find what somebody has deleted'
      findings.push(warning(subject, found, `allow them ${versionRights}`))
    }
  }
  if (lacking.length > 0 && (lifecycle?.unfinishedUploadsDays ?? Infinity) === Infinity) {
    const found = 'the keys cannot remove unfinished uploads, which a store may keep and bill'
    findings.push(warning(subject, found, `allow them ${lacking.join(' and ')}`))
  }
  return findings
}

/** It reads what tryRepository() has deleted, as a restore would. */
async function seesDeletedFiles(config: BucketConfig, signal: AbortSignal): Promise<boolean> {
  let mayList = true
  const warn = (): void => {
    mayList = false
  }
  const repository = openOldestVersions(config, { signal, warn })
  const [probe] = await repository.list(PROBE_PREFIX)
  try {
    if (probe !== undefined) await buffer(repository.read(probe.name))
    return mayList
  } catch (error) {
    if (isDenied(causeOf(error))) return false
    throw error
  }
}

function describeLock(lock: Lock | undefined): Finding {
  switch (lock?.mode) {
    case undefined:
      return ok(subject, 'its object lock is unknown without s3:GetBucketObjectLockConfiguration')
    case 'none':
      return ok(subject, `not locked, so whoever has its keys can delete the backups: ${page}`)
    case 'governance':
      return warning(
        subject,
        'locked in governance mode, which keys with s3:BypassGovernanceRetention can lift',
        `set its default retention to compliance mode: ${page}`,
      )
    case 'compliance':
      return ok(
        subject,
        `locked, so no keys can destroy a file in its first ${counted(lock.days, 'day')}`,
      )
  }
}

function describeExpiry(lifecycle: Lifecycle | undefined, lock: Lock | undefined): Finding {
  if (lifecycle === undefined) {
    const found = 'it has versioning, and does not tell whether old versions expire'
    return warning(subject, found, 'allow the keys s3:GetLifecycleConfiguration')
  }
  if (lifecycle.oldVersionsDays === Infinity) {
    const found = 'it keeps old versions, so deleted backups and their personal data stay for ever'
    return warning(subject, found, `${expireOldVersions}, for all names`)
  }
  // No rule deletes a version while it is locked.
  const days = Math.max(lifecycle.oldVersionsDays, lock && 'days' in lock ? lock.days : 0)
  return ok(subject, `a deleted file expires within ${counted(days, 'day')}`)
}
