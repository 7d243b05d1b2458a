/** The headers of answers with `max-stale`, and what caches may do with them. */
import { gzipSync } from 'node:zlib'
import type { Request, Response } from 'express'
import { LruMap } from '../../../common/lru-map.ts'
import { REQUEST_ID_HEADER } from '../../../platform/http/request-id.ts'
import type { ReadyAnswer } from '../../../platform/http/shortcut.ts'
import { ageSeconds } from '../../../roles/server/older-data.ts'
import type { Answer } from './cache.ts'

/** Up to this age, nginx or a CDN may pass an answer on. deploy/nginx/agora.conf relies on it. */
const SHARED_MAX_SECONDS = 4
/** They belong to one client. */
const personalHeaders = [REQUEST_ID_HEADER, 'RateLimit', 'RateLimit-Policy']
/** The first three differ between answers that may be shared. */
const unsharedHeaders: ReadonlySet<string> = new Set(
  ['Age', 'Cache-Control', 'Connection', ...personalHeaders].map((name) => name.toLowerCase()),
)

export const hasToken = (request: Request): boolean => request.headers.authorization !== undefined

export class Replies {
  /**
   * The headers that all shared answers have, as the middleware has set them for one. By whether
   * the request was secure.
   */
  readonly #usual = new Map<boolean, readonly string[]>()
  readonly #packed = new PackedAnswers()

  /** Without an ETag: sales do not change that, so a cache would confirm an old quantity with it. */
  send(response: Response, answer: Answer, acceptedSeconds: number): void {
    const request = response.req
    response.setHeader('Age', ageSeconds(answer.ageMs))
    if ('refusal' in answer) throw answer.refusal
    response.setHeader('Content-Type', 'application/json; charset=utf-8')
    if (answer.isIncomplete || hasToken(request)) response.setHeader('Cache-Control', 'no-store')
    else {
      response.setHeader('Cache-Control', sharedFor(acceptedSeconds))
      response.vary('Cache-Control, Authorization')
      for (const name of personalHeaders) response.removeHeader(name)
      if (request.headers.origin === undefined) this.#remember(response)
    }
    const packed = this.#packed.for(request, answer.json)
    if (packed) response.vary('Accept-Encoding').setHeader('Content-Encoding', 'gzip')
    response.end(packed ?? answer.json)
  }

  /** What `send` would send for a request without a token. Undefined until that has sent one. */
  ready(request: Request, answer: Answer, acceptedSeconds: number): ReadyAnswer | undefined {
    const usual = this.#usual.get(request.secure)
    if (usual === undefined || 'refusal' in answer || answer.isIncomplete) return undefined
    const packed = this.#packed.for(request, answer.json)
    const body = packed ?? answer.json
    const headers = (packed ? withGzip(usual) : usual).concat(
      ['Age', String(ageSeconds(answer.ageMs))],
      ['Cache-Control', sharedFor(acceptedSeconds)],
      ['Content-Length', String(Buffer.byteLength(body))],
    )
    return { headers, body }
  }

  #remember(response: Response): void {
    const { secure } = response.req
    if (!this.#usual.has(secure)) this.#usual.set(secure, sharedHeadersOf(response))
  }
}

/** Those that the same answer has for any client at any time, as in a ReadyAnswer. */
export function sharedHeadersOf(response: Response): string[] {
  const names = response.getHeaderNames().filter((name) => !unsharedHeaders.has(name))
  return names.flatMap((name) => [name, String(response.getHeader(name))])
}

function withGzip(headers: readonly string[]): readonly string[] {
  return headers
    .map((text, place) => (headers[place - 1] === 'vary' ? `${text}, Accept-Encoding` : text))
    .concat('Content-Encoding', 'gzip')
}

/** Without must-revalidate, a cache would apply max-stale itself, and keep an answer for long. */
function sharedFor(acceptedSeconds: number): string {
  const seconds = Math.min(acceptedSeconds, SHARED_MAX_SECONDS)
  return `public, max-age=0, s-maxage=${seconds}, must-revalidate`
}

/** A shorter answer fits into one packet anyway. */
const LENGTH_MIN = 800
/** Of the answers whose compressed form is kept, in characters. */
const KEPT_LENGTH_MAX = 4 * 2 ** 20

type Packed = { readonly bytes: Buffer; readonly length: number }

/**
 * Compresses the catalogue's answers for browsers, which may be on a slow line. Not behind a proxy,
 * which does that itself, and not for programs, for which it would mostly cost processor time.
 */
class PackedAnswers {
  readonly #byJson = new LruMap<string, Packed>(KEPT_LENGTH_MAX, ({ length }) => length)

  /** With gzip. Undefined: this client gets the answer as it is. */
  for(request: Request, json: string): Buffer | undefined {
    const { 'user-agent': agent = '', 'x-forwarded-for': forwardedFor } = request.headers
    if (json.length < LENGTH_MIN || !agent.startsWith('Mozilla/')) return undefined
    if (forwardedFor !== undefined || !request.acceptsEncodings('gzip')) return undefined
    const kept = this.#byJson.get(json)
    if (kept !== undefined) return kept.bytes
    // A copy, because the result is a part of a much larger buffer.
    const bytes = Buffer.from(new Uint8Array(gzipSync(json)).buffer)
    this.#byJson.set(json, { bytes, length: json.length })
    return bytes
  }
}
