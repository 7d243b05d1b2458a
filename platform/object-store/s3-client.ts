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
      const answer = await http.request<Buffer>({
        url: String(url),
        method,
        headers: headers as Record<string, string>,
        data: body || undefined,
        signal,
        responseType: 'arraybuffer',
        maxContentLength: answerMaxBytes,
      })
      const { data, status } = answer
      // s3mini finds the code of an error only under exactly this type, without a charset.
      const kept = { 'content-type': 'application/xml', etag: answer.headers.etag ?? '' }
      return new Response(data.length === 0 ? null : data, { status, headers: kept })
    }
    return new S3mini({ endpoint, region, accessKeyId, secretAccessKey, fetch: send })
  }
}
