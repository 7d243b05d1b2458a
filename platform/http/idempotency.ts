/**
 * Makes sure that a repeated client request has one effect. Each step of an operation gets a
 * request id, which is the same for every repeat at every server. A fingerprint tells a repeat from
 * another request with the same key.
 */
import { randomUUID } from 'node:crypto'
import type { Express, Request } from 'express'
import { AppError } from '../../common/errors.ts'
import { deriveKey, signText } from '../secrets/cluster-key.ts'
import { AddressLimiter, clientAddressOf } from './rate-limit.ts'

export const IDEMPOTENCY_HEADER = 'Idempotency-Key'

export type Idempotency = {
  /** 43 characters, different for each step of an operation: `reserve`. */
  requestIdFor(step: string): string
  /** HMAC of body, query and If-Match, without secrets. Empty when the client sent no key. */
  readonly fingerprint: string
  /**
   * Whether the groups keep the outcomes for a day. If not, they keep them for minutes, as for
   * requests without a key.
   */
  readonly keepForADay: boolean
  /**
   * The request ids under which 0.1.0 has stored its results, if they differ. A client may repeat
   * such a request after the marketplace was stopped, upgraded and started.
   */
  readonly former?: Pick<Idempotency, 'requestIdFor'>
}

export type IdempotencyScope = {
  readonly role: string
  /** The id of the account. For a new account: its username key. For a cart: its session. */
  readonly accountScope: string | number
  /** What it was in 0.1.0, if that was something else. */
  readonly formerScope?: string | number
  /** CLUSTER_SECRET. */
  readonly secret: string
}

/** The fingerprint leaves out these fields, at any depth: they must not be stored, even hashed. */
const secretFields: ReadonlySet<string> = new Set([
  'password',
  'currentPassword',
  'newPassword',
  'card',
  'cardLast4',
  'creditCard',
  'securityCode',
  'token',
  'totpSecret',
  'totpCode',
  'setupCode',
])

export function idempotencyOf(request: Request, scope: IdempotencyScope): Idempotency {
  const given = request.get(IDEMPOTENCY_HEADER)
  if (given !== undefined && !/^[\x21-\x7e]{1,128}$/.test(given)) {
    const message = 'must be 1 to 128 visible ASCII characters'
    throw new AppError('INVALID_ARGUMENT', { fields: [{ path: IDEMPOTENCY_HEADER, message }] })
  }
  const clientKey = given !== undefined
  const key = [clientKey ? 'client' : 'server', given ?? randomUUID()]
  const requestIdKey = deriveKey(scope.secret, 'request-id')
  const idsOf = (account: string | number, path: string) => (step: string) => {
    const name = [scope.role, String(account), request.method, path, ...key, step]
    // As JSON, because joining the parts could give the same text for different lists.
    return signText(requestIdKey, JSON.stringify(name))
  }
  const { accountScope, formerScope = accountScope } = scope
  const [path, typedPath] = [pathOf(request), request.baseUrl + request.path]
  const hasFormer = clientKey && (formerScope !== accountScope || typedPath !== path)
  return {
    requestIdFor: idsOf(accountScope, path),
    fingerprint: clientKey ? fingerprintOf(request, scope.secret, request.get('If-Match')) : '',
    keepForADay: clientKey && isWithinLimit(request),
    ...(hasFormer && { former: { requestIdFor: idsOf(formerScope, typedPath) } }),
  }
}

/** The fingerprint that 0.1.0 has stored with a result. It leaves If-Match out. */
export function formerFingerprintOf(request: Request, secret: string): string {
  return fingerprintOf(request, secret, undefined)
}

const LIMITER = 'limiter of idempotency keys'

/** How many keys of one address are kept for a day. 0: all. */
export function limitKeysPerDay(app: Express, limit: number): void {
  if (limit > 0) app.set(LIMITER, new AddressLimiter(limit / 86_400, limit))
}

/**
 * Nobody is refused for using many keys. But what they leave behind must not fill the disks of the
 * replicas.
 */
function isWithinLimit(request: Request): boolean {
  const limiter: AddressLimiter | undefined = request.app?.get(LIMITER)
  if (limiter === undefined) return true
  return limiter.take(clientAddressOf(request), performance.now()).waitMs === 0
}

/** The path in one spelling: `/v1/items/3%2D1` is `/v1/items/3-1`. */
function pathOf({ baseUrl, path }: Request): string {
  const parts = (baseUrl + path).split('/')
  return parts.map((part) => encodeURIComponent(decodeURIComponent(part))).join('/')
}

/** With another If-Match, a request asks for another change. */
function fingerprintOf(request: Request, secret: string, ifMatch: string | undefined): string {
  // Routes treat a missing body as an empty one, too.
  const parts = [request.body ?? {}, request.query, ...(ifMatch === undefined ? [] : [ifMatch])]
  const seen = canonical(parts)
  return signText(deriveKey(secret, 'fingerprint'), JSON.stringify(seen))
}

/** Nothing that is valid lies deeper. */
const DEPTH_MAX = 16

/** Equal for bodies with the same meaning: keys sorted, secrets removed. */
function canonical(value: unknown, depth = 0): unknown {
  if (depth > DEPTH_MAX) return null
  if (Array.isArray(value)) return value.map((inner) => canonical(inner, depth + 1))
  if (typeof value !== 'object' || value === null) return value
  return Object.entries(value)
    .filter(([key]) => !secretFields.has(key))
    .sort(([a], [b]) => (a < b ? -1 : 1))
    .map(([key, inner]) => [key, canonical(inner, depth + 1)])
}
