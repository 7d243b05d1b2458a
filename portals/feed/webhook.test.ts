import { createServer, type IncomingHttpHeaders, type ServerResponse } from 'node:http'
import { text } from 'node:stream/consumers'
import { Webhook } from 'standardwebhooks'
import { describe, expect, it, onTestFinished } from 'vitest'
import { ConfigReader } from '../../platform/config-reader.ts'
import { createMetrics } from '../../platform/observability/metrics.ts'
import { listenLocally } from '../../platform/testing/listen.ts'
import { eventually, until } from '../../platform/until.ts'
import { portalsConfig } from '../config.ts'
import { startOutlets } from './outlets.ts'
import { pauseMsAfter } from './webhook.ts'

const secretOf = (name: string): string => Buffer.from(name.padEnd(32, '.')).toString('base64')
const [one, two, three] = [secretOf('one'), `whsec_${secretOf('two')}`, secretOf('three')]

type Post = { path: string; headers: IncomingHttpHeaders; body: string }

/** `answer` gets the posts that have changes, with their number. */
async function receiver(answer: (response: ServerResponse, number: number) => void) {
  const posts: Post[] = []
  const server = createServer(async (request, response) => {
    const body = await text(request).catch(() => '')
    if (!body.includes('feed.changes')) return void response.end()
    answer(response, posts.push({ path: request.url ?? '', headers: request.headers, body }))
  })
  onTestFinished(() => server.close().closeAllConnections())
  const keys = () => posts.map(({ body }) => JSON.parse(body).changes[0].key)
  return { url: `http://127.0.0.1:${await listenLocally(server)}`, posts, keys }
}

/** Its changes have the keys 1 to `count`, each on a page of its own. */
const feedOf = (count: number) => ({
  async read({ cursor, limit }: { cursor: string; limit?: number }) {
    const at = Number(cursor)
    if (limit !== 0 && at === count) return new Promise(() => undefined)
    const change = { kind: 'item', op: 'ADD', key: String(at + 1), position: at + 1, data: '{}' }
    const changes = limit === 0 ? [] : [change]
    return { changes, cursor: String(at + changes.length), phase: 'CHANGES' }
  },
})

function read(environment: Record<string, string>) {
  const reader = new ConfigReader(environment)
  const { webhooks } = portalsConfig(reader)
  return { webhooks, problems: reader.problems().filter((one) => one.variable.includes('WEBHOOK')) }
}

/** `bookmarks` outlives the portal. */
function portal(urls: string, secret: string, bookmarks = new Map<string, string>()) {
  const { webhooks } = read({ WEBHOOK_URLS: urls, WEBHOOK_SECRET: secret })
  const group = {
    async putBookmark({ name, cursor }: { name: string; cursor?: string }) {
      if (cursor !== undefined) bookmarks.set(name, cursor)
      return { cursor: bookmarks.get(name) ?? '' }
    },
  }
  const metrics = createMetrics({ process: 'admin-portal-0' })
  const feeds = { customers: feedOf(0), products: feedOf(3) }
  const logger = { warn() {} }
  const outlets = startOutlets({ config: { webhooks }, group, feeds, logger, metrics } as never)
  const paused = async () =>
    (await metrics.getSingleMetric('agora_outlets_paused')?.get())?.values[0]?.value
  // Not awaited: reading a feed without news never ends here.
  onTestFinished(() => void outlets.stop())
  return { ...outlets, paused }
}

