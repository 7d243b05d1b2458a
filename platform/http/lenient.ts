/**
 * Paths for pages that were written for another server. They may send JSON as text/plain, their
 * unknown fields are ignored, and their problems also have `error: { code, message }`.
 */
import type { Application, Request, Response } from 'express'
import { AppError } from '../../common/errors.ts'

const paths = new WeakMap<Application, readonly string[]>()

export function beLenientAt(app: Application, path: string): void {
  paths.set(app, [...(paths.get(app) ?? []), path])
}

export function isLenient({ app, path }: Request): boolean {
  return paths.get(app)?.includes(path) === true
}

/**
 * Browsers send text/plain to any origin without asking it first. If CORS then hid the answer, the
 * page would report a failure for a request that has taken effect. So it is refused, readably.
 */
export function requireAllowedOrigin(request: Request, response: Response): void {
  const origin = request.get('Origin')
  if (origin === undefined || response.hasHeader('Access-Control-Allow-Origin')) return
  const isOwn = origin.endsWith(`//${request.get('Host')}`)
  if (isOwn || request.get('Sec-Fetch-Site') === 'same-origin') return
  response.setHeader('Access-Control-Allow-Origin', '*')
  const message = `Pages of ${origin} may not call this server. Its operator can allow them in CORS_ORIGINS`
  throw new AppError('UNSUPPORTED_MEDIA_TYPE', { message })
}
