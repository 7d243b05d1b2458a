/**
 * Limits what one client address may ask of this server: how often, with a token bucket for each
 * address, and how much at the same time. Limits that apply across all servers are in the customers
 * group.
 */
import { isIP, isIPv6 } from 'node:net'
import type { Application, Express, Request, Response } from 'express'
import { LruMap } from '../../common/lru-map.ts'

export type BucketState = {
  /** Milliseconds until the next request is allowed; 0: this one is. */
  readonly waitMs: number
  /** How many requests may follow at once. */
  readonly remaining: number
  readonly fullInMs: number
}

/** An address that is pushed out by others gets a new bucket, which is full. */
const ADDRESSES_MAX = 10_000
/** A burst may have as many requests as are allowed in this time. */
export const BURST_SECONDS = 2

export class AddressLimiter {
  /** Tokens in a full bucket: the largest burst. */
  readonly capacity: number
  readonly #perSecond: number
  readonly #buckets = new LruMap<string, { tokens: number; filledAtMs: number }>(ADDRESSES_MAX)

  constructor(perSecond: number, capacity = BURST_SECONDS * perSecond) {
    this.#perSecond = perSecond
    this.capacity = capacity
  }

  /** Takes a token, if there is one. */
  take(address: string, nowMs: number): BucketState {
    const { capacity } = this
    const bucket = this.#buckets.get(address) ?? { tokens: capacity, filledAtMs: nowMs }
    const refill = (Math.max(0, nowMs - bucket.filledAtMs) / 1_000) * this.#perSecond
    const tokens = Math.min(capacity, bucket.tokens + refill)
    const allowed = tokens >= 1
    const left = allowed ? tokens - 1 : tokens
    this.#buckets.set(address, { tokens: left, filledAtMs: nowMs })
    const untilMs = (wanted: number) => Math.ceil(((wanted - left) / this.#perSecond) * 1_000)
    return {
      waitMs: allowed ? 0 : untilMs(1),
      remaining: Math.floor(left),
      fullInMs: untilMs(capacity),
    }
  }

  /** Returns tokens that were taken, or takes more than there are. */
  adjust(address: string, tokens: number): void {
    const bucket = this.#buckets.get(address)
    if (bucket === undefined) return
    this.#buckets.set(address, {
      ...bucket,
      tokens: Math.min(this.capacity, bucket.tokens + tokens),
    })
  }
}

/** Counts what each address has at the moment, and lets none have more than `max`. */
export class AddressSlots {
  readonly #max: number
  readonly #taken = new Map<string, number>()

  constructor(max: number) {
    this.#max = max
  }

  /** False if the address has all that it may have. */
  take(address: string): boolean {
    const taken = this.#taken.get(address) ?? 0
    if (taken >= this.#max) return false
    this.#taken.set(address, taken + 1)
    return true
  }

  release(address: string): void {
    const left = (this.#taken.get(address) ?? 0) - 1
    if (left > 0) this.#taken.set(address, left)
    else this.#taken.delete(address)
  }
}

/**
 * The address to which limits apply: that of the connection, or what a trusted proxy says in
 * X-Forwarded-For. From others the header counts for nothing, because clients could forge it.
 */
export function clientAddressOf({ ip = '', socket }: Pick<Request, 'ip' | 'socket'>): string {
  return limitedAddress(isIP(ip) === 0 ? (socket.remoteAddress ?? '') : ip)
}

/**
 * Believes what these addresses and networks say in X-Forwarded-For and X-Forwarded-Proto. The
 * client is the last address in the list that is not a trusted proxy.
 */
export function trustProxies(app: Express, proxies: readonly string[]): void {
  app.set('trust proxy', [...proxies])
  app.use(({ headers }, _response, next) => {
    const header = String(headers['x-forwarded-for'] ?? '')
    headers['x-forwarded-for'] = header.split(',').map(withoutPort).join(',')
    next()
  })
}

/** Whether trustProxies() has named this address. */
export function isTrustedProxy(app: Application, address: string): boolean {
  return app.get('trust proxy fn')(address, 0)
}

/** Some proxies add the port: `192.0.2.7:51234`, `[2001:db8::1]:443`. */
function withoutPort(address: string): string {
  return address.trim().replace(/^\[(.+)\](?::\d+)?$|^([\d.]+):\d+$/, '$1$2')
}

/**
 * An IPv4 address as it is, even if it is mapped to IPv6. An IPv6 address counts as its network
 * (`2001:db8:0:1::/64`), because one client usually has all addresses in it.
 */
export function limitedAddress(address: string): string {
  const mapped = /^::ffff:(\d+\.\d+\.\d+\.\d+)$/i.exec(address)?.[1]
  if (mapped !== undefined) return mapped
  if (!isIPv6(address)) return address
  const [withoutZone = ''] = address.split('%')
  const [before = '', after] = withoutZone.split('::')
  const first = before === '' ? [] : before.split(':')
  const last = after === undefined || after === '' ? [] : after.split(':')
  const zeros = Array.from({ length: Math.max(0, 8 - first.length - last.length) }, () => '0')
  const network = [...first, ...zeros, ...last].slice(0, 4)
  return `${network.map((group) => Number.parseInt(group, 16).toString(16)).join(':')}::/64`
}

export type RateLimitState = {
  /** What is limited: `logins`. */
  readonly policy: string
  readonly limit: number
  readonly windowSeconds: number
  readonly remaining: number
  /** Until more requests are allowed. */
  readonly resetSeconds: number
}

/**
 * Adds a limit to the headers that tell clients about limits (IETF draft "RateLimit header fields
 * for HTTP"). Each header is a list with an item for each limit.
 */
export function addRateLimit(response: Response, state: RateLimitState): void {
  const { policy, limit, windowSeconds, remaining, resetSeconds } = state
  const left = Math.max(0, Math.floor(remaining))
  const afterSeconds = Math.max(0, Math.ceil(resetSeconds))
  response.append('RateLimit-Policy', `"${policy}";q=${limit};w=${windowSeconds}`)
  response.append('RateLimit', `"${policy}";r=${left};t=${afterSeconds}`)
}