describe('an answer', () => {
  it.each<[string, (response: ServerResponse) => void]>([
    ['a large body', (response) => response.end(Buffer.alloc(5_000_000))],
    ['a body without end', (response) => response.write('…')],
    ['a body that breaks off', (response) => response.write('…', () => response.destroy())],
    ['a wrong encoding', (response) => response.setHeader('Content-Encoding', 'gzip').end('no')],
  ])('of 200 with %s takes the webhook', async (_, answer) => {
    const { url, keys } = await receiver((response, n) =>
      n > 1 ? response.end() : answer(response),
    )
    portal(url, one)
    await until(() => keys().length >= 3)
    expect(keys()).toEqual(['1', '2', '3'])
  })

  it('with Retry-After makes the portal wait, which status and metrics show', async () => {
    const { url, keys } = await receiver((response, n) =>
      response.writeHead(503, n === 1 ? {} : { 'Retry-After': '3600' }).end(),
    )
    const { describe: lines, paused } = portal(url, one)
    await eventually(() =>
      expect(lines()).toEqual([
        expect.stringMatching(/^FAILED .* it answered 503; waits for 3600 s$/),
      ]),
    )
    expect([keys().length, await paused()]).toEqual([2, 1])
  })

  it('of 410 ends the webhooks at every portal, until the URL has a new secret', async () => {
    const { url, keys } = await receiver((response, n) =>
      response.writeHead(n === 2 ? 410 : 204).end(),
    )
    const bookmarks = new Map<string, string>()
    for (const _ of ['the first portal', 'the next one']) {
      const { describe: lines, paused, stop } = portal(url, one, bookmarks)
      await until(() => lines().join().includes('410 Gone'))
      expect([keys(), await paused()]).toEqual([['1', '2'], 1])
      await stop()
    }
    portal(url, two, bookmarks)
    await until(() => keys().length === 4)
    expect(keys()).toEqual(['1', '2', '2', '3'])
  })
})

it('each URL gets the signatures of its own secrets', async () => {
  const { url, posts } = await receiver((response) => response.end())
  portal(`${url}/a,${url}/b`, `${one} ${two}, ${three}`)
  await until(() => posts.length === 6)
  const verifies = ({ body, headers }: Post) =>
    [one, two, three].filter((secret) => {
      try {
        return new Webhook(secret).verify(body, headers as Record<string, string>)
      } catch {
        return false
      }
    })
  for (const post of posts)
    expect(verifies(post)).toEqual(post.path === '/a' ? [one, two] : [three])
})

describe('WEBHOOK_SECRET', () => {
  const WEBHOOK_URLS = 'https://a.example,https://b.example,https://c.example'

  it('with one entry counts for all URLs', () => {
    const { webhooks, problems } = read({ WEBHOOK_URLS, WEBHOOK_SECRET: one })
    expect([webhooks.map(({ secrets }) => secrets), problems]).toEqual([[[one], [one], [one]], []])
  })

  it.each([`${one},${two}`, `${one},,${two}`, `${one} c2hvcnQ=`, `whsk_${one}`])(
    'is refused as %s, and not shown',
    (WEBHOOK_SECRET) => {
      expect(read({ WEBHOOK_URLS, WEBHOOK_SECRET }).problems).toMatchObject([{ value: '***' }])
    },
  )
})

const nowUnixMs = Date.parse('2027-01-04T09:30:00Z')

it.each([
  [{ status: 500 }, {}, 250],
  [{ status: 500 }, { attempts: 3, jitter: 1 }, 800],
  [{}, { attempts: 20, forMs: 200_000 }, 30_000],
  [{}, { attempts: 50, forMs: 3_600_000 }, 360_000],
  [{}, { attempts: 5_000, forMs: 1e10 }, 3_600_000],
  [{ status: 429 }, {}, 5_000],
  [{ status: 502 }, { attempts: 2 }, 10_000],
  [{ status: 429, retryAfter: '120' }, { jitter: 1 }, 120_000],
  [{ status: 503, retryAfter: 'Mon, 04 Jan 2027 09:31:00 GMT' }, {}, 60_000],
  [{ status: 503, retryAfter: 'Mon Jan  4 09:31:00 2027' }, {}, 60_000],
  [{ status: 503, retryAfter: '99999999999' }, {}, 86_400_000],
  [{ status: 503, retryAfter: '0' }, {}, 250],
  [{ status: 503, retryAfter: 'soon' }, {}, 250],
])('the pause after %j and %j is %i ms', (failure, failing, pauseMs) => {
  const first = { attempts: 1, forMs: 0, jitter: 0, nowUnixMs }
  expect(pauseMsAfter({ reason: '', ...failure }, { ...first, ...failing })).toBe(pauseMs)
})
