/** Makes s3mini send its requests as all of Agora does: through no proxy, and with no redirect. */
import { S3mini } from 's3mini'
import { createHttpClient } from '../http/client.ts'

export type BucketConfig = {
  /** With the name of the bucket, in its host or as its path. */
  readonly url: string
  readonly region: string
  readonly accessKey: string
  readonly secretKey: string
}

/** The clients share their connections. `signal` ends all requests of one. */
export function s3Clients(
  config: BucketConfig,
  { answerMaxBytes = 2 ** 20 } = {},
): (signal: AbortSignal) => S3mini {
  const { url: endpoint, region, accessKey: accessKeyId, secretKey: secretAccessKey } = config
  const { http } = createHttpClient({ anyStatus: true })
  return (signal) => {
    const send: typeof fetch = async (url, { method = 'GET', headers, body } = {}) => {
      const answer = await http.request<Buffer<ArrayBuffer>>({
        url: String(url),
        method,
        // s3mini never signs this header, and Ceph refuses a request that has it unsigned. With
        // `false`, axios adds none of its own.
        headers: { ...(headers as Record<string, string>), 'content-type': false },
        data: body || undefined,
        signal,
        responseType: 'arraybuffer',
        maxContentLength: answerMaxBytes,
      })
      const { data } = answer
      const status = hasFailedLate(method, answer.status, data) ? 500 : answer.status
      // s3mini finds the code of an error only under exactly this type, without a charset.
      const kept = { 'content-type': 'application/xml', etag: answer.headers.etag ?? '' }
      return new Response(data.length === 0 ? null : data, { status, headers: kept })
    }
    return new S3mini({ endpoint, region, accessKeyId, secretAccessKey, fetch: send })
  }
}

/**
 * While S3 joins the parts of an upload, it sends 200 and then spaces. If it fails after that, only
 * the body says so, and the request should be repeated. The body of a GET is the object's own.
 */
function hasFailedLate(method: string, status: number, body: Buffer): boolean {
  return method !== 'GET' && status === 200 && /<Error[\s>]/.test(body.toString())
}
