/** TLS with certificates of the operator, for REST and SOAP. */
import { readFileSync } from 'node:fs'
import type { RequestListener } from 'node:http'
import { connect as connectTcp } from 'node:net'
import { join } from 'node:path'
import { connect as connectTls } from 'node:tls'
import axios from 'axios'
import express from 'express'
import { beforeAll, describe, expect, it, onTestFinished } from 'vitest'
import { createPaymentApp } from '../../../payment-soap/app.ts'
import { createPaymentClient } from '../../../payment-soap/client.ts'
import { Payments } from '../../../payment-soap/payments.ts'
import { readCredentials, type TlsFiles } from '../../../platform/config.ts'
import { listenHttp } from '../../../platform/http/listen.ts'
import { createMetrics } from '../../../platform/observability/metrics.ts'
import { silent } from '../../../platform/testing/log.ts'
import { createApiClient } from '../../../roles/api/http-client.ts'
import { makeCertificates } from '../../certificates.ts'
import { needs, program } from '../../../platform/testing/needs.ts'
import { folderForAll } from '../../../platform/testing/temporary-folder.ts'

const folder = folderForAll()
let ours: TlsFiles
let theirs: TlsFiles

beforeAll(() => {
  ours = makeCertificates(join(folder, 'ours'))
  theirs = makeCertificates(join(folder, 'theirs'))
})

const here = { host: '127.0.0.1', port: 0 }

describe('REST', needs(program('openssl')), () => {
  it('is served to clients that trust our authority, and never without TLS', async () => {
    const app = express()
    app.get('/', (_request, response) => void response.json({ fine: true }))
    const server = await listenHttp(app, { ...here, tls: readCredentials(ours) })
    onTestFinished(() => server.close(0))
    expect(server.url).toMatch(/^https:/)
    const ask = (trusted: TlsFiles, giveUpAfterMs: number) =>
      createApiClient({
        servers: [server.url],
        ca: readFileSync(trusted.caPath),
        giveUpAfterMs,
      }).request({ method: 'get', path: '/' })
    expect((await ask(ours, 60_000)).body).toEqual({ fine: true })
    await expect(ask(theirs, 200)).rejects.toMatchObject({ code: 'UNAVAILABLE' })
    await expect(axios.get(server.url.replace('https', 'http'))).rejects.toThrow()
  })

  it('closes connections that never finish the handshake, or pipeline too much', async () => {
    const answer: RequestListener = (_request, response) => void response.end()
    const server = await listenHttp(answer, {
      ...here,
      tls: readCredentials(ours),
      requestTimeoutMs: 1_000,
    })
    onTestFinished(() => server.close(0))
    const silentClient = connectTcp(server.port, here.host)
    const flood = connectTls({ ...here, port: server.port, ca: readFileSync(ours.caPath) })
    // The server may close it while the client still sends.
    for (const socket of [silentClient, flood]) socket.on('error', () => undefined).resume()
    flood.write('GET / HTTP/1.1\r\nHost: a\r\n\r\n'.repeat(1_000))
    // Node would wait for 120 s.
    await expect.poll(() => silentClient.closed, { timeout: 60_000 }).toBe(true)
    await expect.poll(() => flood.closed).toBe(true)
  })
})

describe('SOAP', needs(program('openssl')), () => {
  it('charges over TLS; a client that trusts another authority does not call it', async () => {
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
    const apiKey = 'a key for tests only'
    const app = await createPaymentApp({
      payments,
      url: 'https://127.0.0.1/payment',
      apiKey,
      logger: silent,
      metrics: createMetrics({ process: 'payment', defaults: false }),
    })
    const server = await listenHttp(app, { ...here, tls: readCredentials(ours) })
    onTestFinished(() => payments.close())
    onTestFinished(() => server.close(0))
    const pay = async ({ caPath }: TlsFiles) => {
      const trusted = { ca: readFileSync(caPath, 'utf8') }
      const url = `${server.url}/payment`
      const client = createPaymentClient({ url, apiKey, timeoutMs: 60_000, trusted })
      onTestFinished(() => client.close())
      return await client.processPayment({
        reference: 'p1',
        card: { name: 'A', number: '4242424242424242', expiration: '12/39', securityCode: '123' },
        amount: { amount: 100, currency: 'USD' },
      })
    }
    expect(await pay(ours)).toMatchObject({ status: 'APPROVED' })
    await expect(pay(theirs)).rejects.toMatchObject({ code: 'PAYMENT_UNAVAILABLE' })
  })
})
