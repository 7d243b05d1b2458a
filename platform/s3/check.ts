/** Finds out whether a bucket works, and what to do if it does not. It stores nothing there. */
import type { S3mini } from 's3mini'
import { messageOf } from '../../common/errors.ts'
import { putWhole, readStart } from './bucket.ts'
import type { BucketConfig } from './s3-client.ts'
import { askVersioning } from './versioning.ts'
import { elementsOf } from './xml.ts'

export type BucketFault = { readonly found: string; readonly advice: string }

export type BucketVerdict = {
  /** Left out if the bucket works. */
  readonly fault?: BucketFault
  /** See versioning.ts. Left out if that is unknown. */
  readonly keepsOldVersions?: boolean
}

/** As a process tells it. `isChecking`: a check is under way, and the verdict is older or empty. */
export type BucketStatus = BucketVerdict & { readonly isChecking?: boolean }

export type CheckOptions = {
  /** What the names of its variables begin with, such as `PICTURES_S3`. */
  readonly variables: string
  /** Of the keys that are used. A policy may allow no others. */
  readonly prefix: string
  /** For each of a check's two steps. */
  readonly timeoutMs: number
}

/** `expectedKeys`: of a few objects that it should have. One of them is enough. */
export type BucketCheck = (expectedKeys?: readonly string[]) => Promise<BucketVerdict>

/** S3 servers charge most for writes, so one that has worked is not tried again for so long. */
const WRITE_CHECK_EVERY_MS = 10 * 60_000

/** The checks share their connections, and never reject. */
export function bucketCheck(config: BucketConfig, options: CheckOptions): BucketCheck {
  const { variables, prefix, timeoutMs } = options
  const loading = import('./s3-client.ts').then(({ s3Clients }) => s3Clients(config))
  const key = `${prefix}access-check`
  let writtenAtMs = Number.NEGATIVE_INFINITY
  return async (expectedKeys = []) => {
    const clientFor = await loading
    async function faultOf(access: Access, work: (s3: S3mini) => Promise<unknown>) {
      const signal = AbortSignal.timeout(timeoutMs)
      try {
        await work(clientFor(signal))
        return undefined
      } catch (error) {
        const reason = signal.aborted ? new Error(`no answer within ${timeoutMs} ms`) : error
        return describeFailure(reason, { ...config, variables, access })
      }
    }
    // Reading comes first, because some S3 servers create a missing bucket at the first write.
    let found: readonly unknown[] = []
    const readFault = await faultOf('read and list', async (s3) => {
      found = await Promise.all([key, ...expectedKeys].map((one) => readStart(s3, one, 1)))
    })
    if (readFault !== undefined) return { fault: readFault }
    if (expectedKeys.length > 0 && found.slice(1).every((bytes) => bytes === undefined)) {
      const found = `the bucket ${config.url} lacks objects that were stored, such as ${expectedKeys[0]}`
      return { fault: { found, advice: `correct ${variables}_URL, or put the objects back` } }
    }
    const write = async (s3: S3mini): Promise<void> => {
      if (performance.now() - writtenAtMs < WRITE_CHECK_EVERY_MS) return
      await tryWriting(s3, key)
      writtenAtMs = performance.now()
    }
    const [fault, keepsOldVersions] = await Promise.all([
      faultOf('write to', write),
      askVersioning(clientFor(AbortSignal.timeout(timeoutMs)), prefix),
    ])
    return { ...(fault && { fault }), ...(keepsOldVersions !== undefined && { keepsOldVersions }) }
  }
}

/**
 * Sends a byte with a wrong checksum. An S3 server looks at the permission first, and then refuses
 * the byte. A real write would leave an old version behind at each check of a bucket with
 * versioning.
 */
async function tryWriting(s3: S3mini, key: string): Promise<void> {
  try {
    await putWhole(s3, key, Buffer.from('x'), Buffer.alloc(16))
  } catch (error) {
    if (['BadDigest', 'InvalidDigest'].includes(Object(error).serviceCode)) return
    throw error
  }
  // This S3 server ignores checksums. The keys need not be allowed to delete.
  await s3.deleteObject(key).catch(() => undefined)
}

