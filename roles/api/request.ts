/** A request of the HTTP client: what a caller can say about it, and its headers and query. */
import { newKey, programHeaders } from './client-runtime.ts'

/** For reads of the public catalogue at a buyer server. */
export type ReadOptions = {
  /**
   * Accepts an answer that is up to this many whole seconds old. It is about a second old unless a
   * group has no majority. The request has no token, so it is no activity in the session.
   */
  readonly maxStaleSeconds?: number | undefined
  /** Told how old the answer is at most, also if it is a refusal. 0: it is current. */
  readonly onAge?: ((seconds: number) => void) | undefined
}

export type ApiRequest = ReadOptions & {
  readonly method: 'get' | 'post' | 'put' | 'patch' | 'delete'
  /** With its query: `/v1/items?limit=5`. */
  readonly path: string
  readonly body?: unknown
  readonly headers?: Readonly<Record<string, string>>
  /** How long one attempt at one server may be without progress. Default: 8,000. */
  readonly attemptTimeoutMs?: number
  /**
   * The server may keep it in a line for this long first. Meanwhile the client checks that the
   * server is alive, each time that `attemptTimeoutMs` has passed.
   */
  readonly lineMs?: number
  /** The server may wait for updates before it answers, so `onCall` is not told. */
  readonly isPatient?: boolean
  /** False: it is not repeated if a group refuses it until an upgrade, which may take hours. */
  readonly waitsForUpgrade?: boolean
  /**
   * The answer is a file of this media type, and not JSON. Only Node has `stream`: the request then
   * resolves when the file begins, with a Readable as its body.
   */
  readonly file?: { readonly type: string; readonly as: 'arraybuffer' | 'stream' }
  /** For writes. Default: a new one. */
  readonly idempotencyKey?: string | undefined
}

export type Query = Readonly<
  Record<string, string | number | readonly (string | number)[] | undefined>
>

export function headersOf(request: ApiRequest, token: string | undefined): Record<string, string> {
  const key = request.method === 'get' ? undefined : (request.idempotencyKey ?? newKey())
  return {
    accept: request.file?.type ?? 'application/json',
    ...programHeaders,
    ...audienceOf(request, token),
    ...(key === undefined ? {} : { 'idempotency-key': key }),
    ...(request.body === undefined ? {} : { 'content-type': 'application/json' }),
    ...request.headers,
  }
}

/** Caches share only the answers to requests without a token. */
function audienceOf({ maxStaleSeconds }: ApiRequest, token: string | undefined): object {
  if (maxStaleSeconds === undefined) {
    return token === undefined ? {} : { authorization: `Bearer ${token}` }
  }
  if (!Number.isSafeInteger(maxStaleSeconds) || maxStaleSeconds < 0) {
    throw new RangeError(`maxStaleSeconds must be a whole number from 0, not ${maxStaleSeconds}`)
  }
  return { 'cache-control': `max-stale=${maxStaleSeconds}` }
}

/** `/v1/items?category=3&keyword=red&keyword=shoe`, without the parameters that are undefined. */
export function pathWithQuery(path: string, query: Query): string {
  const search = new URLSearchParams()
  for (const [name, value] of Object.entries(query)) {
    if (value === undefined) continue
    for (const one of Array.isArray(value) ? value : [value]) search.append(name, String(one))
  }
  const text = search.toString()
  return text === '' ? path : `${path}?${text}`
}

/** The download of a large account takes minutes. Servers end it after this time. */
export const DOWNLOAD_MAX_MS = 15 * 60_000
