import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it, onTestFinished } from 'vitest'
import { expectation } from '../common/binding.ts'
import { listenHttp } from '../platform/http/listen.ts'
import { createMetrics } from '../platform/observability/metrics.ts'
import { silent } from '../platform/testing/log.ts'
import { folderForEach } from '../platform/testing/temporary-folder.ts'
import { createPaymentApp } from './app.ts'
import { createPaymentClient } from './client.ts'
import { Payments } from './payments.ts'
import { damageOf } from './repair.ts'

const path = join(folderForEach(), 'ledger.jsonl')
const [ours, theirs] = ['aaaaaaaaaaaa', 'bbbbbbbbbbbb']
const card = { name: 'Ada', number: '4242424242424242', expiration: '12/49', securityCode: '737' }
const amount = { amount: 1999, currency: 'USD' }

async function open(): Promise<Payments> {
  const rules = { currency: 'USD', approvalRate: 1, seed: 1, nowUnixMs: Date.now }
  const payments = await Payments.open({ path, ...rules, failed: () => expect.unreachable() })
  onTestFinished(() => payments.close())
  return payments
}

const charge = (payments: Payments, reference: string) =>
  payments.process({ reference, ...card, ...amount })

const bind = (payments: Payments, marketplace: string, more = {}) =>
  payments.bind({ marketplace, reached: [], settles: false, skipTo: 0, ...more })

it('keeps its first marketplace, also after a restart, until the operator settles another', async () => {
  const first = await open()
  await charge(first, 'p1')
  await bind(first, ours)
  const payments = await open()
  expect(await bind(payments, theirs)).toMatchObject({ marketplace: ours, progress: 1 })
  await bind(payments, theirs, { settles: true, skipTo: 500 })
  await charge(payments, 'p2')
  expect((await open()).binding()).toMatchObject({ marketplace: theirs, progress: 501 })
})

it('keeps the format of the release before until it is bound', async () => {
  const payments = await open()
  const versions = () => readFileSync(path, 'utf8').match(/(?<="version":)\d+/g)
  await charge(payments, 'p1')
  expect(versions()).toEqual(['2'])
  await bind(payments, ours)
  await charge(payments, 'p2')
  expect(versions()).toEqual(['2', '3'])
})

it('charges nothing for a server that expects another ledger, or a later one', async () => {
  const payments = await open()
  await bind(payments, ours)
  const metrics = createMetrics({ process: 'payment', defaults: false })
  const service = { payments, url: 'http://pay.example/payment', apiKey: 'key', metrics }
  const server = await listenHttp(createPaymentApp({ ...service, logger: silent }), {
    host: '127.0.0.1',
    port: 0,
  })
  onTestFinished(() => server.close(0))
  const pay = (expected: string) => {
    const options = { url: `${server.url}/payment`, apiKey: 'key', timeoutMs: 30_000 }
    const client = createPaymentClient({ ...options, expects: async () => expected })
    return client.processPayment({ reference: 'p1', card, amount }).finally(() => client.close())
  }
  for (const expected of [expectation(theirs, 0), expectation(ours, 1)]) {
    await expect(pay(expected)).rejects.toMatchObject({ code: 'PAYMENT_UNAVAILABLE' })
  }
  expect((await payments.all()).payments).toEqual([])
  expect(await pay(expectation(ours, 0))).toMatchObject({ status: 'APPROVED' })
})

it('a repair loses only the damaged payment, and keeps the damaged file', async () => {
  const before = await open()
  for (const reference of ['p1', 'p2', 'p3']) await charge(before, reference)
  await before.refund({ reference: 'r2', paymentReference: 'p2', ...amount })
  await bind(before, ours)
  expect(damageOf(path)).toBeUndefined()
  const damaged = readFileSync(path, 'utf8').replace('"charge","reference":"p2"', '"charge".""')
  writeFileSync(path, damaged)
  await expect(open()).rejects.toThrow(/line 3: .*\.\/agora replace-ledger/)

  const damage = damageOf(path)
  expect(damage).toMatchObject({ lostLines: [3, 5], payments: 2 })
  expect(readFileSync(damage?.repair() ?? '', 'utf8')).toBe(damaged)
  const after = await open()
  expect(after.references(0, 9)).toEqual(['p1', 'p3'])
  expect(after.binding().marketplace).toBe(ours)
})

it('no flipped bit in a bound ledger changes a payment unnoticed', async () => {
  const before = await open()
  await bind(before, ours)
  for (const reference of ['p1', 'p2']) await charge(before, reference)
  const whole = readFileSync(path)
  const start = whole.indexOf('{"type":"charge"')
  const unnoticed: number[] = []
  for (let bit = 8 * start; bit < 8 * whole.length; bit += 1) {
    const damaged = Buffer.from(whole)
    damaged[bit >> 3] = whole.readUInt8(bit >> 3) ^ (1 << (bit & 7))
    writeFileSync(path, damaged)
    if ((damageOf(path)?.payments ?? 2) > 1) unnoticed.push(bit)
  }
  expect(unnoticed).toEqual([])
})
