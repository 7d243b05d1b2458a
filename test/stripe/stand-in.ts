/** Serves a StripeAccount on loopback: its API and its hosted page. It also sends its webhooks. */
import { randomInt } from 'node:crypto'
import { once } from 'node:events'
import { createServer, type IncomingMessage } from 'node:http'
import type { AddressInfo } from 'node:net'
import { text } from 'node:stream/consumers'
import { type Mode, modeOfPayment } from '../../common/ledger/modes.ts'
import type { StripeResponse } from '../../integrations/stripe/transport.ts'
import { SIGNATURE_HEADER } from '../../integrations/stripe/webhook.ts'
import { createHttpClient } from '../../platform/http/client.ts'
import { credentials, secretKeys, type SignedWebhook, StripeAccount } from './account.ts'
import { hostedPage } from './page.ts'

export type StandIn = {
  readonly url: string
  /** With these, a cluster pays here. */
  readonly variables: Readonly<Record<string, string>>
  readonly account: StripeAccount
  /** The same for live mode, in which no money moves here either. */
  readonly live: Pick<StandIn, 'variables' | 'account'>
  /** Each goes there once, as it arises. Undefined: they stay in `account.takeWebhooks()`. */
  sendWebhooksTo(url: string | undefined): void
  /** One after the other, by default to the last URL. Gives each status, or 0 without an answer. */
  deliver(webhooks: readonly SignedWebhook[], url?: string): Promise<number[]>
  close(): Promise<void>
}

export type StandInOptions = { readonly port?: number; readonly webhookUrl?: string | undefined }

/** From the address of a hosted page. */
export const checkoutIdOf = (url: string): string => /\/pay\/(\w+)/.exec(url)?.[1] ?? ''

export async function startStandIn(options: StandInOptions = {}): Promise<StandIn> {
  const server = createServer()
  // Closing an idle connection could cross a request.
  server.keepAliveTimeout = 0
  await once(server.listen(options.port ?? 0, '127.0.0.1'), 'listening')
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`
  const client = createHttpClient({ anyStatus: true })
  let { webhookUrl } = options
  let lastUrl = webhookUrl

  async function deliver(webhooks: readonly SignedWebhook[], to = lastUrl): Promise<number[]> {
    if (to === undefined) throw new Error('The stand-in has no URL for webhooks')
    const statuses: number[] = []
    for (const { body, signature } of webhooks) {
      const headers = { 'Content-Type': 'application/json', [SIGNATURE_HEADER]: signature }
      const sent = client.http.post(to, Buffer.from(body), { headers, timeout: 60_000 })
      statuses.push((await sent.catch(() => ({ status: 0 }))).status)
    }
    return statuses
  }

  function inMode(mode: Mode): StandIn['live'] {
    const account: StripeAccount = new StripeAccount({
      nowUnixMs: Date.now,
      // After a restart, a cluster's old ids must not name new sessions.
      seed: randomInt(2 ** 32),
      pageUrl: url,
      mode,
      onEvent: () => queueMicrotask(() => webhookUrl && deliver(account.takeWebhooks())),
    })
    const variables = {
      PAYMENT_PROVIDER: 'stripe',
      STRIPE_API_URL: url,
      STRIPE_SECRET_KEY: secretKeys[mode],
      STRIPE_WEBHOOK_SECRET: credentials.webhookSecret,
      STRIPE_MARKETPLACE: credentials.marketplace,
    }
    return { account, variables }
  }
  const [test, live] = [inMode('test'), inMode('live')]

  server.on('request', async (request, response) => {
    const body = await text(request).catch(() => undefined)
    const { account } = isLiveRequest(request) ? live : test
    const answer = body === undefined ? undefined : answerTo(account, request, body)
    if (answer === undefined) response.destroy()
    else response.writeHead(answer.status, answer.headers).end(answer.body)
  })

  return {
    url,
    ...test,
    live,
    sendWebhooksTo(next) {
      webhookUrl = next
      lastUrl = next ?? lastUrl
    },
    deliver,
    async close() {
      webhookUrl = undefined
      client.close()
      const closed = once(server.close(), 'close')
      server.closeAllConnections()
      await closed
    },
  }
}

/** The key decides for the API, and the id of the session for its page. */
function isLiveRequest({ url = '', headers }: IncomingMessage): boolean {
  if (url.startsWith('/v1/')) return headers.authorization === `Bearer ${secretKeys.live}`
  return modeOfPayment({ id: checkoutIdOf(url) }) === 'live'
}

function answerTo(
  account: StripeAccount,
  { method = '', url: path = '', headers }: IncomingMessage,
  body: string,
): StripeResponse | undefined {
  if (path.startsWith('/v1/')) {
    return account.answer({ method, path, headers: headers as Record<string, string>, body })
  }
  const form = method === 'POST' ? new URLSearchParams(body) : undefined
  return hostedPage(account, checkoutIdOf(path), form)
}
