/** Checks the bucket of pictures: with the keys of this machine, and by what the replicas say. */
import { type BucketVerdict, bucketCheck, mayDelete } from '../../platform/s3/check.ts'
import { expireOldVersions } from '../../platform/s3/versioning.ts'
import type { ClusterConfig } from '../cluster/config.ts'
import { bucketWarnings, withPicturesPage } from '../cluster/status/pictures.ts'
import type { ProcessStatus } from '../cluster/status/status.ts'
import { error, type Finding, ok, warning } from '../cluster/preflight/finding.ts'

const subject = 'pictures'
const checkOptions = { variables: 'PICTURES_S3', prefix: 'products/', timeoutMs: 8_000 }

/** `hasProducts`: whether products replicas are to run on this machine. */
export async function checkPictureBucket(
  { pictureBucket: config }: Pick<ClusterConfig, 'pictureBucket'>,
  status: readonly ProcessStatus[],
  { hasProducts }: { readonly hasProducts: boolean },
): Promise<Finding[]> {
  const errors = bucketWarnings(status).map(({ found, advice }) => error(subject, found, advice))
  const verdicts: BucketVerdict[] = status.flatMap(({ replication }) => replication?.bucket ?? [])
  const hasKeys = config !== undefined && config.accessKey !== ''
  if (config !== undefined && !hasKeys && hasProducts) {
    const advice = withPicturesPage('set PICTURES_S3_ACCESS_KEY and PICTURES_S3_SECRET_KEY')
    errors.push(error(subject, 'PICTURES_S3_URL is set, but its keys are not', advice))
  }
  // A machine without products replicas need not reach the S3 server.
  const triesKeys = hasKeys && (hasProducts || verdicts.length === 0)
  if (triesKeys) {
    const verdict = await bucketCheck(config, checkOptions)()
    verdicts.push(verdict)
    const { fault } = verdict
    if (fault !== undefined && !errors.some(({ found }) => found.endsWith(fault.found))) {
      errors.push(error(subject, fault.found, withPicturesPage(fault.advice)))
    }
  }
  if (errors.length > 0) return errors
  if (triesKeys && !(await mayDelete(config, checkOptions))) {
    const found = 'the keys may not delete from the bucket, so prune-pictures fails'
    return [warning(subject, found, withPicturesPage('allow them s3:DeleteObject'))]
  }
  if (verdicts.length > 0) return [ofWorkingBucket(verdicts)]
  if (config === undefined) return []
  return [ok(subject, 'not checked: run ./agora doctor on a machine with the keys of the bucket')]
}

function ofWorkingBucket(verdicts: readonly BucketVerdict[]): Finding {
  const answers = verdicts.map(({ keepsOldVersions }) => keepsOldVersions)
  if (answers.includes(true)) {
    const found = 'the bucket keeps old versions, so prune-pictures frees no space'
    return warning(subject, found, withPicturesPage(expireOldVersions))
  }
  const doubt = answers.includes(false) ? '' : ', but does not tell whether it keeps old versions'
  return ok(subject, `the bucket can be read and written${doubt}`)
}
