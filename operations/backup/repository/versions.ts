/**
 * A bucket as a restore sees it. Under an object lock, a delete only adds a marker, and an overwrite
 * adds a version. Both hide what the marketplace has stored, so this reads the oldest version of each
 * name, and ignores the markers. See decision 85.
 */
import type { S3mini } from 's3mini'
import { isDenied } from '../../../platform/s3/check.ts'
import type { BucketConfig } from '../../../platform/s3/s3-client.ts'
import { hasVersions } from '../../../platform/s3/versioning.ts'
import { elementsOf, textOf } from '../../../platform/s3/xml.ts'
import { openBucketRepository, readObject } from './bucket.ts'
import type { StoredFile } from './names.ts'
import {
  type Call,
  callsTo,
  causeOf,
  noSuchBucket,
  type RequestOptions,
  rights,
} from './requests.ts'
import type { BackupRepository } from './repository.ts'

type Options = RequestOptions & {
  /** Gets a sentence, at most once, if the bucket may have versions that the keys cannot see. */
  readonly warn: (sentence: string) => void
}

type Version = StoredFile & {
  /** Undefined for the current version, because keys need a further right to ask for one by id. */
  readonly id: string | undefined
  readonly storedAtMs: number
}

export const versionRights = `${rights.listVersions.name} and ${rights.readVersion.name}`

/**
 * What S3 servers without versions answer. If something else is wrong, the plain listing says so.
 */
const NO_SUCH_CALL = [400, 404, 405, 501]

export function openOldestVersions(config: BucketConfig, options: Options): BackupRepository {
  const current = openBucketRepository(config, options)
  const call = callsTo(config, options)
  /** Of the names that were listed. */
  const ids = new Map<string, Version['id']>()
  let showsVersions = true

  /** Undefined if the S3 server has no versions, or does not show them to these keys. */
  async function oldest(prefix: string, after: string): Promise<Version[] | undefined> {
    try {
      return await listOldest(call, prefix, after)
    } catch (error) {
      const cause = causeOf(error)
      // Once it has shown some, a listing without them would leave files out.
      if (ids.size > 0) throw error
      if (NO_SUCH_CALL.includes(cause.status ?? 0)) return undefined
      if (!isDenied(cause)) throw error
      // Keys that may list nothing at all get the plain message.
      await current.list()
      if ((await call('list', hasVersions)) !== false) {
        options.warn(
          `The keys may not list old versions in ${current.place}, so backups and changes that ` +
            'somebody has deleted or overwritten are not found. If the bucket has versioning, ' +
            `allow them ${versionRights}.`,
        )
      }
      return undefined
    }
  }

  async function list(prefix = 'agora-', after = ''): Promise<StoredFile[]> {
    const versions = showsVersions ? await oldest(prefix, after) : undefined
    showsVersions = versions !== undefined
    // Only the plain listing tells a missing bucket from an empty one.
    if (!versions?.length) return await current.list(prefix, after)
    for (const { name, id } of versions) ids.set(name, id)
    return versions.map(({ name, sizeBytes }) => ({ name, sizeBytes }))
  }

  return {
    ...current,
    list,
    async *read(name) {
      if (showsVersions && !ids.has(name)) await list(name)
      yield* readObject(call, name, ids.get(name))
    },
  }
}

async function listOldest(call: Call, prefix: string, after: string): Promise<Version[]> {
  const oldest = new Map<string, Version>()
  for (let start: object = after === '' ? {} : { 'key-marker': after }; ;) {
    const page = await call('listVersions', (s3) => pageOfVersions(s3, { prefix, ...start }))
    for (const version of elementsOf('Version', page).map(versionIn)) {
      // S3 lists the newest first. That decides between versions of the same second.
      const isNewer = version.storedAtMs > (oldest.get(version.name)?.storedAtMs ?? Infinity)
      if (version.name > after && !isNewer) oldest.set(version.name, version)
    }
    if (textOf('IsTruncated', page) !== 'true') return [...oldest.values()]
    const [key, id] = [textOf('NextKeyMarker', page), textOf('NextVersionIdMarker', page)]
    start = { 'key-marker': key, ...(id && { 'version-id-marker': id }) }
  }
}

async function pageOfVersions(s3: S3mini, query: object): Promise<string> {
  const page = await s3.getObject('/', { versions: '', ...query })
  // An S3 server that does not know the call may take it for a plain listing.
  if (page === null || page.includes('<ListBucketResult')) throw noSuchBucket()
  const isCutOff = textOf('IsTruncated', page) === 'true' && textOf('NextKeyMarker', page) === ''
  if (isCutOff || !page.includes('ListVersionsResult')) throw new Error('it lists no versions')
  return page
}

function versionIn(xml: string): Version {
  return {
    name: textOf('Key', xml),
    sizeBytes: Number(textOf('Size', xml)),
    id: textOf('IsLatest', xml) === 'true' ? undefined : textOf('VersionId', xml),
    storedAtMs: Date.parse(textOf('LastModified', xml)),
  }
}
