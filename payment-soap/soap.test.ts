import { createServer } from 'node:http'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { inspect } from 'node:util'
import { afterEach, describe, expect, it, vi } from 'vitest'
import type { AppError } from '../common/errors.ts'
import { type HttpServer, listenHttp } from '../platform/http/listen.ts'
import { route } from '../platform/http/route.ts'
import { serveApp } from '../platform/http/testing.ts'
import { createLogger } from '../platform/observability/log.ts'
import { createMetrics } from '../platform/observability/metrics.ts'
import { listenLocally } from '../platform/testing/listen.ts'
import { folderForEach } from '../platform/testing/temporary-folder.ts'
import { createPaymentApp } from './app.ts'
import { createPaymentClient, type PaymentClient, type PaymentRequest } from './client.ts'
import { Payments } from './payments.ts'

const apiKey = 'a key for tests only'
const folder = folderForEach()
const closing: (() => unknown)[] = []

afterEach(async () => {
  for (const close of closing.splice(0).reverse()) await close()
})

type Running = { url: string; server: HttpServer; payments: Payments; logged: string[] }

async function start(): Promise<Running> {
  const payments = await Payments.open({
    path: join(folder, 'ledger.jsonl'),
    currency: 'USD',
    approvalRate: 1,
    seed: 1,
    nowUnixMs: Date.now,
    failed: (error) => {
      throw error
    },
  })
  const logged: string[] = []
  const stream = { write: (line: string) => logged.push(line) }
  const app = createPaymentApp({
    payments,
    url: 'http://pay.example:5090/payment',
    apiKey,
    logger: createLogger({ name: 'payment', level: 'trace', stream }),
    metrics: createMetrics({ process: 'payment', defaults: false }),
  })
  const server = await listenHttp(app, { host: '127.0.0.1', port: 0 })
  closing.push(
    () => payments.close(),
    () => server.close(0),
  )
  return { url: `${server.url}/payment`, server, payments, logged }
}

function connect(
  url: string,
  options: { apiKey?: string; timeoutMs?: number } = {},
): PaymentClient {
  const client = createPaymentClient({ url, apiKey, timeoutMs: 5_000, ...options })
  closing.push(() => client.close())
  return client
}

const request = (reference: string, number = '4242424242424242'): PaymentRequest => ({
  reference,
  card: { name: 'Ada <&> Lovelace', number, expiration: '12/49', securityCode: '737' },
  amount: { amount: 1999, currency: 'USD' },
})

const failure = (promise: Promise<unknown>): Promise<AppError> =>
  promise.then(
    () => expect.unreachable('it should have failed'),
    (error) => error,
  )

describe('over SOAP', () => {
  it.each(['<![CDATA[Ada]]>', ']]>', '&#65;da', '<Ada/>', 'A & B'])(
    'a good card of %s is approved',
    async (name) => {
      const { url } = await start()
      const { card, ...rest } = request('p1')
      const paid = await connect(url).processPayment({ ...rest, card: { ...card, name } })
      expect(paid.status).toBe('APPROVED')
    },
  )

  it('a payment is approved, looked up and voided', async () => {
    const client = connect((await start()).url)
    const charged = { amount: { amount: 1999, currency: 'USD' }, last4: '4242' }
    const paid = await client.processPayment(request('p1'))
    expect(paid).toEqual({ status: 'APPROVED', authorizationId: expect.any(String), charged })
    expect(await client.getPayment('p1')).toEqual(paid)
    expect(await client.voidPayment('p1')).toEqual({ status: 'VOIDED' })
    expect(await client.processPayment(request('p1'))).toEqual({ status: 'VOIDED' })
  })

  it('a declined payment is an answer with the reason', async () => {
    const client = connect((await start()).url)
    expect(await client.processPayment(request('p1', '4000000000009995'))).toMatchObject({
      status: 'DECLINED',
      reason: 'INSUFFICIENT_FUNDS',
    })
  })

  it('a reference is unknown until it is charged or voided', async () => {
    const client = connect((await start()).url)
    expect(await client.getPayment('p1')).toEqual({ status: 'UNKNOWN' })
    expect(await client.voidPayment('p1')).toEqual({ status: 'VOIDED' })
    expect(await client.processPayment(request('p1'))).toEqual({ status: 'VOIDED' })
  })

  it('invalid input is a definite error that names each field', async () => {
    const client = connect((await start()).url)
    const bad = { ...request('p1', '4242424242424241'), amount: { amount: 0.5, currency: 'EUR' } }
    const error = await failure(client.processPayment(bad))
    expect(error).toMatchObject({ code: 'INVALID_ARGUMENT', definite: true })
    expect(error.fields.map(({ path }) => path)).toEqual(['number', 'amount', 'currency'])
    const one = await failure(client.getPayment('a b'))
    expect(one.fields.map(({ path }) => path)).toEqual(['reference'])
    expect(await client.getPayment('p1')).toEqual({ status: 'UNKNOWN' })
  })

  it('the card that is never answered is charged, and a repeat is answered', async () => {
    const client = connect((await start()).url, { timeoutMs: 60_000 })
    // This opens the connection, so the charge is on its way before its time can run out.
    expect(await client.getPayment('p1')).toEqual({ status: 'UNKNOWN' })
    const silent = request('p1', '4000000000002008')
    const shortDeadline = { atUnixMs: Date.now() + 300 }
    expect(await failure(client.processPayment(silent, shortDeadline))).toMatchObject({
      code: 'PAYMENT_UNAVAILABLE',
      definite: false,
    })
    await expect.poll(() => client.getPayment('p1')).toMatchObject({ status: 'APPROVED' })
    expect(await client.processPayment(silent)).toMatchObject({ status: 'APPROVED' })
  })

  it('cards that are never answered do not hold up other calls', async () => {
    const client = connect((await start()).url, { timeoutMs: 60_000 })
    for (let n = 0; n < 100; n += 1) {
      const silent = client.processPayment(request(`s${n}`, '4000000000002008'))
      silent.catch(() => undefined)
    }
    expect(await client.getPayment('p1')).toEqual({ status: 'UNKNOWN' })
  })

  it('the slow card is answered after three seconds, and holds up no other', async () => {
    const client = connect((await start()).url)
    vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] })
    closing.push(() => vi.useRealTimers())
    const answered = vi.fn()
    const slow = client.processPayment(request('p1', '4000000000001000')).finally(answered)
    // The three seconds begin when the charge is made.
    while ((await client.getPayment('p1')).status === 'UNKNOWN') await sleep(5)
    vi.advanceTimersByTime(2_900)
    expect(await client.processPayment(request('p2'))).toMatchObject({ status: 'APPROVED' })
    expect(answered).not.toHaveBeenCalled()
    vi.advanceTimersByTime(100)
    expect(await slow).toMatchObject({ status: 'APPROVED' })
  })
})

