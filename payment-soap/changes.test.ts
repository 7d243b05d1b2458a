import { join } from 'node:path'
import { expect, it, onTestFinished } from 'vitest'
import { listenHttp } from '../platform/http/listen.ts'
import { createMetrics } from '../platform/observability/metrics.ts'
import { hearOfCut, latestCut } from '../platform/rpc/cut-number.ts'
import { silent } from '../platform/testing/log.ts'
import { temporaryFolder } from '../platform/testing/temporary-folder.ts'
import { createPaymentApp } from './app.ts'
import type { LedgerChanges } from './changes.ts'
import { API_KEY_HEADER, createPaymentClient } from './client.ts'
import { Payments } from './payments.ts'

const card = { name: 'Ada', number: '4242424242424242', expiration: '12/49', securityCode: '737' }
const amount = { amount: 1999, currency: 'USD' }

async function serve(path = join(temporaryFolder(), 'ledger.jsonl')) {
  const rules = { currency: 'USD', approvalRate: 1, seed: 1, nowUnixMs: Date.now }
  const payments = await Payments.open({ path, ...rules, failed: () => expect.unreachable() })
  const about = { url: 'http://127.0.0.1/payment', apiKey: 'key', logger: silent }
  const metrics = createMetrics({ process: 'payment', defaults: false })
  const app = createPaymentApp({ payments, ...about, metrics })
  const server = await listenHttp(app, { host: '127.0.0.1', port: 0 })
  const origin = `http://127.0.0.1:${server.port}`
  const client = createPaymentClient({ url: `${origin}/payment`, apiKey: 'key', timeoutMs: 60_000 })
  onTestFinished(async () => {
    client.close()
    await server.close(0)
    await payments.close()
  })
  const ask = async (name: string, body: object) => {
    const headers = { [API_KEY_HEADER]: 'key', 'content-type': 'application/json' }
    const request = { method: 'POST', headers, body: JSON.stringify(body) }
    return (await (await fetch(`${origin}/ledger/${name}`, request)).json()) as LedgerChanges
  }
  await ask('changes', { after: 0, number: latestCut() })
  return { path, client, ask }
}

it('puts a cut before the first record of a server that has heard of it', async () => {
  const { client, ask } = await serve()
  await client.processPayment({ reference: 'before', card, amount })
  const number = latestCut() + 1
  hearOfCut(number)
  await client.processPayment({ reference: 'after', card, amount })
  expect(await ask('cut', { number })).toMatchObject({ number, position: 1 })
})

it('tells a server of the cut that an answer comes after', async () => {
  const { client, ask } = await serve()
  const number = latestCut() + 1
  await ask('cut', { number })
  await client.getPayment('any')
  expect(latestCut()).toBe(number)
})

it('gives each payment as it was after a record, also after a restart', async () => {
  const first = await serve()
  await first.client.authorizePayment({ reference: 'p1', card, amount })
  await first.client.capturePayment({ reference: 'p1', amount })
  await first.client.voidPayment('p2')
  const { run, mark } = await first.ask('changes', { after: 2, number: 0 })
  const { ask } = await serve(first.path)
  expect(await ask('tail', { after: 0, upTo: 2 })).toMatchObject([
    [1, { reference: 'p1', status: 'AUTHORIZED' }],
    [2, { reference: 'p1', status: 'APPROVED' }],
  ])
  const again = await ask('changes', { after: 2, number: 0 })
  expect(again).toMatchObject({ records: 3, mark })
  expect(again.run).not.toBe(run)
  expect((await ask('changes', { after: 3, number: 0 })).mark).not.toBe(mark)
})
