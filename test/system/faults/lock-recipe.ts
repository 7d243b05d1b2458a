/** Takes the commands and the policy for a locked bucket from the manual, so that they are tested. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { packageRoot } from '../../../platform/assets.ts'
import type { Minio } from '../../../platform/s3/minio.ts'
import type { BucketConfig } from '../../../platform/s3/s3-client.ts'

export const manual = readFileSync(join(packageRoot, 'docs/reference/object-stores.md'), 'utf8')

export const policyOfManual = /```json\n(.*?)```/s.exec(manual)?.[1] ?? ''

/** Makes the bucket `backups` in the store of `other`. */
export async function lockedBucket(mc: Minio['mc'], other: BucketConfig): Promise<BucketConfig> {
  for (const [, words = ''] of manual.matchAll(/^\$ mc (.*)$/gm)) await mc(...words.split(' '))
  return { ...other, url: new URL('/backups', other.url).href }
}
