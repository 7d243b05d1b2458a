/** The payment service as a process: called over SOAP, and killed. */
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { usd } from '../../../operations/demo/people.ts'
import {
  createPaymentClient,
  type PaymentClient,
  type PaymentResult,
} from '../../../payment-soap/client.ts'
import { paymentConfig } from '../../../payment-soap/config.ts'
import { PAYMENT_NAMESPACE, requestFields, SOAP_1_1 } from '../../../payment-soap/envelope.ts'
import { loadConfig } from '../../../platform/config.ts'
import { folderForAll } from '../../../platform/testing/temporary-folder.ts'
import { type PaymentProcess, startPayment } from './payment-process.ts'

const apiKey = 'a key for tests only'
/** A valid number that is not a test card, so chance decides. */
const ordinaryCard = '4111111111111111'
const running: PaymentProcess[] = []
const clients: PaymentClient[] = []
const folder = folderForAll()
let payment: PaymentProcess

async function start(name: string, settings: Record<string, string> = {}): Promise<PaymentProcess> {
  const key = { PAYMENT_API_KEY: apiKey }
  const started = await startPayment(join(folder, name), { ...key, ...settings })
  running.push(started)
  return started
}

function connect({ url }: PaymentProcess, key = apiKey): PaymentClient {
  const client = createPaymentClient({ url, apiKey: key, timeoutMs: 60_000 })
  clients.push(client)
  return client
}

beforeAll(async () => {
  payment = await start('main', { PAYMENT_APPROVAL_RATE: '0' })
})
afterAll(async () => {
  for (const client of clients) client.close()
  for (const one of running) await one.kill()
})

const card = {
  name: 'Ada <&> Lovelace',
  number: '4242424242424242',
  expiration: '12/49',
  securityCode: '737',
}
const charge = (reference: string, change: Partial<typeof card> = {}) => ({
  reference,
  card: { ...card, ...change },
  amount: usd(1_999),
})

it('offers the operations of its WSDL, and refuses what that does not allow [Y1]', async () => {
  const wsdl = await (await fetch(`${payment.url}?wsdl`)).text()
  const offered = [...wsdl.matchAll(/operation name="(\w+)"/g)].map(([, name]) => name)
  expect(new Set(offered)).toEqual(new Set(Object.keys(requestFields)))
  const post = async (names: readonly string[], prolog = ''): Promise<string> => {
    const values: Record<string, string> = { reference: 'w', amount: '1', currency: 'USD' }
    const elements = names.map((name) => `<${name}>${values[name]}</${name}>`).join('')
    const request = `<CapturePayment xmlns="${PAYMENT_NAMESPACE}">${elements}</CapturePayment>`
    const body = `${prolog}<s:Envelope xmlns:s="${SOAP_1_1}"><s:Body>${request}</s:Body></s:Envelope>`
    const headers = { 'content-type': 'text/xml', 'X-Api-Key': apiKey }
    const response = await fetch(payment.url, { method: 'POST', headers, body })
    return `${response.status} ${await response.text()}`
  }
  const right = requestFields.CapturePayment
  expect(await post(right)).toMatch(/^200 .*CapturePaymentResponse/)
  expect(await post([...right, 'colour'])).toMatch(/^500 .*colour is not an element/)
  expect(await post(['reference', 'currency'])).toMatch(/^500 .*amount is missing/)
  expect(await post(['reference', 'currency', 'amount'])).toMatch(/^500 .*amount must come before/)
  expect(await post(right, '<!DOCTYPE a>')).toMatch(/^500 .*DOCTYPE/)
})

it('charges a reference once, and voids it for good, unless it was declined [Y4, Y5]', async () => {
  const client = connect(payment)
  const declined = { number: '4000000000000002' }
  const paid = await client.processPayment(charge('paid'))
  expect(paid).toMatchObject({ status: 'APPROVED', charged: { amount: usd(1_999), last4: '4242' } })
  expect(await client.processPayment({ ...charge('paid', declined), amount: usd(5) })).toEqual(paid)
  expect(await client.getPayment('unheard')).toEqual({ status: 'UNKNOWN' })
  for (const reference of ['paid', 'unheard']) {
    expect(await client.voidPayment(reference)).toEqual({ status: 'VOIDED' })
    expect(await client.processPayment(charge(reference))).toEqual({ status: 'VOIDED' })
  }
  const refused = await client.processPayment(charge('refused', declined))
  expect([refused.status, await client.voidPayment('refused')]).toEqual(['DECLINED', refused])
})

