/**
 * Compresses the catalogue's answers for browsers, which may be on a slow line. Not behind a proxy,
 * which does that itself, and not for programs, for which it would mostly cost processor time.
 */
import { gzipSync } from 'node:zlib'
import type { Request } from 'express'
import { LruMap } from '../../../common/lru-map.ts'

/** A shorter answer fits into one packet anyway. */
const LENGTH_MIN = 800
/** Of the answers whose compressed form is kept, in characters. */
const KEPT_LENGTH_MAX = 4 * 2 ** 20

type Packed = { readonly bytes: Buffer; readonly length: number }

export class PackedAnswers {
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