describe('an outage', () => {
  it('is an indefinite error: no server, an unreadable answer, or no time left', async () => {
    const { url, server } = await start()
    const unavailable = { code: 'PAYMENT_UNAVAILABLE', definite: false }
    const late = connect(url).getPayment('p1', { atUnixMs: Date.now() - 1 })
    expect(await failure(late)).toMatchObject(unavailable)
    await server.close(0)
    expect(await failure(connect(url).getPayment('p1'))).toMatchObject(unavailable)

    for (const body of ['<html>Bad gateway</html>', 'oops', '', '<a>']) {
      const nonsense = createServer((_, response) => response.writeHead(502).end(body))
      const port = await listenLocally(nonsense)
      closing.push(() => nonsense.close())
      const at = `http://127.0.0.1:${port}/payment`
      expect(await failure(connect(at).processPayment(request('p1')))).toMatchObject(unavailable)
    }
  })

  it('leaves no card in the error', async () => {
    const { url, server } = await start()
    await server.close(0)
    const error = await failure(connect(url).processPayment(request('p1')))
    expect(inspect(error, { depth: 10, showHidden: true })).not.toMatch(/4242|737|Lovelace/)
  })

  it('loses no answers', async () => {
    const first = await start()
    const paid = await connect(first.url).processPayment(request('p1'))
    await first.server.close(0)
    await first.payments.close()
    closing.splice(0)
    const second = await start()
    expect(await connect(second.url).getPayment('p1')).toEqual(paid)
  })
})

