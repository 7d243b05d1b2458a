/**
 * A bucket in memory that can misbehave, and is as strict as S3 and Ceph together. It has no versions.
 * test/system/faults/object-stores.test.ts has real ones.
 */
import { createHash } from 'node:crypto'
import { createServer, type IncomingMessage, type ServerResponse } from 'node:http'
import { buffer } from 'node:stream/consumers'
import { onTestFinished } from 'vitest'
import type { BucketConfig } from '../../../../platform/s3/s3-client.ts'
import { unsignedAmong } from '../../../../platform/s3/server.fixture.ts'
import { listenLocally } from '../../../../platform/testing/listen.ts'

type Call =
  | 'list'
  | 'uploads'
  | 'versions'
  | 'versioning'
  | 'lifecycle'
  | 'object-lock'
  | 'begin'
  | 'part'
  | 'complete'
  | 'abort'
  | 'PUT'
  | 'GET'
  | 'HEAD'
  | 'DELETE'

export type FakeS3 = {
  readonly config: BucketConfig
  readonly objects: Map<string, { bytes: Buffer; etag: string }>
  /** The parts of unfinished uploads, by key. */
  readonly uploads: Map<string, Buffer[]>
  readonly uploadsBegunAt: Date
  readonly calls: Call[]
  /** The status and the code with which a call is refused. */
  refusal: (call: Call) => readonly [number, string] | undefined
  /** A call is answered when this resolves. */
  delay: (call: Call) => Promise<unknown>
  /** Whether the connection breaks after an upload is complete. */
  losesAnswer: boolean
  /** Called when an object is complete. */
  onStored: (object: { bytes: Buffer; etag: string }) => void
}

const md5 = (bytes: Buffer): Buffer => createHash('md5').update(bytes).digest()

export async function startFakeS3(): Promise<FakeS3> {
  const server = createServer((request, response) => void answer(s3, request, response))
  const url = `http://127.0.0.1:${await listenLocally(server)}/mine`
  onTestFinished(() => void server.close().closeAllConnections())
  const s3: FakeS3 = {
    config: { url, region: 'here', accessKey: 'me', secretKey: 'made-up' },
    objects: new Map(),
    uploads: new Map(),
    uploadsBegunAt: new Date(),
    calls: [],
    refusal: () => undefined,
    delay: async () => undefined,
    losesAnswer: false,
    onStored: () => undefined,
  }
  return s3
}

function callOf(method: string, query: URLSearchParams): Call {
  if (query.has('list-type')) return 'list'
  const setting = (['versions', 'versioning', 'lifecycle', 'object-lock'] as const).find((name) =>
    query.has(name),
  )
  if (setting !== undefined) return setting
  if (query.has('uploads')) return method === 'GET' ? 'uploads' : 'begin'
  if (!query.has('uploadId')) return method as Call
  return method === 'PUT' ? 'part' : method === 'POST' ? 'complete' : 'abort'
}

async function answer(
  s3: FakeS3,
  request: IncomingMessage,
  response: ServerResponse,
): Promise<unknown> {
  const { pathname, searchParams } = new URL(request.url ?? '', s3.config.url)
  const key = pathname.replace(/^\/mine\/?/, '')
  const call = callOf(request.method ?? '', searchParams)
  const body = await buffer(request)
  const refuse = (status: number, code: string): unknown =>
    response.writeHead(status).end(`<Error><Code>${code}</Code></Error>`)
  const xml = (name: string, content: readonly string[]): unknown =>
    response.end(`<${name}>${content.join('')}</${name}>`)
  s3.calls.push(call)
  await s3.delay(call)
  if (unsignedAmong(request.headers).length > 0) return refuse(403, 'AccessDenied')
  const refusal = s3.refusal(call)
  if (refusal !== undefined) return refuse(...refusal)
  const parts = s3.uploads.get(key) ?? []
  const object = s3.objects.get(key)
  switch (call) {
    case 'list': {
      const after = searchParams.get('continuation-token') ?? searchParams.get('start-after') ?? ''
      const names = [...s3.objects.keys()]
        .filter((name) => name.startsWith(searchParams.get('prefix') ?? '') && name > after)
        .sort()
      const page = names.slice(0, 1_000)
      return xml('ListBucketResult', [
        `<IsTruncated>${names.length > page.length}</IsTruncated>`,
        names.length > page.length
          ? `<NextContinuationToken>${page.at(-1)}</NextContinuationToken>`
          : '',
        ...page.map(
          (name) =>
            `<Contents><Key>${name}</Key><Size>${s3.objects.get(name)?.bytes.length}</Size></Contents>`,
        ),
      ])
    }
    case 'versioning':
      return xml('VersioningConfiguration', [])
    case 'versions':
    case 'lifecycle':
    case 'object-lock':
      return refuse(501, 'NotImplemented')
    case 'PUT':
      if (request.headers['content-md5'] !== md5(body).toString('base64'))
        return refuse(400, 'BadDigest')
      s3.objects.set(key, { bytes: body, etag: md5(body).toString('hex') })
      return response.end()
    case 'uploads':
      return xml(
        'ListMultipartUploadsResult',
        [...s3.uploads.keys()].map(
          (name) =>
            `<Upload><Key>${name}</Key><UploadId>u</UploadId><Initiated>${s3.uploadsBegunAt.toISOString()}</Initiated></Upload>`,
        ),
      )
    case 'begin':
      s3.uploads.set(key, [])
      return xml('InitiateMultipartUploadResult', ['<UploadId>u</UploadId>'])
    case 'part':
      if (request.headers['content-md5'] !== md5(body).toString('base64'))
        return refuse(400, 'BadDigest')
      parts[Number(searchParams.get('partNumber')) - 1] = body
      return response.setHeader('etag', `"${md5(body).toString('hex')}"`).end()
    case 'complete': {
      if (!s3.uploads.has(key)) return refuse(404, 'NoSuchUpload')
      const etag = `${md5(Buffer.concat(parts.map(md5))).toString('hex')}-${parts.length}`
      const stored = { bytes: Buffer.concat(parts), etag }
      s3.objects.set(key, stored)
      s3.uploads.delete(key)
      s3.onStored(stored)
      if (s3.losesAnswer) return response.destroy()
      return xml('CompleteMultipartUploadResult', [`<ETag>${stored.etag}</ETag>`])
    }
    case 'abort':
    case 'DELETE':
      ;(call === 'abort' ? s3.uploads : s3.objects).delete(key)
      return response.writeHead(204).end()
    case 'HEAD':
      if (key !== '' && object === undefined) return response.writeHead(404).end()
      return response.setHeader('etag', `"${object?.etag}"`).end()
    case 'GET': {
      if (object === undefined) return refuse(404, 'NoSuchKey')
      const [from = 0, to = 0] = String(request.headers.range).match(/\d+/g)?.map(Number) ?? []
      if (from >= object.bytes.length) return refuse(416, 'InvalidRange')
      return response.writeHead(206).end(object.bytes.subarray(from, to + 1))
    }
  }
}
