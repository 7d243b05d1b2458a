/** A buyer server with prepared answers. Its prices are in yen, which have no decimals. */
import { createServer, type RequestListener } from 'node:http'
import { createServer as createTlsServer, type ServerOptions } from 'node:https'
import { onTestFinished } from 'vitest'
import { listenLocally } from '../../../platform/testing/listen.ts'

export const password = 'pässwörd of Zoë'
export const card = {
  name: 'Zoë',
  number: '4242424242424242',
  expiration: '12/39',
  securityCode: '123',
}
export const token = 'T'.repeat(43)
/** More than a pipe holds. */
export const manyItems = Array.from({ length: 2_000 }, (_, index) => ({
  id: `2-${index}`,
  sellerId: 7,
  name: 'Trail Shoe',
  price: { amount: 8_990, currency: 'JPY' },
  quantity: 5,
  condition: 'new',
  feedback: { up: 0, down: 0 },
}))
export const cart = {
  version: 'v1',
  pricesVersion: 'v1',
  saved: false,
  problems: [],
  purchaseId: null,
  lines: [{ itemId: '2-1', quantity: 1 }],
  sellers: [],
  delivery: null,
  postage: { amount: 0, currency: 'JPY' },
  total: { amount: 8_990, currency: 'JPY' },
}

type YenShop = {
  /** host:port */
  readonly server: string
  /** `POST /v1/sessions {"username":…}` */
  readonly asked: readonly string[]
}

/** It ends with the test. */
export async function startYenShop(tls?: ServerOptions): Promise<YenShop> {
  const asked: string[] = []
  const server = tls ? createTlsServer(tls, answer(asked)) : createServer(answer(asked))
  const port = await listenLocally(server)
  onTestFinished(() => server.close().closeAllConnections())
  return { server: `127.0.0.1:${port}`, asked }
}

function answer(query: string[]): RequestListener {
  return (request, response) => {
    let sent = ''
    request.setEncoding('utf8').on('data', (part: string) => (sent += part))
    request.on('end', () => {
      const call = `${request.method} ${request.url}`
      if (request.url !== '/livez') query.push(`${call} ${sent}`.trim())
      const send = (status: number, body: unknown): void => {
        response.writeHead(status, { 'content-type': 'application/json' }).end(JSON.stringify(body))
      }
      const account = { id: 1, username: 'zoe', name: 'zoe' }
      if (call === 'POST /v1/sessions') {
        send(201, { token, account, idleTimeoutSeconds: 300, currency: 'JPY', currencyDecimals: 0 })
      } else if (request.headers.authorization !== `Bearer ${token}`) {
        send(401, { code: 'UNAUTHENTICATED', detail: 'Log in first' })
      } else if (call.startsWith('GET /v1/items')) send(200, { items: manyItems, next: null })
      else if (call === 'GET /v1/me') send(200, account)
      else if (call === 'GET /v1/marketplace') send(200, {})
      else if (call === 'GET /v1/cart') send(200, cart)
      else send(402, { code: 'PAYMENT_DECLINED', detail: 'It was declined.' })
    })
  }
}