it('answers each test card as documented: one slowly, one only when asked again [Y2]', async () => {
  const client = connect(payment)
  const pay = async (number: string): Promise<string> => {
    const result = await client.processPayment(charge(number, { number }))
    return result.status === 'DECLINED' ? result.reason : result.status
  }
  const [slowCard, silentCard] = ['4000000000001000', '4000000000002008']
  const answered: string[] = []
  const startedAtMs = performance.now()
  const slow = pay(slowCard).finally(() => answered.push(slowCard))
  void pay(silentCard).then(
    () => answered.push(silentCard),
    () => undefined, // The end of the tests breaks its connection.
  )
  const expected = {
    '4242424242424242': 'APPROVED',
    '5555555555554444': 'APPROVED',
    '4000000000000002': 'CARD_DECLINED',
    '4000000000009995': 'INSUFFICIENT_FUNDS',
    '4000000000000069': 'EXPIRED_CARD',
    '4000000000000127': 'INCORRECT_SECURITY_CODE',
    '4000000000000119': 'PROCESSING_ERROR',
  }
  expect(await Promise.all(Object.keys(expected).map(pay))).toEqual(Object.values(expected))
  expect(await slow).toBe('APPROVED')
  expect(performance.now() - startedAtMs).toBeGreaterThan(2_900)
  await expect.poll(() => client.getPayment(silentCard)).toMatchObject({ status: 'APPROVED' })
  expect([await pay(silentCard), answered]).toEqual(['APPROVED', [slowCard]])
})

it('names each bad field in a fault, and charges nothing; a decline is an answer [Y6]', async () => {
  const client = connect(payment)
  const bad = { name: '', number: '4242424242424241', expiration: '01/20', securityCode: '12' }
  await expect(client.processPayment(charge('bad', bad))).rejects.toMatchObject({
    code: 'INVALID_ARGUMENT',
    definite: true,
    fields: Object.keys(bad).map((path) => ({ path })),
  })
  expect(await client.getPayment('bad')).toEqual({ status: 'UNKNOWN' })
  const declined = await client.processPayment(charge('bad', { number: ordinaryCard }))
  expect(declined).toMatchObject({ status: 'DECLINED', reason: 'CARD_DECLINED' })
})

it('by default, only processes with the secret of the cluster can charge, void or read [Y7]', async () => {
  const settings = { CLUSTER_SECRET: 'a secret for this test only', PAYMENT_API_KEY: '' }
  const service = await start('by default', settings)
  const ours = connect(service, loadConfig(paymentConfig, settings).payment.apiKey)
  const amount = { amount: 100, currency: 'USD' }
  const paid = await ours.processPayment({ reference: 'd1', card, amount })
  for (const key of ['', apiKey, settings.CLUSTER_SECRET]) {
    const stranger = connect(service, key)
    const refused = { code: 'PAYMENT_UNAVAILABLE', message: expect.stringContaining('X-Api-Key') }
    await expect(stranger.voidPayment('d1')).rejects.toMatchObject(refused)
    await expect(stranger.getPayment('d1')).rejects.toMatchObject(refused)
    const headers = { 'X-Api-Key': key }
    expect((await fetch(new URL('/ledger', service.url), { headers })).status).toBe(403)
  }
  expect(await ours.getPayment('d1')).toEqual(paid)
})

describe('cards that are not test cards', () => {
  const approvals = async (
    name: string,
    count: number,
    settings: Record<string, string> = {},
  ): Promise<boolean[]> => {
    const client = connect(await start(name, settings))
    const references = Array.from({ length: count }, (_, n) => `r${n}`)
    const results = await Promise.all(
      references.map((reference) =>
        client.processPayment({
          reference,
          card: { ...card, number: ordinaryCard },
          amount: { amount: 100, currency: 'USD' },
        }),
      ),
    )
    return results.map(({ status }) => status === 'APPROVED')
  }

  it('are approved at the configured rate, 90 % by default; the same seed decides the same [Y3]', async () => {
    const [byDefault, again, other, tenth] = await Promise.all([
      approvals('default', 500),
      approvals('again', 60, { PAYMENT_SEED: '1', PAYMENT_APPROVAL_RATE: '0.9' }),
      approvals('other', 60, { PAYMENT_SEED: '2' }),
      approvals('tenth', 500, { PAYMENT_APPROVAL_RATE: '0.1' }),
    ])
    // 20 of 500 are three standard deviations.
    expect(Math.abs(byDefault.filter(Boolean).length - 450)).toBeLessThanOrEqual(20)
    expect(Math.abs(tenth.filter(Boolean).length - 50)).toBeLessThanOrEqual(20)
    expect(again).toEqual(byDefault.slice(0, 60))
    expect(other).not.toEqual(byDefault.slice(0, 60))
  })
})