/** It deletes an object that does not exist. In a bucket with versioning, that leaves a marker. */
export async function mayDelete(
  config: BucketConfig,
  { prefix, timeoutMs }: CheckOptions,
): Promise<boolean> {
  const { s3Clients } = await import('./s3-client.ts')
  const s3 = s3Clients(config)(AbortSignal.timeout(timeoutMs))
  return await s3.deleteObject(`${prefix}access-check`).catch((error) => !isDenied(error))
}

/** Whether the S3 server knows the keys, and they lack a right. */
export const isDenied = (error: unknown): boolean => Object(error).serviceCode === 'AccessDenied'

type Access = 'read and list' | 'write to' | 'use'

/** What a request does, such as `write files`, and S3's name of the right that it takes. */
export type Right = { readonly to: string; readonly name: string }

type Attempt = BucketConfig & {
  readonly variables: string
  readonly access: Access
  readonly right?: Right
}

/** Of an S3 server's own words, only a name is repeated. The others may quote the access key. */
const nameIn = (text: unknown): string | undefined => /^[\w.-]{1,64}$/.exec(`${text ?? ''}`)?.[0]

/** The codes are those of S3's list of error responses. */
export function describeFailure(
  error: unknown,
  { url, region, variables, access, right }: Attempt,
): BucketFault {
  const { status, serviceCode, body = '' } = Object(error)
  const server = `the object store at ${new URL(url).host}`
  if (typeof status !== 'number') {
    const reason = nameIn(Object(error).code) ?? messageOf(error).slice(0, 200)
    const advice = `check the store, the network and ${variables}_URL`
    return { found: `${server} cannot be reached (${reason})`, advice }
  }
  const code = nameIn(serviceCode)
  const itsRegion = nameIn(elementsOf('Region', body)[0])
  switch (code) {
    case 'NoSuchBucket':
    case 'InvalidBucketName':
      return {
        found: `the bucket ${url} does not exist`,
        advice: `create it, or correct ${variables}_URL`,
      }
    case 'InvalidAccessKeyId':
      return {
        found: `${server} does not know the access key`,
        advice: `correct ${variables}_ACCESS_KEY`,
      }
    case 'SignatureDoesNotMatch':
      return {
        found: `${server} refuses the secret key`,
        advice: `correct ${variables}_SECRET_KEY`,
      }
    case 'AuthorizationHeaderMalformed':
    case 'InvalidRegion':
    case 'InvalidRegionName':
      return {
        found: `the bucket ${url} is not in the region ${region}`,
        advice: `set ${variables}_REGION to ${itsRegion ?? "the bucket's region"}`,
      }
    case 'PermanentRedirect':
    case 'IllegalLocationConstraintException':
      return {
        found: `the bucket ${url} is in another region than its URL says`,
        advice: `correct ${variables}_URL and ${variables}_REGION`,
      }
    case 'RequestTimeTooSkewed':
      return {
        found: `${server} has another time than the machine that calls it`,
        advice: 'synchronize the clocks of all machines (NTP)',
      }
    case 'AccessDenied':
      return {
        found: `the keys may not ${access} the bucket ${url}${right ? ` to ${right.to}` : ''}`,
        // Garage gives the same answer to a wrong key of either kind.
        advice:
          `allow them ${right?.name ?? 'to get, put, delete and list objects'}, or correct ` +
          `${variables}_ACCESS_KEY and ${variables}_SECRET_KEY`,
      }
    default:
      return {
        found: `${server} answers with status ${status}${code && code !== 'Unknown' ? ` (${code})` : ''}`,
        advice: `check the store, ${variables}_URL and its keys`,
      }
  }
}

/** Each waits for a while at the process. Together they outlast a check. */
const QUESTIONS_MAX = 8

/** Asks again while a check is under way, unless the bucket is known to be wrong. */
export async function untilChecked<Reply extends { readonly bucket?: BucketStatus | undefined }>(
  ask: () => Promise<Reply>,
): Promise<Reply> {
  for (let questions = 1; ; questions += 1) {
    const reply = await ask()
    const { isChecking, fault } = reply.bucket ?? {}
    if (!isChecking || fault !== undefined || questions === QUESTIONS_MAX) return reply
  }
}
