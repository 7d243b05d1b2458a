/**
 * Uploads in parts, and the removal of those that were never finished. S3 servers bill their parts.
 */
import { checksumHeader, md5Of } from '../../../platform/s3/bucket.ts'
import { isDenied } from '../../../platform/s3/check.ts'
import { elementsOf, textOf } from '../../../platform/s3/xml.ts'
import type { Chunks } from '../checksums.ts'
import { type Call, causeOf, noSuchBucket, PART_BYTES, rights } from './requests.ts'
import { isForgotten } from './repository.ts'

/** `begunAtMs` is NaN if the S3 server does not tell, as SeaweedFS. */
type Upload = { readonly name: string; readonly id: string; readonly begunAtMs: number }

/** Resolves with the ETag that S3 gives to these parts: the MD5 of their MD5s, and their count. */
export async function uploadParts(call: Call, name: string, contents: Chunks): Promise<string> {
  const id = await call('write', (s3) => s3.getMultipartUploadId(name))
  try {
    const parts: { partNumber: number; etag: string }[] = []
    const md5s: Buffer[] = []
    for await (const content of contents) {
      const md5 = md5Of(content)
      const number = md5s.push(md5)
      const headers = { ...checksumHeader(md5) }
      parts.push(
        await call(
          'write',
          (s3) => s3.uploadPart(name, id, content, number, {}, undefined, headers),
          {
            sizeBytes: content.length,
          },
        ),
      )
    }
    // Some S3 servers take minutes to join the parts of a large object.
    const joining = { sizeBytes: PART_BYTES }
    // If an answer was lost, the next attempt finds the upload gone. The caller checks the object.
    await call('write', (s3) => s3.completeMultipartUpload(name, id, parts), joining).catch(
      unlessGone,
    )
    return `${md5Of(Buffer.concat(md5s)).toString('hex')}-${parts.length}`
  } catch (error) {
    // If this fails too, removeUploads() frees the parts later.
    await abort(call, { name, id }).catch(() => undefined)
    throw error
  }
}

function unlessGone(error: unknown): void {
  if (causeOf(error).serviceCode !== 'NoSuchUpload') throw error
}

async function abort(call: Call, { name, id }: Pick<Upload, 'name' | 'id'>): Promise<void> {
  await call('abortUpload', (s3) => s3.abortMultipartUpload(name, id)).catch(unlessGone)
}

async function* listUploads(call: Call): AsyncGenerator<Upload> {
  for (let start = {}; ;) {
    const page = await call('listUploads', async (s3) => {
      const xml = await s3.getObject('/', { uploads: '', ...start })
      if (xml === null) throw noSuchBucket()
      return xml
    })
    for (const xml of elementsOf('Upload', page)) {
      const begunAtMs = Date.parse(textOf('Initiated', xml))
      yield { name: textOf('Key', xml), id: textOf('UploadId', xml), begunAtMs }
    }
    const [key, id] = [textOf('NextKeyMarker', page), textOf('NextUploadIdMarker', page)]
    if (textOf('IsTruncated', page) !== 'true' || key === '') return
    start = { 'key-marker': key, ...(id && { 'upload-id-marker': id }) }
  }
}

/**
 * Rejects if it has found an upload that it cannot end. Keys that may not even look are no failure
 * here, because there may be nothing to find. `doctor` names the right that they lack.
 */
export async function removeUploads(
  call: Call,
  isAbandoned: (name: string) => boolean,
): Promise<void> {
  const left: Upload[] = []
  try {
    for await (const upload of listUploads(call)) {
      if (isAbandoned(upload.name) || isForgotten(upload.name, upload.begunAtMs)) left.push(upload)
    }
  } catch (error) {
    if (!isDenied(causeOf(error)) && causeOf(error).status !== 501) throw error
  }
  for (const upload of left) await abort(call, upload)
}

/** The names of the rights that removeUploads() needs, and the keys lack. It changes nothing. */
export async function lackingForUploads(call: Call): Promise<string[]> {
  const isRefused = (request: Promise<unknown>): Promise<boolean> =>
    request.then(
      () => false,
      (error) => isDenied(causeOf(error)),
    )
  const none = { name: 'agora-probe', id: '0'.repeat(64) }
  return [
    ...((await isRefused(listUploads(call).next())) ? [rights.listUploads.name] : []),
    ...((await isRefused(abort(call, none))) ? [rights.abortUpload.name] : []),
  ]
}
