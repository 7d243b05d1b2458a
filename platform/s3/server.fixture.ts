/** Answers of an object store, for tests that start an HTTP server. */
import type { IncomingHttpHeaders, RequestListener } from 'node:http'

export const refusing =
  (status: number, code: string, more = ''): RequestListener =>
  (_request, response) =>
    response
      .writeHead(status, { 'content-type': 'text/xml; charset=utf-8' })
      .end(`<Error><Code>${code}</Code>${more}</Error>`)

/** It has no versioning, and only the objects whose keys end with `stored`. */
export const workingS3: RequestListener = (request, response) => {
  const { method, url = '' } = request
  if (method === 'PUT') refusing(400, 'BadDigest')(request, response)
  else if (url.includes('?versioning')) response.end('<VersioningConfiguration/>')
  else if (url.endsWith('stored')) response.end('a')
  else refusing(404, 'NoSuchKey')(request, response)
}

/** The headers of a request that S3 or Ceph accept only if the signature covers them. */
export function unsignedAmong(headers: IncomingHttpHeaders): string[] {
  const signed = /SignedHeaders=([^,]*)/.exec(headers.authorization ?? '')?.[1]?.split(';') ?? []
  return Object.keys(headers).filter(
    (name) => /^(host|content-type|content-md5|x-amz-.*)$/.test(name) && !signed.includes(name),
  )
}