describe('the server', () => {
  it('logs no card data', async () => {
    const { url, logged } = await start()
    const client = connect(url)
    await client.processPayment(request('p1'))
    await failure(client.processPayment(request('p2', '4242424242424241')))
    expect(logged.join('')).toContain('/payment')
    expect(logged.join('')).not.toMatch(/424242|"737"|Lovelace/)
  })

  it('logs the id of the REST request', async () => {
    const { url, payments, logged } = await start()
    const client = connect(url)
    const shop = await serveApp((app) => {
      const ask = route({}, async ({ deadline }) => ({
        body: await client.getPayment('p1', deadline),
      }))
      app.get('/', ask)
    })
    closing.push(() => shop.close(0))
    const ask = (id: string) => fetch(shop.url, { headers: { 'X-Request-Id': id } })
    const linesOf = (id: string) =>
      logged.map((line) => JSON.parse(line)).filter(({ requestId }) => requestId === id)

    expect((await ask('r-1')).status).toBe(200)
    await expect.poll(() => linesOf('r-1')).toMatchObject([{ msg: 'request', path: '/payment' }])
    payments.get = () => Promise.reject(new TypeError('a bug'))
    expect((await ask('r-2')).status).toBe(503)
    await expect
      .poll(() => linesOf('r-2'))
      .toMatchObject([
        { msg: 'an operation failed', err: { type: 'TypeError' } },
        { msg: 'request' },
      ])
  })

  it('shows its own address in the WSDL', async () => {
    const { url } = await start()
    const response = await fetch(`${url}?wsdl`)
    expect(response.headers.get('content-type')).toContain('text/xml')
    expect(await response.text()).toContain('location="http://pay.example:5090/payment"')
  })

  it('does nothing without the right key, also on the same machine', async () => {
    const { url, server } = await start()
    const paid = await connect(url).processPayment(request('p1'))
    for (const wrong of ['', 'another key, a wrong one']) {
      expect(await failure(connect(url, { apiKey: wrong }).voidPayment('p1'))).toMatchObject({
        code: 'PAYMENT_UNAVAILABLE',
        message: expect.stringContaining('The header X-Api-Key needs a valid key'),
      })
      const ledger = await fetch(`${server.url}/ledger`, { headers: { 'X-Api-Key': wrong } })
      expect([ledger.status, await ledger.text()]).toEqual([403, expect.not.stringContaining('p1')])
    }
    expect(await connect(url).getPayment('p1')).toEqual(paid)
    // The body is not even parsed.
    const headers = { 'Content-Type': 'text/xml' }
    const keyless = await fetch(url, { method: 'POST', headers, body: '<a' })
    expect([keyless.status, await keyless.text()]).toEqual([
      403,
      expect.stringContaining('soap:Client.Authentication'),
    ])
  })

  it.each(['<a', 'not xml', '<a/>', '<!DOCTYPE a [<!ENTITY b "c">]><a>&b;</a>'])(
    'answers %s with a fault, without a stack trace',
    async (body) => {
      const { url } = await start()
      const headers = { 'Content-Type': 'text/xml', 'X-Api-Key': apiKey }
      const response = await fetch(url, { method: 'POST', headers, body })
      expect(response.status).toBe(500)
      expect(await response.text()).not.toMatch(/\.js:|node_modules/)
    },
  )

  it('shows the ledger', async () => {
    const { url, server } = await start()
    const client = connect(url)
    await client.processPayment(request('p1'))
    await client.voidPayment('p1')
    await client.processPayment(request('p2', '4000000000000002'))
    await client.voidPayment('p3')
    const response = await fetch(`${server.url}/ledger`, { headers: { 'X-Api-Key': apiKey } })
    expect(await response.json()).toMatchObject({
      payments: [
        {
          reference: 'p1',
          status: 'VOIDED',
          amount: 1999,
          last4: '4242',
          voidedAtMs: expect.any(Number),
        },
        { reference: 'p2', status: 'DECLINED', reason: 'CARD_DECLINED', voidedAtMs: null },
        { reference: 'p3', status: 'VOIDED', chargedAtMs: null },
      ],
    })
  })

  it('takes a ledger from a backup, as often as it comes, and changes no payment', async () => {
    const headers = { 'X-Api-Key': apiKey, 'Content-Type': 'application/json' }
    const first = await start()
    const client = connect(first.url)
    for (const reference of ['p1', 'p2']) await client.processPayment(request(reference))
    await client.processPayment(request('p3', '4000000000000002'))
    for (const reference of ['p1', 'p4']) await client.voidPayment(reference)
    const ledgerOf = async (url: string) => (await fetch(`${url}/ledger`, { headers })).text()
    const ledger = await ledgerOf(first.server.url)

    const second = await start()
    const add = async (body: string): Promise<number> =>
      (await fetch(`${second.server.url}/ledger`, { method: 'POST', headers, body })).status
    expect([await add(ledger), await add(ledger)]).toEqual([204, 204])
    expect(await ledgerOf(second.server.url)).toBe(ledger)
    expect(await add(ledger.replace('1999', '1'))).toBe(403)
    expect(await add('{"payments":[{}]}')).toBe(400)
    expect(await ledgerOf(second.server.url)).toBe(ledger)
    expect((await connect(second.url).processPayment(request('p1'))).status).toBe('VOIDED')
  })

  it('answers the probes', async () => {
    const { server } = await start()
    expect((await fetch(`${server.url}/readyz`)).status).toBe(200)
    expect((await fetch(`${server.url}/livez`)).status).toBe(200)
  })

  it('is not ready while its disk hangs', async () => {
    const { server, payments } = await start()
    const settled = vi.spyOn(payments, 'flushed').mockReturnValue(new Promise(() => undefined))
    const response = await fetch(`${server.url}/readyz`)
    expect([response.status, await response.text()]).toEqual([
      503,
      expect.stringContaining('its disk has not answered'),
    ])
    settled.mockRestore()
    await expect.poll(async () => (await fetch(`${server.url}/readyz`)).status).toBe(200)
  })
})
