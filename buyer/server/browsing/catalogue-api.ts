/**
 * The operations that show the public catalogue. With `Cache-Control: max-stale` they answer from the
 * cache, and say how old the answer is. Without it, nothing here concerns them.
 */
import { Counter } from 'prom-client'
import { z } from 'zod'
import type { Api } from '../../../platform/http/api.ts'
import { alreadySent, type Operation } from '../../../platform/http/operation.ts'
import { REQUEST_ID_HEADER } from '../../../platform/http/request-id.ts'
import type { RouteReply } from '../../../platform/http/route.ts'
import { realClocks } from '../../../platform/moment.ts'
import { addGauge, type Metrics } from '../../../platform/observability/metrics.ts'
import { OLDER_DATA_MAX_SECONDS } from '../../../roles/server/older-data.ts'
import type { BuyerOptions } from '../options.ts'
import { AnswerCache, type Load } from './cache.ts'
import { acceptedAgeSeconds } from './cache-control.ts'
import type { Basis } from './entry.ts'
import { hasToken, Replies } from './replies.ts'

/** A reply may have this, too. The cache then renews its answer without loading it again. */
export type Renewable = { readonly basis?: Basis | undefined }

const CACHE_MAX_BYTES = 32 * 1024 * 1024

/** A server has one, for its API and its pages. */
export function catalogueCache(options: Pick<BuyerOptions, 'groups' | 'metrics'>): AnswerCache {
  const { products } = options.groups
  const cache = new AnswerCache({ products, clocks: realClocks, maxBytes: CACHE_MAX_BYTES })
  if (options.metrics) showMetrics(cache, options.metrics)
  return cache
}

/**
 * The body of each operation must depend on nothing but the URL, and on reads with the given deadline.
 * If that has `older`, the session is checked already, and the reply's headers are dropped.
 */
export function catalogueApi(
  api: Api,
  options: Pick<BuyerOptions, 'groups' | 'sessions' | 'metrics' | 'cache'>,
): Api {
  const { sessions, cache = catalogueCache(options) } = options
  const replies = new Replies()
  // Only a valid request has put its URL into the cache, so a hit needs no further checks.
  api.addShortcut((request) => {
    const seconds = acceptedAgeSeconds(request.headers['cache-control'])
    if (seconds === 0 || hasToken(request)) return undefined
    const hit = cache.peek(request.originalUrl, seconds * 1_000)
    return hit && replies.ready(request, hit, seconds)
  })
  return {
    ...api,
    operation(operation, work) {
      api.operation(documented(operation) as typeof operation, async (input) => {
        const { request, response, deadline } = input
        const seconds = acceptedAgeSeconds(request.headers['cache-control'])
        if (seconds === 0) return await work(input)
        const load: Load = async (older) => {
          const reply = await work({ ...input, deadline: { ...deadline, older } })
          const { body, basis } = reply as RouteReply & Renewable
          return { json: JSON.stringify(body), basis }
        }
        // Not at the same time, or the answer would grow older than it says.
        if (operation.session !== undefined && hasToken(request)) {
          await sessions.browse(request, deadline, async () => undefined)
        }
        const answer = await cache.get(request.originalUrl, seconds * 1_000, load)
        replies.send(response, answer, seconds)
        return alreadySent
      })
    },
  }
}

const requestHeaders = z.object({
  'Cache-Control': z
    .string()
    .optional()
    .meta({
      description:
        `With \`max-stale=N\`, the answer may be up to N seconds old, at most ${OLDER_DATA_MAX_SECONDS}. ` +
        'It is about a second old unless a group has no majority. Default: it is current.',
      examples: ['max-stale=60'],
    }),
})

function documented(operation: Operation): Operation {
  const replies = Object.entries(operation.replies).map(([status, { headers = {}, ...reply }]) => {
    const own = Object.entries(headers).map(([name, says]) => [name, `${says}. Not with max-stale`])
    const optionalHeaders = {
      ...Object.fromEntries(own),
      Age: 'With max-stale: the answer reflects all writes that were acknowledged this many seconds ago',
      [REQUEST_ID_HEADER]:
        'The id of the request in all logs. Not in answers that caches may share',
    }
    return [status, { ...reply, optionalHeaders }]
  })
  return { ...operation, headers: requestHeaders, replies: Object.fromEntries(replies) }
}

function showMetrics(cache: AnswerCache, metrics: Metrics): void {
  new Counter({
    name: 'agora_catalogue_cache_requests_total',
    help: 'Reads for pages and with max-stale: hit, miss, or old (kept answers because no replica answered).',
    labelNames: ['result'],
    registers: [metrics],
    collect() {
      this.reset()
      for (const [result, count] of Object.entries(cache.counts)) this.inc({ result }, count)
    },
  })
  const help = 'Size of the answers that are kept for pages and for requests with max-stale.'
  addGauge(metrics, 'agora_catalogue_cache_bytes', help, () => cache.sizeBytes)
}
