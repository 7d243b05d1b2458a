/**
 * Keeps finished pages for the shortcut (platform/http/shortcut.ts). A page has no age of its own:
 * it is valid while the catalogue's cache and the settings still have what it was made of.
 */
import type { Request, Response } from 'express'
import { LruMap } from '../../../common/lru-map.ts'
import type { ReadyAnswer } from '../../../platform/http/shortcut.ts'
import { ageSeconds } from '../../../roles/server/older-data.ts'
import type { CurrentSettings, KeptSettings } from '../../../roles/server/settings.ts'
import type { AnswerCache } from '../browsing/cache.ts'
import { sharedHeadersOf } from '../browsing/replies.ts'
import { ACCEPTED_AGE_MS, type Source } from './reading.ts'

type Made = {
  readonly body: Buffer
  readonly sources: readonly Source[]
  readonly settings: CurrentSettings
}

type Kept = {
  readonly headers: readonly string[]
  readonly body: Buffer
  readonly sources: readonly Source[]
  readonly settingsJson: string
  readonly sizeBytes: number
}

const MAX_BYTES = 16 * 2 ** 20
/** For its headers and its objects. */
const ENTRY_BYTES = 2_500

export class ReadyPages {
  readonly #pages = new LruMap<string, Kept>(MAX_BYTES, ({ sizeBytes }) => sizeBytes)
  readonly #cache: AnswerCache
  readonly #settings: KeptSettings
  #last: { readonly settings?: CurrentSettings; readonly json: string } = { json: '' }

  constructor(cache: AnswerCache, settings: KeptSettings) {
    this.#cache = cache
    this.#settings = settings
  }

  /** `response` has been sent. */
  keep(response: Response, { body: sent, sources, settings }: Made): void {
    // For `If-None-Match: *`, Express has sent 304 instead, and removed the type and the length.
    if (response.statusCode !== 200 || response.req.headers.origin !== undefined) return
    const key = keyOf(response.req)
    // What was sent may be a part of a larger buffer, which it would keep alive.
    const body = Buffer.alloc(sent.length, sent)
    const texts = sources.reduce((sum, { json }) => sum + json.length, key.length)
    const sizeBytes = ENTRY_BYTES + body.length + 2 * texts
    const headers = [...sharedHeadersOf(response), 'Cache-Control', 'no-cache']
    this.#pages.set(key, {
      headers,
      body,
      sources,
      settingsJson: this.#jsonOf(settings),
      sizeBytes,
    })
  }

  find(request: Request): ReadyAnswer | undefined {
    const { accept = '*/*' } = request.headers
    if (request.url.startsWith('/v1/')) return undefined
    if (accept !== '*/*' && !accept.startsWith('text/html')) return undefined
    const page = this.#pages.get(keyOf(request))
    const settings = this.#settings.peek()
    if (!page || !settings || this.#jsonOf(settings) !== page.settingsJson) return undefined
    let ageMs = 0
    for (const { key, json } of page.sources) {
      const hit = this.#cache.peek(key, ACCEPTED_AGE_MS)
      if (hit === undefined || 'refusal' in hit || hit.json !== json) return undefined
      ageMs = Math.max(ageMs, hit.ageMs)
    }
    const headers = page.headers.concat('Age', String(ageSeconds(ageMs)))
    return { headers, body: page.body, route: '/(cached)' }
  }

  /** Each read of the settings gives a new object, which is mostly equal to the one before. */
  #jsonOf(settings: CurrentSettings): string {
    if (settings !== this.#last.settings) {
      const json = JSON.stringify(settings)
      this.#last = { settings, json: json === this.#last.json ? this.#last.json : json }
    }
    return this.#last.json
  }
}

/**
 * The HTML names the other servers, and perhaps its own address, by the name that the client has
 * used. So whoever makes up a name gets a page that nobody else gets.
 */
function keyOf({ protocol, headers, url }: Request): string {
  const { host, 'x-forwarded-host': forwarded, 'accept-encoding': encodings } = headers
  return `${protocol}\n${host}\n${forwarded}\n${encodings}\n${url}`
}
