/** Finds out whether deleting an object frees its space. In a bucket with versioning, it does not. */
import type { S3mini } from 's3mini'
import type { BucketConfig } from './s3-client.ts'

type Options = {
  /** Of the keys that matter. Default: all keys. */
  readonly prefix?: string
  readonly timeoutMs?: number
}

/** What to do about a bucket for which keepsOldVersions() is true. */
export const expireOldVersions =
  'give the bucket a lifecycle rule that expires noncurrent versions (NoncurrentVersionExpiration)'

/**
 * True if the bucket has versioning, and no lifecycle rule expires the old versions. Suspended
 * versioning counts, because the versions that were written until then stay. Undefined if the keys
 * may not ask, or if the store does not tell. It never rejects.
 */
export async function keepsOldVersions(
  config: BucketConfig,
  { prefix = '', timeoutMs = 5_000 }: Options = {},
): Promise<boolean | undefined> {
  const { s3Clients } = await import('./s3-client.ts')
  return await askVersioning(s3Clients(config)(AbortSignal.timeout(timeoutMs)), prefix)
}

/** The same, for a caller that has a client. */
export async function askVersioning(s3: S3mini, prefix: string): Promise<boolean | undefined> {
  try {
    // s3mini has no call for the lifecycle, and takes a missing bucket for one without versioning.
    const versioning = await s3.getObject('/', { versioning: '' })
    if (versioning === null) return undefined
    if (elementsOf('Status', versioning).length === 0) return false
    // Null is the answer of a bucket without rules.
    const lifecycle = (await s3.getObject('/', { lifecycle: '' })) ?? ''
    return !elementsOf('Rule', lifecycle).some((rule) => expiresOldVersions(rule, prefix))
  } catch {
    return undefined
  }
}

function expiresOldVersions(rule: string, prefix: string): boolean {
  const textOf = (name: string): string => elementsOf(name, rule)[0] ?? ''
  // The last of these spares the newest old versions, and a deleted object has only one.
  const limits = ['Tag', 'ObjectSizeGreaterThan', 'ObjectSizeLessThan', 'NewerNoncurrentVersions']
  return (
    textOf('Status') === 'Enabled' &&
    textOf('NoncurrentVersionExpiration') !== '' &&
    prefix.startsWith(textOf('Prefix')) &&
    limits.every((name) => ['', '0'].includes(textOf(name)))
  )
}

/** The contents of the elements with this name, at any depth. S3 nests none in its namesake. */
export function elementsOf(name: string, xml: string): string[] {
  const elements = xml.matchAll(new RegExp(`<${name}(?:\\s[^>]*)?(?<!/)>(.*?)</${name}>`, 'gs'))
  return [...elements].map(([, contents = '']) => contents.trim()).filter((one) => one !== '')
}
