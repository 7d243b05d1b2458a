/**
 * Tells `./agora status` and the alerts whether this replica can use the bucket. Stores charge for
 * requests, so it checks only when it is asked. For the operator's mail, that is once a minute.
 */
import { setTimeout as sleep } from 'node:timers/promises'
import { BUCKET_TIMEOUT_MS } from '../../platform/s3/bucket.ts'
import { type BucketStatus, type BucketVerdict, bucketCheck } from '../../platform/s3/check.ts'
import type { BucketConfig } from '../../platform/s3/s3-client.ts'
import { addGauge } from '../../platform/observability/metrics.ts'
import { selectRows } from '../../platform/postgres/tables/committed-rows.ts'
import type { ServiceContext } from '../../replication/replica/plan.ts'
import { detailsWaitMaxMs } from '../../replication/replica/watch/details.ts'
import { type ObjectName, objectKey } from './generations.ts'

type Replica = Pick<ServiceContext<never>, 'details' | 'metrics' | 'reads'>

/** For how long a verdict answers a person, and for how long a good one answers Prometheus. */
const STATUS_KEEP_MS = 5_000
const METRIC_KEEP_MS = 120_000
/** While a check is under way, the last verdict is told until it is this old. */
const STALE_MS = 30_000

const unset: BucketVerdict = {
  fault: {
    found: 'there are pictures in a bucket, but PICTURES_S3_URL is not set',
    advice: 'set it and its keys',
  },
}

/** Adds the gauge, and returns the replica's `details` with the bucket. */
export function watchBucket(
  replica: Replica,
  groupName: string,
  config: BucketConfig | undefined,
): Replica['details'] {
  const options = {
    variables: 'PICTURES_S3',
    prefix: `${groupName}/`,
    timeoutMs: BUCKET_TIMEOUT_MS,
  }
  const check = config && bucketCheck(config, options)
  let verdict: BucketVerdict | undefined
  let checkedAtMs = Number.NEGATIVE_INFINITY
  let checking: Promise<void> | undefined

  async function checkAgain(): Promise<void> {
    const keys = (await someObjects(replica)).map((name) => objectKey(groupName, name))
    if (check !== undefined) verdict = await check(keys)
    else verdict = keys.length > 0 ? unset : undefined
    checkedAtMs = performance.now()
    checking = undefined
  }

  /** It does not wait long, because a replica must tell its status even while the store hangs. */
  async function refresh(keepMs: number): Promise<void> {
    if (performance.now() - checkedAtMs >= keepMs) checking ??= checkAgain()
    if (checking !== undefined) await Promise.race([checking, waited()])
  }

  /** Undefined if this replica neither has nor needs a bucket. */
  function status(): BucketStatus | undefined {
    if (checking === undefined || check === undefined) return verdict
    return { ...(performance.now() - checkedAtMs < STALE_MS && verdict), isChecking: true }
  }

  const help = '1 if this replica cannot use the bucket of pictures, otherwise 0'
  addGauge(replica.metrics, 'agora_replica_bucket_failing', help, async () => {
    await refresh(verdict?.fault ? STATUS_KEEP_MS : METRIC_KEEP_MS)
    return Number(verdict?.fault !== undefined)
  })
  return async () => {
    const [details] = await Promise.all([replica.details(), refresh(STATUS_KEEP_MS)])
    const bucket = status()
    return { ...details, ...(bucket && { bucket }) }
  }
}

const waited = (): Promise<undefined> => sleep(detailsWaitMaxMs, undefined, { ref: false })

/** A bucket that has none of them is the wrong one. Empty while the database fails. */
async function someObjects({ reads }: Replica): Promise<readonly ObjectName[]> {
  const sql = 'SELECT hash, generation FROM state.picture_objects ORDER BY hash LIMIT 3'
  const reading = selectRows<ObjectName>(reads.pool, 'some objects', sql, [])
  return (await Promise.race([reading.catch(() => undefined), waited()])) ?? []
}