describe('kill -9 while it charges', () => {
  it('loses no answered payment or void, and charges nothing twice [Y8]', async () => {
    const service = await start('killed', { PAYMENT_APPROVAL_RATE: '0.5' })
    const client = connect(service)
    const answered = new Map<string, PaymentResult>()
    const isOver = new AbortController()
    const ask = (reference: string): Promise<PaymentResult> =>
      client.processPayment({
        reference,
        card: { ...card, number: ordinaryCard },
        amount: { amount: 100, currency: 'USD' },
      })
    const work = async (name: string): Promise<void> => {
      for (let n = 0; !isOver.signal.aborted; n += 1) {
        const reference = `${name}-${n}`
        const result = await ask(reference).catch(() => undefined)
        if (result === undefined) return
        answered.set(reference, n % 5 === 0 ? await client.voidPayment(reference) : result)
        if (answered.size === 100) void service.kill()
      }
    }
    await Promise.all(['a', 'b', 'c', 'd'].map((name) => work(name).catch(() => isOver.abort())))
    await service.kill()
    expect(answered.size).toBeGreaterThanOrEqual(100)

    await service.start()
    for (const [reference, result] of answered) {
      expect(await client.getPayment(reference)).toMatchObject(result)
      expect(await ask(reference)).toEqual(result)
    }
    const headers = { 'X-Api-Key': apiKey }
    const ledger = await fetch(new URL('/ledger', service.url), { headers })
    const { payments } = (await ledger.json()) as { payments: { reference: string }[] }
    const references = payments.map(({ reference }) => reference)
    expect(references).toEqual(expect.arrayContaining([...answered.keys()]))
    expect(new Set(references).size).toBe(references.length)
  })
})

describe('a payment in two steps', () => {
  const hold = (client: PaymentClient, reference: string, number = card.number) =>
    client.authorizePayment({ reference, card: { ...card, number }, amount: usd(1_000) })

  it('is captured once, up to what is held, also after a restart [Y10, Y5, Y8]', async () => {
    const client = connect(payment)
    const capture = (reference: string, amount: number) =>
      client.capturePayment({ reference, amount: usd(amount) })
    const held = await hold(client, 'a')
    expect([held.status, await hold(client, 'a')]).toEqual(['AUTHORIZED', held])
    await payment.kill()
    await payment.start()
    await expect(capture('a', 1_001)).rejects.toMatchObject({ fields: [{ path: 'amount' }] })
    const taken = await capture('a', 800)
    expect(taken).toMatchObject({ status: 'APPROVED', charged: { amount: usd(800) } })
    expect([await capture('a', 900), await hold(client, 'a')]).toEqual([taken, taken])

    await hold(client, 'voided')
    await client.voidPayment('voided')
    await hold(client, 'declined', '4000000000000002')
    for (const reference of ['voided', 'declined', 'unknown']) {
      expect((await capture(reference, 1)).status).toBe(reference.toUpperCase())
    }
  })

  it('is refunded in parts, each once, and no further than its amount [Y11, Y8]', async () => {
    const client = connect(payment)
    const refund = (reference: string, amount: number, paymentReference = 'b') =>
      client.refundPayment({ reference, paymentReference, amount: usd(amount) })
    await hold(client, 'b')
    expect(await refund('early', 1)).toBe('DECLINED')
    await client.capturePayment({ reference: 'b', amount: usd(900) })
    expect(await Promise.all([refund('r1', 500), refund('r1', 500)])).toEqual([
      'REFUNDED',
      'REFUNDED',
    ])
    await payment.kill()
    await payment.start()
    const later = { early: 1, r1: 500, tooMuch: 401, rest: 400, more: 1 }
    const answers = []
    for (const [reference, amount] of Object.entries(later))
      answers.push(await refund(reference, amount))
    expect(answers).toEqual(['DECLINED', 'REFUNDED', 'DECLINED', 'REFUNDED', 'DECLINED'])
    expect(await refund('r', 1, 'unknown')).toBe('DECLINED')
  })
})
