/**
 * Asks a bucket what becomes of its objects: whether it keeps old versions, locks new ones, and has
 * rules that clean up. Each answer is undefined if the keys may not ask, or the S3 server does not
 * tell. s3mini has no calls for this. Nothing here rejects.
 */
import type { S3mini } from 's3mini'
import { elementsOf, textOf } from './xml.ts'

/** What to do about a bucket for which askVersioning() is true. */
export const expireOldVersions =
  'give the bucket a lifecycle rule that expires noncurrent versions (NoncurrentVersionExpiration)'

/** Suspended versioning counts, because the versions that were written until then stay. */
export async function hasVersions(s3: S3mini): Promise<boolean | undefined> {
  // Null is the answer for a bucket that is missing.
  const versioning = await s3.getObject('/', { versioning: '' }).catch(() => null)
  return versioning === null ? undefined : textOf('Status', versioning) !== ''
}

/** True if deleting an object with this prefix never frees its space. */
export async function askVersioning(s3: S3mini, prefix: string): Promise<boolean | undefined> {
  const isVersioned = await hasVersions(s3)
  if (!isVersioned) return isVersioned
  const lifecycle = await askLifecycle(s3, [prefix])
  return lifecycle && lifecycle.oldVersionsDays === Infinity
}

/** After how many days the bucket deletes each by itself. Infinity: never. */
export type Lifecycle = {
  readonly oldVersionsDays: number
  readonly unfinishedUploadsDays: number
}

/** It holds for all objects that have one of the prefixes. */
export async function askLifecycle(
  s3: S3mini,
  prefixes: readonly string[],
): Promise<Lifecycle | undefined> {
  const xml = await askSetting(s3, 'lifecycle')
  if (xml === undefined) return undefined
  const rules = elementsOf('Rule', xml).filter(isUnconditional)
  function daysUntil(action: string, field: string): number {
    const daysOf = (rule: string): number =>
      Number(textOf(field, elementsOf(action, rule)[0] ?? '') || Infinity)
    const daysFor = (prefix: string): number =>
      Math.min(...rules.filter((rule) => prefix.startsWith(textOf('Prefix', rule))).map(daysOf))
    return Math.max(...prefixes.map(daysFor))
  }
  return {
    oldVersionsDays: daysUntil('NoncurrentVersionExpiration', 'NoncurrentDays'),
    unfinishedUploadsDays: daysUntil('AbortIncompleteMultipartUpload', 'DaysAfterInitiation'),
  }
}

function isUnconditional(rule: string): boolean {
  // The last of these spares the newest old versions, and a deleted object has only one.
  const limits = ['Tag', 'ObjectSizeGreaterThan', 'ObjectSizeLessThan', 'NewerNoncurrentVersions']
  return (
    textOf('Status', rule) === 'Enabled' &&
    limits.every((name) => ['', '0'].includes(textOf(name, rule)))
  )
}

/** The lock that each new version gets. Keys with a special right can lift one of `governance`. */
export type Lock =
  { readonly mode: 'none' } | { readonly mode: 'compliance' | 'governance'; readonly days: number }

export async function askLock(s3: S3mini): Promise<Lock | undefined> {
  const xml = await askSetting(s3, 'object-lock')
  if (xml === undefined) return undefined
  const days = Number(textOf('Days', xml)) + 365 * Number(textOf('Years', xml))
  if (days === 0) return { mode: 'none' }
  return { mode: textOf('Mode', xml) === 'COMPLIANCE' ? 'compliance' : 'governance', days }
}

/** Empty if the bucket has no such setting, or the S3 server no such feature. */
async function askSetting(s3: S3mini, name: string): Promise<string | undefined> {
  try {
    return (await s3.getObject('/', { [name]: '' })) ?? ''
  } catch (error) {
    return Object(error).status === 501 ? '' : undefined
  }
}
