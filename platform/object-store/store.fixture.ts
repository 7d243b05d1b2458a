/** Answers of an object store, for tests that start an HTTP server. */
import type { RequestListener } from 'node:http'

export const refusing =
  (status: number, code: string, more = ''): RequestListener =>
  (_request, response) =>
    response
      .writeHead(status, { 'content-type': 'text/xml; charset=utf-8' })
      .end(`<Error><Code>${code}</Code>${more}</Error>`)

/** It has no versioning, and only the objects whose keys end with `stored`. */
export const workingStore: RequestListener = (request, response) => {
  const { method, url = '' } = request
  if (method === 'PUT') refusing(400, 'BadDigest')(request, response)
  else if (url.includes('?versioning')) response.end('<VersioningConfiguration/>')
  else if (url.endsWith('stored')) response.end('a')
  else refusing(404, 'NoSuchKey')(request, response)
}
